import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimText

// The services whose pods run in Kubernetes clusters.
extension PlanBuilder {
  /// The keys of a service that apply only in Kubernetes clusters, and only in a federation.
  static let kubernetesServiceKeys: [String] =
    [
      "routing", "nodeCheck", "dependsOn", "forwardsTo", "regions", "spread", "replication",
      "maxReplicas",
      "targetUtilization",
    ] + replicationKeys
  private static let federationServiceKeys: KeyValuePairs<String, String> = [
    "startTime": "set \"podStart\" in \"kubernetes\"",
    "routes": "declare the ingress as a service, with its backends in \"forwardsTo\"", "ports": "",
    "exportedAt": "", "headless": "", "externalEndpoints": "", "externalName": "", "affinity": "",
  ]
  /// The most paths along which the calls of one service can go on.
  private static let mostPaths: Int = 10_000

  /// Reads the top-level services, unless a federation has taken them.
  mutating func readKubernetesServices() {
    guard root.node("federation") == nil || root.node("kubernetes") != nil else { return }
    let views = root.views("services")
    guard root.node("kubernetes") != nil else {
      if views.isEmpty { return }
      return findings.add(
        .missingKey, "\"services\" needs clusters that run its pods", at: root.caret("services"),
        help: "add \"kubernetes\" or \"federation\"")
    }
    plan.kubernetesServices = readServices(root)
    guard views.count == plan.kubernetesServices.count else { return }
    for (index, view) in views.enumerated() {
      var service = plan.kubernetesServices[index]
      service.isProxy = view.has("forwardsTo")
      let named = view.node(service.dependencyKey).map { $0.elements ?? [$0] } ?? []
      service.dependencies = named.compactMap { self.service($0) }
      service.nodeCheck = read(
        ScenarioSchema.healthCheckKeys, from: view.view("nodeCheck"),
        onto: service.routing == .local ? .localTraffic : .networkLoadBalancer)
      applyDatabaseDefaults(to: &service, view)
      plan.kubernetesServices[index] = service
      checkKeys(of: service, view)
    }
    checkDependencies(views)
  }

  private mutating func checkKeys(of service: ServicePlan, _ view: ObjectView) {
    for (key, help) in Self.federationServiceKeys {
      rejectIfSet(
        key, in: view, "applies only to a service in a federation of \"groups\"", help: help)
    }
    if services.count(where: { $0.name == service.name }) > 1
      || service.name.hasPrefix("app-") && Int(service.name.dropFirst(4)) != nil
    {
      findings.add(
        .duplicateName, "another Deployment has the name \(quoted(service.name))",
        at: view.nameSpan,
        help: "app-1, app-2 and so on name the pods of \"podsPerNode\"")
    }
    if service.isProxy {
      for key in ["dependsOn", "replication"] {
        rejectIfSet(key, in: view, "cannot be used with \"forwardsTo\", which passes each call on")
      }
    }
    checkAutoscaling(of: service, view)
    if service.hasVolumes { warnIfSet("spread", in: view, "on pods that have a volume in a zone") }
    checkReplication(of: service, view)
  }

  /// Reports a cycle of dependencies, and a call that would cause too many others.
  private mutating func checkDependencies(_ views: [ObjectView]) {
    for (index, view) in views.enumerated() {
      let key = services[index].dependencyKey
      // Each path of dependencies from this service is one call that it may cause.
      var (paths, count) = ([[index]], 0)
      while let path = paths.popLast(), count <= Self.mostPaths {
        for next in services[path[path.count - 1]].dependencies {
          if next == index {
            for other in services.indices { plan.kubernetesServices[other].dependencies = [] }
            return findings.add(
              .conflictingKeys, "the dependencies form a cycle", at: view.caret(key),
              label: (path + [next]).map { services[$0].name }.joined(separator: " -> "),
              help: "a call would never end; remove one of these dependencies")
          }
          if !path.contains(next) { paths.append(path + [next]) }
          count += 1
        }
      }
      guard count > Self.mostPaths || nestedCalls(of: [index]) > ServicePlan.mostNestedCalls else {
        continue
      }
      return findings.add(
        .outOfRange,
        "one call may cause at most \(ServicePlan.mostNestedCalls) further calls"
          + (services[index].isProxy
            ? ", on at most \(Self.mostPaths.grouped) different paths" : ""),
        at: view.caret(key))
    }
  }

  /// Returns the most calls that the last service of `path` can cause, without those of a cycle.
  private func nestedCalls(of path: [Int]) -> Int {
    let service = services[path[path.count - 1]]
    let counts = service.dependencies.map {
      path.contains($0) ? 0 : 1 + nestedCalls(of: path + [$0])
    }
    return service.isProxy ? counts.max() ?? 0 : counts.reduce(0, +)
  }

  /// Returns the number of nodes of `cluster` on which the pods of `service` may run.
  func workerCount(for service: ServicePlan, in cluster: KubernetesPlan) -> Int {
    let etcd = groups[cluster.group].plan
    let machines = cluster.settings.machineRole == .allRoles ? cluster.machines(of: etcd) : []
    let counts =
      cluster.pools.map { ($0.region, $0.count) } + machines.map { (etcd.members[$0].region, 1) }
    return counts.filter { service.regions.isEmpty || service.regions.contains($0.0) }
      .reduce(0) { $0 + $1.1 }
  }

  /// Divides `replicas` of `service` among the clusters, in proportion to their workers. The
  /// replicas of a StatefulSet go to the clusters in turn.
  func shares(of replicas: Int, _ service: ServicePlan) -> [Int] {
    var weights = plan.kubernetes.map { workerCount(for: service, in: $0) }
    if service.replicas == nil {
      weights = zip(plan.kubernetes, weights).map { cluster, workers in
        service.backends.contains { $0.group == cluster.group } ? workers : 0
      }
    }
    if service.replicas != nil, let federation, federation.strategy.hasHub {
      // This estimate serves the checks. The hub divides the replicas when the run begins.
      weights = zip(plan.kubernetes, weights).map { isEligibleMember($0.group) ? $1 : 0 }
    }
    if service.hasVolumes { weights = weights.map { min($0, 1) } }
    let total = weights.reduce(0, +)
    guard total > 0 else { return weights }
    var shares = weights.map { replicas * $0 / total }
    let byRemainder = weights.indices.sorted {
      (replicas * weights[$0] % total, $1) > (replicas * weights[$1] % total, $0)
    }
    for index in byRemainder.prefix(replicas - shares.reduce(0, +)) { shares[index] += 1 }
    return shares
  }

  /// Gives each cluster its share of each service, and checks that the pods have room.
  mutating func placeKubernetesServices() {
    let views = root.views("services")
    for (index, service) in plan.kubernetesServices.enumerated() {
      if service.isManaged { placeManagedDatabase(index) }
      let counts =
        service.replicas.map { shares(of: $0, service) }
        ?? plan.kubernetes.map { cluster in
          service.backends.first { $0.group == cluster.group }?.endpoints ?? 0
        }
      for (cluster, count) in counts.enumerated() {
        var workload = KubernetesLayout.ServiceWorkload(replicas: count)
        (workload.regions, workload.isStateful) = (service.regions, service.hasVolumes)
        workload.replicasByRegion =
          service.backends.first { $0.group == plan.kubernetes[cluster].group }?.byRegion ?? []
        workload.hasHardSpread = service.spread == .hard
        (workload.maxReplicas, workload.targetUtilization) = (
          service.maxReplicas, service.targetUtilization
        )
        plan.kubernetes[cluster].services.append(workload)
      }
      if service.replicas != nil {
        plan.kubernetesServices[index].backends = zip(plan.kubernetes, counts).map {
          ServicePlan.Backend(group: $0.group, endpoints: $1)
        }
      }
      if views.count == services.count {
        if !service.isManaged { checkPlacement(of: index, counts: counts, views[index]) }
        checkReplicas(of: services[index], counts: counts, views[index])
        checkShares(of: service, counts: counts, views[index])
      }
    }
    guard views.count == services.count, findings.errorCount == 0 else { return }
    for index in plan.kubernetesServices.indices {
      warnOfMissingDependencies(of: index, views[index])
    }
  }

  /// Warns if a cluster runs a service, but no pod of one that it has to call in the same cluster.
  private mutating func warnOfMissingDependencies(of index: Int, _ view: ObjectView) {
    for other in services[index].dependencies
    where services[other].replication == nil && federation == nil {
      let lacking = plan.kubernetes.first {
        $0.services[index].replicas > 0 && $0.services[other].replicas == 0
      }
      guard let lacking else { continue }
      findings.add(
        .withoutEffect,
        "\(quoted(groups[lacking.group].plan.name)) has no pod of \(quoted(services[other].name)), "
          + "so \(services[index].isProxy ? "its calls there fail" : "every call there fails")",
        at: view.caret(services[index].dependencyKey),
        help: "give it replicas there, or \"replication\", with which calls leave their cluster")
    }
  }

  private mutating func checkPlacement(of index: Int, counts: [Int], _ view: ObjectView) {
    let service = services[index]
    let span = view.caret(service.replicas == nil ? "endpoints" : "replicas")
    if service.replicas != nil, federation?.strategy.hasHub == true {
      guard checkMembers(of: service, view) else { return }
    }
    let lacksWorkers = zip(plan.kubernetes, counts).contains {
      $1 > 0 && workerCount(for: service, in: $0) == 0
    }
    if lacksWorkers || counts.allSatisfy({ $0 == 0 }) || counts.contains(where: { $0 > 10_000 })
      || service.backends.contains(where: { !plan.kubernetes.map(\.group).contains($0.group) })
    {
      guard findings.errorCount == 0 else { return }
      return findings.add(
        .outOfRange, "the pods of \(quoted(service.name)) have no place to run",
        at: view.has("regions") ? view.caret("regions") : span,
        help: "a service needs 1 to 10,000 pods in a Kubernetes cluster with workers in its regions"
      )
    }
    let isCalled = loads.contains { $0.mix.contains { $0.operation == .call } }
    for key in ["globalBalancer", "routing", "podRate", "dependsOn", "forwardsTo"] where !isCalled {
      warnIfSet(key, in: view, "because no load uses \"call\"")
    }
    if isCalled,
      !loads.contains(where: {
        plan.isEndUsers($0) && !$0.isInCluster && plan.services(of: $0).contains(index)
      })
    {
      for key in ["globalBalancer", "nodeCheck"] {
        warnIfSet(key, in: view, "because no user outside of the clusters calls this service")
      }
    }
    for (cluster, count) in zip(plan.kubernetes, counts) where count > 0 {
      let (settings, workers) = (cluster.settings, workerCount(for: service, in: cluster))
      if !settings.hasZoneLabels,
        service.spread == .hard || [.zone, .region].contains(service.routing)
      {
        rejectIfSet(
          service.spread == .hard ? "spread" : "routing", in: view,
          "needs \"zoneLabels\" on the nodes")
      }
      let perNode = settings.maxPods - settings.podsPerNode
      let earlier = cluster.services.prefix(index).reduce(0) { $0 + $1.replicas }
      let whole = cluster.podNodeCount(of: groups[cluster.group].plan) * perNode
      let room = max(0, min(workers * perNode, whole - earlier))
      guard count > room, perNode >= 0 else { continue }
      findings.add(
        .withoutEffect,
        "\(quoted(groups[cluster.group].plan.name)) has room for only \(room.grouped) of "
          + "\(count.grouped) replicas", at: span, label: "the others are Pending at the start",
        help: "add \"nodes\", raise \"maxPods\" or lower \"podsPerNode\"")
    }
  }

  /// Checks a load that looks up or calls the services of Kubernetes clusters.
  mutating func checkEndUsers(_ load: LoadPlan, _ view: ObjectView) {
    // The clients in a federation may look up the services that other clusters export.
    if federation != nil, load.mix.map(\.operation) == [.resolve] { return }
    if load.mix.map(\.operation) != [.call] {
      findings.add(
        .conflictingKeys, "the users of a service in Kubernetes can only \"call\" it",
        at: view.caret(view.node("mix") == nil ? "operation" : "mix"),
        help: "move requests to etcd to a separate load")
    }
    if load.connection == .new { warnIfSet("connectionCount", in: view, "without \"connection\"") }
    if load.isInCluster { warnIfSet("ignoreTTL", in: view, "on callers inside a cluster") }
    let keys = ["to", "member", "members", "endpointCluster", "keepAlive", "keys", "objects"]
    for key in keys {
      warnIfSet(key, in: view, "on calls, which go to the nearest healthy site of their service")
    }
  }
}

extension ServicePlan {
  /// The key that lists the service's dependencies.
  fileprivate var dependencyKey: String { isProxy ? "forwardsTo" : "dependsOn" }
}
