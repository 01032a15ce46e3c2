import Federation
import KeyValue
import Plans
import SimKernel
import SimNetwork

/// The federation of a run. It owns the parts below and passes each event to those that need it.
///
/// Only `transport`, `pods` and `discovery` act on the run. The monitors and the checker observe
/// it: they never schedule, send or propose anything, and they use no random numbers.
struct FederationState: Sendable {
  let plan: FederationPlan
  let setup: FederationSetup
  var transport: FederationTransport
  var pods: PodState
  var discovery: ServiceDiscovery

  var replication: ReplicationMonitor
  var lag: LagMonitor
  var failover: FailoverMonitor
  var impact = FaultImpactMonitor()
  /// Nil if no client edits copies by hand.
  var drift: DriftMonitor?
  /// The updates of objects that all clusters write; nil if every object has a single writer.
  var shared: SharedObjects?
  var checker: FederationChecker
  /// A buffer for the effects of an agent's step; empty between events.
  var effects: [AgentEffect] = []

  /// The federation agent of each cluster.
  var planes: PlaceTable<ClusterID, FederationAgent> { transport.agents }
  /// The etcd member whose store each cluster's agent reads and writes.
  var readsFrom: PlaceTable<ClusterID, MemberPlace> { transport.localMembers }
  var directory: ServiceDirectory { discovery.directory }
  /// The true number of ready endpoints of each service in each cluster.
  var ready: PlaceTable<ServiceID, PlaceTable<ClusterID, Int>> { pods.ready }

  /// Returns the network path between the agents of two clusters; nil if they are not peers.
  func path(from a: ClusterID, to b: ClusterID) -> PathID? { transport.path(from: a, to: b) }

  /// Returns the store that the agent of `cluster` reads.
  func localStore(_ cluster: ClusterID, _ engine: inout Engine) -> Store {
    transport.store(of: cluster, &engine)
  }

  /// Returns the version of `key` that a reader of `store`, which belongs to `cluster`, observes.
  func sighting(
    of key: KeyID, in store: Store, of cluster: ClusterID, _ catalogue: ObjectCatalogue
  ) -> Sighting {
    if let identity = store.liveIdentity(of: key) { return .value(identity) }
    guard let owner = catalogue.owner(of: key), owner != cluster else {
      return .absent(asOf: store.revision)
    }
    return replication.missingCopy(from: owner, in: store, of: cluster, catalogue)
  }

  /// Checks the staleness that a read of `key` at member `m` observed against what the member's
  /// cluster reports (F8).
  mutating func checkAdmission(
    of key: KeyID, _ age: SimDuration, at m: MemberPlace, _ engine: inout Engine
  ) {
    checker.checkReportedStaleness(of: key, observed: age, at: m, transport, &engine)
  }

  /// Attributes the impact that follows to `fault`. Call it before the fault has any effect.
  mutating func begin(_ fault: Aftermath.Strike, _ engine: inout Engine) {
    impact.begin(fault, pods, &engine)
  }

  /// Attributes the impact that follows to the newest active fault, after a fault began or ended.
  mutating func reviewStrikes(_ engine: inout Engine) {
    begin(impact.newestFault(hub: setup.center, &engine), &engine)
  }

  /// Starts or stops timing the capacity loss of each service, after a region failed or recovered.
  mutating func reviewRuns(_ engine: inout Engine) {
    for service in ready.indices { impact.updateCapacity(of: service, pods, &engine) }
  }

  /// Samples the causes of the current replication lag.
  mutating func sampleLag(_ engine: inout Engine) { lag.sample(transport, &engine) }

  /// Runs the final checks, and records everything that is still unfinished at `end`.
  mutating func close(at end: SimTime, _ engine: inout Engine) {
    replication.settleUnseenDeletions(transport, &engine)
    for run in failover.finish(at: end, transport, &engine) { checker.checkFencing(run, &engine) }
    for service in ready.indices { impact.endCapacityLoss(of: service, at: end, &engine) }
    discovery.finish(at: end, transport, &engine)
    drift?.finish(at: end, &engine)
    if let shared {
      checker.checkMerges(shared, &engine)
      replication.recordUpdates(shared, &engine)
    }
    checker.checkFinalState(at: end, transport, directory, &engine)
    replication.expectQueuedObjects(transport, &engine)
    lag.finish(at: end, transport, &engine)
    replication.finish(at: end, &engine)
  }
}
