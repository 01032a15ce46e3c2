import FedsimControlPlane
import FedsimText

/// One cluster as the importer understands it.
struct ImportedCluster {
  let inventory: ClusterInventory
  let members: MemberList
  let layout: SiteLayout
  let load: LoadEstimate
  let etcd: EtcdSettings
  let components: ComponentSettings
  let leaderChanges: LeaderChanges?

  /// The number of workers that a cluster without a node list gets.
  static let assumedWorkers: Int = 6

  /// `earlier` holds the regions of the clusters before this one.
  init(
    _ inventory: ClusterInventory, assignments: [RegionAssignment], interval: Int64?,
    after earlier: [SiteLayout.Region]
  ) throws(ImportError) {
    self.inventory = inventory
    members = try MemberList(inventory)
    layout = try SiteLayout(inventory, members, assignments: assignments, after: earlier)
    load = LoadEstimate(members, interval: interval.map { Double($0) / 1e9 })
    etcd = EtcdSettings(inventory, members, layout)
    leaderChanges = LeaderChanges(members.latestScrapes, electionTimeout: etcd.electionTimeout)
    let zones = Dictionary(grouping: inventory.nodes) { [$0.region, $0.zone] }
    components = ComponentSettings(
      etcd.flags, inventory, members: members.members.count,
      largestZone: zones.values.map(\.count).sorted().last ?? Self.assumedWorkers)
  }

  /// Returns whether `key` of `--regions` names one of the members or region labels.
  func knows(_ key: String) -> Bool {
    members.members.contains { $0.isKnown(as: key) }
      || inventory.nodes.contains { $0.region == key }
  }

  /// Whether the leader changes more often than maintenance explains.
  var hasStalls: Bool { leaderChanges.map { $0.cause != .maintenance } ?? false }

  /// Whether the nodes have labels for their places. The nodes of a cloud always do, even if a
  /// table does not show them.
  var hasZoneLabels: Bool {
    inventory.nodes.isEmpty || inventory.nodes.contains { $0.region != nil || $0.zone != nil }
      || inventory.hasOnlyTables && inventory.isManaged
  }

  /// Whether each member runs beside an API server, and not on a node with only the role etcd. If
  /// none does, all of them stand for the control plane.
  var isControlPlane: [Bool] {
    let flags = layout.memberNodes.map { $0?.isControlPlane ?? true }
    return zip(flags, members.members).contains { $0 && !$1.isLearner }
      ? flags : flags.map { _ in true }
  }

  /// Whether the control-plane machines run pods; nil for a managed control plane.
  var podsOnControlPlane: (value: Bool, origin: Origin)? {
    if inventory.isManaged { return nil }
    let known = inventory.nodes.filter { !$0.isWorker }.compactMap(\.runsPods)
    if !known.isEmpty {
      let source = inventory.hasOnlyTables ? "their role worker" : "the taints of their nodes"
      return (2 * known.count { $0 } > known.count, .read(source))
    }
    if let value = inventory.configuration.runsPods { return (value, .read("the configuration")) }
    let isAlone = !inventory.nodes.isEmpty && layout.workers.isEmpty
    return (
      isAlone || [.k3s, .rke2].contains(inventory.distribution?.value),
      .assumed("their taints are unknown; see \(NodeList.command)")
    )
  }

  /// The regions of the control-plane machines that run pods, once for each machine.
  private var podMachines: [Int] {
    guard podsOnControlPlane?.value == true else { return [] }
    return members.members.indices.filter { !members.members[$0].isLearner }
      .map { layout.memberRegions[$0] }
  }

  /// The number of nodes that run pods.
  var podNodes: Int {
    (inventory.nodes.isEmpty ? Self.assumedWorkers : layout.workers.count) + podMachines.count
  }

  /// Returns the name of the region whose nodes have the label `label`; nil if none runs pods.
  func podRegion(labeled label: String) -> String? {
    layout.region(labeled: label, nodes: inventory.nodes).flatMap { region in
      layout.workers.contains { $0.region == region } || podMachines.contains(region)
        ? layout.regions[region].name : nil
    }
  }

  /// What was found, as a phrase.
  var summary: String {
    let all = layout.ownRegions.map { layout.regions[$0].name }.listed
    let homes = layout.memberRegions.distinct.sorted().map { layout.regions[$0].name }.listed
    let kind = inventory.distribution.map { " of \($0.value.rawValue)" } ?? ""
    let nodes = "\(counted(inventory.nodes.count, "node"))\(kind) in \(all), with "
    let count = counted(
      members.members.count, members.origin.isAssumed ? "assumed etcd member" : "etcd member")
    let etcd = inventory.isManaged ? "a managed control plane" : count
    return inventory.nodes.isEmpty
      ? "\(etcd)\(kind) in \(homes)" : nodes + etcd + (homes == all ? "" : " in \(homes)")
  }

  /// Everything about this cluster that the user should check.
  var warnings: [String] {
    let (nodes, all) = (inventory.nodes, members.members)
    let machines = nodes.filter { !$0.isWorker }
    let (regionless, zoneless) = (
      layout.nodeRegions.count { $0 == nil }, nodes.count { $0.region != nil && $0.zone == nil }
    )
    let servers = machines.count(where: \.isControlPlane)
    let simulated = zip(isControlPlane, all).count { $0 && !$1.isLearner }
    let doubts: [(Bool, String)] = [
      (
        !nodes.isEmpty && !inventory.isManaged && machines.isEmpty && members.origin.isAssumed,
        "no node is known to be part of the control plane, so three machines are assumed; only "
          + "the whole output of '\(NodeList.command)' can show that it is managed"
      ),
      (
        !layout.guessedMembers.isEmpty,
        "the region of \(layout.guessedMembers.count) of \(all.count) members is a guess, because "
          + "they match no single node with a region; name it with --regions"
      ),
      (
        inventory.isKubernetes && all.contains(where: \.isLearner),
        "learners are left out, because a Kubernetes scenario has only voters"
      ),
      (
        servers > 0 && servers != simulated,
        "the nodes have \(counted(servers, "control-plane machine")), but the scenario has "
          + "\(simulated), because it puts one beside each etcd member"
      ),
      (
        nodes.filter(inventory.isUsableWorker).contains { node in
          inventory.application.workloads.contains {
            !$0.isOfSystem && !$0.tolerates(node.taints)
          }
        },
        "only some workloads tolerate the taints of some workers, but all pods may run there in "
          + "the scenario"
      ),
      (!nodes.isEmpty && podNodes == 0, "no node accepts pods, so the scenario has none"),
      (
        hasCrowdedZone,
        "several control-plane nodes share a zone, but the scenario spreads them evenly, so the "
          + "loss of that zone is worse than simulated"
      ),
      (
        Set(machines.compactMap(\.runsPods)).count > 1,
        "only some control-plane nodes accept pods, and the scenario follows the majority"
      ),
      (
        regionless > 0 && regionless < nodes.count,
        "\(regionless.grouped) of \(counted(nodes.count, "node")) lack a region label; such "
          + "workers count in the region with the most workers"
      ),
      (
        zoneless > 0 && nodes.contains { $0.zone != nil },
        "\(zoneless.grouped) of \(counted(nodes.count, "node")) lack a zone label, and are spread "
          + "evenly"
      ),
      (
        regionless == nodes.count && nodes.compactMap(\.zone).distinct.count > 1,
        "the nodes have zones but no region label, and the members are in several regions, so the "
          + "nodes are spread evenly over three zones"
      ),
      (
        inventory.distribution?.value == .k3s && servers > 0 && inventory.membership.isEmpty
          && !machines.contains(where: \.hasEtcdRole),
        "no k3s server has the role etcd, so the datastore may be SQL; it is simulated as etcd"
      ),
    ]
    return inventory.warnings + members.warnings + components.flags.warnings + components.warnings
      + doubts.filter(\.0).map(\.1)
  }

  /// Whether more control-plane nodes share a zone than an even spread would give.
  private var hasCrowdedZone: Bool {
    let machines = zip(inventory.nodes, layout.nodeRegions).filter(\.0.isControlPlane)
    return layout.regions.indices.contains { region in
      let counts = layout.regions[region].zones.map { zone in
        machines.count { $1 == region && $0.zoneLabel == zone }
      }
      return counts.max() ?? 0 > (counts.min() ?? 0) + 1
    }
  }
}
