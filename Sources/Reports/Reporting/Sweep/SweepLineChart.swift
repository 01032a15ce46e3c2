import FedsimText

/// The lines of a sweep on a terminal. Each has a marker of its own, at every measured point and
/// after its name, so that it can be followed without colors.
struct SweepLineChart {
  private let data: SweepData
  private let frame: ReportFrame
  private let curves: [SweepData.Curve]
  private let axis: ValueAxis
  private let xAxis: SettingAxis

  /// Fails if there is nothing to draw, or if there are more curves than markers.
  init?(_ data: SweepData, _ frame: ReportFrame) {
    curves = data.curves.filter { $0.hasValue || $0.rows.contains { !$0.failure.isEmpty } }
    guard let axis = data.valueAxis, let xAxis = SettingAxis(data),
      curves.count <= Self.markers(frame).count
    else { return nil }
    (self.data, self.frame, self.axis, self.xAxis) = (data, frame, axis, xAxis)
  }

  private static func markers(_ frame: ReportFrame) -> [Character] {
    Array(frame.charset == .ascii ? "*o#+@%&$" : "●○■□▲△◆◇")
  }

  /// The glyphs of a line in the upper, middle and lower third of a row.
  private var strokes: [Character] { Array(frame.charset == .ascii ? "'-." : "▔─▁") }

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

  private var legend: [Line] {
    let hasFailure = curves.contains { $0.rows.contains { !$0.failure.isEmpty } }
    return hasFailure
      ? frame.wrapped("An X beside a marker or a figure means that its design fails there.") : []
  }

  /// The number of lines for the title, the x axis and the legend.
  var linesBesidePlot: Int { titleLines.count + 2 + legend.count }

  /// Returns the chart with a plot of `rows` lines, or of two for each curve if that is more.
  func lines(rows: Int) -> [Line] {
    let rows = max(rows, 2 * curves.count)
    let names = curves.indices.map(endLabel)
    let yTicks = axis.ticks(height: 20 * (rows - 1))
    let plot = TerminalPlot(frame, left: yTicks.map(\.label), right: names, rightShare: 2)
    var grid = Grid(columns: plot.columns, rows: rows)
    for index in curves.indices.reversed() { drawLine(of: index, on: &grid) }
    for index in curves.indices { drawMarkers(of: index, on: &grid) }
    var labels = [String?](repeating: nil, count: rows)
    for tick in yTicks.reversed() { labels[grid.row(at: tick.position)] = tick.label }
    let ends = curves.indices.map { index in
      let height = points(of: index).last { $0.y != nil || $0.fails }?.y ?? 1
      return TerminalPlot.EndLabel(
        text: Span(names[index], style(of: index)), height: height, row: grid.row(at: height))
    }
    return titleLines + plot.lines(area: grid.cells, tickLabels: labels, ends: ends)
      + plot.xAxisLines(xAxis.ticks) + legend
  }

  private func style(of curve: Int) -> Style {
    .series(data.designs.count > 1 ? curves[curve].figure.design : curve)
  }

  /// Returns the name, the last value and the marker of a curve. Only the name can be cut.
  private func endLabel(of index: Int) -> String {
    let curve = curves[index]
    var value = curve.rows.last?.cells[curve.figure.column].text ?? "-"
    if value == "-", curve.rows.last?.failure.isEmpty == false { value = "fails" }
    let room = frame.options.width / 2 - value.columns - 6
    return "\(curve.name.cut(to: room)) \(value) (\(Self.markers(frame)[index]))"
  }

  /// Returns the positions of a curve's points. The height is nil where there is no value.
  private func points(of index: Int) -> [(x: Double, y: Double?, fails: Bool)] {
    let (curve, setting) = (curves[index], data.xSetting)
    return curve.rows.compactMap { row in
      xAxis.position(of: row.values[setting]).map {
        ($0, row.cells[curve.figure.column].value.map(axis.position), !row.failure.isEmpty)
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
        let stroke = String(strokes[grid.third(at: height)])
        grid.cells[grid.row(at: height)][column] = Span(stroke, style(of: index))
      }
    }
  }

  /// Draws a curve's markers. A failure without a value is at the top.
  private func drawMarkers(of index: Int, on grid: inout Grid) {
    for point in points(of: index) where point.y != nil || point.fails {
      let glyphs = [Self.markers(frame)[index]] + (point.fails ? ["X"] : [])
      for glyph in glyphs {
        grid.mark(Span(String(glyph), style(of: index)), x: point.x, height: point.y ?? 1)
      }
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
