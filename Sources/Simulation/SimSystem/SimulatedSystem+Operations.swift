import FedsimSimClients
import FedsimSimEngine

// The life of a client operation, and the points at which its owner can take over.
extension SimulatedSystem {
  mutating func handle(_ event: RequestEvent) {
    if let id = event.operation, !context.operations.contains(id) { return }
    switch event {
    case .arrival(let load):
      context.scheduleArrival(of: load, after: engine.now)
      startOperation(of: load)
    case .thinkTimeEnded(let load): startOperation(of: load)
    case .retry(let id): if context.operations[id].failure != nil { context.retry(id) }
    case .requestArrived(let attempt):
      if context.receiveRequest(attempt) { serve(attempt.operation) }
    case .requestProcessed(let id): if context.operations[id].hasArrived { serve(id) }
    case .responseReady(let id): context.sendResponse(id)
    case .forwardedResponseArrived(let id, let isFailure):
      context.relayResponse(id, isFailure: isFailure)
    case .responseArrived(let id):
      if context.receiveResponse(id), !intercept(id, at: .responded) { complete(id, .succeeded) }
    case .failureArrived(let id): if !context.retryAfterFailure(id) { complete(id, .failed) }
    case .serverDeadline(let member): context.expireRequests(at: member)
    case .clientDeadline(let load): expireOperations(of: load)
    case .heldRequestArrived(let attempt):
      if let write = context.receiveHeldRequest(attempt) { serveAbandoned(write) }
    case .heldRequestCanceled(let id): context.heldWrites[id] = nil
    }
  }

  /// Executes a write whose client has given up. Nobody gets its response.
  private mutating func serveAbandoned(_ write: HeldWrite) {
    let id = context.beginServing(write)
    if let member = context.admit(id), !intercept(id, at: .admitted(member)) {
      if let command = write.command {
        engine.propose(command, request: id.request, at: member)
      } else {
        context.execute(id, at: member)
      }
      context.limitWaitForLeader(of: id, at: member)
    }
    context.endServing(abandoned: id)
  }

  /// Ends the operation `id`, which must be in flight, and returns it to its owner.
  mutating func complete(_ id: OperationID, _ outcome: OperationOutcome) {
    let operation = context.remove(id, outcome)
    guard let owner = operation.owner else { return }
    let kind = kindIndex(of: owner)
    kinds[kind].complete(id, operation, outcome, &context)
  }

  /// Drops the operations in flight of a load whose clients are lost with their region.
  mutating func abandonOperations(of load: LoadIndex) {
    for id in context.loads[load].deadlines.removeAll() where context.operations.contains(id) {
      complete(id, .abandoned)
    }
    context.stopClients(of: load)
    context.emit(.clientsLost(load))
  }

  private mutating func startOperation(of load: LoadIndex) {
    guard let id = context.beginNextOperation(of: load) else { return }
    let kind = context.operations[id].kind
    context.operations[id].owner = kinds.first { type(of: $0).operations.contains(kind) }?.id
    if !intercept(id, at: .started) { context.send(id) }
  }

  private mutating func serve(_ id: OperationID) {
    guard let member = context.admit(id) else { return }
    if !intercept(id, at: .admitted(member)) { context.execute(id, at: member) }
    context.limitWaitForLeader(of: id, at: member)
  }

  private mutating func expireOperations(of load: LoadIndex) {
    context.loads[load].hasDeadlineEvent = false
    while let id = context.nextExpiredOperation(of: load) {
      if !intercept(id, at: .timedOut) {
        context.avoidIfUnusable(context.operations[id].member, for: context.operations[id].client)
      }
      if context.findsConnectionDead(id) {
        abandonConnection(of: context.operations[id].subchannel)
      }
      if intercept(id, at: .givingUp) {
        context.extendDeadline(of: id)
      } else {
        context.operations[id].failure = .deadline
        complete(id, .failed)
      }
    }
    context.scheduleDeadline(of: load)
  }

  /// Lets the owner of `id` act at `stage`. Returns whether it replaced the default behavior.
  mutating func intercept(_ id: OperationID, at stage: OperationStage) -> Bool {
    guard let owner = context.operations[id].owner else { return false }
    let kind = kindIndex(of: owner)
    return kinds[kind].intercept(id, at: stage, &context)
  }
}
