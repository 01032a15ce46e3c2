import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

// The streams between members. Each member writes to two for each peer, of which one carries only
// log entries, and each stream is a TCP connection (etcd rafthttp/stream.go).
extension Engine {
  /// The period of the heartbeats that a stream sends itself (a third of ConnReadTimeout).
  private static let linkHeartbeatPeriod: SimDuration = .seconds(5) / 3

  mutating func openStreams() {
    for member in members.indices {
      runtimes[member].firstStream = connections.count
      let group = groups[cluster(of: member)]
      for (position, peer) in group.members.enumerated() {
        let back = runtimes[peer].toPeer[self.position(of: member)]
        for ofAppends in [false, true] {
          let out = (ofAppends ? runtimes[member].appendsToPeer : runtimes[member].toPeer)[position]
          _ = connections.add(
            over: (out, back), from: member, to: peer, isReliable: network.isReliable((out, back)),
            group.plan.streamSettings(ofAppends: ofAppends), network)
        }
      }
    }
  }

  /// Returns the stream on which `member` sends appends, or all other messages, to `peer`.
  @inline(__always) public func stream(
    from member: MemberIndex, to peer: MemberIndex, ofAppends: Bool = false
  ) -> ConnectionID {
    ConnectionID(runtimes[member].firstStream + 2 * position(of: peer) + (ofAppends ? 1 : 0))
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

  /// Returns when a stream sends its next heartbeat; nil for the connection of a client.
  func nextLinkHeartbeat(of id: ConnectionID) -> SimTime? {
    guard let writer = connections[id].peer else { return nil }
    let reader = connections[id].member
    let period = Self.linkHeartbeatPeriod
    let draws = Draws(
      seed: seed, .tickPhase, runtimes[writer].station.key, runtimes[reader].station.key)
    let sinceLast = (now + draws.phase(below: period)).nanoseconds % period.nanoseconds
    return now + period - SimDuration(nanoseconds: sinceLast)
  }
}

extension GroupPlan {
  /// The time for which etcd tries to connect to a peer (server/config/config.go, PeerDialTimeout).
  package var peerDialTimeout: SimDuration { .seconds(1) + electionTimeout }

  /// etcd 3.4 closes a stream after 5 s without data (rafthttp, ConnReadTimeout). From 3.5 on, that
  /// timeout is set on a dialer that net/http ignores (client/pkg/transport/timeout_transport.go),
  /// which leaves TCP's ten keepalive periods of 30 s. Without a stream, a message opens a new
  /// connection (rafthttp/peer.go, pick).
  ///
  /// Every release closes a stream on which a write has blocked for 5 s (ConnWriteTimeout). That is
  /// simulated only for appends, because a closed socket would still deliver its proposals.
  fileprivate func streamSettings(ofAppends: Bool) -> HostedConnection.TCP.Settings {
    .init(
      timeout: .seconds(version.minor < 5 ? 5 : 300), dialTimeout: peerDialTimeout,
      writeTimeout: ofAppends ? .seconds(5) : nil)
  }
}
