import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import Workloads

// The end of a client operation: it is recorded, and then handed back to its owner.
extension Simulation {
  /// Ends the operation `id`, which must be in flight, and notifies its owner.
  mutating func finish(_ id: OperationID, succeeded: Bool) {
    guard clients.servingMember(of: id) != nil, let operation = clients.operations.remove(id.slot)
    else { preconditionFailure("an operation ended twice") }
    let load = operation.load
    let state = releaseState(of: id, owner: operation.owner)
    record(id, operation, state, succeeded: succeeded)
    switch state {
    case .load, .guardedUpdate, .service:
      // A closed loop of operations that take no time would never let the run end.
      clients.think(
        load, atLeast: operation.intended == engine.now ? .microseconds(1) : .zero, &engine)
    case .lease(let request):
      leases.finishLeaseRequest(request, load, succeeded: succeeded, &clients, &engine)
    case .watch(let list):
      watches.finishList(list, load, succeeded: succeeded, &clients, &engine)
    }
  }

  /// Drops the operations in flight of a load whose clients are lost with their region.
  mutating func abandonOperations(of load: LoadPlace) {
    var abandoned: [Operation] = []
    for id in clients.loads[load].open.removeAll() where clients.servingMember(of: id) != nil {
      guard let operation = clients.operations.remove(id.slot) else { continue }
      _ = releaseState(of: id, owner: operation.owner)
      abandoned.append(operation)
    }
    engine.recorder.abandoned(abandoned, load: load, at: engine.now)
    // A closed-loop client resumes when its region is back.
    for _ in abandoned where !clients.loads[load].isHeld {
      clients.think(load, atLeast: .milliseconds(100), &engine)
    }
  }

  /// The state that an owner keeps for one of its operations.
  private enum OwnerState {
    case load
    case guardedUpdate(GuardedUpdate)
    case service(ServiceCall)
    case lease(LeaseRequest)
    case watch(WatchList)
  }

  /// Removes and returns the state that `owner` keeps for the operation `id`.
  private mutating func releaseState(of id: OperationID, owner: OperationOwner) -> OwnerState {
    let state: OwnerState? =
      switch owner {
      case .load: .load
      case .guardedUpdate: clients.updates.removeValue(forKey: id).map { .guardedUpdate($0) }
      case .service: services.calls.removeValue(forKey: id).map { .service($0) }
      case .lease: leases.requests.removeValue(forKey: id).map { .lease($0) }
      case .watch: watches.lists.removeValue(forKey: id).map { .watch($0) }
      }
    guard let state else { preconditionFailure("the owner \(owner) does not know its operation") }
    return state
  }

  /// Updates the client's session, the metrics and the acknowledged writes with an ended operation.
  private mutating func record(
    _ id: OperationID, _ operation: Operation, _ state: OwnerState, succeeded: Bool
  ) {
    let (load, now) = (operation.load, engine.now)
    let (region, group) = (clients.loads[load].plan.region, engine.runtimes[operation.member].group)
    let call: ServiceCall? = if case .service(let call) = state { call } else { nil }
    let update: GuardedUpdate? = if case .guardedUpdate(let update) = state { update } else { nil }
    if !succeeded {
      let cluster = engine.recorder.groupOfLoad[load]
      engine.recorder.outages[cluster][region].failed(id, operation, call: call)
    }
    if let call, call.place != nil, operation.isMeasured {
      engine.recorder.federation.called(region: region, goneFor: call.goneFor)
      if call.goneFor != nil { engine.recorder.federation.aftermath.note(.wrongAnswer, at: now) }
    }
    if succeeded, let rule = clients.loads[load].plan.session {
      clients.continueSession(operation, rule, &engine)
    }
    engine.probe?.note(
      Probe.Finished(
        load: load.number, intended: operation.intended, ended: now, succeeded: succeeded,
        index: operation.way.commit.index.rawValue))
    if succeeded, !operation.kind.isRead {
      engine.groups[group].recovery.acknowledged(operation.way.commit.index, at: now)
    }
    let leader = engine.groups[group].watch.leader.map { engine.groups[group].memberID(of: $0) }
    engine.recorder.finished(
      operation, load: load, server: engine.groups[group].memberID(of: operation.member),
      readLeader: leader ?? .none, succeeded: succeeded, update: update, at: now)
  }
}
