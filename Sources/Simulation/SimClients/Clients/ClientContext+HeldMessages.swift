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
}

// The requests and responses that a stalled connection holds.
extension ClientContext {
  /// Sends a message between the client of `id` and `member`. Returns when it arrives, or nil if it
  /// has not left. The lookup of a service does not use etcd's connection, and is never held.
  @inline(__always) mutating func transmit(
    bytes: Int, of id: OperationID, with member: MemberIndex, _ direction: ConnectionDirection,
    isBulk: Bool = false
  ) -> SimTime? {
    let load = operations[id].load
    guard operations[id].kind.namesService else {
      let connection = loads[load].connection(to: member)
      return engine.send(bytes: bytes, over: connection, direction, isBulk: isBulk)
    }
    let paths = loads[load].path(to: member)
    let path = direction == .out ? paths.out : paths.back
    return engine.send(bytes: bytes, on: path, as: .client, isBulk: isBulk)
  }

  /// Leaves the request of `id` with its connection. If that is full, the request waits in the
  /// client, where its timeout still cancels it.
  mutating func holdRequest(_ id: OperationID, bytes: Int) {
    let (load, member) = (operations[id].load, operations[id].member)
    startAcknowledgmentTimeout(of: load, at: member)
    guard !operations[id].kind.namesService else { return }
    let (connection, attempt) = (loads[load].connection(to: member), operations.attempt(at: id))
    let isHeld = engine.hold(
      bytes: bytes, in: connection, .out, for: ActorID(member),
      arrival: RequestEvent.heldRequestArrived(attempt), loss: .heldMessageLost(attempt))
    if isHeld, operations[id].kind.changesObjects {
      heldWrites[id] = HeldWrite(operation: operations[id])
    } else if !isHeld, let time = engine.nextRetransmission(of: connection) {
      schedule(RequestEvent.connectionRetried(attempt), for: load, at: time)
    }
  }

  /// Sends a request for which its connection had no room, unless its client has stopped waiting.
  public mutating func offerRequestAgain(_ attempt: AttemptID) {
    let id = attempt.operation
    guard operations.isCurrent(attempt), !operations[id].isAnswered else { return }
    transmitRequest(id, bytes: Engine.requestBytes + payloadBytes(of: id))
  }

  /// Leaves the response to `id` with its connection. `event` reports its arrival.
  mutating func holdResponse(
    _ event: RequestEvent, to id: OperationID, from member: MemberIndex, bytes: Int
  ) {
    guard !operations[id].kind.namesService else { return }
    let load = operations[id].load
    engine.hold(
      bytes: bytes, in: loads[load].connection(to: member), .back, for: engine.clientActor(load),
      arrival: event, loss: .heldMessageLost(operations.attempt(at: id)))
  }

  /// Passes a request that was held to its member. Returns it instead if it is a write whose client
  /// has given up, and which the member serves now.
  public mutating func receiveHeldRequest(_ attempt: AttemptID) -> HeldWrite? {
    let id = attempt.operation
    if let member = heldWrites[id]?.operation.member,
      engine.deferIfPaused(member, RequestEvent.heldRequestArrived(attempt))
    {
      return nil
    }
    let write = heldWrites.removeValue(forKey: id)
    if operations.isCurrent(attempt) {
      schedule(RequestEvent.requestArrived(id), for: operations[id].member, at: now)
      return nil
    }
    guard let write, engine.isServing(write.operation.member) else { return nil }
    return write
  }

  /// Gives a write whose client has given up an ID, until `endServing` follows in the same event.
  /// gRPC sends a deadline as the time that remains, so the member cannot tell that it has passed.
  public mutating func beginServing(_ write: HeldWrite) -> OperationID {
    var operation = write.operation
    (operation.isGivenUp, operation.isAnswered) = (true, true)
    return operations.insert(operation)
  }

  public mutating func endServing(abandoned id: OperationID) { _ = operations.remove(id) }

  /// Emits how long `operation` was in flight while a connection that it needed was stalled.
  func measureRetransmissionWait(of operation: Operation) {
    guard operation.isMeasured, !operation.kind.namesService else { return }
    let connection = loads[operation.load].connection(to: operation.contactedMember)
    var wait = engine.timeStalled(connection, since: operation.intended)
    if !operation.kind.isSerializableRead {
      wait = max(wait, engine.timeStalled(operation.member, since: operation.intended))
    }
    if wait > .zero { emitRetransmissionWait(wait, of: operation.load) }
  }

  public func emitRetransmissionWait(_ wait: SimDuration, of load: LoadIndex) {
    let labels = engine.plan.labels(region: loads[load].plan.region)
    engine.emit(.sample(.retransmissionWait, labels, wait.nanoseconds))
  }

  /// Forgets a message whose connection has ended. Returns whether its client still waits for it,
  /// and gets a reset.
  public mutating func loseHeldMessage(_ attempt: AttemptID) -> Bool {
    let id = attempt.operation
    heldWrites[id] = nil
    guard operations.isCurrent(attempt), operations[id].failure != .silent else { return false }
    let member = operations[id].contactedMember
    return engine.isFlowing(loads[operations[id].load].connection(to: member))
  }
}
