import Federation
import KeyValue
import Plans
import SimKernel
import SimNetwork

// Where one cluster owns all objects, the others pass writes on to it.
extension Simulation {
  /// Member `m` passes the request on to the cluster that owns the object.
  mutating func forward(_ id: OperationID, from m: MemberPlace, to authority: ClusterID) {
    let g = engine.runtimes[m].group
    guard let target = federation?.readsFrom[authority],
      let path = federation?.path(from: g, to: authority),
      let operation = clients.operations[id.slot]
    else { return fail(id, from: m, .notOwner) }
    let bytes = Engine.requestBytes + (operation.kind.isRead ? 0 : Int(operation.value.sizeInBytes))
    engine.recorder.sent(
      .forward, from: engine.groupRegion(g), to: engine.groupRegion(authority), bytes: bytes,
      at: engine.now)
    clients.operations[id.slot]?.forwarder = m
    clients.operations[id.slot]?.member = target
    guard case .arrives(let arrival) = engine.network.send(on: path, bytes: bytes, at: engine.now)
    else { return }
    engine.agenda.schedule(.requestArrived(id), at: arrival, .client, actor: ActorID(target))
  }

  /// Sends the answer of `m` back to who forwarded the request; false if nobody did.
  mutating func sendBack(
    _ id: OperationID, from m: MemberPlace, bytes: Int, isFailure: Bool
  ) -> Bool {
    guard let forwarder = clients.operations[id.slot]?.forwarder else { return false }
    let (authority, g) = (engine.runtimes[m].group, engine.runtimes[forwarder].group)
    engine.recorder.sent(
      .forward, from: engine.groupRegion(authority), to: engine.groupRegion(g), bytes: bytes,
      at: engine.now)
    guard let path = federation?.path(from: authority, to: g),
      case .arrives(let arrival) = engine.network.send(on: path, bytes: bytes, at: engine.now)
    else { return true }
    engine.agenda.schedule(
      .forwardedBack(id, isFailure: isFailure), at: arrival, .client, actor: ActorID(forwarder))
    return true
  }
}

extension LoadPlan.Operation {
  /// Whether it may change an object that clients share.
  var changesObjects: Bool {
    switch self {
    case .put, .delete, .compareAndSwap, .txn, .update, .deleteRange: true
    case .linearizableGet, .serializableGet, .resolve, .linearizableRange, .serializableRange,
      .lease, .watch, .call:
      false
    }
  }
}
