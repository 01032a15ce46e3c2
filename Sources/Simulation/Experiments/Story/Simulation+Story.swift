import Federation
import KeyValue
import Plans
import Results
import SimKernel

extension Simulation {
  /// Returns the object to follow for the service called `name`: the one by which a hub has it run,
  /// or else the endpoints of a cluster that exports it, the first that a fault affects if there is
  /// one.
  fileprivate mutating func endpoints(of name: String) -> KeyID? {
    guard let number = engine.plan.federation?.services.firstIndex(where: { $0.name == name })
    else {
      return nil
    }
    let service = ServiceID(number)
    if engine.plan.federation?.services[service].replicas != nil {
      return federation?.pods(of: service, &engine)
    }
    let exporters = engine.plan.federation?.services[service].backends.map(\.group) ?? []
    var struck: Int?
    for fault in engine.plan.faults where struck == nil {
      struck = exporter(of: service, struckBy: fault.kind, among: exporters)
    }
    return (struck ?? exporters.first).flatMap {
      federation?.directory.endpoints(of: service, in: ClusterID($0))
    }
  }

  private mutating func exporter(
    of service: ServiceID, struckBy fault: ScenarioFault.Kind, among exporters: [Int]
  ) -> Int? {
    switch fault {
    case .endpoints(service.number, let group, _): group
    case .regionLoss(let region): exporters.first { engine.groupRegion(ClusterID($0)) == region }
    default: nil
    }
  }

  /// The service whose endpoints `key` holds, and where they are.
  fileprivate mutating func exporter(of key: KeyID) -> String? {
    guard let object = engine.keys.catalogue.object(key), object.kind == .endpointSlice else {
      return nil
    }
    return
      "\(object.namespace)/\(object.name) in \(engine.groups[object.origin].plan.name)"
  }

  /// Endpoints that are there from the start.
  fileprivate mutating func tellOfEndpoints(_ key: KeyID) {
    guard let owner = engine.keys.catalogue.owner(of: key), exporter(of: key) != nil,
      let record = federation?.localStore(owner, &engine).record(of: key)
    else { return }
    let count = Int(record.value.objectVersion.detail)
    engine.story?.add(
      .running(pods: count), in: engine.groups[owner].plan.name, at: .zero)
  }
}

extension Experiment {
  /// The reason why an object cannot be followed.
  public enum StoryProblem: Error, Sendable {
    /// Objects are followed between the clusters of a federation.
    case noFederation
    /// No object has this name; there are so many of each region.
    case unknownObject(count: Int)
    case failed(ExperimentError)
  }

  /// Returns the story of the object called `name` under `seed`: region and number, such as
  /// us-east-1/17, or a service that a hub has run. Without a name it is the object that is read
  /// stalest, which takes two runs.
  public func story(
    of name: String?, seed: UInt64, control: RunControl = RunControl()
  ) throws(StoryProblem) -> ObjectStory {
    guard plan.federation != nil else { throw .noFederation }
    if let name {
      var world = try world(seed)
      guard let key = world.engine.keys.key(named: name, in: plan) ?? world.endpoints(of: name)
      else {
        throw .unknownObject(count: world.engine.keys.mostOfARegion)
      }
      return try follow(key, seed, control)
    }
    var search = try follow(nil, seed, control)
    let pods = plan.federation?.services.first.flatMap { search.endpoints(of: $0.name) }
    let moved = search.federation?.failover.firstMoved
    guard
      let key = search.engine.story?.stalest?.key ?? pods ?? moved ?? search.engine.keys.firstObject
    else {
      throw .unknownObject(count: 0)
    }
    return try follow(key, seed, control)
  }

  private func world(_ seed: UInt64) throws(StoryProblem) -> Simulation {
    do throws(ExperimentError) {
      return try Simulation(plan: plan, seed: seed)
    } catch {
      throw .failed(error)
    }
  }

  private func follow(
    _ key: KeyID, _ seed: UInt64, _ control: RunControl
  ) throws(StoryProblem) -> ObjectStory {
    var world = try follow(Optional(key), seed, control)
    return ObjectStory(
      object: world.federation?.pods.services[key].flatMap { plan.federation?.services[$0].name }
        ?? world.exporter(of: key) ?? world.engine.keys.name(of: key, in: plan),
      kind: world.engine.keys.catalogue.object(key).map { "\($0.kind)" } ?? "",
      entries: world.engine.story?.entries ?? [])
  }

  private func follow(
    _ key: KeyID?, _ seed: UInt64, _ control: RunControl
  ) throws(StoryProblem) -> Simulation {
    var world = try world(seed)
    let twins = key.flatMap {
      plan.federation?.conflicts == nil ? nil : world.engine.keys.sharing($0)
    }
    world.engine.story = StoryTeller(key, twins: twins ?? [])
    let wanted = world.federation?.podsWanted(for: key) ?? PlaceTable()
    for g in wanted.indices where wanted[g] > 0 {
      world.federation?.tellOfPods(.running(pods: wanted[g]), in: g, &world.engine)
    }
    if let key { world.tellOfEndpoints(key) }
    world.start()
    while let event = world.engine.agenda.next(by: world.engine.end), !control.isStopped {
      world.handle(event)
    }
    return world
  }
}

extension Mutation {
  /// Whether it has a work say that its object is to be removed.
  var isRemoval: Bool {
    if case .put(_, let value) = self { value.isRemoval } else { false }
  }
}

/// The context in which a mutation of a followed object, or about one, takes effect.
struct Telling {
  let catalogue: ObjectCatalogue
  /// Names of all clusters.
  let clusters: [String]
  let cluster: ClusterID
  /// The cluster's, with the mutation.
  let store: Store
  /// The number that a new version of the object would have.
  let version: Int

  func event(_ mutation: Mutation) -> ObjectStory.Event? {
    let (role, object) = catalogue.meaning(of: mutation.key)
    var isDelete = false
    if case .delete = mutation { isDelete = true }
    switch role {
    case .object:
      // Copies are reported when the ledger says which version they bring.
      guard catalogue.owner(of: mutation.key) == cluster else { return nil }
      if catalogue.object(mutation.key)?.kind == .endpointSlice, case .put(_, let value) = mutation
      {
        return .running(pods: Int(value.objectVersion.detail))
      }
      return isDelete
        ? .deleted(version: version)
        : .written(version: version, bytes: Int(mutation.valueSize))
    case .binding:
      return isDelete ? nil : FederationAgent.isScheduled(mutation) ? .scheduled : .bound
    case .work(let member):
      // Of a copy that is pushed, the order to remove it.
      let isGone = isDelete || mutation.isRemoval
      return isGone ? .withdrawn(cluster: name(member)) : .ordered(cluster: name(member))
    case .report(let member):
      let work = store.record(of: catalogue.key(.work(member), of: object))
      guard !isDelete, let work else { return nil }
      return work.value.isRemoval
        ? .removed(cluster: name(member)) : .reported(cluster: name(member))
    case .deletion: return isDelete ? nil : .terminating
    case .status, .stamp, .cluster, .lease, .policy: return nil
    }
  }

  private func name(_ cluster: ClusterID) -> String { clusters[cluster.number] }
}
