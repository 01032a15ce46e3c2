/// The verdict on the condition of `run(until:within:)` in one state of the cluster.
enum ClaimVerdict: Equatable {
  case holds
  case isFalse
  /// The condition was not evaluated, because these nodes are in a blocking sync.
  case blocked([NodeID])
  /// The condition was not evaluated, because no node is running.
  case noNodes
  /// The condition is true of the running nodes, but these have halted on their own.
  case omitsHalted([NodeID])

  /// The ending of the sentence that the condition did not hold.
  var explanation: String {
    switch self {
    case .holds, .isFalse: ""
    case .blocked(let nodes):
      "; it is not evaluated during a blocking sync, which has not ended on \(nodes.listed). "
        + "To test the other nodes, use run(for:) and assert on nodes"
    case .noNodes: ", because no node is running"
    case .omitsHalted(let nodes):
      "; it is true of the running nodes, but \(nodes.listed) halted. To leave a node out, crash it"
    }
  }
}
