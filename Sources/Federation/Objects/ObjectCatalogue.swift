import FedsimKeyValue
import FedsimSimKernel

/// The full name of an object. It includes the cluster of origin, so that objects of different
/// clusters never collide when they are copied.
public struct ObjectKey: Hashable, Sendable {
  public var kind: ResourceKind
  /// The namespace; empty for cluster-scoped objects.
  public var namespace: String
  public var name: String
  /// The only cluster whose clients may write the object.
  public var origin: ClusterID

  public init(kind: ResourceKind, namespace: String, name: String, origin: ClusterID) {
    (self.kind, self.namespace, self.name, self.origin) = (kind, namespace, name, origin)
  }
}

/// Maps the names of a run's objects to integer keys, which are the same in every cluster's store.
///
/// The first `clusterCount` keys are replication cursors, and the objects follow. Then come the
/// keys derived from those, role by role (see `ObjectRole`). All later keys are free for others.
public struct ObjectCatalogue: Sendable {
  /// A rule that restricts objects to some clusters. A nil kind or namespace matches all.
  private struct SharingRule: Sendable {
    var kind: ResourceKind?
    var namespace: String?
    var clusters: ClusterSet
  }

  public let clusterCount: Int
  /// The number of cursors and objects.
  public private(set) var keyCount: Int

  private static let noOwner: UInt16 = .max

  private struct Tables: Sendable {
    /// The origin, name and index in `audiences` of each cursor and object, in order of creation.
    var owners: ContiguousArray<UInt16>
    var names: ContiguousArray<ObjectKey?>
    var audienceIndexes: ContiguousArray<UInt16>
    var keysByName: [ObjectKey: KeyID] = [:]
    var keysByOwner: ContiguousArray<ContiguousArray<KeyID>>
    var rules: [SharingRule] = []
    /// The distinct sets of clusters with which objects are shared. The first stands for all
    /// clusters.
    var audiences: ContiguousArray<ClusterSet> = [ClusterSet()]
  }

  @CopyOnWrite private var tables: Tables

  /// Creates an empty catalog for `clusterCount` clusters.
  public init(clusterCount: Int) {
    precondition(
      clusterCount <= ClusterID.limit, "\(clusterCount) clusters exceed \(ClusterID.limit)")
    (self.clusterCount, keyCount) = (clusterCount, clusterCount)
    tables = Tables(
      owners: ContiguousArray(repeating: Self.noOwner, count: clusterCount),
      names: ContiguousArray(repeating: nil, count: clusterCount),
      audienceIndexes: ContiguousArray(repeating: 0, count: clusterCount),
      keysByOwner: ContiguousArray(repeating: [], count: clusterCount))
  }

  /// Returns the key of an object, and assigns the next one if the name is new. That moves all
  /// derived keys, so call it only before the run.
  public mutating func intern(_ name: ObjectKey) -> KeyID {
    if let key = tables.keysByName[name] { return key }
    precondition(name.origin.index < clusterCount, "\(name.name) belongs to an unknown cluster")
    let key = KeyID(UInt32(keyCount))
    keyCount += 1
    tables.owners.append(name.origin.index)
    tables.audienceIndexes.append(audienceIndex(of: name))
    tables.names.append(name)
    tables.keysByName[name] = key
    tables.keysByOwner[Int(name.origin.index)].append(key)
    return key
  }

  /// Returns the position of a cursor or object in the tables; nil for any other key.
  @inline(__always) private func position(of key: KeyID) -> Int? {
    key.index < keyCount ? Int(key.index) : nil
  }

  /// Returns the key of the object with this `name`; nil if there is none.
  public func number(of name: ObjectKey) -> KeyID? { tables.keysByName[name] }

  /// Returns the name of the object `key`; nil for a key that is not an object's.
  public func object(_ key: KeyID) -> ObjectKey? { position(of: key).flatMap { tables.names[$0] } }

  /// Returns whether the object `key` runs pods.
  func isWorkload(_ key: KeyID) -> Bool { object(key)?.kind.isWorkload == true }

  /// Returns the cluster whose clients may write `key`; nil for a key that is not an object's.
  public func owner(of key: KeyID) -> ClusterID? {
    guard let position = position(of: key), tables.owners[position] != Self.noOwner else {
      return nil
    }
    return ClusterID(Int(tables.owners[position]))
  }

  /// Returns the owner of the object with this `number`, counted from 0.
  public func owner(ofObject number: Int) -> ClusterID? {
    owner(of: KeyID(UInt32(clusterCount + number)))
  }

  /// Returns the objects that `origin` owns, ascending.
  public func keys(ownedBy origin: ClusterID) -> ContiguousArray<KeyID> {
    tables.keysByOwner[Int(origin.index)]
  }

  /// Returns the key under which a cluster stores how far its copies of `origin` reach.
  public func cursorKey(of origin: ClusterID) -> KeyID { KeyID(UInt32(origin.index)) }

  /// Returns whether `key` is an object or a cursor, and not a derived key.
  public func isObject(_ key: KeyID) -> Bool { position(of: key) != nil }

  /// The keys of all objects, ascending.
  public var objects: some Sequence<KeyID> {
    (clusterCount..<keyCount).lazy.map { KeyID(UInt32($0)) }
  }

  // MARK: Sharing

  /// Whether some objects are not shared with all clusters.
  public var hasSecrets: Bool { tables.audiences.count > 1 }

  /// Restricts the objects of `kind` in `namespace` to their owners and `clusters`; nil
  /// matches all. It replaces an earlier rule for the same kind and namespace. If several rules
  /// match an object, all of them must allow a cluster.
  public mutating func share(
    _ kind: ResourceKind?, in namespace: String? = nil, onlyWith clusters: ClusterSet
  ) {
    tables.rules.removeAll { $0.kind == kind && $0.namespace == namespace }
    tables.rules.append(SharingRule(kind: kind, namespace: namespace, clusters: clusters))
    tables.audiences = [ClusterSet()]
    for case (let position, let name?) in tables.names.enumerated() {
      tables.audienceIndexes[position] = audienceIndex(of: name)
    }
  }

  /// Returns the index in `audiences` of the clusters that may hold the object `name`. A Secret is
  /// shared with none unless a rule says so.
  private mutating func audienceIndex(of name: ObjectKey) -> UInt16 {
    let matching = tables.rules.filter {
      $0.kind ?? name.kind == name.kind && $0.namespace ?? name.namespace == name.namespace
    }
    guard !matching.isEmpty || name.kind == .secret else { return 0 }
    let candidates = matching.first?.clusters.members ?? []
    let audience = ClusterSet(
      candidates.filter { cluster in matching.allSatisfy { $0.clusters.contains(cluster) } })
    if let index = tables.audiences.dropFirst().firstIndex(of: audience) { return UInt16(index) }
    tables.audiences.append(audience)
    return UInt16(tables.audiences.count - 1)
  }

  /// Returns whether the object `key` is restricted to some clusters.
  public func isSecret(_ key: KeyID) -> Bool { tables.audienceIndexes[position(of: key) ?? 0] != 0 }

  /// Returns whether `cluster` may hold the object `key`, or learn of it.
  public func isShared(_ key: KeyID, with cluster: ClusterID) -> Bool {
    let index = Int(tables.audienceIndexes[position(of: key) ?? 0])
    return index == 0 || tables.audiences[index].contains(cluster) || owner(of: key) == cluster
  }
}
