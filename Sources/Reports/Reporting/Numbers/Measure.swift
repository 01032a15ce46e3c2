import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimStatistics

/// A row of a report: one number taken from each outcome, and what it is called.
struct Measure {
  var title: String
  var metric: Metric
  var statistic: Statistic
  var filter = Labels.none
  /// nil for the whole run.
  var phase: RunPhase?
  /// Whether the value is divided by the measured time, to give bytes per second.
  var isPerSecond: Bool { metric.entry.row?.isPerSecond ?? false }

  var better: Metric.Better { metric.entry.better }

  var quantity: Quantity {
    if isPerSecond { return .byteRate }
    return statistic == .count ? .count : Quantity(metric.entry.unit)
  }

  func values(of outcome: Outcome) -> MetricValues {
    Self.values(of: outcome, [self])[0]
  }

  /// The values of `measures`, in order; those of one metric and filter that follow each other are
  /// merged only once.
  static func values(of outcome: Outcome, _ measures: [Measure]) -> [MetricValues] {
    var result: [MetricValues] = []
    while result.count < measures.count {
      let first = measures[result.count]
      let group = measures[result.count...].prefix {
        $0.metric == first.metric && $0.filter == first.filter && $0.phase == first.phase
      }
      var values = outcome.values(
        first.metric, group.map(\.statistic), filter: first.filter, phase: first.phase)
      if first.isUnmeasured(in: outcome) { values = values.map(\.withoutData) }
      result += zip(group, values).map { $0.inUnit($1, of: outcome) }
    }
    return result
  }

  /// Returns whether `outcome` could not know it, because it has no phases, or because nobody read
  /// what other clusters write.
  func isUnmeasured(in outcome: Outcome) -> Bool {
    if phase != nil, outcome.poolsFaultsWithLatencies { return true }
    return [.staleness, .staleReadRatio].contains(metric) && outcome.hasFederation
      && !outcome.measuresStaleness
  }

  private func inUnit(_ found: MetricValues, of outcome: Outcome) -> MetricValues {
    var values = found
    if metric == .failover, statistic == .p50, !poolsStages {
      values.merged = values.interval?.median
    }
    guard isPerSecond else { return values }
    for (i, run) in outcome.runs.enumerated() where i < values.perSeed.count {
      let measured = Int128(max(1, run.endTime - (run.measuredFrom ?? outcome.warmup)))
      values.perSeed[i].value = values.perSeed[i].value.map {
        Int64(clamping: Int128($0) * 1_000_000_000 / measured)
      }
    }
    values.merged = values.interval?.median
    return values
  }

  /// The bytes per second that are sent between regions.
  static let traffic: Measure = rows(of: .wanBytes)[0]

  /// The default rows of a comparison, in order. Rows without data are left out later.
  static let standard: [Measure] = Metric.allCases
    .compactMap { metric in metric.entry.row.map { (metric: metric, rank: $0.rank) } }
    .sorted { $0.rank < $1.rank }.flatMap { rows(of: $0.metric) }

  /// Returns one row for each statistic that tables show of `metric`.
  private static func rows(of metric: Metric) -> [Measure] {
    let entry = metric.entry
    let statistics = entry.row?.statistics ?? (entry.kind == .scalar ? [.value] : [.p50, .p99])
    return statistics.map { Measure(entry.row?.title ?? entry.title, metric, $0) }
  }

  /// Returns the rows that `--metric` asks for; nil without that option.
  static func requested(by options: ReportOptions) -> [Measure]? {
    options.metrics?.flatMap { metric in
      options.statistics[metric]?.distinct.map { number(metric, $0, .none) } ?? rows(of: metric)
    }
  }

  /// Creates a measure whose title is `name`, followed by the statistic unless that is `value`.
  private init(_ name: String, _ metric: Metric, _ statistic: Statistic) {
    title = statistic == .value ? name : "\(name) \(statistic.rawValue)"
    (self.metric, self.statistic) = (metric, statistic)
  }

  /// Returns the measure for one statistic of `metric`, with the values of `filter` in its title.
  static func number(_ metric: Metric, _ statistic: Statistic, _ filter: Labels) -> Measure {
    var measure =
      rows(of: metric).first { $0.statistic == statistic }
      ?? Measure(metric.entry.title, metric, statistic)
    measure.filter = filter
    if !filter.pairs.isEmpty {
      measure.title += " of " + filter.pairs.map(\.value).joined(separator: ", ")
    }
    return measure
  }

  /// Returns the columns of a sweep that have data: the `requested` ones, or else the default ones.
  static func columns(_ requested: [Measure]?, _ outcomes: [Outcome]) -> [Measure] {
    // With Kubernetes, the requests of etcd's own clients are a detail.
    let isKubernetes = outcomes.contains { $0.hasData(.nodesTotal) }
    let candidates =
      requested
      ?? standard.filter {
        $0.metric.entry.row?.inSweeps == true && ![.p90, .p999].contains($0.statistic)
          && isKubernetes
            == $0.metric.entry.prerequisites.contains { $0 == .kubernetes || $0 == .calls }
      }
    return candidates.filter { measure in outcomes.contains { $0.hasData(measure.metric) } }
  }

  /// The rows that say something about `outcomes`, split by a label when asked.
  static func rows(for outcomes: [Outcome], _ options: ReportOptions) -> [Measure] {
    let candidates = requested(by: options) ?? standard
    let present = candidates.filter { measure in
      outcomes.contains { $0.hasData(measure.metric) }
    }.flatMap { [$0] + $0.splitByStage(outcomes) }
    guard let label = options.by else {
      // Who is not served matters more than how many are, and an outage is no normal day.
      return present.flatMap { measure in
        let isFelt =
          measure.metric == .unavailable
          && outcomes.contains { measure.values(of: $0).merged ?? 0 > 0 }
        return [measure] + (isFelt ? measure.split(by: .region, outcomes) : [])
          + measure.splitByPhase(outcomes)
      }
    }
    return present.flatMap { measure in [measure] + measure.split(by: label, outcomes) }
  }

  /// The median and p99 of latencies in normal time and from a fault on, where there are both.
  private func splitByPhase(_ outcomes: [Outcome]) -> [Measure] {
    guard [.p50, .p99].contains(statistic), metric.rawValue.hasPrefix("client."),
      outcomes.contains(where: { outcome in outcome.runs.contains { !$0.disturbances.isEmpty } })
    else { return [] }
    return RunPhase.allCases.compactMap { phase in
      var part = self
      part.title = "  \(phase.title)"
      part.phase = phase
      let hasData = outcomes.contains { !part.values(of: $0).present.isEmpty }
      return hasData ? part : nil
    }
  }

  /// Whether it takes the stages of failovers for one thing: files have it, and tables do not.
  var poolsStages: Bool { metric == .failover && filter.pairs.isEmpty }

  private func splitByStage(_ outcomes: [Outcome]) -> [Measure] {
    guard poolsStages, statistic == .p50 else { return [] }
    return FailoverStage.allCases.compactMap { stage in
      var part = self
      part.title = stage.title
      part.filter = stage.filter
      let isReached = outcomes.contains { !part.values(of: $0).present.isEmpty }
      return isReached ? part : nil
    }
  }

  private func split(by label: LabelName, _ outcomes: [Outcome]) -> [Measure] {
    guard metric.entry.labels.contains(label), metric != .failover else { return [] }
    let values = Set(outcomes.flatMap { $0.labelValues(label, of: metric) }).sorted()
    guard values.count > 1 else { return [] }
    return values.map { value in
      var part = self
      part.title = "  \(value)"
      part.filter = Labels([.init(label, value)])
      return part
    }
  }
}

extension RunPhase {
  /// As tables call it.
  var title: String {
    switch self {
    case .normal: "before the fault"
    case .fault: "during the fault"
    case .after: "after the fault"
    }
  }
}

extension Quantity {
  init(_ unit: Metric.Unit) {
    switch unit {
    case .duration: self = .duration
    case .count: self = .count
    case .bytes: self = .bytes
    case .rate: self = .rate
    case .ratio: self = .ratio
    }
  }
}
