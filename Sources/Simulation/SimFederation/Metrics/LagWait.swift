import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// What a copy waits for, and the cluster that it waits for if the kind does not say.
package struct LagWait: Equatable, Sendable {
  package let kind: WaitKind
  package let cluster: ClusterID?

  package init(_ kind: WaitKind, at cluster: ClusterID? = nil) {
    (self.kind, self.cluster) = (kind, cluster)
  }

  /// Whether the way is interrupted or has yet to recover, instead of being merely slow. A silent
  /// watch does not count, because the hub may have nothing to send on it.
  fileprivate var isInterruption: Bool {
    switch kind {
    case .partition, .stage, .lag(.outage), .lag(.quota), .lag(.agentRestart): true
    case .lag(.hubStart), .lag(.silentMember), .lag(.notReady): true
    case .lag(.connectRetry), .lag(.reconnectBackoff), .lag(.retransmissionBackoff): true
    default: false
    }
  }

  /// The kind of this wait; nil for travel, a slow link or disk, and a planned wait.
  package var obstacle: LagObstacle? {
    switch kind {
    case .lag(let cause) where cause.limitsThroughput && cause != .gossip: .queue
    case .lag(.deadStream), .lag(.relist), .lag(.lostCall), .lag(.lostCommit): .stall
    case .lag(.retryBackoff), .lag(.copyRetry), .lag(.retriesExhausted), .lag(.skipped): .stall
    default: isInterruption ? .stall : nil
    }
  }
}

/// A wait that can outlast the fault which has caused it.
package enum LagObstacle: Sendable {
  /// An interruption, or a timeout or a backoff that follows one.
  case stall
  /// A rate limit or a worker pool.
  case queue
}

extension WorkHold {
  package var cause: LagCause {
    switch self {
    case .report: .rollout
    case .soak: .soak
    case .removal: .earlierDeletion
    }
  }

  /// The time at which it ends by itself.
  package var end: SimTime { if case .soak(let end) = self { end } else { .distantFuture } }
}

extension LagCause {
  /// Returns whether a copy that the hub holds back for this cause counts as waiting for `onWay`,
  /// the wait on its own link. An interruption there is what keeps the hub from getting an answer,
  /// or would keep the copy from arriving anyway. A soak time passes regardless.
  package func yields(to onWay: LagWait) -> Bool { self != .soak && onWay.isInterruption }
}

/// What the missing copies wait for at one moment.
package struct LagWaits: Sendable {
  /// The wait of the changes that have no Work yet; nil without a hub or a missing change.
  package var atHub: LagWait?
  /// The wait of the other changes, on each link that lacks any.
  package var onLinks: [(link: FederationLink, wait: LagWait)] = []
}

extension LagDiagnosis {
  /// Returns what the changes wait for that have no Work in `hub` yet.
  func wait(in hub: ClusterID, _ transport: FederationTransport, _ engine: Engine) -> LagWait {
    if let outage = outage(of: [hub], engine) { return outage }
    if !transport.isLeading(hub, engine) { return LagWait(.lag(.outage), at: hub) }
    if isBlocked(hub, transport, engine) { return LagWait(.stage(.backendBlocked)) }
    if engine.groups[hub].isOutOfSpace { return LagWait(.lag(.quota)) }
    if isSilent(hub, transport, engine) { return LagWait(.lag(.silentMember)) }
    if transport.hasCommitFromEarlierTerm(in: hub, engine) { return LagWait(.lag(.lostCommit)) }
    let cause = hubLagCause(transport, engine, ofWorks: true) ?? .transit
    if cause == .silentMember { return waitForSilentMember(transport, engine) }
    guard cause == .slowDisk else { return LagWait(.lag(cause)) }
    return LagWait(.queue(.slowDisk), at: slowDiskBehindWorkers(transport, engine))
  }

  /// Returns `cause`, which delays the copies on `link`, with its place.
  func wait(
    for cause: LagCause, on link: FederationLink, _ transport: FederationTransport, _ engine: Engine
  ) -> LagWait {
    let clusters = hops(of: link).flatMap { [$0, $1] }
    switch cause {
    case .outage:
      if let outage = outage(of: clusters, engine) { return outage }
      if isPartitioned(link, transport, engine) { return LagWait(.partition) }
      return LagWait(.lag(.outage), at: clusters.first { !transport.isLeading($0, engine) })
    case _ where clusters.contains { isBlocked($0, transport, engine) }:
      return LagWait(.stage(.backendBlocked))
    case .silentMember: return waitForSilentMember(transport, engine)
    case .slowDisk: return LagWait(.queue(.slowDisk), at: slowDiskBehindWorkers(transport, engine))
    case .link:
      guard let queue = longestQueue(on: link, engine) else { return LagWait(.lag(.link)) }
      return LagWait(queue == .packetLoss ? .lag(.retransmission) : .queue(queue))
    default: return LagWait(.lag(cause))
    }
  }

  /// Returns the wait for a member that does not answer, which can be in a third cluster.
  private func waitForSilentMember(_ transport: FederationTransport, _ engine: Engine) -> LagWait {
    let isHeld = transport.silentUntil.keys.contains { isBlocked($0, transport, engine) }
    return LagWait(isHeld ? .stage(.backendBlocked) : .lag(.silentMember))
  }

  /// Returns whether the agent of `cluster` uses a member whose backend is held.
  private func isBlocked(_ cluster: ClusterID, _ transport: FederationTransport, _ engine: Engine)
    -> Bool
  {
    engine.members[transport.localMembers[cluster]].backendHeldUntil > engine.now
  }

  /// Returns the wait for the first of `clusters` that has no quorum, or else no leader.
  private func outage(of clusters: [ClusterID], _ engine: Engine) -> LagWait? {
    let leaderless = clusters.filter { engine.groups[$0].reachableLeader == nil }
    if let down = leaderless.first(where: { engine.obstacleToElection(in: $0) == .noQuorum }) {
      return LagWait(.stage(.noQuorum), at: down)
    }
    return leaderless.first.map { LagWait(.stage(.election), at: $0) }
  }

  private func longestQueue(on link: FederationLink, _ engine: Engine) -> QueueKind? {
    var longest: (kind: QueueKind?, wait: SimDuration) = (nil, .zero)
    for (from, to) in hops(of: link) {
      let index = engine.region(of: from) * engine.network.regionCount + engine.region(of: to)
      for cause in Congestion.DelayCause.allCases {
        let wait = engine.network.congestion.backlog(by: cause, on: index, at: engine.now)
        if wait > longest.wait { longest = (cause.queue, wait) }
      }
    }
    return longest.kind
  }
}

extension LagSampler {
  /// What a copy waits for if nothing holds it up.
  package var usualWait: LagWait { LagWait(.lag(diagnosis.usualCause)) }

  /// Returns the pairs of clusters between which the copies on `link` travel.
  package func hops(of link: FederationLink) -> [(ClusterID, ClusterID)] {
    diagnosis.hops(of: link)
  }
}
