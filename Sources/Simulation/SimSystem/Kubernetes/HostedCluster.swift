import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Connects one Kubernetes cluster to the engine's clock, network and etcd members.
struct HostedCluster: Sendable {
  /// The messages that wait on a path that drops packets. Later messages queue behind them.
  private struct Backlog: Sendable {
    var messages: [(message: APIMessage, sent: SimTime)] = []
    var retryAfter: SimDuration = .milliseconds(200)
  }

  /// The longest pause between two retransmissions. A path stands for many connections, and new
  /// ones would not inherit a longer pause.
  private static let longestRetry: SimDuration = .seconds(2)
  /// The size in bytes above which a response does not delay later messages.
  private static let bulkSize: Int = 1 << 20

  let index: Int
  let group: ClusterID
  let layout: KubernetesLayout
  var model: KubernetesCluster
  /// The etcd client of each API server.
  let loads: [LoadIndex]
  var watches: [EtcdWatch]
  /// Whether at the last tick no API server had a connection to etcd, although one could have had.
  private(set) var areServersBackingOff: Bool = false
  /// The processes that each fault in force has hit, by the fault's index. Never iterated.
  var victims: [Int: [ProcessID]] = [:]
  /// The number of active faults that keep each pod crashed. Never iterated.
  var podCrashes: [ObjectID: Int] = [:]
  /// The key of the object with ID 0. Lower keys belong to loads and to the federation.
  let firstKey: Int
  /// The position in the etcd cluster of each control-plane machine's member.
  let machines: [Int]
  /// The objects with which the run began, whose etcd values do not identify them; nil if no step
  /// recovers this cluster's etcd.
  let initialObjects: ObjectCache?
  /// The machine whose add-on leads; nil if none does, or if the cluster elects none.
  var addOnLeader: Int?
  /// The nodes that have lost power, and have not started their pods again. Never iterated.
  private(set) var stoppedNodes: Set<Int> = []
  /// Whether the cluster is one of several, has lost all of its machines, and does not work yet.
  var isLost: Bool = false
  let diagnosis: SchedulingDiagnosis
  /// The faults in force that keep the GitOps controller's pod crashed. Never iterated.
  var agentFaults: Set<Int> = []
  /// The machine whose API server the add-on uses, and whether that server is ready.
  var agentMachine: Int
  var isAgentServing: Bool = true
  /// Whether an add-on in the cluster has a connection to that server.
  let hasLocalApplier: Bool
  /// What the model has to tell the federation and the GitOps tool, oldest first.
  var addOnEvents: [AddOnEvent] = []
  /// The state of skipping Lease renewals; nil if the cluster simulates all of them.
  var skipping: RenewalSkipping?
  /// For each location and server, the path to the server and the path back.
  private(set) var paths: [PathID] = []
  /// The backlog of each entry of `paths` that has one. Never iterated.
  private var backlogs: [Int: Backlog] = [:]
  private let backlogLifetime: SimDuration
  private var messages: Slab<APIMessage> = Slab()
  private var effects: [ClusterEffect] = []
  private var processingDraws: Draws

  /// Creates the cluster `index` of the plan, opens its paths and stores its objects in etcd.
  init(_ index: Int, _ context: inout ClientContext) {
    let (whole, plan) = (context.engine.plan, Self.plan(ofCluster: index, context))
    (agentMachine, addOnLeader) = (
      plan.leaderMachine, plan.addOns?.election == nil ? nil : plan.leaderMachine
    )
    hasLocalApplier = context.isFederated || whole.gitOps?.settings.isCentral == false
    let etcd = context.engine.groups[ClusterID(plan.group)]
    (self.index, group, layout) = (index, ClusterID(plan.group), plan.layout(of: etcd.plan))
    diagnosis = SchedulingDiagnosis(layout, plan.settings)
    loads = context.loads.indices.filter {
      whole.loads[$0].apiServerZone != nil && whole.loads[$0].group == plan.group
    }
    skipping = RenewalSkipping(plan, nodeCount: layout.workers.upperBound, context.engine)
    let catalogue = context.engine.keys.catalogue
    firstKey = context.isFederated ? catalogue.firstForeignKey : catalogue.keyCount
    // A client has closed its connection by the time that a message is given up.
    backlogLifetime = plan.settings.connectionTimeout + .seconds(5)
    var store = context.engine.members[etcd.firstMember].store
    let revision = store.revision.next
    let seed = mixed(context.engine.seed ^ randomStreamKey(etcd.plan.name))
    processingDraws = Draws(seed: seed, .kubernetes, randomStreamKey("processing"))
    model = KubernetesCluster(
      plan.settings, layout, scripts: plan.scripts, leaderMachine: plan.leaderMachine,
      revision: revision, seed: seed,
      placement: whole.initialPlacement(in: layout, seed: context.engine.seed),
      roundTrip: whole.roundTrip)
    machines = plan.machines(of: etcd.plan) + plan.restoredMachines
    watches = zip(loads, machines).map { load, position in
      let local = SubchannelID(load.client, etcd.member(at: position))
      return EtcdWatch(stream: context.clients.openStream(on: local), sentRevision: revision)
    }
    let objects = model.objects
    initialObjects =
      whole.steps.contains { $0.isRecovery && $0.group == plan.group } ? objects : nil
    let federated = context.initialWrites.removeValue(forKey: group) ?? []
    _ = store.apply(
      federated
        + (0..<objects.idLimit).compactMap { id in
          objects[id].map { UInt32($0.size(nodeSize: plan.settings.nodeSize)) }
            .map { Mutation.put(KeyID(UInt32(firstKey + id)), Value(identity: 1, sizeInBytes: $0)) }
        })
    let settled = store.withoutHistory()
    for member in etcd.members where !etcd.joinsLater(member) {
      context.engine.withMember(member) { $0.begin(with: settled) }
    }
    let servers = loads.map { context.loads[$0].station }
    for (number, place) in layout.locations.enumerated() {
      let key = randomStreamKey("kubernetes", etcd.plan.name, "\(number)")
      let station =
        number < servers.count
        ? servers[number] : Station(region: place.region, zone: place.zone, key: key)
      if layout.userLocations.contains(number) { context.survivingStations.insert(key) }
      for server in servers {
        paths.append(context.engine.openPath(from: station, to: server))
        paths.append(context.engine.openPath(from: server, to: station))
      }
    }
    context.endpoints.addCluster(group, etcd.plan.name, layout, objects: objects)
    context.emit(.kubernetesBegan(cluster: index, objects))
    if hasLocalApplier { model.connect(.local, from: agentMachine, at: .zero) }
  }

  /// Returns the plan of a cluster with the replicas that a hub has given it.
  private static func plan(ofCluster index: Int, _ context: ClientContext) -> KubernetesPlan {
    var plan = context.engine.plan.kubernetes[index]
    let services = (context.engine.plan.federation?.services ?? []).prefix(plan.services.count)
    for (service, own) in services.enumerated() where own.replicas != nil {
      plan.services[service].replicas =
        context.federation?.pods.wanted[ServiceID(service)][ClusterID(plan.group)] ?? 0
    }
    return plan
  }

  /// Schedules an event of this cluster. It is mutating only to avoid a copy of `self`.
  mutating func schedule(
    _ kind: KubernetesClients.Event.Kind, at time: SimTime, _ context: inout ClientContext
  ) {
    context.schedule(
      KubernetesClients.Event(kind: kind, cluster: Int16(index)), for: loads[0], at: time)
  }

  mutating func handle(_ event: KubernetesClients.Event.Kind, _ context: inout ClientContext) {
    switch event {
    case .wake(let process): model.wake(process, at: context.now)
    case .deliver(let slot):
      guard let message = messages.remove(slot) else {
        preconditionFailure("a message arrived twice")
      }
      model.deliver(message, at: context.now)
    case .retransmit(let path): retransmit(on: Int(path), &context)
    case .cacheUpdate(let server, let revision):
      model.advanceCache(of: Int(server), to: Revision(revision), at: context.now)
    case .tick:
      schedule(.tick, at: context.now + .seconds(1), &context)
      tick(&context)
      placeAgent(at: context.now)
      sampleState(&context)
      updateQuietNodes(&context)
    case .storeRenewals: storeSkippedRenewals(&context)
    case .gitOps: preconditionFailure("a cluster got an event of the GitOps tool")
    }
  }

  /// Carries out the model's effects, and passes each etcd operation that it begins to `register`.
  mutating func carryOutEffects(
    _ context: inout ClientContext, register: (OperationID, EtcdRequest) -> Void
  ) {
    model.takeEffects(into: &effects)
    for position in effects.indices {
      switch effects[position] {
      case .wake(let process, let time): schedule(.wake(process), at: time, &context)
      case .send(let message): send(message, &context)
      case .etcd(let request): register(begin(request, &context), request)
      case .addOn(let event): addOnEvents.append(event)
      case .report(let report):
        switch report {
        case .rolloutEnded(let step, let succeeded):
          context.rolloutResults[step, default: []].append(succeeded)
        case .nodePower(let node, isOn: false): stoppedNodes.insert(node)
        case .podsRestarted(let node): stoppedNodes.remove(node)
        default: break
        }
        context.endpoints.consume(report, of: index, at: context.now)
        if case .routesChanged = report { continue }
        context.emit(.kubernetes(cluster: index, report))
      }
    }
    effects.empty()
  }

  // MARK: The network

  private func pathIndex(location: Int, server: Int) -> Int {
    2 * (location * loads.count + server)
  }

  /// Returns whether a client at `location` can reach an API server that is ready.
  func isReachable(from location: Int, through servers: [Int]? = nil, _ engine: Engine) -> Bool {
    loads.indices.contains { server in
      guard servers?.contains(server) ?? true else { return false }
      let path = pathIndex(location: location, server: server)
      return model.isServerReady(on: server, at: engine.now)
        && !engine.isCut((paths[path], paths[path + 1]))
    }
  }

  private mutating func send(_ message: APIMessage, _ context: inout ClientContext) {
    let path =
      pathIndex(location: message.location, server: message.server) + (message.isToServer ? 0 : 1)
    if backlogs.isEmpty || backlogs[path] == nil {
      if transmit(message, on: path, &context) { return }
      schedule(.retransmit(Int32(path)), at: context.now + Backlog().retryAfter, &context)
    }
    backlogs[path, default: Backlog()].messages.append((message, context.now))
  }

  /// Sends `message` once, and returns false if it has to be sent again.
  private mutating func transmit(
    _ message: APIMessage, on path: Int, _ context: inout ClientContext
  ) -> Bool {
    guard
      let arrival = context.engine.send(
        bytes: Engine.requestBytes + message.size, on: paths[path], as: .client,
        isBulk: message.isResponse && message.size > Self.bulkSize, isAlone: message.travelsAlone)
    else { return false }
    // Its client has closed the connection long before, which ends the retransmissions.
    if message.travelsAlone, arrival - context.now > backlogLifetime { return true }
    let slot = messages.insert(message)
    schedule(.deliver(slot), at: arrival + message.processingTime(&processingDraws), &context)
    return true
  }

  private mutating func retransmit(on path: Int, _ context: inout ClientContext) {
    guard var backlog = backlogs.removeValue(forKey: path) else {
      preconditionFailure("no backlog")
    }
    let done = backlog.messages.prefix {
      context.now - $0.sent > backlogLifetime || transmit($0.message, on: path, &context)
    }.count
    backlog.messages.removeFirst(done)
    guard !backlog.messages.isEmpty else { return }
    backlog.retryAfter = min(backlog.retryAfter * 2, Self.longestRetry)
    schedule(.retransmit(Int32(path)), at: context.now + backlog.retryAfter, &context)
    backlogs[path] = backlog
  }

  // MARK: etcd

  private mutating func begin(_ request: EtcdRequest, _ context: inout ClientContext) -> OperationID
  {
    var (kind, value) = (LoadPlan.Operation.linearizableGet, Value(identity: 0, sizeInBytes: 0))
    if case .put(let written, _) = request.operation { (kind, value) = (.compareAndSwap, written) }
    if case .delete = request.operation { kind = .delete }
    if case .transaction(let mutations) = request.operation {
      kind = .compareAndSwap
      value = Value(identity: 0, sizeInBytes: mutations.reduce(0) { $0 + $1.valueSize })
    }
    let id = context.begin(
      kind, of: loads[request.server], key: KeyID(UInt32(firstKey + request.id)), value: value,
      owner: OwnerID(KubernetesClients.Event.self))
    context.operations[id].deadline = request.deadline
    context.send(id)
    return id
  }

  /// Tells the model what `member` is the first to apply, and feeds the caches that watch it.
  mutating func handleAppliedEntries(at member: MemberIndex, _ context: inout ClientContext) {
    var bytes = 0
    for entry in context.engine.output.applied {
      for mutation in AppliedMutations(entry) where Int(mutation.key.index) >= firstKey {
        bytes += Int(mutation.valueSize)
        guard context.engine.isFirstToApply(entry.index) else { continue }
        model.commit(
          Int(mutation.key.index) - firstKey, identity: mutation.identity, revision: entry.revision,
          at: context.now)
      }
    }
    for server in watches.indices where watches[server].member == member {
      sendWatchEvents(to: server, bytes: bytes, &context)
    }
  }

  /// Maintains the API servers' etcd clients, and lets the model run its health checks.
  private mutating func tick(_ context: inout ClientContext) {
    let now = context.now
    for (server, load) in loads.enumerated() {
      if !model.isServerRunning(on: server, at: now) { context.restart(load.client) }
      updateWatch(of: server, &context)
    }
    let running = loads.indices.filter { model.isServerRunning(on: $0, at: now) }.map {
      loads[$0].client
    }
    areServersBackingOff =
      running.allSatisfy { context.clients[$0].disconnectedSince != nil }
      && running.contains { context.isBackingOff($0) }
    let leaderless = watches.map {
      context.engine.isRunning($0.member) && context.engine.members[$0.member].knownLeader == .none
    }
    let reachesEtcd = loads.map { load in
      context.clients[load.client].endpoints.firstKnown {
        context.clients[load.client][$0].isReady && context.canConnect(load.client, to: $0)
      } != nil
    }
    let isCut = paths.map(context.engine.network.isCut)
    let serverCount = loads.count
    model.tick(
      at: now, watchEndsAfter: context.engine.groups[group].plan.electionTimeout * 2,
      reachesEtcd: { reachesEtcd[$0] }, isLeaderless: { leaderless[$0] },
      isReachable: {
        !isCut[2 * ($0 * serverCount + $1)] && !isCut[2 * ($0 * serverCount + $1) + 1]
      })
  }
}
