import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimSimKernel

extension JSONNode {
  /// The objects under `kubernetes`, which may be one object or a list.
  var kubernetesClusters: [JSONNode] {
    (self["kubernetes"].map { $0.elements ?? [$0] } ?? []).filter { $0.members != nil }
  }

  /// This scenario with the regions, etcd clusters and duration that its `kubernetes` key implies.
  /// The added values keep the source positions of what they derive from.
  package var withKubernetesDefaults: JSONNode {
    let clusters = kubernetesClusters
    guard let span = self["kubernetes"]?.span, !clusters.isEmpty else { return self }
    var regions = self["regions"]?.elements ?? []
    var groups = self["groups"]?.elements ?? []
    let declared = regions.compactMap { ($0["name"] ?? $0).string }
    var (spellings, meanings) = (Set(declared), declared.map(RegionCatalogue.builtIn.meaning(of:)))
    func declare(_ name: String, at span: SourceSpan) {
      guard spellings.insert(name).inserted else { return }
      let meaning = RegionCatalogue.builtIn.meaning(of: name)
      if case .region = meaning, meanings.contains(meaning) { return }
      meanings.append(meaning)
      regions.append(JSONNode(value: .string(name), span: span))
    }
    for (index, cluster) in clusters.enumerated() {
      let machines = cluster.controlPlaneMachines
      let workers = (cluster["nodes"]?.members ?? []).sorted { $0.key < $1.key }
      let users = (cluster["users"]?.elements ?? []).compactMap { region in
        region.string.map { JSONMember(key: $0, keySpan: region.span, value: region) }
      }
      let etcdOnly = (cluster["etcdOnly"]?.members ?? []).sorted { $0.key < $1.key }
      for entry in machines + etcdOnly + workers + users where !entry.key.hasPrefix("x-") {
        declare(entry.key, at: entry.keySpan)
      }
      guard let place = cluster["controlPlane"] else { continue }
      var group = JSONNode(value: .object(cluster["etcd"]?.members ?? []), span: cluster.span)
      let name = JSONNode(value: .string(defaultKubernetesName(index)), span: cluster.span.opening)
      group.set("name", cluster["name"] ?? name)
      let members = Self.adding(etcdOnly, to: machines)
      group.set("members", JSONNode(value: .object(members), span: place.span))
      var defaults = Array(cluster.distribution?.etcdSettings ?? [:])
      if let first = machines.first, group["heartbeat"] == nil, group["electionTimeout"] == nil,
        case .region(let region) = RegionCatalogue.builtIn.meaning(of: first.key),
        [.azure, .ibm].contains(region.provider)
      {
        defaults += Array(cluster.distribution?.etcdSettingsOnSlowDisks ?? [:])
      }
      for (key, value) in defaults
      where group[key] == nil && (group["preset"] == nil || key == "quota") {
        group.set(
          key, JSONNode(value: .string(value), span: (cluster["distribution"] ?? place).span))
      }
      if group["leader"] == nil, let first = machines.first(where: { !$0.key.hasPrefix("x-") }) {
        group.set("leader", JSONNode(value: .string(first.key), span: first.keySpan))
      }
      groups.append(group)
    }
    if let repository = self["gitops"]?["repository"], let name = repository.string {
      declare(name, at: repository.span)
    }
    var scenario = self
    if self["services"] == nil, var federation = self["federation"],
      let services = federation["services"]
    {
      federation.value = .object((federation.members ?? []).filter { $0.key != "services" })
      scenario.set("federation", federation)
      scenario.set("services", services)
    }
    for load in self["load"]?.elements ?? [] where scenario["services"] != nil {
      for region in load["from"].map({ $0.elements ?? [$0] }) ?? [] {
        guard let name = region.string, name.lowercased() != "everywhere" else { continue }
        declare(name, at: region.span)
      }
    }
    for service in scenario["services"]?.elements ?? []
    where service["replication"]?.string == "managed" {
      for region in service["regions"]?.elements ?? [] {
        if let name = region.string { declare(name, at: region.span) }
      }
    }
    scenario.set("regions", JSONNode(value: .array(regions), span: self["regions"]?.span ?? span))
    scenario.set("groups", JSONNode(value: .array(groups), span: self["groups"]?.span ?? span))
    if self["duration"] == nil {
      scenario.set("duration", JSONNode(value: .string("\(impliedSeconds)s"), span: span.opening))
    }
    return scenario
  }

  /// The distribution that this cluster names; nil if it names none that is known.
  var distribution: Distribution? { self["distribution"]?.string.flatMap(Distribution.init) }

  /// Returns the counts by region of `machines` with those of `others` added.
  private static func adding(_ others: [JSONMember], to machines: [JSONMember]) -> [JSONMember] {
    others.reduce(into: machines) { sums, other in
      let meaning = RegionCatalogue.builtIn.meaning(of: other.key)
      let index = sums.firstIndex {
        guard case .region = meaning else { return $0.key == other.key }
        return RegionCatalogue.builtIn.meaning(of: $0.key) == meaning
      }
      guard let index else { return sums.append(other) }
      let total = [sums[index], other].reduce(0) {
        $0 + (SchemaType.memberCount.baseUnitsAssumingUnit($1.value) ?? 1)
      }
      // A total beyond the limit of one count is listed twice, so that it is reported as too many.
      guard SchemaType.memberCount.baseUnitsAssumingUnit(.number(total)) != nil else {
        return sums.append(other)
      }
      sums[index].value.value = .number("\(total)")
    }
  }

  /// Returns the name of this scenario's Kubernetes cluster at `index`, if it has none of its own.
  func defaultKubernetesName(_ index: Int) -> String {
    self["kubernetes"]?.elements == nil ? "cluster" : "cluster-\(index + 1)"
  }

  /// The prefix of a `controlPlane` that a provider runs.
  static let managedPrefix: String = "managed:"

  /// The number of control-plane machines of this cluster in each region. The order of keys must
  /// not matter, so the regions are sorted by machines, then by nodes, and then by name.
  private var controlPlaneMachines: [JSONMember] {
    guard let place = self["controlPlane"], let text = place.string else {
      func rank(_ entry: JSONMember) -> (Int64, Int64, String) {
        let counts = [entry.value, self["nodes"]?[entry.key]].map { node in
          (node.map { $0.elements ?? [$0] } ?? []).reduce(Int64(0)) {
            $0 &+ ($1.number?.integer ?? 0)
          }
        }
        return (~counts[0], ~counts[1], entry.key)
      }
      return (self["controlPlane"]?.members ?? []).sorted { rank($0) < rank($1) }
    }
    let three = JSONNode(value: .number("3"), span: place.span)
    return [
      JSONMember(
        key: String(text.trimmingPrefix(Self.managedPrefix)), keySpan: place.span, value: three)
    ]
  }

  /// The length of a run in which every fault and step ends, followed by two minutes of recovery. A
  /// rollout gets six pod starts, and a fault that repeats without a limit three rounds. A recovery
  /// of etcd or a loss without an end gets ten minutes beyond the grace period and the toleration.
  /// A rollout also gets the time for a poll of Git and for its waves.
  private var impliedSeconds: Int64 {
    func seconds(_ node: JSONNode?) -> Int64? {
      node.flatMap(SchemaType.duration(.instant).baseUnitsAssumingUnit).map { $0 / 1_000_000_000 }
    }
    func longest(_ key: String, _ fallback: Int64) -> Int64 {
      kubernetesClusters.map { seconds($0[key]) ?? fallback }.max() ?? fallback
    }
    let rollout = 6 * max(0, longest("podStart", 0) - 10)
    let (gitOps, placement) = (self["gitops"], self["federation"]?["placement"])
    let poll = seconds(gitOps?["interval"]) ?? (gitOps?["tool"]?.string == "flux" ? 60 : 180)
    let waves = (gitOps ?? placement)?["wave"] == nil ? 0 : Int64(kubernetesClusters.count - 1)
    let delivery =
      (gitOps == nil ? 0 : poll) + waves * (30 + rollout + (seconds(placement?["soak"]) ?? 0))
    let loss = longest("nodeGrace", 0) + longest("toleration", 300) + 600
    var (end, triggered): (Int64, Int64) = (rollout + delivery, 0)
    for event in (self["faults"]?.elements ?? []) + (self["steps"]?.elements ?? []) {
      let times = event["times"].flatMap(SchemaType.integer(2...10_000).baseUnitsAssumingUnit) ?? 3
      let isRecovery = ["restoreSnapshot", "forceNewCluster"].contains(event["do"]?.string)
      let isLoss =
        event["kind"] != nil || isRecovery
        || ["destroy", "loseForever"].contains(event["do"]?.string)
      let replicas =
        event["replicas"].flatMap(SchemaType.integer(0...10_000).baseUnitsAssumingUnit) ?? 0
      let length =
        (seconds(event["for"] ?? event["restartAfter"])
          ?? (isLoss ? loss : 60 + rollout + delivery + replicas / 10))
        + (seconds(event["every"]) ?? 0) * (times - 1)
        + (isRecovery ? seconds(event["takes"]) ?? 0 : 0)
      if let start = seconds(event["at"]) {
        end = max(end, start + length)
      } else {
        triggered += (seconds(event["when"]?["delay"]) ?? 0) + length
      }
    }
    return min(end + triggered + 120, DurationRange.run.upperBound / 1_000_000_000)
  }

  private mutating func set(_ key: String, _ node: JSONNode) {
    let others = (members ?? []).filter { $0.key != key }
    value = .object(others + [JSONMember(key: key, keySpan: node.span, value: node)])
  }
}
