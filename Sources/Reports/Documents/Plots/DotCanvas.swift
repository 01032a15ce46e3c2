/// How a curve is drawn: its color, and the mark or dash pattern that identifies it without color.
package struct CurvePen {
  /// The index of the mark and dash pattern, from 0 to 3.
  package var index: Int
  package var style: Style

  /// Creates the pen of the scenario or region with this index.
  package init(_ index: Int, style: Style? = nil) {
    (self.index, self.style) = (index % 4, style ?? .series(index))
  }

  /// The faint, dashed pen for a p99 curve that is drawn in the same plot as the median.
  package static let tail: CurvePen = CurvePen(1, style: .faint)

  /// The character with which a curve is drawn without braille.
  package var mark: Character { Array("*ox+")[index] }

  /// Returns whether the dash pattern has a dot at this step along the curve.
  func drawsDot(atStep step: Int) -> Bool {
    let pattern = Array(["#", "#####   ", "#  ", "#####  #  "][index])
    return pattern[step % pattern.count] == "#"
  }
}

/// A grid of dots under the cells of a chart: 2 by 4 in each cell with braille, otherwise one.
struct DotCanvas {
  let columns: Int
  let rows: Int
  private let isBraille: Bool
  /// Whether color tells the curves apart, so that they need no dashes.
  private let hasColor: Bool
  /// The dots of each cell, and the pen that drew in it last.
  private var cells: [(dots: UInt8, pen: CurvePen)?]

  init(columns: Int, rows: Int, frame: ReportFrame) {
    (self.columns, self.rows, isBraille) = (columns, rows, frame.charset == .braille)
    hasColor = frame.options.color && frame.options.theme != .mono
    cells = Array(repeating: nil, count: columns * rows)
  }

  var dotColumns: Int { isBraille ? 2 * columns : columns }
  private var dotsPerRow: Int { isBraille ? 4 : 1 }

  /// Returns the row of cells for a height between 0 (bottom) and 1 (top).
  func row(atHeight height: Double) -> Int { dotRow(atHeight: height) / dotsPerRow }

  private func dotRow(atHeight height: Double) -> Int {
    Int((1 - height) * Double(rows * dotsPerRow - 1) + 0.5)
  }

  /// The bits of a cell's dots from top to bottom, left column first (Unicode 15, chapter 21.1).
  private static let braille: [[UInt8]] = [[0x01, 0x02, 0x04, 0x40], [0x08, 0x10, 0x20, 0x80]]

  /// Draws a curve with one height for each dot column; nil leaves a gap. Jumps are connected.
  mutating func drawCurve(heights: [Double?], with pen: CurvePen) {
    var (step, previous) = (0, Int?.none)
    for (x, height) in heights.enumerated() {
      let (start, end) = (previous, height.map(dotRow))
      previous = end
      guard let end else { continue }
      let direction = (end - (start ?? end)).signum()
      for y in stride(from: (start ?? end) + direction, through: end, by: direction | 1) {
        // The first dot after a gap is always set, because it may be the only one.
        if !isBraille || hasColor || start == nil || pen.drawsDot(atStep: step) {
          setDot(x: x, y: y, pen)
        }
        step += 1
      }
    }
  }

  private mutating func setDot(x: Int, y: Int, _ pen: CurvePen) {
    guard 0..<dotColumns ~= x, 0..<rows * dotsPerRow ~= y else { return }
    let cell = isBraille ? y / 4 * columns + x / 2 : y * columns + x
    cells[cell] = ((cells[cell]?.dots ?? 0) | Self.braille[x % 2][y % 4], pen)
  }

  /// Returns one row of the canvas as colored text.
  func spans(inRow row: Int) -> [Span] {
    var spans: [Span] = []
    for cell in cells[row * columns..<(row + 1) * columns] {
      let dots = Character(Unicode.Scalar(0x2800 + UInt32(cell?.dots ?? 0)) ?? " ")
      let character = cell.map { isBraille ? dots : $0.pen.mark } ?? " "
      if spans.last?.style != cell?.pen.style ?? .plain {
        spans.append(Span("", cell?.pen.style ?? .plain))
      }
      spans[spans.count - 1].text.append(character)
    }
    return spans
  }
}
