import Federation
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import Workloads

extension Simulation {
  /// The time that an operator waits for one answer (etcdctl --command-timeout), and before asking
  /// again after a refusal (assumed).
  static let commandTimeout = SimDuration.seconds(5)
  static let askAgainAfter = SimDuration.seconds(1)
  /// The interval at which an operator checks whether a member is healthy (assumed).
  static let healthPoll = SimDuration.milliseconds(500)

  mutating func startSteps() {
    for (s, step) in engine.plan.steps.enumerated() {
      if case .event(.at(let offset)) = step.start { wake(s, after: offset) }
    }
    for g in engine.groups.indices {
      if let period = engine.backupPeriod(of: g) {
        engine.agenda.schedule(
          .backup(group: g), at: engine.now + period, .control, actor: engine.actors.faults)
      }
    }
  }

  /// Starts the steps that wait for `event`.
  mutating func triggerSteps(_ event: ScenarioFault.Start) {
    for (s, step) in engine.plan.steps.enumerated() where operators.steps[s].phase == .waiting {
      if case .event(let wanted) = step.start, Self.matches(wanted, event) {
        wake(s, after: .zero)
      }
    }
  }

  mutating func scheduleSteps(after fault: Int) {
    for (s, step) in engine.plan.steps.enumerated() where operators.steps[s].phase == .waiting {
      if case .event(.afterFault(fault, let delay)) = step.start { wake(s, after: delay) }
    }
  }

  /// Has step `s` looked at again after a while; what it waited for before is void.
  mutating func wake(_ s: Int, after delay: SimDuration) {
    operators.steps[s].token += 1
    engine.agenda.schedule(
      .step(Int32(s), token: operators.steps[s].token), at: engine.now + delay, .control,
      actor: engine.actors.faults)
  }

  mutating func advanceStep(_ s: Int, token: UInt32) {
    guard operators.steps[s].token == token, operators.steps[s].phase != .ended else { return }
    let step = engine.plan.steps[s]
    if operators.steps[s].phase == .waiting {
      operators.steps[s].phase = .running
      operators.steps[s].began = engine.now
      engine.faults.inForce += 1
      engine.faults.hasOperators = true
      engine.recorder.service.faultBegan(at: engine.now, lasts: !step.isMishap)
      operators.steps[s].enter(0, at: engine.now)
      engine.tell(.stepStarted, s, step.text)
    }
    if operators.steps[s].isAsking {
      operators.steps[s].isAsking = false
      operators.steps[s].problem = .timedOut
    }
    if engine.now - operators.steps[s].began >= step.patience {
      if case .restart(_, _, _, let change) = step.kind { endRoll(s, change) }
      return fail(step: s)
    }
    switch step.kind {
    case .addMember(let g, let member, let isLearner):
      add(s, ClusterID(g), member, isLearner: isLearner, stage: 0)
    case .promoteMember(let g, let member): promote(s, ClusterID(g), member, stage: 0)
    case .removeMember(let target): remove(s, target)
    case .replaceMember(let g, let old, let new):
      let g = ClusterID(g)
      switch operators.steps[s].stage {
      case 0: ask(s, .remove(MemberID(UInt64(old + 1))), in: g)
      case 1, 2: add(s, g, new, isLearner: true, stage: 1)
      default: promote(s, g, new, stage: 3)
      }
    case .transferLeader(let g, let member): moveLeader(s, ClusterID(g), to: member)
    case .restart(let g, let members, let down, let change):
      roll(s, ClusterID(g), members, down: down, change)
    case .defragment(let g, let members, let takes):
      defragment(s, ClusterID(g), members, takes: takes)
    case .disarmAlarm(let g): disarm(s, ClusterID(g))
    case .saveSnapshot(let g, let members): saveSnapshots(s, ClusterID(g), members)
    case .loseForever(let target): lose(s, target)
    case .restoreSnapshot(let g, let members, _, let takes):
      restore(s, ClusterID(g), members, takes: takes)
    case .forceNewCluster(let g, let member, let takes):
      forceNewCluster(s, ClusterID(g), member, takes: takes)
    case .drainCluster(let g): setDrained(s, ClusterID(g), true)
    case .uncordonCluster(let g): setDrained(s, ClusterID(g), false)
    case .changePlacement: changePlacement(s)
    }
  }

  // MARK: Endings

  mutating func succeed(step s: Int) {
    end(s, nil)
  }

  /// The step is given up; `reason` is what it was refused with last unless it says more.
  mutating func fail(step s: Int, _ reason: String? = nil) {
    end(s, reason ?? operators.steps[s].problem?.rawValue ?? "timed out")
  }

  private mutating func end(_ s: Int, _ failure: String?) {
    operators.steps[s].phase = .ended
    let step = engine.plan.steps[s]
    // What is lost for good never comes to rest.
    if !step.isMishap {
      engine.faults.inForce -= 1
      engine.faults.quietSince = engine.now
      engine.recorder.service.faultEnded(at: engine.now)
    }
    if let g = step.group { engine.reviewLeadership(of: ClusterID(g)) }
    let took = engine.now - operators.steps[s].began
    engine.recorder.stepEnded(s, took: took, failure: failure)
    engine.tell(.stepEnded, s, failure.map { "\(step.text): \($0)" } ?? step.text)
    for (number, fault) in engine.plan.faults.enumerated() {
      if case .afterStep(s, let delay) = fault.start {
        engine.agenda.schedule(
          .fault(number, begins: true), at: engine.now + delay, .fault, actor: engine.actors.faults)
      }
    }
    for (other, follower) in engine.plan.steps.enumerated()
    where operators.steps[other].phase == .waiting {
      if case .afterStep(s, let delay) = follower.start { wake(other, after: delay) }
    }
  }

  // MARK: Changes of the membership

  private mutating func add(_ s: Int, _ g: ClusterID, _ member: Int, isLearner: Bool, stage: Int) {
    let id = MemberID(UInt64(member + 1))
    if operators.steps[s].stage == stage {
      return ask(s, isLearner ? .addLearner(id) : .addVoter(id), in: g)
    }
    let delay = engine.plan.steps[s].startsAfter
    if engine.now - operators.steps[s].stageBegan < delay { return wake(s, after: delay) }
    startMember(engine.groups[g].member(at: member))
    if case .replaceMember = engine.plan.steps[s].kind {
      operators.steps[s].enter(stage + 2, at: engine.now)
      return wake(s, after: Self.askAgainAfter)
    }
    succeed(step: s)
  }

  private mutating func promote(_ s: Int, _ g: ClusterID, _ member: Int, stage: Int) {
    if operators.steps[s].stage > stage { return succeed(step: s) }
    ask(s, .promote(MemberID(UInt64(member + 1))), in: g)
  }

  private mutating func remove(_ s: Int, _ target: ScenarioFault.MemberTarget) {
    if operators.steps[s].stage > 0 { return succeed(step: s) }
    switch target {
    case .member(let g, let member):
      ask(s, .remove(MemberID(UInt64(member + 1))), in: ClusterID(g))
    case .leader(let g):
      let g = ClusterID(g)
      guard let leader = engine.groups[g].watch.leader else {
        return wake(s, after: Self.askAgainAfter)
      }
      ask(s, .remove(engine.groups[g].memberID(of: leader)), in: g)
    case .region: fail(step: s)
    }
  }

  /// Asks for a change where it can be had, unless it is made already; the answer, or its absence,
  /// wakes the step.
  private mutating func ask(_ s: Int, _ change: MembershipChange, in g: ClusterID) {
    guard let m = engine.memberToAsk(in: g, about: change.member) else {
      return wake(s, after: Self.askAgainAfter)
    }
    if engine.members[m].roster.reflects(change) {
      operators.steps[s].enter(operators.steps[s].stage + 1, at: engine.now)
      return wake(s, after: .zero)
    }
    operators.steps[s].isAsking = true
    wake(s, after: Self.commandTimeout)
    let connections = engine.connections(of: m)
    engine.members[m].propose(
      change, request: StepRequest(step: s, token: operators.steps[s].token).id,
      connectedSince: { [connections] in
        let position = Int($0.rawValue) - 1
        return connections.indices.contains(position) ? connections[position] : nil
      }, at: engine.now, books: &engine.groups[g].books, output: &engine.output)
    drain(m)
  }

  /// A member answered a request of a step.
  mutating func answerStep(_ id: MemberRequestID, _ problem: MembershipError?) {
    let request = StepRequest(id)
    guard operators.steps.indices.contains(request.step),
      operators.steps[request.step].token == request.token,
      operators.steps[request.step].isAsking
    else { return }
    let s = request.step
    operators.steps[s].isAsking = false
    operators.steps[s].problem = problem
    switch problem {
    case nil:
      operators.steps[s].enter(operators.steps[s].stage + 1, at: engine.now)
      wake(s, after: .zero)
    case .memberNotFound, .memberExists, .notLearner: fail(step: s)
    default: wake(s, after: Self.askAgainAfter)
    }
  }

  /// A member that joins later, or a restored one, starts; clients learn of it.
  mutating func startMember(_ m: MemberPlace) {
    engine.runtimes[m].isGone = false
    restart(m)
    for l in clients.loads.indices { clients.loads[l].endpoints.enable(m) }
  }
}
