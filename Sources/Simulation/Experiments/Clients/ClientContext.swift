import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Everything that a kind of client works with: the engine, the federation, and the path that a
/// request takes from etcd's client library (folder `Clients`) through a member (folder `Serving`).
struct ClientContext {
  var engine: Engine
  var federation: FederationState?
  /// Whether the plan has a federation.
  let isFederated: Bool
  /// Whether calls find their endpoints by the lookups of a federation. They do not if the services
  /// run in Kubernetes clusters.
  let looksUpEndpoints: Bool
  /// The federation's initial writes to each Kubernetes cluster, until that has stored them
  /// together with its own objects. Never iterated.
  var initialWrites: [ClusterID: [Mutation]] = [:]
  /// The cluster that executes the writes of all clients; nil if each has its own objects.
  let objectOwner: ClusterID?
  var loads: IndexedTable<LoadIndex, Load>
  var endpoints: EndpointTable
  /// The routes that the nodes of each cluster last got from an API server. Never iterated.
  var lastRoutes: [DiscoveredRoute: [SiteEndpoints]] = [:]
  /// How busy the pods of the services are.
  var queues: ServerQueues = ServerQueues()
  var servers: IndexedTable<MemberIndex, RequestServer>
  var operations: OperationTable = OperationTable()
  /// The guarded updates in flight. Never iterated.
  var updates: [OperationID: GuardedUpdate] = [:]
  /// The acknowledged versions that each member of the only cluster lacks; nil if there are several
  /// clusters or no read can be stale.
  var memberLedger: StalenessLedger?
  /// The `Station.key` of each client location that keeps running when its region fails.
  var survivingStations: Set<UInt64> = []
  /// The linearizable reads to start when no member output is pending.
  var pendingReads: [(id: OperationID, member: MemberIndex)] = []
  /// The operations that their owners have ended during this event, to be completed after it.
  var finishedOperations: [(id: OperationID, outcome: OperationOutcome)] = []
  /// For each step, whether its rollout succeeded in each cluster in which it has ended. Never
  /// iterated.
  var rolloutResults: [Int: [Bool]] = [:]
  /// The observations of this event, in order. Those still in the engine come after them.
  private var observations: [RunObservation] = []
  /// The operations that `observations` refer to, which are too large to be part of them.
  var endedOperations: [Operation] = []

  var now: SimTime { engine.now }

  /// Creates the engine, the loads and the federation of `plan`, and fills the members' stores.
  init(plan: Plan, seed: UInt64) throws(ExperimentError) {
    var engine = try Engine(
      plan: plan, seed: seed, ownerActors: plan.loads.count + plan.groups.count + 1,
      objectOwner: plan.federation?.owner)
    var loads = IndexedTable<LoadIndex, Load>()
    for load in plan.loads { loads.append(try Load(load, &engine)) }
    (isFederated, objectOwner) = (plan.federation != nil, plan.federation?.owner)
    looksUpEndpoints = plan.federation != nil && plan.kubernetesServices.isEmpty
    servers = IndexedTable(engine.runtimes.map { RequestServer($0, in: plan, seed: seed) })
    (self.loads, endpoints) = (loads, EndpointTable(plan.kubernetesServices))
    survivingStations = Set(loads.filter { !$0.plan.isLostWithRegion }.map(\.station.key))
    if let federation = plan.federation { self.federation = FederationState(federation, &engine) }
    self.engine = engine
    resetMemberStalenessLedger()
    fillStores()
  }

  mutating func emit(_ observation: consuming RunObservation) {
    if engine.hasObservations {
      for earlier in engine.observations { observations.append(.engine(earlier)) }
      engine.clearObservations()
    }
    observations.append(observation)
  }

  /// Emits an `amount` for a counter that is labeled with the region of `load`.
  func count(_ metric: Metric, of load: LoadIndex, by amount: Int64) {
    engine.emit(.count(metric, engine.plan.labels(region: loads[load].plan.region), amount))
  }

  /// Passes the observations of this event to `observers`, and discards them.
  mutating func deliverObservations(to observers: inout Observers) {
    if !observations.isEmpty {
      var pending: [RunObservation] = []
      swap(&pending, &observations)
      let now = engine.now
      pending.drain {
        if observers.tracesSystem { traceObservation($0, to: &observers) }
        observers.consume($0, at: now, self)
      }
      swap(&pending, &observations)
      endedOperations.empty()
    }
    guard engine.hasObservations else { return }
    for observation in engine.observations { observers.consume(observation, engine) }
    engine.clearObservations()
  }

  /// It is mutating only to avoid a copy of `self`.
  @inline(never) private mutating func traceObservation(
    _ observation: RunObservation, to observers: inout Observers
  ) { observers.recordForTrace(observation, self) }

  /// Lets `observers` sample the current state. It is mutating only to avoid a copy of `self`.
  @inline(never) mutating func letObserversSample(
    to observers: inout Observers, isUnderMaintenance: Bool
  ) {
    observers.sample(self, isUnderMaintenance: isUnderMaintenance)
  }

  /// Schedules an event that happens at the clients of `load`.
  mutating func schedule(_ event: some EventPayload, for load: LoadIndex, at time: SimTime) {
    engine.schedule(event, at: time, .client, actor: engine.clientActor(load))
  }

  /// Schedules an event of the request path that happens at `member`.
  mutating func schedule(_ event: some EventPayload, for member: MemberIndex, at time: SimTime) {
    engine.schedule(event, at: time, .client, actor: ActorID(member))
  }
}

/// An event on the path of a client's request.
enum RequestEvent: EventPayload {
  /// An open-loop load, or one client of a closed-loop load, is due to start an operation.
  case arrival(LoadIndex)
  case thinkTimeEnded(LoadIndex)
  /// The client's pause before its next attempt is over.
  case retry(OperationID)
  /// The request reached its member, or has left the queue of the member's processor.
  case requestArrived(OperationID)
  case requestProcessed(OperationID)
  /// The member has copied the large values of the response.
  case responseReady(OperationID)
  /// The response of another cluster reached the member that forwarded the request.
  case forwardedResponseArrived(OperationID, isFailure: Bool)
  case responseArrived(OperationID)
  case failureArrived(OperationID)
  /// The oldest request at a member, or the oldest operation of a load, may have timed out.
  case serverDeadline(MemberIndex)
  case clientDeadline(LoadIndex)
  /// A load's keepalive pings to a member may have gone unanswered for too long.
  case keepAliveTimeout(LoadIndex, MemberIndex)

  /// The operation that the event is about; nil if it concerns none in particular.
  var operation: OperationID? {
    switch self {
    case .retry(let id), .requestArrived(let id), .requestProcessed(let id), .responseReady(let id),
      .forwardedResponseArrived(let id, _), .responseArrived(let id), .failureArrived(let id):
      id
    case .arrival, .thinkTimeEnded, .serverDeadline, .clientDeadline, .keepAliveTimeout: nil
    }
  }

  var digestCode: UInt8 {
    switch self {
    case .serverDeadline: 7
    case .requestArrived: 9
    case .requestProcessed: 10
    case .responseArrived: 11
    case .failureArrived: 12
    case .arrival: 13
    case .thinkTimeEnded: 14
    case .clientDeadline: 15
    case .forwardedResponseArrived: 29
    case .retry: 35
    case .responseReady: 38
    case .keepAliveTimeout: 39
    }
  }
}

extension TrafficKind {
  static var client: TrafficKind { TrafficKind(index: 1) }
  /// Requests that one cluster forwards to another, and their responses.
  static var forward: TrafficKind { TrafficKind(index: 2) }

  static func federation(_ cause: TrafficCause) -> TrafficKind {
    TrafficKind(index: 3 + Int(cause.rawValue))
  }

  /// The label of each kind in the traffic metrics, by index.
  static let names: [String] =
    ["raft", "client", "forward"] + TrafficCause.allCases.map { "\($0)" }
}
