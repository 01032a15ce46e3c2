import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimText

/// Shaded tables of the round trips between regions, and of write latency by client region.
struct HeatmapChart {
  let outcomes: [Outcome]
  let frame: ReportFrame

  /// Returns the shade of a duration, from 0 for the shortest to 3.
  static func shadeLevel(of nanoseconds: Int64) -> Int {
    [5_000_000, 20_000_000, 100_000_000].count { nanoseconds >= $0 }
  }

  func lines() -> [Line] {
    let distinct = outcomes.withDistinctRoundTrips
    let lines = joined(
      distinct.map { roundTripTable($0, namesScenario: distinct.count > 1) } + [writeLatencyTable()]
    )
    let legend = ["under 5 ms", "under 20 ms", "under 100 ms", "100 ms or more"].enumerated()
      .map { "\(frame.charset.shadeGlyphs(level: $0)) \($1)" }
    return lines.isEmpty ? [] : lines + folded(legend, to: frame.width)
  }

  /// Returns a duration in milliseconds followed by its shade, or "-" for nil.
  private func shadedCellText(_ nanoseconds: Int64?) -> String {
    guard let nanoseconds else { return "-" }
    return NumberText.fixed(nanoseconds, per: 1_000_000, decimals: 1) + " "
      + frame.charset.shadeGlyphs(level: Self.shadeLevel(of: nanoseconds))
  }

  private func roundTripTable(_ outcome: Outcome, namesScenario: Bool) -> [Line] {
    let prefix = outcome.regions.commonProvider
    let names = outcome.regions.map { String($0.dropFirst(prefix.count)) }
    var table = ReportTable("from \\ to")
    for name in names { table.add(.number(name, gap: 2)) }
    for (name, row) in zip(names, outcome.roundTrips) {
      table.addRow([name] + names.indices.map { shadedCellText(row.dropFirst($0).first) })
    }
    return frame.titleLines(
      "Round trips between regions\(namesScenario ? " in \(outcome.name)" : "") (ms)")
      + table.lines(in: frame.options.width)
  }

  private func writeLatencyTable() -> [Line] {
    let names = Set(outcomes.flatMap { $0.labelValues(.region, ofRequests: .writeLatency) })
      .sorted()
    guard !names.isEmpty else { return [] }
    var table = ReportTable("clients in", labels: names)
    for (index, outcome) in outcomes.enumerated() {
      let title = outcomes.scenarioHeading(index).first?.spans[0] ?? Span("p99")
      let tails = names.map { region in
        let writes = outcome.distribution(of: .writeLatency, filter: Labels(.region, region))
        let tail = writes.quantiles(partsPerMillion: [990_000])[0]
        return tail == nil && writes.unanswered > 0 ? writes.failureLabel : shadedCellText(tail)
      }
      table.add(.init(title: title.text, gap: 2, style: title.style), tails)
    }
    return frame.titleLines("Write latency by client region, whole run (p99, ms)")
      + table.lines(in: frame.options.width)
  }
}
