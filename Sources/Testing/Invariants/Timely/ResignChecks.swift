import HostileWorld
import SimKernel

/// L9: a leader that hears from no quorum steps down (thesis §6.2). It goes by messages and probes
/// alone.
struct ResignChecks: Sendable {
  private let limit: SimDuration?
  private let nodes: Int
  /// By node and peer, when the one last had a message of the other.
  private var heard: ContiguousArray<SimTime>
  /// By node, from when on silence counts against it.
  private var since: ContiguousArray<SimTime>
  /// Nodes whose timers may not have run.
  private var excused = NodeSet()
  private var nextLook: SimTime

  init(limit: SimDuration?, nodes: Int) {
    (self.limit, self.nodes) = (limit, nodes)
    heard = ContiguousArray(repeating: .zero, count: nodes * nodes)
    since = ContiguousArray(repeating: .zero, count: nodes)
    nextLook = limit == nil ? .distantFuture : .zero
  }

  mutating func excuse(_ more: NodeSet) { excused.bits |= more.bits }

  /// `node` is elected, hands over, or acts by other members.
  mutating func beginAnew(_ node: NodeID, at time: SimTime) {
    since[node.index] = max(since[node.index], time)
  }

  /// An operator asks for something, which a leader may give time of its own.
  mutating func operated(at time: SimTime) {
    for i in since.indices { beginAnew(NodeID(i), at: time + (limit ?? .zero)) }
  }

  /// Whether `look` has anything to do at `time`.
  @inline(__always) func isDue(at time: SimTime) -> Bool { time >= nextLook }

  @inline(__always) mutating func delivered(from peer: NodeID, to node: NodeID, at time: SimTime) {
    heard[node.index * nodes + peer.index] = time
  }

  mutating func look(_ ghost: Ghost, at time: SimTime, _ found: inout FirstFinding) {
    guard let limit else { return }
    nextLook = time + limit / 4
    for i in 0..<nodes where ghost.nodes[i].probe?.role == .leader {
      guard time - since[i] > limit, !excused.contains(NodeID(i)) else { continue }
      let peers = (0..<nodes).filter { $0 == i || time - heard[i * nodes + $0] <= limit }
      let voices = NodeSet(peers.map { NodeID($0) })
      guard !ghost.nodes[i].configuration.hasQuorum(voices) else { continue }
      found.report(.l9, "leader", at: time, [NodeID(i)]) {
        "\(NodeID(i)) is still leader after \(limit.text) without messages from a quorum of "
          + ghost.nodes[i].configuration.text
      }
    }
  }
}
