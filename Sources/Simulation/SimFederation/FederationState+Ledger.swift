import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// What each cluster serves. The ledger follows a change from its commit until another cluster
// serves it, which is when that cluster commits the copy, or when its conflict rule accepts it.
extension FederationState {
  /// Returns the number of the object that has `key` under a conflict rule; nil without one.
  @inline(__always) func sharedObject(_ key: KeyID, _ engine: Engine) -> Int? {
    shared == nil ? nil : engine.keys.sharedObjectNumber(of: key)
  }

  /// Handles the `change` with which a cluster has stored the update `identity` of `writer`.
  @inline(never) mutating func handleUpdate(
    _ identity: UInt64, of object: Int, from writer: ClusterID, _ change: AppliedChange,
    _ engine: inout Engine
  ) {
    let (key, cluster) = (change.key, change.cluster)
    // Otherwise the ledger is ahead of the store, and cannot tell whether that has gone backward.
    if shared?.servesUnstoredUpdate(of: object, from: writer, in: cluster) == false {
      checker.checkVersionOrder(of: key, identity, in: cluster, replication.ledger, engine)
    }
    guard let due = shared?.arrive(object, identity: identity, from: writer, at: cluster) else {
      return
    }
    guard engine.now < due else {
      return acceptUpdates(of: key, in: cluster, after: change, engine)
    }
    if replication.tracedKeys.contains(key) {
      engine.trace(.deferred(identity: identity), in: cluster)
    }
    engine.schedule(.deferralEnded(key, cluster), at: due, in: cluster)
  }

  /// Lets `cluster` accept the updates of the object with `key` that its clock allows.
  mutating func acceptUpdates(
    of key: KeyID, in cluster: ClusterID, after change: AppliedChange?, _ engine: Engine
  ) {
    guard let object = sharedObject(key, engine),
      let accepted = shared?.acceptUpdates(of: object, in: cluster, now: engine.now)
    else { preconditionFailure("an update has no conflict rule") }
    for own in engine.keys.keysOfSameObject(as: key) {
      let writer = engine.keys.catalogue.owner(of: own)
      // The newest update comes first, because it delivers the earlier ones with it.
      for update in accepted.reversed() where update.writer == writer {
        if replication.tracedKeys.contains(own),
          let fate = shared?.fate(of: update.identity, of: object, in: cluster)
        {
          engine.trace(.merged(fate), in: cluster)
        }
        replication.recordAcceptance(
          of: update.identity, of: own, in: cluster, after: change, engine)
      }
    }
  }

  // MARK: Readers

  /// Returns the identities of the versions that a read of `key` at `member` gets. Only a conflict
  /// rule can show several.
  public func servedVersions(of key: KeyID, at member: MemberIndex, _ engine: Engine) -> [UInt64] {
    if let object = sharedObject(key, engine), let shared {
      return shared.visibleUpdates(of: object, in: engine.cluster(of: member))
    }
    return engine.members[member].store.liveIdentity(of: key).map { [$0] } ?? []
  }

  /// Returns the identities of the versions that a cluster serves if it lacks no change of `key`.
  public func newestVersions(of key: KeyID, _ engine: Engine) -> [UInt64] {
    if let object = sharedObject(key, engine), let shared {
      return shared.visibleUpdates(of: object, in: nil)
    }
    return replication.ledger.newestIdentity(of: key).map { [$0] } ?? []
  }

  /// Returns the version of `key` that a reader of `store`, which belongs to `cluster`, observes.
  public func visibleVersion(
    of key: KeyID, in store: Store, of cluster: ClusterID, _ catalogue: ObjectCatalogue
  ) -> Sighting {
    if let identity = store.liveIdentity(of: key) { return .value(identity) }
    guard let owner = catalogue.owner(of: key), owner != cluster else {
      return .absent(asOf: store.revision)
    }
    return replication.sightingOfMissingCopy(from: owner, in: store, of: cluster, catalogue)
  }

  /// Returns what a read at `member` lacks of the object with `key`, which every cluster may write.
  public func stalenessOfSharedObject(_ key: KeyID, at member: MemberIndex, _ engine: Engine)
    -> Staleness
  {
    let (cluster, store) = (engine.cluster(of: member), engine.members[member].store)
    let (ledger, replica) = (replication.ledger, ReplicaID(cluster))
    let isBehind = engine.groups[cluster].members.contains {
      engine.members[$0].store.revision > store.revision
    }
    var total = Staleness.fresh
    for own in engine.keys.keysOfSameObject(as: key) {
      var part = Staleness.fresh
      if let missing = ledger.oldestMissingVersion(of: own, at: replica) {
        let served = Revision(missing.revision.rawValue - 1)
        part = ledger.read(own, .source(served), at: replica, now: engine.now)
      }
      if isBehind {
        let stored = visibleVersion(of: own, in: store, of: cluster, engine.keys.catalogue)
        let lagging = ledger.read(own, stored, at: replica, now: engine.now)
        if lagging.age > part.age { part = lagging }
      }
      total.age = max(total.age, part.age)
      total.versionsBehind += part.versionsBehind
    }
    guard total != .fresh, !isBehind else { return total }
    // A missing update that would lose its conflict changes nothing for the reader.
    return servedVersions(of: key, at: member, engine) == newestVersions(of: key, engine)
      ? .fresh : total
  }

  /// Returns what keeps the version of `key` that was `due` at that time from `cluster` now.
  public func lagCause(of key: KeyID, due: SimTime, in cluster: ClusterID, _ engine: Engine)
    -> LagCause
  {
    guard let owner = engine.keys.catalogue.owner(of: key) else { return .transit }
    if let object = sharedObject(key, engine),
      shared?.defersUpdate(of: object, from: owner, in: cluster) == true
    {
      return .clockAhead
    }
    let missing = replication.ledger.oldestMissingVersion(of: key, at: ReplicaID(cluster))
    if missing == nil, owner == setup.authority {
      if setup.placement?.deletion == .orphan, !replication.ledger.isThere(key) { return .orphaned }
      if changes.isWronglyEvicted(cluster) { return diagnosis.causeOfEviction(of: cluster) }
    }
    let link = FederationLink(origin: owner, importer: cluster)
    if owner == setup.authority { return lagCause(ofHubObject: key, due: due, on: link, engine) }
    let cause = diagnosis.lagCause(on: link, transport, engine)
    guard cause.isOfWorkingMirror, let missing else { return cause }
    return diagnosis.hasDropped(missing.revision, on: link, transport) ? .skipped : cause
  }

  private func lagCause(
    ofHubObject object: KeyID, due: SimTime, on link: FederationLink, _ engine: Engine
  ) -> LagCause {
    if replication.hasWork(on: object, for: link.importer, since: due) {
      let missing = replication.ledger.unseenCount(
        from: ReplicaID(link.origin), at: ReplicaID(link.importer))
      return diagnosis.lagCause(on: link, pastHub: missing, transport, engine)
    }
    let onWay = diagnosis.lagCause(on: link, transport, engine)
    guard case let hold?? = replication.holds[object], engine.now < hold.end else {
      return onWay == .rollout ? .transit : onWay
    }
    return hold.cause.yields(to: diagnosis.wait(for: onWay, on: link, transport, engine))
      ? onWay : hold.cause
  }

  /// Returns the cause for which `cluster` lacks the oldest of its missing versions of `keys`, as
  /// the name of a `LagCause`, or of the `Blocker` for a partition or a delayed link.
  public func causeOfStaleness(of keys: [KeyID], in cluster: ClusterID, _ engine: Engine) -> String
  {
    func missingSince(_ key: KeyID) -> SimTime {
      replication.ledger.oldestMissingVersion(of: key, at: ReplicaID(cluster))?.acknowledgedAt
        ?? .distantFuture
    }
    guard let key = keys.min(by: { missingSince($0) < missingSince($1) }),
      let owner = engine.keys.catalogue.owner(of: key)
    else { preconditionFailure("a stale answer has no object") }
    let cause = lagCause(of: key, due: missingSince(key), in: cluster, engine)
    let link = FederationLink(origin: owner, importer: cluster)
    if cause == .transit, diagnosis.isSlowedDown(link, transport, engine) {
      return Blocker.linkDelay.rawValue
    }
    let isPartition = cause == .outage && diagnosis.isPartitioned(link, transport, engine)
    return isPartition ? Blocker.partition.rawValue : cause.rawValue
  }
}
