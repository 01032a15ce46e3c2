import FedsimResults
import FedsimScorecards
import FedsimStatistics

extension Outcome {
  /// The longest time in which etcd's clients had no success, in nanoseconds, if requests failed
  /// but no gap reached the second from which it is downtime; nil otherwise.
  package var briefGap: Int64? {
    func longest(_ metric: Metric) -> Int64? { wholeRunRecords(metric).map(\.scalar).max() }
    guard isDisturbed, !hasData(.nodesTotal), total(.operationsFailed) > 0,
      longest(.kindDowntime) == 0, let gap = longest(.outage)
    else { return nil }
    return (100_000_000..<1_000_000_000).contains(gap) ? gap : nil
  }

  /// Whether a client read what another cluster or member had written, so that it could be stale.
  package var measuresStaleness: Bool {
    hasData(.staleness)
      && (!hasFederation
        || wholeRunRecords(.staleness).contains { $0.labels[.from] != $0.labels[.to] })
  }

  /// Whether a fault or an operator step disturbed any run.
  package var isDisturbed: Bool { runs.contains { !$0.disturbances.isEmpty } }

  /// Returns the index of the region with the longest name that `member` starts with, if any.
  package func regionIndex(ofMember member: String) -> Int? {
    let names = regions.map { $0.split(separator: ":").last.map(String.init) ?? $0 }
    return regions.indices.filter { !names[$0].isEmpty && member.hasPrefix(names[$0]) }
      .max { names[$0].count < names[$1].count }
  }

  /// Returns the service whose calls `figure` measures; nil if it does not tell services apart.
  package func service(of figure: ScoreFigure) -> String? {
    figure.filter[.load].flatMap { configuration.load($0).service }
  }

  /// Returns the sum of a scalar metric over all runs.
  package func total(_ metric: Metric, filter: Labels = .none, phase: RunPhase? = nil) -> Int64 {
    value(metric, .value, filter: filter, phase: phase).present.reduce(0, +)
  }

  /// Returns the time in `run` at which the warm-up ended, in nanoseconds.
  package func measurementStart(of run: SeedResult) -> Int64 { run.measuredFrom ?? warmup }

  /// Returns the index of the worst run of the first failed expectation; nil if none has failed.
  package func failedRun(_ judgement: Judgement?) -> Int? {
    let worst = judgement?.items.first { $0.verdict == .failed && $0.worstSeed != nil }?.worstSeed
    return runs.firstIndex { $0.seed == worst }
  }
}

extension MetricRecord {
  /// The value of a scalar record; 0 for a distribution.
  package var scalar: Int64 { if case .scalar(let value) = value { value } else { 0 } }

  /// The samples of a distribution; nil for a scalar record.
  package var samples: Histogram? {
    if case .distribution(let samples) = value { samples } else { nil }
  }
}

extension Labels {
  /// Creates a filter for a single label.
  package init(_ name: LabelName, _ value: String) { self.init([Pair(name, value)]) }
}
