import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import Workloads

extension World {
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
    let owner = clients.loads[l].owners.next()
    let key = engine.keys.key(
      clients.loads[l].keys.next(), block: clients.loads[l].keyBlock, region: owner)
    let value = clients.loads[l].nextValue()
    engine.digest.combine(UInt64(key.index) << 32 | UInt64(value.sizeInBytes))
    engine.digest.combine(value.identity ^ kind.code)
    guard !clients.areGone(l, &engine) else {
      if case .closed = clients.loads[l].plan.arrivals {
        clients.think(l, atLeast: .milliseconds(100), &engine)
      }
      return
    }
    let id = clients.begin(kind, l, key, value, &engine)
    if kind.namesService {
      services.lookUp(id, l, &clients, &federation, &engine)
      return finishEnded()
    }
    if kind == .update { clients.updates[id] = GuardedUpdate(since: engine.now) }
    clients.attempt(id, l, at: clients.endpoint(of: l, &engine), &engine)
  }

  mutating func receiveReply(_ id: OperationID) {
    guard let m = clients.servingMember(of: id), let load = clients.operations[id.slot]?.load else {
      return
    }
    clients.loads[load].endpoints.answered(m)
    if !clients.updates.isEmpty, let operation = clients.operations[id.slot],
      clients.continueUpdate(id, operation, at: m, &engine)
    {
      return
    }
    if let left = clients.operations[id.slot]?.requestsLeft, left > 0 {
      clients.operations[id.slot]?.requestsLeft = left - 1
      return clients.attempt(id, load, at: m, &engine)
    }
    if !services.calls.isEmpty, services.connectCall(id, &clients, &federation, &engine) {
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

  /// The clients of a region are lost with all they asked for.
  mutating func abandonOperations(of l: LoadPlace) {
    var open: [Operation] = []
    for id in clients.loads[l].open.removeAll()
    where clients.operations.generation(of: id.slot) == id.generation {
      if let operation = clients.operations.remove(id.slot) { open.append(operation) }
      clients.updates.removeValue(forKey: id)
      leases.requests.removeValue(forKey: id)
      watches.lists.removeValue(forKey: id)
      services.calls.removeValue(forKey: id)
    }
    engine.recorder.abandoned(open, load: l, at: engine.now)
    // A closed-loop client asks again when it is back.
    for _ in open where !clients.loads[l].isHeld {
      if case .closed = clients.loads[l].plan.arrivals {
        clients.think(l, atLeast: .milliseconds(100), &engine)
      }
    }
  }

  mutating func finish(_ id: OperationID, succeeded: Bool) {
    guard let operation = clients.operations.remove(id.slot) else { return }
    if !succeeded {
      let (load, call) = (operation.load, services.calls[id])
      let (cluster, region) = (engine.recorder.groupOfLoad[load], clients.loads[load].plan.region)
      engine.recorder.outages[cluster][region].failed(id, operation, call: call)
    }
    if operation.kind == .call, let call = services.calls.removeValue(forKey: id),
      operation.isMeasured,
      call.place != nil
    {
      engine.recorder.federation.called(
        region: clients.loads[operation.load].plan.region, goneFor: call.goneFor)
      if call.goneFor != nil {
        engine.recorder.federation.aftermath.note(.wrongAnswer, at: engine.now)
      }
    }
    let update = operation.kind == .update ? clients.updates.removeValue(forKey: id) : nil
    let l = operation.load
    let g = engine.runtimes[operation.member].group
    let now = engine.now
    if succeeded, let rule = clients.loads[l].plan.session {
      clients.continueSession(operation, rule, &engine)
    }
    engine.probe?.note(
      Probe.Finished(
        load: l.number, intended: operation.intended, ended: now, succeeded: succeeded,
        index: operation.way.commit.index.rawValue))
    if succeeded, !operation.kind.isRead {
      engine.groups[g].recovery.acknowledged(operation.way.commit.index, at: now)
    }
    engine.recorder.finished(
      operation, load: l, server: engine.groups[g].memberID(of: operation.member),
      readLeader: engine.groups[g].watch.leader.map { engine.groups[g].memberID(of: $0) } ?? .none,
      succeeded: succeeded, update: update, at: now)
    if clients.loads[l].isHeld { return finishHeld(id, l, succeeded: succeeded) }
    if case .closed = clients.loads[l].plan.arrivals {
      // Without any time in between no run would end.
      let isInstant = operation.intended == now
      clients.think(l, atLeast: isInstant ? .microseconds(1) : .zero, &engine)
    }
  }

  /// An operation of a client that holds a lease or a watch ended.
  private mutating func finishHeld(_ id: OperationID, _ l: LoadPlace, succeeded: Bool) {
    if let request = leases.requests.removeValue(forKey: id) {
      leases.finishLeaseRequest(request, l, succeeded: succeeded, &clients, &engine)
    }
    if let list = watches.lists.removeValue(forKey: id) {
      watches.finishList(list, l, succeeded: succeeded, &clients, &engine)
    }
  }
}
