import Results
import Statistics
import Text

/// The staleness of reads over time: a shaded strip for each pair of writing and reading region.
struct StalenessChart {
  let outcomes: [Outcome]
  /// The run that is shown for each outcome.
  let runs: [SeedResult]
  let frame: Frame

  /// The staleness at which each darker shade begins, in nanoseconds.
  private static let breaks: [Int64] = [100_000_000, 1_000_000_000, 10_000_000_000]
  private static let mostStrips: Int = 12

  func lines() -> [Line] {
    let shown = outcomes.indices.filter { outcomes[$0].histogram(.staleness).count > 0 }
    guard !shown.isEmpty else { return [] }
    let all = runs.map(Self.series)
    guard frame.draws, !all.joined().isEmpty else {
      return joined(
        shown.map { frame.title("Staleness of reads\(scope($0))") + table(outcomes[$0]) })
    }
    let plot = Plot(
      frame, left: zip(outcomes, all).flatMap { outcome, all in all.map { name($0, outcome) } },
      right: all.joined().map(maximum))
    let time = TimeAxis(duration: outcomes.map(\.duration).max() ?? 0, columns: plot.columns)
    var lines = frame.title("Staleness of reads over time (writing region → reading region)")
    for index in shown {
      let style = outcomes.count > 1 ? Style.series(index) : .plain
      if outcomes.count > 1 {
        lines.append(Line("\(letter(index)) \(outcomes[index].name)", style))
      }
      guard !all[index].isEmpty else {
        lines.append(plot.lane("", "No read was stale."))
        continue
      }
      for series in all[index].prefix(Self.mostStrips) {
        let cells = time.maxima(of: series).map { value in
          value.map { age in age == 0 ? "·" : shade(Self.breaks.count { age >= $0 }) } ?? " "
        }
        lines.append(
          plot.lane(name(series, outcomes[index]), cells.joined(), maximum(series), style: style))
      }
      let rest = all[index].count - Self.mostStrips
      if rest > 0 { lines.append(plot.lane("", "\(counted(rest, "fresher pair")) not shown")) }
      lines += FaultLanes(axis: time, events: runs[index].timeline).lanes()
        .map { plot.lane("faults", $0) }
    }
    let legend = ["under 100 ms", "under 1 s", "under 10 s", "10 s or more"].enumerated()
      .map { "\(shade($0)) \($1)" }
    return lines + plot.axis(time.marks) + folded(["· fresh"] + legend, to: frame.options.width)
  }

  /// Returns the series in which any read was stale, the stalest first.
  static func series(of run: SeedResult) -> [SeriesRecord] {
    run.series.filter { $0.metric == .staleness && $0.highest > 0 }.sorted {
      $0.highest > $1.highest
    }
  }

  private func shade(_ level: Int) -> String {
    String(Array(frame.glyphs.charset == .ascii ? "-+*#" : "░▒▓█")[level])
  }

  private func scope(_ index: Int) -> String {
    outcomes.count > 1 ? " in \(letter(index)) \(outcomes[index].name)" : ""
  }

  private func name(_ series: SeriesRecord, _ outcome: Outcome) -> String {
    let prefix = PlaceNames.commonProvider(outcome.regions)
    return [series.labels[.from], series.labels[.to]].compactMap { $0?.dropFirst(prefix.count) }
      .joined(separator: " → ")
  }

  private func maximum(_ series: SeriesRecord) -> String {
    "max \(PlainNumber.duration(series.highest))"
  }

  private func table(_ outcome: Outcome) -> [Line] {
    let statistics: [Statistic] = [.p50, .p99, .max]
    var table = ReportTable(
      columns: [.init(title: "reading region", alignment: .left)], fills: false)
    table.columns += (["reads"] + statistics.map(\.rawValue)).map {
      .init(title: $0, preferred: 10)
    }
    table.rows = outcome.labelValues(.to, of: .staleness).map { region in
      let histogram = outcome.histogram(.staleness, filter: Labels([.init(.to, region)]))
      let values = statistics.map { histogram.value(of: $0) ?? 0 }
      let scale = Quantity.duration.scale(for: values, unit: frame.options.timeUnit)
      return ([region, histogram.count.grouped] + values.map { scale.text($0) }).map { .init($0) }
    }
    return table.lines(in: frame.width)
  }
}

extension SeriesRecord {
  /// The highest value; 0 if there is none.
  var highest: Int64 { values.compactMap(\.self).max() ?? 0 }
}
