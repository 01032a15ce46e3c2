import FedsimDocuments
import FedsimText

/// The lines of a sweep on a terminal. Each has a marker of its own, at every measured point and
/// before its name, so that it can be followed without colors. A row above the plot marks the
/// points at which a design fails.
struct SweepLineChart {
  private let data: SweepData
  private let frame: ReportFrame
  private let curves: [SweepData.Curve]
  private let axis: ValueAxis
  private let xAxis: SettingAxis

  /// Fails if there is nothing to draw, or if there are more curves than markers.
  init?(_ data: SweepData, _ frame: ReportFrame) {
    curves = data.curves.filter(\.hasValue)
    guard let axis = data.valueAxis, let xAxis = SettingAxis(data),
      curves.count <= frame.charset.markers.count
    else { return nil }
    (self.data, self.frame, self.axis, self.xAxis) = (data, frame, axis, xAxis)
  }

  private var titleLines: [Line] {
    let scales =
      switch (xAxis.isLogarithmic, axis.isLogarithmic) {
      case (true, true): " (log scales)"
      case (true, false): " (log x axis)"
      case (false, true): " (log y axis)"
      case (false, false): ""
      }
    return frame.titleLines("\(data.subjectOfChart), by \(data.paths[data.xSetting])\(scales)")
  }

  /// One curve of each design that fails somewhere, for each value of a second setting.
  private var failing: [SweepData.Curve] {
    data.curvesByDesign.map { $0[0] }.filter { $0.rows.contains { !$0.failure.isEmpty } }
  }

  /// The number of lines for the title, the failures and the x axis.
  var linesBesidePlot: Int { titleLines.count + failing.count + 2 }

  /// The most columns for a name on the right. A marker and two gaps come before it.
  private var nameWidth: Int { frame.options.width / 2 - 5 }

  /// Returns the chart with a plot of `rows` lines, or of two for each curve if that is more.
  func lines(rows: Int) -> [Line] {
    let rows = max(rows, 2 * curves.count)
    let names = curves.indices.map { markerLabel(of: $0) + endLabel(of: $0) }
    let owners = failing.map { $0.owner.cut(to: nameWidth) }
    let yTicks = axis.ticks(height: 20 * (rows - 1))
    let plot = TerminalPlot(frame, left: yTicks.map(\.label), right: names + owners, rightShare: 2)
    var grid = Grid(columns: plot.columns, rows: rows)
    for index in curves.indices.reversed() { drawLine(of: index, on: &grid) }
    for index in curves.indices { drawMarkers(of: index, on: &grid) }
    var labels = [String?](repeating: nil, count: rows)
    for tick in yTicks.reversed() { labels[grid.row(at: tick.position)] = tick.label }
    let failures = zip(failing, owners).map { curve, owner in
      plot.labeledRow("fails", failureMarks(of: curve, on: grid), owner, style: .bad)
    }
    return titleLines + failures
      + plot.lines(area: grid.cells, tickLabels: labels, ends: endLabels(beside: grid))
      + plot.xAxisLines(xAxis.ticks)
  }

  private func style(of curve: Int) -> Style {
    .series(data.designs.count > 1 ? curves[curve].figure.design : curve)
  }

  private func marker(of curve: Int) -> Span {
    Span(String(frame.charset.markers[curve]), style(of: curve))
  }

  private func markerLabel(of curve: Int) -> String { "(\(marker(of: curve).text)) " }

  /// Returns the name of a curve, and its figure at the right end if it has one. Only the name can
  /// be cut.
  private func endLabel(of index: Int) -> String {
    let curve = curves[index]
    let last = curve.rows.last?.cells[curve.figure.column]
    let figure = last.flatMap { $0.value == nil ? nil : " \($0.text)" } ?? ""
    return curve.name.cut(to: nameWidth - figure.columns) + figure
  }

  /// Returns the label of each curve. It begins with the curve's marker, unless that is already the
  /// last cell of its row.
  private func endLabels(beside grid: Grid) -> [TerminalPlot.EndLabel] {
    var ends = curves.indices.map { index in
      let height = points(of: index).compactMap(\.y).last ?? 1
      return TerminalPlot.EndLabel(
        text: Span(endLabel(of: index), style(of: index)), height: height, row: grid.row(at: height)
      )
    }
    for (index, row) in TerminalPlot.rows(of: ends, among: grid.cells.count)
    where grid.cells[row].last?.text != marker(of: index).text {
      ends[index].text = Span(markerLabel(of: index) + endLabel(of: index), style(of: index))
    }
    return ends
  }

  /// Returns a row with an X at each point at which the design of `curve` fails.
  private func failureMarks(of curve: SweepData.Curve, on grid: Grid) -> String {
    let values = curve.rows.filter { !$0.failure.isEmpty }.map { $0.values[data.xSetting] }
    let columns = values.compactMap(xAxis.position).map(grid.column)
    return String(grid.cells[0].indices.map { columns.contains($0) ? "X" : " " })
  }

  /// Returns the positions of a curve's points. The height is nil where there is no value.
  private func points(of index: Int) -> [(x: Double, y: Double?)] {
    let (curve, setting) = (curves[index], data.xSetting)
    return curve.rows.compactMap { row in
      xAxis.position(of: row.values[setting]).map {
        ($0, row.cells[curve.figure.column].value.map(axis.position))
      }
    }
  }

  private func drawLine(of index: Int, on grid: inout Grid) {
    let points = points(of: index)
    for (start, end) in zip(points, points.dropFirst()) {
      let (first, last) = (grid.column(at: start.x), grid.column(at: end.x))
      guard let from = start.y, let to = end.y, first < last else { continue }
      for column in first...last {
        let height = from + (to - from) * Double(column - first) / Double(last - first)
        let stroke = String(frame.charset.strokes[grid.third(at: height)])
        grid.cells[grid.row(at: height)][column] = Span(stroke, style(of: index))
      }
    }
  }

  private func drawMarkers(of index: Int, on grid: inout Grid) {
    for case (let x, let height?) in points(of: index) {
      grid.mark(marker(of: index), x: x, height: height)
    }
  }
}

/// The cells of a plot, from the top. Positions run from 0 to 1, to the right and upward.
private struct Grid {
  var cells: [[Span]]
  private var isMarked: [[Bool]]

  init(columns: Int, rows: Int) {
    precondition(columns > 1 && rows > 1, "a plot of \(columns) by \(rows) cells")
    cells = Array(repeating: Array(repeating: Span(" "), count: columns), count: rows)
    isMarked = cells.map { $0.map { _ in false } }
  }

  func column(at x: Double) -> Int { Int(x * Double(cells[0].count - 1) + 0.499_999) }

  /// Returns the distance of `height` from the top of the plot, in rows.
  private func depth(of height: Double) -> Double {
    (1 - min(max(height, 0), 1)) * Double(cells.count - 1) + 0.5
  }

  func row(at height: Double) -> Int { Int(depth(of: height)) }

  /// Returns 0, 1 or 2 for the upper, middle or lower third of the row of `height`.
  func third(at height: Double) -> Int { Int(depth(of: height) * 3) % 3 }

  /// Puts `marker` at a point, or beside it if another marker is there.
  mutating func mark(_ marker: Span, x: Double, height: Double) {
    let (row, wanted) = (row(at: height), column(at: x))
    let nearby = [0, 1, -1, 2, -2, 3, -3].map { wanted + $0 }.filter(cells[row].indices.contains)
    let column = nearby.first { !isMarked[row][$0] } ?? wanted
    (cells[row][column], isMarked[row][column]) = (marker, true)
  }
}
