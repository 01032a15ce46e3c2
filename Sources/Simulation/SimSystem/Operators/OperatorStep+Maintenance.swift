import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Maintenance of a cluster's databases, and changes of a federation's placement.
extension OperatorStep {
  /// Defragments one member after another. Each blocks its backend for `duration`, or for as long
  /// as its processor and its disk need to copy what is in use.
  mutating func defragment(
    _ positions: [Int], of cluster: ClusterID, duration: SimDuration?, _ engine: inout Engine
  ) {
    guard let member = currentMemberOrFinish(among: positions, of: cluster, &engine) else { return }
    if stage == 0, engine.members[member].isUp {
      let (size, versions) = (
        engine.members[member].store.bytesInUse, engine.members[member].store.versionCount
      )
      // 0.5 us for each version and 8 ns for each byte are measured (Benchmarks/sizes).
      let work = SimDuration(nanoseconds: 500 * Int64(versions) + 8 * size)
      let duration = duration ?? max(work, engine.members[member].disk.time(toWrite: Int(size)))
      let end = engine.now + duration
      engine.withMember(member) { $0.holdBackend(until: end) }
      return enter(1, wait: duration, &engine)
    }
    engine.withMember(member) { if $0.isUp { $0.defragment() } }
    targets?.removeFirst()
    enter(0, wait: .zero, &engine)
  }

  /// Makes one member after another write a copy of its database to its own disk.
  mutating func saveSnapshots(
    _ positions: [Int], of cluster: ClusterID, _ engine: inout Engine
  ) {
    guard let member = currentMemberOrFinish(among: positions, of: cluster, &engine) else { return }
    targets?.removeFirst()
    let now = engine.now
    let done = engine.withMember(member) { $0.disk.copy(Int($0.store.backendSize), at: now) }
    scheduleAdvance(done - now, &engine)
  }

  /// Asks the leader to clear all alarms, and repeats that until it has been applied. A database
  /// that is still full raises a new alarm afterwards.
  mutating func disarmAlarms(of cluster: ClusterID, _ engine: inout Engine) {
    guard let leader = engine.groups[cluster].leader else {
      return scheduleAdvance(Self.retryPause, &engine)
    }
    let alarms = engine.members[leader].store.alarms
    if alarms.isEmpty || stage == 1 && engine.members[leader].appliedIndex > disarmedAfter {
      return succeed(&engine)
    }
    let isFull = engine.groups[cluster].members.contains {
      engine.members[$0].isUp
        && engine.members[$0].store.backendSize > engine.groups[cluster].plan.quota / 10 * 9
    }
    if stage == 0, isFull {
      engine.emit(.count(.disarmedWhileFull, engine.plan.labels(cluster: cluster), 1))
    }
    disarmedAfter = engine.members[leader].node.lastIndex
    for alarm in alarms {
      engine.proposeLater(.alarm(AlarmRequest(alarm, isRaised: false)), at: leader)
    }
    enter(1, wait: Self.retryPause, &engine)
  }

  /// Writes the hub's record of `cluster`, or its own if that is nil, and waits until the hub has
  /// moved all objects accordingly. A drain fails if some objects fit nowhere else.
  mutating func writeHubRecordAndAwaitMoves(
    _ value: Value, as role: ObjectRole, of cluster: ClusterID?, _ system: inout SimulatedSystem
  ) {
    guard let federation = system.context.federation, let hub = federation.setup.authority else {
      return fail(&system.engine)
    }
    let (catalogue, member) = (system.engine.keys.catalogue, federation.transport.localMembers[hub])
    let key = catalogue.key(role, of: catalogue.cursorKey(of: cluster ?? hub))
    let store = system.engine.members[member].store
    scheduleAdvance(Self.retryPause, &system.engine)
    guard store.record(of: key)?.value == value else {
      return system.engine.proposeLater(.mutations([.put(key, value)]), at: member)
    }
    if stage == 0 { return enter(1, &system.engine) }
    if federation.transport.agents[hub].isMoving(store, catalogue) { return }
    guard case .drainCluster = plan.kind, let cluster else { return succeed(&system.engine) }
    let left = catalogue.keys(ownedBy: hub).count { store.hasWork(on: $0, for: cluster, catalogue) }
    if left == 0 { return succeed(&system.engine) }
    fail("\(left) \(left == 1 ? "object fits" : "objects fit") in no other cluster", &system.engine)
  }
}
