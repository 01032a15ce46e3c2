import FedsimControllers
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The timeline of the one object that a run traces.
extension FederationState {
  /// The object whose timeline the run records; nil if there is none.
  var tracedObject: KeyID? { replication.tracedKeys.first }
  /// The service whose pods the traced object runs; nil unless a workload is traced.
  var tracedService: ServiceID? { tracedObject.flatMap { pods.services[$0] } }

  /// Returns the object that stands for `service` in a timeline: its workload, or else its
  /// endpoints in an exporting cluster, preferably the first that a fault affects.
  public func objectToTrace(for service: ServiceID, _ engine: Engine) -> KeyID? {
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

  /// Returns the service whose first EndpointSlice in some cluster is `key`; nil for other keys.
  public func service(ofSlice key: KeyID, _ engine: Engine) -> ServiceID? {
    guard engine.keys.writerRegion(of: key) == nil, let owner = engine.keys.catalogue.owner(of: key)
    else { return nil }
    return ready.indices.first { directory.endpoints(of: $0, in: owner) == key }
  }

  /// Returns the message that `event` will deliver, with the regions of both agents; nil if it is
  /// another kind of event.
  package func message(deliveredBy event: FederationEvent) -> (AgentMessage, from: Int, to: Int)? {
    guard case .messageArrived(let slot) = event, let packet = transport.packets[slot] else {
      return nil
    }
    return (packet.message, transport.region(of: packet.from), transport.region(of: packet.to))
  }

  /// Starts the timeline of the traced object with the pods or endpoints that it has at first.
  public func traceInitialPods(_ engine: Engine) {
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
  func traceWorkload(_ event: ObjectEvent, in cluster: ClusterID, _ engine: Engine) {
    if tracedService != nil { engine.trace(event, in: cluster) }
  }

  /// Adds `event` to the timeline for each cluster in `region` that may have the traced object.
  public func trace(_ event: ObjectEvent, inRegion region: Int, _ engine: Engine) {
    guard tracedObject != nil else { return }
    for cluster in engine.groups.indices
    where engine.region(of: cluster) == region
      && tracedService.map({ pods.wanted[$0][cluster] }) != 0
    {
      engine.trace(event, in: cluster)
    }
  }

  /// Adds an operator's action on `hub` to the timeline, if that hub owns the traced object.
  func traceOperatorAction(_ event: ObjectEvent, _ hub: ClusterID, _ engine: Engine) {
    guard let key = tracedObject, engine.keys.catalogue.owner(of: key) == hub else { return }
    engine.trace(event, in: hub)
  }

  /// Reports what the agent of `cluster` has found out about another cluster.
  @inline(never) func trace(_ effect: AgentEffect, in cluster: ClusterID, _ engine: Engine) {
    switch effect {
    case .observe(let observation, let origin):
      engine.trace(.watch(observation, of: origin, in: cluster))
    case .judged(let other, let verdict) where verdict != .unknown:
      engine.trace(.judged(other, isHealthy: verdict == .good, by: cluster))
    case .evicted(let member): engine.trace(.evicted(member))
    case .stopped(true): engine.trace(.fenced(cluster))
    default: break
    }
  }

  /// Adds the `fate` of `packet` to the timeline if it carries a version of the traced object.
  @inline(never) func trace(
    _ packet: FederationTransport.Envelope, _ fate: FederationTransport.Departure, _ engine: Engine
  ) {
    let (cluster, peer, departure) = (packet.from, packet.to, packet.heldSince ?? engine.now)
    guard tracedObject != nil else { return }
    func add(_ key: KeyID, _ value: Value?, _ carrier: ObjectEvent.Carrier) {
      let (role, object) = engine.keys.catalogue.meaning(of: key)
      guard replication.tracedKeys.contains(object), role == .object || role == .work(peer) else {
        return
      }
      let identity = value.flatMap { version(of: object, in: $0) }
      let event: ObjectEvent =
        switch fate {
        case .held: .held(identity: identity, to: peer)
        case .lost: .sent(identity: identity, carrier, to: peer, at: departure, arrival: nil)
        case .arrives(let time):
          .sent(identity: identity, carrier, to: peer, at: departure, arrival: time)
        }
      engine.trace(event, in: cluster)
    }
    func add(_ write: RemoteWrite, _ carrier: ObjectEvent.Carrier) {
      if case .copy(let key, let value) = write.content { add(key, value, carrier) }
      if case .tombstone(let key) = write.content { add(key, nil, carrier) }
    }
    switch packet.message {
    case .stream(.events(_, let frame)):
      for event in frame.events { add(event.key, event.value, .watch) }
    case .stream(.page(_, let page)):
      for entry in page.entries { add(entry.key, entry.value, .list) }
    case .write(let write): add(write, setup.strategy.carrier == .gossip ? .gossip : .push)
    case .rumours(let writes): for write in writes { add(write, .gossip) }
    default: break
    }
  }

  /// Returns the identity of the version of `object` that `value` is a copy of; nil for a removal.
  private func version(of object: KeyID, in value: Value) -> UInt64? {
    value.liveIdentity.map { pods.services[object] == nil ? $0 : value.template.identity }
  }

  /// Adds `change` to the timeline if it concerns the traced object. `ReplicationMonitor` reports
  /// the copies.
  func trace(_ change: AppliedChange, _ engine: Engine) {
    let (catalogue, cluster) = (engine.keys.catalogue, change.cluster)
    let (role, object) = catalogue.meaning(of: change.key)
    guard replication.tracedKeys.contains(object) else { return }
    let isDelete = if case .delete = change.mutation { true } else { false }
    let event: ObjectEvent
    switch role {
    case .object where catalogue.owner(of: object) == cluster:
      let endpoints = service(ofSlice: object, engine).flatMap {
        directory.readyEndpoints(of: $0, in: cluster, seenBy: engine.members[change.member].store)
      }
      event = .written(
        ObjectEvent.Write(
          identity: version(of: object, in: change.value),
          isDeletion: isDelete || shared?.isDeletion(change.value.identity) == true,
          bytes: Int(change.value.sizeInBytes), endpoints: endpoints,
          proposedAt: change.proposalTime(engine)))
    case .binding where !isDelete:
      event = FederationAgent.isScheduled(change.mutation) ? .scheduled : .bound
    case .work(let member):
      event =
        version(of: object, in: change.value).map { .ordered(member, identity: $0) }
        ?? .withdrawn(member)
    case .report(let member) where !isDelete:
      let key = catalogue.key(.work(member), of: object)
      guard let work = transport.store(of: cluster, engine).record(of: key) else { return }
      event = work.value.isRemoval ? .removed(member) : .reported(member)
    case .deletion where !isDelete: event = .terminating
    default: return
    }
    engine.trace(event, in: cluster)
  }
}
