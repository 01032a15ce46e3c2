import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// What the components of an agent read while they handle one input, and the effects they produce.
struct AgentContext {
  /// The store of the etcd member that the agent reads, which may lag.
  let store: Store
  let catalogue: ObjectCatalogue
  let now: SimTime
  var effects: [AgentEffect] = []
  /// The rate limit that all mirrors of the cluster share; nil if there is none.
  var copyTokens: TokenBucket?

  /// Returns the stored record that has `role` for `object`; nil if there is none.
  func record(_ role: ObjectRole, of object: KeyID) -> Store.KeyRecord? {
    store.record(of: catalogue.key(role, of: object))
  }

  /// Sends a message of a watch stream to `peer`.
  mutating func send(_ message: FederationMessage, to peer: ClusterID, _ cause: TrafficCause) {
    effects.append(.send(.stream(message), to: peer, cause))
  }
}
