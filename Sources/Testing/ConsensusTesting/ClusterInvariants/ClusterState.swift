import FedsimHostileWorld
import FedsimSimKernel
import FedsimText

/// The nodes of a trial at one instant, as a collection in the order of their IDs. It omits the
/// nodes that are down, and those whose handler is waiting for a blocking sync.
public struct ClusterState<Node: SimulatedNode>: RandomAccessCollection {
  /// The IDs of the nodes in the collection.
  public let ids: [NodeID]
  /// The number of initial members, including those that are down.
  public let memberCount: Int
  /// All nodes by index. This is the world's own array, so creating a state copies no node.
  private let all: ContiguousArray<Node?>
  private let time: SimTime
  private let access: StateAccess?

  public var now: SimTime {
    access?.hasReadClock = true
    return time
  }

  init(_ all: ContiguousArray<Node?>, memberCount: Int, now: SimTime, access: StateAccess? = nil) {
    let ids = all.indices.filter { all[$0]?.isInBlockingSync == false }.map { NodeID($0) }
    self.init(all, ids: ids, memberCount: memberCount, now: now, access: access)
  }

  /// Creates the state of the nodes `ids`, which must be up.
  init(
    _ all: ContiguousArray<Node?>, ids: [NodeID], memberCount: Int, now: SimTime,
    access: StateAccess?
  ) {
    self.all = all
    self.ids = ids
    self.memberCount = memberCount
    time = now
    self.access = access
  }

  public var startIndex: Int { 0 }
  public var endIndex: Int { ids.count }

  public subscript(position: Int) -> Node {
    access?.hasIterated = true
    guard let node = all[ids[position].index] else { preconditionFailure("a listed node is down") }
    return node
  }

  /// Returns the node with this ID; nil if the collection omits it.
  public subscript(id: NodeID) -> Node? { ids.contains(id) ? all[id.index] : nil }

  /// Returns whether `condition` holds for every two different nodes, in both orders.
  public func allPairs(satisfy condition: (Node, Node) -> Bool) -> Bool {
    // A loop over a range is generic, and slow in a debug build.
    let count = endIndex
    var first = 0
    while first < count {
      let node = self[first]
      var second = 0
      while second < count {
        if first != second, !condition(node, self[second]) { return false }
        second += 1
      }
      first += 1
    }
    return true
  }

  /// Returns a line break and a description for each node; nothing without `describe`.
  func lines(showing describe: ((Node) -> Any)?) -> String {
    guard let describe else { return "" }
    return zip(ids, self).map { "\n\($0): \(describe($1))" }.joined()
  }
}

/// Records what a condition has read of a `ClusterState`.
final class StateAccess {
  var hasReadClock: Bool = false
  /// Whether it has gone through the collection, rather than asking for nodes by their IDs.
  var hasIterated: Bool = false
}

extension [NodeID] {
  /// The names of the nodes as a list in a sentence.
  var listed: String { map(\.description).listed }
}
