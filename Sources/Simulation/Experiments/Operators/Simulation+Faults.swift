import Federation
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Workloads

extension Simulation {
  /// A fault begins or ends.
  mutating func strike(_ index: Int, begins: Bool) {
    let fault = engine.plan.faults[index]
    engine.hasChangedState = true
    if begins {
      guard !engine.faults.hasBegun[index] else { return }
      engine.faults.hasBegun[index] = true
      if !fault.kind.isInstant { engine.faults.inForce += 1 }
      for region in engine.regionsStruck(by: fault.kind) {
        engine.faults.beganIn[region] = engine.now
        if case .endpoints = fault.kind { continue }
        engine.faults.strikes[region] = (engine.now, .distantFuture)
      }
      if let duration = fault.duration {
        engine.agenda.schedule(
          .fault(index, begins: false), at: engine.now + duration, .fault,
          actor: engine.actors.faults)
      }
      scheduleFollowers(of: index)
    }
    if !begins {
      engine.faults.inForce -= 1
      engine.faults.quietSince = engine.now
      for region in engine.regionsStruck(by: fault.kind) {
        engine.faults.beganIn[region] = nil
        let now = engine.now
        engine.faults.strikes[region]?.ended = now
      }
    }
    engine.recorder.timeline(
      TimelineEvent(
        time: engine.now.nanoseconds, kind: begins ? .faultStarted : .faultEnded, fault: index,
        text: fault.text))
    engine.follow("fault: \(fault.text)", begins: begins)
    federation?.reviewStrikes(&engine)
    apply(fault.kind, index, begins: begins)
    watches.reviewSilence(&clients, &engine)
    clients.reviewSilence(&engine)
    if begins {
      engine.recorder.service.faultBegan(at: engine.now, lasts: !fault.kind.isInstant)
    } else {
      engine.recorder.service.faultEnded(at: engine.now)
    }
    if fault.kind.isInstant {
      // Over at once: nothing is in force afterwards.
      engine.recorder.timeline(
        TimelineEvent(
          time: engine.now.nanoseconds, kind: .faultEnded, fault: index, text: fault.text))
    }
    let now = engine.now
    if !begins, federation != nil, let mark = engine.ledger?.markConvergence(at: now) {
      federation?.replication.lastRecovery = (mark, now)
    }
  }

  private mutating func apply(_ kind: ScenarioFault.Kind, _ index: Int, begins: Bool) {
    switch kind {
    case .crash(let target):
      if begins { engine.faults.struck[index] = engine.strikeTargets(target) }
      for m in engine.faults.struck[index] { begins ? holdDown(m, answers: true) : release(m) }
    case .regionLoss(let region): setRegion(region, isLost: begins)
    case .partition(let from, let to, let bothWays):
      engine.cut(from, to, bothWays: bothWays, begins)
      if engine.plan.faults[index].refuses {
        let sides = (
          PartitionSide(from, engine.groups, engine.runtimes),
          PartitionSide(to, engine.groups, engine.runtimes),
          bothWays
        )
        engine.faults.refusals[index] = begins ? sides : nil
      }
      if !begins { for m in engine.members.indices { engine.watchCatchUp(of: m) } }
      for region in engine.regionsStruck(by: kind) {
        federation?.tell(begins ? .cut : .joined, ofRegion: region, &engine)
      }
    case .linkDelay(let from, let to, _, let bothWays),
      .linkLoss(let from, let to, _, let bothWays):
      engine.changeLinks(index, from, to, bothWays: bothWays, begins)
    case .memberLoss(let from, let to, let loss, let bothWays):
      let sides = (
        PartitionSide(from, engine.groups, engine.runtimes),
        PartitionSide(to, engine.groups, engine.runtimes)
      )
      engine.network.addLoss(begins ? loss : -loss) { source, target in
        sides.0.contains(source) && sides.1.contains(target)
          || bothWays && sides.1.contains(source) && sides.0.contains(target)
      }
    case .pause(let target):
      if begins { engine.faults.struck[index] = engine.strikeTargets(target) }
      for m in engine.faults.struck[index] { begins ? engine.pause(m) : engine.resume(m) }
    case .slowDisk(let target, let extra):
      if begins { engine.faults.struck[index] = engine.strikeTargets(target) }
      for m in engine.faults.struck[index] {
        engine.members[m].disk.extra =
          begins ? engine.members[m].disk.extra + extra : engine.members[m].disk.extra - extra
      }
    case .transferLeader(let group, let member):
      if begins { transferLeadership(of: ClusterID(group), to: member) }
    case .overreach(let group): if begins { federation?.overreach(by: ClusterID(group), &engine) }
    case .endpoints(let service, let group, let ready):
      let before = engine.plan.federation?.services[service].backends.first { $0.group == group }
      let (service, cluster) = (ServiceID(service), ClusterID(group))
      let pods = federation?.pods.wanted[service][cluster] ?? 0
      federation?.setEndpoints(
        service, cluster, ready: begins ? ready : before?.endpoints ?? pods, &engine)
    }
  }

  /// The process of member `m` dies, and does not start before the fault is over.
  private mutating func holdDown(_ m: MemberPlace, answers: Bool) {
    engine.runtimes[m].heldDown += 1
    crash(m, answers: answers)
  }

  /// One fault less holds member `m` down. With the last one its process starts, unless it never
  /// did and nobody asked for it.
  private mutating func release(_ m: MemberPlace) {
    engine.runtimes[m].heldDown -= 1
    if engine.runtimes[m].upSince != .never || engine.runtimes[m].isAwaited { restart(m) }
  }

  /// The process of member `m` dies. With `answers` its host lives on and breaks the connections
  /// of its clients at once; without, they hear nothing.
  mutating func crash(_ m: MemberPlace, answers: Bool) {
    engine.runtimes[m].startsAt = nil
    guard engine.members[m].isUp else { return }
    engine.note(.crash, m)
    engine.groups[engine.runtimes[m].group].watch.lose(m, at: engine.now)
    engine.members[m].crash()
    engine.runtimes[m].isHostGone = !answers
    engine.follow(m, .crashed)
    engine.runtimes[m].pauses = 0
    engine.runtimes[m].copying.reset()
    engine.reviewLeadership(of: engine.runtimes[m].group)
    leases.loseLessor(m, answers: answers, &clients, &engine)
    answerKeepAlives()
    watches.loseWatches(m, answers: answers, &clients, &engine)
    for event in engine.runtimes[m].deferred { engine.discard(event) }
    engine.runtimes[m].deferred.removeAll()
    for id in engine.runtimes[m].open.removeAll() {
      clients.dropUnsent(id, at: m)
      if answers, clients.isOpen(id, at: m) { fail(id, from: m, .reset) }
    }
    federation?.federationLost(member: m, &engine)
  }

  mutating func setRegion(_ region: Int, isLost: Bool) {
    if isLost { federation?.begin(.init(region: region, at: engine.now), &engine) }
    engine.lostRegions[region] = isLost
    if !isLost { engine.faults.lastHeal = engine.now }
    // People outlive a data centre: they go on asking, from where they are.
    let people = Set(clients.loads.filter { !$0.plan.isLostWithRegion }.map(\.key))
      .union(
        watches.watchers.filter { !clients.loads[$0.load].plan.isLostWithRegion }.map(\.station))
    func isGone(_ station: Station) -> Bool {
      station.region == region && !people.contains(station.key)
    }
    engine.network.setCut(isLost, at: engine.now) { isGone($0) || isGone($1) }
    for l in clients.loads.indices
    where clients.loads[l].plan.region == region && clients.loads[l].plan.isLostWithRegion {
      if isLost { abandonOperations(of: l) }
      engine.recorder.clients(of: region, areGone: isLost, at: engine.now)
    }
    for m in engine.members.indices where engine.runtimes[m].station.region == region {
      isLost ? holdDown(m, answers: false) : release(m)
    }
    federation?.tell(isLost ? .lost : .back, ofRegion: region, &engine)
    if isLost { federation?.losePods(in: region, &engine) }
    if !isLost { federation?.restartAgents(in: region, &engine) }
    federation?.reviewRuns(&engine)
    watches.setWatchers(in: region, areLost: isLost, &clients, &engine)
    engine.reviewLeaderships()
  }

  private mutating func transferLeadership(of g: ClusterID, to member: Int) {
    guard let leader = engine.groups[g].watch.leader, engine.members[leader].isUp else { return }
    engine.members[leader].transferLeadership(
      to: MemberID(UInt64(member + 1)), at: engine.now, books: &engine.groups[g].books,
      output: &engine.output)
    drain(leader)
  }

  /// Starts the faults that wait for `event`.
  mutating func trigger(_ event: ScenarioFault.Start) {
    if !operators.steps.isEmpty { triggerSteps(event) }
    for (index, fault) in engine.plan.faults.enumerated() where !engine.faults.hasBegun[index] {
      guard Self.matches(fault.start, event) else { continue }
      engine.agenda.schedule(
        .fault(index, begins: true), at: engine.now, .fault, actor: engine.actors.faults)
    }
  }

  static func matches(_ wanted: ScenarioFault.Start, _ event: ScenarioFault.Start) -> Bool {
    switch (wanted, event) {
    case (.leaderElected(let n, let group), .leaderElected(let seen, let g)):
      n == seen && (group == nil || group == g)
    case (.commitReached(let n, let group), .commitReached(let seen, let g)):
      n == seen && (group == nil || group == g)
    default: false
    }
  }

  private mutating func scheduleFollowers(of index: Int) {
    scheduleSteps(after: index)
    for (other, fault) in engine.plan.faults.enumerated() {
      if case .afterFault(index, let delay) = fault.start {
        engine.agenda.schedule(
          .fault(other, begins: true), at: engine.now + delay, .fault, actor: engine.actors.faults)
      }
    }
  }
}
