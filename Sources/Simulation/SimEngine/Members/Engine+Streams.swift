import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

// What observers ask about the streams between members.
extension Engine {
  /// Returns the stream on which `member` now sends appends, or all other messages, to `peer`.
  public func stream(
    from member: MemberIndex, to peer: MemberIndex, ofAppends: Bool = false
  ) -> ConnectionID {
    peers.pick(from: member, to: peer, isAppend: ofAppends, in: connections)
  }

  /// Returns for how long since `start` stalled streams have kept `member` from its leader, or that
  /// leader from a quorum.
  public func timeStalled(_ member: MemberIndex, since start: SimTime) -> SimDuration {
    guard members[member].knownLeader != .none else { return .zero }
    let group = groups[cluster(of: member)]
    let leader = group.member(of: members[member].knownLeader)
    func wait(for follower: MemberIndex) -> SimDuration {
      guard follower != leader else { return .zero }
      let streams = [
        stream(from: follower, to: leader), stream(from: leader, to: follower),
        stream(from: leader, to: follower, ofAppends: true),
      ]
      return streams.map { connections[$0].timeStalled(from: start, to: now) }.max() ?? .zero
    }
    let untilQuorum = group.members.map(wait).filter { limit in
      hasQuorum(leader) { isRunning($0) && wait(for: $0) <= limit }
    }
    return max(wait(for: member), untilQuorum.min() ?? .zero)
  }
}
