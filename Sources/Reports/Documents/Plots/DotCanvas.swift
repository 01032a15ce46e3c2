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

  /// Returns whether the dash pattern has a dot at this step along the curve.
  func drawsDot(atStep step: Int) -> Bool {
    let pattern = Array(["#", "#####   ", "#  ", "#####  #  "][index])
    return pattern[step % pattern.count] == "#"
  }
}

/// A grid of dots under the cells of a chart: 2 by 4 in each cell with braille, and otherwise one
/// in each third of its height.
struct DotCanvas {
  let columns: Int
  let rows: Int
  private let charset: DisplayOptions.Charset
  /// Whether color tells the curves apart, so that they need no dashes.
  private let hasColor: Bool
  /// The glyph of each cell, and the pen that drew in it last.
  private var cells: [(glyph: Character, pen: CurvePen)?]

  /// The number of cells from one marker of a curve to the next.
  private static let markerDistance: Int = 7
  private static let emptyBraille: UInt32 = 0x2800

  init(columns: Int, rows: Int, frame: ReportFrame) {
    (self.columns, self.rows, charset) = (columns, rows, frame.charset)
    hasColor = frame.options.color && frame.options.theme != .mono
    cells = Array(repeating: nil, count: columns * rows)
  }

  private var isBraille: Bool { charset == .braille }
  private var dotsPerRow: Int { isBraille ? 4 : 3 }

  /// Returns the row of cells for a height between 0 (bottom) and 1 (top).
  func row(atHeight height: Double) -> Int { dotRow(atHeight: height) / dotsPerRow }

  private func dotRow(atHeight height: Double) -> Int {
    // Without braille, the ends of the axis are in the middle of their rows, beside their ticks.
    let inset = isBraille ? 0 : 1
    return inset + Int((1 - height.clampedToUnit) * Double(rows * dotsPerRow - 1 - 2 * inset) + 0.5)
  }

  /// The bits of a cell's dots from top to bottom, left column first (Unicode 15, chapter 21.1).
  private static let braille: [[UInt8]] = [[0x01, 0x02, 0x04, 0x40], [0x08, 0x10, 0x20, 0x80]]

  /// Draws `curve`, and connects its jumps. Without braille, `hasMarkers` puts the marker of its
  /// pen into some of its cells.
  mutating func draw(_ curve: TerminalPlot.Curve, hasMarkers: Bool) {
    if isBraille {
      drawDots(heights: curve.heights, with: curve.pen)
    } else {
      drawStrokes(heights: curve.heights, with: curve.pen, hasMarkers: hasMarkers)
    }
    guard curve.endsInFailures, let x = curve.heights.lastIndex(where: { $0 != nil }) else {
      return
    }
    let row = row(atHeight: curve.heights[x] ?? 0)
    cells[row * columns + (isBraille ? x / 2 : x)] = ("×", curve.pen)
  }

  private mutating func drawStrokes(heights: [Double?], with pen: CurvePen, hasMarkers: Bool) {
    // The markers of curves that coincide fall into different cells.
    var (step, previous) = (Self.markerDistance - 2 * pen.index, Int?.none)
    for (column, height) in heights.enumerated() {
      let dot = height.map(dotRow)
      defer { previous = dot.map { $0 / dotsPerRow } }
      guard let dot else { continue }
      let (end, third) = dot.quotientAndRemainder(dividingBy: dotsPerRow)
      let direction = (end - (previous ?? end)).signum()
      for row in stride(from: (previous ?? end) + direction, through: end, by: direction | 1) {
        let isMarked = hasMarkers && step.isMultiple(of: Self.markerDistance)
        let stroke = row == end ? charset.strokes[third] : "│"
        step += 1
        // A stroke must not hide the marker of another curve.
        let covered = cells[row * columns + column]?.glyph
        guard isMarked || covered.map(charset.markers.contains) != true else { continue }
        cells[row * columns + column] = (isMarked ? charset.markers[pen.index] : stroke, pen)
      }
    }
  }

  private mutating func drawDots(heights: [Double?], with pen: CurvePen) {
    var (step, previous) = (0, Int?.none)
    for (x, height) in heights.enumerated() {
      let (start, end) = (previous, height.map(dotRow))
      previous = end
      guard let end else { continue }
      let direction = (end - (start ?? end)).signum()
      for y in stride(from: (start ?? end) + direction, through: end, by: direction | 1) {
        // The first dot after a gap is always set, because it may be the only one.
        if hasColor || start == nil || pen.drawsDot(atStep: step) {
          setDot(x: x, y: y, pen)
        }
        step += 1
      }
    }
  }

  private mutating func setDot(x: Int, y: Int, _ pen: CurvePen) {
    let cell = y / 4 * columns + x / 2
    let code = cells[cell]?.glyph.unicodeScalars.first?.value ?? Self.emptyBraille
    guard code >= Self.emptyBraille,
      let glyph = Unicode.Scalar(code | UInt32(Self.braille[x % 2][y % 4]))
    else { return }
    cells[cell] = (Character(glyph), pen)
  }

  /// Returns one row of the canvas as colored text.
  func spans(inRow row: Int) -> [Span] {
    var spans: [Span] = []
    for cell in cells[row * columns..<(row + 1) * columns] {
      if spans.last?.style != cell?.pen.style ?? .plain {
        spans.append(Span("", cell?.pen.style ?? .plain))
      }
      spans[spans.count - 1].text.append(cell?.glyph ?? " ")
    }
    return spans
  }
}
