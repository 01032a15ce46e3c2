import Federation
import Plans
import RaftCore
import RaftHost
import SimKernel
import Workloads

// Leader transfers and restarts, as an operator makes them.
extension Simulation {
  /// etcd's MoveLeader looks once per heartbeat interval whether the lead has changed, so that its
  /// answer comes on that grid (server.go).
  mutating func moveLeader(_ s: Int, _ g: ClusterID, to member: Int) {
    let id = MemberID(UInt64(member + 1))
    if operators.steps[s].stage == 0 {
      guard let leader = engine.groups[g].watch.leader, engine.members[leader].isUp else {
        return wake(s, after: Self.askAgainAfter)
      }
      if leader == engine.groups[g].member(at: member) { return succeed(step: s) }
      if let problem = engine.members[leader].problem(ofTransferTo: id) {
        operators.steps[s].problem = problem
        return fail(step: s)
      }
      operators.steps[s].targets = [leader]
      operators.steps[s].enter(1, at: engine.now)
      hand(from: leader, to: id)
      return wake(s, after: engine.groups[g].plan.heartbeat + MachinePlan.lateTimer)
    }
    let asked = operators.steps[s].targets[0]
    if engine.members[asked].isUp, engine.members[asked].knownLeader == id {
      return succeed(step: s)
    }
    if !engine.members[asked].isUp
      || engine.now - operators.steps[s].stageBegan >= Self.commandTimeout
    {
      operators.steps[s].problem = .transferTimedOut
      return fail(step: s)
    }
    wake(s, after: engine.groups[g].plan.heartbeat + MachinePlan.lateTimer)
  }

  private mutating func hand(from leader: MemberPlace, to id: MemberID) {
    engine.members[leader].transferLeadership(
      to: id, at: engine.now, books: &engine.groups[engine.runtimes[leader].group].books,
      output: &engine.output)
    drain(leader)
  }

  private enum Rolling { static let (finish, leave, stop, start, wait) = (0, 1, 2, 3, 4) }

  /// The members that step `s` takes one after the other: those `chosen` that run, or the leader.
  mutating func chooseTargets(_ s: Int, _ g: ClusterID, _ chosen: [Int]) {
    guard operators.steps[s].targets.isEmpty else { return }
    let leader = engine.groups[g].watch.leader.map { [$0] } ?? []
    operators.steps[s].targets =
      chosen.isEmpty ? leader : chosen.map { engine.groups[g].member(at: $0) }
    operators.steps[s].targets.removeAll {
      engine.runtimes[$0].isGone || !engine.members[$0].isUp
    }
  }

  /// One member after the other: hand leadership over, stop, start again, wait until it is healthy.
  mutating func roll(
    _ s: Int, _ g: ClusterID, _ chosen: [Int], down: SimDuration, _ change: StepPlan.MemberChange
  ) {
    chooseTargets(s, g, chosen)
    guard operators.steps[s].cursor < operators.steps[s].targets.count else {
      return succeed(step: s)
    }
    let m = operators.steps[s].targets[operators.steps[s].cursor]
    switch operators.steps[s].stage {
    case Rolling.finish:
      // It takes no more requests and answers those it has, for as long as one may take; watches
      // never end by themselves (etcd embed/etcd.go, Close).
      engine.runtimes[m].isDraining = true
      let waited = engine.now - operators.steps[s].stageBegan
      if isBusy(m), waited < engine.groups[g].plan.requestTimeout {
        return wake(s, after: Self.drainPoll)
      }
      operators.steps[s].enter(Rolling.leave, at: engine.now)
      wake(s, after: .zero)
    case Rolling.leave:
      // A leader that is asked to stop hands over first (etcd server.go, Stop).
      if let heir = engine.heir(of: m) { hand(from: m, to: engine.members[heir].id) }
      operators.steps[s].enter(Rolling.stop, at: engine.now)
      wake(s, after: engine.groups[g].plan.heartbeat)
    case Rolling.stop:
      let waited = engine.now - operators.steps[s].stageBegan
      if engine.members[m].isLeader, engine.heir(of: m) != nil,
        waited < engine.groups[g].plan.requestTimeout
      {
        return wake(s, after: engine.groups[g].plan.heartbeat)
      }
      crash(m, answers: true)
      operators.steps[s].enter(Rolling.start, at: engine.now)
      wake(s, after: down)
    case Rolling.start:
      restart(m, change)
      operators.steps[s].enter(Rolling.wait, at: engine.now)
      wake(s, after: Self.healthPoll)
    default:
      guard engine.isHealthy(m) else { return wake(s, after: Self.healthPoll) }
      operators.steps[s].cursor += 1
      operators.steps[s].enter(Rolling.finish, at: engine.now)
      wake(s, after: .zero)
    }
  }

  /// Who gives up restarts leaves no member stopped, or about to stop.
  mutating func endRoll(_ s: Int, _ change: StepPlan.MemberChange) {
    guard operators.steps[s].cursor < operators.steps[s].targets.count else { return }
    let m = operators.steps[s].targets[operators.steps[s].cursor]
    engine.runtimes[m].isDraining = false
    if operators.steps[s].stage == Rolling.start { restart(m, change) }
  }

  private static let drainPoll = SimDuration.milliseconds(10)

  /// Whether requests or streams are open at member `m`. API servers always watch.
  private mutating func isBusy(_ m: MemberPlace) -> Bool {
    if federation != nil || !watches.members[m].watchers.isEmpty { return true }
    let operations = clients.operations
    return engine.runtimes[m].open.contains { id in
      operations.generation(of: id.slot) == id.generation
        && operations[id.slot].map { !$0.isAnswered && $0.member == m } ?? false
    }
  }

  private mutating func restart(_ m: MemberPlace, _ change: StepPlan.MemberChange) {
    var options = engine.members[m].options
    if let preVote = change.preVote { options.preVote = preVote }
    if let every = change.snapshotEvery { options.snapshotEvery = every }
    if let reuses = change.readRetryReusesContext { options.readRetryReusesContext = reuses }
    if let version = change.version { options.server.adopt(version) }
    restart(m, with: options)
  }
}
