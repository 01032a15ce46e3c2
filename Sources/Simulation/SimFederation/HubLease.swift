import FedsimControlPlane
import FedsimSimKernel

/// The process of an agent whose leader election Lease is at the hub (Karmada, cmd/agent/app). It
/// exits when it cannot renew the Lease, and a kubelet restarts it. There is no standby.
struct HubLease: Sendable {
  /// What the process does when its timer fires.
  enum Action: Sendable { case calls, exits }

  private enum Phase: Equatable, Sendable {
    /// The process leads. It has been trying to renew since the given time, if there is one.
    case leading(tryingSince: SimTime?)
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

  private var phase: Phase = .leading(tryingSince: nil)
  private var restarts: RestartBackoff = RestartBackoff()
  private var draws: Draws
  /// The time of the next call to the hub, or the end of the wait for an answer; nil while no fault
  /// can make a call fail.
  var timer: SimTime?
  /// The number of the only call whose answer still counts.
  private(set) var call: UInt32 = 0

  init(draws: Draws) { self.draws = draws }

  var isLeading: Bool { if case .leading = phase { true } else { false } }
  var isRenewing: Bool { phase == .leading(tryingSince: nil) }

  /// Begins to follow the renewals, which have had a random phase since before the run.
  mutating func beginRenewals(at now: SimTime) {
    timer = now + draws.duration(below: AgentLease.retryPeriod)
  }

  /// Replaces the process, because its whole cluster has restarted.
  mutating func reset() { (phase, restarts) = (.leading(tryingSince: nil), RestartBackoff()) }

  /// Begins the call that is due, or exits if the earlier ones have failed for too long.
  mutating func fireTimer(at now: SimTime) -> Action {
    precondition(timer == now, "the timer of a Lease fired at the wrong time")
    call += 1
    if isRenewing { phase = .leading(tryingSince: now) }
    if let deadline, deadline <= now {
      let start = now + restarts.next(at: now, under: .kubelet)
      (phase, timer) = (.starting(since: start), start)
      return .exits
    }
    timer = deadline ?? now + Self.renewDeadline
    return .calls
  }

  /// Handles the result of the latest call. Returns whether the process has become the leader.
  mutating func endCall(succeeded: Bool, at now: SimTime) -> Bool {
    call += 1
    timer = now + AgentLease.retryPeriod
    guard succeeded else {
      timer = min(now + AgentLease.retryPeriod, deadline ?? .distantFuture)
      return false
    }
    let isElected = phase == .campaigning
    if case .starting = phase {
      // client-go counts the duration of a Lease from when it first sees it.
      let jitter = draws.duration(below: AgentLease.retryPeriod * 2)
      (phase, timer) = (.campaigning, now + Self.startTime + AgentLease.duration + jitter)
    } else {
      phase = .leading(tryingSince: nil)
    }
    return isElected
  }

  /// The time at which the process exits unless a call succeeds; nil if it keeps trying.
  private var deadline: SimTime? {
    switch phase {
    case .leading(let since): since.map { $0 + Self.renewDeadline }
    case .starting(let since): since + Self.dialTimeout
    case .campaigning: nil
    }
  }
}
