import FedsimResults
import FedsimText

/// The layout that all terminal charts share: labels on the left, a drawing area, and names on the
/// right.
struct TerminalPlot {

  struct Curve {
    /// One height between 0 and 1 for each dot column; nil where there is no data.
    var heights: [Double?]
    var pen: CurvePen
    /// The text at the right end of the curve.
    var label: String
  }

  let frame: ReportFrame
  /// The width of the labels on the left, in terminal columns.
  private let left: Int
  /// The width of the drawing area, in terminal columns.
  let columns: Int

  /// Creates the widest plot that leaves room for the labels on both sides.
  init(_ frame: ReportFrame, left: [String] = [], right: [String]) {
    let width = frame.options.width
    (self.frame, self.left) = (frame, min(max(7, left.width), width * 2 / 5))
    columns = width - self.left - 2 - min(right.width + 1, width / 3)
  }

  /// The number of dots across the drawing area. A braille character is two dots wide.
  var dotColumns: Int { frame.charset == .braille ? 2 * columns : columns }

  /// Returns `curves` drawn in `rows` lines. Earlier ticks win where labels would collide.
  func lines(_ curves: [Curve], ticks: [AxisTick], rows: Int) -> [Line] {
    var canvas = DotCanvas(columns: columns, rows: rows, frame: frame)
    for curve in curves.reversed() { canvas.drawCurve(heights: curve.heights, with: curve.pen) }
    var labels = [String?](repeating: nil, count: rows)
    for tick in ticks {
      let row = canvas.row(atHeight: tick.position)
      let near = rows < 9 ? row...row : max(0, row - 1)...min(rows - 1, row + 1)
      if labels[near].allSatisfy({ $0 == nil }) { labels[row] = tick.label }
    }
    let ends = Self.endLabelRows(curves.map { $0.heights.compactMap(\.self).last }, canvas)
    return (0..<rows).map { row in
      var line = leftMargin(labels[row] ?? "", isTick: labels[row] != nil)
      line.spans += canvas.spans(inRow: row)
      if let index = ends.firstIndex(of: row) {
        line.append(" " + curves[index].label, curves[index].pen.style)
      }
      return line
    }
  }

  /// Returns the row for each curve's label: as near to the curve's end as possible, without two
  /// labels sharing a row.
  private static func endLabelRows(_ ends: [Double?], _ canvas: DotCanvas) -> [Int?] {
    let order = ends.indices.filter { ends[$0] != nil }.sorted { ends[$0] ?? 0 > ends[$1] ?? 0 }
    var (rows, next) = ([Int?](repeating: nil, count: ends.count), 0)
    for (rank, index) in order.enumerated() {
      let row = max(
        next, min(canvas.row(atHeight: ends[index] ?? 0), canvas.rows - order.count + rank))
      (rows[index], next) = (row, row + 1)
    }
    return rows
  }

  /// Returns one row of `cells` with a label on each side.
  func labeledRow(
    _ label: String, _ cells: String, _ rightLabel: String = "", style: Style = .plain
  ) -> Line {
    var line = leftMargin(label, isTick: false)
    line.append(cells.paddedRight(to: columns) + " " + rightLabel, style)
    return line
  }

  /// Returns one row of styled `cells` with a label on each side.
  func labeledRow(_ label: String, _ cells: [Span], _ rightLabel: String) -> Line {
    var line = leftMargin(label, isTick: false)
    line.spans += cells
    let padding = String(repeating: " ", count: max(0, columns - Line(cells).columns))
    line.append(padding + " " + rightLabel, .faint)
    return line
  }

  /// Returns the rows of bars that show the faults and operator steps of `run`.
  func faultLanes(_ run: SeedResult, _ axis: TimeAxis) -> [Line] {
    FaultLanes(axis: axis, run: run).lanes().map { labeledRow("faults", $0) }
  }

  /// Returns the horizontal axis and its labels. Earlier ticks win where labels would collide.
  func xAxisLines(_ ticks: [AxisTick]) -> [Line] {
    var rule = [Character](repeating: "─", count: columns)
    var labels = [Character](repeating: " ", count: frame.options.width)
    for tick in ticks {
      let column = Int(tick.position * Double(columns - 1) + 0.499_999)
      let count = tick.label.count
      let first = min(left + 2 + column - (column == 0 ? 0 : count / 2), labels.count - count)
      guard
        labels[max(0, first - 2)..<min(labels.count, first + count + 2)].allSatisfy(\.isWhitespace)
      else { continue }
      rule[column] = "┴"
      labels.replaceSubrange(first..<first + count, with: tick.label)
    }
    return [Line(String(repeating: " ", count: left + 1) + "└" + rule), Line(String(labels))]
  }

  private func leftMargin(_ label: String, isTick: Bool) -> Line {
    Line(label.cut(to: left).paddedLeft(to: left) + (isTick ? " ┤" : " │"))
  }
}
