import FedsimSimKernel

/// How a process that only reads finds that its connection is dead: by TCP's keepalive probes, or
/// by a read timeout, which is the same without probes.
struct SilenceTimer: Sendable {
  /// What the other host answers to a probe.
  enum Answer: Sendable { case nothing, acknowledgment, reset }

  private let idleTime: SimDuration
  private let probes: (count: Int64, interval: SimDuration)
  private var silentSince: SimTime?
  private var unansweredProbes: Int64 = 0

  init(idleTime: SimDuration, probes: (count: Int64, interval: SimDuration) = (0, .zero)) {
    (self.idleTime, self.probes) = (idleTime, probes)
  }

  var deadline: SimTime? { silentSince.map { $0 + idleTime + probes.interval * unansweredProbes } }

  mutating func setSilent(_ isSilent: Bool, at now: SimTime) {
    guard isSilent != (silentSince != nil) else { return }
    (silentSince, unansweredProbes) = (isSilent ? now : nil, 0)
  }

  /// Sends the probe that is due, and returns whether the reader gives up the connection.
  mutating func fire(answer: Answer, at now: SimTime) -> Bool {
    precondition(deadline == now, "a keepalive timer fired at the wrong time")
    guard unansweredProbes < probes.count else { return true }
    switch answer {
    case .nothing: unansweredProbes += 1
    case .acknowledgment: (silentSince, unansweredProbes) = (now, 0)
    case .reset: return true
    }
    return false
  }
}
