import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The places that have a strip: each cluster of a federation, and otherwise the members that each
/// cluster has in each region.
struct ObjectPlaces: Sendable {
  struct Place: Sendable {
    let name: String
    let cluster: ClusterID
    let members: [MemberIndex]
  }

  private(set) var all: [Place] = []
  private var indexes: IndexedTable<MemberIndex, Int>
  private var ranges: IndexedTable<ClusterID, Range<Int>> = IndexedTable()

  init(_ engine: Engine) {
    let plan = engine.plan
    indexes = IndexedTable(repeating: 0, count: engine.members.count)
    for cluster in engine.groups.indices {
      let (name, members) = (plan.groups[cluster].name, engine.groups[cluster].members)
      let regions = Set(members.map(engine.region(of:))).ordered()
      let first = all.count
      if plan.federation != nil || regions.count == 1 {
        all.append(Place(name: name, cluster: cluster, members: Array(members)))
      } else {
        let prefix = plan.groups.count == 1 ? "" : name + "/"
        all += regions.map { region in
          Place(
            name: prefix + plan.regions[region].name, cluster: cluster,
            members: members.filter { engine.region(of: $0) == region })
        }
      }
      ranges.append(first..<all.count)
    }
    for (index, place) in all.enumerated() {
      for member in place.members { indexes[member] = index }
    }
  }

  func index(of member: MemberIndex) -> Int { indexes[member] }
  func indices(of cluster: ClusterID) -> Range<Int> { ranges[cluster] }

  /// Returns why the place `index` cannot serve a linearizable read now; nil if it can.
  func outage(at index: Int, _ engine: Engine) -> ObjectHistory.Condition? {
    let (members, group) = (all[index].members, engine.groups[all[index].cluster])
    if let leader = group.reachableLeader {
      for member in members
      where engine.isRunning(member) && engine.members[member].knownLeader != .none {
        if engine.reaches(leader, from: member) { return nil }
      }
    }
    guard members.contains(where: engine.isRunning) else {
      return members.allSatisfy(group.joinsLater) ? .notPlaced : .down
    }
    return members.contains(where: engine.reachesQuorum) ? .noLeader : .noQuorum
  }
}
