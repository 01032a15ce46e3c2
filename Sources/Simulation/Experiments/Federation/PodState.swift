import Federation
import KeyValue
import SimKernel

/// The pods of services that a hub has run by its members.
struct PodState: Sendable {
  /// The service that each workload of the hub runs, by object.
  var services: [KeyID: ServiceID] = [:]
  /// Pods that each cluster is ordered to run.
  var wanted = PlaceTable<ServiceID, PlaceTable<ClusterID, Int>>()
  /// Pods that are starting.
  var starting = PlaceTable<ServiceID, PlaceTable<ClusterID, Int>>()
  /// The time since which there has been none, where that is so.
  var emptySince = PlaceTable<ServiceID, PlaceTable<ClusterID, SimTime?>>()
  /// What ran of each service before the last fault, and since when it is less; looked up only.
  var usual: [ServiceID: Int] = [:]
  var shortSince: [ServiceID: Aftermath.Strike] = [:]
  /// Whether a cluster has stopped them, for its hub is silent.
  var areStopped: PlaceTable<ClusterID, Bool>
  /// Draws for the time that each pod takes to start.
  private var starts: PlaceTable<ClusterID, Draws>

  init(clusterCount: Int, seed: UInt64) {
    areStopped = PlaceTable(repeating: false, count: clusterCount)
    starts = PlaceTable(
      (0..<clusterCount).map { Draws(seed: seed, .federation, UInt64($0), 4) })
  }

  /// The time from the creation of a pod in `cluster` until it is ready.
  mutating func nextStart(in cluster: ClusterID, most: SimDuration) -> SimDuration {
    let least = most / 5
    let spread = starts[cluster].below(UInt64((most - least).nanoseconds))
    return least + SimDuration(nanoseconds: Int64(spread))
  }
}
