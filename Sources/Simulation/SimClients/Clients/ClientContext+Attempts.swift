import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Sending and retrying requests, as etcd's client library does.
extension ClientContext {
  /// The limit on attempts at a read, and the pause between them (client/v3/options.go,
  /// defaultUnaryMaxRetries and defaultBackoffWaitBetween).
  private static let maxAttempts: UInt8 = 100
  private static let retryPause: SimDuration = .milliseconds(25)
  /// The pause before a client dials again after "connection refused" (gRPC's base backoff).
  private static let redialPause: SimDuration = .seconds(1)

  /// Sends an attempt at the operation `id` to `member`, or to its load's next endpoint.
  public mutating func send(_ id: OperationID, to member: MemberIndex? = nil) {
    let (load, now) = (operations[id].load, now)
    let member = member ?? nextEndpoint(of: load)
    operations[id].beginAttempt(at: member, now)
    if loads[load].plan.failsOver, operations[id].kind.isWrite {
      operations[id].key = engine.keys.key(
        operations[id].key, writtenIn: engine.cluster(of: member))
    }
    if loads[load].plan.session != nil {
      operations[id].sessionVersion = loads[load].session[operations[id].key] ?? 0
    }
    let payload = payloadBytes(of: id)
    guard payload < RequestFailure.largestRequest else {
      operations[id].failure = .tooLargeToSend
      return schedule(RequestEvent.failureArrived(id), for: load, at: now)
    }
    transmitRequest(id, bytes: Engine.requestBytes + payload)
  }

  /// Sends the request of the current attempt at `id`, or leaves it with its stalled connection.
  @inline(__always) mutating func transmitRequest(_ id: OperationID, bytes: Int) {
    let (load, member) = (operations[id].load, operations[id].member)
    guard let arrival = transmit(bytes: bytes, of: id, with: member, .out) else {
      return holdRequest(id, bytes: bytes)
    }
    let delivery = loads[load].requestHop.delivery(of: arrival)
    schedule(RequestEvent.requestArrived(id), for: member, at: delivery)
  }

  public mutating func retry(_ id: OperationID, at member: MemberIndex? = nil) {
    operations[id].attempts &+= 1
    send(id, to: member)
  }

  /// Returns the bytes of the values in the current request of the operation `id`.
  @inline(__always) func payloadBytes(of id: OperationID) -> Int {
    let load = operations[id].load
    let size = loads[load].plan.valueSize
    switch operations[id].kind {
    case .put, .update: return size
    case .compareAndSwap: return Int(operations[id].value.sizeInBytes)
    case .txn: return loads[load].isDrivenByKind ? size : size * loads[load].plan.shape.puts
    default: return 0
    }
  }

  /// Returns whether the current request of the operation `id` is a read, which is safe to repeat.
  func isReading(_ id: OperationID) -> Bool { operations[id].kind.isRead }

  /// Handles a response at the client. Returns false if the operation continues with another
  /// request: the next of a chain, or the next step of a guarded update.
  public mutating func receiveResponse(_ id: OperationID) -> Bool {
    let member = operations[id].member
    loads[operations[id].load].endpoints.answered(member)
    if operations[id].kind != .update || !advanceUpdate(id) {
      guard operations[id].requestsLeft > 0 else { return true }
      operations[id].requestsLeft -= 1
      // Each write is a version of its own, which observers recognize by its value.
      if operations[id].kind.isWrite {
        operations[id].value = loads[operations[id].load].nextValue()
      }
    }
    // The client has no connection to the member of another cluster that a request was forwarded
    // to.
    let entry = operations[id].forwarder ?? member
    send(id, to: loads[operations[id].load].plan.memberChoice == .inTurn ? nil : entry)
    return false
  }

  /// Prepares the next transaction of the guarded update `id`. Returns false if it has succeeded.
  private mutating func advanceUpdate(_ id: OperationID) -> Bool {
    guard var update = updates[id], update.foundConflict else { return false }
    let operation = operations[id]
    update.addLatency(of: operation.times, server: engine.members[operation.member].id, until: now)
    if operation.isMeasured { emit(.updateConflicted(operation.load, operation.intended)) }
    (update.foundConflict, update.since) = (false, now)
    updates[id] = update
    return true
  }

  /// Handles an error at the client, and returns whether it tries again. A write whose outcome is
  /// unknown is never sent again.
  public mutating func retryAfterFailure(_ id: OperationID) -> Bool {
    // An error of an earlier attempt can arrive after the next attempt has been sent.
    guard let failure = operations[id].failure else { return true }
    guard !loads[operations[id].load].plan.isClientOfSteps else { return false }
    let (load, member, now) = (operations[id].load, operations[id].member, now)
    let isConnectionLost = failure == .reset || failure == .silent
    if failure == .refused || isConnectionLost {
      loads[load].endpoints.failed(member, at: now)
    } else if failure != .learner {
      avoidIfUnusable(member, for: load)
    }
    probeAvoidedMembers(load)
    let hasAttemptsLeft = operations[id].attempts < Self.maxAttempts
    let canMoveOn = failure == .refused || failure == .learner || isConnectionLost && isReading(id)
    if failure.isRepeatable, isReading(id), hasAttemptsLeft {
      schedule(RequestEvent.retry(id), for: load, at: now + Self.retryPause)
    } else if failure == .leaderChanged, hasAttemptsLeft {
      let other = loads[load].endpoints.next(after: member, at: now)
      retry(id, at: other ?? loads[load].endpoints.next(at: now))
    } else if canMoveOn, let other = loads[load].endpoints.next(after: member, at: now) {
      retry(id, at: other)
    } else if failure == .refused, !operations[id].kind.namesService {
      // Clients of etcd wait for a connection indefinitely (client/v3/options.go, WaitForReady).
      schedule(RequestEvent.retry(id), for: load, at: now + Self.redialPause)
    } else {
      return false
    }
    return true
  }
}
