import FedsimResults

/// What a cause is, whatever words describe it. Where several classifiers can find the same thing,
/// such as a lost quorum, they all use its `Blocker`.
package enum CauseKind: Hashable, Sendable {
  package enum RolloutStage: Hashable, Sendable { case fetch, waves, delivery, pods, status }

  /// The stages of a pod's replacement that are no `Blocker`. The raw values are their labels.
  package enum PodStage: String, Hashable, Sendable {
    case takeover, taintQueue, restart, evictionQueue, nodeDeletion, outOfService, startup
  }

  /// The state of the simulated system, as its observers have labeled it.
  case blocker(Blocker)
  case stage(DowntimeStage)
  case queue(QueueKind)
  case lag(LagCause)
  case renewal(RenewalObstacle)
  case lease(LeaseWait)
  case call(CallFailure)
  case writeLoss(WriteLoss)
  /// A part of a latency, a recovery or a rollout.
  case latency(LatencyFactor)
  case leg(CallLeg)
  case pod(PodStage)
  case failover(FailoverStage)
  case rollout(RolloutStage)
  case rangeTime, conflicts, apiServerTrip, lookups, networkDelay, formerLeader, slowFsync
  case newConnection
  /// Elections that repeat, or that replace a leader which still works.
  case unstableLeader
  /// An error that requests have got.
  case error, quota, requestSize, processDown
  /// A timer or policy that alone can produce a harm, such as the TTL of a lease.
  case setting(Setting)
  /// Several waits at once, of which none is to blame alone.
  case overlap([RootCause.Identity])
  /// What requests have met, although nothing that was measured explains it.
  case timeouts, slowResponses, unexplainedTime

  /// The name in JSON. A slow disk or a full database has one name, whichever classifier finds it.
  package var name: String {
    switch self {
    case .blocker(let kind): kind.rawValue
    case .stage(let kind): kind.rawValue
    case .queue(let kind): kind.rawValue
    case .lag(let kind): kind.rawValue
    case .renewal(let kind): "renewal.\(kind.rawValue)"
    case .lease(let kind): "lease.\(kind.rawValue)"
    case .call(let kind): "call.\(kind.rawValue)"
    case .writeLoss(let kind): "writeLoss.\(kind.rawValue)"
    case .latency(let factor): "latency.\(factor)"
    case .leg(let leg): "leg.\(leg.rawValue)"
    case .pod(let stage): "pod.\(stage.rawValue)"
    case .failover(let stage): "failover.\(stage.rawValue)"
    case .rollout(let stage): "rollout.\(stage)"
    case .setting: "setting"
    case .overlap: "overlap"
    default: "\(self)"
    }
  }

  /// Whether it is only what the requests have met.
  package var isSymptom: Bool { [.timeouts, .slowResponses, .unexplainedTime].contains(self) }
}
