import FedsimKeyValue

// What stores hold when a federation has come to rest, for runs that begin there. Everything is
// written by one transaction in each store, at the same `revision` of all.
extension FederationAgent {
  /// Whether a hub's binding, as `mutation` writes it, says where the object goes.
  public static func isScheduled(_ mutation: Mutation) -> Bool {
    guard case .put(_, let value) = mutation else { return false }
    return BindingRecord(identity: value.identity).isScheduled
  }

  /// All that the clusters have of `object`, which this one owns.
  public func settled(
    _ object: KeyID, _ value: Value, at revision: Revision, _ catalogue: ObjectCatalogue
  ) -> [(cluster: ClusterID, contents: [Mutation])] {
    let stamp = UInt64(bitPattern: revision.rawValue)
    let fence = Mutation.put(
      catalogue.key(.stamp, of: object),
      Value(identity: stamp, sizeInBytes: MirrorCursor.sizeInBytes))
    guard let hub = hub?.pipeline else {
      let isStamped = setup.strategy.carrier == .gossip
      return (0..<setup.clusterCount).map { ClusterID($0) }
        .filter {
          $0 == cluster
            || catalogue.isShared(object, with: $0) && setup.reachesOthers(object, catalogue)
        }
        .map { ($0, [.put(object, value)] + (isStamped ? [fence] : [])) }
    }
    let targets = hub.scheduler.choice(for: object, current: [], catalogue)
    let report = Value(identity: stamp, sizeInBytes: RemoteWrite.reportBytes)
    var own: [Mutation] = [
      .put(object, value),
      .put(
        catalogue.key(.binding, of: object),
        BindingRecord(template: revision, isScheduled: true).value),
      .put(catalogue.key(.status, of: object), report),
    ]
    let contents = hub.works.contents(
      of: object, value, for: targets, running: targets.map { _ in 0 }, hub.scheduler.policy)
    for (member, content) in zip(targets, contents) {
      own.append(.put(catalogue.key(.work(member), of: object), content))
      own.append(.put(catalogue.key(.report(member), of: object), report))
      guard hub.settings.waitsForPods(of: object) else { continue }
      let status = WorkloadStatus(
        rolledOut: content.identity, readyPods: content.replicas, revision: revision)
      let readiness = Value(identity: status.version, sizeInBytes: RemoteWrite.reportBytes)
      own.append(.put(catalogue.key(.readiness(member), of: object), readiness))
      own.append(.put(catalogue.key(.rolledOut(member), of: object), status.rolledOutValue))
    }
    return [(cluster, own)]
      + zip(targets, contents).map { member, content in
        (member, [.put(object, content)] + (hub.settings.pushes ? [fence] : []))
      }
  }

  /// The cursors of the copies that this cluster holds.
  public func settledCursors(at revision: Revision, _ catalogue: ObjectCatalogue) -> [Mutation] {
    mirrors.map {
      .put(catalogue.cursorKey(of: $0.origin), MirrorCursor.watching(revision).value)
    }
  }
}
