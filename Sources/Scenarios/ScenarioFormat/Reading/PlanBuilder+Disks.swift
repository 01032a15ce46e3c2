import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults

extension PlanBuilder {
  /// The disk of each region's members of one group.
  mutating func diskTable(_ view: ObjectView) -> [DistributionPlan] {
    let standard = MemberPlan.defaults.disk
    guard let node = view.node("disk") else {
      return Array(repeating: standard, count: regions.count)
    }
    guard node.members != nil else {
      return Array(repeating: disk(node) ?? standard, count: regions.count)
    }
    let entries = view.entries("disk")
    let others = entries.first { $0.key == "default" }.flatMap { disk($0.value) } ?? standard
    var table = Array(repeating: others, count: regions.count)
    for (region, entry) in byRegion(entries.filter { $0.key != "default" }) {
      if let disk = disk(entry.value) { table[region] = disk }
    }
    return table
  }

  private mutating func disk(_ node: JSONNode) -> DistributionPlan? {
    if let name = node.string, let profile = DiskProfile.named(name) { return .profile(profile) }
    let duration = SchemaType.duration(.disk)
    if node.elements != nil { return distribution(node, of: duration) }
    return duration.baseUnitsAssumingUnit(node).map { .constant($0, name: durationText($0)) }
  }
}
