import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

// What separates running members from a leader. Only the diagnosis of a run reads this.
extension Engine {
  /// Returns what keeps `member` from working with `leader`; nil if nothing does.
  public func obstacle(between member: MemberIndex, andLeader leader: MemberIndex)
    -> DowntimeStage?
  {
    guard reaches(member, from: leader) else { return .memberCutOff }
    guard disruptions.hasOccurred else { return nil }
    let canCommit = hasQuorum(leader) { isReplicating(to: $0, from: leader) }
    return canCommit && isReplicating(to: member, from: leader) ? nil : .reconnecting
  }

  /// Returns why no member of `cluster` could win an election now; nil if one could.
  public func obstacleToElection(in cluster: ClusterID) -> DowntimeStage? {
    let candidates = groups[cluster].members.filter { reachesQuorum($0) }
    guard !candidates.isEmpty else { return .noQuorum }
    let electable = candidates.filter(isElectable)
    guard !electable.isEmpty else { return .oldLog }
    let connected = electable.filter { candidate in
      hasQuorum(candidate) { isConnected($0, to: candidate) && wouldVote($0, for: candidate) }
    }
    guard !connected.isEmpty else { return .reconnecting }
    guard let old = groups[cluster].leader, isRunning(old), !groups[cluster].plan.checkQuorum else {
      return nil
    }
    let allFollow = connected.allSatisfy { connections[stream(from: old, to: $0)].isFlowing }
    return allFollow ? .staleLeader : nil
  }

  /// Returns whether `candidate` reaches a majority whose logs are no newer than its own.
  public func isElectable(_ candidate: MemberIndex) -> Bool {
    hasQuorum(candidate) { reaches($0, from: candidate) && wouldVote($0, for: candidate) }
  }

  /// Returns the one-way delay that a fault adds to the link with this index.
  public func addedDelay(onLink index: Int) -> SimDuration {
    guard !activeLinkFaults.isEmpty else { return .zero }
    return network.links[index].oneWay - networkFaults.originalLinks[index].oneWay
  }

  /// Returns whether `member` reaches `peer`, and their connections work.
  private func isConnected(_ peer: MemberIndex, to member: MemberIndex) -> Bool {
    guard peer != member else { return true }
    return reaches(peer, from: member)
      && !connections[stream(from: member, to: peer)].isBackingOff
      && !connections[stream(from: peer, to: member)].isBackingOff
  }

  /// Returns whether `leader` is connected to `peer`, and no cut has left them to the pipeline.
  private func isReplicating(to peer: MemberIndex, from leader: MemberIndex) -> Bool {
    guard peer != leader else { return true }
    return isConnected(peer, to: leader) && isOpenOrLossy(stream(from: leader, to: peer))
      && isOpenOrLossy(stream(from: peer, to: leader))
      && !connections[stream(from: leader, to: peer, ofAppends: true)].isBackingOff
  }

  private func isOpenOrLossy(_ stream: ConnectionID) -> Bool {
    connections[stream].isOpen || !network.quality(of: connections[stream].paths).isLossless
  }

  /// Returns whether the log of `candidate` is at least as new as that of `voter` (Raft §5.4.1).
  private func wouldVote(_ voter: MemberIndex, for candidate: MemberIndex) -> Bool {
    let own = members[voter].node.lastDurable
    let offered = members[candidate].node.lastDurable
    return (offered.term, offered.index) >= (own.term, own.index)
  }
}
