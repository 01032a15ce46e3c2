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
    where cluster != setup.center && transport.hubLeases[cluster].timer == nil {
      transport.hubLeases[cluster].beginRenewals(at: engine.now)
      scheduleHubLeaseTimer(of: cluster, &engine)
    }
  }

  private func scheduleHubLeaseTimer(of cluster: ClusterID, _ engine: inout Engine) {
    guard let time = transport.hubLeases[cluster].timer else { return }
    engine.schedule(.hubLeaseTimer(cluster), at: time, in: cluster)
  }

  /// Lets the agent of `cluster` call the hub to renew its Lease, to start, or to take the Lease.
  mutating func fireHubLeaseTimer(of cluster: ClusterID, _ engine: inout Engine) {
    guard transport.hubLeases[cluster].timer == engine.now else { return }
    defer { scheduleHubLeaseTimer(of: cluster, &engine) }
    guard !transport.isDown(cluster, engine) else {
      transport.hubLeases[cluster].reset()
      return transport.hubLeases[cluster].beginRenewals(at: engine.now + AgentLease.retryPeriod)
    }
    switch transport.hubLeases[cluster].fireTimer(at: engine.now) {
    case .calls:
      let call = transport.hubLeases[cluster].call
      if let delay = transport.network.refusalTime(from: cluster, to: setup.center, engine) {
        let refusal = FederationEvent.hubLeaseResponse(cluster, call: call, succeeded: false)
        return engine.schedule(refusal, at: engine.now + delay, in: cluster)
      }
      sendLeaseMessage(.hubLeaseRequest(cluster, call: call), .out, call, of: cluster, &engine)
    case .exits:
      countExits(1, of: cluster, engine)
      stepAgent(cluster, .controllersStopped, &engine)
      for purpose in [ClusterConnection.Purpose.watch, .calls] {
        transport.network.close(
          ClusterConnection(purpose, from: cluster, to: setup.center), &engine)
      }
    }
  }

  mutating func answerLeaseCall(_ call: UInt32, of cluster: ClusterID, _ engine: inout Engine) {
    guard transport.refreshAgentIfRunning(setup.center, engine) else { return }
    let succeeded = transport.agents[setup.center].isServing
    let response = FederationEvent.hubLeaseResponse(cluster, call: call, succeeded: succeeded)
    sendLeaseMessage(response, .back, call, of: cluster, &engine)
  }

  mutating func endLeaseCall(
    _ call: UInt32, of cluster: ClusterID, succeeded: Bool, _ engine: inout Engine
  ) {
    guard call == transport.hubLeases[cluster].call else { return }
    let isElected = transport.hubLeases[cluster].endCall(succeeded: succeeded, at: engine.now)
    // The agent of a Kubernetes cluster starts with that cluster's next notice.
    if isElected, !transport.isFull[cluster] {
      relocateAgent(
        of: cluster, to: transport.region(of: cluster), member: transport.localMembers[cluster],
        isLeader: !leases[cluster].crashed.contains(leases[cluster].holder), &engine)
    }
    // Until the next fault, every renewal would succeed, so they need not be simulated.
    if transport.hubLeases[cluster].isRenewing, engine.disruptions.activeCount == 0,
      !transport.isFull[setup.center], engine.plan.steps.isEmpty,
      engine.groups[setup.center].plan.skipsIdleHeartbeats != false
    {
      transport.hubLeases[cluster].timer = nil
    }
    scheduleHubLeaseTimer(of: cluster, &engine)
  }

  /// Sends the request or the response of `call`. Neither counts as traffic, because they are
  /// simulated only while one could fail.
  private mutating func sendLeaseMessage(
    _ arrival: FederationEvent, _ direction: ConnectionDirection, _ call: UInt32,
    of cluster: ClusterID, _ engine: inout Engine
  ) {
    let connection = ClusterConnection(.calls, from: cluster, to: setup.center)
    let actor = engine.agentActor(direction == .out ? setup.center : cluster)
    var message = RemoteMessage(
      bytes: FederationMessage.requestBytes, as: nil, arrival: arrival, .message, actor: actor)
    message.onLoss = .hubLeaseResponse(cluster, call: call, succeeded: false)
    message.expiry = engine.now + transport.callTimeout
    transport.network.hold(message, in: connection, direction, &engine)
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
