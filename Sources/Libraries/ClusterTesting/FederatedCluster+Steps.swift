import ConsensusTesting
import FedsimFederationSubject

extension ClusterState where Node == FederatedCluster {
  /// Returns the clusters to which a lookup of the service in `cluster` leads, in the order of
  /// their IDs; none if `cluster` is down. It omits those that `cluster` considers unreachable,
  /// unless no other has endpoints.
  public func resolve(from cluster: NodeID) -> [NodeID] {
    // The answer changes with time alone, and reading the clock tells that to an invariant.
    _ = now
    return self[cluster]?.resolvedClusters ?? []
  }
}

// The steps of a scenario. Those that write are requests from a client beside the cluster. They run
// until its store has committed them, and return the response as `send` does.
extension TestCluster where Node == FederatedCluster {
  /// Returns the clusters to which a lookup of the service in `cluster` leads now. In a condition
  /// or an invariant, use `ClusterState.resolve(from:)`.
  public func resolve(from cluster: NodeID) -> [NodeID] { nodes.resolve(from: cluster) }

  /// Exports the service from `cluster`, as every cluster but a hub does at its first start.
  @discardableResult public mutating func export(
    from cluster: NodeID, fileID: String = #fileID, line: Int = #line
  ) throws -> ClientReply? {
    try take(.export, in: cluster, fileID: fileID, line: line)
  }

  /// Deletes the service, its export and its endpoints in `cluster`, until the next `export`.
  @discardableResult public mutating func withdraw(
    from cluster: NodeID, fileID: String = #fileID, line: Int = #line
  ) throws -> ClientReply? {
    try take(.withdraw, in: cluster, fileID: fileID, line: line)
  }

  /// Deletes `object`. A cluster that does not own it answers `.notLeader`, and names the owner.
  @discardableResult public mutating func delete(
    object: Int, in cluster: NodeID, fileID: String = #fileID, line: Int = #line
  ) throws -> ClientReply? {
    try take(.deleteObject, in: cluster, object: object, fileID: fileID, line: line)
  }

  private mutating func take(
    _ step: FederationStep, in cluster: NodeID, object: Int = 0, fileID: String, line: Int
  ) throws -> ClientReply? {
    let command = ClientCommand.admin(name: step.rawValue, node: cluster, value: Int64(object))
    let response = try send(command, to: cluster, fileID: fileID, line: line)
    guard response == .unsupported else { return response }
    let reason =
      "\(cluster) has no service to \(step.rawValue); a hub runs none, and hubPull and hubPush "
      + "share none"
    throw InvalidTrial(problems: ["\(fileID):\(line): \(reason)"])
  }
}
