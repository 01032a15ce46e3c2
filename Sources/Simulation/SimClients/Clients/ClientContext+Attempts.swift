import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Sending and retrying requests, as etcd's client library does.
extension ClientContext {
  /// The limit on attempts at a call, and the pause between them (client/v3/options.go,
  /// defaultUnaryMaxRetries and defaultBackoffWaitBetween).
  private static let maxAttempts: UInt8 = 100
  private static let retryPause: SimDuration = .milliseconds(25)

  /// Sends an attempt at the operation `id` to its client's next endpoint.
  public mutating func send(_ id: OperationID) {
    if operations[id].kind.namesService {
      return send(id, to: nextEndpoint(of: operations[id].load))
    }
    guard now < operations[id].deadline else {
      waitForConnection(id)
      return failAtClient(id, .deadline)
    }
    guard let member = nextReadyEndpoint(of: operations[id].client) else {
      return waitForConnection(id)
    }
    send(id, to: member)
  }

  /// Keeps `id` in its client until a connection is ready (client/v3/options.go, WaitForReady).
  /// Meanwhile it counts as an attempt at the nearest endpoint, which no member answers.
  public mutating func waitForConnection(_ id: OperationID) {
    let (endpoints, now) = (clients[operations[id].client].endpoints, now)
    operations[id].beginAttempt(at: endpoints.knownMembers.first ?? endpoints.members[0], now)
    (operations[id].isWaitingForConnection, operations[id].isAnswered) = (true, true)
  }

  private mutating func failAtClient(_ id: OperationID, _ failure: RequestFailure) {
    operations[id].abort(failure)
    schedule(RequestEvent.failureArrived(id), for: operations[id].load, at: now)
  }

  public mutating func send(_ id: OperationID, to member: MemberIndex) {
    let (load, now) = (operations[id].load, now)
    operations[id].beginAttempt(at: member, now)
    // Under a conflict rule, every cluster writes every object under a key of its own.
    if isFederated, operations[id].kind.isWrite, federation?.shared != nil,
      !loads[load].plan.isByHand
    {
      operations[id].key = engine.keys.key(
        operations[id].key, writtenIn: engine.cluster(of: member))
    }
    if loads[load].plan.session != nil {
      operations[id].sessionVersion = loads[load].session[operations[id].key] ?? 0
    }
    let payload = payloadBytes(of: id)
    guard payload < RequestFailure.largestRequest else {
      return failAtClient(id, .tooLargeToSend)
    }
    transmitRequest(id, bytes: Engine.etcdRequestBytes + payload)
  }

  /// Sends the request of the current attempt at `id`, or leaves it with its stalled connection.
  @inline(__always) mutating func transmitRequest(_ id: OperationID, bytes: Int) {
    let (load, member) = (operations[id].load, operations[id].member)
    guard let arrival = transmit(bytes: bytes, of: id, with: member, .out) else {
      return holdRequest(id, bytes: bytes)
    }
    let delivery = loads[load].requestHop.delivery(of: arrival)
    schedule(RequestEvent.requestArrived(operations.attempt(at: id)), for: member, at: delivery)
  }

  public mutating func retry(_ id: OperationID, at member: MemberIndex? = nil) {
    operations[id].attempts &+= 1
    operations[id].formerMember = operations[id].member
    if let member { send(id, to: member) } else { send(id) }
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
    clients[operations[id].client].endpoints.answered(member)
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
    let entry = operations[id].subchannel
    if loads[operations[id].load].plan.memberChoice != .inTurn, clients[entry].isReady {
      send(id, to: entry.member)
    } else {
      send(id)
    }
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
  /// unknown is never sent again (client/v3/retry_interceptor.go).
  public mutating func retryAfterFailure(_ id: OperationID) -> Bool {
    // An error of an earlier attempt can arrive after the next attempt has been sent.
    guard let failure = operations[id].failure else { return true }
    let (load, client, member) = (operations[id].load, operations[id].client, operations[id].member)
    guard !loads[load].plan.isClientOfSteps else { return false }
    if operations[id].kind.namesService { return retryLookup(id, after: failure) }
    if failure != .learner { avoidIfUnusable(member, for: client) }
    // A keepalive is not a call, and its error ends its stream.
    guard operations[id].kind != .lease, operations[id].attempts < Self.maxAttempts else {
      return false
    }
    let isRepeatable = isReading(id) || operations[id].isRepeatableWrite
    if failure == .notProposed || failure == .leaderChanged {
      retry(id)
    } else if failure.isUnavailable, isRepeatable {
      schedule(RequestEvent.retry(id), for: load, at: now + Self.retryPause)
    } else if failure == .learner, let other = readyEndpoint(of: client, after: member) {
      retry(id, at: other)
    } else if failure == .refused {
      // Another cluster has refused a forwarded request. The forwarder keeps no connection to it.
      schedule(RequestEvent.retry(id), for: load, at: now + Dialer.firstBackoff)
    } else {
      return false
    }
    return true
  }

  /// Repeats the lookup of a service at the next member, if its own has crashed. Returns whether
  /// it does.
  private mutating func retryLookup(_ id: OperationID, after failure: RequestFailure) -> Bool {
    let (client, member) = (operations[id].client, operations[id].member)
    guard [.refused, .reset, .learner].contains(failure) else { return false }
    if failure != .learner { avoid(member, for: client) }
    probeAvoidedMembers(client)
    guard let other = clients[client].endpoints.next(after: member, at: now) else { return false }
    retry(id, at: other)
    return true
  }
}
