import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimSimSystem

// What a trace can ask about the federation of a run. Services are indexes into the plan's.
extension TracedRun {
  private var federation: FederationState? { _read { yield simulation.system.context.federation } }

  /// Reports what happens to the object `key`. It must be called before the run begins.
  package func follow(_ key: KeyID) {
    let others =
      engine.plan.federation?.conflicts == nil ? [] : engine.keys.keysOfSameObject(as: key)
    simulation.system.context.federation?.replication.tracedKeys = [key] + others
    federation?.traceInitialPods(engine)
  }

  /// Returns the object called `name`: a region and a number, such as us-east-1/17, or a service.
  package func object(named name: String) -> KeyID? {
    engine.keys.key(named: name, in: engine.plan)
      ?? engine.plan.federation?.services.firstIndex { $0.name == name }
      .flatMap { federation?.objectToTrace(for: ServiceID($0), engine) }
  }

  /// The first object that a hub has moved to another cluster; nil if it has moved none.
  package var firstMovedObject: KeyID? { federation?.failover.firstMoved }

  /// Returns the service whose workload or first EndpointSlice `key` is; nil for other objects.
  package func service(of key: KeyID) -> Int? {
    (federation?.pods.services[key] ?? federation?.service(ofSlice: key, engine))?.number
  }

  /// Returns the first EndpointSlice of `service` in `cluster`; nil if it is not exported there.
  package func slice(of service: Int, in cluster: ClusterID) -> KeyID? {
    federation?.directory.endpoints(of: ServiceID(service), in: cluster)
  }

  /// Returns how many endpoints of `service` are really serving in `cluster`.
  package func readyEndpoints(of service: Int, in cluster: ClusterID) -> Int {
    simulation.system.context.readyEndpoints(of: ServiceID(service), at: cluster.number)
  }

  /// Returns how many endpoints in `origin` a lookup of `service` in `cluster` would return now.
  package func listedEndpoints(of service: Int, from origin: ClusterID, in cluster: ClusterID)
    -> Int
  {
    let newest = engine.groups[cluster].members.max {
      engine.members[$0].store.revision < engine.members[$1].store.revision
    }
    let answer = newest.flatMap {
      federation?.shownEndpoints(of: ServiceID(service), at: $0, engine)
    }
    return answer?.backends.first { $0.cluster == origin }?.readyEndpoints ?? 0
  }

  /// Returns whether `cluster` has withdrawn the endpoints of `origin` as unreachable.
  package func hasWithdrawn(_ origin: ClusterID, in cluster: ClusterID) -> Bool {
    federation?.withdrawnClusters(in: cluster, engine).contains(origin) ?? false
  }

  /// Returns the connection over which `entry` forwards requests to `owner`, a member of another
  /// cluster; nil if nothing has waited in it.
  package func forwardingConnection(from entry: MemberIndex, to owner: MemberIndex) -> ConnectionID?
  {
    federation?.transport.network.id(
      of: ClusterConnection(
        .forwards, from: engine.cluster(of: entry), to: engine.cluster(of: owner)))
  }

  /// Returns the cluster that the clients of a load use.
  package func cluster(ofLoad index: Int) -> ClusterID {
    simulation.system.context.loads[LoadIndex(index)].cluster
  }

  /// Returns what keeps the version of `key` that was `due` at that time from `cluster` now.
  package func lagCause(of key: KeyID, due: SimTime, in cluster: ClusterID) -> LagCause {
    federation?.lagCause(of: key, due: due, in: cluster, engine) ?? .transit
  }
}
