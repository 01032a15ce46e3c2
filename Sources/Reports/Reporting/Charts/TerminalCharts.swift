import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimStatistics

/// The character charts of one or more scenarios. They become tables on a narrow terminal or with
/// `--accessible`.
struct TerminalCharts {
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
      case .staleness: "no client reads an object that another cluster or member has written"
      case .failover: "no hub marks a cluster as failed"
      case .traffic: "nothing is sent between regions"
      case .heatmap: "the scenario has only one region"
      case .objects: "no step puts an object or names a service"
      case .services: "the result records no endpoints that clusters synchronize"
      case .leaders: "the result records no election"
      case _ where outcomes.contains { $0.isAlwaysZero(.resolveLatency) }:
        "every lookup takes no time; --chart services shows what they return"
      default: "no request succeeded in the measured time"
      }
    return frame.wrapped("There is no \(kind.rawValue) chart, because \(reason).")
  }

  private func chart(_ kind: ChartKind) -> [Line] {
    switch kind {
    case .percentiles, .cdf, .histogram:
      joined(
        metrics.map { distributionChart(kind, of: $0).lines() }
          + (options.metrics == nil ? [apiChart(kind)?.lines() ?? []] : []))
    case .timeline: joined(metrics.map { timelineChart(of: $0)?.lines() ?? [] })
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
          && outcomes.contains { $0.hasData(metric) && !$0.isAlwaysZero(metric) }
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

  /// Returns the chart of kubectl's writes; nil unless all scenarios have some.
  private func apiChart(_ kind: ChartKind) -> DistributionChart? {
    guard outcomes.allSatisfy({ $0.hasData(.apiWrite) }) else { return nil }
    var chart = distributionChart(kind, of: .apiWrite)
    chart.filter = Scorecard.apiWrites
    return chart
  }

  private func distributionChart(_ kind: ChartKind, of metric: Metric) -> DistributionChart {
    DistributionChart(
      kind: kind, metric: metric, outcomes: outcomes, label: options.by, frame: frame)
  }

  func timelineChart(of metric: Metric) -> TimelineChart? {
    guard !outcomes.allSatisfy({ $0.isAlwaysZero(metric) }) else { return nil }
    return runs.map {
      TimelineChart(metric: metric, outcomes: outcomes, runs: $0, label: options.by, frame: frame)
    }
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
