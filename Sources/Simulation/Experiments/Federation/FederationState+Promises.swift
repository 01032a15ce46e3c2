import Controllers
import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension FederationState {
  /// F10: copies are written by control planes, which note beside them how far they are.
  mutating func checkWriter(_ touched: TouchedKeys, in g: ClusterID, _ engine: inout Engine) {
    guard touched.hasCopies else { return }
    engine.recorder.promises.test(.copied)
    guard !touched.hasBooks else { return }
    engine.recorder.broken(
      .copied, at: engine.now,
      "\(engine.clusterName(g)) changed its copy of another cluster's object outside of replication"
    )
  }

  /// F15: a copy in cluster `g` goes. Its object must have gone, or its place.
  mutating func checkSpared(
    _ object: KeyID, in g: ClusterID, store m: MemberPlace, _ engine: inout Engine
  ) {
    let replica = ReplicaID(g)
    guard setup.keepsOrder, drifts == nil,
      let ledger = engine.ledger, ledger.isPlaced(object, at: replica)
    else { return }
    engine.recorder.promises.test(.spared)
    if isOrderedAnew(object, of: g, store: m, &engine) { return }
    let isLetGo = setup.placement?.deletion == .orphan && !ledger.isThere(object)
    guard isLetGo || ledger.isThere(object) && ledger.hasNewest(object, at: replica) else { return }
    engine.recorder.broken(
      .spared, at: engine.now,
      "\(engine.clusterName(g)) deleted its copy of \(name(of: object, &engine)), which "
        + (isLetGo ? "the orphan deletion policy should keep" : "still exists at its source"))
  }

  /// Whether cluster `g` takes a copy away that its hub did not want for a while, and wants again
  /// by now: at the revision of the hub that its copies reflect, there was no such order.
  private mutating func isOrderedAnew(
    _ object: KeyID, of g: ClusterID, store m: MemberPlace, _ engine: inout Engine
  ) -> Bool {
    guard let hub = setup.authority else { return false }
    let (store, orders) = (engine.members[m].store, localStore(hub, &engine))
    guard orders.hasWork(on: object, for: g, engine.keys.catalogue) else { return false }
    let asOf =
      setup.placement?.pushes == true
      ? store.record(of: engine.keys.catalogue.key(.stamp, of: object))
        .map { Revision(Int64(bitPattern: $0.value.identity)) } ?? Revision(0)
      : MirrorCursor(store.record(of: engine.keys.catalogue.cursorKey(of: hub))).floor
    let work = orders.record(of: engine.keys.catalogue.key(.work(g), of: object), asOf: asOf)
    return work?.value.isRemoval ?? true
  }

  /// F13: the hub whose member `m` is takes `object` off `member`. Another must be to have it.
  mutating func checkKept(
    _ object: KeyID, without member: ClusterID, store m: MemberPlace, _ revision: Revision,
    _ engine: inout Engine
  ) {
    // Some systems take it off all the same.
    guard setup.placement?.rules.emptiesAfter == nil else { return }
    let store = engine.members[m].store
    let work = engine.keys.catalogue.key(.work(member), of: object)
    // An order to remove a copy may outlive the object that it was about.
    guard
      store.record(of: work, asOf: Revision(revision.rawValue - 1))?.value.isRemoval == false
    else { return }
    // One that has come back since its deletion is not placed yet.
    guard store.record(of: engine.keys.catalogue.key(.deletion, of: object)) == nil,
      let template = store.record(of: object),
      let binding = store.record(of: engine.keys.catalogue.key(.binding, of: object)),
      binding.modRevision >= template.createRevision
    else { return }
    engine.recorder.promises.test(.kept)
    let isOrdered = engine.groups.indices.contains { g in
      g != member && store.hasWork(on: object, for: g, engine.keys.catalogue)
    }
    guard !isOrdered else { return }
    engine.recorder.broken(
      .kept, at: engine.now,
      "\(name(of: object, &engine)) was removed from \(engine.clusterName(member)) without being "
        + "placed in any other cluster"
    )
  }

  /// F20: calls of one cluster to another, over any span of time.
  mutating func checkRate(from cluster: ClusterID, to peer: ClusterID, _ engine: inout Engine) {
    guard let limit = setup.agents.limit else { return }
    let (now, link) = (engine.now, FederationLink(origin: cluster, importer: peer))
    var bucket = callLimits[link, default: TokenBucket(limit)]
    let isEmpty = bucket.take(at: now) != nil
    if now <= bucket.nextToken { engine.recorder.promises.test(.withinRate) }
    if now < bucket.nextToken { spare.stop(from: now, to: bucket.nextToken) }
    callLimits[link] = bucket
    guard isEmpty else { return }
    engine.recorder.broken(
      .withinRate, at: now,
      "\(engine.clusterName(cluster)) exceeded its rate limit for calls to "
        + "\(engine.clusterName(peer))"
    )
  }

  /// F6 and F7: a lookup in cluster `g` leaves out the clusters that are gone, and no others.
  mutating func checkWithdrawal(
    _ answer: ServiceAnswer, lost: ClusterSet, in g: ClusterID, _ engine: inout Engine
  ) {
    let now = engine.now
    var patience = setup.watches.streamDeadAfter + .seconds(2)
    if case .probes(let rule) = setup.peerHealth {
      patience = max(patience, (rule.longestSilence ?? .zero) + .seconds(2))
    }
    let backAt = failover.backAt[engine.groupRegion(g)] ?? .zero
    if lost.count > 0 {
      engine.recorder.promises.test(.withdrawn)
      guard engine.isQuiet(for: patience + setup.watches.backoff.upperBound) else { return }
      engine.recorder.broken(
        .withdrawn, at: now,
        "a lookup in \(engine.clusterName(g)) omitted the endpoints of a healthy cluster")
    }
    let gone = answer.backends.filter { backend in
      // Through a broker nobody hears who is gone.
      guard setup.source(ofCopiesFrom: backend.cluster, at: g) == backend.cluster
      else { return false }
      let region = engine.groupRegion(backend.cluster)
      guard engine.lostRegions[region], let began = engine.faults.beganIn[region] else {
        return false
      }
      return now - max(began, backAt) > patience
    }
    guard !gone.isEmpty, gone.count < answer.backends.count else { return }
    engine.recorder.broken(
      .withdrawn, at: now,
      "a lookup in \(engine.clusterName(g)) still returned endpoints of the lost cluster "
        + "\(engine.clusterName(gone[0].cluster))"
    )
  }

  /// F1 and F14, when the run ends.
  mutating func checkRest(at end: SimTime, _ engine: inout Engine) {
    guard let ledger = engine.ledger, let rules = engine.plan.federation,
      setup.keepsOrder,
      rules.placement.wave == nil, let time = convergenceTime(&engine), engine.isQuiet(for: time)
    else { return }
    engine.recorder.promises.test(.converged)
    for g in engine.groups.indices where !engine.lostRegions[engine.groupRegion(g)] {
      guard let oldest = ledger.oldestLacked(by: ReplicaID(g)), end - oldest > time
      else { continue }
      return engine.recorder.broken(
        .converged, at: end,
        "\(engine.clusterName(g)) is still missing a write from \((end - oldest).text) ago")
    }
    checkImports(of: rules, at: end, after: time, &engine)
    checkBooks(at: end, after: time, &engine)
    guard setup.placement?.deletion == .foreground, let hub = setup.authority else { return }
    let store = localStore(hub, &engine)
    for object in engine.keys.catalogue.keys(ownedBy: hub) {
      guard let mark = store.record(of: engine.keys.catalogue.key(.deletion, of: object)),
        end - SimTime(nanoseconds: Int64(mark.value.identity)) > time
      else { continue }
      return engine.recorder.broken(
        .deleted, at: end, "\(name(of: object, &engine)) is marked for deletion but still exists")
    }
  }

  /// F16: clusters that know the same exports make the same import of them.
  private mutating func checkImports(
    of rules: FederationPlan, at end: SimTime, after time: SimDuration, _ engine: inout Engine
  ) {
    for service in ready.indices where !rules.keepsServicesHome {
      let plan = rules.services[service]
      let isWithheld = rules.shares.contains {
        $0.resource ?? .serviceExport == .serviceExport
          && $0.namespace ?? plan.namespace == plan.namespace
      }
      guard !isWithheld, end - .zero > (plan.exportedAt.values.max() ?? .zero) + time else {
        continue
      }
      let imports = engine.groups.indices.map {
        directory.merge(of: service, in: localStore($0, &engine))
      }
      .filter { $0.winner != nil }
      guard let first = imports.first, imports.count > 1 else { continue }
      engine.recorder.promises.test(.agreed)
      guard imports.contains(where: { $0.winner != first.winner || $0.ports != first.ports })
      else { continue }
      return engine.recorder.broken(
        .agreed, at: end,
        "clusters disagree on the ServiceImport of \(plan.name)")
    }
  }

  /// The time from a change or a disturbance until now in which all must have become equal.
  mutating func convergenceTime(_ engine: inout Engine) -> SimDuration? {
    engine.ledger == nil ? nil : spare.span(of: longestWaits(&engine), until: engine.now)
  }

  /// What that takes without a backlog: polls, a stream found dead, and the waits after failures.
  mutating func longestWaits(_ engine: inout Engine) -> SimDuration {
    var time = SimDuration.seconds(15) + (setup.agents.reportEvery ?? .zero) * 2
    if setup.strategy == .snapshotDiff { time += setup.watches.listEvery }
    if setup.strategy != .gossip, !engine.isDisturbed() { return time }
    time += setup.watches.streamDeadAfter + setup.watches.backoff.upperBound
    // From when on objects return to where they were, and how long both have them.
    time += setup.placement?.health?.failbackAfter.map { $0 + .seconds(20) } ?? .zero
    if setup.strategy == .gossip {
      // Two that compare all they have, each minute, until everybody was in it.
      let rounds = Int64.bitWidth - Int64(setup.clusterCount).leadingZeroBitCount + 2
      time += setup.gossip.exchangePeriod * Int64(rounds)
    }
    guard setup.authority != nil else { return time }
    time += setup.agents.retry.longest * 2
    if let pace = setup.placement?.rules.evictions, setup.placement?.health?.evictAfter != nil {
      time += pace.wait(of: engine.keys.catalogue.keys(ownedBy: setup.center).count)
    }
    return time
  }

  /// The changes that some cluster does not show yet.
  mutating func unseenCount(_ engine: inout Engine) -> Int {
    engine.groups.indices.reduce(0) { sum, g in
      engine.groups.indices.reduce(sum) {
        $0 + (engine.ledger?.unseenCount(from: ReplicaID($1), at: ReplicaID(g)) ?? 0)
      }
    }
  }
}
