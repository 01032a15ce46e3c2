import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Measures the periods in which a service lacks pods that it has lost against its operators' will.
///
/// A period begins with a shortage after a fault, an eviction or a bad version, and lasts until the
/// shortage is over. An ordinary rolling update therefore begins none.
struct PodLossMeter: Sendable {
  private let service: Int
  private let initialReplicas: Int
  private var knownLosses: Int = 0
  /// The start of the period in progress; nil if there is none.
  private var since: SimTime?
  private var longest: ExpectRule.Window = .init(from: 0, to: 0)
  /// The highest share of the replicas that was missing, in parts per million.
  private var highestShare: Int64 = 0

  init(_ service: Int, initialReplicas: Int) {
    (self.service, self.initialReplicas) = (service, initialReplicas)
  }

  mutating func record(_ sample: CapacitySample, at now: SimTime) {
    let wanted = min(initialReplicas, sample.intended[service])
    let isLoss = sample.losses[service] > knownLosses || sample.hasUnreachablePods[service]
    knownLosses = sample.losses[service]
    guard sample.serving[service] < wanted else { return endPeriod(at: now) }
    guard isLoss || since != nil else { return }
    since = since ?? now
    highestShare = max(highestShare, Int64((wanted - sample.serving[service]) * 1_000_000 / wanted))
  }

  private mutating func endPeriod(at now: SimTime) {
    guard let start = since.take(), (now - start).nanoseconds > longest.to - longest.from else {
      return
    }
    longest = .init(from: start.nanoseconds, to: now.nanoseconds)
  }

  mutating func finish(at end: SimTime, _ labels: Labels, into records: inout RunRecords) {
    records.markUnrecovered(.capacityLostFor, labels, age: end - (since ?? end))
    endPeriod(at: end)
    records.add(labels, [.capacityLost: highestShare, .capacityLostFor: longest.to - longest.from])
    if longest.to > 0 { records.addDowntime(.capacityLostFor, labels, [longest]) }
  }
}
