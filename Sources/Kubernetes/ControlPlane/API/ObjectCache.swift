import FedsimKeyValue

/// The objects of a cluster as one process knows them, indexed by node and by owner.
public struct ObjectCache: Sendable {
  /// The latest known version of each object, by ID.
  private(set) var versions: [StoredObject] = []
  /// The highest revision of any change that the cache has applied.
  public private(set) var revision: Revision = Revision(0)
  private(set) var podCount: Int = 0
  private var podsByNode: [[ObjectID]]
  /// The dependents of each owner, oldest first. Never iterated.
  private var dependentsByOwner: [ObjectID: [ObjectID]] = [:]

  init(nodeCount: Int) { podsByNode = Array(repeating: [], count: nodeCount) }

  public subscript(id: ObjectID) -> APIObject? { id < versions.count ? versions[id].object : nil }

  /// One more than the highest ID that the cache has seen.
  public var idLimit: ObjectID { versions.count }

  public func version(of id: ObjectID) -> StoredObject {
    id < versions.count ? versions[id] : StoredObject()
  }

  public func pods(on node: Int) -> [ObjectID] { podsByNode[node] }

  /// Returns the ReplicaSets of a Deployment or the pods of a ReplicaSet, even a deleted one.
  public func dependents(of owner: ObjectID) -> [ObjectID] { dependentsByOwner[owner] ?? [] }

  /// Returns the pods of a Deployment or StatefulSet.
  public func pods(of deployment: ObjectID) -> [ObjectID] {
    dependents(of: deployment).flatMap { self[$0]?.pod == nil ? dependents(of: $0) : [$0] }
  }

  /// Stores `change` unless the cache has a newer version. Returns whether it did.
  @discardableResult public mutating func apply(_ change: ObjectChange) -> Bool {
    let id = change.id
    while versions.count <= id { versions.append(StoredObject()) }
    guard change.version.revision > versions[id].revision else { return false }
    let (old, new) = (versions[id].object, change.version.object)
    (versions[id], revision) = (change.version, max(revision, change.version.revision))
    guard let owner = (new ?? old)?.owner else { return true }
    if old == nil { dependentsByOwner[owner, default: []].append(id) }
    if new == nil { dependentsByOwner[owner]?.removeAll { $0 == id } }
    podCount += (new?.pod == nil ? 0 : 1) - (old?.pod == nil ? 0 : 1)
    guard old?.pod?.node != new?.pod?.node else { return true }
    if let node = old?.pod?.node { podsByNode[node].removeAll { $0 == id } }
    if let node = new?.pod?.node { podsByNode[node].append(id) }
    return true
  }
}

extension ObjectCache {
  /// Returns a copy without the Deployment `id` and its pods.
  public func withoutWorkload(_ id: ObjectID) -> ObjectCache {
    var copy = self
    for id in pods(of: id) + [id] {
      let deleted = StoredObject(object: nil, revision: version(of: id).revision.next)
      copy.apply(ObjectChange(id: id, version: deleted))
    }
    return copy
  }
}
