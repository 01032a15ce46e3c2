import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension Simulation {
  /// Whether member `m` may answer now: what it shows, or wrote, is not older than what the
  /// client's session has seen, or that is accepted. Otherwise the answer comes later.
  mutating func keepsSession(
    _ id: OperationID, _ rule: LoadPlan.Session, _ key: KeyID, at m: MemberPlace
  ) -> Bool {
    guard let operation = clients.operations[id.slot], let shown = place(of: operation, at: m)
    else {
      return true
    }
    clients.operations[id.slot]?.shown = shown
    guard operation.kind.isRead, shown < operation.seen else { return true }
    if !operation.isBehind, operation.isMeasured {
      engine.recorder.federation.fellBehindSession(
        region: clients.loads[operation.load].plan.region)
    }
    clients.operations[id.slot]?.isBehind = true
    switch rule {
    case .accept: return true
    case .askOwner where !operation.isBehind: askOwner(id, of: key, from: m)
    case .askOwner, .wait: engine.runtimes[m].held.append(id)
    }
    return false
  }

  private mutating func askOwner(_ id: OperationID, of key: KeyID, from m: MemberPlace) {
    let g = engine.runtimes[m].group
    let owner = federation?.setup.authority ?? engine.keys.catalogue.owner(of: key)
    if federation != nil, let owner, owner != g {
      // Through a broker no way leads there: the copy has to come.
      guard federation?.path(from: g, to: owner) != nil else {
        return engine.runtimes[m].held.append(id)
      }
      return forward(id, from: m, to: owner)
    }
    let now = engine.now
    engine.members[m].readLinearizably(
      MemberRequestID(id.word), at: now, books: &engine.groups[g].books, output: &engine.output)
    drain(m)
  }

  /// Member `m` has applied something: reads that waited for it are answered.
  mutating func answerHeld(_ m: MemberPlace) {
    let held = engine.runtimes[m].held
    engine.runtimes[m].held.removeAll(keepingCapacity: true)
    for id in held where clients.isOpen(id, at: m) { answer(id, from: m) }
  }

  /// The place, among the versions of its object, of the one that the operation shows or wrote.
  private mutating func place(of operation: Operation, at m: MemberPlace) -> UInt32? {
    let (g, now) = (engine.runtimes[m].group, engine.now)
    let replica =
      federation != nil ? ReplicaID(g) : ReplicaID(engine.groups[g].position(of: m))
    guard let ledger = engine.ledger,
      ledger.isPlaced(operation.key, at: replica)
        || engine.keys.catalogue.owner(of: operation.key) == g
    else { return nil }
    let wrote = operation.kind == .put || operation.kind == .compareAndSwap
    return ledger.place(
      of: operation.key,
      wrote ? .value(operation.value.identity) : sighting(of: operation.key, at: m), at: replica,
      now: now)
  }
}
