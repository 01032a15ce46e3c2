import FedsimSimKernel

/// HTTP/2's health check. A client sends a ping whenever it has received nothing for `interval`,
/// and closes its connection if the answer takes longer than `timeout`.
///
/// The pings themselves are not simulated. They only set the phase at which a silence is noticed.
public struct PingTimer: Sendable {
  private let interval: SimDuration
  private let timeout: SimDuration
  private var lastFrame: SimTime
  /// The time at which the client gives up; nil while the connection is not silent.
  private(set) var deadline: SimTime?

  /// Creates the timer of a client that has last heard from its server at `lastFrame`.
  public init(interval: SimDuration, timeout: SimDuration, lastFrame: SimTime) {
    (self.interval, self.timeout, self.lastFrame) = (interval, timeout, lastFrame)
  }

  mutating func recordFrame(at time: SimTime) { lastFrame = max(lastFrame, time) }

  mutating func setSilent(_ isSilent: Bool, at now: SimTime) {
    guard isSilent != (deadline != nil) else { return }
    let answeredPings = max(0, (now - lastFrame).nanoseconds / interval.nanoseconds)
    deadline = isSilent ? lastFrame + interval * (answeredPings + 1) + timeout : nil
  }
}
