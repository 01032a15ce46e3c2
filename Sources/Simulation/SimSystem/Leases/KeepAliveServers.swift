import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The members' side of keepalive streams. A member serves the keepalives of one stream in turn, so
/// a renewal that is stuck blocks the later ones, and an error ends them all (etcd v3rpc/lease.go).
struct KeepAliveServers: Sendable {
  struct StreamID: Hashable, Sendable {
    let holder: Int
    let number: UInt32
  }

  struct KeepAlive: Sendable {
    let operation: OperationID
    let lease: KeyLeaseID
  }

  /// The keepalive that a stream is being served, and those behind it.
  struct Renewal: Sendable {
    enum Stage: Sendable {
      /// The member reads its revision for the response, which a defragmentation blocks.
      case awaitingBackend
      case confirmingLeadership
      /// The leader must first apply the entry at this index, or revoke the expired lease.
      case awaitingApply(LogIndex)
      case awaitingRevocation
      /// The member waits before it looks for the leader again.
      case pausing
      /// It opens a connection to the leader, which it gives up at this time.
      case dialing(until: SimTime)
      /// The request or its response is in flight, or is lost and waits for this long.
      case toLeader(retransmission: SimDuration?)
      case returning(retransmission: SimDuration?)
    }

    let stream: StreamID
    let member: MemberIndex
    let keepAlive: KeepAlive
    var queued: [KeepAlive]
    /// The member whose lessor is asked.
    var leader: MemberIndex
    var stage: Stage = .awaitingBackend
    /// The number of stages so far. Events of earlier ones are ignored.
    var step: UInt32 = 0
    var isForwarded: Bool = false
    var sent: SimTime = .zero
    /// The end of the handshake, if the latest request has needed a new connection.
    var connected: SimTime = .zero
    var reachedLessor: SimTime = .zero
    /// The result in seconds, 0 for an unknown lease; nil if the member asked was not the leader.
    var ttl: Int64?

    /// The member whose process acts next.
    var location: MemberIndex {
      switch stage {
      case .toLeader(nil), .awaitingApply, .awaitingRevocation: leader
      default: member
      }
    }
  }

  /// The state of one member.
  struct Server: Sendable {
    /// The renewals that may be waiting for a step of this member's Raft node.
    var waiting: [RenewalID] = []
    /// Its unused HTTP connections to leaders, the most recently used last.
    var idleConnections: [(leader: MemberIndex, since: SimTime)] = []
    /// The time since which the member has known no leader; nil while it knows one.
    var leaderlessSince: SimTime?
  }

  typealias RenewalID = UInt64

  /// The time that a renewal waits for committed entries to be applied (server.go, applyTimeout).
  private static let applyTimeout: SimDuration = .seconds(1)

  /// The keepalives to which their members can now respond, with the TTL in seconds.
  var results: [(id: OperationID, member: MemberIndex, ttl: Int64)] = []
  var servers: IndexedTable<MemberIndex, Server>
  /// The renewals in progress, and that of each stream that has one. Iterated only in sorted order.
  private var renewals: [RenewalID: Renewal] = [:]
  private var current: [StreamID: RenewalID] = [:]
  /// The latest stream of each holder that has ended with an error. Never iterated.
  private var failed: [Int: (number: UInt32, error: RequestFailure)] = [:]
  private var renewalCount: RenewalID = 0

  init(memberCount: Int) { servers = IndexedTable(repeating: Server(), count: memberCount) }

  subscript(id: RenewalID) -> Renewal {
    get {
      guard let renewal = renewals[id] else { preconditionFailure("a renewal has ended") }
      return renewal
    }
    set { renewals[id] = newValue }
  }

  /// Returns what the keepalives of `stream` wait for; nil if its member has none.
  func obstacle(of stream: StreamID, _ engine: Engine) -> RenewalObstacle? {
    guard let id = current[stream] else { return nil }
    switch self[id].stage {
    case .awaitingBackend: return .backendBlocked
    case .confirmingLeadership: return .leadershipCheck
    case .awaitingApply, .awaitingRevocation:
      return engine.members[self[id].leader].backendHeldUntil > engine.now
        ? .backendBlocked : .applyBacklog
    case .pausing: return .noLeader
    case .toLeader(nil), .returning(nil):
      if engine.runtimes[self[id].leader].isPaused { return .silentLeader }
      return engine.members[self[id].leader].isUp ? .slowResponse : .noLeader
    case .dialing, .toLeader, .returning: return .silentLeader
    }
  }

  // MARK: Streams

  /// Takes a keepalive that has reached `member`. The first of a stream `isNew`.
  mutating func receive(
    _ keepAlive: KeepAlive, on stream: StreamID, isNew: Bool, at member: MemberIndex,
    _ context: inout ClientContext
  ) {
    if let (number, error) = failed[stream.holder], number == stream.number {
      return context.fail(keepAlive.operation, from: member, error)
    }
    guard servesStream(isNew: isNew, at: member, &context.engine) else {
      if let id = current[stream] { endStream(of: id, with: .noLeader, &context) }
      return context.fail(keepAlive.operation, from: member, .noLeader)
    }
    if let id = current[stream] {
      renewals[id]?.queued.append(keepAlive)
    } else {
      beginRenewal(from: [keepAlive], on: stream, at: member, &context)
    }
  }

  /// Returns whether `member` serves a keepalive stream, which requires a leader. Without one, it
  /// refuses new streams, and ends the others at the third of the checks that it makes once per
  /// election timeout (etcd v3rpc/interceptor.go, monitorLeader).
  private func servesStream(isNew: Bool, at member: MemberIndex, _ engine: inout Engine) -> Bool {
    guard let since = servers[member].leaderlessSince else { return true }
    let period = engine.groups[engine.cluster(of: member)].plan.electionTimeout
    let firstCheck = engine.runtimes[member].nextRound(
      after: since, ofLoopWithPeriod: period.nanoseconds)
    return !isNew && engine.now < firstCheck + period * 2
  }

  /// Begins to serve the first keepalive of `queue`, if there is one.
  private mutating func beginRenewal(
    from queue: [KeepAlive], on stream: StreamID, at member: MemberIndex,
    _ context: inout ClientContext
  ) {
    guard let first = queue.first else { return }
    renewalCount += 1
    current[stream] = renewalCount
    renewals[renewalCount] = Renewal(
      stream: stream, member: member, keepAlive: first, queued: Array(queue.dropFirst()),
      leader: member)
    enter(.awaitingBackend, renewalCount, until: context.now, &context.engine)
  }

  @discardableResult private mutating func remove(_ id: RenewalID) -> Renewal {
    let renewal = self[id]
    (renewals[id], current[renewal.stream]) = (nil, nil)
    return renewal
  }

  /// Responds to a renewal, and begins the next of its stream.
  mutating func complete(_ id: RenewalID, ttl: Int64, _ context: inout ClientContext) {
    let renewal = remove(id)
    let (operation, now) = (renewal.keepAlive.operation, context.now)
    if context.operations.isWaiting(operation, at: renewal.member) {
      context.operations[operation].times.read.roundStarted = renewal.sent
      context.operations[operation].times.forwardedToLeader = max(renewal.sent, renewal.connected)
      context.operations[operation].times.read.atLeader = renewal.reachedLessor
      context.operations[operation].times.read.indexKnown = now
      results.append((operation, renewal.member, ttl))
    }
    beginRenewal(from: renewal.queued, on: renewal.stream, at: renewal.member, &context)
  }

  private mutating func endStream(
    of id: RenewalID, with error: RequestFailure, _ context: inout ClientContext
  ) {
    let renewal = remove(id)
    failed[renewal.stream.holder] = (renewal.stream.number, error)
    for keepAlive in [renewal.keepAlive] + renewal.queued
    where context.operations.isWaiting(keepAlive.operation, at: renewal.member) {
      context.fail(keepAlive.operation, from: renewal.member, error)
    }
  }

  // MARK: Events

  /// Moves a renewal to `stage`, and schedules a call of `advance` if that ends at a known `time`.
  mutating func enter(
    _ stage: Renewal.Stage, _ id: RenewalID, until time: SimTime?, _ engine: inout Engine
  ) {
    self[id].stage = stage
    self[id].step += 1
    guard let time else { return }
    let event = LeaseClients.Event.renewal(id, step: self[id].step)
    engine.schedule(event, at: time, .message, actor: ActorID(self[id].location))
  }

  /// Continues a renewal whose message has arrived or whose wait is over.
  mutating func advance(_ id: RenewalID, step: UInt32, _ context: inout ClientContext) {
    guard let renewal = renewals[id], renewal.step == step,
      !context.engine.deferIfPaused(renewal.location, LeaseClients.Event.renewal(id, step: step))
    else { return }
    switch renewal.stage {
    case .awaitingBackend: serve(id, &context)
    case .confirmingLeadership: endStream(of: id, with: .notPrimary, &context)
    case .awaitingApply where renewal.isForwarded: sendResult(id, &context.engine)
    case .awaitingApply: endStream(of: id, with: .applyTimedOut, &context)
    case .awaitingRevocation: preconditionFailure("the wait for a revocation has no timer")
    case .pausing: forward(id, &context.engine)
    case .dialing(let end): dialLeader(id, until: end, &context.engine)
    case .toLeader(nil): renewAfterApply(id, &context)
    case .toLeader(let wait): sendRequest(id, after: wait, &context.engine)
    case .returning(nil): receiveResult(id, &context)
    case .returning(let wait): sendResult(id, after: wait, &context.engine)
    }
  }

  /// Ends the stream of a renewal that is still being forwarded after the request timeout.
  mutating func timeOut(_ id: RenewalID, _ context: inout ClientContext) {
    guard let member = renewals[id]?.member,
      !context.engine.deferIfPaused(member, LeaseClients.Event.forwardingTimeout(id))
    else { return }
    endStream(of: id, with: .timedOut, &context)
  }

  /// Continues the renewals that have waited for what is in the output of `member`.
  mutating func handleStep(of member: MemberIndex, _ context: inout ClientContext) {
    let hasLeader = context.engine.members[member].knownLeader != .none
    servers[member].leaderlessSince =
      hasLeader ? nil : servers[member].leaderlessSince ?? context.now
    let waiting = servers[member].waiting
    guard !waiting.isEmpty else { return }
    servers[member].waiting = []
    for id in waiting where renewals[id]?.location == member {
      switch self[id].stage {
      case .confirmingLeadership: checkConfirmation(id, &context)
      case .awaitingApply(let index) where index <= context.engine.members[member].appliedIndex:
        renew(id, &context)
      case .awaitingRevocation where context.engine.output.leasesChanged: renew(id, &context)
      case .awaitingApply, .awaitingRevocation: servers[member].waiting.append(id)
      default: break
      }
    }
  }

  /// Drops the streams of `member`. If its host survives, it resets the renewals of other members.
  mutating func handleCrash(of member: MemberIndex, _ engine: inout Engine) {
    servers[member] = Server()
    for id in renewals.keys.ordered() {
      if self[id].member == member {
        remove(id)
      } else if self[id].location == member {
        sendResult(id, &engine)
      }
    }
  }

  // MARK: Renewing (v3_server.go, LeaseRenew)

  private mutating func serve(_ id: RenewalID, _ context: inout ClientContext) {
    let (member, now) = (self[id].member, context.now)
    let unblocked = context.engine.members[member].backendHeldUntil
    self[id].sent = now
    if unblocked > now {
      enter(.awaitingBackend, id, until: unblocked, &context.engine)
    } else if !context.engine.members[member].isLeader {
      beginForwarding(id, &context.engine)
    } else if context.engine.members[member].mustConfirmLeadership(at: now) {
      let timeout = context.engine.groups[context.engine.cluster(of: member)].plan.requestTimeout
      enter(.confirmingLeadership, id, until: now + timeout, &context.engine)
      servers[member].waiting.append(id)
      context.pendingReads.append((self[id].keepAlive.operation, member))
    } else {
      renewAfterApply(id, &context)
    }
  }

  /// Looks for the result of a leader's read in its output.
  private mutating func checkConfirmation(_ id: RenewalID, _ context: inout ClientContext) {
    let (member, request) = (self[id].member, self[id].keepAlive.operation.request)
    let isServed = context.engine.output.reads.contains { $0.request == request }
    if isServed, context.engine.members[member].isLeader {
      renewAfterApply(id, &context)
    } else if isServed || context.engine.output.refusals.contains(where: { $0.request == request })
    {
      endStream(of: id, with: .notPrimary, &context)
    } else {
      servers[member].waiting.append(id)
    }
  }

  /// Renews once the leader has applied what is committed, because the lease may be new. Every
  /// release waits for that if the renewal was forwarded (leasehttp/http.go).
  private mutating func renewAfterApply(_ id: RenewalID, _ context: inout ClientContext) {
    let leader = self[id].leader
    guard context.engine.members[leader].isUp else { return sendResult(id, &context.engine) }
    let rules = context.engine.members[leader].options.server
    let isKnown = context.engine.members[leader].store.leases[self[id].keepAlive.lease] != nil
    let waits =
      isKnown ? rules.appliesBeforeRenewingKnownLease : rules.appliesBeforeRenewingUnknownLease
    let committed = context.engine.members[leader].committedIndex
    guard waits || self[id].isForwarded, context.engine.members[leader].appliedIndex < committed
    else { return renew(id, &context) }
    enter(.awaitingApply(committed), id, until: context.now + Self.applyTimeout, &context.engine)
    servers[leader].waiting.append(id)
  }

  private mutating func renew(_ id: RenewalID, _ context: inout ClientContext) {
    let (lease, leader, now) = (self[id].keepAlive.lease, self[id].leader, context.now)
    self[id].reachedLessor = now
    switch context.engine.withMember(leader, { $0.keepLeaseAlive(lease, at: now) }) {
    case .renewed(let ttl):
      self[id].ttl = ttl
      context.emit(.lease(.renewed(lease, ttl: .seconds(ttl))))
    case .refused(let error): self[id].ttl = error == .leaseNotFound ? 0 : nil
    case .revoking:
      enter(.awaitingRevocation, id, until: nil, &context.engine)
      return servers[leader].waiting.append(id)
    }
    if self[id].isForwarded {
      sendResult(id, &context.engine)
    } else if let ttl = self[id].ttl {
      complete(id, ttl: ttl, &context)
    } else {
      beginForwarding(id, &context.engine)
    }
  }
}
