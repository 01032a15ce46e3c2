import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel
import Workloads

extension Simulation {
  mutating func receiveRequest(_ id: OperationID) {
    let now = engine.now
    guard let m = clients.servingMember(of: id) else { return }
    if engine.deferIfPaused(m, .requestArrived(id)) { return }
    engine.digest.combine(id.word)
    guard engine.isServing(m) else { return fail(id, from: m, .refused) }
    clients.operations[id.slot]?.way.arrived = now
    let g = engine.runtimes[m].group
    engine.runtimes[m].open.append(id, deadline: now + engine.groups[g].plan.requestTimeout)
    engine.scheduleExpiry(m)
    let machine = engine.groups[g].plan.machine
    let bytes = clients.payload(of: id)
    guard machine.request > .zero || machine.wakeUp > .zero || bytes > 0 else {
      return serveRequest(id)
    }
    let processed = engine.process(machine.request, at: m)
    engine.agenda.schedule(
      .requestProcessed(id), at: engine.copy(bytes, at: m, from: processed), .client,
      actor: ActorID(m))
  }

  mutating func serveRequest(_ id: OperationID) {
    let now = engine.now
    guard let m = clients.servingMember(of: id) else { return }
    if engine.deferIfPaused(m, .requestProcessed(id)) { return }
    guard engine.members[m].isUp, let operation = clients.operations[id.slot] else { return }
    let free = engine.members[m].backendHeldUntil
    if free > now, clients.isReading(id, operation.kind), !operation.kind.namesService {
      engine.agenda.schedule(.requestProcessed(id), at: free, .client, actor: ActorID(m))
      return
    }
    clients.operations[id.slot]?.way.processed = now
    if let authority = clients.authority(for: operation, at: m, &engine) {
      return forward(id, from: m, to: authority)
    }
    let g = engine.runtimes[m].group
    let request = MemberRequestID(id.word)
    if engine.members[m].node.isLearner, !operation.kind.isServedByLearners {
      return fail(id, from: m, .learner)
    }
    if clients.loads[operation.load].plan.isByHand { return edit(id, operation, at: m) }
    switch operation.kind {
    case .put where engine.mayMeetLimit(operation.value, at: m):
      propose(m, .put(PutRequest(operation.key, operation.value)), id)
    case .put:
      propose(m, .put(operation.key, operation.value), id)
    case .delete where federation?.shared != nil:
      // A deletion is a version, which others merge with theirs.
      federation?.shared?.expectDeletion(operation.value.identity)
      propose(m, .put(operation.key, operation.value.asTombstone), id)
    case .delete:
      let deletion = federation?.setup.deletion(
        of: operation.key, in: engine.members[m].store, engine.keys.catalogue, at: now)
      propose(m, .mutations([deletion ?? .delete(operation.key)]), id)
    case .compareAndSwap:
      let expected = engine.members[m].store.record(of: operation.key)?.modRevision ?? Revision(0)
      propose(
        m, .compareAndSwap(operation.key, expected: expected, operation.value), id)
    case .linearizableGet:
      engine.members[m].readLinearizably(
        request, at: now, books: &engine.groups[g].books, output: &engine.output)
      drain(m)
    case .serializableGet, .serializableRange:
      answer(id, from: m)
    case .txn, .update, .linearizableRange, .deleteRange, .lease, .watch:
      serveLarge(id, operation, at: m)
    case .resolve, .call: lookUp(id, at: m)
    }
  }

  private mutating func propose(_ m: MemberPlace, _ mutation: Mutation, _ id: OperationID) {
    let now = engine.now
    let g = engine.runtimes[m].group
    if federation != nil,
      engine.keys.catalogue.refusal(ofWriteTo: mutation.key, by: g) != nil
    {
      return fail(id, from: m, .notOwner)
    }
    if engine.members[m].knownLeader != .none { clients.operations[id.slot]?.way.proposed = now }
    engine.members[m].propose(
      [mutation], request: MemberRequestID(id.word), at: now, books: &engine.groups[g].books,
      output: &engine.output)
    drain(m)
  }

  mutating func answerWrite(_ m: MemberPlace, _ write: MemberOutput.AppliedWrite) {
    let now = engine.now
    if let number = write.request.commitNumber {
      federation?.answerFederation(number, write.result, &engine)
      return
    }
    let id = OperationID(word: write.request.rawValue)
    guard clients.servingMember(of: id) == m else { return }
    if let trace = engine.groups[engine.runtimes[m].group].books.commits.trace(of: write.index) {
      clients.operations[id.slot]?.way.commit = trace
      if trace.leader != engine.members[m].id {
        clients.operations[id.slot]?.way.told = engine.runtimes[m].passing.time(
          ofCommit: write.index)
      }
      if clients.operations[id.slot]?.way.proposed == .zero {
        clients.operations[id.slot]?.way.proposed = min(trace.proposed, now)
      }
    }
    if write.result.error != nil || clients.operations[id.slot]?.failure != nil,
      refuseApplied(id, m, write.result)
    {
      return
    }
    if clients.operations[id.slot]?.owner == .guardedUpdate { clients.noteUpdate(id, write.result) }
    if case .granted(let lease) = write.result.effect {
      leases.watch.renewed(lease, ttl: engine.members[m].store.leases[lease]?.ttl ?? 0, at: now)
    }
    answer(id, from: m, at: engine.runtimes[m].backend.write(at: now))
  }

  mutating func answerRead(_ m: MemberPlace, _ read: MemberOutput.ServedRead) {
    let id = OperationID(word: read.request.rawValue)
    // A round that began before the client asked again answers what it has given up.
    guard clients.servingMember(of: id) == m,
      read.trace.roundStarted >= clients.operations[id.slot]?.way.processed ?? .zero
    else { return }
    clients.operations[id.slot]?.way.read = read.trace
    clients.addPassing(to: id, read.trace, at: m, &engine)
    answer(id, from: m)
  }

  mutating func refuse(
    _ m: MemberPlace, _ refusal: (request: MemberRequestID, reason: MemberOutput.Refusal)
  ) {
    if let number = refusal.request.commitNumber {
      federation?.loseCommit(number, &engine)
      return
    }
    if refusal.request == .none { return }
    let id = OperationID(word: refusal.request.rawValue)
    guard clients.servingMember(of: id) == m else { return }
    switch refusal.reason {
    case .proposalDropped: fail(id, from: m, .dropped)
    case .tooManyRequests: fail(id, from: m, .tooManyRequests)
    case .leaderChanged: fail(id, from: m, .leaderChanged)
    case .timedOut: fail(id, from: m, .timedOut)
    }
  }

  /// The member answers: the reply leaves for the client.
  mutating func answer(_ id: OperationID, from m: MemberPlace) {
    answer(id, from: m, at: engine.now)
  }

  /// The same at `now`, which may lie a little ahead: the backend holds the write up.
  private mutating func answer(_ id: OperationID, from m: MemberPlace, at now: SimTime) {
    guard clients.operations[id.slot]?.isAnswered == false,
      let load = clients.operations[id.slot]?.load,
      let kind = clients.operations[id.slot]?.kind, let key = clients.operations[id.slot]?.key
    else { return }
    if let rule = clients.loads[load].plan.session, !keepsSession(id, rule, key, at: m) {
      return
    }
    clients.operations[id.slot]?.isAnswered = true
    clients.operations[id.slot]?.way.answered = now
    let isGet = kind == .linearizableGet || kind == .serializableGet
    if isGet, engine.ledger != nil, clients.operations[id.slot]?.isMeasured == true,
      let began = clients.operations[id.slot]?.way.sent
    {
      noteRead(key, at: m, began: began, region: clients.loads[load].plan.region, kind: kind)
    }
    let value =
      isGet
      ? Int(engine.members[m].store.record(of: key)?.value.sizeInBytes ?? 0)
      : answerBytes(id, kind, key, at: m)
    clients.operations[id.slot]?.unsent = Engine.requestBytes + value
    let ready = engine.copy(value, at: m, from: now)
    guard ready > engine.now else { return sendAnswer(id) }
    engine.agenda.schedule(.answerReady(id), at: ready, .client, actor: ActorID(m))
  }

  /// The answer is complete, and leaves.
  mutating func sendAnswer(_ id: OperationID) {
    guard let m = clients.servingMember(of: id), let load = clients.operations[id.slot]?.load,
      let bytes = clients.operations[id.slot]?.unsent, bytes > 0
    else { return }
    if engine.deferIfPaused(m, .answerReady(id)) { return }
    clients.operations[id.slot]?.unsent = 0
    clients.operations[id.slot]?.way.answered = engine.now
    if sendBack(id, from: m, bytes: bytes, isFailure: false) { return }
    clients.reply(.replyArrived(id), load, from: m, bytes: bytes, &engine)
  }

  /// Bytes of the values in an answer that is not a get's.
  private mutating func answerBytes(
    _ id: OperationID, _ kind: LoadPlan.Operation, _ key: KeyID, at m: MemberPlace
  ) -> Int {
    switch kind {
    case .update: return clients.answerUpdateRead(id, key, at: m, &engine)
    case .linearizableRange, .serializableRange:
      watches.lists[id]?.revision = engine.members[m].store.revision
      return clients.operations[id.slot].map { clients.rangeBytes($0, at: m, &engine) } ?? 0
    case .put, .linearizableGet, .serializableGet, .delete, .compareAndSwap, .resolve, .txn,
      .deleteRange, .lease, .watch, .call:
      return 0
    }
  }

  /// The member, or its host, reports a failure to the client.
  mutating func fail(_ id: OperationID, from m: MemberPlace, _ failure: RequestFailure) {
    guard let operation = clients.operations[id.slot], !operation.isAnswered else { return }
    clients.operations[id.slot]?.isAnswered = true
    clients.operations[id.slot]?.failure = failure
    if sendBack(id, from: m, bytes: Engine.frameBytes, isFailure: true) { return }
    clients.reply(.failureArrived(id), operation.load, from: m, bytes: Engine.frameBytes, &engine)
  }

  mutating func expireRequests(_ m: MemberPlace) {
    engine.runtimes[m].hasExpiry = false
    while let id = clients.popRequest(m, &engine) {
      if clients.isOpen(id, at: m) { fail(id, from: m, clients.timeout(of: id, at: m, &engine)) }
    }
    engine.scheduleExpiry(m)
  }
}
