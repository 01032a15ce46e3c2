import FedsimFederation
import FedsimJSON
import FedsimPlans

extension PlanBuilder {
  /// Completes `federation.placement`, whose stored keys have already been read.
  mutating func readPlacement(
    _ view: ObjectView, into placement: inout FederationPlan.Placement, hub: Int
  ) {
    if !view.has("wave") { warnIfSet("soak", in: view, "without \"wave\"") }
    if placement.deletion != .foreground {
      warnIfSet("deletionGrace", in: view, "without \"deletion\": \"foreground\"")
    }
    if placement.division != .divided {
      warnIfSet("weights", in: view, "without \"division\": \"divided\"")
    }
    readClusterSelection(view, of: &placement, hub: hub)
  }

  /// Returns the placement after a `changePlacement` step.
  mutating func newPlacement(_ view: ObjectView) -> FederationPlan.Placement? {
    guard let federation = federationWithHub(view) else { return nil }
    var placement = read(ScenarioSchema.placementKeys, from: view, onto: federation.placement)
    readClusterSelection(view, of: &placement, hub: federation.center)
    if placement == federation.placement {
      findings.add(
        .withoutEffect, "this step does not change the placement", at: view.caret("do"),
        help: "set a new value for a key such as \"only\", \"prefer\" or \"clusters\"")
    }
    return placement
  }

  /// The member of a hub that a step is about.
  mutating func hubMember(_ view: ObjectView) -> Int? {
    guard let federation = federationWithHub(view), let group = group(view.node("group")) else {
      return nil
    }
    guard group == federation.center else { return group }
    findings.add(
      .conflictingKeys, "the hub cannot be drained or uncordoned", at: view.caret("group"),
      help: "name a member cluster instead")
    return nil
  }

  private mutating func federationWithHub(_ view: ObjectView) -> FederationPlan? {
    if let federation, federation.strategy.hasHub { return federation }
    findings.add(
      .conflictingKeys, "this step needs a federation with a hub", at: view.caret("do"),
      help: "for example: \"federation\": { \"strategy\": \"hubPull\" }")
    return nil
  }

  /// Reads the keys that select member clusters, and the overrides of their copies.
  private mutating func readClusterSelection(
    _ view: ObjectView, of placement: inout FederationPlan.Placement, hub: Int
  ) {
    for (key, path) in [("prefer", \FederationPlan.Placement.preferred), ("only", \.allowed)]
    where view.node(key) != nil {
      placement[keyPath: path] = []
      for node in view.elements(key) {
        let selected = groups(selectedBy: node)
        if selected == [hub] {
          findings.add(
            .withoutEffect, "listing the hub has no effect, because it already stores all objects",
            at: node.span)
        }
        placement[keyPath: path] += selected.filter { $0 != hub || selected.count == 1 }
      }
    }
    if placement.allowed == [hub] {
      findings.add(
        .conflictingKeys, "\"only\" must list at least one member cluster other than the hub",
        at: view.caret("only"))
    }
    readLabels(view, of: &placement, hub: hub)
    if view.node("overrides") != nil { placement.addedBytes = readOverrides(view, hub: hub) }
    checkPlacement(placement, view)
  }

  /// Labels never change, so that they come to a list of clusters.
  private mutating func readLabels(
    _ view: ObjectView, of placement: inout FederationPlan.Placement, hub: Int
  ) {
    let wanted = view.entries("labels")
    guard !wanted.isEmpty else { return }
    let allowed = view.node("only") == nil ? [] : placement.allowed
    placement.allowed = groups.indices.filter { number in
      number != hub && (allowed.isEmpty || allowed.contains(number))
        && wanted.allSatisfy { groups[number].labels[$0.key] == $0.value.string }
    }
    guard placement.allowed.isEmpty else { return }
    findings.add(
      .unknownReference, "no eligible member cluster has these labels", at: view.caret("labels"),
      help: "set \"labels\" on a cluster in \"groups\"")
  }

  /// Whether placement asks for what there can be.
  private mutating func checkPlacement(
    _ placement: FederationPlan.Placement, _ view: ObjectView
  ) {
    let room = placement.allowed.isEmpty ? groups.count - 1 : placement.allowed.count
    if let count = placement.clusters, count > room, groups.count > 1, room > 0 {
      findings.add(
        .outOfRange,
        placement.allowed.isEmpty
          ? "the placement needs \(count) member clusters, but the hub has only \(room)"
          : "the placement needs \(count) member clusters, but allows only \(room)",
        at: view.caret(view.node("clusters") == nil ? "only" : "clusters"))
    }
    if let regions = placement.regions, let count = placement.clusters, regions > count {
      findings.add(
        .conflictingKeys, "\(counted(count, "cluster")) cannot be spread across \(regions) regions",
        at: view.caret(view.node("regions") == nil ? "clusters" : "regions"))
    }
  }

  /// By group, bytes that its copies have more.
  private mutating func readOverrides(_ view: ObjectView, hub: Int) -> [Int: Int] {
    var added: [Int: Int] = [:]
    for override in view.views("overrides") {
      for node in override.elements("clusters") {
        guard let group = group(node) else { continue }
        if group == hub {
          findings.add(
            .withoutEffect,
            "an override has no effect on the hub, which stores the original object", at: node.span)
        }
        added[group, default: 0] += override.integer("extraBytes") ?? 0
      }
    }
    return added
  }

  /// Returns the numbers of a map whose keys name clusters, or regions with one cluster.
  mutating func byGroup(_ view: ObjectView, _ key: String) -> [Int: Int] {
    guard case .map(_, let type) = view.field(key).type else {
      preconditionFailure("\(key) is not a map")
    }
    var numbers: [Int: Int] = [:]
    for entry in view.entries(key) {
      guard let number = type.baseUnitsAssumingUnit(entry.value),
        let group = groupOrRegion(named: entry.key, at: entry.keySpan)
      else { continue }
      if numbers[group] != nil {
        findings.add(.duplicateName, "the same cluster is listed twice", at: entry.keySpan)
      }
      numbers[group] = Int(number)
    }
    return numbers
  }
}
