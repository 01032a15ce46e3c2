import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// Whether the ticks of a cluster's members are simulated.
///
/// An idle cluster repeats the same heartbeats in every tick. As long as none of them can be lost
/// or late, skipping whole ticks leaves it in the same state, so its next request takes as long.
enum IdleState: Sendable {
  /// Its ticks are always simulated.
  case never
  /// It has had a request since the leader's last tick, or none.
  case busy, quiet
  case skipping

  /// Creates the state of the cluster with this `number`.
  init(of group: GroupPlan, number: Int, in plan: Plan) {
    let region = group.members[0].region
    let isUndisturbed =
      !plan.faults.contains { $0.kind.mayDelayHeartbeats(of: number, in: region) }
      && !plan.steps.contains { !$0.isRollout && $0.group == number }
      && plan.links[region * plan.regions.count + region].lossPartsPerMillion == 0
      && !plan.loads.contains { $0.mix.contains { $0.operation == .lease } }
    // Heartbeats between regions count as traffic, and can be late enough for an election.
    let isNear =
      group.members.allSatisfy { $0.region == region }
      && max(plan.regions[region].interZone, plan.regions[region].intraZone) * 10 < group.heartbeat
    let isWanted = group.skipsIdleHeartbeats ?? (plan.groups.count > 64)
    self = isWanted && isUndisturbed && isNear ? .busy : .never
  }
}

extension ScenarioFault.Kind {
  /// Returns whether the fault can lose or delay the heartbeats of the cluster `group`, which lies
  /// within `region`. A crash does not count, because it wakes the cluster when it happens.
  fileprivate func mayDelayHeartbeats(of group: Int, in region: Int) -> Bool {
    switch self {
    case .crash, .regionLoss, .endpoints, .overreach, .kubernetes: return false
    case .pause(let target), .slowDisk(let target, _):
      if case .region(let other, nil) = target { return other == region }
      return target.group == group
    case .transferLeader(let other, _): return other == group
    case .linkDelay(let from, let to, _, _), .linkLoss(let from, let to, _, _):
      return from == region && to == region
    case .partition(let from, let to, _), .memberLoss(let from, let to, _, _):
      return [from, to].allSatisfy { side in
        side.contains {
          switch $0 {
          case .region(let other): other == region
          case .member(let other, _): other == group
          }
        }
      }
    }
  }
}

extension Engine {
  /// Returns whether the tick of `member` that is due now is skipped, with those that follow it.
  mutating func skipsTick(of member: MemberIndex) -> Bool {
    let cluster = cluster(of: member)
    if groups[cluster].idleState == .never { return false }
    if groups[cluster].leader == member {
      let isIdle = groups[cluster].idleState == .quiet && hasNothingInFlight(cluster, member)
      groups[cluster].idleState = isIdle ? .skipping : .quiet
    }
    guard groups[cluster].idleState == .skipping else { return false }
    runtimes[member].firstSkippedTick = now
    return true
  }

  private func hasNothingInFlight(_ cluster: ClusterID, _ leader: MemberIndex) -> Bool {
    let last = members[leader].node.lastIndex
    return groups[cluster].members.allSatisfy {
      members[$0].isIdle && members[$0].isServing && members[$0].appliedIndex == last
        && !runtimes[$0].hasReadRetry && isRunning($0)
        && members[$0].knownLeader == members[leader].id
    }
  }

  /// Records a request to `member`, and resumes the ticks of its cluster in their old rhythm.
  @inline(__always) mutating func recordActivity(at member: MemberIndex) {
    let cluster = cluster(of: member)
    if groups[cluster].idleState == .never { return }
    if groups[cluster].idleState == .skipping { resumeTicks(of: cluster) }
    groups[cluster].idleState = .busy
  }

  private mutating func resumeTicks(of cluster: ClusterID) {
    let period = groups[cluster].plan.heartbeat.nanoseconds
    for member in groups[cluster].members {
      guard let skipped = runtimes[member].firstSkippedTick.take() else { continue }
      let delay = period - (now - skipped).nanoseconds % period
      schedule(tickOf: member, after: SimDuration(nanoseconds: delay))
    }
  }
}
