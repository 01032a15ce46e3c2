import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Workloads

extension Simulation {
  /// Closes the records and returns the result of the run.
  mutating func result(isComplete: Bool) -> SeedResult {
    let reached = isComplete ? engine.end : engine.now
    for load in clients.loads.indices {
      for id in clients.loads[load].open.removeAll() {
        if clients.operations.generation(of: id.slot) == id.generation,
          let operation = clients.operations.remove(id.slot)
        {
          engine.recorder.leftOpen(operation, load: load, at: reached)
        }
      }
    }
    if engine.measuredFrom == .distantFuture { engine.beginMeasuring() }
    for g in engine.groups.indices {
      engine.groups[g].watch.finish(at: reached)
      engine.groups[g].leadership.finish(
        at: reached, measuredFrom: engine.measuredFrom)
      engine.groups[g].recovery.finish(at: reached)
      for m in engine.groups[g].members {
        engine.groups[g].highestTerm = max(
          engine.groups[g].highestTerm, engine.members[m].node.term)
        engine.groups[g].databaseSize = max(
          engine.groups[g].databaseSize, engine.members[m].store.backendSize)
      }
    }
    for m in engine.members.indices { engine.closeCatchUp(of: m, at: reached) }
    leases.close(at: reached, &clients, &engine)
    watches.close(at: reached, &clients, &engine)
    federation?.close(at: reached, &engine)
    checkAccounts(at: reached)
    engine.recorder.finish(at: reached)
    engine.digest.combine(engine.agenda.delivered)
    let attributor = Attributor(
      plan: engine.plan, groups: engine.groups, runtimes: engine.runtimes, loads: clients.loads,
      recorder: engine.recorder, authority: engine.plan.federation?.owner)
    var result = SeedResult(
      seed: engine.seed, digest: engine.digest.description, isComplete: isComplete,
      events: engine.agenda.delivered, endTime: reached.nanoseconds,
      records: engine.recorder.records(
        groups: engine.groups, simulatedUntil: reached,
        adding: queues.records(engine.plan) + (federation?.lag.records(engine.plan) ?? [])),
      attributions: attributor.attributions(), timeline: engine.recorder.events,
      series: engine.recorder.steps.records, violations: engine.recorder.violations)
    if federation != nil { result.untested = engine.recorder.promises.untested }
    if engine.plan.measuresOnceServing { result.measuredFrom = engine.measuredFrom.nanoseconds }
    result.disturbances = engine.recorder.service.disturbances
    result.phased = engine.recorder.phasedRecords()
    result.phasedAttributions = attributor.phasedAttributions()
    return result
  }

  /// Checks that the bytes sent between regions for each reason add up to all that the links
  /// carried.
  private mutating func checkAccounts(at end: SimTime) {
    let n = engine.plan.regions.count
    for (cell, link) in engine.network.traffic.enumerated() where cell / n != cell % n {
      let known = engine.recorder.traffic.reduce(engine.recorder.earlierBytes[cell]) {
        $0 + $1[cell].bytes
      }
      guard known != link.bytes else { continue }
      engine.recorder.violated(
        "network.accounted", at: end,
        "\(engine.plan.regions[cell / n].name) sent \(link.bytes) bytes to "
          + "\(engine.plan.regions[cell % n].name), but the traffic metrics account for \(known)")
    }
  }
}
