import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Stale reads, and the sessions that protect clients from them. A replica in the staleness ledger
// is a cluster if there is a federation, and otherwise a member of the only cluster.
extension ClientContext {
  /// Asks the ledger of the versions that each replica lacks. Returns nil if no read can be stale.
  @inline(__always) private mutating func askLedger<Answer>(_ question: (StalenessLedger) -> Answer)
    -> Answer?
  {
    isFederated ? federation?.replication.ledger.ask(question) : memberLedger?.ask(question)
  }

  /// Starts over the tracking of which acknowledged writes each member lacks, which measures stale
  /// reads. Does nothing unless the run has a single cluster and reads that can be stale.
  public mutating func resetMemberStalenessLedger() {
    let canReadStale = engine.plan.loads.contains { load in
      load.mix.contains {
        $0.operation == .serializableGet || load.ownership != .own && $0.operation.isRead
      }
    }
    guard engine.groups.count == 1, !isFederated, canReadStale else { return }
    memberLedger = StalenessLedger(replicaCount: engine.members.count)
  }

  /// Updates the ledger and the federation with the entries in the output of `member`, and retries
  /// the reads that were waiting for them.
  public mutating func handleAppliedEntries(at member: MemberIndex) {
    if isFederated {
      federation?.handleAppliedEntries(at: member, &engine)
    } else if memberLedger != nil {
      for entry in engine.output.applied { recordInStalenessLedger(entry, at: member) }
    }
    guard !servers[member].heldReads.isEmpty else { return }
    let held = servers[member].heldReads
    servers[member].heldReads = []
    for id in held where operations.isWaiting(id, at: member) { respond(to: id, from: member) }
  }

  private mutating func recordInStalenessLedger(
    _ entry: MemberOutput.AppliedEntry, at member: MemberIndex
  ) {
    let (now, replica, isFirst) = (now, replica(of: member), engine.isFirstToApply(entry.index))
    for mutation in AppliedMutations(entry, in: engine.members[member].store)
    where engine.keys.catalogue.owner(of: mutation.key) != nil {
      if isFirst {
        memberLedger?.committed(
          mutation.key, identity: mutation.identity, revision: entry.revision, from: replica,
          at: now)
      } else {
        memberLedger?.served(mutation.key, .source(entry.revision), at: replica, now: now) { _ in }
      }
    }
  }

  @inline(__always) private func replica(of member: MemberIndex) -> ReplicaID {
    isFederated
      ? ReplicaID(engine.cluster(of: member)) : ReplicaID(engine.position(of: member))
  }

  /// Returns whether the replica of `member` owns `key` or is supposed to have a copy of it.
  private mutating func shouldHoldKey(_ key: KeyID, at member: MemberIndex) -> Bool {
    let replica = replica(of: member)
    guard let isPlaced = askLedger({ $0.isPlaced(key, at: replica) }) else { return false }
    if isPlaced { return true }
    return engine.keys.catalogue.owner(of: key) == engine.cluster(of: member)
  }

  /// Returns the version of `key` that a reader sees at `member`.
  @inline(__always) private mutating func visibleVersion(of key: KeyID, at member: MemberIndex)
    -> Sighting
  {
    guard isFederated else { return .source(engine.members[member].store.revision) }
    let (store, cluster) = (engine.members[member].store, engine.cluster(of: member))
    return federation?.visibleVersion(of: key, in: store, of: cluster, engine.keys.catalogue)
      ?? .source(store.revision)
  }

  /// Returns what a read of `key` at `member` lacks now; nil if the ledger does not track it there.
  private mutating func staleness(of key: KeyID, at member: MemberIndex) -> Staleness? {
    guard shouldHoldKey(key, at: member) else { return nil }
    guard isFederated else { return readLedger(key, at: member) }
    if federation?.shared != nil {
      return federation?.stalenessOfSharedObject(key, at: member, engine)
    }
    guard let staleness = readLedger(key, at: member) else { return nil }
    federation?.checkReportedStaleness(of: key, observed: staleness.age, at: member, engine)
    return staleness
  }

  private mutating func readLedger(_ key: KeyID, at member: MemberIndex) -> Staleness? {
    let (version, replica, now) = (visibleVersion(of: key, at: member), replica(of: member), now)
    return askLedger { $0.read(key, version, at: replica, now: now) }
  }

  /// Emits the staleness of the read `id`: the age, when the read was sent, of the oldest
  /// acknowledged version that `member` lacks.
  mutating func measureStaleness(of id: OperationID, at member: MemberIndex) {
    let key = operations[id].key
    guard let writer = engine.keys.writerRegion(of: key),
      var staleness = staleness(of: key, at: member)
    else { return }
    staleness.age = max(.zero, staleness.age - (now - operations[id].times.sent))
    if staleness.age == .zero { staleness.versionsBehind = 0 }
    let source =
      if let owner = objectOwner { engine.region(of: owner) } else { writer }
    let reader = loads[operations[id].load].plan.region
    emit(.read(key, staleness, member: member, from: source, to: reader))
    if operations[id].kind == .linearizableGet, !isFederated, staleness.age > .zero {
      engine.emitViolation(
        of: "client.linearizable-read",
        "\(engine.runtimes[member].name) served a linearizable read that was stale by "
          + "\(staleness.age.nanoseconds) ns")
    }
  }

  /// Returns true if `member` may respond to `id` now. A read that would return an older version
  /// than the client has already seen is held back or sent to the object's owner, if the load says
  /// so.
  mutating func admitOrDeferSessionRead(_ id: OperationID, at member: MemberIndex) -> Bool {
    let (load, kind) = (operations[id].load, operations[id].kind)
    guard let policy = loads[load].plan.session, !kind.namesService else { return true }
    let number = versionNumber(seenBy: id, at: member)
    operations[id].observedVersion = number
    guard kind.isRead, number < operations[id].sessionVersion else { return true }
    let isFirstTime = !operations[id].isBehindSession
    operations[id].isBehindSession = true
    if isFirstTime, operations[id].isMeasured { count(.behindSession, of: load, by: 1) }
    switch policy {
    case .accept: return true
    case .askOwner where isFirstTime: readFromOwner(id, at: member)
    case .askOwner, .wait: servers[member].heldReads.append(id)
    }
    return false
  }

  /// Returns the number of the version that the operation `id` reads or has written at `member`.
  private mutating func versionNumber(seenBy id: OperationID, at member: MemberIndex) -> UInt32 {
    let (key, kind) = (operations[id].key, operations[id].kind)
    guard shouldHoldKey(key, at: member) else {
      // Finding nothing is right if the object is deleted or withheld. Otherwise a hub has not
      // placed it here, and the member lacks whatever the session has seen.
      let isWithheld = !engine.keys.catalogue.isShared(key, with: engine.cluster(of: member))
      let existsAtSource = askLedger { $0.isThere(key) } ?? false
      let hasCopy = if case .value = visibleVersion(of: key, at: member) { true } else { false }
      let isDeleted = !existsAtSource && !hasCopy
      return isWithheld || isDeleted ? operations[id].sessionVersion : 0
    }
    let version: Sighting =
      kind == .put || kind == .compareAndSwap
      ? .value(operations[id].value.identity) : visibleVersion(of: key, at: member)
    let (replica, now) = (replica(of: member), now)
    return askLedger { $0.place(of: key, version, at: replica, now: now) } ?? 0
  }

  /// Repeats the read `id` where the newest version is: at the owning cluster, or at the leader.
  private mutating func readFromOwner(_ id: OperationID, at member: MemberIndex) {
    let cluster = engine.cluster(of: member)
    let owner = federation?.setup.authority ?? engine.keys.catalogue.owner(of: operations[id].key)
    guard isFederated, let owner, owner != cluster else {
      return pendingReads.append((id, member))
    }
    // Clusters that share a broker have no path to each other, so the read waits for the copy.
    guard federation?.path(from: cluster, to: owner) != nil else {
      return servers[member].heldReads.append(id)
    }
    forward(id, from: member, to: owner)
  }
}

extension StalenessLedger {
  /// Returns the answer to `question`. It is mutating only so that the ledger is not copied.
  @inline(__always) fileprivate mutating func ask<Answer>(_ question: (Self) -> Answer) -> Answer {
    question(self)
  }
}
