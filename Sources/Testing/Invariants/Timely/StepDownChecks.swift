import FedsimHostileWorld
import FedsimSimKernel

/// Checks that a leader without messages from a quorum steps down (L9; thesis §6.2). It needs only
/// message deliveries and each node's role.
struct StepDownChecks: Sendable {
  private let limit: SimDuration?
  private let nodes: Int
  /// The time of the last message, by receiver and sender.
  private var lastReceived: ContiguousArray<SimTime>
  /// For each node, the time from which its deadline is measured.
  private var since: ContiguousArray<SimTime>
  /// Nodes that are exempt from the check, because a fault may have delayed their timers.
  private var excused = NodeSet()
  private var nextCheck: SimTime
  /// The number of times that a leader's contact with its quorum was compared with the limit.
  private(set) var judged: Int = 0

  init(limit: SimDuration?, nodes: Int) {
    (self.limit, self.nodes) = (limit, nodes)
    lastReceived = ContiguousArray(repeating: .zero, count: nodes * nodes)
    since = ContiguousArray(repeating: .zero, count: nodes)
    nextCheck = limit == nil ? .distantFuture : .zero
  }

  mutating func exemptNodes(_ more: NodeSet) { excused.bits |= more.bits }

  /// Restarts the deadline of `node` after an election, a transfer or a configuration change.
  mutating func resetDeadline(_ node: NodeID, at time: SimTime) {
    since[node.index] = max(since[node.index], time)
  }

  /// Extends all deadlines, because a leader may allow an admin command a timeout of its own.
  mutating func recordAdminCommand(at time: SimTime) {
    for i in since.indices { resetDeadline(NodeID(i), at: time + (limit ?? .zero)) }
  }

  /// Returns whether `check` should run at `time`.
  @inline(__always) func isDue(at time: SimTime) -> Bool { time >= nextCheck }

  @inline(__always) mutating func recordMessage(
    from peer: NodeID, to node: NodeID, at time: SimTime
  ) {
    lastReceived[node.index * nodes + peer.index] = time
  }

  mutating func check(_ ghost: Ghost, at time: SimTime, _ found: inout FirstFinding) {
    guard let limit else { return }
    nextCheck = time + limit / 4
    for i in 0..<nodes where ghost.nodes[i].probe?.role == .leader {
      guard time - since[i] > limit, !excused.contains(NodeID(i)) else { continue }
      judged += 1
      let peers = (0..<nodes).filter { $0 == i || time - lastReceived[i * nodes + $0] <= limit }
      let reachable = NodeSet(peers.map { NodeID($0) })
      guard !ghost.nodes[i].configuration.hasQuorum(reachable) else { continue }
      found.report(.l9, "leader", at: time, [NodeID(i)]) {
        "\(NodeID(i)) is still leader after \(limit.text) without messages from a quorum of "
          + ghost.nodes[i].configuration.text
      }
    }
  }
}
