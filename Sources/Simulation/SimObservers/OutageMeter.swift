import FedsimResults
import FedsimSimClients
import FedsimSimKernel

/// Measures the gaps in which requests were offered in a region and none succeeded.
struct OutageMeter: Sendable {
  /// The shortest gap that counts as an outage; anything shorter is latency.
  static let shortestOutage: SimDuration = .seconds(1)

  private var lastSuccess: SimTime
  /// The time of the first offer since the last success; nil if there has been none.
  private var firstOffer: SimTime?
  /// The time at which all loads that have offered requests so far will have stopped.
  private var activeUntil: SimTime = .zero
  /// An estimate of the median latency, which moves in small steps.
  private var typicalLatency: SimDuration = .zero
  private(set) var longestGap: SimDuration = .zero
  /// The sum of the gaps that counted as outages.
  private(set) var downtime: SimDuration = .zero
  /// The length of the outage that was in progress at the end of the run; zero if none was.
  private(set) var unrecovered: SimDuration = .zero
  /// The gaps that counted as outages.
  private(set) var gaps: [ExpectRule.Window] = []
  /// The division of `downtime` into stages.
  private(set) var stages: DowntimeTally = DowntimeTally()
  /// The request that was offered last.
  private(set) var newest: RequestSnapshot?

  init(from start: SimTime) { lastSuccess = start }

  /// The shortest gap that counts as an outage for clients with this latency.
  var threshold: SimDuration { max(Self.shortestOutage, typicalLatency * 3) }

  /// The time since which clients have been waiting for a success; nil if they are not waiting.
  var gapStart: SimTime? { firstOffer.map { max($0, lastSuccess) } }

  /// Returns the part of `downtime` that lies in `window`, in nanoseconds.
  func downtime(during window: ExpectRule.Window) -> Int64 {
    gaps.reduce(0) { $0 + max(0, min($1.to, window.to) - max($1.from, window.from)) }
  }

  /// Records a request of a load that stops at `stop`.
  mutating func recordOffer(_ request: RequestSnapshot, at time: SimTime, until stop: SimTime) {
    if time > activeUntil { endGap(at: time) }
    activeUntil = max(activeUntil, stop)
    if firstOffer == nil { firstOffer = time }
    newest = request
  }

  mutating func recordFailure(_ id: OperationID, _ operation: Operation) {
    if newest?.id == id { newest = RequestSnapshot(id, operation) }
  }

  /// Attributes the current gap to `wait` from `now` on.
  mutating func enter(_ wait: DowntimeTally.Wait, at now: SimTime) {
    if let gapStart, now < activeUntil { stages.enter(wait, at: now, gapStart: gapStart) }
  }

  mutating func recordSuccess(at time: SimTime, latency: SimDuration) {
    if typicalLatency == .zero { typicalLatency = latency }
    endGap(at: time)
    lastSuccess = time
    guard latency != typicalLatency else { return }
    let step = SimDuration(nanoseconds: typicalLatency.nanoseconds / 32 + 1)
    typicalLatency = latency > typicalLatency ? typicalLatency + step : typicalLatency - step
  }

  /// Ends the current gap because the run is over.
  mutating func finish(at end: SimTime) {
    let before = downtime
    endGap(at: end)
    if activeUntil >= end { unrecovered += downtime - before }
  }

  /// Ends the current gap, if there is one, and counts it as an outage if it is long enough. An
  /// outage ends with its loads at the latest.
  mutating func endGap(at time: SimTime) {
    guard let gapStart else { return }
    let time = min(time, activeUntil)
    let gap = time - gapStart
    (longestGap, firstOffer) = (max(longestGap, gap), nil)
    guard gap >= threshold, let member = newest?.member else { return stages.discard() }
    downtime += gap
    gaps.append(.init(from: gapStart.nanoseconds, to: time.nanoseconds))
    stages.count(from: gapStart, to: time, fallback: .init(stage: .slowRequests, member: member))
  }
}

/// The outages of one region's clients: of their reads, of their writes, and of both together.
struct RegionOutages: Sendable {
  /// The meters of reads, writes and all operations, in that order.
  var meters: [OutageMeter]

  var reads: OutageMeter { meters[0] }
  var writes: OutageMeter { meters[1] }
  var all: OutageMeter { meters[2] }

  init(from start: SimTime) { meters = Array(repeating: OutageMeter(from: start), count: 3) }

  /// A request that is not counted `byKind` is neither a read nor a write.
  mutating func recordOffer(
    _ request: RequestSnapshot, byKind: Bool, at time: SimTime, until stop: SimTime
  ) {
    if byKind { meters[request.kind.isRead ? 0 : 1].recordOffer(request, at: time, until: stop) }
    meters[2].recordOffer(request, at: time, until: stop)
  }

  mutating func recordFailure(_ id: OperationID, _ operation: Operation) {
    for i in meters.indices { meters[i].recordFailure(id, operation) }
  }

  mutating func recordSuccess(isRead: Bool, byKind: Bool, at time: SimTime, latency: SimDuration) {
    if byKind { meters[isRead ? 0 : 1].recordSuccess(at: time, latency: latency) }
    meters[2].recordSuccess(at: time, latency: latency)
  }

  /// Ends the current gaps because the clients are lost.
  mutating func endGaps(at time: SimTime) { for i in meters.indices { meters[i].endGap(at: time) } }

  mutating func finish(at end: SimTime) { for i in meters.indices { meters[i].finish(at: end) } }
}
