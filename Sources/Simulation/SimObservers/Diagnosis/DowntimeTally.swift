import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Divides the downtime of one region's clients into stages. The stages add up to it exactly.
struct DowntimeTally: Sendable {
  /// A stage, and the member that the clients were using during it.
  struct Wait: Hashable, Sendable {
    var stage: DowntimeStage
    var member: MemberIndex
    /// What holds up the requests of the stage `slowRequests` most; nil if nothing was found.
    var delay: RequestWait?
    /// The period of this part. That in which the outage began is set only when it is counted.
    var position: PeriodPosition = .outside
  }

  typealias Durations = [(wait: Wait, time: SimDuration)]

  /// The stages of all finished outages.
  private(set) var total: Durations = []
  /// The finished stages of the current gap, which may or may not turn out to be an outage.
  private var open: Durations = []
  private var current: (wait: Wait, since: SimTime)?
  /// The latest finished stage of the current gap, other than a pause.
  private var latestObstacle: (stage: DowntimeStage, delay: RequestWait?, end: SimTime)?
  /// Whether a request of a closed loop has timed out in the current gap.
  private var hasTimedOut: Bool = false
  /// What held up the end of the latest outage; nil before the first.
  private(set) var finalStage: DowntimeStage?

  /// Enters `wait` at `now`. The first stage of a gap extends back to `gapStart`.
  mutating func enter(_ wait: Wait, at now: SimTime, gapStart: SimTime) {
    guard let (previous, since) = current else {
      current = (wait, gapStart)
      return
    }
    // While requests are being rejected, the newest one is often still in flight.
    guard wait != previous, (previous.stage, wait.stage) != (.rejected, .slowRequests) else {
      return
    }
    Self.add(now - since, to: previous, in: &open)
    if previous.stage != .clientPause { latestObstacle = (previous.stage, previous.delay, now) }
    current = (wait, now)
  }

  /// Records that the newest request, which was `sent` at that time, has failed at `now`. The
  /// pauses before it were then no recovery, and belong to the cause of its failure.
  mutating func recordFailure(ofRequestSentAt sent: SimTime, now: SimTime) {
    guard case (var cause, let since)? = current else { return }
    if cause.stage == .clientPause {
      (cause.stage, cause.delay) = (latestObstacle?.stage ?? .slowRequests, latestObstacle?.delay)
    } else if cause.stage == .slowRequests, cause.delay == nil, let latestObstacle,
      latestObstacle.stage != .slowRequests, sent < latestObstacle.end
    {
      // The request was not slow. It did not survive the trouble that it had met.
      cause.stage = .lostRequest
    }
    let pauses = open.filter { $0.wait.stage == .clientPause }.reduce(.zero) { $0 + $1.time }
    open.removeAll { $0.wait.stage == .clientPause }
    Self.add(pauses + (now - since), to: cause, in: &open)
    current = (cause, now)
  }

  /// Records that a timeout has freed a client of a closed loop. If it is the first of the gap, the
  /// wait for lost requests has lasted until that timeout, and becomes `stage`.
  mutating func recordTimeout(ending stage: DowntimeStage) {
    guard current != nil, !hasTimedOut else { return }
    hasTimedOut = true
    for index in open.indices where open[index].wait.stage == .lostRequest {
      open[index].wait.stage = stage
    }
    if current?.wait.stage == .lostRequest { current?.wait.stage = stage }
  }

  /// Returns the time of the current gap in which something other than latency held up requests.
  func obstructedTime(until now: SimTime) -> SimDuration {
    let all = open + (current.map { [($0.wait, now - $0.since)] } ?? [])
    return all.filter { $0.wait.stage != .slowRequests }.reduce(.zero) { $0 + $1.time }
  }

  /// Ends the current gap and counts it as an outage. If no stage was entered, `fallback` gets all
  /// of the time.
  mutating func count(
    from gapStart: SimTime, to end: SimTime, fallback: Wait, at position: PeriodPosition
  ) {
    let (last, since) = current ?? (fallback, gapStart)
    Self.add(end - since, to: last, in: &open)
    for case (var wait, let time) in open {
      if wait.position == .outside { wait.position = position }
      Self.add(time, to: wait, in: &total)
    }
    // Clients pass through these stages with each request, whatever else they wait for.
    let isBrief = [
      .clientPause, .slowRequests, .lostRequest, .clientTimeout, .lostUntilClientTimeout,
      .lostUntilServerTimeout,
    ].contains(last.stage)
    var stages = TimeByCause<DowntimeStage>()
    for (wait, time) in open { stages.add(time, to: wait.stage) }
    finalStage = isBrief ? stages.largest : last.stage
    discard()
  }

  /// Ends the current gap without counting it.
  mutating func discard() {
    guard current != nil else { return }
    (open, current, latestObstacle, hasTimedOut) = ([], nil, nil, false)
  }

  private static func add(_ time: SimDuration, to wait: Wait, in durations: inout Durations) {
    if let index = durations.firstIndex(where: { $0.wait == wait }) {
      durations[index].time += time
    } else if time > .zero {
      durations.append((wait, time))
    }
  }
}
