import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimStatistics

/// The HTML charts of the parts of a latency or a downtime.
struct PageCharts {
  let outcomes: [Outcome]

  /// The mean latency of each kind of request by component.
  var breakdowns: [ReportBlock] {
    let latencies = Attribution.Operation.allCases.compactMap(latencyBreakdown)
    return latencies.isEmpty ? [] : [.waterfalls(latencies)]
  }

  /// Returns a chart of the parts of each duration in which someone was harmed.
  func waterfalls(of causes: [MeasuredCauses]) -> [ReportBlock] {
    let charts = zip(causes, outcomes.pageNames).flatMap { causes, name in
      causes.breakdowns.filter { $0.unit == .nanoseconds && causes.card.harms.contains($0.row) }
        .prefix(2).compactMap {
          waterfall(
            $0.title(in: causes.outcome),
            [
              (
                name, $0.total, $0.parts.map { ($0.title, $0.amount) },
                $0.sentence(in: causes.outcome)
              )
            ])
        }
    }
    return charts.isEmpty ? [] : [.waterfalls(charts)]
  }

  /// A duration and its consecutive parts, in nanoseconds.
  private typealias DurationBreakdown = (
    name: BadgedName, total: Int64, parts: [(String, Int64)], note: String
  )

  /// Returns the mean latency of `operation` by component: for each region of one scenario, or for
  /// each of several scenarios.
  private func latencyBreakdown(_ operation: Attribution.Operation) -> WaterfallChart? {
    func breakdown(_ name: BadgedName, _ source: WhySplit) -> DurationBreakdown {
      let causes = LatencyFactor.allCases.map { ($0.name, $0.time(in: source.mean)) }
      return (name, source.meanTotal, Array(causes.sorted { $0.1 > $1.1 }.prefix(4)), "")
    }
    let isBefore =
      outcomes.areMeasuredAlike
      && outcomes.contains { ClientExperience(outcome: $0).isBeforeFaults }
    let title = "Mean \(operation.quantity)" + (isBefore ? " before the fault" : "")
    guard outcomes.count == 1 else {
      let breakdowns = zip(outcomes, outcomes.pageNames).compactMap { outcome, name in
        WhySplit.whole(of: outcome, operation).map { breakdown(name, $0) }
      }
      return waterfall("\(title), all regions", breakdowns)
    }
    let breakdowns = WhySplit.all(of: outcomes[0], operation).map {
      breakdown(BadgedName($0.label, style: .series(0)), $0)
    }
    return waterfall(
      "\(title), by \(operation == .watch ? "watcher" : "client") region", breakdowns)
  }

  /// Returns a chart of `breakdowns` on one scale; nil if all are zero. Parts under 3% of their
  /// total are combined as "other".
  private func waterfall(_ title: String, _ breakdowns: [DurationBreakdown]) -> WaterfallChart? {
    guard let longest = breakdowns.map(\.total).max(), longest > 0 else { return nil }
    let totals = breakdowns.map { split in
      var shown = split.parts.filter { $0.1 > split.total / 33 }
      let rest = split.total - shown.reduce(0) { $0 + $1.1 }
      if rest > split.total / 200 { shown.append(("other", rest)) }
      if shown.count == 1 { shown[0].1 = split.total }
      let parts = shown.map { ($0, PlainNumber.duration($1), Double($1) / Double(longest)) }
      let total = PlainNumber.duration(split.total)
      return WaterfallChart.Total(name: split.name, value: total, parts: parts, note: split.note)
    }
    return WaterfallChart(title: title, totals: totals)
  }
}
