import FedsimControlPlane
import FedsimKeyValue
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine

extension HostedCluster {
  /// Takes the cluster's objects back to what the stopped members `founders` hold.
  ///
  /// The operator raises the revision, as etcd's guide advises for Kubernetes. The objects that go
  /// back are stored again at that revision, so that every cache takes them as new versions.
  mutating func restore(on founders: [MemberIndex], _ context: inout ClientContext) {
    guard let initialObjects else { preconditionFailure("the plan has no recovery") }
    var store = context.engine.members[founders[0]].store
    let latest = model.objects
    var changed: [(id: ObjectID, object: APIObject?)] = []
    var rewrites: [Mutation] = []
    for id in 0..<model.idLimit {
      let key = KeyID(UInt32(firstKey + id))
      let (record, known) = (store.record(of: key), latest.version(of: id))
      guard let record else {
        if known.object != nil { changed.append((id, nil)) }
        continue
      }
      guard record.modRevision != known.revision else { continue }
      let isInitial = record.modRevision == initialObjects.revision
      guard
        let object = isInitial
          ? initialObjects[id] : model.object(withIdentity: record.value.identity)
      else { preconditionFailure("etcd began with an object that the cluster did not have") }
      changed.append((id, object))
      let value = Value(identity: model.identity(of: object), sizeInBytes: record.value.sizeInBytes)
      rewrites.append(.put(key, value))
    }
    store.bumpRevision(to: latest.revision.next)
    _ = store.apply(rewrites)
    for member in founders { context.engine.withMember(member) { $0.replaceStore(with: store) } }
    for server in watches.indices {
      watches[server].sentRevision = store.revision
    }
    let positions = founders.map { context.engine.position(of: $0) }
    model.restore(
      changed, revision: store.revision, machines: positions.compactMap(machines.firstIndex(of:)),
      at: context.now)
  }
}
