import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

// The parts of leases and services that concern others, too.
extension Simulation {
  /// Answers the keepalives that a lessor has settled.
  mutating func answerKeepAlives() {
    if leases.answered.isEmpty { return }
    let answered = leases.answered
    leases.answered.removeAll(keepingCapacity: true)
    for (id, m) in answered { answer(id, from: m) }
  }

  /// Finishes the calls of services that are over.
  mutating func finishEnded() {
    if clients.ended.isEmpty { return }
    let ended = clients.ended
    clients.ended.removeAll(keepingCapacity: true)
    for (id, succeeded) in ended { finish(id, succeeded: succeeded) }
  }

  mutating func serveLeaseRequest(_ id: OperationID, _ operation: Operation, at m: MemberPlace) {
    guard let request = leases.requests[id] else { return }
    switch request.kind {
    case .grant:
      let ttl = clients.loads[operation.load].plan.shape.ttl.nanoseconds / 1_000_000_000
      propose(m, .leaseGrant(request.lease, ttl: ttl), id)
    case .attach:
      propose(
        m, .put(PutRequest(operation.key, operation.value, lease: request.lease)), id)
    case .keepAlive:
      let renewal = Renewal(operation: id, lease: request.lease, member: m)
      leases.renew(leases.renewals.insert(renewal), &clients, &engine)
      answerKeepAlives()
    }
  }

  mutating func runLessor(_ m: MemberPlace, _ incarnation: UInt32) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation,
      let due = leases.lessors[m].due, due <= engine.now
    else { return }
    if engine.deferIfPaused(m, .lessor(member: m, incarnation: incarnation)) { return }
    leases.lessors[m].due = nil
    let now = engine.now
    engine.members[m].revokeExpiredLeases(
      at: now, books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
    leases.scheduleLessor(m, &engine)
  }
}
