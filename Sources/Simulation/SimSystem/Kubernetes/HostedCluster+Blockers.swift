import FedsimControlPlane
import FedsimControllers
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

extension HostedCluster {
  /// The interval at which metrics-server scrapes the kubelets (--metric-resolution).
  private static let scrapeSeconds: Int64 = 15

  /// Passes the state of the cluster to its services and its observer, and the usage of the
  /// services' pods to the cluster. It is called once a second.
  mutating func sampleState(_ context: inout ClientContext) {
    let blocker = blocker(context.engine)
    isLost = isLost ? blocker != nil : isWhollyDown(context.engine)
    let state = ControlPlaneState(
      blocker: blocker, hasSlowDisk: hasSlowDisk(context.engine), holdsVolumes: model.holdsVolumes,
      isLost: isLost,
      networkFaults: layout.userLocations.map { networkFault(from: $0, context.engine) },
      obstacles: obstacles(context.engine),
      hasDeafProxies: !layout.services.isEmpty && model.hasNodesOnDeadServers)
    context.endpoints.setState(state, of: index)
    context.emit(.controlPlaneSampled(cluster: index, state))
    if context.engine.plan.kubernetesServices.contains(where: {
      $0.replication == .primary || $0.replication == .lock
    }) {
      context.endpoints.setAPIAccess(
        apiAccess(blocker: missingPart(context.engine), context.engine), in: index)
      model.runLockClients(lockClients(context), at: context.now)
    }
    let second = context.now.nanoseconds / 1_000_000_000 + Int64(context.engine.seed % 15)
    for service in layout.services.indices {
      guard layout.services[service].maxReplicas != nil, second % Self.scrapeSeconds == 0 else {
        continue
      }
      let pods = context.endpoints.podStates(of: service, in: index)
      model.recordUsage(context.queues.scrape(pods, at: context.now), of: service)
    }
  }

  /// Returns a client for each node that runs a replica of a database with a lock.
  private func lockClients(_ context: ClientContext) -> [LockClient.Settings] {
    var clients: [LockClient.Settings] = []
    for (service, plan) in context.engine.plan.kubernetesServices.enumerated()
    where plan.replication == .lock {
      let phase = Database.loopPhase(of: service, plan, seed: context.engine.seed)
      for node in context.endpoints.answeringNodes(of: service, in: index, at: context.now) {
        clients.append(
          LockClient.Settings(
            service: service, node: node, loopWait: plan.patroni.loopWait,
            retryTimeout: plan.patroni.retryTimeout, phase: phase))
      }
    }
    return clients
  }

  /// Returns whether the cluster is one of several, and none of its machines runs.
  func isWhollyDown(_ engine: Engine) -> Bool {
    engine.plan.kubernetes.count > 1 && layout.workers.allSatisfy(stoppedNodes.contains)
      && blocker(engine) == .controlPlaneDown
  }

  private func networkFault(from location: Int, _ engine: Engine) -> Blocker? {
    guard isReachable(from: location, engine) else { return .partition }
    if isReconnecting(in: layout.locations[location].region, engine) { return .reconnecting }
    guard !engine.activeLinkFaults.isEmpty else { return nil }
    let machines = layout.locations.prefix(layout.machineCount).map(\.region)
    return engine.linkFault(among: machines + [layout.locations[location].region])
  }

  /// Returns whether an etcd member in `region` has yet to reconnect to its leader.
  private func isReconnecting(in region: Int, _ engine: Engine) -> Bool {
    guard let leader = engine.groups[group].reachableLeader else { return false }
    return engine.groups[group].members.contains {
      engine.region(of: $0) == region
        && engine.obstacle(between: $0, andLeader: leader) == .reconnecting
    }
  }

  /// Returns what keeps the newest Pending pod of each service from a node. Only the cause of an
  /// overload needs that for a service that still has pods.
  private func obstacles(_ engine: Engine) -> [Blocker?] {
    let objects = model.objects
    return layout.services.indices.map { service in
      let id = layout.deploymentID(ofService: service)
      guard let deployment = objects[id]?.deployment, deployment.readyPods < deployment.replicas,
        deployment.readyPods == 0 || engine.plan.kubernetesServices[service].podRate != nil
      else { return nil }
      let pending = objects.pods(of: id).lazy.compactMap { objects[$0]?.pod }.last {
        $0.node == nil && !$0.isTerminating
      }
      return pending.flatMap { diagnosis.blocker(of: $0, in: objects) }
    }
  }

  /// Returns whether the pods of each node can write to the API. That needs a ready API server
  /// whose etcd has a quorum, which its readiness alone does not show.
  private func apiAccess(blocker: Blocker?, _ engine: Engine)
    -> [(node: Int, reachesAPI: Bool)]
  {
    let etcd = engine.groups[group]
    let usesAllMembers = engine.plan.kubernetes[index].etcdServers == .all
    let servers = loads.indices.filter { server in
      let own = etcd.member(at: machines[server])
      return engine.reachesQuorum(own)
        || usesAllMembers
          && etcd.members.contains { engine.reaches($0, from: own) && engine.reachesQuorum($0) }
    }
    let isServed = layout.locations.indices.map {
      blocker?.stopsAPI != true && isReachable(from: $0, through: servers, engine)
    }
    return layout.podNodes.map { ($0, isServed[layout.nodes[$0]] && !model.isCutOff($0)) }
  }

  /// Returns how many regions of a working cluster have running nodes, and in how many of them no
  /// such node can get a new version from the API.
  func regionCounts(_ engine: Engine) -> (running: Int, cutOff: Int) {
    var (running, served): ([Int], [Int]) = ([], [])
    for (node, reachesAPI) in apiAccess(blocker: nil, engine) where !stoppedNodes.contains(node) {
      let region = layout.locations[layout.nodes[node]].region
      if !running.contains(region) { running.append(region) }
      if reachesAPI, !served.contains(region) { served.append(region) }
    }
    return (running.count, running.count - served.count)
  }

  /// Returns what keeps the cluster from carrying out a change; nil if nothing does.
  func blocker(_ engine: Engine) -> Blocker? {
    guard let part = missingPart(engine) else { return nil }
    return part != .noQuorum && part != .controlPlaneDown && hasSlowDisk(engine) ? .slowDisk : part
  }

  /// Returns the first part of the control plane that does not work; nil if all do.
  private func missingPart(_ engine: Engine) -> Blocker? {
    let (members, now) = (engine.groups[group].members, engine.now)
    guard engine.groups[group].reachableLeader != nil else {
      guard members.contains(where: { engine.isRunning($0) }) else { return .controlPlaneDown }
      return switch engine.obstacleToElection(in: group) {
      case .noQuorum: .noQuorum
      case .reconnecting: .reconnecting
      case .oldLog: .oldLog
      default: .etcdElection
      }
    }
    if areServersBackingOff { return .etcdBackoff }
    if !loads.indices.contains(where: { model.isServerReady(on: $0, at: now) }) {
      return .apiServers
    }
    if !model.runsControllers(of: .controllerManager, at: now) { return .manager }
    return model.runsControllers(of: .scheduler, at: now) ? nil : .scheduler
  }

  /// Returns whether the leader, or every quorum, has a disk that is slow enough for elections.
  private func hasSlowDisk(_ engine: Engine) -> Bool {
    let (members, leader) = (engine.groups[group].members, engine.groups[group].leader)
    let limit = engine.groups[group].plan.electionTimeout / 2
    let slow = members.filter { engine.members[$0].disk.extra >= limit && engine.isRunning($0) }
    guard !slow.isEmpty else { return false }
    return slow.contains { $0 == leader }
      || members.count { engine.isRunning($0) } - slow.count <= members.count / 2
  }
}
