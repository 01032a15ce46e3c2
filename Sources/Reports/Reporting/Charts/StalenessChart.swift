import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimStatistics
import FedsimText

/// The staleness of reads over time: a shaded strip for each pair of writing and reading region.
struct StalenessChart {
  let outcomes: [Outcome]
  /// The run that is shown for each outcome.
  let runs: [SeedResult]
  let frame: ReportFrame

  /// The staleness at which each darker shade begins, in nanoseconds.
  private static let shadeThresholds: [Int64] = [100_000_000, 1_000_000_000, 10_000_000_000]
  private static let maxStrips: Int = 12

  func lines() -> [Line] {
    let shown = outcomes.indices.filter { outcomes[$0].histogram(.staleness).count > 0 }
    guard !shown.isEmpty else { return [] }
    let all = runs.map(staleSeries)
    guard frame.draws, !all.joined().isEmpty else {
      return joined(
        shown.map {
          frame.titleLines("Staleness of reads\(outcomes.titleSuffix($0))")
            + stalenessByTableByRegion(outcomes[$0])
        })
    }
    let plot = TerminalPlot(
      frame,
      left: zip(outcomes, all).flatMap { outcome, all in all.map { regionPairLabel($0, outcome) } },
      right: all.joined().map(maximumLabel))
    let time = TimeAxis(duration: outcomes.longestDuration, columns: plot.columns)
    var lines = frame.titleLines("Staleness of reads over time (writing region → reading region)")
    for index in shown {
      let style = outcomes.count > 1 ? Style.series(index) : .plain
      lines += outcomes.scenarioHeading(index)
      guard !all[index].isEmpty else {
        lines.append(plot.labeledRow("", "No read was stale."))
        continue
      }
      for series in all[index].prefix(Self.maxStrips) {
        let cells = time.columnMaxima(of: series).map { value in
          value.map { age in age == 0 ? "·" : shadeGlyph(Self.shadeThresholds.count { age >= $0 }) }
            ?? " "
        }
        lines.append(
          plot.labeledRow(
            regionPairLabel(series, outcomes[index]), cells.joined(), maximumLabel(series),
            style: style))
      }
      let rest = all[index].count - Self.maxStrips
      if rest > 0 {
        lines.append(plot.labeledRow("", "\(counted(rest, "fresher pair")) not shown"))
      }
      lines += plot.faultLanes(runs[index], time)
    }
    let legend = ["under 100 ms", "under 1 s", "under 10 s", "10 s or more"].enumerated()
      .map { "\(shadeGlyph($0)) \($1)" }
    return lines + plot.xAxisLines(time.ticks)
      + folded(["· fresh"] + legend, to: frame.options.width)
  }

  /// Returns the series in which any read was stale, the stalest first.
  private func staleSeries(of run: SeedResult) -> [SeriesRecord] {
    run.series.filter { $0.metric == .staleness && $0.highest > 0 }.sorted {
      $0.highest > $1.highest
    }
  }

  private func shadeGlyph(_ level: Int) -> String {
    String(Array(frame.charset == .ascii ? "-+*#" : "░▒▓█")[level])
  }

  private func regionPairLabel(_ series: SeriesRecord, _ outcome: Outcome) -> String {
    let prefix = outcome.regions.commonProvider
    return [series.labels[.from], series.labels[.to]].compactMap { $0?.dropFirst(prefix.count) }
      .joined(separator: " → ")
  }

  private func maximumLabel(_ series: SeriesRecord) -> String {
    "max \(PlainNumber.duration(series.highest))"
  }

  /// Returns the staleness by reading region as a table, which replaces the strips where they
  /// cannot be drawn.
  private func stalenessByTableByRegion(_ outcome: Outcome) -> [Line] {
    let statistics: [Statistic] = [.p50, .p99, .max]
    var table = ReportTable("reading region")
    for title in ["reads"] + statistics.map(\.rawValue) {
      table.add(.number(title, preferred: 10))
    }
    for region in outcome.labelValues(.to, of: .staleness) {
      let histogram = outcome.histogram(.staleness, filter: Labels(.to, region))
      let values = statistics.map { histogram.value(of: $0) ?? 0 }
      table.addRow([region, histogram.count.grouped] + frame.textsInCommonUnit(.duration, values))
    }
    return table.lines(in: frame.width)
  }
}

extension SeriesRecord {
  /// The highest value; 0 if there is none.
  var highest: Int64 { values.compactMap(\.self).max() ?? 0 }
}
