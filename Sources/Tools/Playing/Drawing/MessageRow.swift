import FedsimDocuments
import FedsimSimKernel
import FedsimText

/// A row on which messages move between the columns of their regions.
struct MessageRow {
  private static let longestLabel: Int = 12

  private let layout: RegionColumns
  private let glyphs: Glyphs
  /// What each column shows; nil where it is free.
  private var cells: [Span?]

  /// Creates a row that has a wall before each of the regions `walls`.
  init(_ layout: RegionColumns, _ glyphs: Glyphs, walls: [Int]) {
    (self.layout, self.glyphs) = (layout, glyphs)
    cells = Array(repeating: nil, count: layout.totalWidth)
    for region in walls { cells[layout.wall(before: region)] = Span(glyphs.wall, .harm) }
  }

  var spans: [Span] { cells.map { $0 ?? Span(" ") }.merged }

  /// Draws the most interesting messages first. One whose label has no room is only an arrowhead.
  /// Unless it `labelsAll`, so are those that are not notable.
  mutating func draw(_ messages: [Scene.Message], labelsAll: Bool, color: Style) {
    let ranked = messages.ordered {
      ($1.interest, $1.progress, $0.from, $0.to) < ($0.interest, $0.progress, $1.from, $1.to)
    }
    for message in ranked {
      let (start, end) = (layout.center(of: message.from), layout.center(of: message.to))
      guard layout.visible.contains(message.from) || layout.visible.contains(message.to) else {
        continue
      }
      let head = start + Int((Double(end - start) * message.progress).rounded())
      let style: Style = message.interest == .routine ? .faint : color
      let isRightwards = message.to > message.from
      if labelsAll || message.interest == .notable {
        let label = Self.printable(message.label)
        let target = "\(message.to + 1)"
        let text =
          isRightwards
          ? label + glyphs.line + glyphs.rightwards + target
          : target + glyphs.leftwards + glyphs.line + label
        let first = isRightwards ? head - text.count + 1 : head
        if place(text, at: first, style) { continue }
      }
      _ = place(isRightwards ? glyphs.rightwards : glyphs.leftwards, at: head, style)
    }
  }

  /// Returns a label of which every character takes one column.
  private static func printable(_ label: String) -> String {
    let safe = terminalSafe(label)
    return safe.allSatisfy { $0.columns == 1 } ? safe.cut(to: longestLabel) : "object"
  }

  /// Writes `text` near `position` if that leaves a gap to its neighbors, and says whether it did.
  private mutating func place(_ text: String, at position: Int, _ style: Style) -> Bool {
    guard text.count <= cells.count else { return false }
    let first = min(max(position, 0), cells.count - text.count)
    let surroundings = (first - 1..<first + text.count + 1).clamped(to: cells.indices)
    guard cells[surroundings].allSatisfy({ $0 == nil }) else { return false }
    for (offset, character) in text.enumerated() {
      cells[first + offset] = Span(String(character), style)
    }
    return true
  }
}
