import FedsimJSON
import FedsimPlans
import FedsimSimKernel
import FedsimText

extension PlanBuilder {
  mutating func faultKind(_ view: ObjectView) -> ScenarioFault.Kind? {
    if view.has("process"), let component: KubernetesFault.Component = view.choice("process"),
      component != .etcd
    {
      return componentFault(view, component).map { .kubernetes($0) }
    }
    switch view.text("kind") {
    case "podCrash": return podFault(view).map { .kubernetes($0) }
    case "nodeLoss" where view.has("service"), "nodePartition" where view.has("service"):
      return podFault(view).map { .kubernetes($0) }
    case "zoneLoss", "nodeLoss", "nodePartition": return placeFault(view).map { .kubernetes($0) }
    case "crash": return target(view).map { .crash($0) }
    case "pause": return target(view).map { .pause($0) }
    case "slowDisk":
      guard let target = target(view), let extra = view.duration("extra") else { return nil }
      return .slowDisk(target, extra: extra)
    case "regionLoss": return region(view.node("region")).map { .regionLoss(region: $0) }
    case "partition": return partition(view)
    case "linkDelay":
      let oneWay = oneWay(of: view)
      guard let ends = linkEnds(view) else { return nil }
      requireAnyKey(of: ["rtt", "oneWay"], in: view, subject: "a linkDelay fault")
      guard let oneWay else { return nil }
      let span = view.caret(view.node("rtt") == nil ? "oneWay" : "rtt")
      warnOfSpeed([GivenRoundTrip(from: ends.from, to: ends.to, time: oneWay * 2, span: span)])
      return .linkDelay(
        from: ends.from, to: ends.to, oneWay: SimDuration(nanoseconds: oneWay),
        bothWays: ends.bothWays)
    case "linkLoss" where namesMember(view): return memberLoss(view)
    case "linkLoss":
      guard let ends = linkEnds(view), let loss = view.baseUnits("loss") else { return nil }
      return .linkLoss(
        from: ends.from, to: ends.to, partsPerMillion: loss, bothWays: ends.bothWays)
    case "transferLeader": return transfer(view)
    case "endpoints": return endpoints(view)
    case "unauthorized": return overreach(view)
    default: return nil
    }
  }

  // MARK: - Targets

  mutating func target(_ view: ObjectView) -> ScenarioFault.MemberTarget? {
    guard let node = view.node("target"), let text = node.string else { return nil }
    let chosen = view.node("group")
    if text == "leader" {
      if chosen != nil { return group(chosen).map { .leader(group: $0) } }
      if groups.count == 1 { return .leader(group: 0) }
      findings.add(
        .missingKey, "\"leader\" is ambiguous because the scenario has several clusters",
        at: node.span,
        help: "write \"CLUSTER/leader\", or add \"group\"")
      return nil
    }
    if let region = regionIndex[text] { return members(in: region, of: chosen, at: node.span) }
    if text.hasSuffix("/leader") {
      guard let group = group(named: String(text.dropLast("/leader".count)), at: node.span),
        isSameCluster(group, as: chosen, at: node.span)
      else { return nil }
      return .leader(group: group)
    }
    return namedMember(text, in: chosen, at: node.span, orElse: ["leader"])
      .map { .member(group: $0.group, member: $0.member) }
  }

  /// Returns the target for the members in `region` of the cluster `chosen`, or of all clusters.
  private mutating func members(in region: Int, of chosen: JSONNode?, at span: SourceSpan)
    -> ScenarioFault.MemberTarget?
  {
    guard let chosen else { return .region(region) }
    guard let number = group(chosen) else { return nil }
    guard groups[number].plan.members.contains(where: { $0.region == region }) else {
      findings.add(
        .unknownMember,
        "cluster \(quoted(groups[number].plan.name)) has no member in "
          + quoted(regions[region].name), at: span,
        related: [(groups[number].membersSpan, "its members")])
      return nil
    }
    return .region(region, group: groups.count == 1 ? nil : number)
  }

  /// Returns whether the key `group`, if it is set to `chosen`, names the cluster of the target at
  /// `span`. Reports an error if it does not.
  private mutating func isSameCluster(_ number: Int, as chosen: JSONNode?, at span: SourceSpan)
    -> Bool
  {
    guard let chosen else { return true }
    guard let other = group(chosen) else { return false }
    if other == number { return true }
    findings.add(
      .conflictingKeys, "\"target\" and \"group\" name different clusters", at: chosen.caret,
      related: [(span, "this is in \(quoted(groups[number].plan.name))")], help: "remove \"group\"")
    return false
  }

  /// A member by its path, by its name in the only or the chosen group; anything else is reported
  /// against all that could stand there.
  mutating func namedMember(
    _ text: String, in chosen: JSONNode?, at span: SourceSpan, orElse others: [String]
  ) -> (group: Int, member: Int)? {
    if text.contains("/") {
      guard let found = member(text, at: span) else { return nil }
      return isSameCluster(found.group, as: chosen, at: span) ? found : nil
    }
    if chosen != nil {
      guard let number = group(chosen) else { return nil }
      return member("\(groups[number].plan.name)/\(text)", at: span)
    }
    let owners = groups.indices.filter { number in
      groups[number].plan.members.contains { $0.name == text }
    }
    if owners.count == 1 { return member("\(groups[owners[0]].plan.name)/\(text)", at: span) }
    if owners.count > 1 {
      findings.add(
        .unknownMember, "several clusters have a member named \(quoted(text))", at: span,
        help: "write \(quoted(groups[owners[0]].plan.name + "/" + text)), for example")
      return nil
    }
    let members = groups.flatMap { group in
      groups.count == 1
        ? group.plan.members.map(\.name)
        : group.plan.members.map { "\(group.plan.name)/\($0.name)" }
    }
    let candidates = others + regions.map(\.name) + members
    _ = NameTable(
      noun: "member or region", code: .unknownMember, index: [:], names: candidates,
      declaration: nil
    ).find(text, at: span, &findings)
    return nil
  }

  mutating func transfer(_ view: ObjectView) -> ScenarioFault.Kind? {
    guard let node = view.node("target"), let text = node.string else { return nil }
    let chosen = view.node("group")
    func voters(of group: GroupPlan) -> String {
      let names = group.members.filter { !$0.isLearner }.map { quoted("\(group.name)/\($0.name)") }
      return "choose from \(names.abbreviated(to: 9))"
    }
    var found: (group: Int, member: Int)?
    if let region = regionIndex[text] {
      guard let number = chosen == nil ? (groups.count == 1 ? 0 : nil) : group(chosen) else {
        if chosen == nil {
          findings.add(
            .missingKey, "the scenario has several clusters, so the transfer must name one",
            at: node.span, help: "add \"group\"")
        }
        return nil
      }
      let first = groups[number].plan.members.firstIndex { $0.region == region && !$0.isLearner }
      guard let first else {
        findings.add(
          .unknownMember,
          "cluster \(quoted(groups[number].plan.name)) has no voter in \(quoted(text))",
          at: node.span, help: voters(of: groups[number].plan))
        return nil
      }
      found = (number, first)
    } else if namesSeveralMembers(text), let named = groups.first(where: { $0.plan.name == text }) {
      findings.add(
        .unknownMember, "the new leader must be a member or a region, not a cluster",
        at: node.span, help: voters(of: named.plan))
    } else {
      found = namedMember(text, in: chosen, at: node.span, orElse: [])
    }
    guard let found else { return nil }
    if groups[found.group].plan.members[found.member].isLearner {
      findings.add(
        .unknownMember, "a learner cannot become leader", at: node.span,
        help: voters(of: groups[found.group].plan))
      return nil
    }
    return .transferLeader(group: found.group, member: found.member)
  }

  private mutating func endpoints(_ view: ObjectView) -> ScenarioFault.Kind? {
    let found = service(view.node("service"))
    if !plan.kubernetesServices.isEmpty {
      findings.add(
        .conflictingKeys, "the fault \"endpoints\" needs a service in a federation of \"groups\"",
        at: view.caret("kind"), help: "use the fault \"podCrash\" or the step \"scaleDeployment\"")
      return nil
    }
    guard let number = found, let node = view.node("group"), let name = node.string,
      let group = groupOrRegion(named: name, at: node.span), let ready = view.integer("ready"),
      let service = federation?.services[number]
    else { return nil }
    guard service.replicas != nil || service.backends.contains(where: { $0.group == group }) else {
      findings.add(
        .unknownReference,
        "service \(quoted(service.name)) is not exported from \(quoted(name))", at: node.span)
      return nil
    }
    return .endpoints(service: number, group: group, ready: ready)
  }

  private mutating func overreach(_ view: ObjectView) -> ScenarioFault.Kind? {
    guard let group = group(view.node("group")) else { return nil }
    if federation?.shares.contains(where: { !$0.groups.contains(group) }) != true {
      findings.add(
        .withoutEffect,
        "the fault has no effect, because no sharing rule excludes "
          + "\(quoted(groups[group].plan.name))",
        at: view.caret("group"), help: "restrict some objects with \"share\" in \"federation\"")
    }
    return .overreach(group: group)
  }

  // MARK: - Loss between members

  private func ends(_ view: ObjectView) -> [JSONNode] {
    view.node("between")?.elements ?? [view.node("from"), view.node("to")].compactMap { $0 }
  }

  private func namesMember(_ view: ObjectView) -> Bool {
    ends(view).compactMap(\.string).contains { name in
      regionIndex[name] == nil
        && groups.contains { group in
          group.plan.members.contains { name == $0.name || name == "\(group.plan.name)/\($0.name)" }
        }
    }
  }

  private mutating func memberLoss(_ view: ObjectView) -> ScenarioFault.Kind? {
    let ends = ends(view)
    guard ends.count == 2, let loss = view.baseUnits("loss") else {
      if ends.count != 2 {
        findings.add(
          .missingKey, "a linkLoss fault needs \"between\", or \"from\" and \"to\"",
          at: view.node.span.opening)
      }
      return nil
    }
    let (from, to) = (places(ends[0]), places(ends[1]))
    guard !from.isEmpty, !to.isEmpty else { return nil }
    return .memberLoss(
      from: from, to: to, partsPerMillion: loss, bothWays: view.node("between") != nil)
  }

  // MARK: - Partitions

  private mutating func partition(_ view: ObjectView) -> ScenarioFault.Kind? {
    let bothWays = view.flag("oneWay") != true
    let (from, to) = (view.node("from"), view.node("to"))
    if let isolated = view.node("isolate") {
      if let other = from ?? to {
        findings.add(
          .conflictingKeys, "use either \"isolate\", or \"from\" and \"to\"", at: other.caret,
          related: [(isolated.caret, "\"isolate\" is given here")])
        return nil
      }
      let inside = places(isolated)
      if inside.isEmpty { return nil }
      let outside = complement(of: inside)
      if outside.isEmpty {
        findings.add(
          .conflictingKeys, "\"isolate\" lists everything, so the partition has no other side",
          at: isolated.caret)
      }
      return .partition(from: inside, to: outside, bothWays: bothWays)
    }
    guard let from, let to else {
      if ["isolate", "from", "to"].allSatisfy({ view.node[$0] == nil }) || (from ?? to) != nil {
        findings.add(
          .missingKey, "a partition needs \"isolate\", or \"from\" and \"to\"",
          at: view.node.span.opening)
      }
      return nil
    }
    let sides = (places(from), places(to))
    if let both = sides.0.first(where: sides.1.contains) {
      findings.add(
        .conflictingKeys, "\(text(of: both)) is on both sides of the partition", at: to.caret,
        related: [(from.caret, "the first side")])
    }
    guard !sides.0.isEmpty, !sides.1.isEmpty else { return nil }
    return .partition(from: sides.0, to: sides.1, bothWays: bothWays)
  }

  private mutating func places(_ node: JSONNode) -> [ScenarioFault.Endpoint] {
    var found: [ScenarioFault.Endpoint] = []
    for name in node.elements ?? [node] {
      guard let text = name.string else { continue }
      if let index = regionIndex[text] {
        found.append(.region(index))
      } else if let (group, member) = namedMember(text, in: nil, at: name.span, orElse: []) {
        found.append(.member(group: group, member: member))
      }
    }
    return found
  }

  /// Everything else. One member alone is cut off from its own region too; of several, a region
  /// that they share keeps its clients on both sides, so that they stay together.
  private func complement(of inside: [ScenarioFault.Endpoint]) -> [ScenarioFault.Endpoint] {
    if inside.count == 1, case .member = inside[0] {
      return regions.indices.map { .region($0) }
    }
    var outside: [ScenarioFault.Endpoint] = []
    for region in regions.indices where !inside.contains(.region(region)) {
      var isShared = false
      var others: [ScenarioFault.Endpoint] = []
      for (group, draft) in groups.enumerated() {
        for (member, plan) in draft.plan.members.enumerated() where plan.region == region {
          let endpoint = ScenarioFault.Endpoint.member(group: group, member: member)
          if inside.contains(endpoint) { isShared = true } else { others.append(endpoint) }
        }
      }
      outside += isShared ? others : [.region(region)]
    }
    return outside
  }
}
