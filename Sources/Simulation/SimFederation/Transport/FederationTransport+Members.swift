import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

// The choice of the etcd member that an agent uses. In a Kubernetes cluster, the agent follows its
// API server instead.
extension FederationTransport {
  /// Connects the agent to the first member of `cluster` that answers, or else to one that is up,
  /// preferably in its own region. Returns that member, or nil if the connection is unchanged.
  mutating func switchMember(of cluster: ClusterID, _ engine: Engine) -> MemberIndex? {
    if isFull[cluster], engine.members[localMembers[cluster]].isUp { return nil }
    var candidates = isFull[cluster] ? [] : answeringMembers(of: cluster, engine)
    if candidates.isEmpty {
      candidates = engine.groups[cluster].members.filter { engine.members[$0].isUp }
    }
    let first =
      candidates.first { engine.region(of: $0) == region(of: cluster) } ?? candidates.first
    guard let first, first != localMembers[cluster] else { return nil }
    localMembers[cluster] = first
    return first
  }

  /// Starts the timeout of the agent's member if that does not answer, although another would.
  @inline(never) mutating func timeOutMemberIfSilent(of cluster: ClusterID, _ engine: inout Engine)
  {
    guard !isTimingOut(cluster), hasSilentMember(cluster, engine) else { return }
    silentUntil[cluster] = .distantFuture
    let deadline = engine.now + engine.groups[cluster].plan.requestTimeout
    engine.schedule(.memberTimeout(cluster), at: deadline, in: cluster)
  }

  func isTimingOut(_ cluster: ClusterID) -> Bool {
    !silentUntil.isEmpty && silentUntil[cluster] == .distantFuture
  }

  func hasSilentMember(_ cluster: ClusterID, _ engine: Engine) -> Bool {
    !isFull[cluster] && !answers(localMembers[cluster], engine)
      && !answeringMembers(of: cluster, engine).isEmpty
  }

  private func answeringMembers(of cluster: ClusterID, _ engine: Engine) -> [MemberIndex] {
    engine.groups[cluster].members.filter {
      answers($0, engine) && !engine.isPartitioned(region(of: cluster), from: engine.region(of: $0))
    }
  }

  /// Returns whether `member` can commit and apply a transaction before that times out.
  private func answers(_ member: MemberIndex, _ engine: Engine) -> Bool {
    let timeout = engine.groups[engine.cluster(of: member)].plan.requestTimeout
    return engine.reachesQuorum(member) && engine.members[member].disk.extra < timeout
      && engine.members[member].backendHeldUntil <= engine.now
  }
}
