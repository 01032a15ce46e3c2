import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension FederationState {
  /// `object` is to go, or it is gone.
  mutating func noteDeletion(of object: KeyID, isMarked: Bool, _ engine: inout Engine) {
    let now = engine.now
    if isMarked {
      let since = terminating[object] ?? now
      terminating[object] = since
      return
    }
    engine.recorder.promises.test(.deleted)
    guard let since = terminating.removeValue(forKey: object), since >= engine.measuredFrom
    else { return }
    engine.recorder.federation.deleted(after: now - since)
  }

  /// Records the deletions that are still open when the run ends.
  mutating func closeDeletions(at end: SimTime, _ engine: inout Engine) {
    let waiting = terminating.sorted { $0.key.index < $1.key.index }
    if setup.placement?.deletion == .foreground { lag.pendingDeletions = Int64(waiting.count) }
    for (_, since) in waiting where since >= engine.measuredFrom {
      engine.recorder.federation.deleted(after: end - since)
    }
  }

  /// K1: a status speaks of no version to come. `m` has the store of the hub.
  mutating func checkStatus(
    of object: KeyID, _ status: Value, store m: MemberPlace, _ engine: inout Engine
  ) {
    guard let template = engine.members[m].store.record(of: object) else { return }
    engine.recorder.promises.test(.reported)
    guard status.identity > UInt64(bitPattern: template.modRevision.rawValue) else { return }
    engine.recorder.broken(
      .reported, at: engine.now,
      "the status of \(name(of: object, &engine)) refers to a revision that does not exist yet")
  }

  /// K4: a hub writes nothing more when all has been as it should be for long.
  mutating func checkCause(_ engine: inout Engine) {
    hubWrites += 1
    guard engine.plan.federation?.placement.wave == nil, engine.now - changedAt > .seconds(60),
      var time = convergenceTime(&engine)
    else { return }
    // No backlog is larger than a binding made and scheduled, a status, and each work ordered,
    // emptied and removed, of every object.
    let objects = engine.keys.catalogue.keys(ownedBy: hub()).count
    if hubWrites > objects * 3 * setup.clusterCount { time = longestWaits(&engine) }
    guard engine.now - changedAt > time, engine.isQuiet(for: time) else { return }
    // What is still to be written is a cause.
    guard unseenCount(&engine) == 0 else {
      changedAt = engine.now
      return
    }
    engine.recorder.broken(
      .settled, at: engine.now,
      "\(engine.clusterName(hub())) is still writing although nothing has changed for "
        + "\((engine.now - changedAt).text)"
    )
  }

  /// K1 and K2, when the run ends and nothing was disturbed for `time`.
  mutating func checkBooks(at end: SimTime, after time: SimDuration, _ engine: inout Engine) {
    guard let hub = setup.authority else { return }
    if end - changedAt > time { engine.recorder.promises.test(.settled) }
    let (store, objects) = (
      localStore(hub, &engine), engine.keys.catalogue.keys(ownedBy: hub)
    )
    // Of very many, some.
    for place in stride(from: 0, to: objects.count, by: 1 + objects.count / Self.mostCompared) {
      let object = objects[place]
      guard let template = store.record(of: object),
        let changed = engine.ledger?.changedAt(object), end - changed > time,
        store.record(of: engine.keys.catalogue.key(.deletion, of: object)) == nil
      else { continue }
      let works = engine.groups.indices.count {
        store.hasWork(on: object, for: $0, engine.keys.catalogue)
      }
      engine.recorder.promises.test(.complete)
      if let wanted = clusterCount(for: object, hub, &engine), !wanted.contains(works) {
        return engine.recorder.broken(
          .complete, at: end,
          "\(name(of: object, &engine)) is placed in \(works) clusters instead of "
            + "\(wanted.upperBound)"
        )
      }
      let status = store.record(of: engine.keys.catalogue.key(.status, of: object))?.value.identity
      guard works > 0, status != UInt64(bitPattern: template.modRevision.rawValue) else { continue }
      return engine.recorder.broken(
        .reported, at: end,
        "the status of \(name(of: object, &engine)) does not report that all target clusters have "
          + "its latest version"
      )
    }
  }

  /// The number of clusters that are to have `object` beside the hub; nil where that depends on
  /// more. Objects that fit nowhere else may stay in a cluster that is to be emptied.
  private mutating func clusterCount(for object: KeyID, _ hub: ClusterID, _ engine: inout Engine)
    -> ClosedRange<Int>?
  {
    guard let placement = placementInForce(&engine), placement.regions == nil,
      setup.placement?.workloads[object]?.hasVolumes != true
    else { return nil }
    let candidates = engine.groups.indices.filter { g in
      g != hub && (placement.allowed.isEmpty || placement.allowed.contains(g.number))
        && engine.keys.catalogue.isShared(object, with: g)
    }
    let most = min(placement.clusters ?? candidates.count, candidates.count)
    return min(most, candidates.count { !drained.contains($0) })...most
  }
}
