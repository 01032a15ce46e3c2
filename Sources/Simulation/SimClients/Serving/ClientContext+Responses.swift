import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// How a member responds to a request, or fails it.
extension ClientContext {
  /// The size in bytes above which a response shares the link with later ones instead of delaying
  /// them, as HTTP/2 frames do. It is about the size of the largest value.
  private static let largestOrderedResponse: Int = 2 << 20

  /// Responds to a write that `member` has applied.
  public mutating func respond(
    to id: OperationID, with write: MemberOutput.AppliedWrite, from member: MemberIndex
  ) {
    let now = now
    if let trace = engine.groups[engine.cluster(of: member)].traces.commits.trace(of: write.index) {
      operations[id].times.commit = trace
      operations[id].times.resultWait = engine.members[member].scheduler.lastWait
      if trace.leader != engine.members[member].id {
        operations[id].times.leaderReplied = engine.commitNoticeTime(of: write.index, at: member)
      }
      if operations[id].times.proposed == .zero {
        operations[id].times.proposed = min(trace.proposed, now)
      }
    }
    if let failure = operations[id].failure { return fail(id, from: member, failure) }
    if let error = write.result.error { return fail(id, from: member, .etcd(error)) }
    operations[id].revision = write.result.revision
    operations[id].isRejected = !write.result.succeeded
    if operations[id].kind == .update {
      updates[id]?.foundConflict = !write.result.succeeded
      if !write.result.succeeded, case .range(let found)? = write.result.answers.first {
        updates[id]?.expected = found.records.first?.record.modRevision ?? Revision(0)
      }
    }
    let done = max(servers[member].backend.write(at: now), engine.members[member].changesDoneAt)
    operations[id].times.waitedForManyKeys =
      engine.members[member].changesDoneAt > operations[id].times.leaderReplied
    respond(to: id, from: member, notBefore: done)
  }

  /// Responds to a linearizable read whose read index `member` has applied.
  public mutating func respond(toRead id: OperationID, _ trace: ReadTrace, from member: MemberIndex)
  {
    // A ReadIndex round that began before the current attempt belongs to an earlier one.
    guard trace.roundStarted >= operations[id].times.processed else { return }
    operations[id].times.read = trace
    operations[id].times.resultWait = engine.members[member].scheduler.lastWait
    let forwarded = engine.runtimes[member].forwarding.readForwarded
    let confirmed = engine.runtimes[member].forwarding.readConfirmed
    if trace.roundStarted...max(trace.roundStarted, trace.atLeader) ~= forwarded {
      operations[id].times.forwardedToLeader = forwarded
      operations[id].times.forwardingWait = engine.runtimes[member].forwarding.readWait
    }
    if trace.confirmed...max(trace.confirmed, trace.indexKnown) ~= confirmed {
      operations[id].times.leaderReplied = confirmed
    }
    respond(to: id, from: member, notBefore: max(now, engine.members[member].changesDoneAt))
  }

  /// Builds the response to `id` from the store of `member`, and sends it when its values have been
  /// copied. `time` is later than now if a backend commit blocks a write.
  public mutating func respond(
    to id: OperationID, from member: MemberIndex, notBefore time: SimTime? = nil
  ) {
    guard !operations[id].isAnswered, admitOrDeferSessionRead(id, at: member) else { return }
    operations[id].isAnswered = true
    let (bytes, work) = readResponse(for: id, at: member)
    operations[id].unsentBytes = Engine.etcdRequestBytes + bytes
    let ready = queueValueCopy(bytes, after: work, at: member, from: time ?? now)
    operations[id].times.executed = time ?? now
    operations[id].times.responded = time ?? now
    guard ready > now else { return sendResponse(id) }
    schedule(RequestEvent.responseReady(id), for: member, at: ready)
  }

  /// Reads what the operation `id` asks for, and returns the size of the keys and values in bytes,
  /// and the processor time that a range takes for its keys.
  private mutating func readResponse(for id: OperationID, at member: MemberIndex) -> (
    bytes: Int, work: SimDuration
  ) {
    let (key, load) = (operations[id].key, operations[id].load)
    switch operations[id].kind {
    case .linearizableGet, .serializableGet:
      operations[id].revision = engine.members[member].store.revision
      if operations[id].isMeasured { measureStaleness(of: id, at: member) }
      return (Int(engine.members[member].store.record(of: key)?.value.sizeInBytes ?? 0), .zero)
    case .linearizableRange, .serializableRange:
      let store = engine.members[member].store
      operations[id].revision = store.revision
      var request = RangeRequest(loads[load].range(from: key, in: engine.keys))
      request.limit = Int64(loads[load].plan.shape.limit)
      guard case .success(let found) = store.range(request) else { return (0, .zero) }
      let bytes = found.records.reduce(0) {
        $0 + Int(store.options.keySizeInBytes) + Int($1.record.value.sizeInBytes)
      }
      let machine = engine.groups[engine.cluster(of: member)].plan.machine
      return (
        bytes, machine.keyWalk * Int64(found.count) + machine.keyRead * Int64(found.records.count)
      )
    default: return (0, .zero)
    }
  }

  /// Sends the prepared response to `id`, unless a crash or a new attempt has discarded it.
  public mutating func sendResponse(_ id: OperationID) {
    let (member, bytes) = (operations[id].member, operations[id].unsentBytes)
    guard bytes > 0, !engine.deferIfPaused(member, RequestEvent.responseReady(id)) else { return }
    (operations[id].unsentBytes, operations[id].times.responded) = (0, now)
    sendToForwarderOrClient(id, from: member, bytes: bytes, isFailure: false)
  }

  /// Sends an error from `member` or its host, unless the request has been answered already.
  public mutating func fail(_ id: OperationID, from member: MemberIndex, _ failure: RequestFailure)
  {
    guard !operations[id].isAnswered else { return }
    (operations[id].isAnswered, operations[id].failure) = (true, failure)
    sendToForwarderOrClient(id, from: member, bytes: Engine.frameBytes, isFailure: true)
  }

  /// Sends a response to the member that forwarded the request, or else to the client.
  private mutating func sendToForwarderOrClient(
    _ id: OperationID, from member: MemberIndex, bytes: Int, isFailure: Bool
  ) {
    guard let forwarder = operations[id].forwarder else {
      return sendToClient(id, from: member, bytes: bytes, isFailure: isFailure)
    }
    let connection = ClusterConnection(
      .forwards, from: engine.cluster(of: forwarder), to: engine.cluster(of: member))
    let event = RequestEvent.forwardedResponseArrived(id, isFailure: isFailure)
    if let arrival = federation?.transport.network.sendAtOnce(
      bytes: bytes, over: connection, .back, as: .forward, &engine)
    {
      return schedule(event, for: forwarder, at: arrival)
    }
    var message = RemoteMessage(
      bytes: bytes, as: .forward, arrival: event, .client, actor: ActorID(forwarder))
    message.expiry = operations[id].deadline
    federation?.transport.network.hold(message, in: connection, .back, &engine)
  }

  /// Relays the response of another cluster to the client, if the forwarding member is still up.
  public mutating func relayResponse(_ id: OperationID, isFailure: Bool) {
    guard let forwarder = operations[id].forwarder, engine.members[forwarder].isUp else { return }
    let event = RequestEvent.forwardedResponseArrived(id, isFailure: isFailure)
    if engine.deferIfPaused(forwarder, event) { return }
    let payload = operations[id].kind.isRead ? Int(operations[id].value.sizeInBytes) : 0
    let bytes = isFailure ? Engine.frameBytes : Engine.etcdRequestBytes + payload
    sendToClient(id, from: forwarder, bytes: bytes, isFailure: isFailure)
  }

  private mutating func sendToClient(
    _ id: OperationID, from member: MemberIndex, bytes: Int, isFailure: Bool
  ) {
    let (load, isBulk) = (operations[id].load, bytes > Self.largestOrderedResponse)
    let event: RequestEvent = isFailure ? .failureArrived(id) : .responseArrived(id)
    guard let arrival = transmit(bytes: bytes, of: id, with: member, .back, isBulk: isBulk) else {
      return holdResponse(event, to: id, from: member, bytes: bytes)
    }
    schedule(event, for: load, at: loads[load].responseHop.delivery(of: arrival))
  }

  // MARK: Timeouts and crashes

  /// Schedules the check of the oldest request at `member`, unless a check is already scheduled.
  mutating func scheduleDeadline(at member: MemberIndex) {
    guard !servers[member].hasDeadlineEvent, let deadline = servers[member].deadlines.nextDeadline
    else { return }
    servers[member].hasDeadlineEvent = true
    engine.schedule(
      RequestEvent.serverDeadline(member), at: max(deadline, now), .timer, actor: ActorID(member))
  }

  /// Fails the requests at `member` whose request timeout has expired. The timers of a paused
  /// member fire when it resumes.
  public mutating func expireRequests(at member: MemberIndex) {
    if engine.deferIfPaused(member, RequestEvent.serverDeadline(member)) {
      servers[member].isDeadlineEventHeld = true
      return
    }
    servers[member].isDeadlineEventHeld = false
    servers[member].hasDeadlineEvent = false
    while let id = popAnsweredOrExpiredRequest(at: member) {
      // The entry can be that of an earlier attempt at the same member.
      guard operations.isWaiting(id, at: member), operations[id].hasArrived,
        serverDeadline(of: id) <= now
      else { continue }
      fail(id, from: member, timeoutError(of: id, at: member))
    }
    scheduleDeadline(at: member)
  }

  /// Removes the oldest request at `member` if it has been answered or has timed out.
  private mutating func popAnsweredOrExpiredRequest(at member: MemberIndex) -> OperationID? {
    let (operations, now) = (operations, now)
    return servers[member].deadlines.popFirst(at: now) { operations.isWaiting($0, at: member) }
  }

  /// Returns the error for a request that has timed out at `member`. For a write, etcd names the
  /// likely cause: an election or a lost connection (v3_server.go, parseProposeCtxErr).
  private func timeoutError(of id: OperationID, at member: MemberIndex) -> RequestFailure {
    guard operations[id].kind.isWrite else { return .timedOut }
    let start = operations[id].times.processed
    if engine.members[member].hasHeldProposals(since: start) { return .notProposed }
    let electionTimeout = engine.groups[engine.cluster(of: member)].plan.electionTimeout
    if let elected = engine.runtimes[member].electedAt, start < elected,
      start > elected - electionTimeout * 2
    {
      return .timedOutAfterLeaderFailure
    }
    let leader = engine.members[member].knownLeader
    guard leader != .none else { return .timedOut }
    var wasConnected = engine.connectionTimes(of: member).map { $0 ?? .distantFuture < start }
    wasConnected[engine.position(of: member)] = true
    let isConnected =
      leader == engine.members[member].id
      ? wasConnected.count { $0 } > wasConnected.count / 2 : wasConnected[leader.position]
    return isConnected ? .timedOut : .timedOutAfterConnectionLoss
  }

  /// Drops the requests and unsent responses of `member`, which has crashed.
  public mutating func dropRequests(at member: MemberIndex, resetsConnections: Bool) {
    // The events that a paused member has held back are lost with its process.
    if servers[member].isDeadlineEventHeld {
      (servers[member].hasDeadlineEvent, servers[member].isDeadlineEventHeld) = (false, false)
    }
    heldWrites = heldWrites.filter { $0.value.operation.member != member }
    for id in servers[member].deadlines.removeAll() where operations.member(serving: id) == member {
      if operations[id].unsentBytes > 0 {
        (operations[id].unsentBytes, operations[id].isAnswered) = (0, false)
      }
      if resetsConnections { fail(id, from: member, .reset) }
    }
  }
}
