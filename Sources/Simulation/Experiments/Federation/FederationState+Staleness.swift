import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension FederationState {
  /// A cluster that shows news later than this has not come to rest since a fault.
  static let late = SimDuration.seconds(2)

  /// Reports to the ledger, and to the checks, the changes that member `m` made visible with one
  /// entry. Clusters answer as a whole here: an entry is visible once the first member has applied
  /// it.
  mutating func observe(
    _ entry: MemberOutput.AppliedEntry, by m: MemberPlace, isFirst: Bool, _ engine: inout Engine
  ) {
    let g = engine.runtimes[m].group
    noteServer(entry.revision, m, isFirst: isFirst, &engine)
    guard isFirst, !noteDrift(entry, in: g, &engine) else { return }
    var touched = TouchedKeys()
    for mutation in AppliedMutations(entry) {
      touched.add(engine.keys.catalogue.owner(of: mutation.key), in: g)
      observeInCluster(mutation, by: m, revision: entry.revision, &engine)
    }
    checkWriter(touched, in: g, &engine)
  }

  /// Member `m` has applied `revision`; what its cluster reports to others comes from one member.
  mutating func noteServer(
    _ revision: Revision, _ m: MemberPlace, isFirst: Bool, _ engine: inout Engine
  ) {
    let (g, now) = (engine.runtimes[m].group, engine.now)
    if readsFrom[g] == m {
      serverLags[g].caughtUp(with: revision, at: now)
    } else if isFirst {
      serverLags[g].applied(revision, at: now)
    }
  }

  private mutating func observeInCluster(
    _ mutation: Mutation, by m: MemberPlace, revision: Revision, _ engine: inout Engine
  ) {
    let g = engine.runtimes[m].group
    if engine.story != nil { tell(mutation, in: g, &engine) }
    let (now, replica) = (engine.now, ReplicaID(g))
    guard let owner = engine.keys.catalogue.owner(of: mutation.key) else {
      return observeBookkeeping(mutation, in: g, store: m, revision, &engine)
    }
    if owner == g, engine.keys.catalogue.isSecret(mutation.key) {
      engine.recorder.promises.test(.isolation)
    }
    if shared != nil { noteShared(mutation, of: owner, in: g, &engine) }
    let workload = pods.services[mutation.key]
    if owner == g {
      changedAt = now
      let awaitsPlacement =
        g == setup.authority && engine.ledger?.isPlacedAnywhere(mutation.key) == false
        && engine.ledger?.awaitsPlacement(mutation.key) == false
        && !planes[g].intendedClusters(of: mutation.key, engine.keys.catalogue).isEmpty
      engine.ledger?.committed(
        mutation.key, identity: mutation.identity, revision: revision, from: replica, at: now,
        awaitsPlacement: awaitsPlacement)
      if now >= engine.measuredFrom {
        lag.changes[engine.groupRegion(g), default: .init()].made += 1
      }
      if mutation.identity == nil { letGo(mutation.key, &engine) }
      return
    }
    if mutation.identity != nil { noteArrival(mutation.key, at: g, &engine) }
    if workload != nil { noteWorkload(mutation.key, mutation.value.replicas, in: g, &engine) }
    // The copies of a workload differ in their pods alone.
    let seen = mutation.identity.map { workload == nil ? $0 : mutation.value.template.identity }
    if let seen { checkOrder(of: mutation.key, seen, in: g, &engine) }
    let sighting =
      seen.map(Sighting.value)
      ?? absence(of: owner, in: engine.members[m].store, of: g, engine.keys.catalogue)
    if seen == nil { checkSpared(mutation.key, in: g, store: m, &engine) }
    serve(mutation.key, sighting, at: replica, &engine)
    notePublished(by: owner, in: g, store: m, &engine)
    guard mutation.identity == nil else { return }
    // Where no hub decides, everybody is to have it.
    let isWanted =
      setup.authority.map {
        localStore($0, &engine).hasWork(
          on: mutation.key, for: g, engine.keys.catalogue)
      } ?? true
    guard !isWanted else { return }
    engine.ledger?.displace(mutation.key, from: replica, at: now)
    let before = engine.members[m].store.record(
      of: mutation.key, asOf: Revision(revision.rawValue - 1))
    if before?.value.isRemoval == false { noteGivenUp(mutation.key, by: g, &engine) }
  }

  /// F2 and F4: no copy goes back to what it was before, nor comes back once deleted.
  private mutating func checkOrder(
    of key: KeyID, _ identity: UInt64, in g: ClusterID, _ engine: inout Engine
  ) {
    guard setup.keepsOrder else { return }
    engine.recorder.promises.test(.ordered)
    guard
      engine.ledger?.hasShownNewer(than: identity, of: key, at: ReplicaID(g)) == true
    else { return }
    engine.recorder.broken(
      .ordered, at: engine.now,
      "\(engine.clusterName(g)) went back to an older version of "
        + "\(engine.keys.name(of: key, in: engine.plan))"
    )
  }

  /// An update of an object that all clusters write was accepted, or reached another cluster.
  private mutating func noteShared(
    _ mutation: Mutation, of writer: ClusterID, in g: ClusterID, _ engine: inout Engine
  ) {
    guard let object = engine.keys.sharedNumber(of: mutation.key), let identity = mutation.identity
    else {
      return
    }
    let now = engine.now
    if writer == g {
      shared?.update(object, at: g, identity: identity, now: now)
    } else {
      shared?.arrive(object, identity: identity, from: writer, at: g, now: now)
    }
  }

  /// Cursors, and what a hub decides.
  private mutating func observeBookkeeping(
    _ mutation: Mutation, in g: ClusterID, store m: MemberPlace, _ revision: Revision,
    _ engine: inout Engine
  ) {
    let (now, meaning) = (engine.now, engine.keys.catalogue.meaning(of: mutation.key))
    switch meaning.role {
    case .object:
      observeCursor(mutation, at: ReplicaID(g), &engine)
      if Int(mutation.key.index) < engine.groups.count, mutation.identity != nil {
        checkCursor(
          MirrorCursor(mutation.value), of: ClusterID(Int(mutation.key.index)), in: g, store: m,
          &engine)
      }
    case .work(let member):
      if mutation.identity != nil, !mutation.value.isRemoval {
        // What fits nowhere since its placement changed stays where it is.
        if engine.ledger?.isPlaced(meaning.object, at: ReplicaID(member)) == false {
          checkPlacement(of: meaning.object, in: member, &engine)
        }
        if engine.ledger?.isPlaced(meaning.object, at: ReplicaID(member)) == false
          || pods.isGrowing(meaning.object, to: mutation.value.replicas, in: member)
        {
          noteMove(meaning.object, to: member, &engine)
        }
        // What was deleted meanwhile comes and goes, and nobody is expected to show it.
        if engine.members[m].store.record(of: meaning.object) != nil {
          engine.ledger?.place(meaning.object, at: ReplicaID(member), now: now)
          finishPlacing(meaning.object, by: g, &engine)
        }
      } else if engine.members[m].store.record(of: meaning.object) != nil {
        checkKept(meaning.object, without: member, store: m, revision, &engine)
        engine.ledger?.displace(meaning.object, from: ReplicaID(member), at: now)
      }
    case .deletion: noteDeletion(of: meaning.object, isMarked: mutation.identity != nil, &engine)
    case .status:
      if mutation.identity != nil {
        checkStatus(of: meaning.object, mutation.value, store: m, &engine)
      }
    case .cluster: noteDrain(mutation, of: ClusterID(Int(meaning.object.index)), by: g, &engine)
    case .policy: notePlacement(Int(mutation.value.identity) - 1, by: g, &engine)
    case .binding, .stamp, .report, .lease: break
    }
    switch meaning.role {
    case .binding, .status, .work: checkCause(&engine)
    default: break
    }
  }

  /// Tells the ledger when `hub` has created the `Work` of `object` for every cluster that it
  /// chose.
  private mutating func finishPlacing(_ object: KeyID, by hub: ClusterID, _ engine: inout Engine) {
    guard engine.ledger?.awaitsPlacement(object) == true,
      planes[hub].intendedClusters(of: object, engine.keys.catalogue).reversed()
        .allSatisfy({ engine.ledger?.isPlaced(object, at: ReplicaID($0)) == true })
    else { return }
    engine.ledger?.finishPlacing(object)
  }

  /// Settles objects that were deleted before the clusters behind a broker heard of them: a cluster
  /// that has no more than the owner lacks nothing.
  mutating func forgetWhatPassed(_ engine: inout Engine) {
    guard setup.strategy == .broker, let ledger = engine.ledger else { return }
    let now = engine.now
    for object in ledger.lackedObjects where !ledger.isThere(object) {
      for g in engine.groups.indices where localStore(g, &engine).record(of: object) == nil {
        engine.lagSamples.removeAll(keepingCapacity: true)
        engine.ledger?.served(
          object, .absent(asOf: nil), at: ReplicaID(g), now: now, into: &engine.lagSamples)
      }
    }
  }

  /// Expects no cluster to show the deletion of `object`, where copies outlive their object.
  private mutating func letGo(_ object: KeyID, _ engine: inout Engine) {
    guard setup.placement?.deletion == .orphan else { return }
    let now = engine.now
    for g in engine.groups.indices {
      engine.ledger?.displace(object, from: ReplicaID(g), at: now)
    }
  }

  /// F11: a hub orders copies only of clusters that may have them.
  private mutating func checkPlacement(
    of object: KeyID, in member: ClusterID, _ engine: inout Engine
  ) {
    // What was decided before it changed may be on its way.
    if let time = placedAnewAt, engine.now - time < .seconds(1) { return }
    let allowed = placementInForce(&engine)?.allowed ?? []
    if !allowed.isEmpty || engine.keys.catalogue.hasSecrets {
      engine.recorder.promises.test(.placed)
    }
    guard
      !allowed.isEmpty && !allowed.contains(member.number)
        || !engine.keys.catalogue.isShared(object, with: member)
    else { return }
    engine.recorder.broken(
      .placed, at: engine.now,
      "\(name(of: object, &engine)) was placed in \(engine.clusterName(member)), which the "
        + "placement or sharing rules do not allow"
    )
  }

  /// A finished listing shows also that keys are gone which came and went unseen.
  private mutating func observeCursor(
    _ mutation: Mutation, at replica: ReplicaID, _ engine: inout Engine
  ) {
    let origin = Int(mutation.key.index)
    guard origin < engine.groups.count, case .listed(let revision) = MirrorCursor(mutation.value),
      setup.strategy.mirrorsPeers,
      // A mirror that leaves unlisted copies alone shows no such thing.
      !setup.watches.habits.contains(.keepsUnlisted)
    else { return }
    let now = engine.now
    engine.lagSamples.removeAll(keepingCapacity: true)
    engine.ledger?.reflected(
      ReplicaID(origin), through: revision, at: replica, now: now, into: &engine.lagSamples)
    recordLags(&engine)
  }

  private mutating func serve(
    _ key: KeyID, _ sighting: Sighting, at replica: ReplicaID, _ engine: inout Engine
  ) {
    let now = engine.now
    engine.lagSamples.removeAll(keepingCapacity: true)
    engine.ledger?.served(key, sighting, at: replica, now: now, into: &engine.lagSamples)
    recordLags(&engine)
  }

  private mutating func recordLags(_ engine: inout Engine) {
    if engine.story != nil { engine.tell(engine.lagSamples) }
    let now = engine.now
    for sample in engine.lagSamples {
      if sample.lag > Self.late { lateUntil = now }
      recordLag(sample, &engine)
    }
  }

  mutating func recordLag(_ sample: LagSample, _ engine: inout Engine) {
    guard sample.acknowledgedAt >= engine.measuredFrom else { return }
    engine.recorder.federation.synchronized(
      from: engine.groupRegion(ClusterID(Int(sample.source.index))),
      to: engine.groupRegion(ClusterID(Int(sample.replica.index))), lag: sample.lag,
      acknowledgedAt: sample.acknowledgedAt)
  }
}
