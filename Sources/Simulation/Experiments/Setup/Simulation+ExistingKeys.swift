import Federation
import KeyValue
import Plans
import RaftHost
import SimKernel

extension Simulation {
  /// Puts the objects that exist when the run begins, and the exports of services, into every store
  /// that has them, and with them what a federation at rest keeps about them. Members that join
  /// later get all of that by a snapshot.
  mutating func fillStores() {
    let objects = engine.keys.existing.map { key, size in
      (key, Value(identity: mixed(engine.seed ^ UInt64(key.index)) | 1, sizeInBytes: size))
    }
    guard !objects.isEmpty || federation?.ready.count ?? 0 > 0 else { return }
    var contents = PlaceTable<ClusterID, [Mutation]>(repeating: [], count: engine.groups.count)
    let revision = Revision(2)
    fill(&contents, with: objects + workloads(), at: revision)
    for g in contents.indices { runPods(of: contents[g], in: g) }
    fill(&contents, with: exports(), at: revision)
    for g in engine.groups.indices {
      if let plane = federation?.planes[g] {
        contents[g] += plane.settledCursors(at: revision, engine.keys.catalogue)
      }
      var store = Store(options: engine.members[engine.groups[g].firstMember].store.options)
      _ = store.apply(contents[g])
      contents[g] = []
      let settled = store.withoutHistory()
      for m in engine.groups[g].members where !engine.groups[g].joinsLater(m) {
        engine.members[m].begin(with: settled)
      }
    }
  }

  /// Puts each object into the stores that have it, by cluster.
  private mutating func fill(
    _ contents: inout PlaceTable<ClusterID, [Mutation]>, with objects: [(KeyID, Value)],
    at revision: Revision
  ) {
    var knowing: [KeySpace.Place: [(ClusterID, UInt32)]] = [:]
    for (key, value) in objects {
      let owner = engine.keys.catalogue.owner(of: key) ?? ClusterID(0)
      guard let plane = federation?.planes[owner] else {
        guard let place = engine.keys.place(of: key) else { continue }
        let groups = knowing[place] ?? groupsThatKnow(place)
        knowing[place] = groups
        for (g, size) in groups {
          contents[g].append(
            .put(key, Value(identity: value.identity, sizeInBytes: size)))
        }
        continue
      }
      for part in plane.settled(key, value, at: revision, engine.keys.catalogue) {
        contents[part.cluster] += part.contents
        if part.cluster != owner {
          engine.ledger?.place(key, at: ReplicaID(part.cluster), isThere: true)
        }
      }
    }
  }

  /// The groups whose clients count on the objects of `place` from the start, and how large those
  /// are there; without a federation nothing brings them anywhere else.
  private mutating func groupsThatKnow(_ place: KeySpace.Place) -> [(ClusterID, UInt32)] {
    var found: [ClusterID: UInt32] = [:]
    for load in clients.loads where load.plan.keysExist && load.keyBlock.first == place.block {
      let isOwn = load.plan.region == place.region
      let isAbout =
        switch load.plan.ownership {
        case .own: isOwn
        case .others: !isOwn
        case .any: true
        }
      guard isAbout || engine.groups.count == 1 else { continue }
      found[load.group] = max(found[load.group] ?? 0, UInt32(clamping: load.plan.valueSize))
    }
    return found.sorted { $0.key < $1.key }
  }

  /// Returns the workloads that a hub has its members run, as it wants them.
  private mutating func workloads() -> [(KeyID, Value)] {
    guard let state = federation, let hub = state.setup.authority else { return [] }
    let first = ObjectVersion(origin: hub, counter: 1)
    let size = ResourceKind.deployment.defaultPayloadBytes
    return engine.keys.catalogue.keys(ownedBy: hub).filter { state.pods.services[$0] != nil }
      .map { ($0, Value(first, sizeInBytes: size)) }
  }

  /// The pods that `mutations` have `cluster` run are ready.
  private mutating func runPods(of mutations: [Mutation], in cluster: ClusterID) {
    guard cluster != federation?.setup.authority else { return }
    for case .put(let key, let value) in mutations {
      guard let service = federation?.pods.services[key] else { continue }
      federation?.pods.wanted[service][cluster] = value.replicas
      federation?.pods.ready[service][cluster] = value.replicas
    }
  }

  /// Returns the records by which clusters export their services from the start.
  private mutating func exports() -> [(KeyID, Value)] {
    guard let state = federation else { return [] }
    var result: [(KeyID, Value)] = []
    for service in state.ready.indices {
      for cluster in engine.groups.indices
      where engine.plan.federation?.services[service].exportedAt[cluster.number] == nil {
        let mutations = state.directory.export(
          service, from: cluster, readyEndpoints: state.ready[service][cluster], counter: 1)
        for case .put(let key, let value) in mutations { result.append((key, value)) }
        federation?.discovery.versions[service][cluster] = 1
      }
    }
    return result
  }
}
