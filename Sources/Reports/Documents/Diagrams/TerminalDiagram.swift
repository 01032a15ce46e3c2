import FedsimText

/// Draws a diagram with characters: a column for each lane, and a line for each step.
package struct TerminalDiagram {
  /// The columns of a lane: at least enough for an arrow with a short label.
  private static let laneWidths: ClosedRange<Int> = 13...30

  private let diagram: Diagram
  private let clock: DiagramClock
  private let excerpt: DiagramExcerpt
  private let width: Int
  /// The number of columns before the first lane.
  private let margin: Int
  /// The column of each of the excerpt's lanes.
  private let columns: [Int]

  /// Lays out about `limit` steps of `diagram`.
  package init(_ diagram: Diagram, limit: Int, in frame: ReportFrame) {
    let clock = DiagramClock(diagram, unit: frame.options.timeUnit)
    let margin = max(clock.text(diagram.steps.last?.end ?? 0).columns, 3) + 2
    func leastWidth(of lane: Diagram.Lane) -> Int {
      let heading = max(lane.name.columns, lane.role.columns) + 2
      return min(max(heading, Self.laneWidths.lowerBound), Self.laneWidths.upperBound)
    }
    func spareWidth(_ lanes: [Diagram.Lane]) -> Int {
      frame.width + 2 - margin - lanes.map(leastWidth).reduce(0, +)
    }
    (self.diagram, self.clock, self.margin, width) = (diagram, clock, margin, frame.width)
    excerpt = DiagramExcerpt(diagram, limit: limit) { diagram.isStory || spareWidth($0) >= 0 }
    // The spare columns go to the narrowest lanes.
    var widths = excerpt.lanes.map(leastWidth)
    for _ in 0..<max(0, spareWidth(excerpt.lanes) - 2) {
      guard let least = widths.min(), least < Self.laneWidths.upperBound,
        let index = widths.firstIndex(of: least)
      else { break }
      widths[index] += 1
    }
    columns = widths.indices.map { margin + widths[..<$0].reduce(0, +) }
  }

  package var omissions: String { excerpt.omissions }

  package var lines: [Line] {
    if diagram.isStory { return excerpt.rows.compactMap(\.step).flatMap(sentence) }
    var lines = heading(clock.unit.name, \.name, .title)
    if excerpt.lanes.contains(where: { !$0.role.isEmpty }) { lines += heading("", \.role, .plain) }
    for row in excerpt.rows {
      switch row {
      case .gap(let label):
        var cells = Cells(width: width)
        cells.write("...".paddedLeft(to: margin - 2) + "  " + label, at: 0, .faint)
        lines.append(cells.line)
      case .step(let step): lines += self.lines(of: step)
      }
    }
    return lines
  }

  private func sentence(of step: Diagram.Step) -> [Line] {
    let time = "\(clock.text(step.end).paddedLeft(to: margin)) \(clock.unit.name)  "
    let style: Style = step.isHarm ? .harm : step.isAwaited ? .series(0) : .plain
    return step.label.wrapped(to: width - time.count).enumerated().map {
      Line([Span($0 == 0 ? time : "".paddedLeft(to: time.count)), Span($1, style)])
    }
  }

  private func heading(_ unit: String, _ text: KeyPath<Diagram.Lane, String>, _ style: Style)
    -> [Line]
  {
    var cells = Cells(width: width)
    cells.write(unit.paddedLeft(to: margin - 2), at: 0, style)
    for (index, lane) in excerpt.lanes.enumerated() {
      let room = (index + 1 < columns.count ? columns[index + 1] - 1 : width) - columns[index]
      cells.write(lane[keyPath: text].cut(to: room), at: columns[index], style)
    }
    return [cells.line]
  }

  /// Returns a line that has only the lanes, which are dotted while their participants are down.
  private func background(at time: Int64) -> Cells {
    var cells = Cells(width: width)
    for (lane, column) in zip(excerpt.lanes, columns) {
      cells.write(lane.outages.contains { $0.contains(time) } ? "┊" : "│", at: column, .faint)
    }
    return cells
  }

  private func lines(of step: Diagram.Step) -> [Line] {
    let time = step.end
    let style: Style = step.isHarm ? .harm : step.isAwaited ? .series(0) : .plain
    let ends = step.shape.lanes.compactMap { id in excerpt.lanes.firstIndex { $0.id == id } }
      .map { columns[$0] }
    var cells = step.shape == .banner ? Cells(width: width) : background(at: time)
    cells.write(clock.text(time).paddedLeft(to: margin - 2), at: 0, .plain)
    guard let from = ends.first, let to = ends.last else {
      return labeled(cells, step.label, beside: margin - 2...margin - 2, at: time, style)
    }
    guard from != to else {
      cells.write(step.isHarm ? "×" : "●", at: from, style)
      return labeled(cells, step.label, beside: from...from, at: time, style)
    }
    let range = min(from, to)...max(from, to)
    let tip = step.isLost ? "×" : from < to ? "▶" : "◀"
    for column in range.dropFirst().dropLast() {
      cells.write(step.isAwaited ? "━" : columns.contains(column) ? "┼" : "─", at: column, style)
    }
    cells.write("●", at: from, style)
    cells.write(tip, at: from < to ? to - 1 : to + 1, style)
    // The label lies on the shaft if there is room for a dash and a space at each of its ends.
    let label = step.label
    guard label.columns + 7 <= range.count else {
      return labeled(cells, diagram.text(of: step), beside: range, at: time, style)
    }
    if let remark = step.isLost ? "lost" : diagram.flightTime(of: step) {
      cells.write(" " + remark, at: range.upperBound + 1, style)
    }
    let start = range.lowerBound + (range.count - label.columns - (from < to ? 3 : 1)) / 2
    cells.write(" \(label) ", at: start, style)
    return [cells.line]
  }

  /// Returns `cells` with `label` to the right of the columns `range`, or to their left if it fits
  /// only there. A label that fits on neither side continues on further lines.
  private func labeled(
    _ cells: Cells, _ label: String, beside range: ClosedRange<Int>, at time: Int64, _ style: Style
  ) -> [Line] {
    let (left, right) = (range.lowerBound - 1 - margin, width - range.upperBound - 2)
    let isRight = label.columns <= right || right >= left
    guard max(left, right) >= min(label.columns, 12) else {
      var below = background(at: time)
      below.write(" \(label) ", at: range.lowerBound + 1, style)
      return [cells.line, below.line]
    }
    return label.wrapped(to: isRight ? right : left).enumerated().map { index, part in
      var cells = index == 0 ? cells : background(at: time)
      let start = isRight ? range.upperBound + 1 : range.lowerBound - part.columns - 2
      cells.write(" \(part) ", at: start, style)
      return cells.line
    }
  }
}

/// One line of a drawing, which can be overwritten at any column.
private struct Cells {
  /// The second column of a wide character is empty.
  private var cells: [Span]

  init(width: Int) { cells = Array(repeating: Span(" "), count: width) }

  mutating func write(_ text: String, at start: Int, _ style: Style) {
    var column = start
    for character in terminalSafe(text) {
      for part in 0..<character.columns where cells.indices.contains(column + part) {
        cells[column + part] = Span(part == 0 ? String(character) : "", style)
      }
      column += character.columns
    }
  }

  var line: Line {
    var spans: [Span] = []
    for cell in cells {
      if spans.last?.style == cell.style {
        spans[spans.count - 1].text += cell.text
      } else {
        spans.append(cell)
      }
    }
    return Line(spans)
  }
}
