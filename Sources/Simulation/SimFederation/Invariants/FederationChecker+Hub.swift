import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

// The invariants of a hub's placements and status records.
extension FederationChecker {
  /// Records a change that the hub must act on: to an object, a cluster's health or a policy.
  mutating func recordHubInputChange(at now: SimTime) { lastChange = (now, 0) }

  /// Records the hub's new `verdict` on `member`. Clock skew or a slow link can fail a health check
  /// permanently, whereas a verdict that a fault has caused must end with that fault.
  mutating func recordVerdict(_ verdict: HealthVerdict, on member: ClusterID, _ engine: Engine) {
    recordHubInputChange(at: engine.now)
    let offsets = setup.clockOffsets
    let isClockBehind = offsets[member, default: .zero] < offsets[setup.center, default: .zero]
    if verdict == .bad, isClockBehind || engine.disruptions.activeCount == 0 {
      misjudgedUntil[member] = .distantFuture
    } else if verdict == .good, misjudgedUntil[member] == .distantFuture {
      misjudgedUntil[member] = engine.now
    }
  }

  /// Records a write to the hub's record of `cluster`, and returns whether the cluster is drained.
  mutating func recordClusterState(
    _ change: AppliedChange, of cluster: ClusterID, at now: SimTime
  ) -> Bool {
    recordHubInputChange(at: now)
    return hubContract.recordClusterState(change.identity, of: cluster)
  }

  /// Records the placement policy now in force: the initial one for `number` 0, and otherwise that
  /// of the plan's `number`th policy change.
  mutating func recordPlacementPolicy(_ number: Int, _ engine: Engine) {
    recordHubInputChange(at: engine.now)
    placement =
      number == 0 ? plan.placement : engine.plan.steps.compactMap(\.newPlacement)[number - 1]
    placementChangedAt = engine.now
  }

  /// Returns whether the placement policy and the sharing rules allow `object` in `member`.
  private func isEligible(_ member: ClusterID, for object: KeyID, _ engine: Engine)
    -> Bool
  {
    (placement.allowed.isEmpty || placement.allowed.contains(member.number))
      && engine.keys.catalogue.isShared(object, with: member)
  }

  /// Checks that the hub assigns `object` only to an eligible cluster (F11).
  func checkEligibility(of member: ClusterID, for object: KeyID, _ engine: Engine) {
    // A decision under the previous policy may still be in flight.
    if let placementChangedAt, engine.now - placementChangedAt < .seconds(1) { return }
    if !placement.allowed.isEmpty || engine.keys.catalogue.hasSecrets {
      engine.markExercised(.placed)
    }
    if isEligible(member, for: object, engine) { return }
    engine.reportViolation(
      .placed,
      "\(name(of: object, engine)) was placed in \(engine.name(of: member)), which the "
        + "placement or sharing rules do not allow")
  }

  /// Checks that the hub removes `object` from `member` only if it is assigned elsewhere (F13).
  func checkWorkRemoval(
    _ change: AppliedChange, of object: KeyID, from member: ClusterID, _ engine: Engine
  ) {
    let (store, catalogue) = (engine.members[change.member].store, engine.keys.catalogue)
    // Some systems remove even the last copy, and a removal marker can outlive its object.
    guard setup.placement?.rules.emptiesAfter == nil, change.replacesLiveValue(in: store),
      !store.isTerminating(object, catalogue), let template = store.record(of: object),
      // An object that was deleted and created again has not been placed yet.
      let binding = store.record(of: catalogue.key(.binding, of: object)),
      binding.modRevision >= template.createRevision
    else { return }
    engine.markExercised(.kept)
    let others = engine.groups.indices.filter { $0 != member }
    if others.contains(where: { store.hasWork(on: object, for: $0, catalogue) }) { return }
    engine.reportViolation(
      .kept,
      "\(name(of: object, engine)) was removed from \(engine.name(of: member)) without being "
        + "placed in any other cluster")
  }

  /// Checks that an object never runs in two clusters at once if fencing is enabled (F12).
  func checkFencing(_ run: FailoverMonitor.DuplicateRun, _ engine: Engine) {
    guard run.time > .zero, plan.health.fenceAfter != nil else { return }
    engine.reportViolation(
      .fenced,
      "\(engine.name(of: run.cluster)) ran \(name(of: run.object, engine)) for "
        + "\(run.time.text) after another cluster had taken it over")
  }

  /// Checks that the revision in a new status of `object` is at most its `modRevision` (K1).
  func checkStatus(_ change: AppliedChange, of object: KeyID, _ engine: Engine) {
    guard let status = change.identity,
      let template = engine.members[change.member].store.record(of: object)
    else { return }
    engine.markExercised(.reported)
    guard HubContract.isStatusAhead(status, of: template.modRevision) else { return }
    engine.reportViolation(
      .reported,
      "the status of \(name(of: object, engine)) refers to a revision that does not exist yet")
  }

  /// Checks that a write by the hub has a recent cause, or is part of a backlog (K4).
  mutating func checkHubWriteHasCause(_ ledger: StalenessLedger, _ engine: Engine) {
    lastChange.hubWrites += 1
    let idle = engine.now - lastChange.at
    guard plan.placement.wave == nil, idle > .seconds(60) else { return }
    // A backlog has at most three writes for each object and cluster: the hub creates, empties and
    // deletes each Work, creates and schedules the binding, and updates the status.
    let backlog = engine.keys.catalogue.keys(ownedBy: setup.center).count * 3 * setup.clusterCount
    let limit =
      lastChange.hubWrites > backlog ? unloadedConvergenceLimit(engine) : convergenceLimit(engine)
    guard idle > limit, engine.isQuiet(for: limit) else { return }
    let replicas = engine.groups.indices.map { ReplicaID($0) }
    for source in replicas
    where replicas.contains(where: { ledger.unseenCount(from: source, at: $0) > 0 }) {
      return recordHubInputChange(at: engine.now)
    }
    engine.reportViolation(
      .settled,
      "\(engine.name(of: setup.center)) is still writing although nothing has changed for "
        + idle.text)
  }

  /// Checks the number of Works (K2) and the status (K1) of the objects in the hub's `store` that
  /// have not changed for `limit`.
  func checkFinalPlacements(
    in store: Store, at end: SimTime, after limit: SimDuration, _ ledger: StalenessLedger,
    _ engine: Engine
  ) {
    if end - lastChange.at > limit { engine.markExercised(.settled) }
    let (catalogue, clusters) = (engine.keys.catalogue, engine.groups.indices)
    let objects = catalogue.keys(ownedBy: setup.center)
    for index in stride(from: 0, to: objects.count, by: 1 + objects.count / Self.sampleLimit) {
      let object = objects[index]
      guard let template = store.record(of: object), !store.isTerminating(object, catalogue),
        let changed = ledger.changedAt(object), end - changed > limit
      else { continue }
      // A workload waits for its pods, which may never become ready.
      if plan.tracksReadiness, workloads[object] != nil { continue }
      engine.markExercised(.complete)
      let works = clusters.count { store.hasWork(on: object, for: $0, catalogue) }
      let eligible = clusters.filter { $0 != setup.center && isEligible($0, for: object, engine) }
      let wanted = min(placement.clusters ?? eligible.count, eligible.count)
      // A hub places nothing on a member that it considers NotReady.
      let ready = eligible.filter { misjudgedUntil[$0, default: .zero] <= end - limit }
      // With regional spreading or volumes, the right number depends on more than the policy.
      if placement.regions == nil, setup.placement?.workloads[object]?.hasVolumes != true,
        !hubContract.isPlacementComplete(works: works, wanted: wanted, eligible: ready)
      {
        return engine.reportViolation(
          .complete, at: end,
          "\(name(of: object, engine)) is placed in \(works) clusters instead of \(wanted)")
      }
      let status = store.record(of: catalogue.key(.status, of: object))?.value.identity
      guard HubContract.isStatusBehind(status, template.modRevision, works: works) else { continue }
      return engine.reportViolation(
        .reported, at: end,
        "the status of \(name(of: object, engine)) does not report that all target clusters have "
          + "its latest version")
    }
  }

  /// Checks that the hub's `store` has no foreground deletion that is older than `limit` (F14).
  func checkFinalDeletions(
    in store: Store, at end: SimTime, after limit: SimDuration, _ engine: Engine
  ) {
    guard setup.placement?.deletion == .foreground else { return }
    for object in engine.keys.catalogue.keys(ownedBy: setup.center) {
      guard let mark = store.record(of: engine.keys.catalogue.key(.deletion, of: object)),
        end - SimTime(nanoseconds: Int64(mark.value.identity)) > limit
      else { continue }
      return engine.reportViolation(
        .deleted, at: end, "\(name(of: object, engine)) is marked for deletion but still exists")
    }
  }
}
