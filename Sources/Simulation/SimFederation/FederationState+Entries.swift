import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine

// The dispatch of applied log entries to the pods, the monitors and the checker.
extension FederationState {
  /// Handles the entries in the output of member `m`, and notifies the agent that reads its store.
  public mutating func handleAppliedEntries(at m: MemberIndex, _ engine: inout Engine) {
    let cluster = engine.cluster(of: m)
    if engine.groups[cluster].alarmCount > 0 { publishAgainIfDisarmed(at: m, &engine) }
    // Most entries of a Kubernetes cluster are not the agent's, and wait for its next step.
    if transport.isFull[cluster], engine.output.applied.allSatisfy({ isForeign($0, engine) }) {
      return hasForeignChanges.insert(cluster)
    }
    var hasNewLeader = false
    for entry in engine.output.applied {
      // A new leader commits an empty entry.
      if entry.data.isEmpty {
        hasNewLeader = true
      } else {
        handle(entry, appliedBy: m, isFirst: engine.isFirstToApply(entry.index), &engine)
      }
    }
    if hasNewLeader, transport.localMembers[cluster] == m {
      publishMissedEndpoints(of: cluster, &engine)
    }
    notifyAgentOfStoreChange(m, &engine)
  }

  private func isForeign(_ entry: MemberOutput.AppliedEntry, _ engine: Engine) -> Bool {
    var mutations = AppliedMutations(entry)
    guard let first = mutations.next() else { return !entry.changed }
    return Int(first.key.index) >= engine.keys.catalogue.firstForeignKey
  }

  /// Handles an entry that member `m` has applied. A change counts as visible in a cluster as soon
  /// as the first member has applied it, which `isFirst` indicates.
  private mutating func handle(
    _ entry: MemberOutput.AppliedEntry, appliedBy m: MemberIndex, isFirst: Bool,
    _ engine: inout Engine
  ) {
    let cluster = engine.cluster(of: m)
    if transport.localMembers[cluster] == m {
      checker.memberLags[cluster].localMemberApplied(entry.revision, at: engine.now)
    } else if isFirst {
      checker.memberLags[cluster].otherMemberApplied(entry.revision, at: engine.now)
      if engine.disruptions.activeCount > 0 {
        transport.timeOutMemberIfSilent(of: cluster, &engine)
      }
    }
    guard isFirst else { return }
    // An agent writes a cursor or a version stamp in the same transaction as its copies.
    let mutations = AppliedMutations(entry, in: engine.members[m].store)
    var (hasCopies, hasMetadata) = (false, false)
    for mutation in mutations {
      let owner = engine.keys.catalogue.owner(of: mutation.key)
      if owner == nil { hasMetadata = true } else if owner != cluster { hasCopies = true }
    }
    if hasCopies, drift != nil {
      drift?.recordWrites(
        entry, in: cluster, isManual: !hasMetadata, tracedObject: replication.tracedKeys.first,
        engine)
      guard hasMetadata else {
        for case let service? in mutations.map({ pods.services[$0.key] }) {
          pods.members[service][cluster].hasUnrecordedEdit = false
        }
        return
      }
    }
    for mutation in mutations {
      dispatch(
        AppliedChange(
          mutation: mutation, cluster: cluster, member: m, revision: entry.revision,
          index: entry.index),
        &engine)
    }
    if hasCopies { checker.checkCopiesWrittenByAgent(in: cluster, isAgent: hasMetadata, engine) }
  }

  private mutating func dispatch(_ change: AppliedChange, _ engine: inout Engine) {
    if tracedObject != nil { trace(change, engine) }
    guard let owner = engine.keys.catalogue.owner(of: change.key) else {
      return handleMetadataChange(change, &engine)
    }
    if let object = sharedObject(change.key, engine), let identity = change.identity {
      guard owner == change.cluster else {
        return handleUpdate(identity, of: object, from: owner, change, &engine)
      }
      shared?.update(object, at: owner, identity: identity, key: change.key, now: engine.now)
    }
    guard owner == change.cluster else { return handleCopyChange(change, from: owner, &engine) }
    if engine.keys.catalogue.isSecret(change.key) { engine.markExercised(.isolation) }
    if !discovery.exportsOfSteps.isEmpty { applyIfExportOfStep(change, &engine) }
    checker.recordHubInputChange(at: engine.now)
    replication.recordWrite(change, transport, engine)
    changes.recordWrite(in: owner, engine)
    guard owner == setup.authority else { return }
    statusLag.recordWrite(change, at: engine.now)
    changes.recordHubWrite(of: change.key, checker.placement, engine)
  }

  /// Handles a change to a cluster's copy of an object that belongs to `owner`.
  private mutating func handleCopyChange(
    _ change: AppliedChange, from owner: ClusterID, _ engine: inout Engine
  ) {
    let (object, cluster, service) = (change.key, change.cluster, pods.services[change.key])
    if change.identity != nil {
      failover.recordCopy(of: object, in: cluster, runsPods: service != nil, engine)
    }
    if let service { applyCopy(change.value, of: service, in: cluster, &engine) }
    // The copies of a workload differ only in their replica counts.
    let version = change.identity.map { service == nil ? $0 : change.value.template.identity }
    if let version {
      checker.checkVersionOrder(of: object, version, in: cluster, replication.ledger, engine)
    } else {
      checker.checkCopyDeletion(change, transport, replication.ledger, engine)
    }
    replication.recordCopy(change, version: version, from: owner, engine)
    for target in failover.newTargets(in: owner, visibleTo: cluster) {
      let endpoints = directory.readyEndpoints(
        of: target.service, in: owner, seenBy: engine.members[change.member].store)
      guard endpoints ?? 0 > 0 else { continue }
      recordFailoverStage(.published, of: target.service, in: owner, by: cluster.number, &engine)
    }
    guard version == nil,
      replication.stopExpectingCopyIfUnassigned(object, in: cluster, transport, engine),
      change.replacesLiveValue(in: engine.members[change.member].store),
      let run = failover.recordRemoval(of: object, from: cluster, transport, engine)
    else { return }
    checker.checkFencing(run, engine)
  }

  /// Handles a change to a replication cursor, or to a record that a hub keeps about an object.
  private mutating func handleMetadataChange(_ change: AppliedChange, _ engine: inout Engine) {
    let (role, object) = engine.keys.catalogue.meaning(of: change.key)
    // Keys that concern a whole cluster are derived from the cursor key of that cluster.
    var subject: ClusterID { ClusterID(Int(object.index)) }
    switch role {
    case .object:
      guard Int(object.index) < engine.groups.count, change.identity != nil else { return }
      replication.recordCursor(change, of: subject, transport, engine)
      checker.checkCursor(change, of: subject, transport, engine)
    case .work(let member):
      handleWorkChange(change, on: object, for: member, &engine)
      checker.checkHubWriteHasCause(replication.ledger, engine)
    case .status:
      checker.checkStatus(change, of: object, engine)
      statusLag.recordStatus(change, of: object, engine)
      if let service = pods.services[object] { recordStatus(change, of: service, engine) }
      checker.checkHubWriteHasCause(replication.ledger, engine)
    case .binding: checker.checkHubWriteHasCause(replication.ledger, engine)
    case .deletion where change.identity != nil:
      checker.recordHubInputChange(at: engine.now)
      changes.beginDeletion(of: object, at: engine.now)
    case .deletion:
      engine.markExercised(.deleted)
      changes.endDeletion(of: object, engine)
    case .cluster:
      let isDrained = checker.recordClusterState(change, of: subject, at: engine.now)
      replication.moves.recordReassignment(at: engine.now)
      traceOperatorAction(
        isDrained ? .drained(subject) : .uncordoned(subject), change.cluster, engine)
    case .policy:
      checker.recordPlacementPolicy(Int(change.value.identity) - 1, engine)
      replication.moves.recordReassignment(at: engine.now)
      traceOperatorAction(.rearranged, change.cluster, engine)
    case .readiness: checker.recordHubInputChange(at: engine.now)
    case .report, .rolledOut:
      // The object now waits for the hub's next pass, which may hold it back again.
      replication.recordHold(nil, of: object, engine)
    case .stamp, .lease, .foreign: break
    }
  }

  /// Handles a change to the hub's Work that assigns `object` to the cluster `member`.
  private mutating func handleWorkChange(
    _ change: AppliedChange, on object: KeyID, for member: ClusterID, _ engine: inout Engine
  ) {
    let exists = engine.members[change.member].store.record(of: object) != nil
    if let service = pods.services[object] {
      recordRollout(.placed, of: service, change.value, in: member, engine)
    }
    defer { replication.recordWork(on: object, for: member, at: engine.now) }
    guard change.identity != nil else {
      guard exists else { return }
      checker.checkWorkRemoval(change, of: object, from: member, engine)
      failover.recordWorkRemoval(from: member, engine)
      return replication.stopExpectingCopy(object, in: member, engine)
    }
    // An object that fits nowhere under a new policy may stay, so only new placements are checked.
    let isNew = !replication.ledger.isPlaced(object, at: ReplicaID(member))
    if isNew { checker.checkEligibility(of: member, for: object, engine) }
    let addsPods = pods.services[object].map { change.value.replicas > pods.wanted[$0][member] }
    if isNew || addsPods == true {
      failover.recordPlacement(of: object, in: member, transport, pods, engine)
    }
    // No cluster is expected to show an object that has been deleted in the meantime.
    if exists { replication.expectCopy(object, in: member, transport, engine) }
  }
}
