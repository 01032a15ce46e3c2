import FedsimJSON
import FedsimRegions
import FedsimResults

// `rtt` sets the round trips between all regions, and `rtt.SITE` those of one region.
extension Override {
  /// Returns whether the override means all round trips, or all those of one region.
  func setsRoundTrips(in root: JSONNode) -> Bool {
    let names = path.map(\.text).filter { $0 != Self.wildcard }
    return names.first == "rtt"
      || names == ["links", "rtt"] && root["links"]?.elements?.isEmpty != false
  }

  /// Writes a link with the override's value for each pair of regions that it means. Links take
  /// precedence over the catalog, the matrix and a region's own `rtt`.
  func setRoundTrips(in root: inout JSONNode, findings: inout Findings) {
    let regions = root.regionEntries
    let names = regions.map { $0.string ?? "" }
    let site = siteName.flatMap { regionIndex(named: $0, among: names) }
    if let siteName, site == nil {
      let near = nearestName(to: siteName, among: names)
      findings.add(
        .badOverride, "the scenario has no region \(quoted(siteName))", at: path[1].span,
        help: near.map { "did you mean \(quoted($0))?" }
          ?? "regions: \(names.prefix(8).joined(separator: ", "))")
      return
    }
    var links = (root["links"]?.elements ?? []).compactMap { link -> JSONNode? in
      let named = link["between"]?.elements ?? [link["from"], link["to"]].compactMap(\.self)
      let indexes = named.map { regionIndex(named: $0.string ?? "", among: names) }
      return site == nil || indexes.contains(site) ? link.withoutDelay : link
    }
    let ends = site == nil ? regions : root.withProviders(regions)
    for one in regions.indices {
      for other in regions.indices[(one + 1)...] where [nil, one, other].contains(site) {
        let pair = JSONNode(value: .array([ends[one], ends[other]]), span: path[0].span)
        links.append(object([("between", pair), ("rtt", value)]))
      }
    }
    guard let members = root.members else { return }
    let list = object([("links", JSONNode(value: .array(links), span: path[0].span))])
    root.value = .object(members.filter { $0.key != "links" } + (list.members ?? []))
  }

  /// The name after `rtt`, which may contain dots; nil if the override means all regions.
  private var siteName: String? {
    let rest = path.dropFirst().map(\.text).filter { $0 != Self.wildcard }
    return path[0].text != "rtt" || rest.isEmpty ? nil : rest.joined(separator: ".")
  }

  /// Returns the path `rtt.SITE` if this path ends in `SITE.rtt` and is not valid; otherwise nil.
  func pathOfSite(in root: JSONNode) -> String? {
    let names = path.map(\.text)
    guard names.last == "rtt", names.count == (names[0] == "links" ? 3 : 2) else { return nil }
    let site = names[names.count - 2]
    let regions = root.regionEntries.map { $0.string ?? "" }
    guard ScenarioSchema.root.field(site) == nil, Int(site) == nil,
      regionIndex(named: site, among: regions) != nil
    else { return nil }
    return "rtt.\(site)"
  }

  /// Returns an object of `members`, whose diagnostics point at the override.
  func object(_ members: [(key: String, value: JSONNode)]) -> JSONNode {
    let span = path[0].span
    return JSONNode(
      value: .object(members.map { JSONMember(key: $0, keySpan: span, value: $1) }), span: span)
  }

  /// Returns the index of the region that `name` means, although either may be spelled otherwise.
  func regionIndex(named name: String, among names: [String]) -> Int? {
    if let index = names.firstIndex(of: name) { return index }
    let official = names.map { name in
      guard case .region(let region) = RegionCatalogue.builtIn.meaning(of: name) else {
        return name
      }
      return region.description
    }
    return regionMeant(by: name, among: names) ?? regionMeant(by: name, among: official)
  }
}

extension JSONNode {
  /// The names of this scenario's regions, including those that only `kubernetes` mentions.
  fileprivate var regionEntries: [JSONNode] {
    (withKubernetesDefaults["regions"]?.elements ?? []).map { $0["name"] ?? $0 }
  }

  /// Returns this scenario's `regions` with the full names of those that are cloud regions. Under a
  /// short name, a region whose round trips are all given would become one of the scenario's own.
  fileprivate func withProviders(_ regions: [JSONNode]) -> [JSONNode] {
    guard self["matrix"] == nil else { return regions }
    let view = ObjectView(withKubernetesDefaults, ScenarioSchema.root)
    let given = GivenRoundTrips(view, declared: regions.compactMap(\.string), matrix: [])
    let described = (self["regions"]?.elements ?? []).filter { entry in
      ["near", "latitude", "rtt"].contains { entry[$0] != nil }
    }
    return regions.map { entry in
      guard let name = entry.string, !described.contains(where: { $0["name"]?.string == name }),
        case .region(let region) = RegionCatalogue.builtIn.meaning(of: name),
        !given.describe(name, knownAs: region)
      else { return entry }
      return JSONNode(value: .string(region.description), span: entry.span)
    }
  }

  /// This link with only its other properties; nil if it has none.
  fileprivate var withoutDelay: JSONNode? {
    let link = without("rtt").without("oneWay")
    let isEmpty = link.members?.allSatisfy { ["between", "from", "to"].contains($0.key) }
    return isEmpty == true ? nil : link
  }
}
