import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Keeps the staleness ledger up to date, and measures replication lag, relists and convergence.
public struct ReplicationMonitor: Sendable {
  struct Copy: Hashable, Sendable {
    let object: KeyID
    let cluster: ReplicaID
  }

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
  /// When the hub wrote the Works of each copy that is missing, ascending. Never iterated.
  private var workTimes: [Copy: [SimTime]] = [:]
  /// At the end of the run, the copies that have no Work and will get none. Never iterated.
  private var unwanted: Set<Copy> = []
  /// The current hold of each object that has had any since all clusters had it. Never iterated.
  private(set) var holds: [KeyID: WorkHold?] = [:]
  var moves: MoveLog = MoveLog()
  /// A buffer for the lag samples of one ledger update.
  private var samples: [LagSample] = []

  init(_ setup: FederationSetup, _ keys: KeySpace, _ directory: ServiceDirectory, hasWatchers: Bool)
  {
    self.hasWatchers = hasWatchers
    slices = Set(directory.sliceKeys)
    let catalogue = keys.catalogue
    self.setup = setup
    ledger = StalenessLedger(
      replicaCount: setup.clusterCount, isPlaced: setup.authority != nil || catalogue.hasSecrets)
    guard setup.authority != nil || catalogue.hasSecrets else { return }
    // A hub places its own objects during the run. All others go wherever they are shared.
    for key in Array(keys.loadKeys) + keys.namedKeys + directory.exportedKeys
    where catalogue.owner(of: key) != setup.authority && setup.reachesOthers(key, catalogue) {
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
    guard change.identity == nil, setup.keepsOrphans(of: owner) else { return }
    for cluster in engine.groups.indices { stopExpectingCopy(object, in: cluster, engine) }
  }

  /// Records that a cluster's copy of an object of `owner` now has `version`; nil for a deletion.
  mutating func recordCopy(
    _ change: AppliedChange, version: UInt64?, from owner: ClusterID, _ engine: Engine
  ) {
    guard let version else {
      let hadCopy = change.replacesLiveValue(in: engine.members[change.member].store)
      return recordAbsence(of: change.key, from: owner, after: change, hadCopy: hadCopy, engine)
    }
    ledger.served(
      change.key, .value(version), at: ReplicaID(change.cluster), now: engine.now, into: &samples)
    emitBufferedLagSamples(in: change.cluster, after: change, engine)
  }

  /// Records that a cluster has no copy of `key` after `change`. That delivers the newest deletion
  /// that the cluster reflects, and all versions before it.
  private mutating func recordAbsence(
    of key: KeyID, from owner: ClusterID, after change: AppliedChange, hadCopy: Bool,
    _ engine: Engine
  ) {
    let (cluster, store) = (change.cluster, engine.members[change.member].store)
    let absence = deliveredAbsence(
      of: key, from: owner, in: store, of: cluster, engine.keys.catalogue)
    var followers: [ReplicaID] = []
    if cluster == setup.relay, case .absent(let revision?) = absence {
      followers = ledger.relayAbsence(
        of: key, asOf: revision, by: ReplicaID(cluster), removedAt: hadCopy ? change.revision : nil)
    }
    ledger.served(key, absence, at: ReplicaID(cluster), now: engine.now, into: &samples)
    emitBufferedLagSamples(in: cluster, after: change, engine)
    for follower in followers {
      ledger.served(key, absence, at: follower, now: engine.now, into: &samples)
      emitBufferedLagSamples(in: ClusterID(Int(follower.index)), after: nil, engine)
    }
  }

  /// Returns the absence of `key` that replication has written to `store`. It is dated by the
  /// tombstone of gossip, or by the cursor of the mirror that copies the object.
  private func deliveredAbsence(
    of key: KeyID, from owner: ClusterID, in store: Store, of cluster: ClusterID,
    _ catalogue: ObjectCatalogue
  ) -> Sighting {
    if setup.strategy.carrier == .gossip {
      let stamp = store.record(of: catalogue.key(.stamp, of: key))?.value.identity
      return .absent(asOf: stamp.map { Revision(Int64(bitPattern: $0)) })
    }
    guard let relay = setup.source(ofCopiesFrom: owner, at: cluster), relay != owner else {
      return sightingOfMissingCopy(from: owner, in: store, of: cluster, catalogue)
    }
    let cursor = MirrorCursor(store.record(of: catalogue.cursorKey(of: relay)))
    return ledger.relayedAbsence(of: key, at: ReplicaID(cluster), asOf: cursor.floor)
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

  /// Records a write to the cursor for `origin`. A finished list also delivers the deletions of
  /// objects of which the cluster has no copy.
  mutating func recordCursor(
    _ change: AppliedChange, of origin: ClusterID, _ transport: FederationTransport,
    _ engine: Engine
  ) {
    guard case .listed = MirrorCursor(change.value) else { return }
    let (cluster, store) = (change.cluster, engine.members[change.member].store)
    for key in ledger.keysLacked(by: ReplicaID(cluster)) where store.liveIdentity(of: key) == nil {
      guard let owner = engine.keys.catalogue.owner(of: key),
        setup.source(ofCopiesFrom: owner, at: cluster) == origin
      else { continue }
      recordAbsence(of: key, from: owner, after: change, hadCopy: false, engine)
      stopExpectingCopyIfUnassigned(key, in: cluster, transport, engine)
    }
  }

  /// Expects `cluster` to have `object` of `hub`. If it replaces another cluster, the changes that
  /// this one has missed go on waiting.
  private mutating func place(
    _ object: KeyID, in cluster: ClusterID, by hub: FederationAgent, _ engine: Engine
  ) {
    let replica = ReplicaID(cluster)
    guard !ledger.isPlaced(object, at: replica), !ledger.awaitsPlacement(object) else {
      return ledger.place(object, at: replica, now: engine.now)
    }
    let chosen = hub.intendedClusters(of: object, engine.keys.catalogue).map(ReplicaID.init)
    let replaced = ledger.audience(of: object).filter { !chosen.contains($0) }
    ledger.place(object, at: replica, now: engine.now, replacing: replaced)
    moves.recordMove(
      of: Copy(object: object, cluster: replica), queuedUntil: hub.evictionStart(of: object))
  }

  /// Expects `member` to have `object`, because the hub has created a Work for it.
  mutating func expectCopy(
    _ object: KeyID, in member: ClusterID, _ transport: FederationTransport,
    _ engine: Engine
  ) {
    place(object, in: member, by: transport.agents[setup.center], engine)
    guard ledger.awaitsPlacement(object) else { return }
    let chosen = transport.agents[setup.center].intendedClusters(of: object, engine.keys.catalogue)
    if chosen.reversed().allSatisfy({ ledger.isPlaced(object, at: ReplicaID($0)) }) {
      ledger.finishPlacing(object)
    }
  }

  /// Records that the hub has written or deleted the Work of `object` for `member`. The versions
  /// that the member lacks no longer wait at the hub.
  mutating func recordWork(on object: KeyID, for member: ClusterID, at now: SimTime) {
    let replica = ReplicaID(member)
    guard ledger.oldestMissingVersion(of: object, at: replica) != nil else { return }
    workTimes[Copy(object: object, cluster: replica), default: []].append(now)
  }

  /// Records that `hold` keeps the hub from writing Works of `object`, or that nothing does.
  mutating func recordHold(_ hold: WorkHold?, of object: KeyID, _ engine: Engine) {
    guard hold != nil || holds[object] != nil else { return }
    holds.updateValue(hold, forKey: object)
    engine.record(.held(object, hold))
  }

  /// Returns whether the hub has written a Work of `object` for `member` since `time`, which must
  /// be that of a version that the member lacks.
  func hasWork(on object: KeyID, for member: ClusterID, since time: SimTime) -> Bool {
    workTimes[Copy(object: object, cluster: ReplicaID(member))]?.last.map { $0 >= time } ?? false
  }

  /// Forgets the Works that no missing version of the copy in `sample` needs.
  private mutating func forgetWorks(deliveredBy sample: LagSample, _ engine: Engine) {
    let copy = Copy(object: sample.key, cluster: sample.replica)
    if let missing = ledger.oldestMissingVersion(of: sample.key, at: sample.replica) {
      workTimes[copy]?.removeAll { $0 < missing.acknowledgedAt }
    } else {
      workTimes[copy] = nil
      moves.forget(copy)
    }
    if !holds.isEmpty, ledger.isEverywhere(sample.key), holds.removeValue(forKey: sample.key) != nil
    {
      engine.record(.delivered(sample.key))
    }
  }

  /// Returns when the change of `sample`, whose lag lasts until `end`, left the hub's controllers.
  /// That is its start if it needs no Work.
  private func departure(of sample: LagSample, until end: SimTime, hasArrived: Bool) -> SimTime {
    let start = end - sample.lag
    guard setup.authority.map(ReplicaID.init) == sample.source else { return start }
    let copy = Copy(object: sample.key, cluster: sample.replica)
    let times = workTimes[copy] ?? []
    let first = times.partitionIndex { $0 >= start }
    if first < times.count { return times[first] }
    // A cluster that the object has left only awaits an earlier Work, which removes its copy.
    return hasArrived || unwanted.contains(copy) ? start : end
  }

  /// Stops expecting `cluster` to have the versions of `object`.
  mutating func stopExpectingCopy(
    _ object: KeyID, in cluster: ClusterID, _ engine: Engine
  ) {
    ledger.displace(object, from: ReplicaID(cluster), at: engine.now)
    let copy = Copy(object: object, cluster: ReplicaID(cluster))
    workTimes[copy] = nil
    moves.forget(copy)
  }

  /// Stops expecting `cluster` to have an object of the hub, unless a Work assigns it there.
  /// Returns whether it has done so.
  @discardableResult mutating func stopExpectingCopyIfUnassigned(
    _ object: KeyID, in cluster: ClusterID, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    let catalogue = engine.keys.catalogue
    guard let hub = setup.authority, catalogue.owner(of: object) == hub,
      !transport.store(of: hub, engine).hasWork(on: object, for: cluster, catalogue)
    else { return false }
    stopExpectingCopy(object, in: cluster, engine)
    return true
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
    if !workTimes.isEmpty { for sample in samples { forgetWorks(deliveredBy: sample, engine) } }
    samples.empty()
  }

  private mutating func record(
    _ sample: LagSample, storedAt revision: Revision?, at time: SimTime, hasArrived: Bool = true,
    _ engine: Engine
  ) {
    if sample.lag > Self.convergedLag { lastLateArrival = time }
    engine.trace(.replicated(sample, dueAt: time - sample.lag))
    guard sample.acknowledgedAt >= engine.measuredFrom else { return }
    let link = FederationLink(
      origin: ClusterID(Int(sample.source.index)), importer: ClusterID(Int(sample.replica.index)))
    let (from, to) = (engine.region(of: link.origin), engine.region(of: link.importer))
    // A copy that a move has ordered belongs to the period of that move.
    engine.record(
      .replicated(
        from: from, to: to, lag: sample.lag, acknowledgedAt: time - sample.lag, link: link,
        atHub: sample.lag - (time - departure(of: sample, until: time, hasArrived: hasArrived)),
        unassigned: moves.unassignedTime(of: sample, arrivingAt: time), object: sample.key))
    if hasWatchers { engine.record(.served(sample, dueAt: time - sample.lag, storedAt: revision)) }
    guard slices.contains(sample.key) else { return }
    let labels = Labels([.init(.to, engine.plan.regions[to].name)])
    engine.emit(.sample(.discoveryLag, labels, sample.lag.nanoseconds))
  }

  // MARK: The end of the run

  /// Expects the objects that are still queued at the hub in the clusters that would get them, so
  /// that they count as missing there.
  mutating func expectQueuedObjects(_ transport: FederationTransport, _ engine: Engine) {
    guard let hub = setup.authority else { return }
    let (catalogue, store) = (engine.keys.catalogue, transport.store(of: hub, engine))
    for object in catalogue.keys(ownedBy: hub) {
      // An object that is being deleted gets no new Works, even if a client still changes it.
      let isTerminating = store.record(of: catalogue.key(.deletion, of: object)) != nil
      let chosen =
        isTerminating ? [] : transport.agents[hub].intendedClusters(of: object, catalogue)
      for cluster in chosen where ledger.isThere(object) {
        place(object, in: cluster, by: transport.agents[hub], engine)
      }
      for cluster in ledger.audience(of: object).map({ ClusterID(Int($0.index)) })
      where !chosen.contains(cluster) && !store.hasWork(on: object, for: cluster, catalogue) {
        unwanted.insert(Copy(object: object, cluster: ReplicaID(cluster)))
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
    ledger.reportUnseen(at: end) { record($0, storedAt: nil, at: end, hasArrived: false, engine) }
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
