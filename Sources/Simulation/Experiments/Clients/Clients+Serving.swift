import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel

extension Clients {
  mutating func puts(of operation: Operation) -> TxnRequest {
    let shape = loads[operation.load].plan.shape
    return TxnRequest(
      success: (0..<UInt32(shape.puts)).map { i in
        .put(PutRequest(KeyID(operation.key.index &+ i), operation.value))
      })
  }

  /// The keys that a range operation means.
  mutating func range(of operation: Operation, _ engine: inout Engine) -> KeyRange {
    let load = loads[operation.load]
    return engine.keys.range(
      from: operation.key, span: load.plan.shape.span, of: load.keyBlock,
      isEverybodys: load.plan.ownership == .any)
  }

  /// Returns the bytes of the keys and values in the answer to a range; 0 if the store refuses it.
  mutating func rangeBytes(_ operation: Operation, at m: MemberPlace, _ engine: inout Engine) -> Int
  {
    var request = RangeRequest(range(of: operation, &engine))
    request.limit = Int64(loads[operation.load].plan.shape.limit)
    let store = engine.members[m].store
    guard case .success(let found) = store.range(request) else { return 0 }
    return found.records.reduce(0) {
      $0 + Int(store.options.keySizeInBytes) + Int($1.record.value.sizeInBytes)
    }
  }

  /// Returns the timeout error for a request that a member gives up. A write that began within two
  /// election timeouts before this member was elected may have failed with the old leader, or with
  /// a connection that was lost since (etcd v3_server.go, parseProposeCtxErr).
  mutating func timeout(of id: OperationID, at m: MemberPlace, _ engine: inout Engine)
    -> RequestFailure
  {
    guard let operation = operations[id.slot], operation.kind.isWrite else { return .timedOut }
    let start = operation.way.processed
    if let elected = engine.runtimes[m].electedAt {
      let plan = engine.groups[engine.runtimes[m].group].plan
      let lost = elected - plan.heartbeat * Int64(2 * plan.electionTicks)
      if start > lost, start < elected { return .timedOutAfterLeaderFailure }
    }
    return engine.isConnected(m, since: start) ? .timedOut : .timedOutAfterConnectionLoss
  }

  /// The member answers an update's read with what it holds; returns the size of the value.
  mutating func answerUpdateRead(
    _ id: OperationID, _ key: KeyID, at m: MemberPlace, _ engine: inout Engine
  ) -> Int {
    guard updates[id]?.hasRead == false else { return 0 }
    let record = engine.members[m].store.record(of: key)
    updates[id]?.expected = record?.modRevision ?? Revision(0)
    return Int(record?.value.sizeInBytes ?? 0)
  }

  /// An update's transaction was applied; where its guard failed, the answer brings the key as it
  /// is.
  mutating func noteUpdate(_ id: OperationID, _ result: Store.ApplyResult) {
    updates[id]?.foundConflict = !result.succeeded
    guard !result.succeeded, case .range(let found)? = result.answers.first else { return }
    updates[id]?.expected = found.records.first?.record.modRevision ?? Revision(0)
  }

  /// An answer of an update reached its client; whether another request follows.
  mutating func continueUpdate(
    _ id: OperationID, _ operation: Operation, at m: MemberPlace, _ engine: inout Engine
  ) -> Bool {
    guard var update = updates[id] else { return false }
    let isDone = update.hasRead && !update.foundConflict
    if isDone { return false }
    let g = engine.runtimes[m].group
    update.add(
      LatencySplit.parts(
        operation.way, isRead: !update.hasRead, from: update.since,
        server: engine.groups[g].memberID(of: m).rawValue, finished: engine.now))
    if update.foundConflict { engine.recorder.conflicted(operation) }
    update.hasRead = true
    update.foundConflict = false
    update.since = engine.now
    updates[id] = update
    attempt(id, operation.load, at: m, &engine)
    return true
  }

  /// The cluster that must execute `operation`, if that is not the one of member `m`.
  mutating func authority(for operation: Operation, at m: MemberPlace, _ engine: inout Engine)
    -> ClusterID?
  {
    guard let authority = engine.plan.federation?.owner, operation.kind.changesObjects,
      !loads[operation.load].plan.isByHand,
      engine.runtimes[m].group != authority
    else { return nil }
    return authority
  }

  /// The forwarder hands the answer to the client, unless it died meanwhile.
  mutating func passOn(_ id: OperationID, isFailure: Bool, _ engine: inout Engine) {
    guard operations.generation(of: id.slot) == id.generation,
      let operation = operations[id.slot], let forwarder = operation.forwarder,
      engine.members[forwarder].isUp
    else { return }
    let value = operation.kind.isRead ? Int(operation.value.sizeInBytes) : 0
    reply(
      isFailure ? .failureArrived(id) : .replyArrived(id), operation.load, from: forwarder,
      bytes: isFailure ? Engine.frameBytes : Engine.requestBytes + value, &engine)
  }

  /// Member `m` sends `message`: requests of its clients may leave with it.
  mutating func notePassing(_ message: Message, from m: MemberPlace, _ engine: inout Engine) {
    let now = engine.now
    switch message.type {
    case .readIndex:
      // Asked again, the first question may have been answered already.
      let question = message.entries.first?.data ?? []
      if engine.runtimes[m].passing.question == question { break }
      engine.runtimes[m].passing.question = question
      engine.runtimes[m].passing.readPassedOn = now
    case .propose:
      for entry in message.entries {
        guard let request = Member.request(of: entry), request.commitNumber == nil else { continue }
        let id = OperationID(word: request.rawValue)
        if servingMember(of: id) == m { operations[id.slot]?.way.passedOn = now }
      }
    default: break
    }
  }

  /// Completes the way of a read that member `m` had confirmed elsewhere.
  mutating func addPassing(
    to id: OperationID, _ trace: ReadTrace, at m: MemberPlace, _ engine: inout Engine
  ) {
    let passing = engine.runtimes[m].passing
    if trace.roundStarted...max(trace.roundStarted, trace.atLeader) ~= passing.readPassedOn {
      operations[id.slot]?.way.passedOn = passing.readPassedOn
    }
    if trace.confirmed...max(trace.confirmed, trace.indexKnown) ~= passing.readTold {
      operations[id.slot]?.way.told = passing.readTold
    }
  }
}
