import FedsimHostileWorld
import FedsimSimKernel

/// A condition on the state of all nodes that must hold after every step of a trial.
///
///     .always("one leader") { nodes in nodes.count(where: \.isLeader) <= 1 }
public struct ClusterInvariant<Node: SimulatedNode> {
  private let name: String
  private let describe: ((Node) -> Any)?
  /// Returns the condition for a new trial, with a memory of its own.
  private let makeCondition: () -> (ClusterState<Node>) -> Bool

  /// Returns an invariant that fails as soon as `condition` returns false. The report then prints
  /// what `showing` returns for each node.
  public static func always(
    _ name: String, showing: ((Node) -> Any)? = nil,
    _ condition: @escaping (ClusterState<Node>) -> Bool
  ) -> Self {
    Self(name: name, describe: showing) { condition }
  }

  /// Returns an invariant that also depends on earlier states, such as the values that were ever
  /// chosen. `condition` can change a memory, which is `initial` at the start of each trial and
  /// survives all crashes. It must be a value type.
  public static func always<Memory>(
    _ name: String, remembering initial: Memory, showing: ((Node) -> Any)? = nil,
    _ condition: @escaping (ClusterState<Node>, inout Memory) -> Bool
  ) -> Self {
    Self(name: name, describe: showing) {
      var memory = initial
      return { condition($0, &memory) }
    }
  }

  /// Returns the check of `invariants` for one run of `trial`.
  @usableFromInline static func check(_ invariants: [Self], in trial: Trial)
    -> (ContiguousArray<Node?>, NodeID, SimTime) -> Finding?
  {
    let conditions = invariants.map { $0.makeCondition() }
    return { nodes, changed, now in
      // The step of a blocked node has not ended.
      guard nodes[changed.index]?.isInBlockingSync != true else { return nil }
      let state = ClusterState(nodes, memberCount: trial.members, now: now)
      return conditions.firstIndex { !$0(state) }.map {
        invariants[$0].finding(in: state, changed: changed)
      }
    }
  }

  private func finding(in state: ClusterState<Node>, changed: NodeID) -> Finding {
    let step = state[changed] == nil ? "\(changed) stopped" : "a step of \(changed)"
    let shown = describe.map { describe in
      zip(state.ids, state).map { "\n\($0): \(describe($1))" }.joined()
    }
    return Finding(
      .safety, Finding.userInvariant, site: name,
      "\"\(name)\" does not hold after \(step)" + (shown ?? ""), at: state.now, nodes: [changed])
  }
}

extension Finding {
  /// The `invariant` of a finding that a `ClusterInvariant` made. Its name is the `site`.
  static let userInvariant: String = "Invariant"
}

/// The nodes of a trial at one instant, as a collection in the order of their IDs. It omits the
/// nodes that are down, and those whose handler is waiting for a blocking sync.
public struct ClusterState<Node: SimulatedNode>: RandomAccessCollection {
  /// The IDs of the nodes in the collection.
  public let ids: [NodeID]
  /// The number of initial members, including those that are down.
  public let memberCount: Int
  public let now: SimTime
  private let nodes: [Node]

  init(_ all: ContiguousArray<Node?>, memberCount: Int, now: SimTime) {
    ids = all.indices.filter { all[$0]?.isInBlockingSync == false }.map { NodeID($0) }
    nodes = ids.compactMap { all[$0.index] }
    self.memberCount = memberCount
    self.now = now
  }

  public var startIndex: Int { 0 }
  public var endIndex: Int { nodes.count }
  public subscript(position: Int) -> Node { nodes[position] }

  /// Returns the node with this ID; nil if the collection omits it.
  public subscript(id: NodeID) -> Node? { ids.firstIndex(of: id).map { nodes[$0] } }

  /// Returns whether `condition` holds for every two different nodes, in both orders.
  public func allPairs(satisfy condition: (Node, Node) -> Bool) -> Bool {
    indices.allSatisfy { a in indices.allSatisfy { $0 == a || condition(nodes[a], nodes[$0]) } }
  }
}
