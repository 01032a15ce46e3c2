import FedsimFederation
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

extension Engine {
  mutating func handleRoleChange(of member: MemberIndex, _ change: MemberOutput.RoleChange) {
    let cluster = cluster(of: member)
    emit(.roleChanged(member, change, leader: groups[cluster].reachableLeader))
    switch change {
    case .leader(let term):
      runtimes[member].electedAt = now
      groups[cluster].electionCount += 1
      if term > groups[cluster].term {
        (groups[cluster].leader, groups[cluster].term) = (member, term)
        emit(.leaderChanged(cluster, member))
      }
      emitTimeline(.leaderElected, member, term: term)
      if let leader = groups[cluster].leader, !reachesQuorum(leader) {
        emitTimeline(.leaderLost, leader, term: groups[cluster].term)
      }
      updateReachableLeader(of: cluster, addsToTimeline: false)
    case .steppedDown: clearLeader(member)
    case .preCandidate(let term): emitTimeline(.preVote, member, term: term)
    case .candidate: break
    }
  }

  /// Records that `member` does not lead its cluster, because it stepped down or crashed.
  mutating func clearLeader(_ member: MemberIndex) {
    let cluster = cluster(of: member)
    if groups[cluster].leader == member {
      groups[cluster].leader = nil
      emit(.leaderChanged(cluster, nil))
    }
    updateReachableLeader(of: cluster)
  }

  /// Recomputes `Group.reachableLeader`. Call it after a change of connectivity or membership.
  public mutating func updateReachableLeader(of cluster: ClusterID, addsToTimeline: Bool = true) {
    let (previous, term) = (groups[cluster].reachableLeader, groups[cluster].term)
    var leader = groups[cluster].leader
    if let elected = leader, !reachesQuorum(elected) { leader = nil }
    guard leader != previous else { return }
    groups[cluster].reachableLeader = leader
    emit(.reachableLeaderChanged(cluster, leader))
    if addsToTimeline, let subject = leader ?? previous {
      emitTimeline(leader == nil ? .leaderLost : .leaderRegained, subject, term: term)
    }
  }

  /// Returns whether `member` is running and connected to a majority of the voters that it knows.
  public func reachesQuorum(_ member: MemberIndex) -> Bool {
    hasQuorum(member) { reaches($0, from: member) }
  }

  /// Returns whether `member` is running, and the peers that `count` are a majority of its voters.
  /// It is inlined, because a closure that uses the engine would otherwise copy it.
  @inline(__always) func hasQuorum(_ member: MemberIndex, of count: (MemberIndex) -> Bool) -> Bool {
    guard isRunning(member) else { return false }
    var votes = ReachabilityVotes()
    for peer in groups[cluster(of: member)].members { votes.byPosition.append(count(peer)) }
    return members[member].node.configuration.voters.result(of: votes) == .won
  }

  /// Returns whether `peer` is `member` itself, or is running and can exchange messages with it.
  public func reaches(_ peer: MemberIndex, from member: MemberIndex) -> Bool {
    peer == member || isRunning(peer) && !isCut(between: member, and: peer)
  }

  /// Returns since when `member` has counted each member of its cluster as connected, by position;
  /// nil for those that it does not.
  public func connectionTimes(of member: MemberIndex) -> [SimTime?] {
    groups[cluster(of: member)].members.map { peer in
      peer == member ? runtimes[member].upSince : peers.activeSince(of: peer, at: member)
    }
  }

  private func isCut(between member: MemberIndex, and peer: MemberIndex) -> Bool {
    network.isCut(runtimes[member].toPeer[position(of: peer)])
      || network.isCut(runtimes[peer].toPeer[position(of: member)])
  }

  private struct ReachabilityVotes: CastVotes {
    var byPosition: [Bool] = []

    func vote(of voter: MemberID) -> Bool? {
      byPosition.indices.contains(voter.position) && byPosition[voter.position]
    }
  }
}
