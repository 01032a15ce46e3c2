import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The state of one member's gRPC server: the client requests that it has accepted.
public struct RequestServer: Sendable {
  var deadlines: DeadlineQueue<OperationID> = DeadlineQueue()
  var hasDeadlineEvent: Bool = false
  /// Whether that event waits until the paused member resumes.
  var isDeadlineEventHeld: Bool = false
  /// The time by which every client has acknowledged that the member stops gracefully.
  var goAwayAcknowledged: SimTime = .zero
  /// The reads that wait until the member has the version that their session has seen.
  var heldReads: [OperationID] = []
  /// The processors that walk ranges, copy large values and send watch events.
  public var copying: ProcessorPool
  var backend: BackendCommits

  init(_ runtime: MemberRuntime, in plan: Plan, seed: UInt64) {
    let group = plan.groups[runtime.cluster]
    var phase = Draws(seed: seed, .tickPhase, runtime.station.key, 1)
    copying = ProcessorPool(count: group.sharedProcessors ?? MachinePlan.processors)
    backend = BackendCommits(
      interval: MachinePlan.backendInterval, limit: MachinePlan.backendLimit,
      commit: group.machine.backendCommit,
      phase: phase.duration(below: MachinePlan.backendInterval))
  }
}

// How a member receives and executes a request.
extension ClientContext {
  /// Accepts a request at its member. Returns true if it can be served at once; otherwise
  /// it has been refused, or `requestProcessed` will follow.
  public mutating func receiveRequest(_ attempt: AttemptID) -> Bool {
    let id = attempt.operation
    let (member, now) = (operations[id].member, now)
    guard operations.isCurrent(attempt), !operations[id].isAnswered else { return false }
    guard !engine.runtimes[member].isPaused else {
      holdAtPausedMember(attempt)
      return false
    }
    engine.addToDigest(id.request.rawValue)
    guard isConnected(id) else { return false }
    operations[id].times.arrived = now
    let cluster = engine.cluster(of: member)
    // A stream has no deadline, and each renewal has timeouts of its own.
    if operations[id].kind != .lease {
      servers[member].deadlines.append(id, deadline: serverDeadline(of: id))
      scheduleDeadline(at: member)
    }
    let (work, bytes) = (engine.groups[cluster].plan.machine.request, payloadBytes(of: id))
    let wakeUp = engine.groups[cluster].plan.machine.wakeUp
    guard work > .zero || wakeUp > .zero || bytes > 0 else { return true }
    let ready = queueValueCopy(bytes, at: member, from: engine.process(work, at: member))
    schedule(RequestEvent.requestProcessed(id), for: member, at: ready)
    return false
  }

  /// Returns whether the request of `id` reaches the member's process. Otherwise the host resets
  /// the client's connection, or refuses a new one.
  @inline(__always) private mutating func isConnected(_ id: OperationID) -> Bool {
    if clients[operations[id].client].keepsConnections, operations[id].forwarder == nil,
      !operations[id].kind.namesService
    {
      return acceptsMessage(on: operations[id].subchannel)
    }
    let member = operations[id].member
    if !engine.isServing(member) { fail(id, from: member, .refused) }
    return engine.isServing(member)
  }

  /// Returns when the request of `id`, which has reached its member, times out there.
  @inline(__always) func serverDeadline(of id: OperationID) -> SimTime {
    let cluster = engine.cluster(of: operations[id].member)
    return operations[id].times.arrived + engine.groups[cluster].plan.requestTimeout
  }

  /// Limits the time for which the write `id`, which has just been served, waits for a leader. The
  /// member gives it up with its own timeout, or with the client's.
  public mutating func limitWaitForLeader(of id: OperationID, at member: MemberIndex) {
    guard engine.members[member].knownLeader == .none else { return }
    let deadline = min(serverDeadline(of: id), operations[id].deadline)
    engine.withMember(member) { $0.limitWaitForLeader(of: id.request, until: deadline) }
  }

  /// Returns when `member` will have done `other` work and copied `bytes` of values if it begins at
  /// `time`.
  public mutating func queueValueCopy(
    _ bytes: Int, after other: SimDuration = .zero, at member: MemberIndex, from time: SimTime
  ) -> SimTime {
    let work =
      other + engine.groups[engine.cluster(of: member)].plan.machine.request(carrying: bytes)
    return work > .zero ? servers[member].copying.admit(at: time, cost: work) : time
  }

  /// Returns the member that is to execute the request of `id` now. Returns nil if the request has
  /// to wait, or has been forwarded, refused or handled as a manual edit.
  public mutating func admit(_ id: OperationID) -> MemberIndex? {
    let (member, kind) = (operations[id].member, operations[id].kind)
    if engine.deferIfPaused(member, RequestEvent.requestProcessed(id)) { return nil }
    guard engine.members[member].isUp else { return nil }
    let unblocked = engine.members[member].backendHeldUntil
    if unblocked > now, isReading(id), !kind.namesService {
      schedule(RequestEvent.requestProcessed(id), for: member, at: unblocked)
      return nil
    }
    operations[id].times.processed = now
    let isManualEdit = loads[operations[id].load].plan.isByHand
    if kind.changesObjects, !isManualEdit, let owner = objectOwner,
      owner != engine.cluster(of: member), !isOfAPIServer(id),
      !loads[operations[id].load].plan.isClientOfSteps
    {
      forward(id, from: member, to: owner)
    } else if engine.members[member].node.isLearner, !kind.isServedByLearners {
      fail(id, from: member, .learner)
    } else if isManualEdit {
      editFederatedCopy(id, at: member)
    } else {
      return member
    }
    return nil
  }

  /// Executes the read or write of the operation `id`.
  public mutating func execute(_ id: OperationID, at member: MemberIndex) {
    let (key, value, load) = (operations[id].key, operations[id].value, operations[id].load)
    switch operations[id].kind {
    case .serializableGet, .serializableRange: respond(to: id, from: member)
    case .linearizableGet, .linearizableRange: engine.read(request: id.request, at: member)
    case .update:
      // The member's store stands for the watch cache that it feeds.
      let expected =
        updates[id]?.expected ?? engine.members[member].store.record(of: key)?.modRevision
      let guarded = TxnRequest(
        compares: [Compare(key, .equal, .modRevision(expected ?? Revision(0)))],
        success: [.put(PutRequest(key, value))], failure: [.range(RangeRequest(key))])
      propose(.txn(guarded), for: id, at: member)
    case .put where value.sizeInBytes > 1 << 20:
      propose(.put(PutRequest(key, value)), for: id, at: member)
    case .put: propose(mutation: .put(key, value), for: id, at: member)
    case .compareAndSwap:
      let expected = engine.members[member].store.record(of: key)?.modRevision ?? Revision(0)
      propose(mutation: .compareAndSwap(key, expected: expected, value), for: id, at: member)
    case .delete where federation?.shared != nil:
      // When all clusters write the same objects, a deletion is a version that the others merge.
      federation?.shared?.expectDeletion(value.identity)
      propose(mutation: .put(key, value.asTombstone), for: id, at: member)
    case .delete:
      let deletion = federation?.setup.deletion(
        of: key, in: engine.members[member].store, engine.keys.catalogue, at: engine.now)
      propose(.mutations([deletion ?? .delete(key)]), for: id, at: member)
    case .deleteRange:
      let range = deletedRange(from: key, of: load)
      propose(.deleteRange(DeleteRangeRequest(range)), for: id, at: member)
    case .txn:
      let keys = transactionKeys(from: key, of: load).map { KeyID($0) }
      let puts = TxnRequest(success: keys.map { .put(PutRequest($0, value)) })
      propose(.txn(puts), for: id, at: member)
    case .lease, .watch, .resolve, .call:
      preconditionFailure("the owner of the operation did not execute it")
    }
  }

  /// Returns the keys that a `deleteRange` removes. Where each cluster owns the objects of its
  /// region, they stay among those of one region.
  private func deletedRange(from key: KeyID, of load: LoadIndex) -> KeyRange {
    guard isFederated, objectOwner == nil else {
      return loads[load].range(from: key, in: engine.keys)
    }
    return engine.keys.range(
      from: key, span: loads[load].plan.shape.span, of: loads[load].keyBlock, allRegions: false)
  }

  /// Returns the consecutive keys that a transaction writes. In a federation they stay among those
  /// of one region, because other keys belong to another cluster.
  private func transactionKeys(from key: KeyID, of load: LoadIndex) -> Range<UInt32> {
    let keys = key.index..<key.index + UInt32(loads[load].plan.shape.puts)
    guard isFederated else { return keys }
    let own = engine.keys.range(from: key, span: nil, of: loads[load].keyBlock, allRegions: false)
    return keys.clamped(to: own.lower.index..<own.upper.index)
  }

  /// Proposes `command` unless it exceeds etcd's limits on a request (v3rpc/key.go).
  public mutating func propose(_ command: Command, for id: OperationID, at member: MemberIndex) {
    guard ownsKey(of: id, member) else { return fail(id, from: member, .notOwner) }
    if let error = RequestLimits().refusal(of: command, engine.members[member].store.options) {
      return fail(id, from: member, .etcd(error))
    }
    if engine.members[member].knownLeader != .none { operations[id].times.proposed = now }
    engine.propose(command, request: id.request, at: member)
  }

  /// Proposes a small write, which cannot exceed those limits.
  private mutating func propose(mutation: Mutation, for id: OperationID, at member: MemberIndex) {
    guard ownsKey(of: id, member) else { return fail(id, from: member, .notOwner) }
    if engine.members[member].knownLeader != .none { operations[id].times.proposed = now }
    engine.propose(mutation, request: id.request, at: member)
  }

  /// Returns whether the cluster of `member` may write the key of the operation `id`. It is
  /// mutating only to avoid a copy of `self`.
  @inline(never) private mutating func ownsKey(of id: OperationID, _ member: MemberIndex) -> Bool {
    !isFederated || isOfAPIServer(id)
      || engine.keys.catalogue.owner(of: operations[id].key) == engine.cluster(of: member)
  }

  /// Returns whether `id` comes from an API server, whose writes stay in its own cluster.
  private func isOfAPIServer(_ id: OperationID) -> Bool {
    loads[operations[id].load].plan.apiServerZone != nil
  }

  /// Changes or deletes a federated copy directly, bypassing the cluster that owns the object.
  private mutating func editFederatedCopy(_ id: OperationID, at member: MemberIndex) {
    let key = operations[id].key
    guard let copy = engine.members[member].store.record(of: key) else {
      return fail(id, from: member, .notFound)
    }
    let edit: Mutation =
      operations[id].kind == .delete
      ? .delete(key) : .compareAndSwap(key, expected: copy.modRevision, operations[id].value)
    engine.propose(edit, request: id.request, at: member)
  }

  /// Forwards the request of `id` from `member` to another `cluster` of the federation.
  mutating func forward(_ id: OperationID, from member: MemberIndex, to cluster: ClusterID) {
    let connection = ClusterConnection(.forwards, from: engine.cluster(of: member), to: cluster)
    guard let target = federation?.transport.localMembers[cluster],
      federation?.path(from: connection.client, to: cluster) != nil
    else { return fail(id, from: member, .notOwner) }
    let payload = operations[id].kind.isRead ? 0 : Int(operations[id].value.sizeInBytes)
    (operations[id].forwarder, operations[id].member) = (member, target)
    if let delay = federation?.transport.network.refusalTime(
      from: connection.client, to: cluster, engine)
    {
      (operations[id].isAnswered, operations[id].failure) = (true, .refused)
      let refusal = RequestEvent.forwardedResponseArrived(id, isFailure: true)
      return schedule(refusal, for: member, at: now + delay)
    }
    let (bytes, attempt) = (Engine.requestBytes + payload, operations.attempt(at: id))
    if let arrival = federation?.transport.network.sendAtOnce(
      bytes: bytes, over: connection, .out, as: .forward, &engine)
    {
      guard operations[id].isGivenUp else {
        return schedule(RequestEvent.requestArrived(attempt), for: target, at: arrival)
      }
      schedule(RequestEvent.heldRequestArrived(attempt), for: target, at: arrival)
    } else {
      var message = RemoteMessage(
        bytes: bytes, as: .forward, arrival: RequestEvent.heldRequestArrived(attempt), .client,
        actor: ActorID(target))
      (message.expiry, message.onLoss) = (operations[id].deadline, .heldRequestCanceled(id))
      guard federation?.transport.network.hold(message, in: connection, .out, &engine) == true
      else { return }
    }
    if operations[id].kind.changesObjects { heldWrites[id] = HeldWrite(operation: operations[id]) }
  }

  /// Records the time for the client writes that `member` is about to forward to its leader.
  public mutating func recordLeaderForwardingTimes(at member: MemberIndex) {
    for i in 0..<engine.output.messages.count
    where engine.output.messages[i].message.type == .propose {
      for entry in engine.output.messages[i].message.entries {
        guard case .client(let id)? = Member.request(of: entry).map(RequestOwner.init),
          operations.member(serving: id) == member
        else { continue }
        operations[id].times.forwardedToLeader = now
        operations[id].times.forwardingWait = engine.members[member].scheduler.lastWait
      }
    }
  }
}
