import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Reads the steps `export`, `withdraw` and `resolve`.
struct ServiceStepReader {
  private let places: StepPlaces
  private let root: ObjectView
  /// The federation's services, with those that only steps name and the clusters that export them.
  private(set) var services: [ServicePlan]

  private var layout: Plan { places.layout }

  init(_ places: StepPlaces, root: ObjectView) {
    (self.places, self.root) = (places, root)
    services = places.layout.federation?.services ?? []
  }

  /// Returns the request of each step that names a service, by its position among all steps.
  mutating func requests(_ findings: inout Findings) -> [Int: ObjectRequest] {
    let views = root.views("steps")
    let actions: [ObjectAction?] = views.map { $0.choice("do") }
    guard let first = actions.firstIndex(where: { $0?.isOfService == true }),
      checkDesign(for: views[first], &findings)
    else { return [:] }
    var requests: [Int: ObjectRequest] = [:]
    var areExportsKnown = true
    for action in [ObjectAction.export, .withdraw, .resolve] {
      for index in views.indices where actions[index] == action {
        // A withdrawal would look wrong beside an export that could not be read.
        if action == .withdraw, !areExportsKnown { continue }
        requests[index] = request(action, views[index], &findings)
        if action == .export, requests[index] == nil { areExportsKnown = false }
      }
    }
    return requests
  }

  /// Returns whether the design synchronizes exports that steps make, and reports it otherwise.
  private func checkDesign(for view: ObjectView, _ findings: inout Findings) -> Bool {
    let syntax = findings.syntax
    let clusters = syntax.line("groups", .array([["name": "local", "perRegion": .number(3)]]))
    let problem: (message: String, help: String)
    if root.has("kubernetes") {
      problem = (
        "needs a federation of \"groups\", because Kubernetes clusters export their own pods",
        "replace \"kubernetes\" with \(clusters); or change the pods with the step "
          + "\"scaleDeployment\", and write \(declaration(for: view, "call", syntax))"
      )
    } else if layout.federation == nil {
      if let written = root.node["federation"], findings.hasError(inside: written.span) {
        return false
      }
      let federation = syntax.line("federation", ["strategy": "peerWatch"])
      problem = (
        "needs a federation",
        layout.groups.count > 1
          ? "write \(federation)"
          : "write \(clusters) and \(federation); in one cluster, use \"put\" and \"get\""
      )
    } else if layout.federation?.system.forwardsLookups == true {
      problem = (
        "needs clusters that synchronize endpoints, but this preset forwards each lookup",
        "use the preset \"consul-peering\", or write \(declaration(for: view, "resolve", syntax))"
      )
    } else {
      return true
    }
    findings.add(
      .conflictingKeys, "the step \(quoted(view.text("do") ?? "")) \(problem.message)",
      at: view.caret("do"), help: problem.help)
    return false
  }

  /// Returns the keys that declare the service of the step `view`, and a load that uses it.
  private func declaration(for view: ObjectView, _ operation: String, _ syntax: ScenarioSyntax)
    -> String
  {
    let name = JSONNode.string(view.text("service") ?? "web")
    let export = root.views("steps").first { $0.text("do") == ObjectAction.export.rawValue }
    let place = (export ?? view).text("from") ?? layout.groups.first?.name ?? ""
    let service: JSONNode = ["name": name, "endpoints": [place: .number(1)]]
    let load: JSONNode = [
      "from": "everywhere", "operation": .string(operation), "service": name,
      "arrivals": ["poisson": "10/s"],
    ]
    return "\(syntax.line("services", .array([service]))) and \(syntax.line("load", load))"
  }

  private mutating func request(
    _ action: ObjectAction, _ view: ObjectView, _ findings: inout Findings
  ) -> ObjectRequest? {
    let service = service(of: view, mayBeNew: action == .export, &findings)
    let client = member(view.node("from"), &findings)
    guard let service, let client, checkKind(of: service, for: action, view, &findings) else {
      return nil
    }
    var request = ObjectRequest(
      action: action, object: NamedObject(kind: .service, name: services[service].name),
      origin: client.name, region: client.region, group: client.group)
    (request.service, request.timeout) = (service, view.duration("timeout"))
    services[service].isNamedBySteps = true
    guard action != .resolve else {
      if view.has("timeout") {
        findings.add(
          .withoutEffect, "\"timeout\" has no effect on a resolve, which takes no time",
          at: view.caret("timeout"))
      }
      return request
    }
    let known = services[service].backend(in: client.group)
    guard known != nil || action == .export else {
      let exporters = services[service].backends.map { quoted(layout.groups[$0.group].name) }
      findings.add(
        .unknownReference, "\(quoted(client.name)) never exports \(quoted(request.subject))",
        at: view.caret("from"),
        help: exporters.isEmpty
          ? "add a step \"export\" before it" : "withdraw it from \(alternatives(exporters))")
      return nil
    }
    if action == .export { request.endpoints = view.integer("endpoints") ?? 1 }
    var backend = known ?? ServicePlan.Backend(group: client.group, endpoints: 0)
    backend.isDeclared = known?.isDeclared ?? false
    backend.mostByStep = max(backend.mostByStep ?? 0, request.endpoints)
    let others = services[service].backends.filter { $0.group != client.group }
    services[service].backends = (others + [backend]).sorted { $0.group < $1.group }
    return request
  }

  /// Returns the service that `view` names, as "name" or as "namespace/name".
  private mutating func service(of view: ObjectView, mayBeNew: Bool, _ findings: inout Findings)
    -> Int?
  {
    guard let text = view.text("service") else { return nil }
    let known = services.firstIndex { [$0.name, "\($0.namespace)/\($0.name)"].contains(text) }
    if let known { return services[known].alias ?? known }
    guard mayBeNew else {
      let step: JSONNode = [
        "at": "5s", "do": "export", "service": .string(text), "from": .string(view.text("from")),
      ]
      findings.add(
        .unknownReference, "no step exports the service \(quoted(text))", at: view.caret("service"),
        help: nearestName(to: String(text.prefix { $0 != "." }), among: services.map(\.name)).map {
          "did you mean \(quoted($0))?"
        } ?? "add the step \(findings.syntax.line(step))")
      return nil
    }
    let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
      .map(String.init)
    if let problem = parts.compactMap(nameProblem).first {
      findings.add(.outOfRange, "the name of a service \(problem)", at: view.caret("service"))
      return nil
    }
    let namespace = parts.count > 1 ? parts[0] : LoadPlan.defaultNamespace
    services.append(ServicePlan(name: parts[parts.count - 1], namespace: namespace, backends: []))
    return services.count - 1
  }

  /// Returns whether a step can take `action` on `service`, and reports it otherwise.
  private func checkKind(
    of service: Int, for action: ObjectAction, _ view: ObjectView, _ findings: inout Findings
  ) -> Bool {
    let (own, limit) = (services[service], SizeLimit.namedObjects.maximum)
    let span = view.caret("service")
    if !own.outside.isEmpty {
      findings.add(
        .conflictingKeys, "no cluster exports the external endpoints of \(quoted(own.name))",
        at: span, help: "give it \"endpoints\" instead, or use a load with the operation \"call\"")
    } else if own.replicas != nil, action != .resolve {
      findings.add(
        .conflictingKeys, "the hub decides which clusters run and export \(quoted(own.name))",
        at: span, help: "remove its \"replicas\", or move its pods with the step \"drainCluster\"")
    } else if !own.isNamedBySteps, services.count(where: \.isNamedBySteps) >= limit {
      findings.add(
        .inputTooLarge, "steps can name at most \(limit) services", at: span,
        help: "declare many under \"services\", and use a load with the operation \"resolve\"")
    } else {
      return true
    }
    return false
  }

  /// Returns the place that `node` names, whose cluster must not be a hub.
  private func member(_ node: JSONNode?, _ findings: inout Findings) -> StepPlaces.Client? {
    guard let node, let client = places.client(node, &findings) else { return nil }
    guard layout.federation?.authority == ClusterID(client.group) else { return client }
    let others = layout.groups.indices.filter { $0 != client.group }
    var help = "name a member cluster, such as \(quoted(layout.groups[others.first ?? 0].name))"
    if !layout.groups.contains(where: { $0.name == "hub" }) {
      let hub: JSONNode = [
        "name": "hub", "members": [layout.regions[client.region].name: .number(3)],
      ]
      help =
        "give the hub a cluster of its own: add \(findings.syntax.line(hub)) to \"groups\", and "
        + "set \(findings.syntax.line("hub", "hub")) in \"federation\""
    }
    findings.add(
      .conflictingKeys, "a hub neither exports nor discovers services", at: node.span,
      label: "this cluster is the hub", help: help)
    return nil
  }

  // MARK: Expectations

  /// Returns the answer that `returns` stands for in a lookup of `service`, as a run writes it.
  func answer(_ returns: JSONNode, of service: Int, _ findings: inout Findings) -> String {
    let nodes = returns.elements ?? [returns]
    if nodes.allSatisfy({ $0.string == ObjectHistory.absent }) { return ObjectHistory.absent }
    let groups = Set(nodes.compactMap { exporter($0, of: services[service], &findings) })
    let names = groups.sorted().map { layout.groups[$0].name }
    return names.joined(separator: ObjectHistory.siblingSeparator)
  }

  /// Returns the cluster that `node` names, or the one that exports `service` in that region.
  private func exporter(_ node: JSONNode, of service: ServicePlan, _ findings: inout Findings)
    -> Int?
  {
    let before = findings
    guard let client = places.client(node, &findings), let name = node.string else {
      guard ["none", "nothing", "empty", "nxdomain"].contains(node.string?.lowercased()) else {
        return nil
      }
      findings = before
      findings.add(
        .unknownRegion, "the answer without endpoints is called \"absent\"", at: node.span,
        help: "write \(findings.syntax.line("returns", "absent"))")
      return nil
    }
    let exporters = layout.groups.indices.filter { group in
      guard service.replicas != nil else { return service.backend(in: group) != nil }
      return layout.federation?.authority != ClusterID(group)
    }
    let inRegion = exporters.filter { group in
      layout.groups[group].members.contains { $0.region == places.regionIndex[name] }
    }
    if inRegion.count > 1, ![name, client.name].contains(layout.groups[client.group].name) {
      let names = JSONNode.strings(inRegion.map { layout.groups[$0].name })
      findings.add(
        .conflictingKeys, "several clusters in \(quoted(name)) export \(quoted(service.name))",
        at: node.span, help: "name the clusters: \(findings.syntax.line("returns", names))")
    }
    let group = inRegion.count == 1 ? inRegion[0] : client.group
    if !exporters.contains(group), findings.errorCount == 0 {
      findings.add(
        .withoutEffect,
        "\(quoted(name)) never exports \(quoted(service.name)), so this expectation must fail",
        at: node.span, help: "name the clusters that export it, or write \"absent\"")
    }
    return group
  }
}
