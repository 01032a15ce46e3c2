import FedsimFederation
import FedsimPlans

extension Engine {
  /// Returns the members that `target` refers to at this moment.
  public func members(matching target: ScenarioFault.MemberTarget) -> [MemberIndex] {
    switch target {
    case .member(let group, let position): [groups[ClusterID(group)].member(at: position)]
    case .leader(let group): groups[ClusterID(group)].leader.map { [$0] } ?? []
    case .region(let wanted, let group):
      members.indices.filter {
        region(of: $0) == wanted && (group == nil || cluster(of: $0).number == group)
      }
    }
  }
}
