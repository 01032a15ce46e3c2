import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Clients that look up or call services.
///
/// Every call takes one path (`+Path`): the client, a global balancer, a site's entry, a pod and
/// the pod's dependencies. In a federation a call is an `Operation`, because it may begin with a
/// request to a cluster (`+Lookups`). The users of Kubernetes clusters need none (`+Users`).
/// `LoadBalancers`, `ConnectionPools` and `ServiceMesh` decide where a call goes, and
/// `ServiceStates` and `Admission` decide whether it is answered.
struct ServiceClients: ClientKind {
  enum Event: EventPayload {
    /// A user of a service in Kubernetes clusters is due to start a call.
    case arrival(LoadIndex)
    /// The attempt in this slot has reached its next stage.
    case hop(UInt32)
    /// The client's timeout for this attempt of an operation has expired.
    case attemptTimeout(OperationID, attempt: UInt8)
    /// A proxy has waited in vain for a site.
    case proxyTimeout(chooser: Int32, service: Int32, site: Int32)
    /// The health check with this index is due to act.
    case check(Int)
    /// What follows from the pods and the network is brought up to date.
    case refresh
    /// A fault has begun or ended at this very moment, which decides what the replicas have got.
    case replicasAffected
    case lookup(LookupRouter.Event)

    var digestCode: UInt8 { 30 }
  }

  static let operations: [LoadPlan.Operation] = [.resolve, .call]
  /// The number of ended calls that are passed to the observers together.
  private static let batchSize: Int = 256
  /// The interval at which changes of the pods and the network take effect on probes and leaders.
  private static let refreshInterval: SimDuration = .milliseconds(100)

  let services: [ServicePlan]
  let network: CallNetwork
  var resolvers: IndexedTable<LoadIndex, ServiceResolver> = IndexedTable()
  /// The lookups and calls in flight that are operations. Never iterated.
  var calls: [OperationID: Call] = [:]
  /// The router of lookups; nil unless the federation forwards them.
  var router: LookupRouter?
  var attempts: Slab<CallAttempt> = Slab()
  /// For each slot of `attempts`, the servers that wait for a dependency, outermost first.
  var callers: [[CallAttempt.Server]] = []
  /// For each slot, the hops through discovery that have not ended, outermost first.
  var hops: [[MeshHop]] = []
  /// The random choices of load balancers and of kube-proxy.
  var draws: Draws

  var states: ServiceStates
  var balancers: LoadBalancers
  var mesh: ServiceMesh
  var connections: ConnectionPools = ConnectionPools()
  var capacity: ServiceCapacity
  var legs: CallLegs
  /// What rejects the calls above a `podRate`; nil if no service has one.
  var admission: Admission?
  private var endedCalls: [CallRecord] = []
  /// The last second in which a failed call of each load was examined. Never iterated.
  var examinedSeconds: [LoadIndex: Int64] = [:]

  init(_ context: inout ClientContext) {
    Self.addLightClusters(&context)
    context.endpoints.addManagedInstances(context.engine.plan)
    services = context.engine.plan.services
    network = CallNetwork(&context)
    draws = Draws(seed: context.engine.seed, .operations, randomStreamKey("routes"))
    states = ServiceStates(network, context)
    capacity = ServiceCapacity(services, network)
    legs = CallLegs(context.engine.plan, network)
    admission = Admission(context.engine.plan)
    mesh = ServiceMesh(network, context)
    for load in context.loads { resolvers.append(ServiceResolver(load, context.engine)) }
    if context.looksUpEndpoints, let system = context.engine.plan.federation?.system,
      system.forwardsLookups
    {
      router = LookupRouter(system.lookupRouting, resolvers, &context)
    }
    balancers = LoadBalancers(resolvers, states, &context)
    let balanced = context.loads.indices.first { !balancers.global[$0].isEmpty }
    guard let load = balanced ?? admission.map({ _ in LoadIndex(0) }) else { return }
    update(&context)
    updateDemand(haveChanged: true, &context)
    var phase = Draws(seed: context.engine.seed, .tickPhase, randomStreamKey("services"))
    context.schedule(
      Event.refresh, for: load, at: context.now + phase.duration(below: Self.refreshInterval))
  }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    switch event {
    case .arrival(let load): beginUserCall(of: load, &context)
    case .hop(let slot): advance(slot, &context)
    case .attemptTimeout(let id, let attempt):
      if calls[id]?.attempt == attempt { retryOrFail(id, &context) }
    case .proxyTimeout(let chooser, let service, let site):
      mesh.choosers[Int(chooser)].recordFailure(of: Int(service), at: Int(site), context.now)
    case .check(let index): balancers.runCheck(index, .wake, states, &context)
    case .refresh: refresh(&context)
    case .replicasAffected:
      Self.updateLightClusters(&context)
      states.updateDatabases(runsTimers: false, &context)
    case .lookup(let event):
      router?.handle(event, &context)
      takeRoutedLookups(&context)
    }
  }

  var followsEveryStep: Bool { router != nil }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    router?.handle(change, &context)
    switch change {
    case .faultChanged, .regionChanged:
      context.endpoints.hasChanged = true
      guard context.engine.plan.hasDatabase else { break }
      context.schedule(Event.replicasAffected, for: LoadIndex(0), at: context.now)
    case .kubernetesFault(_, let fault, _, let begins):
      guard case .zone(let region, let zone) = fault.target else { break }
      context.endpoints.setZone(zone, of: region, isLost: begins)
    case .runEnded:
      for service in context.engine.plan.calledServices.ordered() {
        states.databases[service]?.finish(&context.engine)
      }
      recordOpenUserCalls(&context)
      legs.finish(context.engine)
      for load in context.loads.indices {
        for id in context.loads[load].deadlines.all where context.operations.contains(id) {
          recordOpenCall(id, &context)
        }
      }
      context.emit(.callsEnded(endedCalls))
    default: break
    }
  }

  private mutating func refresh(_ context: inout ClientContext) {
    context.schedule(Event.refresh, for: LoadIndex(0), at: context.now + Self.refreshInterval)
    Self.updateLightClusters(&context)
    let haveChanged = context.endpoints.hasChanged || states.hasExpiredTimer(at: context.now)
    if haveChanged { update(&context) }
    balancers.recordFailingSites(states, context)
    updateDemand(haveChanged: haveChanged, &context)
  }

  private mutating func updateDemand(haveChanged: Bool, _ context: inout ClientContext) {
    guard let isDue = admission?.isUpdateDue(context), isDue || haveChanged else { return }
    let routing = CallRouting(
      resolvers: resolvers, states: states, balancers: balancers, mesh: mesh,
      connections: connections)
    admission?.update(routing, &context)
  }

  /// Follows a change of the pods or the network in Kubernetes clusters.
  private mutating func update(_ context: inout ClientContext) {
    context.endpoints.hasChanged = false
    guard !context.looksUpEndpoints else { return }
    states.update(&context)
    capacity.countRunningPods(context.endpoints)
    context.emit(.capacityChanged(capacity.sample(balancers, resolvers, context)))
  }

  /// Keeps a call that has ended for the observers.
  mutating func record(_ call: CallRecord, _ context: inout ClientContext) {
    endedCalls.append(call)
    guard endedCalls.count >= Self.batchSize else { return }
    context.emit(.callsEnded(endedCalls))
    endedCalls = []
    endedCalls.reserveCapacity(Self.batchSize)
  }
}
