import KeyValue

/// The full name of an object. The origin is part of the name (the import space), so that one
/// cluster's object and its copies elsewhere never collide with another cluster's.
public struct ObjectKey: Hashable, Sendable {
  public var kind: ResourceKind
  /// Empty for objects of cluster scope.
  public var namespace: String
  public var name: String
  /// The one cluster whose clients may write it.
  public var origin: ClusterID

  public init(kind: ResourceKind, namespace: String, name: String, origin: ClusterID) {
    self.kind = kind
    self.namespace = namespace
    self.name = name
    self.origin = origin
  }
}

/// The reason why a local write was refused before it reached the store.
public enum WriteRefusal: Hashable, Sendable {
  /// Another cluster owns the object; only a write there can change it.
  case notOwner(origin: ClusterID)
  /// The key is the federation's own bookkeeping, or names no object of this run.
  case notAnObject
}

/// The objects of a run under dense numbers, the same in every cluster's store.
///
/// The first `clusterCount` numbers are kept for the cursors: in any importer's store, key i holds
/// how far the copies of origin i reach (`MirrorCursor`).
public struct ObjectCatalogue: Sendable {
  public let clusterCount: Int

  private static let noOwner = UInt16.max
  private var owners: ContiguousArray<UInt16>
  private var names: ContiguousArray<ObjectKey?>
  private var numbers: [ObjectKey: KeyID] = [:]
  private var owned: ContiguousArray<ContiguousArray<KeyID>>
  private var shares: [Share] = []
  /// The clusters that may hold an object beside its owner, by place in `circles`; 0 for everybody.
  private var circleOf: ContiguousArray<UInt16>
  private var circles: ContiguousArray<ClusterSet> = [ClusterSet()]

  /// An empty catalogue for `clusterCount` clusters, numbered from 0.
  public init(clusterCount: Int) {
    precondition(
      clusterCount <= ClusterID.limit, "\(clusterCount) clusters exceed \(ClusterID.limit)")
    self.clusterCount = clusterCount
    owners = ContiguousArray(repeating: Self.noOwner, count: clusterCount)
    circleOf = ContiguousArray(repeating: 0, count: clusterCount)
    names = ContiguousArray(repeating: nil, count: clusterCount)
    owned = ContiguousArray(repeating: [], count: clusterCount)
  }

  /// Keys given out so far, cursors included; every `KeyID` is below it.
  public var keyCount: Int { owners.count }

  /// The number of `key`, given out now if it is new. Numbers rise in order of first sight.
  public mutating func intern(_ key: ObjectKey) -> KeyID {
    if let number = numbers[key] { return number }
    precondition(
      key.origin.index < clusterCount,
      "origin \(key.origin.index) of \(key.name) is not among \(clusterCount) clusters")
    let number = KeyID(UInt32(owners.count))
    owners.append(key.origin.index)
    circleOf.append(circle(of: key))
    names.append(key)
    numbers[key] = number
    owned[Int(key.origin.index)].append(number)
    return number
  }

  /// The number of `key`, or nil if it was never interned.
  public func number(of key: ObjectKey) -> KeyID? { numbers[key] }

  /// The name behind a number; nil for cursors and numbers never given out.
  public func object(_ key: KeyID) -> ObjectKey? {
    Int(key.index) < names.count ? names[Int(key.index)] : nil
  }

  /// The cluster whose clients may write `key`; nil for cursors and numbers never given out. O(1).
  public func owner(of key: KeyID) -> ClusterID? {
    guard Int(key.index) < owners.count else { return nil }
    let owner = owners[Int(key.index)]
    return owner == Self.noOwner ? nil : ClusterID(Int(owner))
  }

  /// The cluster that owns the object interned as the `number`-th, from 0.
  public func owner(ofObject number: Int) -> ClusterID? {
    owner(of: KeyID(UInt32(clusterCount + number)))
  }

  /// Every object of `origin`, ascending.
  public func keys(ownedBy origin: ClusterID) -> ContiguousArray<KeyID> {
    owned[Int(origin.index)]
  }

  /// Returns the key under which an importer's store keeps how far its copies of `origin` reach.
  public func cursorKey(of origin: ClusterID) -> KeyID { KeyID(UInt32(origin.index)) }

  /// Returns the reason why a client of `cluster` may not write `key`, or nil if it may. This is
  /// the only gate: what a mirror writes into its import space does not pass here.
  public func refusal(ofWriteTo key: KeyID, by cluster: ClusterID) -> WriteRefusal? {
    guard let owner = owner(of: key) else { return .notAnObject }
    return owner == cluster ? nil : .notOwner(origin: owner)
  }

  /// Every object there is, ascending.
  var objects: some Sequence<KeyID> {
    (UInt32(clusterCount)..<UInt32(max(clusterCount, keyCount))).lazy.map { KeyID($0) }
  }

  /// Whether the origin's watch sends `key` to its peers: its own objects, so that no copy is ever
  /// exported again (loop guard).
  func isExported(_ key: KeyID, by origin: ClusterID) -> Bool {
    let index = Int(key.index)
    return index < owners.count && owners[index] == origin.index
  }
}

/// The clusters that may hold each object.
extension ObjectCatalogue {
  /// Objects that some clusters alone may hold.
  struct Share: Sendable {
    /// Nil for all.
    var kind: ResourceKind?
    var namespace: String?
    var clusters: ClusterSet

    func isAbout(_ key: ObjectKey) -> Bool {
      (kind == nil || kind == key.kind) && (namespace == nil || namespace == key.namespace)
    }
  }

  /// Whether some objects are not everybody's.
  public var hasSecrets: Bool { circles.count > 1 }

  /// From now on only `clusters`, and its owner, may hold an object of that kind in that namespace;
  /// nil means all. What was said of the same before counts no more. Where several such rules are
  /// about an object, all must allow it. O(objects).
  public mutating func share(
    _ kind: ResourceKind?, in namespace: String? = nil, onlyWith clusters: ClusterSet
  ) {
    shares.removeAll { $0.kind == kind && $0.namespace == namespace }
    shares.append(Share(kind: kind, namespace: namespace, clusters: clusters))
    circles = [ClusterSet()]
    for (place, key) in names.enumerated() { circleOf[place] = key.map { circle(of: $0) } ?? 0 }
  }

  /// Returns the place in `circles` of the clusters that may hold `key`. Secrets are nobody else's
  /// unless shared.
  private mutating func circle(of key: ObjectKey) -> UInt16 {
    let rules = shares.filter { $0.isAbout(key) }
    guard !rules.isEmpty || key.kind == .secret else { return 0 }
    let all = rules.dropFirst().reduce(rules.first?.clusters ?? ClusterSet()) { common, rule in
      ClusterSet(common.members.filter { rule.clusters.contains($0) })
    }
    if let place = circles.dropFirst().firstIndex(of: all) { return UInt16(place) }
    circles.append(all)
    return UInt16(circles.count - 1)
  }

  /// Whether some clusters may not hold `key`.
  public func isSecret(_ key: KeyID) -> Bool { circleOf[Int(key.index)] != 0 }

  /// Whether `cluster` may hold the object `key`, or hear of it. This is asked before anything
  /// leaves for another cluster, and where a hub places.
  public func isShared(_ key: KeyID, with cluster: ClusterID) -> Bool {
    let circle = Int(circleOf[Int(key.index)])
    return circle == 0 || circles[circle].contains(cluster) || owner(of: key) == cluster
  }
}
