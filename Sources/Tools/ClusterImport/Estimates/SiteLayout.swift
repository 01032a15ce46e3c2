import FedsimControlPlane
import FedsimRegions

/// A region that the user names for a member or for a region label of nodes.
package struct RegionAssignment: Sendable {
  /// A member's name, host or hexadecimal id, or a region label; nil for the next member in order.
  let key: String?
  let region: String

  package init(key: String?, region: String) { (self.key, self.region) = (key, region) }
}

/// The regions of an imported cluster, and the members and nodes in each.
struct SiteLayout {
  struct Region {
    let name: String
    let origin: Origin
    /// The distinct zone labels of its nodes. Those with control-plane nodes come first, as a
    /// scenario puts its machines into the first zones.
    var zones: [String] = []
    /// Those labels as the scenario has them; empty unless all of them are safe to copy.
    var zoneNames: [String] = []
    var cloud: CloudRegion? { try? RegionCatalogue.builtIn.region(named: name) }
  }

  /// Members whose round trip is shorter than this many seconds are taken to be in one region.
  static let nearby: Double = 0.004

  /// The regions of the clusters before this one, and then its own new ones.
  private(set) var regions: [Region]
  /// The region of each member.
  private(set) var memberRegions: [Int] = []
  /// The node on which each member runs, if it is known.
  private(set) var memberNodes: [ClusterNode?] = []
  /// The region of each node; nil if it has no label.
  private(set) var nodeRegions: [Int?] = []
  /// The region and the zone label of each worker.
  private(set) var workers: [(region: Int, zone: String?)] = []
  /// Whether some member has a region neither from its node nor from the user.
  private(set) var hasUnplacedMembers: Bool = false
  /// The members whose region is a guess that no round trip supports.
  private(set) var guessedMembers: [Int] = []
  private let assignments: [RegionAssignment]
  /// The region of each combination of labels and provider that was seen.
  private var regionOfLabels: [[String?]: Int?] = [:]
  /// The names and addresses of the nodes, none of which may become the name of a region.
  private let hosts: Set<String>

  init(
    _ inventory: ClusterInventory, _ list: MemberList, assignments: [RegionAssignment],
    after earlier: [Region]
  ) throws(ImportError) {
    (self.assignments, regions) = (assignments, earlier)
    let nodes = inventory.nodes
    hosts = Set(nodes.flatMap(\.hosts))
    var placed = try assignedRegions(of: list.members)
    for node in nodes {
      nodeRegions.append(region(of: node))
      try ImportLimit.regions.check(regions.count)
    }
    // Zones without a region are those of one site, unless the user has put the members in several.
    let given = placed.compactMap(\.self).distinct
    if nodeRegions.allSatisfy({ $0 == nil }), nodes.compactMap(\.zoneLabel).distinct.count > 1,
      given.count < 2
    {
      let site = given.first ?? addSite(.assumed("the nodes have zones, but no region label"))
      nodeRegions = nodes.map { _ in site }
    }
    try addZones(of: nodes)
    let matches = matchNodes(nodes, with: list.members)
    memberNodes = matches.map { $0.map { nodes[$0] } }
    guessedMembers.removeAll { placed[$0] != nil }
    for (index, member) in list.members.enumerated() where placed[index] == nil {
      placed[index] = matches[index].flatMap { nodeRegions[$0] } ?? regionInHostName(of: member)
    }
    hasUnplacedMembers = placed.contains(nil)
    let labeled = zip(nodes, nodeRegions).filter(\.0.isWorker).compactMap(\.1)
    let largest = labeled.distinct.sorted().map { region in (region, labeled.count { $0 == region })
    }
    .max { $0.1 < $1.1 }?.0
    placeMembers(placed, inventory, list, fallback: largest)
    try ImportLimit.regions.check(regions.count)
    let isUsable = inventory.isUsableWorker
    workers = zip(nodes, nodeRegions).filter { isUsable($0.0) }.map { node, region in
      (region ?? largest ?? memberRegions[0], region == nil ? nil : node.zoneLabel)
    }
  }

  /// The regions in which this cluster has members or nodes.
  var ownRegions: [Int] { (memberRegions + workers.map(\.region)).distinct.sorted() }

  /// Returns the region that the nodes with the region label `label` are in.
  func region(labeled label: String, nodes: [ClusterNode]) -> Int? {
    nodes.firstIndex { $0.region == label }.flatMap { nodeRegions[$0] }
  }

  /// Sets `memberRegions` from those that are `known`. `largest` is the region with the most
  /// workers.
  private mutating func placeMembers(
    _ known: [Int?], _ inventory: ClusterInventory, _ list: MemberList, fallback largest: Int?
  ) {
    // Members that match no node are probably where the control plane is.
    let machines = zip(inventory.nodes, nodeRegions).filter { !$0.0.isWorker }.compactMap(\.1)
      .sorted()
    let sites = Set(machines).sorted()
    var (placed, fallback) = (known, largest ?? (known + nodeRegions).compactMap(\.self).min())
    for index in placed.indices where placed[index] == nil {
      let trips = placed.indices.compactMap { other in
        list.roundTrip(index, other).map { (region: placed[other], isNear: $0.value < Self.nearby) }
      }
      if let near = trips.first(where: { $0.isNear && $0.region != nil }) {
        placed[index] = near.region
      } else if sites.count > 1 || machines.count == placed.count && trips.isEmpty {
        // The region with the most machines that have no member yet.
        placed[index] = sites.min { a, b in
          let (x, y) = (placed.count { $0 == a }, placed.count { $0 == b })
          return x * machines.count { $0 == b } < y * machines.count { $0 == a }
        }
        if sites.count > 1 { guessedMembers.append(index) }
      } else if trips.contains(where: { !$0.isNear && (fallback == nil || $0.region == fallback) })
      {
        placed[index] = addSite(.estimated("the round trips between members"))
      } else {
        let isTable = inventory.hasOnlyTables && !inventory.nodes.isEmpty
        let reason =
          isTable ? "not in the table; see \(NodeList.command)" : "nothing names a region"
        fallback = fallback ?? addSite(.assumed(reason))
        placed[index] = machines.first ?? fallback
        let hasChoice =
          known.contains { $0 != nil } || Set(nodeRegions.compactMap(\.self)).count > 1
        if hasChoice, trips.isEmpty, !list.origin.isAssumed { guessedMembers.append(index) }
      }
    }
    memberRegions = placed.compactMap(\.self)
  }

  /// Returns the node of each member. Machines in different networks can have the same private
  /// address, so a name decides before an address, and each node is taken once if possible.
  private mutating func matchNodes(_ nodes: [ClusterNode], with members: [ListedMember]) -> [Int?] {
    let order =
      nodes.indices.filter { !nodes[$0].isWorker } + nodes.indices.filter { nodes[$0].isWorker }
    var matches = members.map { member in order.first { nodes[$0].isNamed(like: member) } }
    for index in members.indices where matches[index] == nil && !members[index].hosts.isEmpty {
      let all = order.filter { nodes[$0].runs(members[index]) }
      let machines = all.filter { !nodes[$0].isWorker }
      let free = (machines.isEmpty ? all : machines).filter { !matches.contains($0) }
      matches[index] = free.first ?? all.first
      if Set(free.map { nodeRegions[$0] }).count > 1 { guessedMembers.append(index) }
    }
    return matches
  }

  private mutating func addZones(of nodes: [ClusterNode]) throws(ImportError) {
    for region in regions.indices {
      let own = zip(nodes, nodeRegions).filter { $1 == region }.map(\.0)
      let new = own.compactMap(\.zoneLabel).distinct.filter { !regions[region].zones.contains($0) }
      try ImportLimit.zones.check(regions[region].zones.count + new.count)
      let machines = own.filter { !$0.isWorker }.map(\.zoneLabel)
      regions[region].zones += new.map { zone in (-machines.count { $0 == zone }, zone) }
        .sorted { $0 < $1 }.map(\.1)
      // A label with dots could be a domain or an address, and is not copied.
      let zones = regions[region].zones
      let isSafe = zones.allSatisfy {
        $0.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9_-]{0,62}/) != nil && !hosts.contains($0)
      }
      regions[region].zoneNames = isSafe ? zones : []
    }
  }

  /// Returns the regions that the user has given to the members.
  private mutating func assignedRegions(of members: [ListedMember]) throws(ImportError) -> [Int?] {
    var placed = [Int?](repeating: nil, count: members.count)
    let bare = assignments.filter { $0.key == nil }
    guard bare.isEmpty || bare.count == 1 || bare.count == members.count else {
      throw ImportError(
        message: "--regions names \(bare.count) regions, but the cluster has \(members.count) "
          + "member\(members.count == 1 ? "" : "s"). Name one region for each member, or one for "
          + "all."
      )
    }
    for index in members.indices where !bare.isEmpty {
      placed[index] = self.index(of: bare[index % bare.count].region, .read("--regions"))
    }
    for assignment in assignments {
      guard let key = assignment.key else { continue }
      let matches = members.indices.filter { members[$0].isKnown(as: key) }
      for index in matches { placed[index] = self.index(of: assignment.region, .read("--regions")) }
    }
    return placed
  }

  /// Returns the region of `node`; nil if neither its labels nor its name tell it.
  private mutating func region(of node: ClusterNode) -> Int? {
    // AWS names a machine ip-10-0-0-1.eu-west-1.compute.internal, or .ec2.internal in us-east-1.
    let domain = node.name.split(separator: ".").dropFirst()
    let named =
      domain == ["ec2", "internal"]
      ? "us-east-1" : domain.dropFirst() == ["compute", "internal"] ? domain.first : nil
    let key = [
      node.region, node.region == nil ? node.zone : nil, node.provider, named.map(String.init),
    ]
    if let known = regionOfLabels[key] { return known }
    // A zone's name is that of its region with a suffix, as in us-east-1a and us-east1-b.
    let stems = node.region == nil ? [1, 2].compactMap { node.zone?.dropLast($0) } : []
    let label = node.region ?? stems.map(String.init).first { node.cloudRegion(named: $0) != nil }
    let region =
      label.map { addRegion(labeled: $0, of: node) }
      ?? named.flatMap { node.cloudRegion(named: String($0)) }
      .map { index(of: $0.description, .estimated("the names of nodes")) }
    regionOfLabels[key] = .some(region)
    return region
  }

  private mutating func addRegion(labeled label: String, of node: ClusterNode) -> Int {
    if let given = assignments.first(where: { $0.key == label }) {
      return index(of: given.region, .read("--regions"))
    }
    if let cloud = node.cloudRegion(named: label) {
      return index(of: cloud.description, .read("node labels"))
    }
    let origin = Origin.read("node labels; not in fedsim's catalog")
    // A label with dots could be a domain or an address, and is not copied.
    guard label.wholeMatch(of: /[A-Za-z][A-Za-z0-9_-]{0,40}/) != nil, !hosts.contains(label)
    else { return addSite(origin) }
    let isTaken =
      RegionCatalogue.builtIn.meaning(of: label) != .unknown
      || ["default", "everywhere", "leader", "nearest"].contains(label) || label.hasPrefix("x-")
    return index(of: isTaken ? "site-" + label : label, origin)
  }

  /// Returns the AWS or Google Cloud region that a host name contains, as in
  /// ip-10-0-0-1.eu-west-1.compute.internal.
  private mutating func regionInHostName(of member: ListedMember) -> Int? {
    let names = member.hosts + [member.name ?? ""]
    let found = RegionCatalogue.builtIn.regions.filter { region in
      [.aws, .gcp].contains(region.provider) && names.contains { $0.contains(region.name) }
    }
    return found.max { $0.name.count < $1.name.count }
      .map { index(of: $0.description, .estimated("the host name of a member")) }
  }

  private mutating func addSite(_ origin: Origin) -> Int {
    var number = 1
    while regions.contains(where: { $0.name == "site-\(number)" }) { number += 1 }
    return index(of: "site-\(number)", origin)
  }

  private mutating func index(of name: String, _ origin: Origin) -> Int {
    if let index = regions.firstIndex(where: { $0.name == name }) { return index }
    regions.append(Region(name: name, origin: origin))
    return regions.count - 1
  }
}

extension ClusterNode {
  /// The zone, where Azure's fault domains 0, 1 and 2 of a single data center count as one.
  var zoneLabel: String? {
    zone.map { (provider == "azure" || distribution == .aks) && Int($0) != nil ? "" : $0 }
  }

  /// Returns whether `member` has this node's address or name.
  func runs(_ member: ListedMember) -> Bool {
    hosts.contains(where: member.hosts.contains) || isNamed(like: member)
  }

  /// RKE2 adds a suffix to the node's name, and RKE a prefix.
  fileprivate func isNamed(like member: ListedMember) -> Bool {
    member.name.map { $0 == name || $0.dropLast(9) == name || $0 == "etcd-" + name } == true
  }
}

extension ListedMember {
  func isKnown(as key: String) -> Bool {
    name == key || hosts.contains(key)
      || key.count >= 6 && id?.hexadecimal.hasPrefix(key.lowercased().prefix(10)) == true
  }
}
