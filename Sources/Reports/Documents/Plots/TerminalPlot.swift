import FedsimText

/// The layout that all terminal charts share: labels on the left, a drawing area, and names on the
/// right.
package struct TerminalPlot {
  package struct Curve {
    /// One height between 0 and 1 for each dot column; nil where there is no data.
    package var heights: [Double?]
    package var pen: CurvePen
    /// The text at the right end of the curve.
    package var label: String
    /// Whether the curve has no values beyond its last one, because those requests have failed. It
    /// then ends in a cross, and its label stands above those of the others.
    var endsInFailures: Bool

    package init(heights: [Double?], pen: CurvePen, label: String, endsInFailures: Bool = false) {
      self.endsInFailures = endsInFailures
      self.heights = heights
      self.pen = pen
      self.label = label
    }
  }

  /// The text at the right end of a curve, with the height and the row in which the curve ends.
  package struct EndLabel {
    package var text: Span
    package var height: Double
    package var row: Int

    package init(text: Span, height: Double, row: Int) {
      self.text = text
      self.height = height
      self.row = row
    }
  }

  package let frame: ReportFrame
  /// The width of the labels on the left, in terminal columns.
  private let left: Int
  /// The width of the drawing area, in terminal columns.
  package let columns: Int

  /// Creates the widest plot that leaves room for the labels on both sides. Those on the right get
  /// at most one part in `rightShare` of the width.
  package init(_ frame: ReportFrame, left: [String] = [], right: [String], rightShare: Int = 3) {
    let width = frame.options.width
    (self.frame, self.left) = (frame, min(max(7, left.width), width * 2 / 5))
    columns = max(2, width - self.left - 2 - min(right.width + 1, width / rightShare))
  }

  /// The number of dots across the drawing area. A braille character is two dots wide.
  package var dotColumns: Int { frame.charset == .braille ? 2 * columns : columns }

  /// Returns `curves` drawn in `rows` lines. Earlier ticks win where labels would collide.
  package func lines(_ curves: [Curve], ticks: [AxisTick], rows: Int) -> [Line] {
    var canvas = DotCanvas(columns: columns, rows: rows, frame: frame)
    for curve in curves.reversed() { canvas.draw(curve, hasMarkers: curves.count > 1) }
    var labels = [String?](repeating: nil, count: rows)
    for tick in ticks {
      let row = canvas.row(atHeight: tick.position)
      let near = rows < 9 ? row...row : max(0, row - 1)...min(rows - 1, row + 1)
      if labels[near].allSatisfy({ $0 == nil }) { labels[row] = tick.label }
    }
    let ends = curves.compactMap { curve in
      (curve.endsInFailures ? 2 : curve.heights.compactMap(\.self).last).map {
        EndLabel(
          text: Span(curve.label, curve.pen.style), height: $0, row: canvas.row(atHeight: $0))
      }
    }
    return lines(area: (0..<rows).map(canvas.spans), tickLabels: labels, ends: ends)
  }

  /// Returns the rows of `area` between their labels.
  package func lines(area: [[Span]], tickLabels: [String?], ends: [EndLabel]) -> [Line] {
    precondition(area.count == tickLabels.count, "each row needs a label or nil")
    var lines = zip(area, tickLabels).map { cells, label in
      Line(leftMargin(label ?? "", isTick: label != nil).spans + cells)
    }
    for (index, row) in Self.rows(of: ends, among: area.count) {
      lines[row].append(" " + ends[index].text.text, ends[index].text.style)
    }
    return lines
  }

  /// Returns the row, of `count`, for the index of each of `ends` that fits. Each is as near to its
  /// own row as possible, without two sharing one.
  package static func rows(of ends: [EndLabel], among count: Int) -> [(index: Int, row: Int)] {
    let fromTop = ends.indices.sorted { ends[$0].height > ends[$1].height }.prefix(count)
    var placed: [(index: Int, row: Int)] = []
    for (rank, index) in fromTop.enumerated() {
      let firstFree = placed.last.map { $0.row + 1 } ?? 0
      placed.append((index, max(firstFree, min(ends[index].row, count - ends.count + rank))))
    }
    return placed
  }

  /// Returns one row of `cells` with a label on each side.
  package func labeledRow(
    _ label: String, _ cells: String, _ rightLabel: String = "", style: Style = .plain
  ) -> Line {
    var line = leftMargin(label, isTick: false)
    line.append(
      rightLabel.isEmpty ? cells : cells.paddedRight(to: columns) + " " + rightLabel, style)
    return line
  }

  /// Returns one row of styled `cells` with a label on each side.
  package func labeledRow(_ label: String, _ cells: [Span], _ rightLabel: String) -> Line {
    var line = leftMargin(label, isTick: false)
    line.spans += cells
    let padding = String(repeating: " ", count: max(0, columns - Line(cells).columns))
    line.append(padding + " " + rightLabel, .faint)
    return line
  }

  /// Returns the horizontal axis and its labels. Earlier ticks win where labels would collide.
  package func xAxisLines(_ ticks: [AxisTick]) -> [Line] {
    let (labels, marked) = xAxisLabels(ticks)
    let rule = String((0..<columns).map { marked.contains($0) ? "┴" : "─" })
    return [Line(String(repeating: " ", count: left + 1) + "└" + rule), Line(String(labels))]
  }

  /// Returns the x axis on a single line, whose labels interrupt its rule.
  package func compactXAxisLine(_ ticks: [AxisTick]) -> Line {
    let labels = xAxisLabels(ticks).text
    var cells = labels
    for column in (left + 2)..<min(left + 2 + columns, labels.count) {
      let neighbors = labels[(column - 1)...min(column + 1, labels.count - 1)]
      if neighbors.allSatisfy(\.isWhitespace) { cells[column] = "─" }
    }
    cells[left + 1] = "└"
    return Line(String(cells))
  }

  /// Returns a whole line with those labels of `ticks` that have room, and the columns of the plot
  /// that they mark.
  private func xAxisLabels(_ ticks: [AxisTick]) -> (text: [Character], marked: [Int]) {
    var labels = [Character](repeating: " ", count: frame.options.width)
    var marked: [Int] = []
    for tick in ticks {
      let column = Int(tick.position * Double(columns - 1) + 0.499_999)
      let count = tick.label.count
      let first = min(left + 2 + column - (column == 0 ? 0 : count / 2), labels.count - count)
      guard
        labels[max(0, first - 2)..<min(labels.count, first + count + 2)].allSatisfy(\.isWhitespace)
      else { continue }
      marked.append(column)
      labels.replaceSubrange(first..<first + count, with: tick.label)
    }
    return (labels, marked)
  }

  private func leftMargin(_ label: String, isTick: Bool) -> Line {
    Line(label.cut(to: left).paddedLeft(to: left) + (isTick ? " ┤" : " │"))
  }
}
