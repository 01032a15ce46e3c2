import FedsimJSON
import FedsimLayoutSearch
import FedsimPlans
import FedsimSimKernel
import FedsimText

// The replicas and autoscalers with which a design runs the application.
extension DesignWriter {
  private typealias Service = PlannedApplication.Service

  /// The highest utilization of the surviving pods for which replicas are planned.
  private static let highestUtilization: Double = 0.85
  /// The assumed time until operators begin to scale a standby up.
  package static let reactionTime: SimDuration = .seconds(120)

  private var isUnderKarmada: Bool { [.karmadaPush, .karmadaPull].contains(design.kind) }
  private var keepsFile: Bool { design.kind == .current && application.isFromFile }

  var services: [JSONNode] {
    application.services.map { service in
      guard !keepsFile else { return service.keys }
      var keys = service.keys.without("replicas").without("endpoints").without("regions")
      if service.isEntry, keys["globalBalancer"] == nil, design.workers.count > 1 {
        keys += ["globalBalancer": application.balancer]
      }
      return service.isStateful ? stateful(service, keys) : stateless(service, keys)
    }
  }

  var loads: [JSONNode] {
    let hasLocalWorkers = request.base.users.allSatisfy { users in
      design.workers.contains { $0.site == users.site }
    }
    return application.loads.map { hasLocalWorkers || keepsFile ? $0 : $0.without("inCluster") }
  }

  /// Clauses on what this design has to change about the services of the current scenario.
  package var caveats: [String] {
    guard application.isFromFile, !keepsFile else { return [] }
    var clauses: [String] = []
    if design.workers.count > 1,
      application.services.contains(where: { $0.isEntry && $0.keys["globalBalancer"] == nil })
    {
      clauses.append("a new design gets DNS failover, which the file lacks (--balancer)")
    }
    let moved = application.services.filter { service in
      service.keys["endpoints"] != nil
        || !service.sites.isEmpty && (!service.isStateful || sites(of: service) != service.sites)
    }
    if !moved.isEmpty { clauses.append("a new design places \(moved.map(\.name).listed) itself") }
    if isUnderKarmada, application.services.contains(where: { $0.keys["maxReplicas"] != nil }) {
      clauses.append("Karmada runs without the pod autoscalers")
    }
    if loads.count(where: { $0["inCluster"] != nil })
      < application.loads.count(where: { $0["inCluster"] != nil })
    {
      clauses.append("callers inside the cluster come from outside")
    }
    return clauses
  }

  // MARK: Stateless services

  private func stateless(_ service: Service, _ keys: JSONNode) -> JSONNode {
    guard design.kind.hasSeveralClusters, !isUnderKarmada else {
      let serving = design.workers.filter { $0.peak > 0 }.map(\.site.name)
      let total = pooledReplicas(of: service)
      var keys = keys + ["replicas": .number(total)]
      if serving.count < design.workers.count, !isUnderKarmada {
        keys += ["regions": .strings(serving)]
      }
      guard let most = service.maxReplicas else { return keys }
      return isUnderKarmada
        ? keys.without("maxReplicas").without("targetUtilization")
        : keys.without("maxReplicas") + ["maxReplicas": .number(max(most, total))]
    }
    let counts = members.map { ($0.name, replicas(of: service, in: $0.pool)) }
    var keys = keys + ["endpoints": .object(counts.map { ($0, .number($1)) })]
    let (own, needed) = (service.maxReplicas, mostReplicas(of: service))
    guard let most = [own, needed].compactMap(\.self).max() else { return keys }
    keys =
      keys.without("maxReplicas") + ["maxReplicas": .number(counts.reduce(most) { max($0, $1.1) })]
    guard own == nil, let utilization = service.utilization else { return keys }
    // A target just above the normal load leaves the autoscaler idle until an outage.
    return keys + [
      "targetUtilization": .string("\(min(95, Int((utilization * 100).rounded()) + 10))%")
    ]
  }

  /// Returns the limit of the pod autoscaler that takes over a lost region's users; nil for none.
  private func mostReplicas(of service: Service) -> Int? {
    guard [.flux, .argoCD].contains(design.kind), service.utilization != nil,
      request.base.survives != .zone
    else { return nil }
    return design.workers.map { scaled(service, by: $0.peak) }.max()
  }

  private func scaled(_ service: Service, by share: Double) -> Int {
    min(10_000, max(min(3, service.replicas), (Double(service.replicas) * share).roundedUp))
  }

  /// Returns the replicas of a service in the cluster of `pool`, which get no help from elsewhere.
  private func replicas(of service: Service, in pool: Design.Pool) -> Int {
    guard !service.isStateful else {
      let sites = sites(of: service)
      let total = isSpread(service) ? max(service.replicas, sites.count) : service.replicas
      return (0..<total).count { sites[$0 % sites.count] == pool.site }
    }
    guard pool.peak > 0 else { return 0 }
    guard request.base.survives == .zone else { return scaled(service, by: pool.share) }
    let inOutage = pool.peak * (service.utilization ?? 0) / Self.highestUtilization
    return (scaled(service, by: max(pool.share, inOutage)) + 2) / 3 * 3
  }

  /// Returns the replicas of a service that one scheduler or hub divides among the sites, and moves
  /// out of a lost one. Neither knows where the users are, so the busiest site decides.
  private func pooledReplicas(of service: Service) -> Int {
    let pools = design.workers.filter { $0.peak > 0 }
    let (sites, nodes) = (pools.map(\.site), Double(pools.reduce(0) { $0 + $1.count }))
    // The scheduler spreads pods over both zones and nodes, so a site may get the lower of two
    // shares.
    let weights = pools.map {
      isUnderKarmada ? $0.share : min(1 / Double(pools.count), Double($0.count) / nodes)
    }
    func factor(_ shares: [Double], isLost: [Bool]) -> Double {
      let alive = pools.indices.filter { !isLost[$0] }
      let lost = pools.indices.filter { isLost[$0] }.reduce(0) { $0 + weights[$1] }
      let total = isUnderKarmada ? weights.reduce(0, +) : 1
      return alive.map { shares[$0] * (total - lost) / weights[$0] }.max() ?? 0
    }
    let busy = (service.utilization ?? 0) / Self.highestUtilization
    let needed = request.sharesInOutages(of: sites).map {
      factor($0.shares, isLost: $0.isLost) * busy
    }
    let normal = factor(request.shares(of: sites), isLost: pools.map { _ in false })
    let total = max(pools.count, scaled(service, by: needed.reduce(normal, max)))
    let zones = request.base.survives == .zone && service.utilization != nil ? 3 * pools.count : 1
    return min(10_000, (total + zones - 1) / zones * zones)
  }

  // MARK: Databases

  /// Whether a service with volumes needs a replica in each cluster, because calls cannot leave
  /// one.
  private func isSpread(_ service: Service) -> Bool {
    service.replication == nil && service.replicas > 1
  }

  /// Returns the sites that take the replicas of a service with volumes in turn.
  private func sites(of service: Service) -> [Site] {
    let all = design.workers.sorted { $0.share > $1.share }.map(\.site)
    let own = service.sites.filter(all.contains)
    if design.kind.hasSeveralClusters, isSpread(service) { return all }
    let staysTogether =
      request.base.survives == .zone
      || service.replication == .lock && design.kind.hasSeveralClusters
    let sites = own.isEmpty ? all : own
    return staysTogether && (own.isEmpty || design.kind.hasSeveralClusters) ? [sites[0]] : sites
  }

  private func stateful(_ service: Service, _ keys: JSONNode) -> JSONNode {
    guard design.kind.hasSeveralClusters else {
      return keys + [
        "replicas": .number(service.replicas), "regions": .strings(sites(of: service).map(\.name)),
      ]
    }
    let counts = members.map { ($0.name, replicas(of: service, in: $0.pool)) }.filter { $1 > 0 }
    // A lone pod is its own primary, which lets the other clusters call it.
    let isLone = service.replication == nil && !isSpread(service)
    return (isLone ? keys.without("routing") + ["replication": "primary"] : keys)
      + ["endpoints": .object(counts.map { ($0, .number($1)) })]
  }

  // MARK: The standby

  /// Returns the pods of the application that fit on a full node of `pool`, and the free places.
  func room(in pool: Design.Pool) -> (perNode: Int, free: Int) {
    // Flux's controller is one more pod.
    let pods = application.services.reduce(1) { $0 + replicas(of: $1, in: pool) }
    let perNode = (pods + pool.count - 1) / pool.count
    return (perNode, perNode * pool.count - pods)
  }

  /// Returns the steps of a standby in an outage that begins at `start`. Other workloads fill its
  /// nodes, and operators scale up the clusters outside the `lost` sites.
  func growthSteps(from start: SimDuration, lost: [Site]) -> [JSONNode] {
    members.filter { !lost.contains($0.pool.site) && $0.pool.peak > $0.pool.share }.flatMap {
      name, pool -> [JSONNode] in
      let filler: JSONNode = [
        "at": "1s", "do": "createDeployment", "name": "other-workloads", "group": .string(name),
        "replicas": .number(room(in: pool).free), "timeout": "1h",
      ]
      let scalings = application.services.filter { !$0.isStateful }.map { service -> JSONNode in
        [
          "at": .time(start + Self.reactionTime), "do": "scaleDeployment",
          "name": .string(service.name),
          "group": .string(name), "replicas": .number(scaled(service, by: pool.peak)),
          "timeout": "1h",
        ]
      }
      return [filler] + scalings
    }
  }
}
