import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// How clients choose a member, and how they detect that one is unusable.
extension ClientContext {
  /// Returns the member to which the clients of `load` send their next request.
  public mutating func nextEndpoint(of load: LoadIndex) -> MemberIndex {
    probeAvoidedMembers(load)
    if loads[load].plan.memberChoice == .leader,
      let leader = engine.groups[loads[load].cluster].leader, canConnect(load, to: leader)
    {
      return leader
    }
    return loads[load].endpoints.next(at: engine.now)
  }

  /// Probes the members that `load` is avoiding and whose backoff has expired.
  mutating func probeAvoidedMembers(_ load: LoadIndex) {
    let now = now
    for member in loads[load].endpoints.dialled(at: now) {
      if shouldAvoid(member, for: load) {
        loads[load].endpoints.failed(member, at: now)
      } else {
        loads[load].endpoints.answered(member)
      }
    }
  }

  public func canConnect(_ load: LoadIndex, to member: MemberIndex) -> Bool {
    engine.isServing(member) && !engine.isCut(loads[load].path(to: member))
      && !engine.isStalled(loads[load].connection(to: member))
  }

  /// Makes `load` avoid `member` after a failed request, if its policy finds the member unusable.
  public mutating func avoidIfUnusable(_ member: MemberIndex, for load: LoadIndex) {
    guard loads[load].endpoints.members.contains(member), !isKeepAlivePending(load, member),
      shouldAvoid(member, for: load)
    else { return }
    loads[load].endpoints.failed(member, at: engine.now)
    guard failsOver(load, fromClusterOf: member) else { return }
    for peer in engine.groups[engine.cluster(of: member)].members {
      loads[load].endpoints.failed(peer, at: engine.now)
    }
  }

  /// Returns whether the policy of `load` leaves `member` out. gRPC's round robin sees only the
  /// state of each connection (etcd client/v3/internal/resolver/resolver.go).
  private func shouldAvoid(_ member: MemberIndex, for load: LoadIndex) -> Bool {
    guard loads[load].plan.memberChoice == .inTurn else { return isUnusable(member, for: load) }
    return isUnresponsive(member, for: load) || failsOver(load, fromClusterOf: member)
  }

  /// Returns whether `load` leaves the cluster of `member`. Clients that fail over address a
  /// cluster as a whole, as they would through its load balancer.
  private func failsOver(_ load: LoadIndex, fromClusterOf member: MemberIndex) -> Bool {
    loads[load].plan.failsOver
      && engine.groups[engine.cluster(of: member)].members.allSatisfy { isUnusable($0, for: load) }
  }

  /// Returns whether `member` is down, paused or cut off from the clients of `load`.
  public func isUnresponsive(_ member: MemberIndex, for load: LoadIndex) -> Bool {
    !canConnect(load, to: member) || engine.runtimes[member].isPaused
  }

  /// Returns whether `member` is unresponsive, or knows no leader while another endpoint does.
  public func isUnusable(_ member: MemberIndex, for load: LoadIndex) -> Bool {
    if isUnresponsive(member, for: load) { return true }
    guard engine.members[member].knownLeader == .none else { return false }
    // A learner never campaigns, so it keeps naming a leader that is gone.
    return loads[load].endpoints.members.contains { other in
      canConnect(load, to: other) && engine.members[other].knownLeader != .none
        && !engine.members[other].node.isLearner
    }
  }
}
