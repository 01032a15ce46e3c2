import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel
import SimNetwork
import Workloads

extension Clients {
  /// The member that the clients of load `l` ask next. Those that cannot be connected to stay out.
  mutating func endpoint(of l: LoadPlace, _ engine: inout Engine) -> MemberPlace {
    dial(l, &engine)
    if loads[l].plan.memberChoice == .leader,
      let leader = engine.groups[loads[l].group].watch.leader,
      canReach(leader, l, &engine)
    {
      return leader
    }
    return loads[l].endpoints.next(at: engine.now)
  }

  /// Leaves member `m` out after a request that came to nothing there, if its connection is dead,
  /// or if it knows no leader while another within reach does. Else the next may well succeed.
  mutating func leaveIfLost(_ m: MemberPlace, _ l: LoadPlace, _ engine: inout Engine) {
    guard loads[l].endpoints.members.contains(m) else { return }
    if isHoldingOn(to: m, l, &engine) { return }
    guard isLost(m, l, &engine) else { return }
    loads[l].endpoints.failed(m, at: engine.now)
    // Clients that fail over address a cluster as a whole, as they would through its load balancer.
    let peers = engine.groups[engine.runtimes[m].group].members
    if loads[l].plan.failsOver, peers.allSatisfy({ isLost($0, l, &engine) }) {
      for peer in peers { loads[l].endpoints.failed(peer, at: engine.now) }
    }
  }

  private mutating func isLost(
    _ m: MemberPlace, _ l: LoadPlace, _ engine: inout Engine
  ) -> Bool {
    if !canReach(m, l, &engine) || engine.runtimes[m].isPaused { return true }
    guard engine.members[m].knownLeader == .none else { return false }
    // A learner never campaigns, so it keeps naming a leader that is gone.
    return loads[l].endpoints.members.contains { other in
      canReach(other, l, &engine) && engine.members[other].knownLeader != .none
        && !engine.members[other].node.isLearner
    }
  }

  mutating func canReach(
    _ m: MemberPlace, _ l: LoadPlace, _ engine: inout Engine
  ) -> Bool {
    let position = loads[l].pathIndex(of: m)
    return engine.isServing(m) && !engine.network.isCut(loads[l].toMember[position])
      && !engine.network.isCut(loads[l].fromMember[position])
  }

  /// Attempts at a read, and the pause between two, as clients of etcd have them
  /// (client/v3/options.go, defaultUnaryMaxRetries and defaultBackoffWaitBetween).
  static let mostAttempts: UInt8 = 100
  static let pause = SimDuration.milliseconds(25)

  /// The pause before a client dials members again that refused it (gRPC connection backoff, base
  /// delay).
  static let reconnects = SimDuration.seconds(1)

  mutating func repeatRequest(_ id: OperationID, _ engine: inout Engine) {
    guard servingMember(of: id) != nil, let l = operations[id.slot]?.load else { return }
    operations[id.slot]?.attempts &+= 1
    attempt(id, l, at: endpoint(of: l, &engine), &engine)
  }

  mutating func dial(_ l: LoadPlace, _ engine: inout Engine) {
    let now = engine.now
    for m in loads[l].endpoints.dialled(at: now) {
      if isLost(m, l, &engine) {
        loads[l].endpoints.failed(m, at: now)
      } else {
        loads[l].endpoints.answered(m)
      }
    }
  }

  /// Registers an operation of load `l` that is due now, and returns its ID.
  /// `Simulation.finish` hands it back to `owner`.
  mutating func begin(
    _ kind: LoadPlan.Operation, _ l: LoadPlace, _ key: KeyID, _ value: Value,
    for owner: OperationOwner, _ engine: inout Engine
  ) -> OperationID {
    engine.beginMeasuringIfDue()
    let operation = Operation(
      load: l, owner: owner, kind: kind, key: key, value: value, intended: engine.now,
      member: MemberPlace(0),
      requestsLeft: UInt16(loads[l].plan.chain - 1),
      isMeasured: engine.now >= engine.measuredFrom)
    let slot = operations.insert(operation)
    let id = OperationID(slot: slot, generation: operations.generation(of: slot))
    if operation.isMeasured {
      let phase = engine.recorder.offered(RequestSnapshot(id, operation), at: engine.now)
      operations[slot]?.phase = phase
    }
    loads[l].open.append(id, deadline: engine.now + loads[l].timeout)
    scheduleClientExpiry(l, &engine)
    return id
  }

  /// Sends the operation to member `m`.
  mutating func attempt(
    _ id: OperationID, _ l: LoadPlace, at m: MemberPlace, _ engine: inout Engine
  ) {
    let now = engine.now
    guard operations[id.slot]?.beginAttempt(at: m, now) != nil else { return }
    if loads[l].plan.failsOver, let operation = operations[id.slot], operation.kind.isWrite {
      operations[id.slot]?.key = engine.keys.key(operation.key, writtenIn: engine.runtimes[m].group)
    }
    if loads[l].plan.session != nil, let key = operations[id.slot]?.key {
      operations[id.slot]?.seen = loads[l].session.place(of: key)
    }
    let payload = payload(of: id)
    if payload >= RequestFailure.largestRequest {
      operations[id.slot]?.failure = .tooLargeToSend
      engine.agenda.schedule(
        .failureArrived(id), at: now, .client, actor: engine.actors.clients(of: l))
      return
    }
    let bytes = Engine.requestBytes + payload
    engine.recorder.sent(
      .client, from: loads[l].plan.region, to: engine.runtimes[m].station.region, bytes: bytes,
      at: now)
    let stream = loads[l].toMember[loads[l].pathIndex(of: m)]
    guard case .arrives(let arrival) = engine.network.send(on: stream, bytes: bytes, at: now) else {
      return
    }
    engine.agenda.schedule(
      .requestArrived(id), at: loads[l].hopThere.delivery(of: arrival), .client,
      actor: ActorID(m))
  }

  /// Bytes of the values that a request carries.
  mutating func payload(of id: OperationID) -> Int {
    guard let kind = operations[id.slot]?.kind, let l = operations[id.slot]?.load else { return 0 }
    let size = loads[l].plan.valueSize
    switch kind {
    case .put, .compareAndSwap: return size
    case .txn: return loads[l].isHeld ? size : size * loads[l].plan.shape.puts
    case .update: return updates[id]?.hasRead == true ? size : 0
    case .linearizableGet, .serializableGet, .delete, .resolve, .linearizableRange,
      .serializableRange, .deleteRange, .lease, .watch, .call:
      return 0
    }
  }

  /// Whether asking again changes nothing.
  mutating func isReading(_ id: OperationID, _ kind: LoadPlan.Operation) -> Bool {
    kind.isRead || kind == .update && updates[id]?.hasRead == false
  }

  mutating func popOperation(_ l: LoadPlace, _ engine: inout Engine) -> OperationID? {
    let operations = operations
    return loads[l].open.popFirst(at: engine.now) { id in
      operations.generation(of: id.slot) == id.generation
    }
  }

  mutating func scheduleClientExpiry(_ l: LoadPlace, _ engine: inout Engine) {
    guard !loads[l].hasExpiry, let deadline = loads[l].open.nextDeadline else { return }
    loads[l].hasExpiry = true
    engine.agenda.schedule(
      .clientExpiry(load: l), at: max(deadline, engine.now), .client,
      actor: engine.actors.clients(of: l))
  }

  /// Whether the clients of load `l` are lost with their region.
  mutating func areGone(_ l: LoadPlace, _ engine: inout Engine) -> Bool {
    loads[l].plan.isLostWithRegion && engine.lostRegions[loads[l].plan.region]
  }

  /// Schedules the next operation of a closed-loop client after its think time or `least`,
  /// whichever is longer.
  mutating func think(_ l: LoadPlace, atLeast least: SimDuration, _ engine: inout Engine) {
    guard case .closed(_, let think) = loads[l].plan.arrivals else { return }
    engine.agenda.schedule(
      .thought(load: l), at: engine.now + max(think, least), .client,
      actor: engine.actors.clients(of: l))
  }

  /// Bytes of the largest answer that holds up what is sent after it, about those of the largest
  /// value: others share the link (HTTP/2 frames, TCP connections).
  private static let largestInOrder = 2 << 20

  mutating func reply(
    _ event: Event, _ l: LoadPlace, from m: MemberPlace, bytes: Int, _ engine: inout Engine
  ) {
    let now = engine.now
    let stream = loads[l].fromMember[loads[l].pathIndex(of: m)]
    engine.recorder.sent(
      .client, from: engine.runtimes[m].station.region, to: loads[l].plan.region, bytes: bytes,
      at: now)
    let verdict =
      bytes > Self.largestInOrder
      ? engine.network.sendBulk(on: stream, bytes: bytes, at: now)
      : engine.network.send(on: stream, bytes: bytes, at: now)
    guard case .arrives(let arrival) = verdict else { return }
    engine.agenda.schedule(
      event, at: loads[l].hopBack.delivery(of: arrival), .client,
      actor: engine.actors.clients(of: l))
  }

  /// The member that serves the current attempt, if the operation is still open.
  mutating func servingMember(of id: OperationID) -> MemberPlace? {
    guard operations.generation(of: id.slot) == id.generation else { return nil }
    return operations[id.slot]?.member
  }

  mutating func popRequest(_ m: MemberPlace, _ engine: inout Engine) -> OperationID? {
    let operations = operations
    return engine.runtimes[m].open.popFirst(at: engine.now) { id in
      operations.generation(of: id.slot) == id.generation
        && operations[id.slot].map { !$0.isAnswered && $0.member == m } ?? false
    }
  }

  /// Member `m` died: what it had not sent yet is lost.
  mutating func dropUnsent(_ id: OperationID, at m: MemberPlace) {
    guard servingMember(of: id) == m, operations[id.slot]?.unsent ?? 0 > 0 else { return }
    operations[id.slot]?.unsent = 0
    operations[id.slot]?.isAnswered = false
  }

  mutating func isOpen(_ id: OperationID, at m: MemberPlace) -> Bool {
    servingMember(of: id) == m && operations[id.slot]?.isAnswered == false
  }
}
