/// A part of a call's latency.
package enum CallLeg: String, CaseIterable, Sendable {
  /// The round trip between a user and the node at which the call enters a cluster.
  case entry
  /// The round trip between a service and its caller.
  case hop
  /// The wait of a database's primary for its replicas.
  case commit
}
