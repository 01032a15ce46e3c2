import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// The numbering of the loads' keys. Each pair of resource kind and namespace has one block of
/// keys, which is divided evenly among the regions that have clients. The keys of the objects that
/// steps name follow the blocks.
public struct KeySpace: Sendable {
  /// A contiguous range of keys for one resource kind in one namespace.
  public struct Block: Hashable, Sendable {
    /// The index of the block's first key.
    public var first: Int
    public var keysPerRegion: Int
  }

  private struct KindAndNamespace: Hashable, Sendable {
    var kind: ResourceKind
    var namespace: String

    init(of load: LoadPlan) { (kind, namespace) = (load.resource, load.namespace) }
  }

  public internal(set) var catalogue: ObjectCatalogue
  /// The objects that exist when the run begins.
  public private(set) var existing: [(key: KeyID, sizeInBytes: UInt32)] = []
  /// The blocks, in ascending order of their keys.
  private var blocks: [(scope: KindAndNamespace, block: Block)] = []
  /// The region whose clients write each key; `UInt16.max` for keys that belong to no load.
  private var writers: ContiguousArray<UInt16> = []
  /// The position of each region's keys within a block; nil for a region without keys.
  private var positions: [Int?]
  /// The objects that steps name. Under a conflict rule, each has a key for every cluster that
  /// writes it. Otherwise it has one.
  private var named: [(object: NamedObject, keys: [KeyID])] = []

  /// Numbers the objects of `plan`. `homes` is the cluster that owns the objects of each region.
  init(plan: Plan, homes: [ClusterID]) {
    catalogue = ObjectCatalogue(clusterCount: max(1, plan.groups.count))
    // The objects of API servers are not those of a federation.
    let loads = plan.loads.filter {
      !$0.mix.allSatisfy(\.operation.namesService)
        && (plan.federation == nil || $0.apiServerZone == nil)
    }
    // Under a conflict rule, clients that fail over or name a cluster may write to any of them, so
    // the regions of all clusters need keys.
    let writesElsewhere =
      plan.federation?.conflicts != nil
      && loads.contains {
        $0.failsOver || $0.group != nil && $0.mix.contains(where: \.operation.isWrite)
      }
    let standby = writesElsewhere ? plan.groups.map { $0.members[0].region } : []
    let regions = Set(loads.map(\.region) + standby).ordered()
    positions = homes.indices.map { regions.firstIndex(of: $0) }
    for scope in Self.kindsAndNamespaces(of: loads) {
      let users = loads.filter { KindAndNamespace(of: $0) == scope }
      guard let count = users.map(\.keyCount).max(), count > 0 else { continue }
      blocks.append((scope, Block(first: catalogue.keyCount, keysPerRegion: count)))
      writers.append(contentsOf: repeatElement(.max, count: catalogue.keyCount - writers.count))
      let preloading = users.filter(\.keysExist)
      let existingCount = preloading.map(\.keyCount).max() ?? 0
      let size = UInt32(clamping: preloading.map(\.valueSize).max() ?? 0)
      for region in regions {
        writers.append(contentsOf: repeatElement(UInt16(region), count: count))
        for number in 0..<count {
          let key = catalogue.intern(
            ObjectKey(
              kind: scope.kind, namespace: scope.namespace, name: "object-\(region)-\(number)",
              origin: homes[region]))
          if number < existingCount { existing.append((key, size)) }
        }
      }
      if plan.federation == nil { addSpareKeys(for: users, in: scope, origin: homes[regions[0]]) }
    }
    for object in plan.namedObjects { addKeys(of: object, in: plan) }
  }

  /// Reserves the keys that a transaction writes if it starts at the last key of a block, so that
  /// it overwrites no other objects. In a federation, transactions stay within their block.
  private mutating func addSpareKeys(
    for loads: [LoadPlan], in scope: KindAndNamespace, origin: ClusterID
  ) {
    let longestTransaction = loads.map(\.shape.puts).reduce(1, max)
    for number in 1..<longestTransaction {
      _ = catalogue.intern(
        ObjectKey(
          kind: scope.kind, namespace: scope.namespace, name: "spare-\(number)", origin: origin))
    }
  }

  private mutating func addKeys(of object: NamedObject, in plan: Plan) {
    let writes = plan.steps.compactMap(\.request).filter {
      $0.object == object && $0.action != .get
    }
    let writers = Set(writes.map(\.group)).ordered()
    let keys = writers.prefix(plan.federation?.conflicts == nil ? 1 : .max).map { writer in
      // The prefix keeps it apart from the objects of loads and services.
      catalogue.intern(
        ObjectKey(
          kind: object.kind, namespace: LoadPlan.defaultNamespace, name: "named/\(object.name)",
          origin: ClusterID(writer)))
    }
    named.append((object, keys))
  }

  /// Returns the first key of an object that steps name; nil if none does.
  public func namedKey(_ object: NamedObject) -> KeyID? {
    named.first { $0.object == object }?.keys.first
  }

  /// Returns the named object that has `key`; nil for other keys.
  public func namedObject(of key: KeyID) -> NamedObject? {
    namedIndex(of: key).map { named[$0].object }
  }

  private func namedIndex(of key: KeyID) -> Int? { named.firstIndex { $0.keys.contains(key) } }

  /// The keys of all named objects, ascending.
  public var namedKeys: [KeyID] { named.flatMap(\.keys) }

  /// Returns the scopes that `loads` use, ordered by kind and then by namespace.
  private static func kindsAndNamespaces(of loads: [LoadPlan]) -> [KindAndNamespace] {
    let used = Set(loads.map { KindAndNamespace(of: $0) })
    return ResourceKind.allCases.flatMap { kind in
      used.filter { $0.kind == kind }.ordered { $0.namespace < $1.namespace }
    }
  }

  /// Returns the block that `load` writes and reads.
  public func block(of load: LoadPlan) -> Block {
    blocks.first { $0.scope == KindAndNamespace(of: load) }?.block
      ?? Block(first: 0, keysPerRegion: 1)
  }

  /// Returns the key with the number `index` among those that `region` has in `block`.
  public func key(_ index: Int, block: Block, region: Int) -> KeyID {
    let offset = (positions[region] ?? 0) * block.keysPerRegion + index % block.keysPerRegion
    return KeyID(UInt32(block.first + offset))
  }

  /// Returns the keys of the region that `key` belongs to, or of `allRegions`, in `block`. With a
  /// `span`, it returns at most that many of them, starting at `key`.
  public func range(from key: KeyID, span: Int?, of block: Block, allRegions: Bool) -> KeyRange {
    let blockSize = block.keysPerRegion * max(1, positions.count { $0 != nil })
    let size = allRegions ? blockSize : block.keysPerRegion
    let lower = block.first + (Int(key.index) - block.first) / size * size
    let upper = min(lower + size, block.first + blockSize)
    guard let span else { return KeyRange(KeyID(UInt32(lower)), to: KeyID(UInt32(upper))) }
    return KeyRange(key, to: KeyID(UInt32(min(Int(key.index) + span, upper))))
  }

  /// Returns the region whose clients write `key`; nil for a key that belongs to no load.
  public func writerRegion(of key: KeyID) -> Int? {
    guard Int(key.index) < writers.count, writers[Int(key.index)] != .max else { return nil }
    return Int(writers[Int(key.index)])
  }

  /// Returns the block and region of `key`, and its number among that region's keys in the block.
  /// Returns nil for a key that belongs to no load.
  public func location(of key: KeyID) -> (block: Block, region: Int, number: Int)? {
    guard let region = writerRegion(of: key),
      let block = blocks.last(where: { $0.block.first <= Int(key.index) })?.block
    else { return nil }
    return (block, region, (Int(key.index) - block.first) % block.keysPerRegion)
  }

  /// The keys of all loads, ascending.
  public var loadKeys: some Sequence<KeyID> {
    writers.indices.lazy.filter { writers[$0] != .max }.map { KeyID(UInt32($0)) }
  }

  /// Returns the index of `key` among all keys of its region. When all clusters write the same
  /// objects, keys with the same index are the clusters' versions of one object.
  public func sharedObjectNumber(of key: KeyID) -> Int? {
    guard let (own, _, number) = location(of: key) else {
      return namedIndex(of: key).map { objectsPerRegion + $0 }
    }
    return blocks.prefix { $0.block != own }.reduce(number) { $0 + $1.block.keysPerRegion }
  }

  /// Returns the keys of all regions that have the same `sharedObjectNumber` as `key`.
  public func keysOfSameObject(as key: KeyID) -> [KeyID] {
    guard let (block, _, number) = location(of: key) else {
      return namedIndex(of: key).map { named[$0].keys } ?? [key]
    }
    return positions.indices.filter { positions[$0] != nil }
      .map { self.key(number, block: block, region: $0) }
  }

  /// Returns the key among `keysOfSameObject(as: key)` that `cluster` owns, or `key` if it owns
  /// none.
  public func key(_ key: KeyID, writtenIn cluster: ClusterID) -> KeyID {
    if catalogue.owner(of: key) == cluster { return key }
    return keysOfSameObject(as: key).first { catalogue.owner(of: $0) == cluster } ?? key
  }

  /// The number of objects that each region with clients has.
  public var objectsPerRegion: Int { blocks.reduce(0) { $0 + $1.block.keysPerRegion } }

  /// Returns the name that reports use for `key`: its region and its number there, from 1.
  public func name(of key: KeyID, in plan: Plan) -> String {
    guard let region = writerRegion(of: key), let number = sharedObjectNumber(of: key) else {
      return namedObject(of: key)?.text ?? "\(key.index)"
    }
    return "\(plan.regions[region].name)/\(number + 1)"
  }

  /// Returns the key with the given `name`, whose region may omit the provider.
  public func key(named name: String, in plan: Plan) -> KeyID? {
    if let key = NamedObject(name).flatMap(namedKey) { return key }
    let parts = name.split(separator: "/")
    guard parts.count == 2, let number = Int(parts[1]), number > 0,
      let region = plan.regions.firstIndex(where: {
        $0.name == parts[0] || $0.name.hasSuffix(":" + parts[0])
      })
    else { return nil }
    return loadKeys.filter { writerRegion(of: $0) == region }.dropFirst(number - 1).first
  }
}
