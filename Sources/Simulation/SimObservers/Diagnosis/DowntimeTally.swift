import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Divides the downtime of one region's clients into stages. The stages add up to it exactly.
struct DowntimeTally: Sendable {
  /// A stage, and the member that the clients were using during it.
  struct Wait: Hashable, Sendable {
    var stage: DowntimeStage
    var member: MemberIndex
  }

  typealias Durations = [(wait: Wait, time: SimDuration)]

  /// The stages of all finished outages.
  private(set) var total: Durations = []
  /// The finished stages of the current gap, which may or may not turn out to be an outage.
  private var open: Durations = []
  private var current: (wait: Wait, since: SimTime)?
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
    current = (wait, now)
  }

  /// Ends the current gap and counts it as an outage. If no stage was entered, `fallback` gets all
  /// of the time.
  mutating func count(from gapStart: SimTime, to end: SimTime, fallback: Wait) {
    let (last, since) = current ?? (fallback, gapStart)
    Self.add(end - since, to: last, in: &open)
    for (wait, time) in open { Self.add(time, to: wait, in: &total) }
    // Clients pass through these stages with each request, whatever else they wait for.
    let isBrief = [.clientPause, .slowRequests, .lostRequest, .clientTimeout].contains(last.stage)
    finalStage = isBrief ? open.max { $0.time < $1.time }?.wait.stage : last.stage
    discard()
  }

  /// Ends the current gap without counting it.
  mutating func discard() {
    guard current != nil else { return }
    (open, current) = ([], nil)
  }

  private static func add(_ time: SimDuration, to wait: Wait, in durations: inout Durations) {
    if let index = durations.firstIndex(where: { $0.wait == wait }) {
      durations[index].time += time
    } else if time > .zero {
      durations.append((wait, time))
    }
  }
}
