import Federation
import KeyValue
import Plans
import Results

// The timeline of the one object that a run traces.
extension FederationState {
  /// Returns the service whose pods the traced object runs; nil if no workload is traced.
  func tracedService(_ engine: inout Engine) -> ServiceID? {
    engine.tracedObject.flatMap { pods.services[$0] }
  }

  /// Returns the desired number of pods of `key` in each cluster; nil unless it is a workload.
  func podsWanted(for key: KeyID?) -> PlaceTable<ClusterID, Int>? {
    key.flatMap { pods.services[$0] }.map { pods.wanted[$0] }
  }

  /// Adds `event` to the timeline if the traced object is a workload.
  func tellOfPods(_ event: ObjectStory.Event, in cluster: ClusterID, _ engine: inout Engine) {
    if tracedService(&engine) != nil { engine.trace(event, in: cluster) }
  }

  /// Adds `event` to the timeline for each cluster in `region` that may have the traced object.
  func tell(_ event: ObjectStory.Event, ofRegion region: Int, _ engine: inout Engine) {
    guard let key = engine.tracedObject else { return }
    let pods = podsWanted(for: key)
    for cluster in engine.groups.indices
    where engine.groupRegion(cluster) == region && pods?[cluster] != 0 {
      engine.trace(event, in: cluster)
    }
  }

  /// Adds an operator's action on `hub` to the timeline, if that hub owns the traced object.
  func traceOperation(_ event: ObjectStory.Event, _ hub: ClusterID, _ engine: inout Engine) {
    guard let key = engine.tracedObject, engine.keys.catalogue.owner(of: key) == hub else { return }
    engine.trace(event, in: hub)
  }

  /// Adds `change` to the timeline if it concerns the traced object.
  func trace(_ change: AppliedChange, _ engine: inout Engine) {
    let catalogue = engine.keys.catalogue
    guard let version = engine.nextTracedVersion(of: catalogue.meaning(of: change.key).object)
    else { return }
    let describer = Telling(
      catalogue: catalogue, clusters: engine.plan.groups.map(\.name), cluster: change.cluster,
      store: localStore(change.cluster, &engine), version: version)
    guard var event = describer.event(change.mutation) else { return }
    if case .put(_, let value) = change.mutation, shared?.isDeletion(value.identity) == true {
      event = .deleted(version: version)
    }
    engine.trace(event, in: change.cluster)
  }
}
