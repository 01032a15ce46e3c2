import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// All processes of one Kubernetes cluster, as a value without a clock, a network or an etcd.
///
/// Every function takes the current time and appends to a queue of effects, which the caller
/// collects with `takeEffects` and carries out.
public struct KubernetesCluster: Sendable {
  /// The state of one process that does not belong to the process itself.
  struct Host: Sendable {
    /// The earliest wake-up that has been asked for.
    var wakesAt: SimTime = .distantFuture
    /// The number of faults that keep the process down, that have switched off its machine, and
    /// that drop its messages.
    var crashes: Int = 0
    var outages: Int = 0
    var freezes: Int = 0
    /// Those of `freezes` that spare the kube-proxy of a node.
    var kubeletFreezes: Int = 0
    var restarts: RestartBackoff = RestartBackoff()

    var isRunning: Bool { crashes == 0 && outages == 0 }
  }

  var context: ClusterContext
  var etcd: CommittedObjects
  var servers: [APIServer] = []
  var kubelets: [Kubelet] = []
  var managers: [ManagerProcess] = []
  var users: [KubectlUser] = []
  /// The candidates of the add-on by machine, and the number of them that have been started.
  var addOns: [AddOnProcess] = []
  var addOnStarts: Int = 0
  /// The open connections of controllers, by `ApplierRole`.
  var appliers: [Applier?] = [nil, nil]
  /// The clients that renew the locks of databases; nil for one that has stopped.
  var lockClients: [LockClient?] = []
  /// The hosts of all processes, by `ProcessID.Kind` and index.
  var hosts: [[Host]] = []
  /// The number of manager processes that have been started, which gives each an identity.
  var managerStarts: Int = 0
  /// The time since which each server's etcd member has had no leader.
  private var leaderlessSince: [SimTime?]
  /// The sum of `Host.kubeletFreezes`.
  var kubeletFreezes: Int = 0
  var rollouts: Rollouts = Rollouts()
  /// The changes of Deployments that have failed, and that are submitted again in a second.
  private var unsubmitted: [APIRequest] = []

  /// Creates a cluster in which all objects exist at `revision` and all pods are ready.
  ///
  /// - Parameters:
  ///   - scripts: The commands of each user of `layout`.
  ///   - leaderMachine: The machine on which both managers lead at first.
  ///   - placement: What decides on which nodes the pods of the services start.
  ///   - roundTrip: Returns the round trip between two regions.
  public init(
    _ settings: KubernetesSettings, _ layout: KubernetesLayout, scripts: [UserScript],
    leaderMachine: Int, revision: Revision, seed: UInt64, placement: InitialPlacement,
    roundTrip: (Int, Int) -> SimDuration
  ) {
    let machines = layout.locations.prefix(layout.machineCount)
    let distances = layout.locations.map { from in
      machines.map { from.region == $0.region ? .zero : roundTrip(from.region, $0.region) }
    }
    let balancer = LoadBalancer(
      settings.balancing, distances: distances,
      backends: Array(0..<layout.spareMachines.lowerBound),
      draws: Draws(seed: seed, .kubernetes, .max))
    context = ClusterContext(settings: settings, layout: layout, balancer: balancer, seed: seed)
    etcd = CommittedObjects(ObjectCache(nodeCount: 0))
    leaderlessSince = machines.map { _ in nil }
    for (index, script) in scripts.enumerated() {
      users.append(KubectlUser(index, script, &context))
      users[index].revision = revision
    }
    let objects = initialObjects(leaderMachine: leaderMachine, placement, at: revision)
    etcd = CommittedObjects(objects)
    servers = machines.indices.map { APIServer($0, objects: objects, context) }
    for node in layout.nodes.indices {
      kubelets.append(
        layout.spareNodes.contains(node)
          ? Kubelet(node, isWatching: false, context)
          : Kubelet(running: node, revision: revision, &context))
    }
    for index in 0..<2 * machines.count {
      let cache = index / 2 == leaderMachine ? objects : nil
      managers.append(
        ManagerProcess(
          ProcessID(.manager, index), identity: index, at: .zero, leadingWith: cache, &context))
    }
    managerStarts = managers.count
    for machine in machines.indices where layout.addOns?.election != nil {
      let lease = machine == leaderMachine ? objects.version(of: context.addOnLeaseID) : nil
      addOns.append(
        AddOnProcess(on: machine, identity: machine, at: .zero, holding: lease, &context))
    }
    addOnStarts = addOns.count
    for connection in (kubelets.map(\.client) + managers.map(\.client)).compactMap(\.connection) {
      servers[connection.server].cache.add(connection)
    }
    let counts = [servers.count, kubelets.count, managers.count, users.count, addOns.count, 2, 0]
    hosts = counts.map {
      Array(repeating: Host(), count: $0)
    }
    for process in processes(at: layout.spareMachines.contains) + layout.spareNodes.map(kubelet) {
      self[process].outages = 1
      if process.kind == .server { servers[process.index].stop(context) }
    }
    for kind in [ProcessID.Kind.server, .kubelet, .manager, .user, .addOn] {
      for index in hosts[Int(kind.rawValue)].indices { run(ProcessID(kind, index)) }
    }
  }

  /// The objects that etcd has committed.
  public var objects: ObjectCache { etcd.latest }

  /// One more than the highest ID that any object has had.
  public var idLimit: ObjectID { context.nextID }

  /// Returns the identity of the etcd value that stands for `object`.
  public mutating func identity(of object: APIObject) -> UInt64 { etcd.identity(of: object) }

  /// Returns the object that the etcd value `identity` stands for.
  public func object(withIdentity identity: UInt64) -> APIObject {
    etcd.object(withIdentity: identity)
  }

  /// Moves the pending effects to the end of `effects`.
  public mutating func takeEffects(into effects: inout [ClusterEffect]) {
    if effects.isEmpty { return swap(&effects, &context.effects) }
    effects += context.effects
    context.effects.removeAll(keepingCapacity: true)
  }

  // MARK: Inputs

  public mutating func wake(_ process: ProcessID, at now: SimTime) {
    guard self[process].wakesAt == now else { return }
    (context.now, self[process].wakesAt) = (now, .distantFuture)
    run(process)
  }

  public mutating func deliver(_ message: APIMessage, at now: SimTime) {
    context.now = now
    let (client, server) = (message.connection.client, ProcessID(.server, message.server))
    guard isConnected(client) else { return }
    if case .request(let number, let request) = message.body {
      guard self[server].freezes == 0, self[server].outages == 0 else { return }
      guard servers[server.index].isServing(at: now) else {
        return context.send(.reset, on: message.connection)
      }
      servers[server.index].accept(request, number: number, on: message.connection, &etcd, &context)
      return run(server)
    }
    switch client.kind {
    case .kubelet: kubelets[client.index].client.receive(message, &context)
    case .manager: managers[client.index].client.receive(message, &context)
    case .user: users[client.index].receive(message, &context)
    case .addOn: addOns[client.index].client.receive(message, &context)
    case .applier: appliers[client.index]?.client.receive(message, &context)
    case .lockClient: lockClients[client.index]?.client.receive(message, &context)
    case .server: preconditionFailure("a server is not a client")
    }
    run(client)
  }

  public mutating func complete(
    _ request: EtcdRequest, _ outcome: EtcdRequest.Outcome, at now: SimTime
  ) {
    let server = ProcessID(.server, request.server)
    guard self[server].freezes == 0 else { return }
    context.now = now
    servers[request.server].complete(request, outcome, &etcd, &context)
    run(server)
  }

  /// Records that etcd has stored the value `identity` under `id`, or deleted it if that is nil.
  public mutating func commit(
    _ id: ObjectID, identity: UInt64?, revision: Revision, at now: SimTime
  ) {
    context.now = now
    let old = etcd.latest[id]
    let change = etcd.commit(id, identity.map(object), at: revision)
    context.report(.committed(change))
    reportLockWrite(change)
    if case .lease = old { return }
    if change.version.object == nil, let pod = old?.pod { holdVolume(of: pod) }
    if case .endpointSlice(let deployment, _, let asOf) = change.version.object, kubeletFreezes > 0
    {
      updateProxies(of: deployment, asOf: asOf)
    }
    rollouts.observe(change, old: old, etcd.latest, &context)
  }

  /// Delivers etcd's watch events up to `revision` to an API server.
  public mutating func advanceCache(of server: Int, to revision: Revision, at now: SimTime) {
    guard self[ProcessID(.server, server)].freezes == 0 else { return }
    context.now = now
    if servers[server].cache.advance(to: revision, server: server, etcd, &context) { return }
    servers[server].refillCache(&context)
    run(ProcessID(.server, server))
  }

  /// The reports of the users' commands that are in progress, for the end of a run.
  public var unfinishedCommands: [ClusterReport] { users.flatMap(\.unfinishedCommands) }

  /// Begins a change of a Deployment as the first user. Reports refer to it by `number`.
  public mutating func begin(_ change: DeploymentChange, number: Int, at now: SimTime) {
    context.now = now
    guard let request = rollouts.begin(change, number: number, etcd.latest, &context) else {
      return
    }
    users[0].submit(request, &context)
    run(ProcessID(.user, 0))
  }

  /// Does the work that is due once a second: health checks, the supervision of watch caches, and
  /// the start of new machines.
  ///
  /// - Parameters:
  ///   - watchEndsAfter: The time without a leader after which an etcd member ends its watches.
  ///   - reachesEtcd: Returns whether a member that a server knows accepts its connections.
  ///   - isLeaderless: Returns whether the member that a server watches runs and has no leader.
  ///   - isReachable: Returns whether packets pass between a location and a server.
  public mutating func tick(
    at now: SimTime, watchEndsAfter: SimDuration, reachesEtcd: (_ server: Int) -> Bool,
    isLeaderless: (_ server: Int) -> Bool,
    isReachable: (_ location: Int, _ server: Int) -> Bool
  ) {
    context.now = now
    for server in servers.indices {
      let isFrozen = self[ProcessID(.server, server)].freezes > 0
      let isReady = servers[server].isReady(at: now) && !isFrozen
      for location in context.layout.locations.indices {
        let passed = isReady && isReachable(location, server)
        context.balancer.recordCheck(from: location, of: server, passed: passed)
      }
      if servers[server].isStarting, servers[server].isServing(at: now), reachesEtcd(server) {
        servers[server].hasReachedEtcd = true
      }
      leaderlessSince[server] = isLeaderless(server) ? leaderlessSince[server] ?? now : nil
      guard !isFrozen, let since = leaderlessSince[server],
        now - since >= watchEndsAfter + context.settings.version.watchRetryPeriod
      else { continue }
      servers[server].refillCache(&context)
      run(ProcessID(.server, server))
    }
    while let node = context.cloud.takeDueMachine(at: now) {
      inject(.powerLoss, into: kubelet(of: node), begins: false, at: now)
    }
    detachVolumes()
    etcd.forget(through: servers.compactMap(\.cache.neededRevision).min() ?? etcd.latest.revision)
    let requests = unsubmitted.filter { rollouts.isActive($0.key) }
    unsubmitted = []
    for request in requests { users[0].submit(request, &context) }
    run(ProcessID(.user, 0))
  }

  // MARK: Running a process

  subscript(process: ProcessID) -> Host {
    get { hosts[Int(process.kind.rawValue)][process.index] }
    _modify { yield &hosts[Int(process.kind.rawValue)][process.index] }
  }

  /// Lets `process` handle its inputs and timers, and asks for its next wake-up.
  mutating func run(_ process: ProcessID) {
    guard self[process].isRunning else { return }
    let (index, next): (Int, SimTime)
    index = process.index
    switch process.kind {
    case .server:
      guard self[process].freezes == 0 else { return }
      servers[index].advance(&etcd, &context)
      if servers[index].mustExit(context) {
        context.report(.serverExited)
        restartAfterExit(process)
      }
      next = servers[index].nextDeadline
    case .kubelet:
      if kubelets[index].isQuiet, kubelets[index].client.connection == nil {
        resumeRenewals(of: index)
      }
      kubelets[index].advance(&context)
      next = kubelets[index].nextDeadline
    case .manager:
      managers[index].advance(&context)
      if managers[index].hasExited { restartAfterExit(process) }
      next = managers[index].nextDeadline
    case .user:
      users[index].advance(&context)
      collectSubmissions(of: index)
      next = users[index].nextDeadline
    case .addOn:
      addOns[index].advance(&context)
      if addOns[index].hasExited { restartAfterExit(process) }
      next = addOns[index].nextDeadline
    case .applier:
      appliers[index]?.advance(&context)
      next = appliers[index]?.nextDeadline ?? .distantFuture
    case .lockClient:
      lockClients[index]?.advance(&context)
      next = lockClients[index]?.nextDeadline ?? .distantFuture
    }
    forgetClosedConnections()
    guard next < self[process].wakesAt else { return }
    self[process].wakesAt = max(next, context.now)
    context.effects.append(.wake(process, at: max(next, context.now)))
  }

  mutating func forgetClosedConnections() {
    while let closed = context.closedConnections.popLast() {
      servers[closed.server].cache.close(closed)
    }
  }

  private mutating func collectSubmissions(of user: Int) {
    while let (request, status) = users[user].endedSubmissions.popLast() {
      // A change may arrive before the one that creates its Deployment.
      if !status.isAnswer || status == .notFound { unsubmitted.append(request) }
      rollouts.checkCompletion(etcd.latest, &context)
    }
  }
}
