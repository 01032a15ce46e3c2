/// A part of a call's latency.
package enum CallLeg: String, CaseIterable, Sendable {
  /// The round trip between a user and the node at which the call enters a cluster.
  case entry
  /// The round trip between a service and its caller.
  case hop
  /// The wait of a database's primary for its replicas.
  case commit
}

/// What lets the calls of a load leave its region.
package enum RemoteCallReason: String, CaseIterable, Sendable {
  /// The load asks for the endpoints of one cluster.
  case pinned
  /// The service cannot run in the region.
  case noEndpoint
  /// Only the primary of a database takes calls.
  case primary
  /// A federation, or the Service of one cluster, balances over all endpoints.
  case endpointChoice, routing
}
