import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension Simulation {
  /// Reports to the ledger the versions that member `m` made visible with one entry.
  mutating func observe(_ entry: MemberOutput.AppliedEntry, by m: MemberPlace, isFirst: Bool) {
    guard engine.ledger != nil, !entry.data.isEmpty else { return }
    if federation == nil {
      engine.observe(entry, by: m, isFirst: isFirst)
    } else {
      federation?.observe(entry, by: m, isFirst: isFirst, &engine)
    }
  }

  /// Returns the state of `key` that a reader at member `m` sees.
  mutating func sighting(of key: KeyID, at m: MemberPlace) -> Sighting {
    let store = engine.members[m].store
    return federation?.sighting(
      of: key, in: store, of: engine.runtimes[m].group, engine.keys.catalogue)
      ?? .source(store.revision)
  }

  /// Records the staleness of a read of `key` that began at `began` and is answered by `m` now: the
  /// age, when it began, of the oldest acknowledged version that it lacks.
  mutating func noteRead(
    _ key: KeyID, at m: MemberPlace, began: SimTime, region: Int, kind: LoadPlan.Operation
  ) {
    guard let ledger = engine.ledger, let owner = engine.keys.owner(of: key) else { return }
    let cluster = engine.runtimes[m].group
    let replica =
      federation != nil ? ReplicaID(cluster) : ReplicaID(engine.groups[cluster].position(of: m))
    guard ledger.isPlaced(key, at: replica) || engine.keys.catalogue.owner(of: key) == cluster
    else {
      return
    }
    var staleness = ledger.read(key, sighting(of: key, at: m), at: replica, now: engine.now)
    if federation?.shared != nil {
      // What others wrote to the same object is lacking, too.
      for other in engine.keys.sharing(key) where other != key {
        let part = ledger.read(other, sighting(of: other, at: m), at: replica, now: engine.now)
        staleness.age = max(staleness.age, part.age)
        staleness.versionsBehind += part.versionsBehind
      }
    }
    if federation != nil, federation?.shared == nil {
      federation?.checkAdmission(of: key, staleness.age, at: m, &engine)
    }
    staleness.age = max(.zero, staleness.age - (engine.now - began))
    if staleness.age == .zero { staleness.versionsBehind = 0 }
    if engine.story != nil { engine.tellRead(key, staleness, at: m, region: region) }
    let source = engine.plan.federation?.owner.map { engine.groupRegion($0) } ?? owner
    engine.recorder.read(
      from: source, to: region, age: staleness.age, versionsBehind: staleness.versionsBehind,
      at: engine.now)
    if kind == .linearizableGet, federation == nil, staleness.age > .zero {
      engine.recorder.violated(
        "client.linearizable-read", at: engine.now,
        "\(engine.runtimes[m].name) served a linearizable read that was stale by "
          + "\(staleness.age.nanoseconds) ns"
      )
    }
  }
}
