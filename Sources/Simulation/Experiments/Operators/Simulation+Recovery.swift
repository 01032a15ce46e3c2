import Federation
import Plans
import RaftCore
import RaftHost
import SimKernel
import Workloads

// Losses for good, and clusters that begin anew.
extension Simulation {
  mutating func lose(_ s: Int, _ target: ScenarioFault.MemberTarget) {
    if case .region(let region) = target { setRegion(region, isLost: true) }
    for m in engine.strikeTargets(target) {
      crash(m, answers: false)
      engine.runtimes[m].isGone = true
      for l in clients.loads.indices { clients.loads[l].endpoints.disable(m) }
    }
    succeed(step: s)
  }

  mutating func restore(_ s: Int, _ g: ClusterID, _ new: [Int], takes: SimDuration) {
    switch operators.steps[s].stage {
    case 0: prepare(s, takes)
    case 1:
      guard let backup = engine.groups[g].backup else {
        return fail(step: s, "no snapshot had been saved yet")
      }
      let targets =
        new.isEmpty
        ? engine.groups[g].members.filter {
          !engine.runtimes[$0].isGone && engine.runtimes[$0].upSince != .never
        }
        : new.map { engine.groups[g].member(at: $0) }
      beginAnew(s, g, targets, from: backup)
    default: awaitLeader(s, g)
    }
  }

  mutating func forceNewCluster(_ s: Int, _ g: ClusterID, _ member: Int, takes: SimDuration) {
    switch operators.steps[s].stage {
    case 0: prepare(s, takes)
    case 1: beginAnew(s, g, [engine.groups[g].member(at: member)], from: nil)
    default: awaitLeader(s, g)
    }
  }

  private mutating func prepare(_ s: Int, _ takes: SimDuration) {
    operators.steps[s].enter(1, at: engine.now)
    wake(s, after: takes)
  }

  private mutating func awaitLeader(_ s: Int, _ g: ClusterID) {
    if engine.groups[g].watch.leader != nil { return succeed(step: s) }
    wake(s, after: engine.groups[g].plan.heartbeat)
  }

  /// All members of the group stop; `targets` start again as a cluster of their own.
  private mutating func beginAnew(
    _ s: Int, _ g: ClusterID, _ targets: [MemberPlace], from state: StateSnapshot?
  ) {
    guard !targets.isEmpty else { return fail(step: s, "no member is left") }
    for m in engine.groups[g].members {
      crash(m, answers: true)
      if !targets.contains(m) {
        engine.runtimes[m].isGone = true
        for l in clients.loads.indices { clients.loads[l].endpoints.disable(m) }
      }
    }
    let nodes = engine.groups[g].members.map { engine.members[$0].node }
    let last = nodes.map(\.lastIndex).max() ?? 0
    let term = nodes.map(\.term).max() ?? 0
    var kept: LogIndex = 0
    for m in targets {
      kept = engine.members[m].beginAnew(
        from: state, members: targets.map { engine.members[$0].id },
        index: max(last, engine.groups[g].appliedHigh) + 1_000, term: term + 1)
    }
    engine.groups[g].recovery.begin(anewFrom: kept)
    if federation == nil, engine.ledger != nil {
      // What was lost must not count as missing from what is read afterwards.
      engine.ledger = StalenessLedger(replicaCount: engine.members.count)
    }
    for m in targets { startMember(m) }
    operators.steps[s].enter(2, at: engine.now)
    wake(s, after: engine.groups[g].plan.heartbeat)
  }
}
