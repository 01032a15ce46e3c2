import FedsimFederation
import FedsimJSON
import FedsimPlans

extension PlanBuilder {
  /// Returns the services that `view` lists, without their references to each other.
  mutating func readServices(_ view: ObjectView) -> [ServicePlan] {
    var services: [ServicePlan] = []
    let exports = root.views("steps").filter { $0.text("do") == "export" }.map {
      $0.text("service")
    }
    for view in view.views("services") {
      guard let name = view.text("name") else { continue }
      let namespace = view.text("namespace") ?? ServicePlan.defaults.namespace
      if services.contains(where: { $0.name == name && $0.namespace == namespace }) {
        findings.add(
          .duplicateName, "service \(quoted(name)) is declared twice in its namespace",
          at: view.nameSpan)
        continue
      }
      let sources = ["endpoints", "replicas", "externalEndpoints", "externalName"]
      let isExportedByStep = exports.contains(name) || exports.contains("\(namespace)/\(name)")
      if view.text("replication") != ServicePlan.Replication.managed.rawValue,
        !isExportedByStep || sources.contains(where: view.has)
      {
        requireExactlyOneKey(of: sources, in: view, subject: "a service")
      }
      var service = read(ScenarioSchema.serviceKeys, from: view)
      service.globalBalancer = globalBalancer(view)
      // Those of Kubernetes clusters can depend on their workers, which are read later.
      let endpoints = root.node("kubernetes") == nil ? byGroup(view, "endpoints") : [:]
      service.backends = endpoints.sorted { $0.key < $1.key }.map {
        ServicePlan.Backend(group: $0.key, endpoints: $0.value)
      }
      let named =
        ["ports": service.ports.keys.sorted(), "exportedAt": service.exportedAt.keys.sorted()]
        as KeyValuePairs
      for (key, clusters) in named where key != "ports" || !isExportedByStep {
        for group in clusters where !service.backends.contains(where: { $0.group == group }) {
          warnIfSet(
            key, in: view,
            "for \(quoted(groups[group].plan.name)), which has no endpoints of \(quoted(name))")
        }
      }
      services.append(service)
    }
    return services
  }

  private mutating func globalBalancer(_ service: ObjectView) -> GlobalBalancerPlan? {
    let view = service.view("globalBalancer")
    let preset: GlobalBalancerPlan.Preset? =
      view.map { $0.choice("preset") ?? .dns } ?? service.choice("globalBalancer")
    guard var balancer = preset.map(GlobalBalancerPlan.init) else { return nil }
    balancer.check = read(ScenarioSchema.healthCheckKeys, from: view, onto: balancer.check)
    balancer.seesErrors = view?.flag("seesErrors") == true
    if let view, root.node("kubernetes") == nil {
      rejectIfSet("seesErrors", in: view, "needs the nodes and pods of \"kubernetes\"")
    }
    if !balancer.isProxy {
      balancer.timeToLive =
        view?.duration("ttl") ?? root.view("federation")?.duration("nameTTL") ?? balancer.timeToLive
    } else if let view {
      warnIfSet("ttl", in: view, "on an anycast proxy, whose address never changes")
    }
    return balancer
  }

  /// Reads what services say of each other, and checks whether all of it is possible.
  mutating func connectServices(
    of owner: ObjectView, _ view: ObjectView, _ strategy: FederationStrategy
  ) {
    let views = owner.views("services")
    guard views.count == federation?.services.count else { return }
    var aliases: [(service: Int, node: JSONNode)] = []
    // What a misspelt preset was meant to be may have a hub.
    let isGuessed = view.node("strategy") == nil && federation?.system.name != view.text("preset")
    for (number, view) in views.enumerated() {
      if let node = view.node("externalName") { aliases.append((number, node)) }
      readRoutes(of: number, view)
      for key in Self.kubernetesServiceKeys {
        rejectIfSet(key, in: view, "needs the nodes and pods of \"kubernetes\"")
      }
      if view.has("externalName") {
        rejectIfSet("globalBalancer", in: view, "belongs on the service that the alias names")
      }
      guard !isGuessed, let service = federation?.services[number] else { continue }
      checkPods(of: service, view, strategy)
    }
    follow(aliases)
  }

  private mutating func readRoutes(of number: Int, _ view: ObjectView) {
    if let node = view.node("routes"), view.node("endpoints") == nil {
      findings.add(
        .missingKey, "an Ingress needs \"endpoints\"", at: node.caret,
        help: "list the clusters in which its ingress controllers run")
    }
    for route in view.views("routes") {
      var rule = read(ScenarioSchema.routeKeys, from: route)
      if !rule.path.hasPrefix("/") {
        findings.add(
          .outOfRange, "a path must begin with \"/\"", at: route.caret("path"),
          help: "write \(quoted("/" + rule.path))")
      }
      guard let service = service(route.node("service")) else { continue }
      if service == number || federation?.services[service].routes.isEmpty == false {
        findings.add(
          .conflictingKeys, "an Ingress cannot route to an Ingress",
          at: route.caret("service"))
        continue
      }
      (rule.host, rule.service) = (rule.host?.lowercased(), service)
      federation?.services[number].routes.append(rule)
    }
  }

  /// Whether somebody runs what a service wants run.
  private mutating func checkPods(
    of service: ServicePlan, _ view: ObjectView, _ strategy: FederationStrategy
  ) {
    if service.replicas != nil, !strategy.hasHub {
      findings.add(
        .conflictingKeys,
        "\"replicas\" needs a hub to schedule pods, and the strategy \(strategy.rawValue) has none",
        at: view.caret("replicas"),
        help: "use \"endpoints\" instead, or the strategy hubPull or hubPush")
    }
    if service.replicas == nil {
      warnIfSet("startTime", in: view, "without \"replicas\"")
      if service.hasVolumes { warnIfSet("volumes", in: view, "without \"replicas\"") }
    }
    warnOfRoom(for: service, view)
    let hub = federation?.center ?? 0
    if strategy.hasHub, service.backends.contains(where: { $0.group == hub }) {
      findings.add(
        .withoutEffect, "endpoints in the hub cluster are not visible to member clusters",
        at: view.caret("endpoints"))
    }
  }

  /// Warns if the `capacity` and the `weights` of a hub's placement leave pods of `service` out.
  mutating func warnOfRoom(for service: ServicePlan, _ view: ObjectView) {
    guard let replicas = service.replicas, let placement = federation?.placement,
      !placement.room.isEmpty || !placement.weights.isEmpty, placement.division != .duplicated
    else { return }
    let hub = federation?.center ?? 0
    let candidates = placement.allowed.isEmpty ? Array(groups.indices) : placement.allowed
    let rooms = candidates.filter { $0 != hub }.map {
      placement.division == .divided && placement.weights[$0] == 0
        ? 0 : placement.room[$0] ?? replicas
    }.sorted(by: >)
    let room = rooms.prefix(placement.clusters ?? rooms.count).reduce(0, +)
    guard room < replicas else { return }
    findings.add(
      .withoutEffect, "the clusters have capacity for only \(room) of \(replicas) pods",
      at: view.caret("replicas"),
      help: "raise \"capacity\" or \"weights\" in \"federation.placement\"")
  }

  /// Follows ExternalNames to their ends.
  private mutating func follow(_ aliases: [(service: Int, node: JSONNode)]) {
    var next: [Int: Int] = [:]
    for (number, node) in aliases {
      let before = findings.errorCount
      let target = service(node)
      // What an unknown name is taken for may be the service itself.
      if findings.errorCount == before || target != number { next[number] = target }
    }
    for (number, node) in aliases {
      var chain = [number]
      while let last = chain.last, let further = next[last], chain.count <= Self.longestChain {
        chain.append(further)
        if chain.dropLast().contains(further) { break }
      }
      let names = chain.map { federation?.services[$0].name ?? "" }.joined(separator: " -> ")
      if chain.dropLast().contains(chain[chain.count - 1]) {
        findings.add(
          .conflictingKeys, "the \"externalName\" references form a cycle", at: node.span,
          label: names)
      } else if chain.count > Self.longestChain {
        findings.add(
          .outOfRange,
          "a chain of \"externalName\" references may contain at most \(Self.longestChain) "
            + "services",
          at: node.span)
      } else if chain.count > 1 {
        federation?.services[number].alias = chain[chain.count - 1]
      }
    }
  }

  /// CoreDNS gives up after about as many CNAMEs.
  private static let longestChain = 10

  static let servicesHelp: String =
    "add it to \"services\", beside \"kubernetes\" or a \"federation\" that has a strategy"

  /// The service called `name`, or "namespace/name".
  mutating func service(_ node: JSONNode?) -> Int? {
    guard let node, let name = node.string else { return nil }
    if services.isEmpty {
      findings.add(
        .unknownReference, "the scenario declares no services", at: node.span,
        help: Self.servicesHelp)
      return nil
    }
    var index: [String: Int] = [:]
    for (number, service) in services.enumerated() {
      index["\(service.namespace)/\(service.name)"] = number
      if index[service.name] == nil { index[service.name] = number }
    }
    return NameTable(
      noun: "service", code: .unknownReference, index: index, names: services.map(\.name),
      declaration: nil
    ).find(name, at: node.span, &findings)
  }
}
