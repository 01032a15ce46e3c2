import FedsimDocuments
import FedsimResults
import FedsimStatistics
import FedsimText

/// Distributions over all seeds and on one axis: by percentile, cumulative, or as histograms.
struct DistributionChart {
  enum Form { case percentiles, cumulative, histogram }

  typealias Curve = DistributionPanel.Curve

  let form: Form
  let panels: [DistributionPanel]
  let ranks: PercentileAxis
  /// The axis of latencies.
  let axis: LogAxis

  static let percentTicks: [AxisTick] = [100, 0, 50, 75, 25].map {
    AxisTick(Double($0) / 100, "\($0)%")
  }

  init(_ form: Form, _ panels: [DistributionPanel]) {
    (self.form, self.panels) = (form, panels)
    ranks = PercentileAxis(largestCount: panels.distributions.map(\.count).max() ?? 0)
    // A curve by percentile can reach its slowest answer if some requests get none.
    let hasFailures = panels.distributions.contains { $0.unanswered > 0 }
    let lastRank = hasFailures ? 1_000_000 : ranks.lastPartsPerMillion
    axis = panels.axis(covering: 0...(form == .percentiles ? lastRank : 999_000))
  }

  func title(of panel: DistributionPanel, isDrawn: Bool = true) -> String {
    let words =
      switch form {
      case .percentiles: " by percentile"
      case .cumulative: ", cumulative"
      case .histogram: ", as a histogram"
      }
    return panel.subject.capitalizedFirst + words
      + (panel.includesFaults ? ", including the fault" : "") + (isDrawn ? " (log scale)" : "")
  }

  /// Returns the height of `curve` at each of `count` points from left to right. A curve by
  /// percentile has none beyond its answers.
  func heights(of curve: Curve, count: Int) -> [Double?] {
    switch form {
    case .percentiles:
      var values = curve.requests.quantiles(partsPerMillion: ranks.percentileRanks(count: count))
      // The slowest answer lies between the last point that has a value and the next one.
      if let end = values.firstIndex(of: nil), end > 0 {
        values[end - 1] = curve.requests.answered.max
      }
      return values.map { $0.map(axis.position) }
    case .cumulative: return curve.requests.cumulativeShares(on: axis, binCount: count)
    case .histogram: return curve.requests.shares(on: axis, binCount: count)
    }
  }

  /// Returns the highest share of the requests in any of the `count` bars of any histogram.
  func highestShare(binCount count: Int) -> Double {
    let shares = panels.distributions.flatMap { $0.shares(on: axis, binCount: count) }
    return max(shares.max() ?? 0, 0.01)
  }

  /// Returns the latency at the right end of a curve by percentile; nil if that request failed.
  func lastValue(of curve: Curve) -> Int64? {
    curve.requests.quantiles(partsPerMillion: [ranks.lastPartsPerMillion])[0]
  }
}

// MARK: Terminal

extension DistributionChart {
  /// Returns one plot for each panel, or one table if `frame` draws no charts.
  func lines(in frame: ReportFrame) -> [Line] {
    let labels = panels.flatMap { endLabels(of: $0, in: frame) }
    let plot = TerminalPlot(frame, right: labels, rightShare: 2)
    let rows = frame.rowsPerPlot(plotCount: panels.count, otherLines: 4 * panels.count + 1)
    let blocks = panels.map { panel -> [Line] in
      let heading = frame.titleLines(title(of: panel, isDrawn: frame.draws))
      guard frame.draws else { return heading + table(of: panel, in: frame).lines(in: frame.width) }
      let area = form == .histogram ? bars(of: panel, plot, rows) : curves(of: panel, plot, rows)
      let ticks = form == .percentiles ? ranks.ticks.reversed() : axis.ticks
      return heading + area + plot.xAxisLines(ticks)
    }
    return joined(blocks)
  }

  private func curves(of panel: DistributionPanel, _ plot: TerminalPlot, _ rows: Int) -> [Line] {
    let drawn = zip(panel.curves, endLabels(of: panel, in: plot.frame)).map { curve, label in
      TerminalPlot.Curve(
        heights: heights(of: curve, count: plot.dotColumns), pen: curve.pen, label: label,
        endsInFailures: form == .percentiles && lastValue(of: curve) == nil)
    }
    // With one row more than a multiple of four, each quarter has a row of its own.
    guard form == .cumulative else { return plot.lines(drawn, ticks: axis.ticks, rows: rows) }
    return plot.lines(drawn, ticks: Self.percentTicks, rows: max(rows / 4 * 4 + 1, 9))
  }

  /// Returns the text at the end of each curve: its name, its last value and its failures.
  private func endLabels(of panel: DistributionPanel, in frame: ReportFrame) -> [String] {
    panel.curves.map { curve in
      guard form != .histogram else {
        return [curve.name, curve.requests.failureLabel].max { $0.columns < $1.columns } ?? ""
      }
      let last = form == .percentiles ? lastValue(of: curve) : nil
      let value = last.map { Quantity.duration.text($0, unit: frame.options.timeUnit) } ?? ""
      let figures = [value, curve.requests.failureLabel].filter { !$0.isEmpty }
      let isNamed = !curve.name.isEmpty && curve.requests.unanswered > 0
      return frame.curveEndLabel(
        curve.name + (isNamed ? ":" : ""), figures: figures.joined(separator: ", "), pen: curve.pen,
        curveCount: panel.curves.count, share: 2)
    }
  }

  /// Returns a histogram for each curve, one below the other and on the same scale.
  private func bars(of panel: DistributionPanel, _ plot: TerminalPlot, _ rows: Int) -> [Line] {
    let (top, rows) = (highestShare(binCount: plot.columns), max(2, rows / panel.curves.count))
    return panel.curves.flatMap { curve in
      let shares = curve.requests.shares(on: axis, binCount: plot.columns)
      return (0..<rows).reversed().map { row in
        let cells = shares.map { share in
          plot.frame.charset.verticalBar(
            eighths: Int((share / top * Double(rows * 8)).rounded(.up)) - row * 8)
        }
        let left = row == rows - 1 ? PlainNumber.share(Int64(top * 1e6)) : row == 0 ? "0%" : ""
        let right = row == 1 ? curve.name : row == 0 ? curve.requests.failureLabel : ""
        return plot.labeledRow(left, String(cells), right, style: curve.pen.style)
      }
    }
  }

  private func table(of panel: DistributionPanel, in frame: ReportFrame) -> ReportTable {
    form == .percentiles ? percentileTable(panel.curves, in: frame) : shareTable(panel.curves)
  }

  private func percentileTable(_ curves: [Curve], in frame: ReportFrame) -> ReportTable {
    let shown = Statistic.allCases.filter { $0.partsPerMillion != nil }
    var table = ReportTable()
    for statistic in shown { table.add(.number(statistic.rawValue, preferred: 9)) }
    table.rows = curves.map { curve in
      let values = shown.flatMap {
        curve.requests.quantiles(partsPerMillion: [$0.partsPerMillion ?? 0])
      }
      return [Span(curve.name, curve.pen.style)]
        + frame.textsInCommonUnit(.duration, values).map { Span($0) }
    }
    if curves.contains(where: { $0.requests.unanswered > 0 }) {
      table.add(.number("no answer", gap: 2), curves.map(\.requests.unansweredText))
    }
    return table
  }

  /// Returns the cumulative shares or the histogram, with a row for each step of the axis.
  private func shareTable(_ curves: [Curve]) -> ReportTable {
    let limits = axis.steps.sorted()
    var table = ReportTable("up to", labels: limits.dropFirst().map(Quantity.duration.shortText))
    for curve in curves {
      let samples = curve.requests.answered.nonZero
      let shares = zip(limits, limits.dropFirst()).map { low, high in
        let range = (form == .cumulative || low == axis.low ? 0 : low + 1)...high
        let count = samples.reduce(0) { $0 + (range ~= $1.value ? $1.count : 0) }
        return PlainNumber.share(partsPerMillion(count, of: curve.requests.count))
      }
      table.add(.number(curve.name, preferred: 9, gap: 2), shares)
    }
    if curves.contains(where: { $0.requests.unanswered > 0 }) {
      table.addRow(["no answer"] + curves.map(\.requests.unansweredText))
    }
    return table
  }
}
