import Federation
import KeyValue
import Plans
import SimKernel
import SimNetwork

extension FederationState {
  /// The federation of `plan`, whose control planes stand beside the first members.
  init(
    _ federation: FederationPlan, _ plan: Plan, groups: PlaceTable<ClusterID, Group>,
    _ runtimes: PlaceTable<MemberPlace, MemberRuntime>,
    keys: inout KeySpace, network: inout Network, seed: UInt64
  ) {
    let agents = PlaceTable<ClusterID, Station>(
      groups.map {
        let beside = runtimes[$0.firstMember].station
        return Station(region: beside.region, zone: beside.zone, key: mixed(beside.key))
      })
    // Who has services asks for the nearest.
    let distances =
      federation.services.isEmpty
      ? []
      : agents.map { a in
        agents.map { SimDuration(nanoseconds: plan.delay(from: a, to: $0)) }
      }
    let workloads = Self.workloads(of: federation, &keys)
    var setup = FederationSetup(federation, plan, agents: agents, seed: seed)
    for (object, service) in workloads {
      let plan = federation.services[service]
      var workload = Workload(replicas: plan.replicas ?? 1, hasVolumes: plan.hasVolumes)
      workload.divide(as: federation.placement, among: agents.count)
      setup.placement?.workloads[object] = workload
    }
    self.init(
      setup: setup, choice: federation.endpointChoice,
      agents: agents, readsFrom: PlaceTable(groups.map(\.firstMember)),
      directory: ServiceDirectory(
        distances: distances,
        sites: zip(groups, agents).map {
          ServiceDirectory.Site(name: $0.plan.name, region: $1.region)
        }), seed: seed, network: &network)
    if let rule = federation.conflicts {
      shared = SharedObjects(
        rule, offsets: agents.indices.map { self.setup.clockOffsets[$0] ?? .zero })
    }
    for share in federation.shares {
      keys.extend {
        $0.share(
          share.resource, in: share.namespace,
          onlyWith: ClusterSet(share.groups.map { ClusterID($0) }))
      }
    }
    if federation.keepsServicesHome {
      for kind in [ResourceKind.service, .serviceExport, .endpointSlice] {
        keys.extend { $0.share(kind, onlyWith: ClusterSet()) }
      }
    }
    for (object, service) in workloads { pods.services[object] = service }
    addServices(federation.services, clusterCount: groups.count, keys: &keys)
  }

  /// The objects that a hub places for services, with the services.
  private static func workloads(
    of federation: FederationPlan, _ keys: inout KeySpace
  ) -> [(object: KeyID, service: ServiceID)] {
    guard let hub = federation.authority else { return [] }
    var result: [(object: KeyID, service: ServiceID)] = []
    for (i, service) in federation.services.enumerated() where service.replicas != nil {
      keys.extend {
        let object = $0.intern(
          ObjectKey(
            kind: service.hasVolumes ? .statefulSet : .deployment, namespace: service.namespace,
            name: "pods-\(service.name)", origin: hub))
        result.append((object, ServiceID(i)))
      }
    }
    return result
  }

  private mutating func addServices(
    _ services: [ServicePlan], clusterCount: Int, keys: inout KeySpace
  ) {
    for service in services {
      guard let name = try? ServiceName(namespace: service.namespace, name: service.name) else {
        continue
      }
      let id = directory.add(name)
      var row = PlaceTable<ClusterID, Int>(repeating: 0, count: clusterCount)
      // Any member may come to run it.
      let everywhere = (0..<clusterCount).filter { ClusterID($0) != setup.authority }
      let backends =
        service.replicas.map { replicas in
          everywhere.map { ServicePlan.Backend(group: $0, endpoints: replicas) }
        } ?? service.backends
      for backend in backends {
        let cluster = ClusterID(backend.group)
        row[cluster] = service.replicas == nil ? backend.endpoints : 0
        keys.extend {
          directory.addBacking(
            of: id, in: cluster, capacity: max(1, backend.endpoints),
            isIngress: !service.routes.isEmpty, catalogue: &$0)
        }
        // By the clock of the exporter, in whole seconds.
        let created =
          (service.exportedAt[backend.group] ?? .zero) + (setup.clockOffsets[cluster] ?? .zero)
        directory.describe(
          id, in: cluster, port: service.ports[backend.group] ?? ServicePlan.usualPort,
          createdAtSecond: created.nanoseconds / 1_000_000_000)
      }
      ready.append(row)
      versions.append(PlaceTable(repeating: 0, count: clusterCount))
      pods.wanted.append(PlaceTable(repeating: 0, count: clusterCount))
      pods.starting.append(PlaceTable(repeating: 0, count: clusterCount))
      pods.emptySince.append(PlaceTable(repeating: nil, count: clusterCount))
    }
  }
}

extension FederationPlan {
  /// The cluster that owns what all clients write: a hub, or the primary whose lists the others
  /// fetch.
  var owner: ClusterID? { strategy == .snapshotDiff ? hub.map { ClusterID($0) } : authority }

  /// Whether no cluster hears of the services of others. Those that pass requests on do.
  var keepsServicesHome: Bool {
    system.forwardsLookups && services.allSatisfy(\.routes.isEmpty)
  }

  /// The hub, where there is one.
  var authority: ClusterID? { strategy.hasHub ? ClusterID(hub ?? 0) : nil }
}

extension FederationSetup {
  init(
    _ federation: FederationPlan, _ plan: Plan, agents: PlaceTable<ClusterID, Station>, seed: UInt64
  ) {
    let center = ClusterID(federation.hub ?? 0)
    let placement = PlacementPolicy(federation.placement, clusterCount: agents.count)
    let members = agents.indices.filter { $0 != center }.map { g in
      ClusterProfile(
        id: g, name: plan.groups[g].name, zone: Symbol(agents[g].zone),
        region: Symbol(agents[g].region), provider: Symbol(0))
    }
    var hub = HubSettings(
      placement: placement, members: members, pushes: federation.strategy == .hubPush,
      controllers: federation.controllers, seed: seed)
    hub.rollout = federation.placement.wave.map {
      Rollout(wave: $0, soak: federation.placement.soak)
    }
    hub.deletion = federation.placement.deletion
    hub.deletionGrace = federation.placement.deletionGrace
    hub.correctsDrift = federation.placement.correctsDrift
    hub.addedBytes = federation.placement.bytes(by: agents.count)
    hub.laterPolicies = plan.laterPlacements.map {
      HubPolicy(
        PlacementPolicy($0, clusterCount: agents.count), addedBytes: $0.bytes(by: agents.count))
    }
    hub.rules = federation.system
    // Its endpoint must be known, too.
    hub.startTime = (federation.services.map(\.startTime).max() ?? .seconds(5)) + .seconds(5)
    hub.health = federation.health.preset == .none ? nil : federation.health
    self.init(
      federation.strategy, center: center, clusterCount: agents.count,
      watches: federation.watches, agents: federation.controllers,
      placement: federation.strategy.hasHub ? hub : nil)
    for clock in federation.clocksAhead { clockOffsets[ClusterID(clock.group)] = clock.by }
    peerHealth = federation.peerHealth
    sharesServices = federation.authority != nil && !federation.services.isEmpty
    relaysServices = federation.relaysServices
  }
}

extension FederationPlan.Placement {
  fileprivate func bytes(by groupCount: Int) -> [Int] {
    (0..<groupCount).map { addedBytes[$0] ?? 0 }
  }
}

extension PlacementPolicy {
  init(_ plan: FederationPlan.Placement, clusterCount: Int) {
    self.init()
    if let count = plan.clusters { clusters = count...count }
    if let count = plan.regions { spread = Spread(by: .region, places: 1...count) }
    if !plan.allowed.isEmpty {
      groups = [Affinity(clusters: ClusterSet(plan.allowed.map { ClusterID($0) }))]
    }
    if !plan.preferred.isEmpty {
      score.staticWeights = Array(repeating: 0, count: clusterCount)
      for (place, group) in plan.preferred.enumerated().reversed() {
        score.staticWeights[group] = Int64(plan.preferred.count - place)
      }
    }
    // What has a place keeps it when an earlier one comes back.
    score.steadiness = Int64(plan.preferred.count) + 1
  }
}

extension Workload {
  fileprivate mutating func divide(
    as plan: FederationPlan.Placement, among clusterCount: Int
  ) {
    division = plan.division
    if !plan.weights.isEmpty { weights = (0..<clusterCount).map { plan.weights[$0] ?? 1 } }
    if !plan.room.isEmpty { rooms = (0..<clusterCount).map { plan.room[$0] ?? replicas } }
  }
}
