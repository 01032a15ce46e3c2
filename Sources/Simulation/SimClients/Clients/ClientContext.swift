import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Everything that a kind of client works with: the engine, the federation, and the path that a
/// request takes from etcd's client library (folder `Clients`) through a member (folder `Serving`).
public struct ClientContext {
  public var engine: Engine
  public var federation: FederationState?
  /// Whether the plan has a federation.
  public let isFederated: Bool
  /// Whether calls find their endpoints by the lookups of a federation. They do not if the services
  /// run in Kubernetes clusters.
  public let looksUpEndpoints: Bool
  /// The federation's initial writes to each Kubernetes cluster, until that has stored them
  /// together with its own objects. Never iterated.
  public var initialWrites: [ClusterID: [Mutation]] = [:]
  /// The cluster that executes the writes of all clients; nil if each has its own objects.
  let objectOwner: ClusterID?
  public var loads: IndexedTable<LoadIndex, Load>
  public var clients: IndexedTable<ClientIndex, EtcdClient> = IndexedTable()
  public var endpoints: EndpointTable
  /// The routes that the nodes of each cluster last got from an API server. Never iterated.
  var lastRoutes: [DiscoveredRoute: [SiteEndpoints]] = [:]
  /// How busy the pods of the services are.
  public var queues: ServerQueues = ServerQueues()
  public var servers: IndexedTable<MemberIndex, RequestServer>
  public var operations: OperationTable = OperationTable()
  /// The guarded updates in flight. Never iterated.
  public var updates: [OperationID: GuardedUpdate] = [:]
  /// The writes that stalled connections and paused members hold. Their order is never used.
  public var heldWrites: [OperationID: HeldWrite] = [:]
  /// The failed writes that may still commit; nil if nobody watches for them.
  public var uncertainWrites: UncertainWrites?
  /// The acknowledged versions that each member of the only cluster lacks; nil if there are several
  /// clusters or no read can be stale.
  var memberLedger: StalenessLedger?
  /// The `Station.key` of each client location that keeps running when its region fails.
  public var survivingStations: Set<UInt64> = []
  /// The linearizable reads to start when no member output is pending.
  public var pendingReads: [(id: OperationID, member: MemberIndex)] = []
  /// The operations that their owners have ended during this event, to be completed after it.
  public var finishedOperations: [(id: OperationID, outcome: OperationOutcome)] = []
  /// For each step, whether its rollout succeeded in each cluster in which it has ended. Never
  /// iterated.
  public var rolloutResults: [Int: [Bool]] = [:]
  /// The observations of this event, in order. Those still in the engine come after them.
  public var observations: [RunObservation] = []
  /// The operations that `observations` refer to, which are too large to be part of them.
  public var endedOperations: [Operation] = []

  @inlinable public var now: SimTime { engine.now }

  /// Creates the engine, the loads and the federation of `plan`, and fills the members' stores.
  public init(plan: Plan, seed: UInt64) throws(SetupError) {
    let plan = plan.withClientsOfSteps
    var engine = try Engine(
      plan: plan, seed: seed, ownerActors: plan.loads.count + plan.groups.count + 1,
      objectOwner: plan.federation?.owner)
    var loads = IndexedTable<LoadIndex, Load>()
    for load in plan.loads { loads.append(try Load(load, &engine)) }
    for (index, load) in zip(loads.indices, loads) {
      clients.append(EtcdClient(index.client, of: index, load, at: load.station, &engine))
    }
    let hasWatchers = plan.loads.contains { $0.mix.contains { $0.operation == .watch } }
    uncertainWrites = hasWatchers ? UncertainWrites() : nil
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

  public mutating func emit(_ observation: consuming RunObservation) {
    if engine.hasObservations {
      for earlier in engine.observations { observations.append(.engine(earlier)) }
      engine.clearObservations()
    }
    observations.append(observation)
  }

  /// Emits an `amount` for a counter that is labeled with the region of `load`.
  public func count(_ metric: Metric, of load: LoadIndex, by amount: Int64) {
    engine.emit(.count(metric, engine.plan.labels(region: loads[load].plan.region), amount))
  }

  /// Schedules an event that happens at the clients of `load`.
  @inlinable public mutating func schedule(
    _ event: some EventPayload, for load: LoadIndex, at time: SimTime
  ) {
    engine.schedule(event, at: time, .client, actor: engine.clientActor(load))
  }

  /// Schedules an event of the request path that happens at `member`.
  @inlinable public mutating func schedule(
    _ event: some EventPayload, for member: MemberIndex, at time: SimTime
  ) {
    engine.schedule(event, at: time, .client, actor: ActorID(member))
  }
}

/// An event on the path of a client's request.
public enum RequestEvent: EventPayload {
  /// An open-loop load, or one client of a closed-loop load, is due to start an operation.
  case arrival(LoadIndex)
  case thinkTimeEnded(LoadIndex)
  /// The client's pause before its next attempt is over.
  case retry(OperationID)
  /// The request reached its member, or has left the queue of the member's processor.
  case requestArrived(AttemptID)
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
  /// A request that its connection had held reached the member's host.
  case heldRequestArrived(AttemptID)
  /// A request timed out before its connection's socket had room for it.
  case heldRequestCanceled(OperationID)

  /// The operation that the event needs to be in flight; nil if it needs none.
  public var operation: OperationID? {
    switch self {
    case .requestArrived(let attempt): attempt.operation
    case .retry(let id), .requestProcessed(let id), .responseReady(let id),
      .forwardedResponseArrived(let id, _), .responseArrived(let id), .failureArrived(let id):
      id
    case .arrival, .thinkTimeEnded, .serverDeadline, .clientDeadline,
      .heldRequestArrived, .heldRequestCanceled:
      nil
    }
  }

  public var digestCode: UInt8 {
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
    case .heldRequestArrived: 42
    case .heldRequestCanceled: 44
    }
  }
}
