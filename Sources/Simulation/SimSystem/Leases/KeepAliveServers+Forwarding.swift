import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

// Only the leader's lessor renews leases, so a follower forwards each keepalive to it over HTTP. An
// election does not cancel that request (etcd v3_server.go, LeaseRenew; leasehttp).
extension KeepAliveServers {
  /// The time after which an idle connection to the leader is closed (rafthttp, NewListener).
  private static let idleTimeout: SimDuration = .seconds(5)
  /// The pause after a renewal that reached no lessor.
  private static let retryPause: SimDuration = .milliseconds(50)

  mutating func beginForwarding(_ id: RenewalID, _ engine: inout Engine) {
    let member = self[id].member
    let deadline = engine.now + engine.groups[engine.cluster(of: member)].plan.requestTimeout
    engine.schedule(
      LeaseClients.Event.forwardingTimeout(id), at: deadline, .timer, actor: ActorID(member))
    self[id].isForwarded = true
    forward(id, &engine)
  }

  /// Sends a renewal to the leader that its member knows now, on an idle connection if it has one.
  mutating func forward(_ id: RenewalID, _ engine: inout Engine) {
    let (member, now) = (self[id].member, engine.now)
    let (cluster, known) = (engine.cluster(of: member), engine.members[member].knownLeader)
    guard known != .none else {
      // See waitLeader in etcd's v3_server.go.
      return enter(.pausing, id, until: now + engine.groups[cluster].plan.electionTimeout, &engine)
    }
    let leader = engine.groups[cluster].member(of: known)
    self[id].leader = leader
    self[id].sent = now
    if let idle = servers[member].idleConnections.popLast(), idle.leader == leader,
      now - idle.since < Self.idleTimeout
    {
      sendRequest(id, &engine)
    } else {
      servers[member].idleConnections = []
      dialLeader(id, until: now + engine.groups[cluster].plan.peerDialTimeout, &engine)
    }
  }

  mutating func dialLeader(_ id: RenewalID, until end: SimTime, _ engine: inout Engine) {
    let now = engine.now
    guard now < end else { return enter(.pausing, id, until: now + Self.retryPause, &engine) }
    if let arrival = transmit(from: self[id].member, to: self[id].leader, &engine) {
      self[id].connected = now + roundTrip(of: id, engine)
      enter(.toLeader(retransmission: nil), id, until: arrival + roundTrip(of: id, engine), &engine)
    } else {
      enter(.dialing(until: end), id, until: min(now + KernelTimers.synTimeout, end), &engine)
    }
  }

  /// Sends the request, for the first time or after TCP's `previous` wait.
  mutating func sendRequest(
    _ id: RenewalID, after previous: SimDuration? = nil, _ engine: inout Engine
  ) {
    if let arrival = transmit(from: self[id].member, to: self[id].leader, &engine) {
      return enter(.toLeader(retransmission: nil), id, until: arrival, &engine)
    }
    let wait = retransmissionWait(of: id, after: previous, engine)
    enter(.toLeader(retransmission: wait), id, until: engine.now + wait, &engine)
  }

  /// Sends the leader's response, or the reset of its host, likewise.
  mutating func sendResult(
    _ id: RenewalID, after previous: SimDuration? = nil, _ engine: inout Engine
  ) {
    if let arrival = transmit(from: self[id].leader, to: self[id].member, &engine) {
      return enter(.returning(retransmission: nil), id, until: arrival, &engine)
    }
    let wait = retransmissionWait(of: id, after: previous, engine)
    enter(.returning(retransmission: wait), id, until: engine.now + wait, &engine)
  }

  /// Ends a renewal that is back at its member, or retries it if it has no result.
  mutating func receiveResult(_ id: RenewalID, _ context: inout ClientContext) {
    let renewal = self[id]
    servers[renewal.member].idleConnections.append((renewal.leader, context.now))
    if let ttl = renewal.ttl { return complete(id, ttl: ttl, &context) }
    enter(.pausing, id, until: context.now + Self.retryPause, &context.engine)
  }

  /// Returns when a message arrives; nil if it is lost. A leader whose lessor has not taken over
  /// yet forwards to itself.
  private func transmit(from source: MemberIndex, to target: MemberIndex, _ engine: inout Engine)
    -> SimTime?
  {
    if source == target { return engine.now }
    guard !engine.runtimes[source].isDestroyed else { return nil }
    return engine.send(bytes: Engine.etcdRequestBytes, from: source, to: target)
  }

  private func roundTrip(of id: RenewalID, _ engine: Engine) -> SimDuration {
    let path = engine.runtimes[self[id].member].toPeer[engine.position(of: self[id].leader)]
    return engine.network.roundTrip(of: path)
  }

  private func retransmissionWait(of id: RenewalID, after previous: SimDuration?, _ engine: Engine)
    -> SimDuration
  {
    previous.map { $0 * 2 }
      ?? KernelTimers.retransmissionTimeout(roundTrip: roundTrip(of: id, engine))
  }
}
