import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// How the clients of a load begin and end their operations.
extension ClientContext {
  /// Returns whether the clients of `load` are down because their region has failed.
  @inline(__always) public func areClientsDownWithRegion(_ load: LoadIndex) -> Bool {
    loads[load].plan.isLostWithRegion && engine.lostRegions[loads[load].plan.region]
  }

  public mutating func scheduleFirstOperations(of load: LoadIndex) {
    if loads[load].plan.session != nil { count(.behindSession, of: load, by: 0) }
    let start = now + (loads[load].plan.during?.start ?? .zero)
    scheduleArrival(of: load, after: start)
    guard case .closed(let count, let thinkTime) = loads[load].plan.arrivals else { return }
    // Spread the clients over one think time, so that they do not run in lockstep.
    var draws = Draws(seed: engine.seed, .think, loads[load].salt)
    for _ in 0..<count {
      let offset = draws.duration(below: max(thinkTime, .milliseconds(10)))
      schedule(RequestEvent.thinkTimeEnded(load), for: load, at: start + offset)
    }
  }

  /// Schedules the arrival that follows `time`, if `load` is an open loop.
  public mutating func scheduleArrival(of load: LoadIndex, after time: SimTime) {
    guard let gap = loads[load].arrivals.nextGap() else { return }
    schedule(RequestEvent.arrival(load), for: load, at: time + gap)
  }

  /// Schedules the next operation of one client, if `load` is a closed loop.
  private mutating func scheduleAfterThinkTime(_ load: LoadIndex, atLeast minimum: SimDuration) {
    guard case .closed(_, let thinkTime) = loads[load].plan.arrivals else { return }
    schedule(RequestEvent.thinkTimeEnded(load), for: load, at: now + max(thinkTime, minimum))
  }

  /// Begins the next operation of the mix of `load`. Returns nil if the load has ended or its
  /// clients are lost.
  public mutating func beginNextOperation(of load: LoadIndex) -> OperationID? {
    if let end = loads[load].plan.during?.end, .zero + end <= now { return nil }
    let (kind, key) = (loads[load].mix.next(), loads[load].nextKey(in: engine.keys))
    let value = loads[load].nextValue()
    engine.addToDigest(UInt64(key.index) << 32 | UInt64(value.sizeInBytes))
    engine.addToDigest(value.identity ^ kind.digestCode)
    let areDown = areClientsDownWithRegion(load)
    recordDueRequest(of: load, isSent: !areDown)
    guard !areDown else {
      scheduleAfterThinkTime(load, atLeast: .milliseconds(100))
      return nil
    }
    let id = begin(kind, of: load, key: key, value: value, owner: nil)
    if kind == .update { updates[id] = GuardedUpdate(since: now) }
    return id
  }

  /// Registers an operation that is due now. It is returned to `owner` when it has ended.
  public mutating func begin(
    _ kind: LoadPlan.Operation, of load: LoadIndex, key: KeyID, value: Value, owner: OwnerID?
  ) -> OperationID {
    engine.beginMeasuringIfOverdue()
    let operation = Operation(
      load: load, client: load.client, owner: owner, kind: kind, key: key, value: value,
      intended: now,
      deadline: now + loads[load].timeout,
      isMeasured: engine.isMeasuring, requestsLeft: UInt16(loads[load].plan.chain - 1))
    let id = operations.insert(operation)
    if operation.isMeasured { emit(.operationOffered(RequestSnapshot(id, operation))) }
    loads[load].deadlines.append(id, deadline: engine.now + loads[load].timeout)
    scheduleDeadline(of: load)
    return id
  }

  /// Removes an operation that has ended, reports it, and lets its client continue. Only
  /// `SimulatedSystem.complete` calls this; owners append to `finishedOperations`.
  public mutating func remove(_ id: OperationID, _ outcome: OperationOutcome) -> Operation {
    let operation = operations.remove(id)
    if outcome == .succeeded { updateSession(with: operation) }
    if outcome == .succeeded, engine.disruptions.lastRetransmission > operation.intended {
      measureRetransmissionWait(of: operation)
    }
    if outcome != .succeeded { rememberIfUncertain(id, operation) }
    let update = operation.kind == .update ? updates.take(id) : nil
    emit(.operationEnded(id, index: endedOperations.count, outcome, update))
    endedOperations.append(operation)
    guard !loads[operation.load].isDrivenByKind else { return operation }
    // A closed loop of operations that take no time would never let the run end.
    let minimum: SimDuration = operation.intended == now ? .microseconds(1) : .zero
    scheduleAfterThinkTime(
      operation.load, atLeast: outcome == .abandoned ? .milliseconds(100) : minimum)
    return operation
  }

  /// Schedules the check of the oldest operation of `load`, unless a check is already scheduled.
  public mutating func scheduleDeadline(of load: LoadIndex) {
    guard !loads[load].hasDeadlineEvent, let deadline = loads[load].deadlines.nextDeadline else {
      return
    }
    loads[load].hasDeadlineEvent = true
    schedule(RequestEvent.clientDeadline(load), for: load, at: max(deadline, now))
  }

  /// Lets `id`, which has reached the timeout of its load, wait for another.
  public mutating func extendDeadline(of id: OperationID) {
    let load = operations[id].load
    operations[id].deadline = now + loads[load].timeout
    loads[load].deadlines.append(id, deadline: operations[id].deadline)
  }

  /// Returns the oldest operation of `load` that is in flight past its deadline.
  public mutating func nextExpiredOperation(of load: LoadIndex) -> OperationID? {
    let (operations, now) = (operations, now)
    while let id = loads[load].deadlines.popFirst(at: now, unless: operations.contains) {
      if operations.contains(id) { return id }
    }
    return nil
  }

  /// Advances the session of the operation's load, and checks that a read did not go back in time.
  private mutating func updateSession(with operation: Operation) {
    let (load, key) = (operation.load, operation.key)
    guard let policy = loads[load].plan.session, !operation.kind.namesService else { return }
    let (observed, expected) = (operation.observedVersion, operation.sessionVersion)
    if observed > loads[load].session[key] ?? 0 { loads[load].session[key] = observed }
    guard operation.kind.isRead, observed < expected, policy != .accept else { return }
    engine.emitViolation(
      of: "client.session",
      "a client in \(engine.plan.regions[loads[load].plan.region].name) saw version \(expected) of "
        + "\(engine.keys.name(of: key, in: engine.plan)), then read the older version \(observed)")
  }
}
