import FedsimJSON
import FedsimText

/// The services of a scenario, from the workloads of all its clusters.
struct Application {
  /// A workload of one name, which can run in several clusters.
  private struct Service {
    let workload: WorkloadObject
    var name: String = ""
    /// The number of replicas in each cluster.
    var replicas: [Int]
    /// Its object in each cluster that runs it.
    var objects: [WorkloadObject?]
    /// The first cluster that runs it.
    let home: Int
    var values: [CommentedValue] = []
  }

  private var services: [Service] = []
  /// The position of each namespace and name in `services`, while workloads are added.
  private var indexes: [[String]: Int] = [:]
  private(set) var warnings: [String] = []
  /// Sentences on what the scenario says about the application although no file can show it.
  private(set) var assumptions: [String] = []
  private var graph: CallGraph = CallGraph([], hasRoutes: false)

  /// The most services that a scenario gets. It keeps those with the most replicas.
  private static let mostServices: Int = 100

  init(_ clusters: [ImportedCluster]) {
    var leftOut = clusters.indices.flatMap { addWorkloads(of: $0, in: clusters) }
    // A scenario limits the product of services and nodes.
    let most = min(Self.mostServices, 400_000 / max(1, clusters.reduce(0) { $0 + $1.podNodes }))
    leftOut += services.dropFirst(most).map { _ in "beyond the \(most) with the most replicas" }
    let sizes = services.map { -$0.replicas.reduce(0, +) }
    services = services.indices.sorted { (sizes[$0], $0) < (sizes[$1], $1) }.prefix(most).sorted()
      .map { services[$0] }
    warnings = leftOut.distinct.map { reason in
      "left out: \(counted(leftOut.count { $0 == reason }, "workload")) \(reason)"
    }
    let hosts = Set(clusters.flatMap(\.inventory.nodes).flatMap(\.hosts))
    for index in services.indices {
      services[index].name = Self.name(services[index].workload.name, hosts: hosts)
    }
    services = services.withDistinctNames(\.name)
    let nodes = services.map { node(of: $0, in: clusters) }
    graph = CallGraph(
      nodes, hasRoutes: clusters.contains { !$0.inventory.application.routes.isEmpty })
    assumptions = graph.assumptions
    let ignored = services.indices.flatMap {
      describe($0, in: clusters) + connect($0, in: clusters)
    }
    let unreached = services.indices.filter { graph.shares[$0] == 0 }.map { services[$0].name }
    if !unreached.isEmpty {
      warnings.append(
        "no call of a user reaches \(unreached.abbreviated(to: 5)); add \"dependsOn\" if users "
          + "need that"
      )
    }
    warnings += ignored.distinct.map { setting in
      "ignored for \(counted(ignored.count { $0 == setting }, "service")): \(setting)"
    }
    let orphans = clusters.flatMap(\.inventory.application.servicesWithoutPods)
      .count { !WorkloadObject.isSystem($0.namespace) }
    if orphans > 0 {
      warnings.append("left out: \(counted(orphans, "Service")) whose workload is not in the input")
    }
    let unselected = nodes.count { !$0.isSelected }
    if unselected > 0 {
      warnings.append(
        "the input has no Service for \(counted(unselected, "workload")), so the default routing "
          + "is assumed")
    }
  }

  /// Returns the Services of `cluster` that select the pods of `service`.
  private func fronts(of service: Service, in cluster: Int, _ clusters: [ImportedCluster])
    -> [ServiceObject]
  {
    service.objects[cluster].map { own in
      clusters[cluster].inventory.application.services.filter { $0.selects(own) }
    } ?? []
  }

  private func node(of service: Service, in clusters: [ImportedCluster]) -> CallGraph.Node {
    let all = clusters.indices.map { fronts(of: service, in: $0, clusters) }
    let isRouted = zip(clusters, all).contains { cluster, fronts in
      cluster.inventory.application.routes.joined().contains { backend in
        fronts.contains { [$0.namespace, $0.name] == backend }
      }
    }
    let workload = service.workload
    return CallGraph.Node(
      name: service.name, namespace: workload.namespace, isStateful: workload.isStateful,
      isSelected: !all.joined().isEmpty, isExposed: all.joined().contains(where: \.isExposed),
      isRouted: isRouted,
      isProxy: workload.name.contains(/ingress|traefik|gateway|envoy|contour|haproxy|kong/),
      homes: Set(clusters.indices.filter { service.replicas[$0] > 0 }))
  }

  /// Adds the workloads of one cluster, and returns the reason for each that is left out.
  private mutating func addWorkloads(of cluster: Int, in clusters: [ImportedCluster]) -> [String] {
    let hasPods = clusters[cluster].podNodes > 0
    return clusters[cluster].inventory.application.workloads.compactMap { workload in
      if workload.isOfSystem { return "in a namespace of the system" }
      guard 1...10_000 ~= workload.replicas ?? 1 else {
        return "without replicas or with more than 10,000"
      }
      guard hasPods else { return "in a cluster where no node runs pods" }
      let index = indexes[[workload.namespace, workload.name]] ?? services.count
      indexes[[workload.namespace, workload.name]] = index
      if index == services.count {
        services.append(
          Service(
            workload: workload, replicas: clusters.map { _ in 0 },
            objects: clusters.map { _ in nil }, home: cluster))
      }
      services[index].objects[cluster] = workload
      services[index].replicas[cluster] =
        workload.replicas ?? clusters[cluster].autoscaler(of: workload)?.minReplicas ?? 1
      return nil
    }
  }

  var count: Int { services.count }

  /// Returns the number of replicas of all services in one cluster.
  func replicas(in cluster: Int) -> Int { services.reduce(0) { $0 + $1.replicas[cluster] } }

  /// The scenario's list of services; nil if there are none.
  var value: CommentedValue? {
    let entries = services.map {
      CommentedValue(nil, object: [CommentedValue("name", .string($0.name))] + $0.values)
    }
    return entries.isEmpty ? nil : CommentedValue("services", list: entries)
  }

  /// The calls per second that the users of one region make to each entry.
  private var rate: Int { max(1, 10 / max(1, graph.entries.count)) }

  /// Returns the loads of end users in `regions`. They call the services that can be reached from
  /// outside of the cluster, or all services if none can.
  func loads(from regions: [String]) -> [CommentedValue] {
    let named = graph.entries.map {
      CommentedValue("service", .string(services[$0.index].name), $0.origin)
    }
    let entries: [CommentedValue?] = named.isEmpty && !services.isEmpty ? [nil] : named
    return entries.enumerated().map { index, service in
      CommentedValue(
        nil,
        object: [
          CommentedValue("name", .string(index == 0 ? "users" : "users-\(index + 1)")),
          CommentedValue("from", .strings(regions), .assumed("users are where the nodes are")),
          CommentedValue("operation", "call"),
          service,
          CommentedValue(
            "arrivals", ["poisson": .string("\(rate)/s")],
            .assumed("no object gives a rate")),
        ])
    }
  }

  /// Returns a workload's name, unless it could be that of a host or an address.
  private static func name(_ name: String, hosts: Set<String>) -> String {
    let isPlain = name.wholeMatch(of: /[a-z][a-z0-9-]{0,50}/) != nil && !hosts.contains(name)
    guard isPlain, name.split(separator: "-").count(where: { Int($0) != nil }) < 4 else {
      return "service"
    }
    // The scenario's other pods have the names app-1, app-2 and so on.
    return name == "app" || name.hasPrefix("app-") && Int(name.dropFirst(4)) != nil
      ? "service-" + name : name
  }

  /// Sets the keys of a service, and returns the settings that they cannot express.
  private mutating func describe(_ index: Int, in clusters: [ImportedCluster]) -> [String] {
    let (service, workload) = (services[index], services[index].workload)
    let homes = clusters.indices.filter { service.replicas[$0] > 0 }
    let all = homes.map { self.fronts(of: service, in: $0, clusters) }
    let fronts = all.first { !$0.isEmpty } ?? []
    let objects = service.objects.compactMap(\.self)
    var ignored = objects.flatMap(\.ignored) + all.joined().flatMap(\.ignored)
    let facts = [
      ("kind", objects.map { "\($0.isStateful)" }),
      ("spread", objects.map { "\($0.hasHardSpread)" }),
      (
        "routing",
        all.filter { !$0.isEmpty }.map { $0.compactMap(\.routing?.value).sorted().joined() }
      ),
    ]
    ignored += facts.filter { $0.1.distinct.count > 1 }.map {
      "the \($0.0) in later clusters, which differs from that in the first"
    }
    let origin: Origin =
      workload.replicas == nil
      ? .assumed("the object gives no number") : .read("spec.replicas")
    let counts = homes.map { ("cluster-\($0 + 1)", JSONNode.number(service.replicas[$0])) }
    var values = [
      clusters.count == 1
        ? CommentedValue("replicas", counts[0].1, origin)
        : CommentedValue("endpoints", .object(counts), origin)
    ]
    let hasZones = homes.allSatisfy { clusters[$0].hasZoneLabels }
    if workload.isStateful {
      values.append(CommentedValue("volumes", .bool(true), .read("a StatefulSet")))
    } else if workload.hasHardSpread, hasZones {
      values.append(CommentedValue("spread", "hard", .read("a required spread over zones")))
    } else if workload.hasHardSpread {
      ignored.append("a required spread over zones, which the nodes do not have")
    } else if workload.honorsTaints {
      values.append(
        CommentedValue(
          "spread", "soft", .read("nodeTaintsPolicy: Honor, which leaves out a lost zone")))
    }
    let regions = workload.regions.distinct.prefix(ImportLimit.regions.maximum).compactMap(
      clusters[service.home].podRegion
    ).distinct
    if !regions.isEmpty, homes.count == 1 {
      values.append(CommentedValue("regions", .strings(regions), .read("its selection of nodes")))
    } else if objects.contains(where: { !$0.regions.isEmpty }) {
      ignored.append("a selection of regions that does not fit the nodes")
    }
    let routings = (fronts.filter(\.isExposed) + fronts).compactMap(\.routing)
    if let (value, field) = routings.first, hasZones || value == "local" {
      values.append(CommentedValue("routing", .string(value), .read(field)))
      ignored += routings.filter { $0.value != value }.map { "\($0.field) of a second Service" }
    } else if let (_, field) = routings.first {
      ignored.append("\(field), because the nodes have no zones")
    }
    services[index].values = values
    return ignored.distinct
  }

  /// Adds the keys that depend on the calls which reach a service, and returns what they cannot
  /// express.
  private mutating func connect(_ index: Int, in clusters: [ImportedCluster]) -> [String] {
    let (service, calls) = (services[index], graph.calls[index])
    if !calls.indexes.isEmpty {
      services[index].values.append(
        CommentedValue("dependsOn", .strings(calls.indexes.map { services[$0].name }), calls.origin)
      )
    }
    let sites = clusters.indices.filter { service.replicas[$0] > 0 }.flatMap {
      clusters[$0].layout.workers.map(\.region)
    }
    if sites.distinct.count > 1,
      graph.entries.isEmpty || graph.entries.contains(where: { $0.index == index })
    {
      services[index].values.append(
        CommentedValue("globalBalancer", "dns", .assumed("no object shows one")))
      assume("DNS failover with Route 53's defaults moves users between regions (globalBalancer).")
    }
    if service.workload.isStateful, service.replicas.reduce(0, +) > 1, graph.shares[index] > 0 {
      assume(
        "Each replica of a StatefulSet answers alone. For a database with a leader, set "
          + "replication."
      )
    }
    let autoscalers = clusters.compactMap { $0.autoscaler(of: service.workload) }
    guard let first = autoscalers.first else { return [] }
    guard let most = autoscalers.compactMap(\.maxReplicas).max(), !service.workload.isStateful,
      graph.shares[index] > 0
    else {
      return ["a HorizontalPodAutoscaler, which needs a limit, no volumes and calls from users"]
    }
    let (target, users) = (
      first.utilization ?? 80, clusters.flatMap(\.layout.ownRegions).distinct.count
    )
    let demand = graph.shares[index] * Double(rate * max(1, graph.entries.count) * users)
    let podRate = demand / Double(service.replicas.reduce(0, +)) / (Double(target) / 100 * 0.9)
    services[index].values += [
      CommentedValue(
        "maxReplicas", .number(service.replicas.reduce(most, max)), .read("its autoscaler")),
      CommentedValue(
        "targetUtilization", .string("\(target)%"),
        first.utilization == nil ? .assumed("the default") : .read("its autoscaler")),
      CommentedValue(
        "podRate", .string(max(0.001, podRate).fixed(3).filter { $0 != "," } + "/s"),
        .assumed("just below the autoscaler's target")),
    ]
    assume("Autoscaled pods are now a tenth below their target utilization (podRate).")
    let differs = autoscalers.contains {
      ($0.maxReplicas, $0.utilization) != (first.maxReplicas, first.utilization)
    }
    return differs ? ["the differences between its autoscalers in several clusters"] : []
  }

  private mutating func assume(_ sentence: String) {
    if !assumptions.contains(sentence) { assumptions.append(sentence) }
  }
}

extension ImportedCluster {
  fileprivate func autoscaler(of workload: WorkloadObject) -> AutoscalerObject? {
    inventory.application.autoscalers.first { $0.target == [workload.namespace, workload.name] }
  }
}
