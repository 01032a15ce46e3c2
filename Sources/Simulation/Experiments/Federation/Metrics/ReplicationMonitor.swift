import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

/// Keeps the staleness ledger up to date, and measures replication lag, relists and convergence.
struct ReplicationMonitor: Sendable {
  /// The federation has not converged while changes arrive with more than this lag.
  static let convergedLag = SimDuration.seconds(2)

  /// The ledger's convergence mark for the last fault that ended, and the time of that end.
  var lastRecovery: (mark: Int, at: SimTime)?
  private let setup: FederationSetup
  /// The last time at which a change arrived with more than `convergedLag`.
  private var lastLateArrival = SimTime.zero
  /// The number of lists after the first one on each link. Retries of one list count once.
  private var relistCounts: [FederationLink: Int64] = [:]
  private var relisting: Set<FederationLink> = []
  /// A buffer for the lag samples of one ledger update.
  private var samples: [LagSample] = []

  init(_ setup: FederationSetup) { self.setup = setup }

  /// Counts a relist on `link`, unless one is already in progress.
  mutating func beginRelist(on link: FederationLink) {
    if relisting.insert(link).inserted { relistCounts[link, default: 0] += 1 }
  }

  mutating func endRelist(on link: FederationLink) { relisting.remove(link) }

  /// Records a write to an object in the cluster that owns it.
  func recordWrite(
    _ change: AppliedChange, _ transport: FederationTransport, _ engine: inout Engine
  ) {
    let (object, owner) = (change.key, change.cluster)
    let awaitsPlacement =
      owner == setup.authority && !engine.copyLedger.isPlacedAnywhere(object)
      && !engine.copyLedger.awaitsPlacement(object)
      && !transport.agents[owner].intendedClusters(of: object, engine.keys.catalogue).isEmpty
    engine.copyLedger.committed(
      object, identity: change.identity, revision: change.revision, from: ReplicaID(owner),
      at: engine.now, awaitsPlacement: awaitsPlacement)
    // Orphaned copies outlive their object, so no cluster is expected to show the deletion.
    guard change.identity == nil, setup.placement?.deletion == .orphan else { return }
    for cluster in engine.groups.indices { stopExpecting(object, in: cluster, &engine) }
  }

  /// Records that a cluster's copy of an object of `owner` now has `version`; nil for a deletion.
  mutating func recordCopy(
    _ change: AppliedChange, version: UInt64?, from owner: ClusterID, _ engine: inout Engine
  ) {
    let sighting =
      version.map(Sighting.value)
      ?? missingCopy(
        from: owner, in: engine.members[change.member].store, of: change.cluster,
        engine.keys.catalogue)
    engine.copyLedger.served(
      change.key, sighting, at: ReplicaID(change.cluster), now: engine.now, into: &samples)
    flushSamples(&engine)
  }

  /// Returns what a reader observes if the `store` of `cluster` has no copy of an object of
  /// `owner`. The cursor dates the absence, unless the copies are relayed by a third cluster.
  func missingCopy(
    from owner: ClusterID, in store: Store, of cluster: ClusterID, _ catalogue: ObjectCatalogue
  ) -> Sighting {
    guard setup.source(ofCopiesFrom: owner, at: cluster) == owner else { return .absent(asOf: nil) }
    return .absent(asOf: MirrorCursor(store.record(of: catalogue.cursorKey(of: owner))).floor)
  }

  /// Records a write to the cursor for `origin`. A finished list also delivers the deletion of
  /// objects that the mirror never saw, unless the mirror keeps unlisted copies.
  mutating func recordCursor(_ change: AppliedChange, of origin: ClusterID, _ engine: inout Engine)
  {
    guard case .listed(let revision) = MirrorCursor(change.value), setup.strategy.mirrorsPeers,
      !setup.watches.habits.contains(.keepsUnlisted)
    else { return }
    engine.copyLedger.reflected(
      ReplicaID(origin), through: revision, at: ReplicaID(change.cluster), now: engine.now,
      into: &samples)
    flushSamples(&engine)
  }

  /// Expects `member` to have `object`, because the hub has created a Work for it.
  func expect(
    _ object: KeyID, in member: ClusterID, _ transport: FederationTransport, _ engine: inout Engine
  ) {
    engine.copyLedger.place(object, at: ReplicaID(member), now: engine.now)
    guard engine.copyLedger.awaitsPlacement(object) else { return }
    let chosen = transport.agents[setup.center].intendedClusters(of: object, engine.keys.catalogue)
    if chosen.reversed().allSatisfy({ engine.copyLedger.isPlaced(object, at: ReplicaID($0)) }) {
      engine.copyLedger.finishPlacing(object)
    }
  }

  /// Stops expecting `cluster` to have the versions of `object`.
  func stopExpecting(_ object: KeyID, in cluster: ClusterID, _ engine: inout Engine) {
    engine.copyLedger.displace(object, from: ReplicaID(cluster), at: engine.now)
  }

  private mutating func flushSamples(_ engine: inout Engine) {
    engine.traceReplication(samples)
    for sample in samples { record(sample, at: engine.now, &engine) }
    samples.removeAll(keepingCapacity: true)
  }

  private mutating func record(_ sample: LagSample, at time: SimTime, _ engine: inout Engine) {
    if sample.lag > Self.convergedLag { lastLateArrival = time }
    guard sample.acknowledgedAt >= engine.measuredFrom else { return }
    let from = engine.groupRegion(ClusterID(Int(sample.source.index)))
    let to = engine.groupRegion(ClusterID(Int(sample.replica.index)))
    engine.record(
      .replicated(from: from, to: to, lag: sample.lag, acknowledgedAt: sample.acknowledgedAt))
  }

  // MARK: The end of the run

  /// Counts an object as delivered if it was deleted before a broker passed it on.
  func settleUnseenDeletions(_ transport: FederationTransport, _ engine: inout Engine) {
    guard setup.strategy == .broker else { return }
    let ledger = engine.copyLedger
    var ignored: [LagSample] = []
    for object in ledger.lackedObjects where !ledger.isThere(object) {
      for cluster in engine.groups.indices
      where transport.store(of: cluster, &engine).record(of: object) == nil {
        engine.copyLedger.served(
          object, .absent(asOf: nil), at: ReplicaID(cluster), now: engine.now, into: &ignored)
      }
    }
  }

  /// Expects the objects that are still queued at the hub in the clusters that would get them, so
  /// that they count as missing there.
  func expectQueuedObjects(_ transport: FederationTransport, _ engine: inout Engine) {
    guard let hub = setup.authority else { return }
    for object in engine.keys.catalogue.keys(ownedBy: hub) where engine.copyLedger.isThere(object) {
      for cluster in transport.agents[hub].intendedClusters(of: object, engine.keys.catalogue) {
        engine.copyLedger.place(object, at: ReplicaID(cluster), now: engine.now)
      }
    }
  }

  /// Records the updates to objects that all clusters write, summed by region.
  func recordUpdates(_ shared: SharedObjects, _ engine: inout Engine) {
    var sums = [SharedObjects.Counts?](repeating: nil, count: engine.plan.regions.count)
    for (cluster, updates) in shared.counts.enumerated() {
      let region = engine.groupRegion(ClusterID(cluster))
      var sum = sums[region] ?? SharedObjects.Counts()
      sum.add(updates)
      sums[region] = sum
    }
    engine.record(.updates(sums))
  }

  /// Records the changes that are still missing at `end`, the relists, and the time to converge.
  mutating func finish(at end: SimTime, _ engine: inout Engine) {
    let (ledger, regionCount) = (engine.copyLedger, engine.plan.regions.count)
    var unseen = [Int64](repeating: 0, count: regionCount * regionCount)
    var resyncs = unseen
    for importer in engine.groups.indices {
      for origin in setup.origins(ofCopiesAt: importer) {
        let cell = engine.groupRegion(origin) * regionCount + engine.groupRegion(importer)
        unseen[cell] += Int64(ledger.unseenCount(from: ReplicaID(origin), at: ReplicaID(importer)))
        resyncs[cell] += relistCounts[FederationLink(origin: origin, importer: importer)] ?? 0
      }
    }
    ledger.reportUnseen(at: end) { record($0, at: end, &engine) }
    // If the federation has not converged, the time since the fault ended is a lower bound.
    let convergence = lastRecovery.map {
      max(ledger.convergence(of: $0.mark) ?? end, lastLateArrival) - $0.at
    }
    engine.record(.totals(unseen: unseen, resyncs: resyncs, convergence: convergence))
  }
}
