import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The chart `latency`: the distribution of each latency before and in the fault, and then the main
/// one over time.
struct LatencyOverview {
  let summary: ReportSummary
  /// The metrics that the user has named; nil for all.
  var metrics: [Metric]?
  /// Whether each region of a comparison gets panels of its own.
  var isByRegion: Bool = false

  private var table: ScorecardTable { summary.headline.table }

  /// The median latencies before and in the fault.
  private var rows: [ScoreRow] {
    ScoreRow.allCases.filter { row in
      guard let measured = row.measured, !measured.isTail, measured.period != .after,
        row.unit == .nanoseconds, let metric = table.cards.compactMap({ $0[row]?.metric }).first
      else { return false }
      return metrics?.contains(metric) ?? true
    }
  }

  /// The rows that a fault harms, and then those of normal operation.
  private var rowsByImportance: [ScoreRow] {
    let slowed = table.harms.filter { $0.measured?.quantity.isRequest == true }
    return (slowed + table.latencies).filter(rows.contains)
  }

  /// Returns the panels of `quantity`: one before the faults, and one for each of their periods.
  func panels(of quantity: ScoreQuantity) -> [DistributionPanel] {
    let (normal, inFault) = (ScoreRow.of(quantity, .normal), ScoreRow.of(quantity, .fault))
    guard let row = [normal, inFault].first(where: rows.contains) else { return [] }
    let designs = ScreenColumn.designs(summary.headline.causes)
    let columns = ScreenColumn.columns(
      for: row, designs: designs, parts: ScreenColumn.parts(of: summary))
    let outcomes = designs.map(\.outcome)
    // Designs with different faults are compared in the worst period of each.
    let shared = outcomes.haveSameTimeline ? outcomes[0].periods : []
    let periods: [FaultPeriod?] = shared.count > 1 ? shared : [nil]
    let regions: [String?] =
      isByRegion && designs.count > 1
      ? outcomes.flatMap(\.regions).distinct : [regionOfKubectl(inFault)]
    return regions.flatMap { region in
      [DistributionPanel(of: normal, in: columns, region: region)]
        + periods.map { DistributionPanel(of: inFault, in: columns, period: $0, region: region) }
    }.compactMap(\.self)
  }

  /// Returns the region whose kubectl users fare worst in `row`; nil for other clients. Their
  /// latency is never pooled, so all panels are about that region.
  private func regionOfKubectl(_ row: ScoreRow) -> String? {
    let figures = table.cards.compactMap { $0[row] }
    guard table.cards.count > 1, figures.contains(where: { $0.filter[.cluster] != nil }) else {
      return nil
    }
    return figures.reduce(nil, ScoreFigure.worse)?.filter[.region]
  }

  /// The panels of the most important latency that takes any time; empty if there is none.
  var mainPanels: [DistributionPanel] {
    let quantities = (rowsByImportance + rows).compactMap(\.measured?.quantity).distinct
    return quantities.lazy.map(panels).first { !$0.isEmpty } ?? []
  }

  func lines(_ charts: MetricCharts) -> [Line] {
    let groups = charts.frame.draws ? ScoreQuantity.allCases.map(panels) : []
    // Without drawings, the table of percentiles stands for the distributions.
    let distributions =
      groups.joined().isEmpty
      ? charts.lines(.percentiles) : LatencyStrips(groups: groups).lines(in: charts.frame)
    return joined([distributions, timeline(charts)?.lines() ?? []])
  }

  func graphics(_ charts: MetricCharts) -> [ReportBlock] {
    let all = ScoreQuantity.allCases.flatMap(panels)
    let distributions =
      all.isEmpty ? charts.graphics(.cdf) : DistributionChart(.cumulative, all).graphics
    return distributions + (timeline(charts)?.graphics ?? [])
  }

  private func timeline(_ charts: MetricCharts) -> TimelineChart? {
    let candidates = rowsByImportance.flatMap { row in table.cards.compactMap { $0[row]?.metric } }
    // The requests of kubectl have no series, but those of its API servers to etcd do.
    var chart = (candidates.distinct + [.writeLatency]).lazy.compactMap(charts.timelineChart).first
    chart?.showsRates = false
    return chart
  }
}
