import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// A write that has left its client, but not yet reached a member. The client cannot take it back,
/// so it outlives its operation.
public struct HeldWrite: Sendable {
  var operation: Operation
  /// What the member proposes; nil for a plain write. An owner sets it when the operation fails.
  public var command: Command?
  /// Whether it has arrived after its client gave up, and has queued for the member's processor.
  var isQueued: Bool = false
}

// The requests and responses that a connection holds.
extension ClientContext {
  /// Sends a message between the client of `id` and `member`. Returns when it arrives, or nil if
  /// that is not known yet. The lookup of a service does not use etcd's connection.
  @inline(__always) mutating func transmit(
    bytes: Int, of id: OperationID, with member: MemberIndex, _ direction: ConnectionDirection,
    isBulk: Bool = false
  ) -> SimTime? {
    let client = operations[id].client
    guard operations[id].kind.namesService else {
      let connection = clients[client][member].connection
      return engine.send(bytes: bytes, over: connection, direction, isBulk: isBulk)
    }
    guard !engine.runtimes[member].isDestroyed else { return nil }
    let paths = clients[client][member].path
    let path = direction == .out ? paths.out : paths.back
    return engine.send(bytes: bytes, on: path, as: .client, isBulk: isBulk)
  }

  /// Leaves the request of `id` with its connection. Until the socket has room for it, its timeout
  /// still cancels it.
  mutating func holdRequest(_ id: OperationID, bytes: Int) {
    startAcknowledgmentTimeout(of: operations[id].subchannel)
    guard !operations[id].kind.namesService else { return }
    let isHeld = engine.hold(
      bytes: bytes, in: clients[operations[id].subchannel].connection, .out,
      for: ActorID(operations[id].member),
      arrival: RequestEvent.heldRequestArrived(operations.attempt(at: id)),
      expiry: operations[id].deadline, onExpiry: .heldRequestCanceled(id))
    if isHeld, operations[id].kind.changesObjects {
      heldWrites[id] = HeldWrite(operation: operations[id])
    }
  }

  /// Leaves a request in the socket of its member, which is paused.
  mutating func holdAtPausedMember(_ attempt: AttemptID) {
    let operation = operations[attempt.operation]
    guard operation.kind.changesObjects else {
      _ = engine.deferIfPaused(operation.member, RequestEvent.requestArrived(attempt))
      return
    }
    heldWrites[attempt.operation] = HeldWrite(operation: operation)
    engine.deferWrite(RequestEvent.heldRequestArrived(attempt), at: operation.member)
  }

  /// Leaves the response to `id` with its connection. `event` reports its arrival.
  mutating func holdResponse(
    _ event: RequestEvent, to id: OperationID, from member: MemberIndex, bytes: Int
  ) {
    guard !operations[id].kind.namesService else { return }
    let load = operations[id].load
    engine.hold(
      bytes: bytes, in: clients[operations[id].client][member].connection, .back,
      for: engine.clientActor(load),
      arrival: event, expiry: operations[id].deadline)
  }

  /// Passes a request that was held to its member. Returns it instead if it is a write whose client
  /// has given up, and which the member serves now.
  public mutating func receiveHeldRequest(_ attempt: AttemptID) -> HeldWrite? {
    let id = attempt.operation
    if let member = heldWrites[id]?.operation.member,
      engine.runtimes[member].isPaused
    {
      engine.deferWrite(RequestEvent.heldRequestArrived(attempt), at: member)
      return nil
    }
    let write = heldWrites.removeValue(forKey: id)
    if operations.isCurrent(attempt) {
      schedule(RequestEvent.requestArrived(attempt), for: operations[id].member, at: now)
      return nil
    }
    guard var write, engine.isServing(write.operation.member) else { return nil }
    if write.isQueued { return write }
    write.isQueued = true
    heldWrites[id] = write
    let member = write.operation.member
    let done = engine.process(
      engine.groups[engine.cluster(of: member)].plan.machine.request, at: member)
    schedule(RequestEvent.heldRequestArrived(attempt), for: member, at: done)
    return nil
  }

  /// Gives a write whose client has given up an ID, until `endServing` follows in the same event.
  /// gRPC sends a deadline as the time that remains, so the member cannot tell that it has passed.
  public mutating func beginServing(_ write: HeldWrite) -> OperationID {
    var operation = write.operation
    (operation.isGivenUp, operation.isAnswered) = (true, true)
    return operations.insert(operation)
  }

  public mutating func endServing(abandoned id: OperationID) {
    rememberIfUncertain(id, operations.remove(id))
  }

  /// Emits how long `operation` was in flight while a connection that it needed was stalled.
  func measureRetransmissionWait(of operation: Operation) {
    guard operation.isMeasured, !operation.kind.namesService else { return }
    let connection = clients[operation.subchannel].connection
    var wait = engine.connections[connection].timeStalled(from: operation.intended, to: now)
    if !operation.kind.isSerializableRead {
      wait = max(wait, engine.timeStalled(operation.member, since: operation.intended))
    }
    if wait > .zero { emitRetransmissionWait(wait, of: operation.load) }
  }

  public func emitRetransmissionWait(_ wait: SimDuration, of load: LoadIndex) {
    let labels = engine.plan.labels(region: loads[load].plan.region)
    engine.emit(.sample(.retransmissionWait, labels, wait.nanoseconds))
  }
}
