import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel

extension Simulation {
  /// Serves the operations that take more than one key or request.
  mutating func serveLarge(_ id: OperationID, _ operation: Operation, at m: MemberPlace) {
    switch operation.kind {
    case .txn where operation.owner == .lease:
      serveLeaseRequest(id, operation, at: m)
    case .lease: serveLeaseRequest(id, operation, at: m)
    case .txn: propose(m, .txn(clients.puts(of: operation)), id)
    case .deleteRange:
      propose(m, .deleteRange(DeleteRangeRequest(clients.range(of: operation, &engine))), id)
    case .linearizableRange: readLinearizably(id, at: m)
    case .update: serveUpdate(id, operation, at: m)
    case .put, .linearizableGet, .serializableGet, .serializableRange, .delete, .compareAndSwap,
      .resolve, .watch, .call:
      break
    }
  }

  mutating func readLinearizably(_ id: OperationID, at m: MemberPlace) {
    engine.members[m].readLinearizably(
      MemberRequestID(id.word), at: engine.now,
      books: &engine.groups[engine.runtimes[m].group].books,
      output: &engine.output)
    drain(m)
  }

  /// Checks `command` as etcd's server does before it proposes (v3rpc/key.go, v3rpc/quota.go,
  /// v3_server.go), and proposes it.
  mutating func propose(_ m: MemberPlace, _ command: Command, _ id: OperationID) {
    let (now, g) = (engine.now, engine.runtimes[m].group)
    let store = engine.members[m].store
    if let key = clients.operations[id.slot]?.key, federation != nil,
      engine.keys.catalogue.refusal(ofWriteTo: key, by: g) != nil
    {
      return fail(id, from: m, .notOwner)
    }
    var command = command
    if let error = RequestLimits().refusal(of: command, store.options) {
      return fail(id, from: m, .etcd(error))
    }
    if store.isOverQuota(for: command) {
      // The answer waits for the alarm.
      clients.operations[id.slot]?.failure = .etcd(.noSpace)
      command = engine.spaceAlarm(m)
    }
    if engine.members[m].knownLeader != .none { clients.operations[id.slot]?.way.proposed = now }
    engine.members[m].propose(
      command, request: MemberRequestID(id.word), at: now, books: &engine.groups[g].books,
      output: &engine.output)
    drain(m)
  }

  /// Reports to its client a write that was refused when it was applied, or that was applied beyond
  /// the quota, which raises the alarm (etcd server.go, applyEntryNormal). Returns whether the
  /// client receives a failure.
  mutating func refuseApplied(_ id: OperationID, _ m: MemberPlace, _ result: Store.ApplyResult)
    -> Bool
  {
    if let told = clients.operations[id.slot]?.failure {
      fail(id, from: m, told)
      return true
    }
    guard let error = result.error else { return false }
    if error == .noSpace, engine.members[m].store.alarms.isEmpty {
      engine.proposeAside(engine.spaceAlarm(m), request: .none, at: m)
    }
    fail(id, from: m, .etcd(error))
    return true
  }

  /// The request of a guarded update reached its member.
  mutating func serveUpdate(_ id: OperationID, _ operation: Operation, at m: MemberPlace) {
    guard let update = clients.updates[id] else { return }
    if !update.hasRead { return readLinearizably(id, at: m) }
    let put = PutRequest(operation.key, operation.value)
    propose(
      m,
      .txn(
        TxnRequest(
          compares: [Compare(operation.key, .equal, .modRevision(update.expected))],
          success: [.put(put)], failure: [.range(RangeRequest(operation.key))])),
      id)
  }

  /// A client of member `m` changes a copy by hand.
  mutating func edit(_ id: OperationID, _ operation: Operation, at m: MemberPlace) {
    guard let copy = engine.members[m].store.record(of: operation.key) else {
      return fail(id, from: m, .notFound)
    }
    let edit: Mutation =
      operation.kind == .delete
      ? .delete(operation.key)
      : .compareAndSwap(operation.key, expected: copy.modRevision, operation.value)
    engine.members[m].propose(
      [edit],
      request: MemberRequestID(id.word), at: engine.now,
      books: &engine.groups[engine.runtimes[m].group].books,
      output: &engine.output)
    drain(m)
  }
}
