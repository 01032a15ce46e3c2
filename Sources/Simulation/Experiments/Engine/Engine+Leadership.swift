import Federation
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork

extension Engine {
  /// Looks who leads group `g` now. Call after whatever can change it; `isElected` when the leader
  /// was just elected, which the timeline has already.
  mutating func reviewLeadership(of g: ClusterID, isElected: Bool = false) {
    let term = groups[g].watch.term
    let leader = groups[g].watch.leader.flatMap { isReachable($0, in: g) ? $0 : nil }
    let before = groups[g].leadership.leader
    if isElected, leader == nil, let nominal = groups[g].watch.leader {
      note(.leaderLost, nominal, term)
    }
    guard leader != before else { return }
    hasChangedState = true
    groups[g].leadership.changed(to: leader, at: now)
    if let leader {
      if !isElected { note(.leaderRegained, leader, term) }
    } else if let before, !isElected {
      note(.leaderLost, before, term)
    }
  }

  mutating func reviewLeaderships() { for g in groups.indices { reviewLeadership(of: g) } }

  /// Whether a majority of the voters, as `leader` knows them, hear it and are heard.
  mutating func isReachable(_ leader: MemberPlace, in g: ClusterID) -> Bool {
    guard members[leader].isUp, !runtimes[leader].isPaused else { return false }
    let reached = groups[g].members.map { areConnected(leader, $0) }
    return members[leader].node.configuration.voters.result(of: Reached(members: reached)) == .won
  }

  /// Returns whether member `m` is running and can exchange messages with its peer `leader`.
  mutating func areConnected(_ leader: MemberPlace, _ m: MemberPlace) -> Bool {
    let g = runtimes[m].group
    return m == leader
      || members[m].isUp && !runtimes[m].isPaused
        && !network.isCut(runtimes[leader].toPeer[groups[g].position(of: m)])
        && !network.isCut(runtimes[m].toPeer[groups[g].position(of: leader)])
  }

  private struct Reached: CastVotes {
    /// By position in the group.
    let members: [Bool]

    func vote(of voter: MemberID) -> Bool? {
      let position = Int(voter.rawValue) - 1
      return members.indices.contains(position) && members[position]
    }
  }
}
