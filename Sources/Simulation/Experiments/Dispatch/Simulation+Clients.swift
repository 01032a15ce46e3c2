import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import Workloads

extension Simulation {
  /// An open-loop client means to start an operation now.
  mutating func arrive(_ l: LoadPlace) {
    if let gap = clients.loads[l].arrivals.nextGap() {
      engine.agenda.schedule(
        .arrival(load: l), at: engine.now + gap, .client, actor: engine.actors.clients(of: l))
    }
    startOperation(l)
  }

  /// Starts one operation of load `l`, unless its clients are lost with their region.
  mutating func startOperation(_ l: LoadPlace) {
    if let end = clients.loads[l].plan.during?.end, .zero + end <= engine.now { return }
    let kind = clients.loads[l].mix.next()
    let home = clients.loads[l].owners.next()
    let key = engine.keys.key(
      clients.loads[l].keys.next(), block: clients.loads[l].keyBlock, region: home)
    let value = clients.loads[l].nextValue()
    engine.digest.combine(UInt64(key.index) << 32 | UInt64(value.sizeInBytes))
    engine.digest.combine(value.identity ^ kind.code)
    guard !clients.areGone(l, &engine) else {
      if case .closed = clients.loads[l].plan.arrivals {
        clients.think(l, atLeast: .milliseconds(100), &engine)
      }
      return
    }
    let owner: OperationOwner =
      kind.namesService ? .service : kind == .update ? .guardedUpdate : .load
    let id = clients.begin(kind, l, key, value, for: owner, &engine)
    if owner == .service {
      services.lookUp(id, l, &clients, &federation, &engine)
      return finishEnded()
    }
    if owner == .guardedUpdate { clients.updates[id] = GuardedUpdate(since: engine.now) }
    clients.attempt(id, l, at: clients.endpoint(of: l, &engine), &engine)
  }

  mutating func receiveReply(_ id: OperationID) {
    guard let m = clients.servingMember(of: id), let load = clients.operations[id.slot]?.load else {
      return
    }
    clients.loads[load].endpoints.answered(m)
    let owner = clients.operations[id.slot]?.owner
    if owner == .guardedUpdate, let operation = clients.operations[id.slot],
      clients.continueUpdate(id, operation, at: m, &engine)
    {
      return
    }
    if let left = clients.operations[id.slot]?.requestsLeft, left > 0 {
      clients.operations[id.slot]?.requestsLeft = left - 1
      return clients.attempt(id, load, at: m, &engine)
    }
    if owner == .service, services.connectCall(id, &clients, &federation, &engine) {
      return finishEnded()
    }
    finish(id, succeeded: true)
  }

  /// A refused request, and a read whose member died, go to the next member; a write whose outcome
  /// is unknown is never sent again.
  mutating func receiveFailure(_ id: OperationID) {
    guard let m = clients.servingMember(of: id), let operation = clients.operations[id.slot],
      let failure = operation.failure
    else { return }
    let l = operation.load
    let isSafe =
      failure == .refused || failure == .learner
      || ((failure == .reset || failure == .silent) && clients.isReading(id, operation.kind))
    if failure == .refused || failure == .reset || failure == .silent {
      clients.loads[l].endpoints.failed(m, at: engine.now)
    } else if failure != .learner {
      clients.leaveIfLost(m, l, &engine)
    }
    clients.dial(l, &engine)
    if failure.isRepeatable, clients.isReading(id, operation.kind),
      operation.attempts < Clients.mostAttempts
    {
      engine.agenda.schedule(
        .repeated(id), at: engine.now + Clients.pause, .client, actor: engine.actors.clients(of: l))
      return
    }
    if failure == .leaderChanged, clients.operations[id.slot]?.attempts ?? 0 < Clients.mostAttempts
    {
      clients.operations[id.slot]?.attempts &+= 1
      let next =
        clients.loads[l].endpoints.next(after: m, at: engine.now)
        ?? clients.loads[l].endpoints.next(at: engine.now)
      return clients.attempt(id, l, at: next, &engine)
    }
    if isSafe, let next = clients.loads[l].endpoints.next(after: m, at: engine.now) {
      clients.operations[id.slot]?.attempts &+= 1
      return clients.attempt(id, l, at: next, &engine)
    }
    if failure == .refused, !operation.kind.namesService {
      // Clients of etcd wait for a connection, however long (client/v3/options.go, WaitForReady).
      engine.agenda.schedule(
        .repeated(id), at: engine.now + Clients.reconnects, .client,
        actor: engine.actors.clients(of: l))
      return
    }
    finish(id, succeeded: false)
  }

  mutating func expireOperations(_ l: LoadPlace) {
    clients.loads[l].hasExpiry = false
    while let id = clients.popOperation(l, &engine) {
      guard let m = clients.servingMember(of: id) else { continue }
      if let place = services.calls[id]?.place {
        let now = engine.now
        clients.loads[l].caller.outliers?.failed(place, at: now)
      } else {
        clients.leaveIfLost(m, l, &engine)
        if clients.operations[id.slot]?.kind.namesService == true {
          clients.askAnotherCluster(l, &engine)
        }
      }
      clients.operations[id.slot]?.failure = .deadline
      finish(id, succeeded: false)
    }
    clients.scheduleClientExpiry(l, &engine)
  }
}
