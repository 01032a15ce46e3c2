import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

extension FederationState {
  /// Creates the federation of `plan`. Each agent begins beside the first member of its cluster, or
  /// in a Kubernetes cluster beside the managers' leaders.
  public init(_ federation: FederationPlan, _ engine: inout Engine) {
    let (plan, groups, runtimes, seed) = (engine.plan, engine.groups, engine.runtimes, engine.seed)
    var homes = groups.map(\.firstMember)
    for cluster in plan.kubernetes {
      let position = cluster.machines(of: plan.groups[cluster.group])[cluster.leaderMachine]
      homes[cluster.group] = groups[ClusterID(cluster.group)].member(at: position)
    }
    let agentSites = IndexedTable<ClusterID, [Station]>(
      zip(homes, groups).map { home, group in
        ([home] + group.members).reduce(into: []) { sites, member in
          let station = runtimes[member].station
          if sites.contains(where: { $0.region == station.region }) { return }
          sites.append(Station(region: station.region, zone: station.zone, key: mixed(station.key)))
        }
      })
    let stations = IndexedTable<ClusterID, Station>(agentSites.map { $0[0] })
    var setup = FederationSetup(federation, plan, agents: stations, seed: seed)
    let workloads = federation.addWorkloads(to: &setup, &engine)
    federation.applySharingRules(to: &engine)
    // Only service lookups need the distances between all clusters.
    let distances = (federation.exportsServices ? Array(stations) : []).map { a in
      stations.map { SimDuration(nanoseconds: plan.delay(from: a, to: $0)) }
    }
    let sites = zip(groups, stations).map {
      ServiceDirectory.Site(name: $0.plan.name, region: $1.region)
    }
    boxedPlan = Indirect(wrappedValue: federation)
    boxedSetup = Indirect(wrappedValue: setup)
    transport = FederationTransport(
      setup, federation, homes: homes, sites: agentSites, &engine)
    leases = IndexedTable(homes.map { AgentLease(holder: $0) })
    rollouts = HubRollouts(federation.services, hub: setup.center)
    pods = PodState(
      federation.services, workloads: workloads, clusterCount: groups.count,
      countsAllPods: !plan.kubernetes.isEmpty, seed: seed)
    discovery = ServiceDiscovery(
      federation, setup, directory: ServiceDirectory(distances: distances, sites: sites),
      &engine)
    let hasManualEdits =
      plan.loads.contains(where: \.isByHand)
      || federation.tracksReadiness && plan.steps.contains { $0.isRollout && $0.route == .direct }
    let hasWatchers = plan.loads.flatMap(\.mix).contains { $0.operation == .watch }
    replication = ReplicationMonitor(
      setup, engine.keys, discovery.directory, hasWatchers: hasWatchers)
    changes = ChangeCounter(setup)
    failover = FailoverMonitor(hub: setup.center)
    drift = hasManualEdits ? DriftMonitor() : nil
    shared = federation.conflicts.map {
      SharedObjects($0, offsets: groups.indices.map { setup.clockOffsets[$0] ?? .zero })
    }
    checker = FederationChecker(
      federation, setup, workloads: workloads, hasManualEdits: hasManualEdits)
  }

  /// Returns each cluster's store as writes, as it would be if `objects`, the workloads and the
  /// exports of services had long been replicated. It also starts the workloads' pods.
  public mutating func initialContents(
    _ objects: [(KeyID, Value)], _ engine: Engine
  ) -> IndexedTable<ClusterID, [Mutation]> {
    let (catalogue, revision) = (engine.keys.catalogue, Revision(2))
    var contents = IndexedTable<ClusterID, [Mutation]>(repeating: [], count: setup.clusterCount)
    func replicate(_ key: KeyID, _ value: Value) {
      let owner = catalogue.owner(of: key) ?? ClusterID(0)
      for part in transport.agents[owner].settled(key, value, at: revision, catalogue) {
        contents[part.cluster] += part.contents
        guard part.cluster != owner else { continue }
        replication.ledger.place(key, at: ReplicaID(part.cluster), isThere: true)
      }
    }
    for (key, value) in objects { replicate(key, value) }
    for service in ready.indices where !plan.services[service].isCreatedByStep {
      guard let key = pods.objects[service] else { continue }
      let first = rollouts.latest(of: service).value
      let plain = Value(
        ObjectVersion(origin: setup.center, counter: 1), sizeInBytes: first.sizeInBytes)
      replicate(key, plan.tracksReadiness ? first : plain)
    }
    for cluster in contents.indices where cluster != setup.authority {
      for case .put(let key, let value) in contents[cluster] {
        guard let service = pods.services[key] else { continue }
        (pods.wanted[service][cluster], pods.ready[service][cluster]) = (
          value.replicas, value.replicas
        )
        guard plan.tracksReadiness else { continue }
        pods.members[service][cluster].status = WorkloadStatus(
          rolledOut: value.identity, readyPods: value.replicas, revision: revision)
      }
    }
    for service in ready.indices {
      for cluster in contents.indices where plan.services[service].exportedAt[cluster.number] == nil
      {
        if plan.services[service].backend(in: cluster.number)?.isDeclared == false { continue }
        let export = discovery.export(service, from: cluster, ready: ready[service][cluster])
        for case .put(let key, let value) in export { replicate(key, value) }
      }
    }
    for cluster in contents.indices {
      contents[cluster] += transport.agents[cluster].settledCursors(at: revision, catalogue)
      // The cursors of other clusters name a revision that this store must have reached.
      if contents[cluster].isEmpty, !transport.fullClusters.isEmpty || setup.sharesServices {
        contents[cluster] = [
          .put(catalogue.cursorKey(of: cluster), MirrorCursor.watching(revision).value)
        ]
      }
    }
    return contents
  }
}

extension FederationPlan {
  /// Whether the clusters tell each other of the endpoints of some service.
  package var exportsServices: Bool { services.contains(where: \.isExported) }

  /// Whether services are not replicated, because lookups are forwarded and no service has routes.
  var keepsServicesHome: Bool {
    system.forwardsLookups && services.allSatisfy(\.routes.isEmpty)
  }

  /// Gives the hub a workload object for each service with pods, and returns each one's service.
  fileprivate func addWorkloads(
    to setup: inout FederationSetup, _ engine: inout Engine
  ) -> [KeyID: ServiceID] {
    var result: [KeyID: ServiceID] = [:]
    var hubSettings = setup.placement
    defer { setup.placement = hubSettings }
    for (index, service) in services.enumerated() {
      guard let hub = authority, let replicas = service.replicas else { continue }
      var workload = Workload(replicas: replicas, hasVolumes: service.hasVolumes)
      workload.division = placement.division
      let clusters = 0..<setup.clusterCount
      if !placement.weights.isEmpty {
        workload.weights = clusters.map { placement.weights[$0] ?? 1 }
      }
      if !placement.room.isEmpty {
        workload.rooms = clusters.map { placement.room[$0] ?? max(replicas, service.mostReplicas) }
      }
      if placement.hasFixedShares {
        workload.hasFixedShares = true
        workload.weights = clusters.map { cluster in
          let isEligible = placement.allowed.isEmpty || placement.allowed.contains(cluster)
          return isEligible && cluster != hub.number ? placement.weights[cluster] ?? 1 : 0
        }
      }
      engine.updateCatalogue {
        let object = $0.intern(
          ObjectKey(
            kind: service.hasVolumes ? .statefulSet : .deployment, namespace: service.namespace,
            name: "pods-\(service.name)", origin: hub))
        hubSettings?.workloads[object] = workload
        result[object] = ServiceID(index)
      }
    }
    return result
  }

  /// Restricts the engine's objects to the clusters with which they are shared.
  fileprivate func applySharingRules(to engine: inout Engine) {
    for share in shares {
      let clusters = ClusterSet(share.groups.map { ClusterID($0) })
      engine.updateCatalogue { $0.share(share.resource, in: share.namespace, onlyWith: clusters) }
    }
    for kind in [ResourceKind.service, .serviceExport, .endpointSlice] where keepsServicesHome {
      engine.updateCatalogue { $0.share(kind, onlyWith: ClusterSet()) }
    }
  }
}

extension FederationSetup {
  /// Creates the configuration of the agents, which run at the network locations `agents`.
  init(
    _ federation: FederationPlan, _ plan: Plan, agents: IndexedTable<ClusterID, Station>,
    seed: UInt64
  ) {
    let center = ClusterID(federation.center)
    let placement = PlacementPolicy(federation.placement, clusterCount: agents.count)
    let members = agents.indices.filter { $0 != center }.map { g in
      ClusterProfile(id: g, name: plan.groups[g].name, region: agents[g].region)
    }
    var hub = HubSettings(
      placement: placement, members: members, pushes: federation.strategy.carrier == .push,
      controllers: federation.controllers, seed: seed)
    hub.rollout = federation.placement.wave.map {
      Rollout(wave: $0, soak: federation.placement.soak)
    }
    hub.deletion = federation.placement.deletion
    hub.deletionGrace = federation.placement.deletionGrace
    hub.correctsDrift = federation.placement.correctsDrift
    hub.addedBytes = federation.placement.bytes(by: agents.count)
    hub.laterPolicies = plan.steps.compactMap(\.newPlacement).map {
      HubPolicy(
        PlacementPolicy($0, clusterCount: agents.count), addedBytes: $0.bytes(by: agents.count))
    }
    (hub.rules, hub.tracksReadiness) = (federation.system, federation.tracksReadiness)
    // The additional 5 s let the endpoint of a new pod reach the other clusters.
    hub.startTime = (federation.services.map(\.startTime).max() ?? .seconds(5)) + .seconds(5)
    hub.health = federation.health.preset == .none ? nil : federation.health
    self.init(
      federation.strategy, center: center, clusterCount: agents.count,
      watches: federation.watches, agents: federation.controllers,
      placement: federation.strategy.hasHub ? hub : nil)
    for clock in federation.clocksAhead { clockOffsets[ClusterID(clock.group)] = clock.by }
    peerHealth = federation.peerHealth
    sharesServices = federation.authority != nil && federation.exportsServices
    relaysServices = federation.relaysServices
  }
}

extension FederationPlan.Placement {
  /// Returns the bytes that overrides add to the copies in each cluster.
  fileprivate func bytes(by groupCount: Int) -> [Int] {
    (0..<groupCount).map { addedBytes[$0] ?? 0 }
  }
}

extension PlacementPolicy {
  /// Creates the scheduler's policy for the placement settings of a scenario.
  init(_ plan: FederationPlan.Placement, clusterCount: Int) {
    self.init()
    if let count = plan.clusters { clusters = count...count }
    regionCount = plan.regions
    if !plan.allowed.isEmpty { allowed = ClusterSet(plan.allowed.map { ClusterID($0) }) }
    if !plan.preferred.isEmpty { weights = Array(repeating: 0, count: clusterCount) }
    for (rank, group) in plan.preferred.enumerated().reversed() {
      weights[group] = Int64(plan.preferred.count - rank)
    }
    // A placed object does not move when a more preferred cluster recovers.
    stickiness = Int64(plan.preferred.count) + 1
  }
}

extension StepPlan {
  /// The placement policy that the step puts in force; nil for other kinds of step.
  public var newPlacement: FederationPlan.Placement? {
    if case .changePlacement(let placement) = kind { placement } else { nil }
  }
}
