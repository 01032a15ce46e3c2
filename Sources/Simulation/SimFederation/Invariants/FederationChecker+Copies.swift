import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

// The invariants of the copies that a cluster has of other clusters' objects.
extension FederationChecker {
  /// Checks that a transaction that wrote copies in `cluster` came from its agent (F10).
  func checkCopiesWrittenByAgent(in cluster: ClusterID, isAgent: Bool, _ engine: Engine) {
    engine.markExercised(.copied)
    if isAgent { return }
    engine.reportViolation(
      .copied,
      "\(engine.name(of: cluster)) changed its copy of another cluster's object outside of "
        + "replication")
  }

  /// Checks that a copy does not revert to an older version (F4) or return after its deletion (F2).
  func checkVersionOrder(
    of object: KeyID, _ version: UInt64, in cluster: ClusterID, _ ledger: StalenessLedger,
    _ engine: Engine
  ) {
    guard setup.keepsOrder else { return }
    engine.markExercised(.ordered)
    guard ledger.hasShownNewer(than: version, of: object, at: ReplicaID(cluster))
    else { return }
    let name = engine.keys.name(of: object, in: engine.plan)
    engine.reportViolation(
      .ordered, "\(engine.name(of: cluster)) went back to an older version of \(name)")
  }

  /// Checks that a cluster deletes a copy only if the object was deleted or moved away (F15).
  func checkCopyDeletion(
    _ change: AppliedChange, _ transport: FederationTransport, _ ledger: StalenessLedger,
    _ engine: Engine
  ) {
    let (object, replica) = (change.key, ReplicaID(change.cluster))
    guard expectsExactCopies, ledger.isPlaced(object, at: replica) else { return }
    engine.markExercised(.spared)
    if isDeletionFromOutdatedHubState(change, transport, engine) { return }
    let exists = ledger.isThere(object)
    let isOrphan = setup.keepsOrphans(of: engine.keys.catalogue.owner(of: object))
    guard exists ? ledger.hasNewest(object, at: replica) : isOrphan else { return }
    engine.reportViolation(
      .spared,
      "\(engine.name(of: change.cluster)) deleted its copy of \(name(of: object, engine)), "
        + "which "
        + (exists ? "still exists at its source" : "the orphan deletion policy should keep"))
  }

  /// Returns whether the hub wants the deleted copy now, but did not want it at the revision of the
  /// hub's store that the member cluster has reached.
  private func isDeletionFromOutdatedHubState(
    _ change: AppliedChange, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    guard let hub = setup.authority else { return false }
    let (store, hubStore) = (engine.members[change.member].store, transport.store(of: hub, engine))
    let (object, catalogue) = (change.key, engine.keys.catalogue)
    guard hubStore.hasWork(on: object, for: change.cluster, catalogue) else { return false }
    let stamp = store.record(of: catalogue.key(.stamp, of: object))?.value.identity ?? 0
    let cursor = MirrorCursor(store.record(of: catalogue.cursorKey(of: hub)))
    let reached =
      setup.strategy.carrier == .push ? Revision(Int64(bitPattern: stamp)) : cursor.floor
    let work = catalogue.key(.work(change.cluster), of: object)
    return hubStore.record(of: work, asOf: reached)?.value.isRemoval ?? true
  }

  /// Checks a new cursor for `source` against one copy (F21, K3). Each call takes the next object.
  mutating func checkCursor(
    _ change: AppliedChange, of source: ClusterID, _ transport: FederationTransport,
    _ engine: Engine
  ) {
    guard expectsExactCopies, let revision = MirrorCursor(change.value).reflected else { return }
    let objects = engine.keys.catalogue.keys(ownedBy: source)
    guard !objects.isEmpty else { return }
    let object = objects[cursorChecks % objects.count]
    cursorChecks += 1
    checkCopy(of: object, from: source, asOf: revision, at: change.member, transport, engine)
  }

  /// Checks every cursor of a restarting `cluster` against its copies (F21, K3).
  func checkAllCursors(
    in cluster: ClusterID, _ transport: FederationTransport, _ engine: Engine
  ) {
    let (member, catalogue) = (transport.localMembers[cluster], engine.keys.catalogue)
    for source in setup.origins(ofCopiesAt: cluster) where expectsExactCopies {
      let cursor = engine.members[member].store.record(of: catalogue.cursorKey(of: source))
      guard let revision = MirrorCursor(cursor).reflected else { continue }
      for object in catalogue.keys(ownedBy: source).prefix(Self.sampleLimit) {
        checkCopy(of: object, from: source, asOf: revision, at: member, transport, engine)
      }
    }
  }

  /// Checks that the copy of `object` at `member` is the version that `source` had at `revision`,
  /// or a later one.
  private func checkCopy(
    of object: KeyID, from source: ClusterID, asOf revision: Revision, at member: MemberIndex,
    _ transport: FederationTransport, _ engine: Engine
  ) {
    let (cluster, origin) = (engine.cluster(of: member), transport.store(of: source, engine))
    guard engine.keys.catalogue.isShared(object, with: cluster),
      setup.source(ofCopiesFrom: source, at: cluster) == source,
      revision <= origin.revision, revision >= origin.compactedRevision
    else { return }
    let key =
      setup.authority == source ? engine.keys.catalogue.key(.work(cluster), of: object) : object
    let copy = engine.members[member].store.liveIdentity(of: object)
    let expected = origin.record(of: key, asOf: revision)?.value.liveIdentity
    // An orphaned copy outlives its object.
    if expected == nil, setup.keepsOrphans(of: source) { return }
    engine.markExercised(.reflected)
    guard copy != expected, case .events(let later, _) = origin.events(after: revision),
      !later.contains(where: { $0.key == key && $0.value?.liveIdentity == copy })
    else { return }
    engine.reportViolation(
      .reflected,
      "\(engine.name(of: cluster)) reports being in sync with \(engine.name(of: source)) up "
        + "to revision \(revision.rawValue), but its copy of \(name(of: object, engine)) differs")
  }

  /// Checks that a cluster never under-reports its staleness (F8). `age` is the staleness that a
  /// read of `key` at member `m` observed.
  func checkReportedStaleness(
    of key: KeyID, observed age: SimDuration, at m: MemberIndex, _ transport: FederationTransport,
    _ engine: Engine
  ) {
    let (cluster, now) = (engine.cluster(of: m), engine.now)
    // A mirror cannot know about changes that are still queued at a hub.
    guard setup.authority == nil, transport.localMembers[cluster] == m, setup.keepsOrder,
      let owner = engine.keys.catalogue.owner(of: key), owner != cluster,
      let syncedAt = transport.agents[cluster].lastSyncTime(with: owner),
      // A member that has just started is still learning what was committed.
      engine.runtimes[transport.localMembers[owner]].upSince + .seconds(5) < syncedAt
    else { return }
    engine.markExercised(.admitted)
    let slack = memberLags[owner].longest(at: now) + engine.groups[owner].plan.heartbeat * 2
    guard
      FederationContract.unreportedStaleness(syncedAt: syncedAt, missingSince: now - age) > slack
    else { return }
    engine.reportViolation(
      .admitted,
      "\(engine.name(of: cluster)) reports a staleness of at most \((now - syncedAt).text) for "
        + "\(name(of: key, engine)), but a read was stale by \(age.text)")
  }
}

/// Measures how far the etcd member that an agent reads lags behind its cluster's fastest member.
struct LocalMemberLag: Sendable {
  /// The first revision that the local member lacks, and when another member applied it.
  private var missing: (revision: Revision, since: SimTime)?
  private var longestCompleted = SimDuration.zero

  /// Starts timing the lag, because another member is the first to apply `revision`.
  mutating func otherMemberApplied(_ revision: Revision, at now: SimTime) {
    if missing == nil { missing = (revision, now) }
  }

  /// Stops timing the lag if `revision` includes the missing one.
  mutating func localMemberApplied(_ revision: Revision, at now: SimTime) {
    guard let missing, missing.revision <= revision else { return }
    longestCompleted = longest(at: now)
    self.missing = nil
  }

  /// Returns the longest lag so far, including the current one.
  func longest(at now: SimTime) -> SimDuration {
    max(longestCompleted, missing.map { now - $0.since } ?? .zero)
  }
}
