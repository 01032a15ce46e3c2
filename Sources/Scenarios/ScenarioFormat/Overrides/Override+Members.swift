import FedsimJSON
import FedsimResults
import FedsimSimKernel

// A number in place of `groups.members` or `kubernetes.controlPlane` is the size of the cluster.
extension Override {
  /// The keys that say where the members of a cluster run.
  static let memberKeys: [String] = ["members", "controlPlane"]
  private static let memberCounts: ClosedRange<Int64> = 1...51

  /// Whether the override gives a number for one of the `memberKeys`.
  var setsClusterSize: Bool {
    value.number != nil && Self.memberKeys.contains(path[path.count - 1].text)
  }

  /// Returns the override's number of members, spread over the regions of `cluster`'s members as
  /// evenly as possible. Returns nil after a diagnostic.
  func spreadMembers(of cluster: JSONNode, findings: inout Findings) -> JSONNode? {
    guard let count = value.number?.integer, Self.memberCounts.contains(count) else {
      findings.add(
        .outOfRange, "a cluster needs a whole number of members from 1 to 51", at: value.span)
      return nil
    }
    let key = path[path.count - 1]
    let current = cluster[key.text].map(Self.members) ?? []
    guard !current.isEmpty else {
      findings.add(
        .badOverride, "the cluster has no \(quoted(key.text)) whose regions could be kept",
        at: key.span,
        help: cluster["perRegion"] == nil ? "" : "for its local clusters, set \"groups.perRegion\"")
      return nil
    }
    let regions = current.map(\.region).distinct
    let leader = (cluster["leader"] ?? cluster["etcd"]?["leader"])?.string
    let sizes = Self.spread(
      Int(count), over: regions.map { region in current.count { $0.region == region } },
      keeping: leader.flatMap { regionIndex(named: $0, among: regions) })
    let kept = zip(regions, sizes).filter { $1 > 0 }
    guard cluster[key.text]?.elements != nil else {
      return object(kept.map { ($0, JSONNode(value: .number("\($1)"), span: value.span)) })
    }
    // The members of a list keep their zones and timeouts.
    let entries = kept.flatMap { region, size in
      let added = repeatElement(JSONNode(value: .string(region), span: value.span), count: size)
      return (current.filter { $0.region == region }.map(\.entry) + added).prefix(size)
    }
    return JSONNode(value: .array(entries), span: value.span)
  }

  /// Returns each member that a map, a list or a single region declares.
  private static func members(in node: JSONNode) -> [(region: String, entry: JSONNode)] {
    if let counts = node.members {
      return counts.flatMap { region in
        let count = min(max(region.value.number?.integer ?? 1, 0), memberCounts.upperBound)
        return repeatElement((region.key, region.value), count: Int(count))
      }
    }
    // A provider decides how many machines a managed control plane has.
    if node.string?.hasPrefix("managed:") == true { return [] }
    return (node.elements ?? [node]).compactMap { entry in
      (entry["region"] ?? entry).string.map { ($0, entry) }
    }
  }

  /// Divides `count` among regions that have `sizes` members now. The remainder goes to the largest
  /// regions, and among equals to the earliest. The region at the index `keeping` always gets one.
  private static func spread(_ count: Int, over sizes: [Int], keeping: Int?) -> [Int] {
    precondition(count > 0 && !sizes.isEmpty, "\(count) members in \(sizes.count) regions")
    let (each, remainder) = count.quotientAndRemainder(dividingBy: sizes.count)
    let largestFirst = sizes.indices.sorted { (sizes[$1], $0) < (sizes[$0], $1) }
    let required = each == 0 ? [keeping].compactMap(\.self) : []
    let favored = (required + largestFirst).distinct.prefix(remainder)
    return sizes.indices.map { each + (favored.contains($0) ? 1 : 0) }
  }
}
