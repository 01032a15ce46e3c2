import FedsimKeyValue
import FedsimSimKernel

/// What the values in one etcd cluster mean: the latest version of each object, and the recent
/// changes. Only API servers use it, and only for what a response of etcd has told them.
struct CommittedObjects: Sendable {
  private(set) var latest: ObjectCache
  /// The changes that some watch cache may not have received, oldest first.
  private(set) var history: FIFOQueue<ObjectChange> = FIFOQueue()
  /// The revision of the newest change that has been dropped from `history`.
  private(set) var forgotten: Revision = Revision(0)
  /// etcd stores an object as its index in this list, in which equal objects appear once.
  private var values: [APIObject] = []
  /// The index of each object in `values`. Never iterated.
  private var identities: [APIObject: UInt64] = [:]

  /// The number of changes after which a lagging watch cache has to be filled again.
  private static let historyLimit: Int = 200_000

  init(_ initial: ObjectCache) { latest = initial }

  /// Returns the identity of the etcd value that stands for `object`.
  mutating func identity(of object: APIObject) -> UInt64 {
    if let known = identities[object] { return known }
    values.append(object)
    identities[object] = UInt64(values.count)
    return UInt64(values.count)
  }

  /// Returns the object for which `identity(of:)` has returned `identity`.
  func object(withIdentity identity: UInt64) -> APIObject { values[Int(identity) - 1] }

  /// Records that etcd has stored `object` under `id`, or has deleted the key if that is nil.
  mutating func commit(_ id: ObjectID, _ object: APIObject?, at revision: Revision) -> ObjectChange
  {
    let version = StoredObject(object: object, revision: revision)
    let change = ObjectChange(id: id, version: version)
    latest.apply(change)
    history.append(change)
    return change
  }

  /// Drops the changes that every watch cache has received, which are those up to `revision`.
  mutating func forget(through revision: Revision) {
    while let first = history.first?.version.revision,
      first <= revision || history.count > Self.historyLimit
    {
      forgotten = first
      _ = history.popFirst()
    }
  }
}
