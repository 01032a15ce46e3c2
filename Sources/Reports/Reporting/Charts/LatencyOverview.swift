import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The chart `latency`: the distribution of each latency before and in the fault, and then the main
/// one over time.
struct LatencyOverview {
  let summary: ReportSummary
  let charts: TerminalCharts

  func lines() -> [Line] {
    let (table, frame) = (summary.table, charts.frame)
    let (designs, parts) = (ScreenColumn.designs(summary.causes), ScreenColumn.parts(of: summary))
    let named = charts.options.metrics
    let rows = ScoreRow.allCases.filter { row in
      guard let measured = row.measured, !measured.isTail, measured.period != .after,
        row.unit == .nanoseconds, let metric = table.cards.compactMap({ $0[row]?.metric }).first
      else { return false }
      return named?.contains(metric) ?? true
    }
    // Without drawings, the table of percentiles stands for the distributions.
    let distributions =
      frame.draws && !rows.isEmpty
      ? ScoreQuantity.allCases.flatMap { quantity in
        rows.filter { $0.measured?.quantity == quantity }.map {
          LatencyStrips(of: $0, designs: designs, parts: parts).lines(in: frame)
        }
      } : [charts.lines(.percentiles)]
    let slowed = table.harms.filter { $0.measured?.quantity.isRequest == true }
    let candidates = (slowed + table.latencies).filter(rows.contains).flatMap { row in
      table.cards.compactMap { $0[row]?.metric }
    }
    // The requests of kubectl have no series, but those of its API servers to etcd do.
    let timelines = (candidates.distinct + [.writeLatency]).lazy.compactMap { metric in
      var chart = charts.timelineChart(of: metric)
      chart?.showsRates = false
      return chart?.lines()
    }
    return joined(distributions + [timelines.first { !$0.isEmpty } ?? []])
  }
}
