import Results
import Statistics
import Text

/// The distribution of one duration over all seeds: by percentile, as a CDF, or as a histogram.
struct DistributionChart {
  let kind: ChartKind
  let metric: Metric
  let outcomes: [Outcome]
  let frame: Frame

  private typealias Sample = (subject: ChartPanel.Subject, histogram: Histogram)

  /// Returns one plot for each panel, all on the same axes. With `rows`, they have that height and
  /// no legend.
  func lines(rows: Int? = nil) -> [Line] {
    let panels = ChartPanel.panels(of: outcomes, metric, by: frame.options.by).map { panel in
      let samples = panel.subjects.map { ($0, $0.outcome.histogram(metric, filter: $0.filter)) }
      return (scope: panel.scope, samples: samples.filter { $0.1.count > 0 } as [Sample])
    }.filter { !$0.samples.isEmpty }
    let all = panels.flatMap(\.samples).map(\.histogram)
    let ranks = NinesAxis(for: all)
    let ends = all.map { $0.quantile(partsPerMillion: ranks.lastPartsPerMillion) }
    let axis = LogAxis(covering: all.map { max($0.min, 1) } + ends, isTight: true)
    let plot = Plot(frame, right: panels.flatMap { labels($0.samples, ranks) })
    let height = rows ?? frame.plotRows(panels: panels.count, beside: 4 * panels.count + 1)
    let blocks = panels.map { scope, samples -> [Line] in
      guard frame.draws else {
        return title(scope) + (kind == .percentiles ? table(samples) : shares(samples, axis))
      }
      guard kind != .histogram else {
        return title(scope) + bars(samples, axis, plot, rows: height) + plot.axis(axis.marks)
      }
      let curves = zip(samples, labels(samples, ranks)).map { sample, label in
        let heights =
          kind == .cdf
          ? cumulative(sample.histogram, axis, plot.dotColumns)
          : sample.histogram.quantiles(partsPerMillion: ranks.ranks(plot.dotColumns))
            .map(axis.position)
        return Plot.Curve(heights: heights, pen: sample.subject.pen, label: label)
      }
      let percents: [Plot.Tick] = [100, 0, 50, 75, 25].map { (Double($0) / 100, "\($0)%") }
      return title(scope)
        + plot.lines(curves, ticks: kind == .cdf ? percents : axis.marks, rows: height)
        + plot.axis(kind == .cdf ? axis.marks : ranks.ticks)
    }
    return joined(blocks) + (rows == nil && !blocks.isEmpty ? frame.legend(outcomes) : [])
  }

  private func title(_ scope: String) -> [Line] {
    let form =
      kind == .cdf ? ", cumulative" : kind == .histogram ? ", as a histogram" : " by percentile"
    let isDisturbed = outcomes.contains { $0.runs.contains { !$0.disturbances.isEmpty } }
    return frame.title(
      metric.entry.title + scope + form + (isDisturbed ? ", including the fault" : "")
        + (frame.draws ? " (log scale)" : ""))
  }

  /// Returns the text at the end of each curve: its name, and its value if the curve ends at one.
  private func labels(_ samples: [Sample], _ ranks: NinesAxis) -> [String] {
    samples.map { subject, histogram in
      let last = histogram.quantile(partsPerMillion: ranks.lastPartsPerMillion)
      let value =
        kind == .percentiles ? Quantity.duration.text(last, unit: frame.options.timeUnit) : ""
      return frame.endLabel(
        subject.name, value, pen: subject.pen, of: kind == .histogram ? 1 : samples.count)
    }
  }

  /// Returns the share of the samples in each of `count` equal parts of `axis`.
  private func bins(_ histogram: Histogram, _ axis: LogAxis, _ count: Int) -> [Double] {
    var bins = [Double](repeating: 0, count: count)
    for (value, samples) in histogram.nonZero {
      let bin = min(count - 1, Int(axis.position(value) * Double(count)))
      bins[bin] += Double(samples) / Double(histogram.count)
    }
    return bins
  }

  private func cumulative(_ histogram: Histogram, _ axis: LogAxis, _ count: Int) -> [Double] {
    var sum = 0.0
    return bins(histogram, axis, count).map { share in
      sum = min(1, sum + share)
      return sum
    }
  }

  /// Returns a histogram for each sample, one below the other and on the same scale.
  private func bars(_ samples: [Sample], _ axis: LogAxis, _ plot: Plot, rows: Int) -> [Line] {
    let shares = samples.map { bins($0.histogram, axis, plot.columns) }
    let (top, rows) = (shares.joined().max() ?? 1, max(2, rows / samples.count))
    return zip(samples, shares).flatMap { sample, shares in
      (0..<rows).reversed().map { row in
        let cells = shares.map { share in
          frame.glyphs.bar(Int((share / top * Double(rows * 8)).rounded(.up)) - row * 8)
        }
        let label = row == rows - 1 ? PlainNumber.share(Int64(top * 1e6)) : row == 0 ? "0%" : ""
        return plot.lane(
          label, String(cells), row == 0 ? sample.subject.name : "", style: sample.subject.pen.style
        )
      }
    }
  }

  /// Returns the percentiles as a table.
  private func table(_ samples: [Sample]) -> [Line] {
    let shown = Statistic.allCases.filter { $0.partsPerMillion != nil }
    var table = ReportTable(columns: [.init(title: "", alignment: .left)], fills: false)
    table.columns += shown.map { .init(title: $0.rawValue, preferred: 9) }
    table.rows = samples.map { subject, histogram in
      let values = shown.map { histogram.value(of: $0) ?? 0 }
      let scale = Quantity.duration.scale(for: values, unit: frame.options.timeUnit)
      return [.init(subject.name, subject.pen.style)] + values.map { .init(scale.text($0)) }
    }
    return table.lines(in: frame.width)
  }

  /// Returns the CDF or the histogram as a table with a row for each step of `axis`.
  private func shares(_ samples: [Sample], _ axis: LogAxis) -> [Line] {
    let limits = axis.steps.sorted()
    var table = ReportTable(columns: [.init(title: "up to", alignment: .left)], fills: false)
    table.columns += samples.map { .init(title: $0.subject.name, preferred: 9, gap: 2) }
    table.rows = zip(limits, limits.dropFirst()).map { low, high in
      let low = kind == .cdf || low == axis.low ? -1 : low
      return [.init(LogAxis.label(high, .duration))]
        + samples.map { _, histogram in
          let count = histogram.nonZero.reduce(0) {
            $0 + (low + 1...high ~= $1.value ? $1.count : 0)
          }
          return .init(
            PlainNumber.share(Int64(Int128(count) * 1_000_000 / Int128(histogram.count))))
        }
    }
    return table.lines(in: frame.width)
  }
}
