import Federation
import JSON
import Plans
import SimKernel

extension PlanBuilder {
  /// The services as they are written, but for what they say of each other.
  mutating func readServices(_ view: ObjectView) -> [ServicePlan] {
    var services: [ServicePlan] = []
    for service in view.views("services", ScenarioSchema.service) {
      guard let name = service.text("name") else { continue }
      let namespace = service.text("namespace") ?? "default"
      if services.contains(where: { $0.name == name && $0.namespace == namespace }) {
        findings.add(
          .duplicateName, "service \(quoted(name)) is declared twice in its namespace",
          at: service.nameSpan)
        continue
      }
      let kinds = ["endpoints", "replicas", "externalEndpoints", "externalName"].filter {
        service.node($0) != nil
      }
      if kinds.count != 1 {
        findings.add(
          kinds.isEmpty ? .missingKey : .conflictingKeys,
          "a service takes exactly one of \"endpoints\", \"replicas\", \"externalEndpoints\" and "
            + "\"externalName\"",
          at: kinds.isEmpty ? service.node.span.opening : service.caret(kinds[1]))
      }
      let endpoints = byGroup(service, "endpoints", .integer(0...100_000))
      let backends = endpoints.sorted { $0.key < $1.key }.map {
        ServicePlan.Backend(group: $0.key, endpoints: $0.value)
      }
      services.append(ServicePlan(name: name, namespace: namespace, backends: backends))
      services[services.count - 1].outside = service.elements("externalEndpoints").compactMap {
        region($0)
      }
      services[services.count - 1].replicas = service.integer("replicas")
      services[services.count - 1].startTime = service.duration("startTime") ?? .seconds(5)
      services[services.count - 1].hasVolumes = service.flag("volumes") ?? false
      services[services.count - 1].affinity = service.duration("affinity")
      services[services.count - 1].isHeadless = service.flag("headless") ?? false
      readExports(service, &services[services.count - 1])
    }
    return services
  }

  /// In what the clusters' exports of a service differ.
  private mutating func readExports(_ view: ObjectView, _ service: inout ServicePlan) {
    service.ports = byGroup(view, "ports", .integer(1...65_535))
    service.exportedAt = byGroup(view, "exportedAt", .duration(DurationRange.instant))
      .mapValues { SimDuration(nanoseconds: Int64($0)) }
    for (key, named) in [
      ("ports", service.ports.keys.sorted()), ("exportedAt", service.exportedAt.keys.sorted()),
    ] {
      for group in named where !service.backends.contains(where: { $0.group == group }) {
        findings.add(
          .withoutEffect,
          "\"\(key)\" has no effect for \(quoted(groups[group].plan.name)), which has no endpoints "
            + "of \(quoted(service.name))",
          at: view.caret(key))
      }
    }
  }

  /// Reads what services say of each other, and checks whether all of it is possible.
  mutating func connectServices(_ view: ObjectView, _ strategy: FederationStrategy) {
    let views = view.views("services", ScenarioSchema.service)
    guard views.count == federation?.services.count else { return }
    var aliases: [(service: Int, node: JSONNode)] = []
    // What a misspelt preset was meant to be may have a hub.
    let isGuessed = view.node("strategy") == nil && federation?.system.name != view.text("preset")
    for (number, view) in views.enumerated() {
      if let node = view.node("externalName") { aliases.append((number, node)) }
      readRoutes(of: number, view)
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
    for route in view.views("routes", ScenarioSchema.route) {
      let path = route.text("path") ?? "/"
      if !path.hasPrefix("/") {
        findings.add(
          .outOfRange, "a path must begin with \"/\"", at: route.caret("path"),
          help: "write \(quoted("/" + path))")
      }
      guard let service = service(route.node("service")) else { continue }
      if service == number || federation?.services[service].routes.isEmpty == false {
        findings.add(
          .conflictingKeys, "an Ingress cannot route to an Ingress",
          at: route.caret("service"))
        continue
      }
      federation?.services[number].routes.append(
        IngressRoute(host: route.text("host")?.lowercased(), path: path, service: service))
    }
  }

  /// Reads what a load asks services for, beside their names.
  mutating func readRequest(_ view: ObjectView, of service: Int?) -> (request: String?, in: Int?) {
    let request = view.text("request")
    let final = service.map { federation?.services[$0].alias ?? $0 }
    if let final, let ingress = federation?.services[final], !ingress.routes.isEmpty {
      if ingress.route(of: request ?? "/") == nil {
        findings.add(
          .unknownReference,
          "no route of \(quoted(ingress.name)) matches \(quoted(request ?? "/"))",
          at: view.caret(request == nil ? "service" : "request"),
          help: "its routes: "
            + ingress.routes.map { ($0.host ?? "") + $0.path }.joined(separator: ", "))
      }
    } else if final != nil, request != nil {
      findings.add(
        .withoutEffect, "\"request\" has no effect unless the service has \"routes\"",
        at: view.caret("request"))
    }
    return (request, group(view.node("endpointCluster")))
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
    if service.replicas == nil, view.node("startTime") != nil {
      findings.add(
        .withoutEffect, "\"startTime\" has no effect without \"replicas\"",
        at: view.caret("startTime"))
    }
    if service.hasVolumes, service.replicas == nil {
      findings.add(
        .withoutEffect, "\"volumes\" has no effect without \"replicas\"", at: view.caret("volumes"))
    }
    warnOfRoom(for: service, view)
    let hub = federation?.hub ?? 0
    if strategy.hasHub, service.backends.contains(where: { $0.group == hub }) {
      findings.add(
        .withoutEffect, "endpoints in the hub cluster are not visible to member clusters",
        at: view.caret("endpoints"))
    }
  }

  /// Whether the clusters that a service can have have room for its pods.
  private mutating func warnOfRoom(for service: ServicePlan, _ view: ObjectView) {
    guard let replicas = service.replicas, let placement = federation?.placement,
      !placement.room.isEmpty, placement.division != .duplicated
    else { return }
    let hub = federation?.hub ?? 0
    let candidates = placement.allowed.isEmpty ? Array(groups.indices) : placement.allowed
    let rooms = candidates.filter { $0 != hub }.map { placement.room[$0] ?? replicas }.sorted(by: >)
    let room = rooms.prefix(placement.clusters ?? rooms.count).reduce(0, +)
    guard room < replicas else { return }
    findings.add(
      .withoutEffect, "the clusters have capacity for only \(room) of \(replicas) pods",
      at: view.caret("replicas"))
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

  /// The service called `name`, or "namespace/name".
  mutating func service(_ node: JSONNode?) -> Int? {
    guard let node, let name = node.string else { return nil }
    let services = federation?.services ?? []
    if services.isEmpty {
      findings.add(
        .unknownReference, "the scenario declares no services", at: node.span,
        help: "add the service to \"services\" in a \"federation\" that has a strategy")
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
