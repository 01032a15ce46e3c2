/// The nodes that one command has printed, and the evidence that they are all of the cluster's.
struct NodeList {
  private(set) var nodes: [ClusterNode] = []
  /// Whether the list has its beginning, and no filter has selected its items.
  var hasStart: Bool
  var isTable: Bool
  /// Whether something marks the end of the list.
  var hasEnd: Bool = false
  /// Whether an item could not be read.
  var hasGaps: Bool = false
  /// Whether the format shows the roles of the nodes.
  var hasRoles: Bool = true
  /// The number of nodes on further pages, which is zero if unknown; nil on the last page.
  var nextPages: Int?

  /// The command that tells everything about the nodes.
  static let command: String = "kubectl get nodes -o json"

  init(hasStart: Bool, isTable: Bool = false) {
    (self.hasStart, self.isTable) = (hasStart, isTable)
  }

  var isWhole: Bool { hasStart && hasEnd && !hasGaps }

  var description: String { "a \(isTable ? "table" : "list") of \(counted(nodes.count, "node"))" }

  mutating func add(_ node: ClusterNode) throws(ImportError) {
    nodes.append(node)
    try ImportLimit.nodes.check(nodes.count)
  }
}
