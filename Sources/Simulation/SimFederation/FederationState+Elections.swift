import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// The Lease of the agent in a cluster of `groups`. One candidate runs beside each etcd member.
/// Kubernetes clusters simulate the calls of the election instead.
struct AgentLease: Sendable {
  /// The timers of client-go's leader election.
  static let duration: SimDuration = .seconds(15)
  static let retryPeriod: SimDuration = .seconds(2)

  /// The member beside which the leader runs, or ran last.
  var holder: MemberIndex
  /// The last time at which the leader could renew the Lease; nil while no fault can prevent that.
  var renewedAt: SimTime?
  /// The members whose candidates are down, once for each fault.
  var crashed: [MemberIndex] = []
}

// Where the agent of each cluster runs, and whether it has a leader.
extension FederationState {
  /// Moves the agent of `cluster` to `region` and `member`, and starts or stops its controllers.
  mutating func relocateAgent(
    of cluster: ClusterID, to region: Int, member: MemberIndex, isLeader: Bool,
    _ engine: inout Engine
  ) {
    if !isLeader, transport.agents[cluster].isLeader {
      stepAgent(cluster, .controllersStopped, &engine)
    }
    let hasMoved = transport.move(cluster, to: region, member: member, &engine)
    guard transport.refreshAgentIfRunning(cluster, engine) else { return }
    if hasMoved {
      stepAgent(cluster, .serversStarted, &engine)
      reportEndedConnections(of: cluster, &engine)
    }
    if isLeader, !transport.agents[cluster].isLeader, transport.hubLeases[cluster].isLeading {
      for peer in setup.peers(of: cluster) {
        transport.network.close(ClusterConnection(.calls, from: cluster, to: peer), &engine)
      }
      startAgent(cluster, as: { .controllersStarted(epoch: $0) }, &engine)
    }
    notifyAgentOfStoreChange(transport.localMembers[cluster], &engine)
  }

  /// Begins to follow the Leases of the clusters that span regions, because a fault begins.
  public mutating func watchLeases(_ engine: inout Engine) {
    watchHubLeases(&engine)
    for cluster in leases.indices where transport.network.spansRegions(cluster) {
      watchLease(of: cluster, &engine)
    }
  }

  private mutating func watchLease(of cluster: ClusterID, _ engine: inout Engine) {
    guard !transport.isFull[cluster], leases[cluster].renewedAt == nil else { return }
    leases[cluster].renewedAt = engine.now
    engine.schedule(.leaseCheck(cluster), at: engine.now + AgentLease.retryPeriod, in: cluster)
  }

  /// Returns the members beside which a fault on `target` crashes the candidates of an agent.
  public func agentHosts(matching target: ScenarioFault.MemberTarget, _ engine: Engine)
    -> [MemberIndex]
  {
    guard case .leader(let group) = target else { return engine.members(matching: target) }
    return [leases[ClusterID(group)].holder]
  }

  /// Crashes the candidates beside `members` in the clusters of `groups`, or lets them start again.
  public mutating func crashAgents(
    beside members: [MemberIndex], begins: Bool, _ engine: inout Engine
  ) {
    for member in members {
      let cluster = engine.cluster(of: member)
      // The member of a hub that pushes has no agent.
      guard !transport.isFull[cluster], setup.strategy.carrier != .push || cluster == setup.center
      else {
        continue
      }
      if let index = leases[cluster].crashed.firstIndex(of: member), !begins {
        leases[cluster].crashed.remove(at: index)
      } else if begins {
        leases[cluster].crashed.append(member)
        watchLease(of: cluster, &engine)
        stopAgentIfCrashed(cluster, &engine)
      }
    }
  }

  mutating func stopAgentIfCrashed(_ cluster: ClusterID, _ engine: inout Engine) {
    guard leases[cluster].crashed.contains(leases[cluster].holder) else { return }
    stepAgent(cluster, .controllersStopped, &engine)
  }

  /// Lets the leader of `cluster` renew its Lease, or another candidate take it over.
  mutating func checkLease(of cluster: ClusterID, _ engine: inout Engine) {
    let (now, region, lease) = (engine.now, transport.region(of: cluster), leases[cluster])
    // An agent without a Lease needs only the time until the next check to start.
    let duration = plan.system.electsLeader ? AgentLease.duration : .zero
    let connected = engine.groups[cluster].members.filter {
      engine.isRunning($0) && engine.members[$0].knownLeader != .none
    }
    if transport.agents[cluster].isLeader,
      connected.contains(where: { engine.region(of: $0) == region })
    {
      leases[cluster].renewedAt = engine.disruptions.activeCount > 0 ? now : nil
      if engine.disruptions.activeCount == 0 { return }
    } else if now - (lease.renewedAt ?? now) >= duration,
      let successor = connected.first(where: { !lease.crashed.contains($0) })
    {
      (leases[cluster].holder, leases[cluster].renewedAt) = (successor, now)
      stepAgent(cluster, .controllersStopped, &engine)
      relocateAgent(
        of: cluster, to: engine.region(of: successor), member: successor, isLeader: true, &engine)
    }
    engine.schedule(.leaseCheck(cluster), at: now + AgentLease.retryPeriod, in: cluster)
  }
}
