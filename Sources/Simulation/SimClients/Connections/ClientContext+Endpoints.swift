import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// How clients choose a member, and how they detect that one is unusable.
extension ClientContext {
  /// The interval at which a health check looks at a member that has failed (assumed).
  private static let healthCheckInterval: SimDuration = .seconds(10)

  /// Returns the member to which `load` sends its next lookup, which needs no gRPC connection.
  public mutating func nextEndpoint(of load: LoadIndex) -> MemberIndex {
    probeAvoidedMembers(load.client)
    return followedLeader(of: load.client) ?? clients[load.client].endpoints.next(at: engine.now)
  }

  /// Returns the member to which `client` sends its next request; nil if no connection is ready.
  public mutating func nextReadyEndpoint(of client: ClientIndex) -> MemberIndex? {
    probeAvoidedMembers(client)
    if let leader = followedLeader(of: client), clients[client][leader].isReady { return leader }
    return clients[client].nextReadyEndpoint(at: engine.now)
  }

  /// Returns the member for another attempt after `member` has refused one; nil if there is none.
  mutating func readyEndpoint(of client: ClientIndex, after member: MemberIndex) -> MemberIndex? {
    guard loads[clients[client].load].plan.memberChoice == .inTurn else {
      return clients[client].endpoints.next(after: member, at: now) { clients[client][$0].isReady }
    }
    return clients[client].endpoints.members.count > 1 ? nextReadyEndpoint(of: client) : nil
  }

  /// Returns the leader, if the policy of `client` follows it and it is within reach.
  @inline(__always) private mutating func followedLeader(of client: ClientIndex) -> MemberIndex? {
    loads[clients[client].load].plan.memberChoice == .leader ? reachableLeader(for: client) : nil
  }

  /// It is mutating only to avoid a copy of `self`.
  @inline(never) private mutating func reachableLeader(for client: ClientIndex) -> MemberIndex? {
    let leader = engine.groups[loads[clients[client].load].cluster].leader
    return leader.flatMap { canConnect(client, to: $0) ? $0 : nil }
  }

  /// Opens a stream to the next endpoint of `client`. Returns nil if no connection is ready. A
  /// learner refuses streams, so the client passes over it if it can.
  public mutating func openStream(of client: ClientIndex) -> ClientStream? {
    guard var member = nextReadyEndpoint(of: client) else { return nil }
    for _ in clients[client].endpoints.members where engine.members[member].node.isLearner {
      member = readyEndpoint(of: client, after: member) ?? member
    }
    return clients.openStream(on: SubchannelID(client, member))
  }

  /// Returns whether the policy of the client would move `stream` to another member.
  public mutating func shouldMove(_ stream: ClientStream) -> Bool {
    let (client, member) = (stream.subchannel.client, stream.member)
    probeAvoidedMembers(client)
    if let leader = followedLeader(of: client), clients[client][leader].isReady {
      return leader != member
    }
    let endpoints = clients[client].endpoints
    guard !endpoints.isInUse(member, at: now) else { return false }
    return endpoints.members.contains {
      endpoints.isInUse($0, at: now) && clients[client][$0].isReady
    }
  }

  /// Probes the members that `client` is avoiding, if their next check is due.
  mutating func probeAvoidedMembers(_ client: ClientIndex) {
    let now = now
    for member in clients[client].endpoints.dueForCheck(at: now) {
      if shouldAvoid(member, for: client) {
        avoid(member, for: client)
      } else {
        clients[client].endpoints.answered(member)
      }
    }
  }

  /// Avoids `member` until its next check. A round robin has no health check, and returns to the
  /// member as soon as its connection responds again.
  mutating func avoid(_ member: MemberIndex, for client: ClientIndex) {
    let plan = loads[clients[client].load].plan
    let followsConnection =
      plan.memberChoice == .inTurn && !plan.failsOver && clients[client].keepsConnections
    let next = now + (followsConnection ? SimDuration(nanoseconds: 1) : Self.healthCheckInterval)
    clients[client].endpoints.avoid(member, until: next)
  }

  /// Returns whether `member` serves, and the network lets `client` reach it.
  public func canConnect(_ client: ClientIndex, to member: MemberIndex) -> Bool {
    engine.isServing(member) && !engine.isCut(clients[client][member].path)
      && !engine.connections[clients[client][member].connection].isStalled
  }

  /// Makes `client` avoid `member` after a failed request, if its policy finds the member unusable.
  public mutating func avoidIfUnusable(_ member: MemberIndex, for client: ClientIndex) {
    guard clients[client].endpoints.members.contains(member),
      !isKeepAlivePending(SubchannelID(client, member)), shouldAvoid(member, for: client)
    else { return }
    avoid(member, for: client)
    guard failsOver(client, fromClusterOf: member) else { return }
    for peer in engine.groups[engine.cluster(of: member)].members { avoid(peer, for: client) }
  }

  /// Returns whether the policy of `client` leaves `member` out. gRPC's round robin sees only the
  /// state of each connection (etcd client/v3/internal/resolver/resolver.go).
  private func shouldAvoid(_ member: MemberIndex, for client: ClientIndex) -> Bool {
    guard loads[clients[client].load].plan.memberChoice == .inTurn else {
      return isUnusable(member, for: client)
    }
    return isUnresponsive(member, for: client) || failsOver(client, fromClusterOf: member)
  }

  /// Returns whether `client` leaves the cluster of `member`. Clients that fail over address a
  /// cluster as a whole, as they would through its load balancer.
  private func failsOver(_ client: ClientIndex, fromClusterOf member: MemberIndex) -> Bool {
    loads[clients[client].load].plan.failsOver
      && engine.groups[engine.cluster(of: member)].members.allSatisfy {
        isUnusable($0, for: client)
      }
  }

  /// Returns whether `member` is down, paused or cut off from `client`.
  public func isUnresponsive(_ member: MemberIndex, for client: ClientIndex) -> Bool {
    !canConnect(client, to: member) || engine.runtimes[member].isPaused
  }

  /// Returns whether `member` is unresponsive, or knows no leader while another endpoint does.
  public func isUnusable(_ member: MemberIndex, for client: ClientIndex) -> Bool {
    if isUnresponsive(member, for: client) { return true }
    guard engine.members[member].knownLeader == .none else { return false }
    // A learner never campaigns, so it keeps naming a leader that is gone.
    return clients[client].endpoints.members.contains { other in
      canConnect(client, to: other) && engine.members[other].knownLeader != .none
        && !engine.members[other].node.isLearner
    }
  }
}
