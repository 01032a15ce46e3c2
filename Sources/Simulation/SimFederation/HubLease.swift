import FedsimControlPlane
import FedsimSimKernel

/// The process of an agent whose leader election Lease is at the hub (Karmada, cmd/agent/app). It
/// exits when it cannot renew the Lease, and a kubelet restarts it. There is no standby.
struct HubLease: Sendable {
  enum Outcome: Sendable { case exited, leads }

  private enum Phase: Equatable, Sendable {
    /// The process leads. Its renewals have failed since the given time, if there is one.
    case leading(failingSince: SimTime?)
    /// The process needs the hub's API discovery to start.
    case starting(since: SimTime)
    /// The process waits for the Lease of its predecessor to expire.
    case campaigning
  }

  private static let renewDeadline: SimDuration = .seconds(10)
  /// The timeout of client-go's dialer.
  private static let dialTimeout: SimDuration = .seconds(30)
  /// The time that a process needs to start and to fill its caches (measured).
  private static let startTime: SimDuration = .seconds(3)

  private var phase: Phase = .leading(failingSince: nil)
  private var restarts: RestartBackoff = RestartBackoff()
  private var draws: Draws
  /// The time of the next call to the hub; nil while no fault can make one fail.
  var nextCall: SimTime?

  init(draws: Draws) { self.draws = draws }

  var isLeading: Bool { if case .leading = phase { true } else { false } }
  var isRenewing: Bool { phase == .leading(failingSince: nil) }

  /// Begins to follow the renewals, which have had a random phase since before the run.
  mutating func beginRenewals(at now: SimTime) {
    nextCall = now + draws.duration(below: AgentLease.retryPeriod)
  }

  /// Replaces the process, because its whole cluster has restarted.
  mutating func reset() { (phase, restarts) = (.leading(failingSince: nil), RestartBackoff()) }

  /// Makes the call that is due, and sets `nextCall`.
  mutating func call(succeeds: Bool, at now: SimTime) -> Outcome? {
    nextCall = now + AgentLease.retryPeriod
    switch phase {
    case .leading(let since):
      if now - (since ?? now) >= Self.renewDeadline { return exit(at: now) }
      phase = .leading(failingSince: succeeds ? nil : since ?? now)
    case .starting(let since) where now - since >= Self.dialTimeout: return exit(at: now)
    case .starting where succeeds:
      // client-go counts the duration of a Lease from when it first sees it.
      phase = .campaigning
      nextCall =
        now + Self.startTime + AgentLease.duration
        + draws.duration(below: AgentLease.retryPeriod * 2)
    case .starting(let since):
      // TCP repeats its connection request after 1, 3, 7 and 15 s.
      nextCall = since + min((now - since) * 2 + .seconds(1), Self.dialTimeout)
    case .campaigning:
      guard succeeds else { return nil }
      phase = .leading(failingSince: nil)
      return .leads
    }
    return nil
  }

  private mutating func exit(at now: SimTime) -> Outcome {
    let start = now + restarts.next(at: now, under: .kubelet)
    (phase, nextCall) = (.starting(since: start), start)
    return .exited
  }
}
