import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine

// The timeline of the one object that a run traces.
extension FederationState {
  /// The object whose timeline the run records; nil if there is none.
  var tracedObject: KeyID? { replication.tracedKeys.first }
  /// The service whose pods the traced object runs; nil unless a workload is traced.
  var tracedService: ServiceID? { tracedObject.flatMap { pods.services[$0] } }

  /// Returns the object that stands for `service` in a timeline: its workload, or else its
  /// endpoints in an exporting cluster, preferably the first that a fault affects.
  func objectToTrace(for service: ServiceID, _ engine: Engine) -> KeyID? {
    if plan.services[service].replicas != nil { return pods.objects[service] }
    let exporters = plan.services[service].backends.map { ClusterID($0.group) }
    let affected: [ClusterID] = engine.plan.faults.compactMap { fault in
      switch fault.kind {
      case .endpoints(service.number, let group, _): ClusterID(group)
      case .regionLoss(let region): exporters.first { engine.region(of: $0) == region }
      case .crash, .partition, .linkDelay, .linkLoss, .memberLoss, .pause, .slowDisk,
        .transferLeader, .endpoints, .overreach, .kubernetes:
        nil
      }
    }
    return (affected + exporters).first.flatMap { directory.endpoints(of: service, in: $0) }
  }

  /// Starts the timeline of the object in `keys` with the pods or endpoints that it has at first.
  mutating func startTracing(_ keys: [KeyID], _ engine: Engine) {
    replication.tracedKeys = keys
    if let wanted = tracedService.map({ pods.wanted[$0] }) {
      for cluster in wanted.indices where wanted[cluster] > 0 {
        engine.trace(.running(pods: wanted[cluster]), in: cluster)
      }
    } else if let key = tracedObject, let object = engine.keys.catalogue.object(key),
      object.kind == .endpointSlice,
      let record = transport.store(of: object.origin, engine).record(of: key)
    {
      engine.trace(.running(pods: Int(record.value.objectVersion.detail)), in: object.origin)
    }
  }

  /// Adds `event` to the timeline if the traced object is a workload.
  func traceWorkload(_ event: ObjectStory.Event, in cluster: ClusterID, _ engine: Engine) {
    if tracedService != nil { engine.trace(event, in: cluster) }
  }

  /// Adds `event` to the timeline for each cluster in `region` that may have the traced object.
  func trace(_ event: ObjectStory.Event, inRegion region: Int, _ engine: Engine) {
    guard tracedObject != nil else { return }
    for cluster in engine.groups.indices
    where engine.region(of: cluster) == region
      && tracedService.map({ pods.wanted[$0][cluster] }) != 0
    {
      engine.trace(event, in: cluster)
    }
  }

  /// Adds an operator's action on `hub` to the timeline, if that hub owns the traced object.
  func traceOperatorAction(_ event: ObjectStory.Event, _ hub: ClusterID, _ engine: Engine) {
    guard let key = tracedObject, engine.keys.catalogue.owner(of: key) == hub else { return }
    engine.trace(event, in: hub)
  }

  /// Adds `change` to the timeline if it concerns the traced object. `StoryTeller` numbers the
  /// versions, and `ReplicationMonitor` reports the copies.
  func trace(_ change: AppliedChange, _ engine: Engine) {
    let (catalogue, cluster) = (engine.keys.catalogue, change.cluster)
    let (role, object) = catalogue.meaning(of: change.key)
    guard replication.tracedKeys.contains(object) else { return }
    let isDelete = if case .delete = change.mutation { true } else { false }
    let event: ObjectStory.Event
    switch role {
    case .object where catalogue.owner(of: object) == cluster:
      if isDelete || shared?.isDeletion(change.value.identity) == true {
        event = .deleted(version: 0)
      } else if catalogue.object(object)?.kind == .endpointSlice {
        event = .running(pods: Int(change.value.objectVersion.detail))
      } else {
        event = .written(version: 0, bytes: Int(change.value.sizeInBytes))
      }
    case .binding where !isDelete:
      event = FederationAgent.isScheduled(change.mutation) ? .scheduled : .bound
    case .work(let member):
      let name = engine.name(of: member)
      event = change.identity == nil ? .withdrawn(cluster: name) : .ordered(cluster: name)
    case .report(let member) where !isDelete:
      let key = catalogue.key(.work(member), of: object)
      guard let work = transport.store(of: cluster, engine).record(of: key) else { return }
      let name = engine.name(of: member)
      event = work.value.isRemoval ? .removed(cluster: name) : .reported(cluster: name)
    case .deletion where !isDelete: event = .terminating
    default: return
    }
    engine.trace(event, in: cluster)
  }
}
