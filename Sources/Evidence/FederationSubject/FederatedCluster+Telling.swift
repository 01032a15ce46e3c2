import Federation
import HostileWorld
import KeyValue
import SimKernel

// What it tells the checks.
extension FederatedCluster {
  /// F9: whatever leaves is looked at, not only what arrives.
  func checkIsolation(
    _ message: PlaneMessage, _ peer: ClusterID, _ io: inout NodeIO<PlanePayload>
  ) {
    for key in message.objects {
      let object = catalogue.meaning(of: key).object
      guard Int(object.index) >= catalogue.clusterCount, !catalogue.isShared(object, with: peer)
      else { continue }
      let number = Int(object.index) - catalogue.clusterCount
      io.broke("F9", "sent", "tells n\(peer.index + 1) of the secret k\(number)")
    }
  }

  /// Looks the service up as a client here would.
  mutating func tellOfService(_ io: inout NodeIO<PlanePayload>) {
    guard let service else { return }
    let answer = service.answer(
      from: ClusterID(id.index), store,
      lost: options.strategy == .deadEndpoints ? ClusterSet() : plane.unheardSources(at: io.now))
    io.note(
      .told(Told.answer, answer.members.reduce(0) { $0 | 1 << UInt64($1.index) }))
    let imports = service.digest(
      of: store, catalogue, byArrival: options.strategy == .precedenceByArrival)
    guard imports != toldImports else { return }
    toldImports = imports
    io.note(.told(Told.imports, imports))
  }

  /// Tells of the objects that it shows, and of a hub's books, by its revision.
  func note(_ mutations: [Mutation], _ io: inout NodeIO<PlanePayload>) {
    if mutations.count == 1, let hub = setup.authority, hub != plane.cluster,
      catalogue.owner(of: mutations[0].key) == hub
    {
      let key = mutations[0].key
      let what = store.record(of: key) == nil ? Told.deletedByHand : Told.changedByHand
      return io.note(.told(what, UInt64(Int(key.index) - catalogue.clusterCount)))
    }
    defer { noteCursors(mutations, &io) }
    for mutation in mutations where Int(mutation.key.index) >= catalogue.clusterCount {
      let number = Int64(mutation.key.index) - Int64(catalogue.clusterCount)
      let operation: StoreOperation =
        switch mutation {
        case .put(let key, let value) where value.isRemoval && catalogue.isObject(key):
          .delete(StoreKeys(number))
        case .put(_, let value), .compareAndSwap(_, _, let value):
          .put(key: number, value: Int64(bitPattern: value.identity), lease: 0)
        case .delete: .delete(StoreKeys(number))
        }
      let revision = store.revision.rawValue
      io.note(
        .store(
          .applied(
            index: UInt64(revision), .operation(operation),
            .done(revision: revision, succeeded: true, []))))
    }
  }

  /// Tells how far the copies reach that came with the transaction.
  private func noteCursors(_ mutations: [Mutation], _ io: inout NodeIO<PlanePayload>) {
    for mutation in mutations where Int(mutation.key.index) < catalogue.clusterCount {
      guard let reached = MirrorCursor(store.record(of: mutation.key)).reflected else { continue }
      io.note(.told(Int(mutation.key.index), UInt64(reached.rawValue)))
    }
  }
}
