import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimStatistics

/// The charts of the metrics of one or more scenarios. They become tables on a narrow terminal or
/// with `--accessible`.
struct MetricCharts {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let options: ReportOptions
  let frame: ReportFrame

  /// Returns the chart of `kind`, or a sentence that says why it cannot be drawn.
  func lines(_ kind: ChartKind) -> [Line] {
    let lines = chart(kind)
    guard lines.isEmpty else { return lines }
    let reason =
      switch kind {
      case .staleness: "no load reads an object that another cluster or member has written"
      case .failover: "no hub marks a cluster as failed"
      case .traffic: "nothing is sent between regions"
      case .heatmap: "the scenario has only one region"
      case .objects: "no step puts an object or names a service"
      case .services: "the result records no endpoints that clusters synchronize"
      case .leaders: "the result records no election"
      case _ where outcomes.contains { $0.isAlwaysZero(.resolveLatency) }:
        "every lookup takes no time; --chart services shows what they return"
      case .timeline: "no request succeeded in the measured time"
      default: "no request ended in the measured time"
      }
    return frame.wrapped("There is no \(kind.rawValue) chart, because \(reason).")
  }

  /// Returns the chart of `kind` as vector graphics; empty if it has no such form, or no data.
  func graphics(_ kind: ChartKind) -> [ReportBlock] {
    switch kind {
    case .percentiles, .cdf, .histogram: distributionChart(kind).graphics
    case .timeline: timelines.flatMap(\.graphics)
    default: []
    }
  }

  private func chart(_ kind: ChartKind) -> [Line] {
    switch kind {
    case .percentiles, .cdf, .histogram:
      distributionChart(kind).lines(in: frame)
    case .timeline: joined(timelines.map { $0.lines() })
    case .leaders: LeaderChart(outcomes: outcomes, runs: runs ?? [], frame: frame).lines()
    case .staleness:
      runs.map { StalenessChart(outcomes: outcomes, runs: $0, frame: frame).lines() } ?? []
    case .heatmap: HeatmapChart(outcomes: outcomes, frame: frame).lines()
    case .traffic:
      TrafficTable(outcomes: outcomes, price: options.pricePerGigabyte, frame: frame).lines()
    case .failover:
      FailoverTable(outcomes: outcomes, frame: frame).table?.lines(in: frame.width) ?? []
    case .answer, .table, .summary, .latency, .objects, .services, .why, .setup: []
    }
  }

  /// The durations to draw: those that the user named, or else the latency of each kind of request.
  private var metrics: [Metric] {
    func durationMetricsWithData(_ metrics: [Metric]) -> [Metric] {
      metrics.filter { metric in
        metric.entry.kind == .distribution && metric.entry.unit == .duration
          && outcomes.contains { $0.distribution(of: metric).count > 0 && !$0.isAlwaysZero(metric) }
      }
    }
    // The users' calls are never drawn together with the API servers' requests to etcd.
    let calls: [Metric] = outcomes.allSatisfy { $0.hasData(.readyCapacity) } ? [.callLatency] : []
    let choices = [
      options.metrics ?? [], calls, RequestKind.allCases.map(\.metric) + [.watchDelay],
    ]
    return choices.map(durationMetricsWithData).first { !$0.isEmpty }
      ?? durationMetricsWithData([.syncLag])
  }

  /// Returns the distributions of the `metrics`, and those of kubectl's writes if all scenarios
  /// have some.
  private func distributionChart(_ kind: ChartKind) -> DistributionChart {
    var panels = metrics.flatMap { DistributionPanel.all(of: $0, in: outcomes, by: options.by) }
    let writes = Scorecard.apiWrites
    if options.metrics == nil,
      outcomes.allSatisfy({ $0.distribution(of: .apiWrite, filter: writes).count > 0 })
    {
      // As in the scorecard, nobody is expected to use a cluster that is lost with its region.
      let working = outcomes.map { outcome in
        let lost = Scorecard(outcome).lostClusters
        return outcome.keeping(
          .cluster, among: outcome.clusters.map(\.name).filter { !lost.contains($0) })
      }
      panels += DistributionPanel.all(of: .apiWrite, in: working, by: options.by, filter: writes)
    }
    return DistributionChart(
      kind == .cdf ? .cumulative : kind == .histogram ? .histogram : .percentiles, panels)
  }

  /// The `metrics` over time, on one axis.
  private var timelines: [TimelineChart] {
    var charts = metrics.compactMap(timelineChart)
    let axis = LogAxis(covering: charts.flatMap(\.latencies))
    for index in charts.indices { charts[index].axis = axis }
    return charts
  }

  /// Returns the chart of `metric` over time; nil if there is nothing to draw.
  func timelineChart(of metric: Metric) -> TimelineChart? {
    guard !outcomes.allSatisfy({ $0.isAlwaysZero(metric) }), let runs else { return nil }
    return TimelineChart(of: metric, outcomes, runs, by: options.by, in: frame)
  }

  /// The run that charts over time show for each outcome; nil if an outcome has none.
  private var runs: [SeedResult]? {
    let runs = outcomes.enumerated().compactMap { $1.chartedRun(judgements.dropFirst($0).first) }
    return runs.count == outcomes.count ? runs : nil
  }
}

extension Outcome {
  /// Returns whether the latency `metric` has samples, all of which are zero.
  func isAlwaysZero(_ metric: Metric) -> Bool {
    let samples = histogram(metric)
    return samples.count > 0 && samples.max == 0
  }
}
