import FedsimSimKernel

extension World {
  // MARK: Swizzle

  /// Clogs nodes one after the other and releases them in another order, both drawn by the
  /// fault's ID (FoundationDB's swizzle-clogging).
  mutating func swizzle(_ index: Int, _ fault: Fault, _ hit: NodeSet) {
    faults.active.append(ActiveFault(fault: fault, nodes: NodeSet(), links: []))
    let stagger = fault.number(.staggerNs)
    let duration = fault.duration ?? .zero
    var draws = Draws(seed: trial.seed, .plan, UInt64(fault.id), fnv1a("swizzle"))
    for (k, node) in permuted(hit.nodes, &draws).enumerated() {
      let begin = now + SimDuration(nanoseconds: Int64(k) * stagger)
      schedule(.world(.clog(index, node, true)), at: begin, .fault, actor: actor(index))
    }
    guard fault.duration != nil else { return }
    for (k, node) in permuted(hit.nodes, &draws).enumerated() {
      let lasting = SimDuration(nanoseconds: Int64(hit.count + k) * stagger)
      schedule(
        .world(.clog(index, node, false)), at: now + duration + lasting, .fault,
        actor: actor(index))
    }
  }

  private func permuted(_ nodes: [NodeID], _ draws: inout Draws) -> [NodeID] {
    var nodes = nodes
    for i in stride(from: nodes.count - 1, to: 0, by: -1) {
      nodes.swapAt(i, Int(draws.below(UInt64(i + 1))))
    }
    return nodes
  }

  mutating func clog(_ index: Int, _ node: NodeID, _ isClogged: Bool) {
    guard !faults.isHealed else { return }
    let id = trial.faults.faults[index].id
    guard let place = faults.active.firstIndex(where: { $0.fault.id == id }) else { return }
    var entry = faults.active[place]
    if isClogged { entry.nodes.insert(node) } else { entry.nodes.remove(node) }
    entry.links = trial.links(
      of: .nodes([]), nodes: entry.nodes, direction: entry.fault.number(.direction))
    faults.active[place] = entry
    digest.combine(11 &+ UInt64(node.index) << 8)
    refresh()
  }

  // MARK: Operators and crowds

  /// The operator asks for a change of the cluster.
  mutating func command(_ fault: Fault, _ node: NodeID) {
    guard let slot = clients.firstIndex(where: { $0.script.id == OperationRecord.operatorClient })
    else { return }
    let command = ClientCommand.admin(
      name: fault.words[0], node: node, value: fault.number(.value))
    if fault.number(.hasty) != 0,
      let leader = machines.firstIndex(where: { $0.probe?.role == .leader })
    {
      // Whoever gives it does not look for the answer.
      let id = RequestID(process: Self.overloadProcess + fault.id, sequence: 0)
      let request = ClientRequest(id: id, command: command)
      schedule(
        .request(NodeID(leader), request, cause: 0), at: now, .message, actor: leader)
      return
    }
    clients[slot].extra.append(command)
    if clients[slot].call == nil { scheduleTurn(slot, at: now) }
  }

  /// A node stops, takes an option's new value, and starts again.
  mutating func upgrade(_ index: Int, _ node: NodeID) {
    guard !faults.isHealed, !faults.calledOff.contains(index) else { return }
    let fault = trial.faults.faults[index]
    let i = node.index
    let isKnown = Node.set(fault.words[0], to: fault.number(.value), in: &options[i])
    guard isKnown, machines[i].isUp, mayStop(node) else { return }
    recordEffect(of: fault)
    stop(node, .crash, "f\(fault.id) upgrade")
    restart(node, after: fault.duration ?? .milliseconds(100))
  }

  /// The `number`-th extra operation arrives at a node in turn, and the next is scheduled. Extra
  /// operations use keys of their own and are no part of the history.
  mutating func overload(_ index: Int, _ number: Int) {
    guard !faults.isHealed, !faults.calledOff.contains(index), !asked.isEmpty else { return }
    let fault = trial.faults.faults[index]
    let node = asked[number % asked.count]
    let key = 1_000_000 + fault.id
    let id = RequestID(process: Self.overloadProcess + fault.id, sequence: number)
    let command: ClientCommand =
      number % 2 == 0 ? .put(key: key, value: Int64(number)) : .get(key: key)
    schedule(
      .request(node, ClientRequest(id: id, command: command), cause: 0), at: now, .message,
      actor: node.index)
    let rate = max(1, fault.number(.ratePerSecond))
    let total = (fault.duration ?? .seconds(1)).nanoseconds.multipliedFullWidth(by: rate)
    let operations = Int(Int64(1_000_000_000).dividingFullWidth(total).quotient)
    guard number + 1 < operations else { return }
    schedule(
      .world(.overload(index, number + 1)),
      at: now + SimDuration(nanoseconds: 1_000_000_000 / rate), .fault, actor: actor(index))
  }

  /// Sends `count` requests to `node` on behalf of the clients without sessions, which do not wait
  /// for the responses. A leader that is cut off thereby gets a long uncommitted log. The requests
  /// are part of the history, with unknown outcomes.
  mutating func sendBurst(of count: Int, to node: NodeID) {
    let senders = clients.filter {
      !$0.script.hasSession && !$0.script.isSticky && !$0.script.operations.isEmpty
    }
    guard !senders.isEmpty else { return }
    for number in 0..<count {
      let (client, serial) = (senders[number % senders.count], history.count)
      let operations = client.script.operations
      let planned = operations[(client.position + number) % operations.count].command
      if case .admin = planned { continue }
      let command = planned.writing(
        Int64(client.script.id + 1) * 1_000_000 + 500_000 + Int64(serial))
      // Each request has a process of its own, beyond those that a client's timeouts create.
      let process = client.script.id + (1 << 16 + serial) * (ClientScript.limit + 1)
      let id = RequestID(process: process, sequence: 0)
      let record = OperationRecord(
        id: id, client: client.script.id, command: command, calledAt: now)
      history.append(record)
      counts.call(command)
      observer.called(record)
      schedule(
        .request(node, ClientRequest(id: id, command: command), cause: cause), at: now, .message,
        actor: node.index)
    }
  }

  // MARK: Triggers

  /// Faults whose trigger a node's new probe pulls begin now.
  @usableFromInline mutating func pullTriggers(_ node: NodeID, _ probe: ConsensusProbe) {
    guard !faults.isHealed else { return }
    for waiting in faults.waiting where !faults.begun[waiting.index] {
      if waiting.trigger.isPulled(by: probe, elections: counts.leaderChanges) {
        scheduleBegin(waiting.index, at: now, trigger: node)
      } else if case .leaseWithin(let time) = waiting.trigger, let end = probe.leaseEnd {
        let begin = SimTime(nanoseconds: end.nanoseconds - time.nanoseconds)
        guard let instant = machines[node.index].clock.instant(showing: begin) else { continue }
        schedule(
          .world(.lease(node, fault: waiting.index)), at: instant, .fault,
          actor: actor(waiting.index))
      }
    }
  }

  /// Begins the fault if the lease is as close to its end as the trigger wants.
  mutating func checkLease(_ node: NodeID, _ index: Int) {
    guard !faults.isHealed, case .when(.leaseWithin(let time)) = trial.faults.faults[index].start,
      let end = machines[node.index].probe?.leaseEnd
    else { return }
    let left = end - machines[node.index].clock.local(at: now)
    if left > .zero, left <= time, !faults.begun[index] {
      scheduleBegin(index, at: now, trigger: node)
    }
  }

  // MARK: Healing

  /// Phase 2: faults end inside the core and stay as they are elsewhere, for ever.
  mutating func heal() {
    let core = NodeSet(trial.healing?.core ?? nodes.indices.map { NodeID($0) })
    faults.isHealed = true
    faults.core = core
    (hasTriggers, watchesMoments) = (false, false)
    digest.combine(12 as UInt64)
    digest.combine(core.bits)
    asked = core.nodes
    for i in faults.active.indices { faults.active[i].spare(core) }
    refresh()
    disarmFaults(sparing: core)
    for node in core.nodes where !machines[node.index].isUp { restart(node, after: .zero) }
    if recorder.isOn { cause = recorder.add(.healed, at: now) }
    observer.healed(core: core, at: now)
    beginRecovery()
  }

  /// Cancels all crashes that wait for a step, and the failures of the next syncs of `core`.
  mutating func disarmFaults(sparing core: NodeSet) {
    for i in machines.indices { machines[i].armed.removeAll() }
    for node in core.nodes { machines[node.index].storage.failingSyncs = 0 }
    hasArmed = false
  }

  /// All clients were served and whatever was under way has come to rest.
  @usableFromInline mutating func settle() {
    if eventualChecks.contains(where: \.isWaiting) {
      let next = now + EventualCheck<Node>.pollInterval
      return schedule(.world(.settled), at: next, .control, actor: Actors.firstFault - 1)
    }
    if let healing = trial.healing, healing.settling > .zero, observer.isUnsettled,
      now < SimTime.zero + trial.duration + healing.limit + longestEventualDelay
    {
      schedule(
        .world(.settled), at: now + healing.settling, .control, actor: Actors.firstFault - 1)
      return
    }
    observer.settled(at: now)
    isOver = true
  }

  mutating func stallIfNotRecovered() {
    guard recovery == .notTried else { return }
    if let limit = trial.healing?.limit, now < latestDeadline, isRepairingLog {
      return schedule(.world(.deadline), at: now + limit, .control, actor: Actors.firstFault - 1)
    }
    recovery = .stalled(clients: clients.filter(\.owesAnswer).map(\.script.id))
    isOver = true
  }

  /// Whether a healed node follows a leader whose log it does not have yet. A leader that backs up
  /// by one entry per round trip needs long to find where their logs diverge.
  private var isRepairingLog: Bool {
    let probes = faults.core.nodes.compactMap { machines[$0.index].probe }
    return probes.contains { leader in
      leader.role == .leader
        && probes.contains {
          $0.term == leader.term && ($0.lastIndex != leader.lastIndex || $0.commit != leader.commit)
        }
    }
  }
}
