import Federation
import KeyValue
import Plans
import RaftHost
import Results
import SimKernel

extension FederationState {
  /// A hub changed its mind about a member.
  mutating func noteVerdict(_ verdict: HealthVerdict, on member: ClusterID, _ engine: inout Engine)
  {
    let now = engine.now
    changedAt = now
    guard verdict == .bad else { return }
    let own = engine.faults.strikes[engine.groupRegion(member)]
    let hubs = engine.faults.strikes[engine.groupRegion(hub())]
    // Who is back may be found lost before it has shown that it lives.
    let isGone = own.map { now - $0.ended < .seconds(30) } ?? false
    failover.began = isGone ? own?.began : hubs?.ended == .distantFuture ? hubs?.began : nil
    failover.cause = (isGone ? own : hubs).map {
      .init(region: engine.groupRegion(isGone ? member : hub()), at: $0.began)
    }
    tellOfPods(.missed(cluster: engine.clusterName(member)), in: hub(), &engine)
    if failover.began == nil {
      engine.recorder.federation.failedOver(.mistaken, after: now - (hubs?.began ?? .zero))
    }
    noteFailover(.detected, &engine)
  }

  mutating func noteEviction(of member: ClusterID, _ engine: inout Engine) {
    guard let hub = setup.authority else { return }
    let (now, revision) = (engine.now, localStore(hub, &engine).revision)
    changedAt = now
    failover.isUnderWay = true
    failover.evictedAt = revision
    failover.evicted.insert(member)
    failover.givenUpAt[member] = now
    tellOfPods(
      .givenUp(cluster: engine.clusterName(member)), in: hub, &engine)
    noteFailover(.evicted, &engine)
  }

  /// The hub ordered a copy of `object` that `member` did not have.
  mutating func noteMove(_ object: KeyID, to member: ClusterID, _ engine: inout Engine) {
    guard failover.isUnderWay, let hub = setup.authority,
      let record = localStore(hub, &engine).record(of: object),
      record.createRevision <= failover.evictedAt
    else { return }
    let move = FailoverWatch.Move(object: object, member: member)
    guard !failover.evicted.contains(member) else {
      failover.returning.insert(move)
      return
    }
    failover.moving.insert(move)
    if let service = pods.services[object] {
      let place = FailoverWatch.Place(service: service, cluster: member)
      if !failover.places.contains(place) {
        failover.places.append(place)
        let isNew = pods.wanted[service][place.cluster] == 0
        if isNew { failover.newPlaces.append(place) }
      }
    }
    noteFailover(.placed, &engine)
  }

  /// `member`, which had been given up, runs `object` again.
  mutating func noteReturn(of object: KeyID, to member: ClusterID, _ engine: inout Engine) {
    let move = FailoverWatch.Move(object: object, member: member)
    if failover.returning.remove(move) != nil { noteFailover(.returned, &engine) }
  }

  mutating func noteArrival(_ object: KeyID, at member: ClusterID, _ engine: inout Engine) {
    if pods.services[object] == nil { noteReturn(of: object, to: member, &engine) }
    guard !failover.moving.isEmpty else { return }
    let (now, move) = (engine.now, FailoverWatch.Move(object: object, member: member))
    guard failover.moving.remove(move) != nil else { return }
    // Pods run from when they are ready.
    if pods.services[object] == nil { failover.shownAt[object] = now }
    if failover.firstMoved == nil { failover.firstMoved = object }
    noteFailover(.shown, &engine)
  }

  /// Cluster `g`, whose place another has taken, gives `object` up: until now both have run it.
  mutating func noteGivenUp(_ object: KeyID, by g: ClusterID, _ engine: inout Engine) {
    guard let hub = setup.authority,
      failover.evicted.contains(g),
      localStore(hub, &engine).record(of: object) != nil
    else { return }
    noteDoubleRun(of: object, in: g, until: engine.now, &engine)
    guard failover.shownAt[object] == nil, let cause = failover.cause,
      localStore(hub, &engine).record(of: engine.keys.catalogue.key(.deletion, of: object)) == nil
    else { return }
    for other in engine.groups.indices where other != hub && other != g {
      if localStore(other, &engine).record(of: object)?.value.isRemoval == false { return }
    }
    engine.recorder.federation.aftermath.record(
      Harm.lastCopyDeleted.rawValue, engine.now - cause.at, after: cause)
  }

  private mutating func noteDoubleRun(
    of object: KeyID, in g: ClusterID, until end: SimTime, _ engine: inout Engine
  ) {
    guard let shown = failover.shownAt[object] else { return }
    // What it had before it was given up, it had by right.
    let since = max(
      shown, failover.backAt[engine.groupRegion(g)] ?? .zero, failover.givenUpAt[g] ?? .zero)
    let stopped = (failover.stops[g] ?? []).reduce(SimDuration.zero) {
      $0 + max(.zero, min($1.to, end) - max($1.from, since))
    }
    let time = max(.zero, end - since - stopped)
    engine.recorder.federation.ranTwice(time)
    if time > .zero {
      engine.recorder.federation.aftermath.record(
        Harm.doubleRun.rawValue, time, after: failover.cause)
    }
    guard time > .zero, engine.plan.federation?.health.fenceAfter != nil else { return }
    engine.recorder.broken(
      .fenced, at: engine.now,
      "\(engine.clusterName(g)) ran \(name(of: object, &engine)) for \(time.text) after "
        + "another cluster had taken it over")
  }

  /// Counts what still runs twice when the run ends.
  mutating func closeFailover(at end: SimTime, _ engine: inout Engine) {
    guard let hub = setup.authority, !failover.shownAt.isEmpty
    else { return }
    for object in engine.keys.catalogue.keys(ownedBy: hub) {
      for g in engine.groups.indices
      where g != hub && !engine.lostRegions[engine.groupRegion(g)]
        && engine.ledger?.isPlaced(object, at: ReplicaID(g)) == false
        && localStore(g, &engine).record(of: object)?.value.isRemoval == false
      {
        noteDoubleRun(of: object, in: g, until: end, &engine)
      }
    }
  }

  /// Somebody sees for the first time how far `service` is in its new place.
  mutating func noteFailover(
    _ stage: FailoverWatch.Stage, of service: ServiceID, in cluster: ClusterID, by witness: Int,
    _ engine: inout Engine
  ) {
    let place = FailoverWatch.Place(service: service, cluster: cluster)
    let places = stage == .started ? failover.places : failover.newPlaces
    guard places.contains(place),
      failover.seen.insert(
        FailoverWatch.Milestone(place: place, stage: stage, witness: witness)
      ).inserted
    else { return }
    noteFailover(stage, &engine)
    guard let key = engine.story?.key, pods.services[key] == service else { return }
    let name = engine.clusterName(cluster)
    switch stage {
    case .published: tellOfPods(.published(place: name), in: ClusterID(witness), &engine)
    case .found: tellOfPods(.found(region: engine.plan.regions[witness].name), in: cluster, &engine)
    case .reached:
      tellOfPods(.reached(region: engine.plan.regions[witness].name), in: cluster, &engine)
    case .detected, .evicted, .placed, .shown, .started, .returned, .mistaken: break
    }
  }

  /// The name of the service that `object` runs, or else of `object` itself.
  mutating func name(of object: KeyID, _ engine: inout Engine) -> String {
    pods.services[object].flatMap { engine.plan.federation?.services[$0].name }
      ?? engine.keys.name(of: object, in: engine.plan)
  }

  mutating func hub() -> ClusterID { setup.authority ?? ClusterID(0) }

  /// Cluster `g` stops what it runs for its hub, or runs it again.
  mutating func noteStop(_ isDown: Bool, in g: ClusterID, _ engine: inout Engine) {
    let now = engine.now
    engine.recorder.promises.test(.fenced)
    if isDown {
      // It may come back without having heard the hub.
      guard failover.stops[g]?.last?.to != .distantFuture else { return }
      failover.stops[g, default: []].append((now, .distantFuture))
    } else if let last = failover.stops[g]?.indices.last {
      failover.stops[g]?[last].to = now
    }
    stopPods(isDown, in: g, &engine)
  }

  /// A copy from `owner` arrived in `cluster`; it may name pods in a new place.
  mutating func notePublished(
    by owner: ClusterID, in cluster: ClusterID, store m: MemberPlace, _ engine: inout Engine
  ) {
    // Who comes back with the lost region hears of it late.
    guard !failover.newPlaces.isEmpty,
      !failover.evicted.contains(cluster)
    else { return }
    for place in failover.newPlaces where place.cluster == owner {
      let ready = directory.readyEndpoints(
        of: place.service, in: owner, seenBy: engine.members[m].store)
      guard ready ?? 0 > 0 else { continue }
      noteFailover(.published, of: place.service, in: place.cluster, by: cluster.number, &engine)
    }
  }

  private mutating func noteFailover(_ stage: FailoverWatch.Stage, _ engine: inout Engine) {
    if let cause = failover.cause ?? engine.recorder.federation.aftermath.strike {
      engine.recorder.federation.aftermath.record(
        stage.rawValue, engine.now - cause.at, after: cause)
    }
    guard let began = failover.began else { return }
    engine.recorder.federation.failedOver(stage, after: engine.now - began)
  }
}
