import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

public enum FederationEvent: EventPayload {
  case messageArrived(slot: UInt32)
  /// A message that its connection held has expired, or the connection has ended.
  case messageLost(slot: UInt32)
  /// TCP or a ping has ended a connection, or its dial has failed.
  case connectionFailed(ClusterConnection)
  /// A timer of one component of a cluster's agent fired.
  case wake(ClusterID, AgentComponent)
  /// The oldest transaction of a cluster's agent may have timed out.
  case commitTimeout(ClusterID)
  case podStarted(ServiceID, ClusterID)
  /// A cluster is due to export a service.
  case exportDue(ServiceID, ClusterID)
  /// The agent has prepared this transaction for its API server.
  case commitDue(CommitNumber)
  /// The candidates of a cluster's agent try to renew or take its Lease.
  case leaseCheck(ClusterID)
  /// The user of a step checks that the hub has stored the change of a service.
  case submit(ServiceID, step: Int)
  /// An agent is due to call the hub for its Lease, or has waited too long for an answer.
  case hubLeaseTimer(ClusterID)
  /// That call has reached the hub, or its result has reached the agent.
  case hubLeaseRequest(ClusterID, call: UInt32)
  case hubLeaseResponse(ClusterID, call: UInt32, succeeded: Bool)
  /// A make-mirror that has exited is started again.
  case mirrorRestart(ClusterID, origin: ClusterID)
  /// The clock of a cluster has come close enough to the timestamp of a deferred update.
  case deferralEnded(KeyID, ClusterID)
  /// An agent has waited for its etcd member for the time of a request.
  case memberTimeout(ClusterID)

  public var digestCode: UInt8 {
    switch self {
    case .messageArrived: 17
    case .wake: 18
    case .commitTimeout: 19
    case .podStarted: 31
    case .exportDue: 32
    case .commitDue: 90
    case .leaseCheck: 91
    case .submit: 92
    case .hubLeaseTimer: 110
    case .mirrorRestart: 111
    case .messageLost: 112
    case .connectionFailed: 140
    case .hubLeaseRequest: 141
    case .hubLeaseResponse: 142
    case .deferralEnded: 120
    case .memberTimeout: 121
    }
  }
}

/// The federation of a run. It owns the parts below and passes each event to those that need it.
///
/// Only `transport`, `pods` and `discovery` act on the run. The monitors and the checker get no
/// write access to the engine, so they can only read and emit.
public struct FederationState: Sendable {
  @usableFromInline let boxedPlan: Indirect<FederationPlan>
  @usableFromInline let boxedSetup: Indirect<FederationSetup>
  public var plan: FederationPlan { @_transparent _read { yield boxedPlan.wrappedValue } }
  public var setup: FederationSetup { @_transparent _read { yield boxedSetup.wrappedValue } }
  public var transport: FederationTransport
  var leases: IndexedTable<ClusterID, AgentLease>
  public var pods: PodState
  public var rollouts: HubRollouts
  var discovery: ServiceDiscovery

  public var replication: ReplicationMonitor
  var changes: ChangeCounter
  var diagnosis: LagDiagnosis { LagDiagnosis(setup: setup) }
  public var failover: FailoverMonitor
  var impact = FaultImpactMonitor()
  var statusLag: StatusLagMonitor = StatusLagMonitor()
  /// Nil if no client edits copies by hand.
  var drift: DriftMonitor?
  /// The updates of objects that all clusters write; nil if every object has a single writer.
  public var shared: SharedObjects?
  var checker: FederationChecker
  /// A buffer for the effects of an agent's step; empty between events.
  var effects: [AgentEffect] = []
  /// The Kubernetes clusters whose stores have changes that their agents have not been shown.
  var hasForeignChanges: ClusterSet = ClusterSet()

  public var directory: ServiceDirectory { discovery.directory }
  /// The true number of ready endpoints of each service in each cluster.
  public var ready: IndexedTable<ServiceID, IndexedTable<ClusterID, Int>> { pods.ready }

  /// Returns the network path between the agents of two clusters; nil if they are not peers.
  public func path(from a: ClusterID, to b: ClusterID) -> PathID? { transport.path(from: a, to: b) }

  public mutating func handle(_ event: FederationEvent, _ engine: inout Engine) {
    switch event {
    case .messageArrived(let slot): deliverMessage(slot, &engine)
    case .messageLost(let slot): discardMessage(slot, &engine)
    case .connectionFailed(let connection): reportFailure(of: connection, &engine)
    case .wake(let cluster, let component): wake(component, in: cluster, &engine)
    case .commitTimeout(let cluster): expireCommits(in: cluster, &engine)
    case .podStarted(let service, let cluster): podStarted(service, in: cluster, &engine)
    case .exportDue(let service, let cluster): export(service, from: cluster, &engine)
    case .commitDue(let number): transport.sendCommit(number)
    case .leaseCheck(let cluster): checkLease(of: cluster, &engine)
    case .hubLeaseTimer(let cluster): fireHubLeaseTimer(of: cluster, &engine)
    case .hubLeaseRequest(let cluster, let call): answerLeaseCall(call, of: cluster, &engine)
    case .hubLeaseResponse(let cluster, let call, let succeeded):
      endLeaseCall(call, of: cluster, succeeded: succeeded, &engine)
    case .mirrorRestart(let cluster, let origin): restartMirror(from: origin, to: cluster, &engine)
    case .deferralEnded(let key, let cluster):
      acceptUpdates(of: key, in: cluster, after: nil, engine)
    case .memberTimeout(let cluster): leaveSilentMember(of: cluster, &engine)
    case .submit(let service, let step): submitTemplate(of: service, step: step, &engine)
    }
  }

  /// Checks the staleness that a read of `key` at member `m` observed against what the member's
  /// cluster reports (F8).
  public func checkReportedStaleness(
    of key: KeyID, observed age: SimDuration, at m: MemberIndex, _ engine: Engine
  ) {
    checker.checkReportedStaleness(of: key, observed: age, at: m, transport, engine)
  }

  /// Attributes the impact that follows to the loss of `region`. Call it before that has any
  /// effect.
  public mutating func prepareForLoss(of region: Int, _ engine: Engine) {
    impact.attributeImpact(
      to: RegionalFault(region: region, at: engine.now), pods, hub: transport.agents[setup.center],
      engine)
  }

  /// Attributes the impact that follows to the newest active fault, after a fault began or ended.
  public mutating func attributeToNewestFault(_ engine: Engine) {
    impact.attributeImpact(
      to: impact.newestFault(hub: setup.center, engine), pods, hub: transport.agents[setup.center],
      engine)
  }

  /// Stops the pods of a lost region, or restarts its agents and pods when it is back.
  public mutating func setRegion(_ region: Int, isLost: Bool, _ engine: inout Engine) {
    trace(isLost ? .lost : .back, inRegion: region, engine)
    if isLost { losePods(in: region, engine) } else { restartAgents(in: region, &engine) }
    for service in ready.indices { updateCapacity(of: service, engine) }
  }

  /// Runs the final checks, and records everything that is still unfinished at `end`.
  public mutating func finish(at end: SimTime, _ engine: Engine) {
    for run in failover.finish(at: end, transport, replication.ledger, engine) {
      checker.checkFencing(run, engine)
    }
    for service in ready.indices { impact.endCapacityLoss(of: service, at: end, engine) }
    discovery.finish(at: end, transport, engine)
    drift?.finish(at: end, engine)
    statusLag.finish(at: end, engine)
    if setup.authority != nil { transport.emitCallCounts(at: end, engine) }
    if let shared {
      checker.checkMerges(shared, engine)
      replication.recordUpdates(shared, engine)
    }
    checker.checkFinalState(at: end, transport, directory, replication.ledger, engine)
    replication.expectQueuedObjects(transport, engine)
    changes.finish(at: end, diagnosis, transport, replication.ledger, engine)
    if let count = transport.largestBacklog { engine.emit(.count(.backlog, .none, Int64(count))) }
    replication.finish(at: end, engine)
  }
}
