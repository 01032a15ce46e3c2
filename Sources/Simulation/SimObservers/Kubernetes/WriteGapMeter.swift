import FedsimControlPlane
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Measures the time in which one kubectl user gets no write through, and what it is spent on.
struct WriteGapMeter: Sendable {
  /// The gap between two successful writes from which a user counts as unable to write.
  private static let threshold: SimDuration = .seconds(5)

  private let labels: Labels
  /// The time of the last successful write; nil before the measured period.
  private(set) var lastWrite: SimTime?
  /// The seconds since then by the blocker in each, which is nil if the cluster had none.
  private var blockers: TimeByCause<Blocker?> = TimeByCause()
  /// The gaps that have counted as downtime.
  private var gaps: [ExpectRule.Window] = []
  private var latestBlocker: Blocker?
  /// How the latest command since the last write failed; nil if none has.
  var latestFailure: CommandFailureKind?

  /// The cause of the seconds in which the cluster had no blocker. If no command has failed, the
  /// user still waits for the answer that an earlier blocker, or else etcd, has delayed.
  private var causeWithoutBlocker: String {
    let earlierBlocker = blockers.parts.compactMap(\.cause).last
    return latestFailure?.rawValue ?? earlierBlocker?.rawValue ?? CommandFailureKind.etcd.rawValue
  }

  init(_ labels: Labels) { self.labels = labels }

  /// Records one second of the state of the cluster.
  mutating func sample(_ blocker: Blocker?) {
    blockers.add(.seconds(1), to: blocker)
    latestBlocker = blocker
  }

  mutating func recordWrite(at now: SimTime, into records: inout RunRecords) {
    // Slow writes still end at their usual intervals, except for the first.
    if let lastWrite { recordGap(now - lastWrite, until: now, into: &records) }
    (lastWrite, latestFailure) = (now, nil)
    blockers = TimeByCause()
  }

  /// Records the gap that is in progress at the `end` of a run that is measured from `start`.
  mutating func finish(from start: SimTime, to end: SimTime, into records: inout RunRecords) {
    let gap = end - (lastWrite ?? start)
    recordGap(gap, until: end, into: &records)
    records.addDowntime(.apiDowntime, labels, gaps)
    guard gap > Self.threshold else { return }
    records.markUnrecovered(.apiDowntime, labels, age: gap)
    records.markStillBlocked(
      .apiDowntimeBy, labels.with(kind: latestBlocker?.rawValue ?? causeWithoutBlocker))
  }

  private mutating func recordGap(
    _ gap: SimDuration, until end: SimTime, into records: inout RunRecords
  ) {
    guard gap > Self.threshold else { return }
    gaps.append(.init(from: (end - gap).nanoseconds, to: end.nanoseconds))
    records.count(.apiDowntime, labels, gap.nanoseconds)
    // The moments before the first sample and after the last belong to the loss of the cluster too.
    let isLost = blockers.parts.contains { $0.cause == .clusterLost }
    for (blocker, time) in blockers.scaled(to: gap).parts {
      let kind = (blocker ?? (isLost ? .clusterLost : nil))?.rawValue ?? causeWithoutBlocker
      records.count(.apiDowntimeBy, labels.with(kind: kind), time.nanoseconds)
    }
  }
}
