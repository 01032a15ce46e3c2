import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The processes that exit when they lose another cluster: agents, and make-mirror.
extension FederationState {
  /// Begins to follow the Leases that agents have at the hub, because a fault begins.
  mutating func watchHubLeases(_ engine: inout Engine) {
    guard setup.strategy.hasPullAgents, setup.agents.electsAtHub else { return }
    for cluster in leases.indices
    where cluster != setup.center && transport.hubLeases[cluster].nextCall == nil {
      transport.hubLeases[cluster].beginRenewals(at: engine.now)
      scheduleHubLeaseCall(of: cluster, &engine)
    }
  }

  private func scheduleHubLeaseCall(of cluster: ClusterID, _ engine: inout Engine) {
    guard let time = transport.hubLeases[cluster].nextCall else { return }
    engine.schedule(.hubLeaseCall(cluster), at: time, in: cluster)
  }

  /// Lets the agent of `cluster` call the hub to renew its Lease, to start, or to take the Lease.
  mutating func callHubForLease(of cluster: ClusterID, _ engine: inout Engine) {
    let hub = setup.center
    var succeeds = transport.refreshAgentIfRunning(hub, engine) && transport.agents[hub].isServing
    if let out = path(from: cluster, to: hub), let back = path(from: hub, to: cluster) {
      succeeds = succeeds && !engine.isCut((out, back))
    }
    if transport.isDown(cluster, engine) { transport.hubLeases[cluster].reset() }
    switch transport.hubLeases[cluster].call(succeeds: succeeds, at: engine.now) {
    case .exited:
      countExits(1, of: cluster, engine)
      stepAgent(cluster, .controllersStopped, &engine)
    case .leads where !transport.isFull[cluster]:
      relocateAgent(
        of: cluster, to: transport.region(of: cluster), member: transport.localMembers[cluster],
        isLeader: !leases[cluster].crashed.contains(leases[cluster].holder), &engine)
    // The agent of a Kubernetes cluster starts with that cluster's next notice.
    case .leads, nil: break
    }
    // Until the next fault, every renewal would succeed, so they need not be simulated.
    if transport.hubLeases[cluster].isRenewing, engine.disruptions.activeCount == 0,
      !transport.isFull[hub], engine.plan.steps.isEmpty,
      engine.groups[hub].plan.skipsIdleHeartbeats != false
    {
      transport.hubLeases[cluster].nextCall = nil
    }
    scheduleHubLeaseCall(of: cluster, &engine)
  }

  /// Counts the exit of the make-mirror from `origin` to `cluster`, and schedules its restart.
  func mirrorExited(from origin: ClusterID, to cluster: ClusterID, _ engine: inout Engine) {
    countExits(1, of: cluster, engine)
    guard let delay = setup.watches.process?.restartAfter else { return }
    engine.schedule(.mirrorRestart(cluster, origin: origin), at: engine.now + delay, in: cluster)
  }

  /// Starts the make-mirror from `origin` to `cluster` again. Without a destination it exits again.
  mutating func restartMirror(from origin: ClusterID, to cluster: ClusterID, _ engine: inout Engine)
  {
    if transport.refreshAgentIfRunning(cluster, engine) {
      stepAgent(cluster, .mirrorRestarted(origin), &engine)
    } else if setup.watches.process?.isBesideSource == true {
      mirrorExited(from: origin, to: cluster, &engine)
    }
  }

  func countExits(_ count: Int64, of cluster: ClusterID, _ engine: Engine) {
    engine.emit(.count(.agentExits, engine.plan.labels(region: engine.region(of: cluster)), count))
  }
}
