import Federation
import KeyValue
import Plans

/// The numbering of keys. Each resource kind in each namespace has one key range, a block, which is
/// divided evenly among the regions with clients.
struct KeySpace: Sendable {
  /// In order.
  private var blocks: [(shelf: Shelf, block: Block)] = []
  private(set) var catalogue: ObjectCatalogue
  /// Region whose clients write a key; `UInt16.max` for bookkeeping. Indexed by key.
  private var owners: ContiguousArray<UInt16> = []
  /// The position of each region's key range in a block; nil without clients.
  private var stretches: [Int?]
  /// Objects that exist when the run begins, with their sizes.
  private(set) var existing: [(key: KeyID, sizeInBytes: UInt32)] = []

  /// The resource kind and namespace whose objects share a block.
  struct Shelf: Hashable, Sendable {
    var kind: ResourceKind
    var namespace: String

    init(of load: LoadPlan) { (kind, namespace) = (load.resource, load.namespace) }
  }

  struct Block: Sendable {
    var first: Int
    /// Keys of one region.
    var perRegion: Int
  }

  /// `home` is the cluster that owns the objects of each region's clients. `standbyRegions` get
  /// keys even without clients, because clients from elsewhere may fail over to them.
  init(loads: [LoadPlan], home: [ClusterID], clusterCount: Int, standbyRegions: [Int] = []) {
    catalogue = ObjectCatalogue(clusterCount: clusterCount)
    // Who asks for services needs no objects.
    let loads = loads.filter { load in !load.mix.allSatisfy(\.operation.namesService) }
    stretches = Array(repeating: nil, count: home.count)
    let populated = Set(loads.map(\.region) + standbyRegions).sorted()
    for (place, region) in populated.enumerated() { stretches[region] = place }
    for shelf in Self.shelves(of: loads) {
      let users = loads.filter { Shelf(of: $0) == shelf }
      let perRegion = users.map(\.keyCount).max() ?? 0
      guard perRegion > 0 else { continue }
      let first = catalogue.keyCount
      blocks.append((shelf, Block(first: first, perRegion: perRegion)))
      let founders = users.filter(\.keysExist)
      let existingCount = founders.map(\.keyCount).max() ?? 0
      let size = UInt32(clamping: founders.map(\.valueSize).max() ?? 0)
      for region in populated {
        for n in 0..<perRegion {
          let key = catalogue.intern(
            ObjectKey(
              kind: shelf.kind, namespace: shelf.namespace,
              name: "object-\(region)-\(n)",
              origin: home[region]))
          if n < existingCount { existing.append((key, size)) }
        }
      }
      owners.append(
        contentsOf: repeatElement(.max, count: first - owners.count))
      for region in populated {
        owners.append(contentsOf: repeatElement(UInt16(region), count: perRegion))
      }
    }
  }

  /// The position of the key range of `region` in a block.
  private func stretch(of region: Int) -> Int { stretches[region] ?? 0 }

  /// Kind by kind, and of each the namespaces by name.
  private static func shelves(of loads: [LoadPlan]) -> [Shelf] {
    let namespaces = Set(loads.map(\.namespace)).sorted()
    let used = Set(loads.map { Shelf(of: $0) })
    return ResourceKind.allCases.flatMap { kind in
      namespaces.compactMap { namespace in
        used.first { $0.kind == kind && $0.namespace == namespace }
      }
    }
  }

  /// The keys that a load writes and reads.
  func block(of load: LoadPlan) -> Block {
    let shelf = Shelf(of: load)
    return blocks.first { $0.shelf == shelf }?.block ?? Block(first: 0, perRegion: 1)
  }

  /// The key numbered `index` of `block` that belongs to the clients of `region`.
  func key(_ index: Int, block: Block, region: Int) -> KeyID {
    KeyID(
      UInt32(block.first + stretch(of: region) * block.perRegion + index % block.perRegion))
  }

  /// `span` keys from `key` on, at most to the end of its region's key range, or of everybody's;
  /// all of that range when `span` is nil.
  func range(from key: KeyID, span: Int?, of block: Block, isEverybodys: Bool) -> KeyRange {
    let regions = max(1, stretches.count { $0 != nil })
    let position = Int(key.index) - block.first
    let stretch = isEverybodys ? block.perRegion * regions : block.perRegion
    let lower = block.first + position / stretch * stretch
    let upper = min(lower + stretch, block.first + block.perRegion * regions)
    guard let span else { return KeyRange(KeyID(UInt32(lower)), to: KeyID(UInt32(upper))) }
    let end = min(Int(key.index) + span, upper)
    return KeyRange(key, to: KeyID(UInt32(end)))
  }

  /// The region whose clients write `key`; nil for the federation's own keys.
  func owner(of key: KeyID) -> Int? {
    guard Int(key.index) < owners.count, owners[Int(key.index)] != .max else { return nil }
    return Int(owners[Int(key.index)])
  }

  /// The position of a key: the first key of its block, and the region whose clients write it.
  struct Place: Hashable, Sendable {
    var block: Int
    var region: Int
  }

  func place(of key: KeyID) -> Place? {
    guard let region = owner(of: key) else { return nil }
    let block = blocks.last { $0.block.first <= Int(key.index) }?.block
    return block.map { Place(block: $0.first, region: region) }
  }

  /// Every object of the loads with the clusters that may have copies.
  var sharedObjects: [(key: KeyID, clusters: [ClusterID])] {
    owners.indices.filter { owners[$0] != .max }.map { place in
      let key = KeyID(UInt32(place))
      let clusters = (0..<catalogue.clusterCount).map { ClusterID($0) }
      return (key, clusters.filter { catalogue.isShared(key, with: $0) })
    }
  }

  /// The place of `key` among the objects of its region: where all clusters write the same objects,
  /// equal places are one object, and each key holds what its own cluster wrote.
  func sharedNumber(of key: KeyID) -> Int? {
    guard let region = owner(of: key), let stretch = stretches[region] else { return nil }
    var number = 0
    for (_, block) in blocks {
      let place = Int(key.index) - block.first - stretch * block.perRegion
      if 0..<block.perRegion ~= place { return number + place }
      number += block.perRegion
    }
    return nil
  }

  /// The keys that are one object with `key` where all clusters write the same objects, by region.
  func sharing(_ key: KeyID) -> [KeyID] {
    guard let region = owner(of: key), let stretch = stretches[region] else { return [key] }
    for (_, block) in blocks {
      let place = Int(key.index) - block.first - stretch * block.perRegion
      guard 0..<block.perRegion ~= place else { continue }
      return stretches.compactMap(\.self).map {
        KeyID(UInt32(block.first + $0 * block.perRegion + place))
      }
    }
    return [key]
  }

  /// Returns the key under which `cluster` writes the object of `key`, where all clusters write the
  /// same objects.
  func key(_ key: KeyID, writtenIn cluster: ClusterID) -> KeyID {
    if catalogue.owner(of: key) == cluster { return key }
    return sharing(key).first { catalogue.owner(of: $0) == cluster } ?? key
  }

  /// The first object that clients have.
  var firstObject: KeyID? { owners.firstIndex { $0 != .max }.map { KeyID(UInt32($0)) } }

  /// The region of its clients and its number there, from 1.
  func name(of key: KeyID, in plan: Plan) -> String {
    guard let region = owner(of: key) else { return "\(key.index)" }
    let number = owners[...Int(key.index)].count { $0 == UInt16(region) }
    return "\(plan.regions[region].name)/\(number)"
  }

  /// The largest number of objects that the clients of one region have.
  var mostOfARegion: Int {
    stretches.indices.map { region in owners.count { $0 == UInt16(region) } }.max() ?? 0
  }

  /// The object with that name, whose region may go by its short name.
  func key(named name: String, in plan: Plan) -> KeyID? {
    let parts = name.split(separator: "/")
    guard parts.count == 2, let number = Int(parts[1]), number > 0,
      let region = plan.regions.firstIndex(where: {
        $0.name == parts[0] || $0.name.hasSuffix(":" + parts[0])
      }),
      let place = owners.indices.lazy.filter({ owners[$0] == UInt16(region) })
        .dropFirst(number - 1).first
    else { return nil }
    return KeyID(UInt32(place))
  }

  /// Gives out numbers for objects beside those of the loads.
  mutating func extend(_ change: (inout ObjectCatalogue) -> Void) { change(&catalogue) }
}
