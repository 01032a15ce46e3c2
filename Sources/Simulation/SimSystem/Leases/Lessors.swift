import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The members' side of leases. Only the leader's lessor renews and expires them, so a follower
/// forwards each keepalive to it over HTTP (etcd v3_server.go, LeaseRenew; leasehttp).
struct Lessors: Sendable {
  private typealias Event = LeaseClients.Event

  /// A keepalive between the member that received it and the leader's lessor.
  private struct Renewal: Sendable {
    enum Stage: Sendable { case waiting, toLeader, returning }

    let operation: OperationID
    let lease: KeyLeaseID
    /// The member that received the keepalive from the client.
    let member: MemberIndex
    var leader: MemberIndex = MemberIndex(0)
    var stage: Stage = .waiting
    var sent: SimTime = .zero
    var reachedLessor: SimTime = .zero
    /// The result in seconds, 0 for an unknown lease; nil if the member asked was not the leader.
    var ttl: Int64?
  }

  /// The state of one member's lessor.
  private struct Lessor: Sendable {
    /// The time of the next check for expired leases; nil if none is scheduled.
    var nextCheck: SimTime?
    /// The renewals of expired leases, which wait until those have been revoked.
    var awaitingRevocation: [UInt32] = []
    /// The renewals that wait until the entry at `index` has been applied.
    var awaitingApply: [(slot: UInt32, index: LogIndex)] = []
    /// The leader to which this member last forwarded a keepalive, and when.
    var lastForwarded: (leader: MemberIndex, at: SimTime)?
    /// The time since which the member has known no leader; nil while it knows one.
    var leaderlessSince: SimTime?
  }

  /// The time after which an idle connection to the leader is closed (rafthttp, NewListener).
  private static let idleTimeout: SimDuration = .seconds(5)
  /// The time that a renewal waits for committed entries to be applied (server.go, applyTimeout).
  private static let applyTimeout: SimDuration = .seconds(1)
  /// The pause after a renewal that reached no lessor (v3_server.go, LeaseRenew).
  private static let retryPause: SimDuration = .milliseconds(50)

  /// The keepalives to which their members can now respond, with the TTL in seconds.
  var results: [(id: OperationID, member: MemberIndex, ttl: Int64)] = []
  private var renewals: Slab<Renewal> = Slab()
  private var lessors: IndexedTable<MemberIndex, Lessor>

  init(memberCount: Int) { lessors = IndexedTable(repeating: Lessor(), count: memberCount) }

  /// Records whether `member`, which has just taken a step, knows a leader.
  mutating func recordKnownLeader(of member: MemberIndex, _ engine: inout Engine) {
    let hasLeader = engine.members[member].knownLeader != .none
    lessors[member].leaderlessSince =
      hasLeader ? nil : lessors[member].leaderlessSince ?? engine.now
  }

  /// Returns whether `member` serves a keepalive stream, which requires a leader. Without one, it
  /// refuses new streams, and ends the others at the third of the checks that it makes once per
  /// election timeout (etcd v3rpc/interceptor.go, monitorLeader).
  func servesStream(isNew: Bool, at member: MemberIndex, _ engine: inout Engine) -> Bool {
    guard let since = lessors[member].leaderlessSince else { return true }
    let period = engine.groups[engine.cluster(of: member)].plan.electionTimeout
    let firstCheck = engine.runtimes[member].nextRound(
      after: since, ofLoopWithPeriod: period.nanoseconds)
    return !isNew && engine.now < firstCheck + period * 2
  }

  mutating func beginRenewal(
    of lease: KeyLeaseID, for id: OperationID, at member: MemberIndex,
    _ context: inout ClientContext
  ) {
    advanceRenewal(renewals.insert(Renewal(operation: id, lease: lease, member: member)), &context)
  }

  /// Takes the renewal in `slot` to its next stage, or drops it if its request has ended.
  mutating func advanceRenewal(_ slot: UInt32, _ context: inout ClientContext) {
    guard let renewal = renewals[slot] else { preconditionFailure("a renewal ended twice") }
    guard context.operations.isWaiting(renewal.operation, at: renewal.member),
      context.engine.members[renewal.member].isUp
    else {
      _ = renewals.remove(slot)
      return
    }
    let location = renewal.stage == .toLeader ? renewal.leader : renewal.member
    if context.engine.deferIfPaused(location, Event.renewal(slot: slot)) { return }
    switch renewal.stage {
    case .waiting: forwardToLeader(slot, from: location, &context)
    case .toLeader: renewAfterApply(slot, at: location, &context)
    case .returning: completeOrRetryRenewal(slot, &context)
    }
  }

  private mutating func forwardToLeader(
    _ slot: UInt32, from member: MemberIndex, _ context: inout ClientContext
  ) {
    let (now, cluster) = (context.now, context.engine.cluster(of: member))
    let known = context.engine.members[member].knownLeader
    guard known != .none else {
      // See waitLeader in etcd's v3_server.go.
      let timeout = context.engine.groups[cluster].plan.electionTimeout
      return scheduleRenewalRetry(slot, at: member, after: timeout, &context.engine)
    }
    let leader = context.engine.groups[cluster].member(of: known)
    renewals[slot]?.leader = leader
    renewals[slot]?.sent = now
    if leader == member { return renewAfterApply(slot, at: member, &context) }
    renewals[slot]?.stage = .toLeader
    let last = lessors[member].lastForwarded
    let isConnected = last.map { $0.leader == leader && now - $0.at < Self.idleTimeout } ?? false
    lessors[member].lastForwarded = (leader, now)
    send(slot, from: member, to: leader, needsHandshake: !isConnected, &context.engine)
  }

  /// Sends a renewal or its result. If it is lost, the request's own timeout ends the keepalive.
  private mutating func send(
    _ slot: UInt32, from member: MemberIndex, to peer: MemberIndex, needsHandshake: Bool = false,
    _ engine: inout Engine
  ) {
    guard let delivery = engine.send(bytes: Engine.requestBytes, from: member, to: peer) else {
      let isHeld = engine.hold(
        bytes: Engine.requestBytes, in: engine.stream(from: member, to: peer), .out,
        for: ActorID(peer), arrival: Event.renewal(slot: slot), loss: .renewalLost(slot: slot))
      if !isHeld { dropRenewal(slot) }
      return
    }
    let path = engine.runtimes[member].toPeer[engine.position(of: peer)]
    let handshake = needsHandshake ? engine.network.medianDelay(of: path) * 2 : .zero
    engine.schedule(
      Event.renewal(slot: slot), at: delivery + handshake, .message, actor: ActorID(peer))
  }

  mutating func dropRenewal(_ slot: UInt32) { _ = renewals.remove(slot) }

  /// Renews once `leader` has applied everything that is committed, because the lease may be new.
  private mutating func renewAfterApply(
    _ slot: UInt32, at leader: MemberIndex, _ context: inout ClientContext
  ) {
    let committed = context.engine.members[leader].committedIndex
    guard context.engine.members[leader].isUp,
      context.engine.members[leader].appliedIndex < committed
    else { return renew(slot, at: leader, &context) }
    lessors[leader].awaitingApply.append((slot, committed))
    context.engine.schedule(
      Event.applyTimeout(slot: slot, generation: renewals.generation(of: slot)),
      at: context.now + Self.applyTimeout, .timer, actor: ActorID(leader))
  }

  /// Continues the renewals for which `member` has now applied enough entries.
  mutating func resumeRenewalsAfterApply(at member: MemberIndex, _ context: inout ClientContext) {
    guard !lessors[member].awaitingApply.isEmpty else { return }
    let applied = context.engine.members[member].appliedIndex
    let ready = lessors[member].awaitingApply.filter { $0.index <= applied }
    lessors[member].awaitingApply.removeAll { $0.index <= applied }
    for (slot, _) in ready { renew(slot, at: member, &context) }
  }

  /// Sends a renewal back without a result if it is still waiting for entries to be applied.
  mutating func stopWaitingForApply(
    _ slot: UInt32, generation: UInt32, _ context: inout ClientContext
  ) {
    guard renewals.generation(of: slot) == generation, let leader = renewals[slot]?.leader,
      let index = lessors[leader].awaitingApply.firstIndex(where: { $0.slot == slot }),
      !context.engine.deferIfPaused(leader, Event.applyTimeout(slot: slot, generation: generation))
    else { return }
    lessors[leader].awaitingApply.remove(at: index)
    returnRenewalResult(slot, from: leader, &context)
  }

  private mutating func renew(
    _ slot: UInt32, at leader: MemberIndex, _ context: inout ClientContext
  ) {
    guard let lease = renewals[slot]?.lease else { preconditionFailure("a renewal ended twice") }
    let now = context.now
    renewals[slot]?.reachedLessor = now
    if context.engine.members[leader].isUp {
      switch context.engine.withMember(leader, { $0.keepLeaseAlive(lease, at: now) }) {
      case .renewed(let ttl):
        renewals[slot]?.ttl = ttl
        context.emit(.lease(.renewed(lease, ttl: .seconds(ttl))))
      case .refused(let error): renewals[slot]?.ttl = error == .leaseNotFound ? 0 : nil
      case .revoking: return lessors[leader].awaitingRevocation.append(slot)
      }
    }
    returnRenewalResult(slot, from: leader, &context)
  }

  private mutating func returnRenewalResult(
    _ slot: UInt32, from leader: MemberIndex, _ context: inout ClientContext
  ) {
    renewals[slot]?.stage = .returning
    guard let member = renewals[slot]?.member, member != leader else {
      return completeOrRetryRenewal(slot, &context)
    }
    send(slot, from: leader, to: member, &context.engine)
  }

  /// Ends a renewal that is back at its member, or retries it if it has no result.
  private mutating func completeOrRetryRenewal(_ slot: UInt32, _ context: inout ClientContext) {
    guard let renewal = renewals[slot] else { preconditionFailure("a renewal ended twice") }
    guard let ttl = renewal.ttl else {
      return scheduleRenewalRetry(slot, at: renewal.member, after: Self.retryPause, &context.engine)
    }
    _ = renewals.remove(slot)
    let (id, now) = (renewal.operation, context.now)
    guard context.operations.isWaiting(id, at: renewal.member) else { return }
    context.operations[id].times.read.roundStarted = renewal.sent
    context.operations[id].times.read.atLeader = renewal.reachedLessor
    context.operations[id].times.read.indexKnown = now
    results.append((id, renewal.member, ttl))
  }

  private mutating func scheduleRenewalRetry(
    _ slot: UInt32, at member: MemberIndex, after delay: SimDuration, _ engine: inout Engine
  ) {
    renewals[slot]?.stage = .waiting
    engine.schedule(
      Event.renewal(slot: slot), at: engine.now + delay, .timer, actor: ActorID(member))
  }

  // MARK: Expiry

  /// Handles an output of `member` in which leases were granted or revoked, or its role changed.
  mutating func handleLeaseChanges(at member: MemberIndex, _ context: inout ClientContext) {
    // The TTL can start as soon as any member applies the grant, long before the client's member
    // responds.
    for (lease, ttl, index) in context.engine.output.granted
    where context.engine.isFirstToApply(index) {
      context.emit(.lease(.renewed(lease, ttl: .seconds(ttl))))
    }
    for (lease, keyCount, index) in context.engine.output.revoked
    where context.engine.isFirstToApply(index) {
      context.emit(.lease(.revoked(lease, keyCount: keyCount, member)))
    }
    let waiting = lessors[member].awaitingRevocation
    lessors[member].awaitingRevocation = []
    for slot in waiting { renew(slot, at: member, &context) }
    scheduleExpiryCheck(at: member, &context.engine)
  }

  /// Drops the renewals that wait at `member`. If its host survives, their senders learn of it.
  mutating func handleCrash(
    of member: MemberIndex, hostSurvives: Bool, _ context: inout ClientContext
  ) {
    let old = lessors[member]
    lessors[member] = Lessor(lastForwarded: old.lastForwarded)
    for slot in old.awaitingRevocation + old.awaitingApply.map(\.slot) {
      if hostSurvives {
        returnRenewalResult(slot, from: member, &context)
      } else {
        _ = renewals.remove(slot)
      }
    }
  }

  mutating func revokeExpiredLeases(
    at member: MemberIndex, incarnation: UInt32, _ context: inout ClientContext
  ) {
    guard context.engine.isUp(member, incarnation: incarnation),
      let due = lessors[member].nextCheck, due <= context.now,
      !context.engine.deferIfPaused(member, Event.expiryCheck(member, incarnation: incarnation))
    else { return }
    lessors[member].nextCheck = nil
    context.engine.revokeExpiredLeases(at: member)
    scheduleExpiryCheck(at: member, &context.engine)
  }

  /// Schedules the first round of the lessor's 500 ms loop in which a lease can have expired.
  private mutating func scheduleExpiryCheck(at member: MemberIndex, _ engine: inout Engine) {
    guard let expiry = engine.members[member].nextLeaseExpiry else { return }
    let period = engine.members[member].lessor.options.checkEvery
    let after = max(expiry - SimDuration(nanoseconds: 1), engine.now)
    let time = engine.runtimes[member].nextRound(after: after, ofLoopWithPeriod: period)
    if let planned = lessors[member].nextCheck, planned <= time { return }
    lessors[member].nextCheck = time
    let event = Event.expiryCheck(member, incarnation: engine.members[member].incarnation)
    engine.schedule(event, at: time, .timer, actor: ActorID(member))
  }
}
