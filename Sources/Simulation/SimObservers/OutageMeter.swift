import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Measures the gaps in which requests were offered in a region and none succeeded.
struct OutageMeter: Sendable {
  /// The shortest gap that counts as an outage; anything shorter is latency.
  static let shortestOutage: SimDuration = SimDuration(nanoseconds: SeedResult.shortestOutage)

  private var lastSuccess: SimTime
  /// The time of the first offer since the last success; nil if there has been none.
  private var firstOffer: SimTime?
  /// The time at which all loads that have offered requests so far will have stopped.
  private var activeUntil: SimTime = .zero
  private var typicalLatency: TypicalLatency = TypicalLatency()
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

  /// Where the current gap began.
  private var position: PeriodPosition = .outside
  /// Whether a request has failed in the current gap, or its fault stops or cuts something.
  private var isInterrupted: Bool = false
  /// Whether the current gap has outlasted a request's timeout, which no slow answer does.
  private var hasTimeout: Bool = false
  /// The time before which the current gap is only a wait for slower kinds of request than usual.
  var earliestOutage: SimTime = .zero
  /// The length of the latest gap that was only a slow answer.
  private var slowAnswer: SimDuration = .zero
  /// Whether it measures `Metric.kindDowntime`, which tells slow answers from failures.
  private let isOfOneKind: Bool

  init(from start: SimTime, isOfOneKind: Bool = false) {
    (lastSuccess, self.isOfOneKind) = (start, isOfOneKind)
  }

  /// Returns the start of the outage that was in progress at `time`; nil if there was none.
  func startOfOutage(at time: SimTime, now: SimTime) -> SimTime? {
    if let gapStart, gapStart <= time { return now - gapStart >= threshold ? gapStart : nil }
    guard let last = gaps.last, last.from <= time.nanoseconds, time.nanoseconds < last.to else {
      return nil
    }
    return SimTime(nanoseconds: last.from)
  }

  /// The longest wait that is ordinary for clients with this latency.
  var ordinaryWait: SimDuration { max(Self.shortestOutage, typicalLatency.value * 3) }

  /// The length from which the current gap counts as an outage.
  private var threshold: SimDuration { hasTimeout ? Self.shortestOutage : ordinaryWait }

  /// Returns the time at which the current gap becomes an outage; nil if there is no gap. A first
  /// answer that nothing obstructs may take any time, unless the run `isOver`.
  func timeOfOutage(now: SimTime, isOver: Bool) -> SimTime? {
    guard let gapStart else { return nil }
    let isObstructed = isInterrupted || stages.obstructedTime(until: now) > .zero
    return typicalLatency.isKnown || isObstructed || isOver ? gapStart + threshold : .distantFuture
  }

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

  mutating func recordFailure(_ id: OperationID, _ operation: Operation, at now: SimTime) {
    if let gapStart {
      isInterrupted = true
      if operation.intended >= gapStart, operation.failure?.timedOutStage != nil {
        hasTimeout = true
      }
    }
    guard newest?.id == id else { return }
    newest = RequestSnapshot(id, operation)
    guard isOfOneKind, now < activeUntil else { return }
    stages.recordFailure(ofRequestSentAt: operation.times.sent, now: now)
  }

  /// Records that a request of the closed loop `load` has timed out, which ends `stage`.
  mutating func recordTimeout(of load: LoadIndex, ending stage: DowntimeStage) {
    if newest?.load == load { stages.recordTimeout(ending: stage) }
  }

  /// Attributes the current gap to `wait` from `now` on.
  mutating func enter(_ wait: DowntimeTally.Wait, at now: SimTime, _ periods: PeriodLog) {
    guard let gapStart, now < activeUntil else { return }
    let parts = periods.parts(ofOutageFrom: gapStart, to: now)
    var wait = wait
    if parts.count > 1 { wait.position = parts[parts.count - 1].position }
    stages.enter(wait, at: now, gapStart: gapStart)
    position = parts[0].position
    if let period = position.period, periods.interrupts[period] { isInterrupted = true }
  }

  mutating func recordSuccess(at time: SimTime, latency: SimDuration, holdup: TypicalLatency.Holdup)
  {
    if typicalLatency.isKnown {
      endGap(at: time, isAnswered: true)
      typicalLatency.record(latency, at: time)
    } else {
      // The wait for the first election is no outage, but later gaps are not compared with it.
      let ownLatency = latency - holdup.time
      typicalLatency.begin(with: holdup.isFirstElection ? latency : ownLatency, at: time)
      endGap(at: time, isAnswered: true)
      typicalLatency.begin(with: ownLatency, at: time)
    }
    lastSuccess = time
  }

  /// Ends the current gap because the run is over.
  mutating func finish(at end: SimTime) {
    let before = downtime
    endGap(at: end)
    if activeUntil >= end { unrecovered += downtime - before }
  }

  /// Ends the current gap, if there is one, and counts it as an outage if it is long enough. An
  /// outage ends with its loads at the latest.
  mutating func endGap(at time: SimTime, isAnswered: Bool = false) {
    guard let gapStart else { return }
    let time = min(time, activeUntil)
    let gap = time - gapStart
    (longestGap, firstOffer) = (max(longestGap, gap), nil)
    defer {
      (isInterrupted, hasTimeout, earliestOutage, position) = (false, false, .zero, .outside)
    }
    guard gap >= threshold, time >= earliestOutage || hasTimeout, let member = newest?.member else {
      return stages.discard()
    }
    if isAnswered || gap < slowAnswer * 3, isMereLatency(gap, until: time) {
      slowAnswer = gap
      return stages.discard()
    }
    downtime += gap
    gaps.append(.init(from: gapStart.nanoseconds, to: time.nanoseconds))
    stages.count(
      from: gapStart, to: time, fallback: .init(stage: .slowRequests, member: member), at: position)
  }

  /// Returns whether a fault has only slowed down the requests of the current gap.
  private func isMereLatency(_ gap: SimDuration, until end: SimTime) -> Bool {
    guard isOfOneKind, !isInterrupted, case .during = position else { return false }
    return stages.obstructedTime(until: end) * 2 < gap
  }
}
