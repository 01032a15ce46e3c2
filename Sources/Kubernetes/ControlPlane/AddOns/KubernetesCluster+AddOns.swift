import FedsimKeyValue
import FedsimSimKernel

// What the controllers outside of Kubernetes can do with a cluster.
extension KubernetesCluster {
  public func addOn(on machine: Int) -> ProcessID { ProcessID(.addOn, machine) }

  /// The first machine on which an add-on without a Lease works; nil if there is none.
  public var activeAddOnMachine: Int? {
    guard context.layout.addOns?.needsLease == false else { return nil }
    return addOns.indices.first { addOns[$0].isLeader && !isFaulty(addOn(on: $0)) }
  }

  /// Returns the ID of the Deployment whose name has this number; nil if it does not exist.
  public func deploymentID(named name: Int) -> ObjectID? { rollouts.deploymentID(named: name) }

  /// The node on which the GitOps controller's pod has started; nil while it is being replaced.
  public var addOnNode: Int? {
    guard let id = context.layout.addOnWorkloadID else { return nil }
    return etcd.latest.pods(of: id).compactMap { etcd.latest[$0]?.pod }
      .first { $0.hasRun && !$0.isTerminating }?.node
  }

  public func hasPower(machine: Int) -> Bool { self[server(on: machine)].outages == 0 }

  /// Returns the mean time from now until a StatefulSet's pod is removed from a control-plane
  /// machine; nil if it stays. It is removed once the Node is deleted or out of service. An
  /// operator who restores etcd on new machines deletes the Nodes of the lost ones.
  public func podRemovalDelay(onMachine machine: Int) -> SimDuration? {
    guard !hasPower(machine: machine) else { return nil }
    let layout = context.layout
    let nextPass = PodGarbageCollector.pause / 2
    if layout.spareMachines.contains(where: hasPower) {
      return nextPass + PodGarbageCollector.quarantine
    }
    guard machine < min(layout.workers.lowerBound, layout.spareMachines.lowerBound) else {
      return nil
    }
    guard let node = etcd.latest[layout.nodeID(machine)]?.node else {
      return nextPass + PodGarbageCollector.quarantine
    }
    return !node.isReady && context.isOutOfService(machine) ? nextPass : nil
  }

  /// Whether some Deployment has a bad version as its template.
  public var hasDefectiveDeployment: Bool { rollouts.defectiveCount > 0 }

  /// Returns whether the API server on `machine` passes its health checks.
  public func isServerReady(on machine: Int, at now: SimTime) -> Bool {
    servers[machine].isReady(at: now) && !isFaulty(server(on: machine))
  }

  /// Returns whether the process of the API server on `machine` has started.
  public func isServerRunning(on machine: Int, at now: SimTime) -> Bool {
    servers[machine].isServing(at: now)
  }

  /// Returns whether a manager of `kind` runs its controllers, beside an API server that is ready.
  public func runsControllers(of kind: ManagerKind, at now: SimTime) -> Bool {
    guard let machine = leaderMachine(of: kind) else { return false }
    let id = manager(kind, on: machine)
    return managers[id.index].runsControllers && !isFaulty(id)
      && isServerReady(on: machine, at: now)
  }

  /// Closes the connection of `role`, which fails its calls, and opens one from `location` unless
  /// that is nil. A connection that is opened at time zero has been watching since before the run.
  public mutating func connect(_ role: ApplierRole, from location: Int?, at now: SimTime) {
    context.now = now
    if var old = appliers[role.rawValue].take() {
      old.client.disconnect(wasSilent: false, &context)
      old.handleInputs(&context)
      old.client.disconnect(wasSilent: false, &context)
      forgetClosedConnections()
    }
    guard let location else { return }
    let applier = Applier(role, at: location, isWatching: now == .zero, &context)
    if now == .zero, let connection = applier.client.connection {
      servers[connection.server].cache.add(connection)
    }
    appliers[role.rawValue] = applier
    run(ProcessID(.applier, role.rawValue))
  }

  /// Applies `spec` to the Deployment `id` after so many `reads`. `applyEnded` follows.
  public mutating func apply(
    _ spec: APIObject.Deployment.Spec, to id: ObjectID, reads: Int, by role: ApplierRole,
    at now: SimTime
  ) {
    precondition(appliers[role.rawValue] != nil, "a controller applied without a connection")
    context.now = now
    appliers[role.rawValue]?.apply(spec, to: id, reads: reads, &context)
    run(ProcessID(.applier, role.rawValue))
  }

  /// Sends the add-on's `mutations` through its API server. `transactionEnded` follows with `key`.
  public mutating func commit(_ mutations: [Mutation], key: Int, at now: SimTime) {
    let role = ApplierRole.local.rawValue
    precondition(appliers[role] != nil, "an add-on committed without a connection")
    context.now = now
    appliers[role]?.client.send(
      APIRequest(.transaction(mutations), 0, by: .addOn, key: key), &context)
    run(ProcessID(.applier, role))
  }

  /// Lets the first user send `mutations` with kubectl, once.
  public mutating func submit(_ mutations: [Mutation], at now: SimTime) {
    context.now = now
    users[0].submit(APIRequest(.transaction(mutations), 0, by: .user, key: -1), &context)
    run(ProcessID(.user, 0))
  }

  /// Follows the rollout `number`, in which a controller is going to apply the spec `revision`.
  public mutating func expect(
    _ change: DeploymentChange, pods: Int, revision: Int, number: Int, at now: SimTime
  ) {
    context.now = now
    rollouts.expect(change, pods: pods, revision: revision, number: number, &context)
  }

  /// Records that a controller has fetched the changes up to `revision`.
  public mutating func recordFetch(upTo revision: Int, at now: SimTime) {
    context.now = now
    rollouts.recordFetch(upTo: revision, &context)
  }

  /// Stops following the rollout `number`, which has ended without this cluster.
  public mutating func dropRollout(_ number: Int, at now: SimTime) {
    context.now = now
    rollouts.drop(number, &context)
  }

  mutating func startAddOn(on machine: Int, at time: SimTime) {
    addOns[machine] = AddOnProcess(
      on: machine, identity: addOnStarts, at: time, holding: nil, &context)
    addOnStarts += 1
  }
}
