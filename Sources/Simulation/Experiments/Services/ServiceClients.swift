import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Clients that look up or call services.
///
/// Every call takes one path (`+Path`): the client, a global balancer, a site's entry, a pod and
/// the pod's dependencies. In a federation a call is an `Operation`, because it may begin with a
/// request to a cluster (`+Lookups`). The users of Kubernetes clusters need none (`+Users`).
struct ServiceClients: ClientKind {
  enum Event: EventPayload {
    /// A user of a service in Kubernetes clusters is due to start a call.
    case arrival(LoadIndex)
    /// The attempt in this slot has reached its next stage.
    case hop(UInt32)
    /// The timeout of a proxy or client for this attempt of an operation has expired.
    case attemptTimeout(OperationID, attempt: UInt8)
    /// The health check with this index is due to act.
    case check(Int)
    /// What follows from the pods and the network is brought up to date.
    case refresh
    case lookup(LookupRouter.Event)

    var digestCode: UInt8 { 30 }
  }

  static let operations: [LoadPlan.Operation] = [.resolve, .call]
  /// The number of ended calls that are passed to the observers together.
  private static let batchSize: Int = 256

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
  /// The random choices of load balancers and of kube-proxy.
  var draws: Draws

  /// The balancers by load and service. A load without calls has none.
  var balancers: IndexedTable<LoadIndex, [GlobalBalancer?]> = IndexedTable()
  /// The connections that users keep, and the first of each load's and service's. Never iterated.
  var connections: [KeptConnection] = []
  var connectionPools: [[Int]: (first: Int, next: Int)] = [:]
  var checks: [HealthCheck] = []
  /// By service and site, the nodes that pass the check of the site's load balancer.
  var healthyNodes: [[[Int]]] = []
  /// By service and site, what a probe of the site would find.
  var siteStates: [[SiteState]] = []
  /// By service and place, the number of running pods and what they have left to work off.
  var runningPods: [[Int]] = []
  var budgets: [[CallBudget]] = []
  var replicaGroups: [ReplicaGroup?]
  /// Whether a federation exports each service of the Kubernetes clusters.
  let isExported: [Bool]
  private var endedCalls: [CallRecord] = []

  init(_ context: inout ClientContext) {
    Self.addLightClusters(&context)
    let (services, table) = (context.engine.plan.services, context.endpoints)
    let network = CallNetwork(&context)
    (self.services, self.network) = (services, network)
    draws = Draws(seed: context.engine.seed, .operations, randomStreamKey("routes"))
    isExported = services.indices.map {
      context.engine.plan.federation?.services[$0].isExported ?? false
    }
    let seed = context.engine.seed
    replicaGroups = services.indices.map { ReplicaGroup($0, services[$0], table, seed: seed) }
    budgets = services.map { $0.podRate == nil ? [] : network.places.map { _ in CallBudget() } }
    let places = context.isFederated ? context.engine.siteStations : network.places
    for load in context.loads {
      resolvers.append(ServiceResolver(load, places: places, context.engine))
    }
    if context.looksUpEndpoints, let system = context.engine.plan.federation?.system,
      system.forwardsLookups
    {
      router = LookupRouter(system.lookupRouting, resolvers, &context)
    }
    startBalancers(&context)
  }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    switch event {
    case .arrival(let load): beginUserCall(of: load, &context)
    case .hop(let slot): advance(slot, &context)
    case .attemptTimeout(let id, let attempt):
      if calls[id]?.attempt == attempt { retryOrFail(id, isTimeout: true, &context) }
    case .check(let index): runCheck(index, .wake, &context)
    case .refresh: refresh(&context)
    case .lookup(let event):
      router?.handle(event, &context)
      takeRoutedLookups(&context)
    }
  }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    router?.handle(change, &context)
    switch change {
    case .faultChanged, .regionChanged: context.endpoints.hasChanged = true
    case .runEnded:
      recordOpenUserCalls(&context)
      for load in context.loads.indices {
        for id in context.loads[load].deadlines.all where context.operations.contains(id) {
          record(context.operations[id], of: calls[id], outcome: nil, &context)
        }
      }
      context.emit(.callsEnded(endedCalls))
    default: break
    }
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

/// The outcome of one call of the measured period, with all of its attempts.
struct CallRecord: Sendable {
  enum Outcome: Sendable {
    /// The pod with this number in `EndpointTable` answered; nil for a site of a federation.
    case answered(pod: Int?)
    case failed(CallAttempt.Failure)
    case pending
  }

  let load: LoadIndex
  let began: SimTime
  let ended: SimTime
  let phase: RunPhase
  let outcome: Outcome

  init(
    _ load: LoadIndex, from began: SimTime, to ended: SimTime, _ outcome: Outcome,
    _ engine: Engine
  ) {
    (self.load, self.began, self.ended, self.outcome) = (load, began, ended, outcome)
    phase = engine.phase(ofRequestFrom: began)
  }
}

extension Engine {
  /// Returns the phase of the run to which a request belongs that began at `start` and ends now.
  func phase(ofRequestFrom start: SimTime) -> RunPhase {
    guard disruptions.hasOccurred else { return .normal }
    return disruptions.activeCount > 0 || start < disruptions.lastEnded ? .fault : .after
  }
}
