import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension FederationState {
  /// F21 and K3: by its store `m`, cluster `g` has copied all of `source` up to a revision. One
  /// object after the other is compared with what `source` had then.
  mutating func checkCursor(
    _ cursor: MirrorCursor, of source: ClusterID, in g: ClusterID, store m: MemberPlace,
    _ engine: inout Engine
  ) {
    guard let revision = cursor.reflected, setup.keepsOrder, drifts == nil
    else { return }
    let objects = engine.keys.catalogue.keys(ownedBy: source)
    guard !objects.isEmpty else { return }
    let next = comparisons % objects.count
    comparisons += 1
    check(objects[next], of: source, asOf: revision, in: g, store: m, &engine)
  }

  /// The same of all that cluster `g` has, when its control plane starts after a crash.
  mutating func checkCursors(in g: ClusterID, _ engine: inout Engine) {
    guard setup.keepsOrder, drifts == nil else { return }
    let m = readsFrom[g]
    for source in setup.origins(ofCopiesAt: g) {
      let record = engine.members[m].store.record(of: engine.keys.catalogue.cursorKey(of: source))
      guard let revision = MirrorCursor(record).reflected else { continue }
      for object in engine.keys.catalogue.keys(ownedBy: source).prefix(Self.mostCompared) {
        check(object, of: source, asOf: revision, in: g, store: m, &engine)
      }
    }
  }

  private mutating func check(
    _ object: KeyID, of source: ClusterID, asOf revision: Revision, in g: ClusterID,
    store m: MemberPlace, _ engine: inout Engine
  ) {
    let truth = localStore(source, &engine)
    guard engine.keys.catalogue.isShared(object, with: g),
      setup.source(ofCopiesFrom: source, at: g) == source,
      revision <= truth.revision, revision >= truth.compactedRevision
    else { return }
    let original =
      setup.authority == source ? engine.keys.catalogue.key(.work(g), of: object) : object
    let copy = engine.members[m].store.record(of: object)?.value.shown
    let wanted = truth.record(of: original, asOf: revision)?.value.shown
    // An object that is let go keeps its copies.
    if wanted == nil, setup.placement?.deletion == .orphan { return }
    engine.recorder.promises.test(.reflected)
    guard copy != wanted, !truth.has(copy, under: original, after: revision) else { return }
    engine.recorder.broken(
      .reflected, at: engine.now,
      "\(engine.clusterName(g)) reports being in sync with \(engine.clusterName(source)) up to "
        + "revision \(revision.rawValue), but its copy of \(name(of: object, &engine)) differs"
    )
  }

  /// F8: what cluster `g` can say of the age of its copies is never too little. A reader found that
  /// `key` lacks something since `age` ago.
  mutating func checkAdmission(
    of key: KeyID, _ age: SimDuration, at m: MemberPlace, _ engine: inout Engine
  ) {
    let g = engine.runtimes[m].group
    // What a hub has yet to order no mirror can know of.
    guard setup.authority == nil, readsFrom[g] == m,
      setup.keepsOrder,
      let owner = engine.keys.catalogue.owner(of: key), owner != g,
      let since = planes[g].reflects(owner)
    else { return }
    let now = engine.now
    let server = readsFrom[owner]
    // One that has just started learns what was committed before.
    guard engine.runtimes[server].upSince + .seconds(5) < since else { return }
    engine.recorder.promises.test(.admitted)
    let slack = serverLags[owner].longest(at: now) + engine.groups[owner].plan.heartbeat * 2
    guard age > now - since + slack else { return }
    engine.recorder.broken(
      .admitted, at: now,
      "\(engine.clusterName(g)) reports a staleness of at most \((now - since).text) for "
        + "\(name(of: key, &engine)), but a read was stale by \(age.text)"
    )
  }
}
