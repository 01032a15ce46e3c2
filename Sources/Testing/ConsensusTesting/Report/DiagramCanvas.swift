import FedsimText

/// The layout of a diagram: the time, one narrow column per node, and a caption.
struct DiagramCanvas {
  let nodes: [NodeID]
  let width: Int
  /// The number of characters before the first node's column.
  private static let margin = 10
  private let columnWidth: Int

  init(nodes: [NodeID], width: Int) {
    self.nodes = nodes
    self.width = width
    columnWidth = min(6, max(4, 20 / max(1, nodes.count)))
  }

  /// Returns the offset of the column of `node`; nil if the node is not drawn.
  func offset(of node: NodeID) -> Int? {
    nodes.firstIndex(of: node).map { Self.margin + $0 * columnWidth }
  }

  var header: String {
    var line = Array("  time, s")
    for node in nodes { write("\(node)", at: offset(of: node) ?? 0, on: &line) }
    return String(line)
  }

  /// Returns a line at `time` with the sign of each node in its column.
  func line(at time: SimTime, signs: [Character]) -> [Character] {
    var line = Array("  " + time.secondsText(decimals: 3))
    for (i, sign) in signs.enumerated() {
      write(String(sign), at: Self.margin + i * columnWidth, on: &line)
    }
    return line
  }

  /// Returns a line without a time, with the sign of each node in its column.
  func continuation(signs: [Character]) -> [Character] {
    var line = line(at: .zero, signs: signs)
    write(String(repeating: " ", count: Self.margin), at: 0, on: &line)
    return line
  }

  /// Overwrites `line` with `text` from `offset` on, and shortens text that exceeds the width.
  func write(_ text: String, at offset: Int, on line: inout [Character]) {
    var text = Array(text)
    let available = width - offset
    guard available > 0 else { return }
    if text.count > available { text = text.prefix(available - 1) + ["~"] }
    while line.count < offset + text.count { line.append(" ") }
    line.replaceSubrange(offset..<offset + text.count, with: text)
  }

  /// Draws an arrow between two columns. A lost message ends in "x".
  func arrow(from: Int, to: Int, isLost: Bool, on line: inout [Character]) {
    let shaft = String(repeating: "-", count: abs(to - from) - 2)
    let tip = isLost ? "x" : from < to ? ">" : "<"
    write(from < to ? "o" + shaft + tip : tip + shaft + "o", at: min(from, to + 1), on: &line)
  }

  /// Returns `line` with `caption` to the right of the columns. A long caption takes up to four
  /// lines.
  func captioned(_ line: [Character], _ caption: String, signs: [Character]) -> [String] {
    let offset = Self.margin + nodes.count * columnWidth - 1
    let caption = terminalSafe(caption)
    var parts = [caption[...]]
    while parts.count < 4, let rest = parts.last, rest.count > width - offset,
      let space = rest.prefix(max(0, width - offset + 1)).dropFirst(2).lastIndex(of: " ")
    {
      parts.replaceSubrange((parts.count - 1)..., with: [rest[..<space], " " + rest[space...]])
    }
    let continuation = continuation(signs: signs)
    return zip(parts, [line] + parts.map { _ in continuation }).map { part, line in
      var line = line
      write(String(part), at: offset, on: &line)
      while line.last == " " { line.removeLast() }
      return String(line)
    }
  }

  /// Returns a line that belongs to no node, such as the start of a fault.
  func banner(_ text: String, at time: SimTime) -> String {
    var line = self.line(at: time, signs: [])
    write("* " + terminalSafe(text), at: Self.margin, on: &line)
    return String(line)
  }
}
