import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

/// Finds the region and the cluster that a step means by the name of either.
struct StepPlaces {
  typealias Client = (name: String, region: Int, group: Int)

  /// The scenario's regions, links, clusters and federation.
  let layout: Plan
  let regionIndex: [String: Int]

  /// Returns the place that `node` names, with the client's region and the cluster that it uses.
  func client(_ node: JSONNode?, _ findings: inout Findings) -> Client? {
    guard let node, let name = node.string else { return nil }
    let (regions, groups) = (layout.regions.map(\.name), layout.groups.map(\.name))
    if let region = regionIndex[name] {
      let namesake = groups.firstIndex(of: name) ?? groups.firstIndex(of: regions[region])
      return (namesake ?? nearestGroup(to: region)).map { (regions[region], region, $0) }
    }
    if let group = groups.firstIndex(of: name) {
      let cluster = layout.groups[group]
      let home = cluster.preferredLeaderRegion ?? cluster.members.first?.region
      return home.map { (name, $0, group) }
    }
    let shortNames = regions.compactMap { $0.split(separator: ":").last.map(String.init) }
    let known = shortNames + groups.filter { !regions.contains($0) && !shortNames.contains($0) }
    _ = NameTable("place", .unknownRegion, known).find(name, at: node.span, &findings)
    return nil
  }

  /// Returns the cluster with the initial member nearest to `region`. A hub or broker is chosen
  /// only if no other cluster is as near.
  private func nearestGroup(to region: Int) -> Int? {
    guard layout.links.count == layout.regions.count * layout.regions.count else { return nil }
    let center = layout.federation.flatMap { $0.strategy.hasCenter ? $0.center : nil }
    func rank(_ group: Int) -> (Int64, Int) {
      let distances = layout.groups[group].members.filter { !$0.joinsLater }.map {
        $0.region == region ? 0 : layout.roundTrip(region, $0.region).nanoseconds
      }
      return (distances.min() ?? .max, group == center ? 1 : 0)
    }
    return layout.groups.indices.min { rank($0) < rank($1) }
  }
}

extension PlanBuilder {
  var stepPlaces: StepPlaces {
    var layout = plan
    (layout.regions, layout.links) = (regions.map(\.plan), links)
    (layout.groups, layout.federation) = (groups.map(\.plan), federation)
    return StepPlaces(layout: layout, regionIndex: regionIndex)
  }
}
