/// The story of a failure: a column a node, time down, an arrow from the column of the sender to
/// that of the receiver on the line of the arrival. Only what the finding follows from is drawn.
///
///     x lost   ! arrived twice   z paused   # disk failed   . down   F P C L N roles, with terms
public struct SpaceTimeDiagram {
  /// The style of the drawing.
  public struct Style: Hashable, Sendable {
    /// Columns of text, 40 to 200.
    public var width = 80
    /// Most lines of events; the latest are drawn.
    public var height = 28
    /// Whether to mark crashes and losses by colour as well.
    public var hasColor = false

    public init() {}
  }

  public let lines: [String]

  /// The key to the symbols in diagrams and violation messages.
  package static let legend: [String] = [
    "legend    F2 follower in term 2 (P pre-candidate, C candidate, L leader,",
    "          N learner), c1 client, f1 fault, k1 key, 5@2 index 5 in term 2,",
    "          o--> delivered, o--x lost, ! duplicated, z paused, . down",
  ]

  public init(_ trace: [TraceRecord], of finding: Finding, nodes: Int, style: Style = Style()) {
    let past = CausalPast(of: finding, in: trace).records
    let shown = Self.columns(past, finding, nodes)
    let canvas = DiagramCanvas(nodes: shown, width: min(200, max(40, style.width)))
    let all = Self.rows(past, finding, canvas)
    let left = all.count - style.height
    var lines = [canvas.header]
    if left > 0 { lines.append("  ... \(left) earlier lines omitted") }
    lines += all.suffix(style.height)
    let hidden = nodes - shown.count
    if hidden > 0 {
      lines.append("  \(hidden) of \(nodes) nodes omitted (not involved)")
    }
    self.lines = style.hasColor ? lines.map(Self.coloured) : lines
  }

  /// Clients that ask in vain say nothing of why nobody answers: what nodes do comes first.
  private static func rows(
    _ past: [TraceRecord], _ finding: Finding, _ canvas: DiagramCanvas
  ) -> [String] {
    let isOfStore = "MLW".contains(finding.invariant.prefix(1)) && finding.kind != .liveness
    func draw(_ records: [TraceRecord]) -> [String] {
      var rows = DiagramRows(canvas: canvas, storeOf: isOfStore ? finding.nodes : [])
      for record in records { rows.add(record) }
      return rows.finished()
    }
    if finding.kind == .liveness {
      let own = draw(past.filter { $0.client == nil })
      if own.count > 4 { return own }
    }
    return draw(past)
  }

  /// The nodes that send, crash or change roles in what is drawn; at most nine.
  private static func columns(
    _ past: [TraceRecord], _ finding: Finding, _ nodes: Int
  ) -> [NodeID] {
    var active = NodeSet(finding.nodes)
    for record in past {
      switch record.kind {
      case .receive, .role, .crash, .answer, .halt:
        if let node = record.node { active.insert(node) }
      default: break
      }
    }
    let chosen = active.nodes.isEmpty ? (0..<nodes).map { NodeID($0) } : active.nodes
    guard chosen.count > 9 else { return chosen }
    let named = finding.nodes.prefix(9)
    let others = chosen.filter { !named.contains($0) }.prefix(9 - named.count)
    return (named + others).sorted()
  }

  /// Returns `line`, in bold for terminals if it shows a crash or a halt.
  private static func coloured(_ line: String) -> String {
    line.contains("CRASH") || line.contains("HALT") ? "\u{1B}[1m\(line)\u{1B}[0m" : line
  }
}
