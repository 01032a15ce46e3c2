import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

extension ClientContext {
  /// Fills the stores with the objects that exist when the run begins. Members that join later get
  /// them with a snapshot.
  mutating func fillStores() {
    let objects = engine.keys.existing.map { key, size in
      (key, Value(identity: mixed(engine.seed ^ UInt64(key.index)) | 1, sizeInBytes: size))
    }
    let full = federation?.transport.fullClusters ?? []
    guard !objects.isEmpty || !full.isEmpty || engine.plan.federation?.services.isEmpty == false
    else { return }
    var contents =
      federation?.initialContents(objects, engine) ?? initialWritesWithoutFederation(objects)
    for cluster in full { initialWrites[cluster] = contents[cluster] }
    for cluster in engine.groups.indices where !full.contains(cluster) {
      let group = engine.groups[cluster]
      var store = Store(options: engine.members[group.firstMember].store.options)
      _ = store.apply(contents[cluster])
      contents[cluster] = []
      let settled = store.withoutHistory()
      for member in group.members where !group.joinsLater(member) {
        engine.withMember(member) { $0.begin(with: settled) }
      }
    }
  }

  /// Returns the writes that give each cluster the `objects` that its clients expect. Without a
  /// federation, nothing copies them anywhere else.
  private func initialWritesWithoutFederation(
    _ objects: [(KeyID, Value)]
  ) -> IndexedTable<ClusterID, [Mutation]> {
    var contents = IndexedTable<ClusterID, [Mutation]>(repeating: [], count: engine.groups.count)
    var sizes: [(key: ClusterID, value: Int)] = []
    for (key, value) in objects {
      guard let (block, region, number) = engine.keys.location(of: key) else { continue }
      if number == 0 { sizes = valueSizes(of: block, writtenIn: region) }
      for (cluster, size) in sizes {
        let value = Value(identity: value.identity, sizeInBytes: UInt32(clamping: size))
        contents[cluster].append(.put(key, value))
      }
    }
    return contents
  }

  /// Returns the clusters whose loads expect the objects that `region` has in `block`, and the size
  /// of those objects there in bytes.
  private func valueSizes(
    of block: KeySpace.Block, writtenIn region: Int
  ) -> [(key: ClusterID, value: Int)] {
    let users = loads.filter { load in
      let isUsed =
        load.plan.ownership == .any || (load.plan.ownership == .own) == (load.plan.region == region)
      return load.plan.keysExist && load.keyBlock == block && (isUsed || engine.groups.count == 1)
    }
    return Dictionary(users.map { ($0.cluster, $0.plan.valueSize) }, uniquingKeysWith: max)
      .ordered { $0.key < $1.key }
  }
}
