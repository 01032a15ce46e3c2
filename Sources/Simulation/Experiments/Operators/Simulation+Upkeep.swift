import Federation
import KeyValue
import RaftCore
import RaftHost
import SimKernel

// What operators do about the space of a database.
extension Simulation {
  /// One member after the other copies its database.
  mutating func defragment(_ s: Int, _ g: ClusterID, _ chosen: [Int], takes: SimDuration?) {
    chooseTargets(s, g, chosen)
    guard operators.steps[s].cursor < operators.steps[s].targets.count else {
      return succeed(step: s)
    }
    let m = operators.steps[s].targets[operators.steps[s].cursor]
    if operators.steps[s].stage == 0, engine.members[m].isUp {
      let size = Int(engine.members[m].store.backendSize)
      let takes = takes ?? engine.members[m].disk.time(toWrite: size)
      engine.members[m].holdBackend(until: engine.now + takes)
      operators.steps[s].enter(1, at: engine.now)
      return wake(s, after: takes)
    }
    if engine.members[m].isUp { engine.members[m].defragment() }
    operators.steps[s].cursor += 1
    operators.steps[s].enter(0, at: engine.now)
    wake(s, after: .zero)
  }

  /// One member after the other writes a copy of its database to its disk.
  mutating func saveSnapshots(_ s: Int, _ g: ClusterID, _ chosen: [Int]) {
    chooseTargets(s, g, chosen)
    guard operators.steps[s].cursor < operators.steps[s].targets.count else {
      return succeed(step: s)
    }
    let m = operators.steps[s].targets[operators.steps[s].cursor]
    operators.steps[s].cursor += 1
    let bytes = Int(engine.members[m].store.backendSize)
    wake(s, after: engine.members[m].disk.copy(bytes, at: engine.now) - engine.now)
  }

  /// Asks the leader to take all alarms back, and again until that is applied. A database that is
  /// still full raises the next.
  mutating func disarm(_ s: Int, _ g: ClusterID) {
    guard let leader = engine.groups[g].watch.leader else {
      return wake(s, after: Self.askAgainAfter)
    }
    let alarms = engine.members[leader].store.alarms
    let isApplied =
      operators.steps[s].stage == 1
      && engine.members[leader].appliedIndex.rawValue > operators.steps[s].cursor
    if alarms.isEmpty || isApplied { return succeed(step: s) }
    operators.steps[s].enter(1, at: engine.now)
    operators.steps[s].cursor = Int(engine.members[leader].node.lastIndex.rawValue)
    for alarm in alarms {
      engine.proposeAside(
        .alarm(AlarmRequest(alarm, isRaised: false)), request: .none, at: leader)
    }
    wake(s, after: Self.askAgainAfter)
  }
}
