import FedsimFederation
import FedsimSimEngine
import FedsimSimObservers
import FedsimSimSystem

extension Simulation {
  /// Records everything that happens to the Raft nodes of `cluster` from now on.
  mutating func follow(_ cluster: ClusterID) {
    system.engine.emitRaftActivity(of: cluster)
    observers.traced = observers.traced ?? []
    system.context.deliverObservations(to: &observers)
  }

  /// Returns the events since the last call, oldest first.
  mutating func takeTracedEvents() -> [RunEvent] {
    guard observers.traced?.isEmpty == false else { return [] }
    defer { observers.traced = [] }
    return observers.traced ?? []
  }
}
