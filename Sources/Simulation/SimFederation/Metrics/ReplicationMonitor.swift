import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Keeps the staleness ledger up to date, and measures replication lag, relists and convergence.
public struct ReplicationMonitor: Sendable {
  /// The federation has not converged while changes arrive with more than this lag.
  static let convergedLag = SimDuration.seconds(2)

  /// The acknowledged versions that each cluster lacks.
  public var ledger: StalenessLedger
  /// The keys of the object whose timeline the run records; empty if there is none.
  public var tracedKeys: [KeyID] = []
  /// The ledger's convergence mark for the last fault that ended, and the time of that end.
  private var lastRecovery: (mark: Int, at: SimTime)?
  @Indirect private var setup: FederationSetup
  /// The last time at which a change arrived with more than `convergedLag`.
  private var lastLateArrival = SimTime.zero
  /// The number of lists after the first one on each link. Retries of one list count once.
  private var relistCounts: [FederationLink: Int64] = [:]
  private var relisting: Set<FederationLink> = []
  /// The keys of the exported EndpointSlices. Never iterated.
  private let slices: Set<KeyID>
  /// Whether a load watches objects, and so needs to know when its cluster serves each change.
  private let hasWatchers: Bool
  private var sliceChanges: Int64 = 0
  /// A buffer for the lag samples of one ledger update.
  private var samples: [LagSample] = []

  init(_ setup: FederationSetup, _ keys: KeySpace, slices: [KeyID], hasWatchers: Bool) {
    self.hasWatchers = hasWatchers
    self.slices = Set(slices)
    let catalogue = keys.catalogue
    self.setup = setup
    ledger = StalenessLedger(
      replicaCount: setup.clusterCount, isPlaced: setup.authority != nil || catalogue.hasSecrets)
    guard setup.authority == nil, catalogue.hasSecrets else { return }
    for key in Array(keys.loadKeys) + keys.namedKeys where setup.reachesOthers(key, catalogue) {
      for cluster in (0..<setup.clusterCount).map({ ClusterID($0) })
      where catalogue.isShared(key, with: cluster) {
        ledger.place(key, at: ReplicaID(cluster))
      }
    }
  }

  /// Starts timing the convergence after a fault that has just ended.
  public mutating func recordRecovery(at now: SimTime) {
    lastRecovery = (ledger.markConvergence(at: now), now)
  }

  /// Counts a relist on `link`, unless one is already in progress.
  mutating func beginRelist(on link: FederationLink) {
    if relisting.insert(link).inserted { relistCounts[link, default: 0] += 1 }
  }

  mutating func endRelist(on link: FederationLink) { relisting.remove(link) }

  /// Records a write to an object in the cluster that owns it.
  mutating func recordWrite(
    _ change: AppliedChange, _ transport: FederationTransport, _ engine: Engine
  ) {
    let (object, owner) = (change.key, change.cluster)
    if engine.isMeasuring, slices.contains(object) { sliceChanges += 1 }
    let awaitsPlacement =
      owner == setup.authority && !ledger.isPlacedAnywhere(object)
      && !ledger.awaitsPlacement(object)
      && !transport.agents[owner].intendedClusters(of: object, engine.keys.catalogue).isEmpty
    ledger.committed(
      object, identity: change.identity, revision: change.revision, from: ReplicaID(owner),
      at: engine.now, awaitsPlacement: awaitsPlacement)
    // Orphaned copies outlive their object, so no cluster is expected to show the deletion.
    guard change.identity == nil, setup.placement?.deletion == .orphan else { return }
    for cluster in engine.groups.indices { stopExpectingCopy(object, in: cluster, engine) }
  }

  /// Records that a cluster's copy of an object of `owner` now has `version`; nil for a deletion.
  mutating func recordCopy(
    _ change: AppliedChange, version: UInt64?, from owner: ClusterID, _ engine: Engine
  ) {
    let sighting =
      version.map(Sighting.value)
      ?? sightingOfMissingCopy(
        from: owner, in: engine.members[change.member].store, of: change.cluster,
        engine.keys.catalogue)
    ledger.served(
      change.key, sighting, at: ReplicaID(change.cluster), now: engine.now, into: &samples)
    emitBufferedLagSamples(in: change.cluster, after: change, engine)
  }

  /// Records that the conflict rule of `cluster` has accepted the update `identity` of `key`, after
  /// a `change` of its store or else because its clock now allows that.
  mutating func recordAcceptance(
    of identity: UInt64, of key: KeyID, in cluster: ClusterID, after change: AppliedChange?,
    _ engine: Engine
  ) {
    ledger.served(key, .value(identity), at: ReplicaID(cluster), now: engine.now, into: &samples)
    emitBufferedLagSamples(in: cluster, after: change, engine)
  }

  /// Returns what a reader observes if `cluster` has no copy of an object of `owner`: its absence
  /// as of the revision that replication has reached, which is unknown if a third cluster relays
  /// the copies.
  func sightingOfMissingCopy(
    from owner: ClusterID, in store: Store, of cluster: ClusterID, _ catalogue: ObjectCatalogue
  ) -> Sighting {
    guard setup.source(ofCopiesFrom: owner, at: cluster) == owner else { return .absent(asOf: nil) }
    return .absent(asOf: MirrorCursor(store.record(of: catalogue.cursorKey(of: owner))).floor)
  }

  /// Records a write to the cursor for `origin`. A finished list also delivers the deletion of
  /// objects that the mirror never saw, unless the mirror keeps unlisted copies.
  mutating func recordCursor(
    _ change: AppliedChange, of origin: ClusterID, _ engine: Engine
  ) {
    guard case .listed(let revision) = MirrorCursor(change.value), setup.strategy.mirrorsPeers,
      !setup.watches.habits.contains(.keepsUnlisted)
    else { return }
    // A conflict rule decides by itself when a cluster serves an update.
    let hasConflictRule = engine.plan.federation?.conflicts != nil
    ledger.reflected(
      ReplicaID(origin), through: revision, at: ReplicaID(change.cluster), now: engine.now,
      into: &samples
    ) { hasConflictRule && engine.keys.sharedObjectNumber(of: $0) != nil }
    emitBufferedLagSamples(in: change.cluster, after: change, engine)
  }

  /// Expects `member` to have `object`, because the hub has created a Work for it.
  mutating func expectCopy(
    _ object: KeyID, in member: ClusterID, _ transport: FederationTransport,
    _ engine: Engine
  ) {
    ledger.place(object, at: ReplicaID(member), now: engine.now)
    guard ledger.awaitsPlacement(object) else { return }
    let chosen = transport.agents[setup.center].intendedClusters(of: object, engine.keys.catalogue)
    if chosen.reversed().allSatisfy({ ledger.isPlaced(object, at: ReplicaID($0)) }) {
      ledger.finishPlacing(object)
    }
  }

  /// Stops expecting `cluster` to have the versions of `object`.
  mutating func stopExpectingCopy(
    _ object: KeyID, in cluster: ClusterID, _ engine: Engine
  ) {
    ledger.displace(object, from: ReplicaID(cluster), at: engine.now)
  }

  private mutating func emitBufferedLagSamples(
    in cluster: ClusterID, after change: AppliedChange?, _ engine: Engine
  ) {
    if !tracedKeys.isEmpty, case let own = samples.filter({ tracedKeys.contains($0.key) }),
      !own.isEmpty
    {
      engine.trace(
        .copied(own, proposedAt: change?.proposalTime(engine) ?? engine.now), in: cluster)
      if tracedKeys.allSatisfy(ledger.isEverywhere) { engine.trace(.converged, in: cluster) }
    }
    for sample in samples {
      record(
        sample, storedAt: sample.key == change?.key ? change?.revision : nil, at: engine.now, engine
      )
    }
    samples.empty()
  }

  private mutating func record(
    _ sample: LagSample, storedAt revision: Revision?, at time: SimTime, _ engine: Engine
  ) {
    if sample.lag > Self.convergedLag { lastLateArrival = time }
    engine.trace(.replicated(sample, dueAt: time - sample.lag))
    guard sample.acknowledgedAt >= engine.measuredFrom else { return }
    let link = FederationLink(
      origin: ClusterID(Int(sample.source.index)), importer: ClusterID(Int(sample.replica.index)))
    let (from, to) = (engine.region(of: link.origin), engine.region(of: link.importer))
    engine.record(
      .replicated(
        from: from, to: to, lag: sample.lag, acknowledgedAt: sample.acknowledgedAt, link: link))
    if hasWatchers { engine.record(.served(sample, dueAt: time - sample.lag, storedAt: revision)) }
    guard slices.contains(sample.key) else { return }
    let labels = Labels([.init(.to, engine.plan.regions[to].name)])
    engine.emit(.sample(.discoveryLag, labels, sample.lag.nanoseconds))
  }

  // MARK: The end of the run

  /// Counts an object as delivered if it was deleted before a broker passed it on.
  mutating func markUnrelayedDeletionsDelivered(
    _ transport: FederationTransport, _ engine: Engine
  ) {
    guard setup.strategy.topology == .broker else { return }
    var ignored: [LagSample] = []
    for object in ledger.lackedObjects where !ledger.isThere(object) {
      for cluster in engine.groups.indices
      where transport.store(of: cluster, engine).record(of: object) == nil {
        ledger.served(
          object, .absent(asOf: nil), at: ReplicaID(cluster), now: engine.now, into: &ignored)
      }
    }
  }

  /// Expects the objects that are still queued at the hub in the clusters that would get them, so
  /// that they count as missing there.
  mutating func expectQueuedObjects(_ transport: FederationTransport, _ engine: Engine) {
    guard let hub = setup.authority else { return }
    for object in engine.keys.catalogue.keys(ownedBy: hub) where ledger.isThere(object) {
      for cluster in transport.agents[hub].intendedClusters(of: object, engine.keys.catalogue) {
        ledger.place(object, at: ReplicaID(cluster), now: engine.now)
      }
    }
  }

  /// Records the updates to objects that all clusters write, summed by region.
  func recordUpdates(_ shared: SharedObjects, _ engine: Engine) {
    var sums = [SharedObjects.Counts?](repeating: nil, count: engine.plan.regions.count)
    for (cluster, updates) in shared.counts.enumerated() {
      let region = engine.region(of: ClusterID(cluster))
      var sum = sums[region] ?? SharedObjects.Counts()
      sum.add(updates)
      sums[region] = sum
    }
    for case (let region, let sum?) in sums.enumerated() where sum.accepted > 0 {
      let labels = engine.plan.labels(region: region)
      engine.emit(.count(.sharedUpdates, labels, Int64(sum.accepted)))
      engine.emit(.count(.lostUpdates, labels, Int64(sum.lost)))
      engine.emit(.count(.lostUpdateRatio, labels, Int64(sum.lost * 1_000_000 / sum.accepted)))
      engine.emit(.count(.updateConflicts, labels, Int64(sum.conflicts)))
    }
  }

  /// Records the changes that are still missing at `end`, the relists, and the time to converge.
  mutating func finish(at end: SimTime, _ engine: Engine) {
    let (ledger, regionCount) = (self.ledger, engine.plan.regions.count)
    var unseen = [Int64](repeating: 0, count: regionCount * regionCount)
    var resyncs = unseen
    for importer in engine.groups.indices {
      for origin in setup.origins(ofCopiesAt: importer) {
        let cell = engine.region(of: origin) * regionCount + engine.region(of: importer)
        unseen[cell] += Int64(ledger.unseenCount(from: ReplicaID(origin), at: ReplicaID(importer)))
        resyncs[cell] += relistCounts[FederationLink(origin: origin, importer: importer)] ?? 0
      }
    }
    if !slices.isEmpty { engine.emit(.count(.endpointChanges, .none, sliceChanges)) }
    ledger.reportUnseen(at: end) { record($0, storedAt: nil, at: end, engine) }
    for cell in unseen.indices where cell / regionCount != cell % regionCount {
      let labels = engine.plan.labels(from: cell / regionCount, to: cell % regionCount)
      engine.emit(.count(.federationUnseen, labels, unseen[cell]))
      engine.emit(.count(.federationResyncs, labels, resyncs[cell]))
    }
    guard let (mark, recovered) = lastRecovery else { return }
    // If the federation has not converged, the time since the fault ended is a lower bound.
    let converged = max(ledger.convergence(of: mark) ?? end, lastLateArrival)
    engine.emit(.count(.convergence, .none, (converged - recovered).nanoseconds))
  }
}
