import Federation
import Plans
import SimKernel

// What is counted, and looked at, when the run ends.
extension FederationState {
  /// Counts what the mirrors left undone.
  mutating func close(at end: SimTime, _ engine: inout Engine) {
    forgetWhatPassed(&engine)
    closeFailover(at: end, &engine)
    for service in ready.indices { endLostRun(of: service, at: end, &engine) }
    for g in engine.groups.indices {
      for origin in forgotten[g]?.origins.members ?? [] {
        learnServices(of: origin, in: g, at: end, &engine)
      }
    }
    closeDrifts(at: end, &engine)
    closeDeletions(at: end, &engine)
    closeShared(&engine)
    checkRest(at: end, &engine)
    closeExports(&engine)
    placeQueuedObjects(&engine)
    countUndelivered(&engine)
    guard let ledger = engine.ledger else { return }
    let n = engine.plan.regions.count
    engine.recorder.federation.unseen = Array(repeating: 0, count: n * n)
    engine.recorder.federation.resyncs = engine.recorder.federation.unseen
    for importer in engine.groups.indices {
      for peer in setup.origins(ofCopiesAt: importer) {
        let cell = engine.groupRegion(peer) * n + engine.groupRegion(importer)
        engine.recorder.federation.unseen[cell] += Int64(
          ledger.unseenCount(from: ReplicaID(peer), at: ReplicaID(importer)))
        let link = FederationLink(origin: peer, importer: importer)
        engine.recorder.federation.resyncs[cell] += Int64(resyncs[link] ?? 0)
      }
    }
    ledger.reportUnseen(at: end) { sample in
      if sample.lag > Self.late { lateUntil = end }
      recordLag(sample, &engine)
    }
    if let last = marks.last {
      // Not yet converged counts as at least the time since the fault ended.
      engine.recorder.federation.convergence =
        max(ledger.convergence(of: last.mark) ?? end, lateUntil) - last.at
    }
  }

  /// Expects the objects that are still queued at the hub in the clusters that would get them, so
  /// that they count as missing there.
  private mutating func placeQueuedObjects(_ engine: inout Engine) {
    guard let hub = setup.authority else { return }
    let now = engine.now
    for object in engine.keys.catalogue.keys(ownedBy: hub)
    where engine.ledger?.isThere(object) == true {
      for cluster in planes[hub].intendedClusters(of: object, engine.keys.catalogue) {
        engine.ledger?.place(object, at: ReplicaID(cluster), now: now)
      }
    }
  }

  /// Counts the updates of each region's clusters.
  private mutating func closeShared(_ engine: inout Engine) {
    guard let shared else { return }
    if shared.mergeCount > 0 { engine.recorder.promises.test(.merged) }
    if shared.unlawfulMerges > 0 {
      engine.recorder.broken(
        .merged, at: engine.now,
        "\(shared.unlawfulMerges) merges would give a different result in a different order")
    }
    var sums = [SharedObjects.Counts?](repeating: nil, count: engine.plan.regions.count)
    for (cluster, updates) in shared.counts.enumerated() {
      let region = engine.groupRegion(ClusterID(cluster))
      var sum = sums[region] ?? SharedObjects.Counts()
      sum.add(updates)
      sums[region] = sum
    }
    engine.recorder.federation.updates = sums
  }

  /// Counts services whose exports contradict each other, by region of who sees that.
  private mutating func closeExports(_ engine: inout Engine) {
    guard let services = engine.plan.federation?.services,
      services.contains(where: { !$0.ports.isEmpty })
    else { return }
    var counts: [Int64?] = Array(repeating: nil, count: engine.plan.regions.count)
    for g in engine.groups.indices {
      let store = localStore(g, &engine)
      let conflicts = services.indices.count {
        !directory.merge(of: ServiceID($0), in: store).conflicts.isEmpty
      }
      let region = engine.groupRegion(g)
      counts[region] = max(counts[region] ?? 0, Int64(conflicts))
    }
    engine.recorder.federation.exportConflicts = counts
  }
}
