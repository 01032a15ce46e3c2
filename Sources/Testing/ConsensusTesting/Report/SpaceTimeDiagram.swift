/// A diagram of the events that led to a violation, with one column per node and time running
/// downward. A message is an arrow on the line of its arrival, with its kind and fields beside it.
public struct SpaceTimeDiagram {
  /// The style of the drawing.
  public struct Style: Hashable, Sendable {
    /// Columns of text, 40 to 200.
    public var width = 80
    /// The maximum number of lines of events. The latest and the most relevant are drawn.
    public var height = 28
    /// Whether to mark crashes and losses by colour as well.
    public var hasColor = false

    public init() {}
  }

  public let lines: [String]
  /// Whether no row was omitted for lack of room.
  let isComplete: Bool

  /// Returns the key to the symbols in the diagram and the violation message of `trace`. It
  /// explains roles and log positions only if the nodes have reported any.
  package static func legend(for trace: [TraceRecord]) -> [String] {
    let names =
      trace.contains { $0.kind == .role || $0.observation != nil }
      ? [
        "legend    F2 follower in term 2 (P pre-candidate, C candidate, L leader,",
        "          N learner), c1 client, f1 fault, k1 key, 5@2 index 5 in term 2,",
      ] : ["legend    c1 client, f1 fault, k1 key,"]
    return names + [
      "          o--> delivered, o--x lost, o to itself, ! duplicated, [3] 3 items,",
      "          + step of a node, * fault or result, # disk error, z paused, . down",
    ]
  }

  public init(_ trace: [TraceRecord], of finding: Finding, nodes: Int, style: Style = Style()) {
    self.init(trace, of: finding, nodes: nodes, style: style, extraHeight: 0)
  }

  /// Draws the faults first. If they need more than half of the height, the diagram grows by up to
  /// `extraHeight` lines.
  init(_ trace: [TraceRecord], of finding: Finding, nodes: Int, style: Style, extraHeight: Int) {
    let past = CausalPast(of: finding, in: trace).records
    let shown = Self.columns(past, finding, nodes)
    let canvas = DiagramCanvas(nodes: shown, width: min(200, max(40, style.width)))
    let all = Self.rows(past, finding, canvas)
    let extra = min(extraHeight, max(0, all.faultLineCount - style.height / 2))
    let (chosen, hasGaps) = Self.select(from: all, height: style.height + extra)
    let left = all.reduce(0) { $0 + $1.lines.count } - chosen.count
    var lines = [canvas.header]
    if left > 0 {
      let which = hasGaps ? "less relevant" : "earlier"
      lines.append("  ... \(left) \(which) \(left == 1 ? "line" : "lines") omitted")
    }
    lines += chosen
    let hidden = nodes - shown.count
    if hidden > 0 {
      lines.append("  \(hidden) of \(nodes) nodes omitted (not involved)")
    }
    self.lines = style.hasColor ? lines.map(Self.coloured) : lines
    isComplete = left == 0
  }

  /// Draws a run whole if that takes at most `completeHeight` lines. Of a longer one, it draws
  /// the steps that led to the violation, and marks each gap.
  init(
    inDetail trace: [TraceRecord], of finding: Finding, nodes: Int, style: Style,
    completeHeight: Int
  ) {
    let detail = DiagramDetail(finding, in: trace)
    let canvas = DiagramCanvas(
      nodes: Self.columns(detail.records, finding, nodes), width: min(200, max(40, style.width)))
    let rows = DiagramRows.rows(of: detail.records, on: canvas, focus: detail.focus, detail: detail)
    let fits = rows.reduce(0) { $0 + $1.lines.count } <= completeHeight
    isComplete = fits && detail.routine.isEmpty
    let chosen = fits ? Array(rows.indices) : detail.select(from: rows, height: style.height)
    var lines = [canvas.header]
    for (previous, index) in zip([-1] + chosen, chosen) {
      let gap = index - previous - 1
      if gap > 0 { lines += gap == 1 ? rows[index - 1].lines : ["  ... \(gap) steps omitted"] }
      lines += rows[index].lines
    }
    let hidden = nodes - canvas.nodes.count
    if hidden > 0 { lines.append("  \(hidden) of \(nodes) nodes omitted") }
    self.lines = style.hasColor ? lines.map(Self.coloured) : lines
  }

  /// Returns the rows of `past`. Client requests are left out if they do not explain the violation.
  private static func rows(
    _ past: [TraceRecord], _ finding: Finding, _ canvas: DiagramCanvas
  ) -> [DiagramRows.Row] {
    let focus = ViolationFocus(finding, in: past)
    func draw(_ records: [TraceRecord]) -> [DiagramRows.Row] {
      DiagramRows.rows(of: records, on: canvas, focus: focus)
    }
    if finding.kind == .liveness && !finding.isMissedDeadline || focus.isAboutRaftState {
      let own = draw(past.filter { $0.client == nil || focus.isOfSlowRequest($0) })
      if own.count > 4 { return own }
    }
    return draw(past)
  }

  /// Returns at most `height` lines in their original order: those of the last three rows and of
  /// the faults, then the others by relevance, latest first. Among equally relevant rows, the last
  /// few come first, and then the rarest. `hasGaps` tells whether rows between them are
  /// omitted.
  private static func select(from rows: [DiagramRows.Row], height: Int)
    -> (lines: [String], hasGaps: Bool)
  {
    func rank(_ i: Int) -> (Int, Relevance, Int, Int) {
      let tier = i >= rows.count - 3 ? 2 : rows[i].isOfFault ? 1 : 0
      let isRecent = i >= rows.count - height / 4
      return (tier, rows[i].relevance, isRecent ? .max : rows[i].rarity, i)
    }
    var available = height
    var chosen: [Int] = []
    for i in rows.indices.sorted(by: { rank($0) > rank($1) }) {
      available -= rows[i].lines.count
      guard available >= 0 else { break }
      chosen.append(i)
    }
    let hasGaps = chosen.count < rows.count - (chosen.min() ?? rows.count)
    return (chosen.sorted().flatMap { rows[$0].lines }, hasGaps)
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
