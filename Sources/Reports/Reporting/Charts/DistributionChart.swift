import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimStatistics

/// The distribution of one duration over all seeds: by percentile, as a CDF, or as a histogram.
struct DistributionChart {
  let kind: ChartKind
  let metric: Metric
  let outcomes: [Outcome]
  /// The label by which the curves are split; nil for the default.
  let label: LabelName?
  let frame: ReportFrame
  /// The labels that the drawn samples must have.
  var filter: Labels = .none

  private typealias Curve = (source: ChartPanel.CurveSource, histogram: Histogram)

  /// Returns one plot for each panel, all on the same axes.
  func lines() -> [Line] {
    let panels = ChartPanel.panels(of: outcomes, metric, by: label).map { panel in
      let curves = panel.sources.map {
        ($0, $0.outcome.histogram(metric, filter: Labels($0.filter.pairs + filter.pairs)))
      }
      return (titleSuffix: panel.titleSuffix, curves: curves.filter { $0.1.count > 0 } as [Curve])
    }.filter { !$0.curves.isEmpty }
    let all = panels.flatMap(\.curves).map(\.histogram)
    let ranks = PercentileAxis(for: all)
    let ends = all.map { $0.quantile(partsPerMillion: ranks.lastPartsPerMillion) }
    let axis = LogAxis(covering: all.map { max($0.min, 1) } + ends)
    let plot = TerminalPlot(frame, right: panels.flatMap { endLabels($0.curves, ranks) })
    let height =
      frame.rowsPerPlot(plotCount: panels.count, otherLines: 4 * panels.count + 1)
    let blocks = panels.map { titleSuffix, curves -> [Line] in
      guard frame.draws else {
        return titleLines(titleSuffix)
          + (kind == .percentiles ? percentileTable(curves) : cdfOrHistogramTable(curves, axis))
      }
      guard kind != .histogram else {
        return titleLines(titleSuffix) + histogramBars(curves, axis, plot, rows: height)
          + plot.xAxisLines(axis.ticks)
      }
      let drawn = zip(curves, endLabels(curves, ranks)).map { curve, label in
        let heights =
          kind == .cdf
          ? cumulativeShares(curve.histogram, axis, binCount: plot.dotColumns)
          : curve.histogram.quantiles(
            partsPerMillion: ranks.percentileRanks(count: plot.dotColumns)
          )
          .map(axis.position)
        return TerminalPlot.Curve(heights: heights, pen: curve.source.pen, label: label)
      }
      let percents = [100, 0, 50, 75, 25].map { AxisTick(Double($0) / 100, "\($0)%") }
      return titleLines(titleSuffix)
        + plot.lines(drawn, ticks: kind == .cdf ? percents : axis.ticks, rows: height)
        + plot.xAxisLines(kind == .cdf ? axis.ticks : ranks.ticks.reversed())
    }
    return joined(blocks)
  }

  private func titleLines(_ titleSuffix: String) -> [Line] {
    let form =
      kind == .cdf ? ", cumulative" : kind == .histogram ? ", as a histogram" : " by percentile"
    let isDisturbed = outcomes.contains(where: \.isDisturbed)
    return frame.titleLines(
      metric.entry.title + titleSuffix + form + (isDisturbed ? ", including the fault" : "")
        + (frame.draws ? " (log scale)" : ""))
  }

  /// Returns the text at the end of each curve: its name, and its value if the curve ends at one.
  private func endLabels(_ curves: [Curve], _ ranks: PercentileAxis) -> [String] {
    curves.map { source, histogram in
      let last = histogram.quantile(partsPerMillion: ranks.lastPartsPerMillion)
      let value =
        kind == .percentiles ? Quantity.duration.text(last, unit: frame.options.timeUnit) : ""
      return frame.curveEndLabel(
        source.name, value, pen: source.pen, curveCount: kind == .histogram ? 1 : curves.count)
    }
  }

  /// Returns the share of the samples in each of `count` equal parts of `axis`.
  static func sampleShares(_ histogram: Histogram, _ axis: LogAxis, binCount count: Int)
    -> [Double]
  {
    var bins = [Double](repeating: 0, count: count)
    for (value, samples) in histogram.nonZero {
      let bin = min(count - 1, Int(axis.position(value) * Double(count)))
      bins[bin] += Double(samples) / Double(histogram.count)
    }
    return bins
  }

  /// Returns the share of the samples up to the end of each of `count` equal parts of `axis`.
  private func cumulativeShares(_ histogram: Histogram, _ axis: LogAxis, binCount count: Int)
    -> [Double]
  {
    var sum = 0.0
    return Self.sampleShares(histogram, axis, binCount: count).map { share in
      sum = min(1, sum + share)
      return sum
    }
  }

  /// Returns a histogram for each curve, one below the other and on the same scale.
  private func histogramBars(_ curves: [Curve], _ axis: LogAxis, _ plot: TerminalPlot, rows: Int)
    -> [Line]
  {
    let shares = curves.map { Self.sampleShares($0.histogram, axis, binCount: plot.columns) }
    let (top, rows) = (shares.joined().max() ?? 1, max(2, rows / curves.count))
    return zip(curves, shares).flatMap { curve, shares in
      (0..<rows).reversed().map { row in
        let cells = shares.map { share in
          frame.charset.verticalBar(
            eighths: Int((share / top * Double(rows * 8)).rounded(.up)) - row * 8)
        }
        let label = row == rows - 1 ? PlainNumber.share(Int64(top * 1e6)) : row == 0 ? "0%" : ""
        let name = row == 0 ? curve.source.name : ""
        return plot.labeledRow(label, String(cells), name, style: curve.source.pen.style)
      }
    }
  }

  /// Returns the percentiles as a table.
  private func percentileTable(_ curves: [Curve]) -> [Line] {
    let shown = Statistic.allCases.filter { $0.partsPerMillion != nil }
    var table = ReportTable()
    for statistic in shown { table.add(.number(statistic.rawValue, preferred: 9)) }
    table.rows = curves.map { source, histogram in
      [Span(source.name, source.pen.style)]
        + frame.textsInCommonUnit(.duration, shown.map(histogram.value)).map { Span($0) }
    }
    return table.lines(in: frame.width)
  }

  /// Returns the CDF or the histogram as a table with a row for each step of `axis`.
  private func cdfOrHistogramTable(_ curves: [Curve], _ axis: LogAxis) -> [Line] {
    let limits = axis.steps.sorted()
    var table = ReportTable("up to", labels: limits.dropFirst().map(Quantity.duration.shortText))
    for (source, histogram) in curves {
      let shares = zip(limits, limits.dropFirst()).map { low, high in
        let range = (kind == .cdf || low == axis.low ? 0 : low + 1)...high
        let count = histogram.nonZero.reduce(0) { $0 + (range ~= $1.value ? $1.count : 0) }
        return PlainNumber.share(partsPerMillion(count, of: histogram.count))
      }
      table.add(.number(source.name, preferred: 9, gap: 2), shares)
    }
    return table.lines(in: frame.width)
  }
}
