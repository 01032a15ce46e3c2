import Results

/// The series of one run that a page draws.
struct PageSeries {
  let outcome: Outcome
  let run: RunResult

  /// The median and the p99 of the first kind of request, over all regions.
  var latency: [SeriesRecord] {
    ServiceKind.allCases.lazy.map { kind in
      run.series.filter { $0.metric == kind.metric && $0.labels == .none }
    }.first { !$0.isEmpty } ?? []
  }

  /// The four stalest pairs of regions, in the order of their names.
  var staleness: [SeriesRecord] {
    StalenessChart.series(of: run).prefix(4).sorted { $0.labels < $1.labels }
  }

  /// The limit of the first expectation on staleness.
  var stalenessLimit: Int64? {
    for rule in outcome.rules where rule.versus == nil && rule.comparison.isUpperLimit {
      if case .metric(.staleness, _) = rule.subject { return rule.limit }
    }
    return nil
  }
}

extension SeriesRecord {
  /// Its labels, "us-east-1 → eu-west-1", or its statistic if it has none.
  var name: String {
    labels == .none ? statistic.rawValue : labels.pairs.map(\.value).joined(separator: " → ")
  }

  /// Returns the value of the step that contains `time`.
  func value(at time: Int64) -> Int64? {
    values.isEmpty ? nil : values[min(Int(clamping: time / max(1, step)), values.count - 1)]
  }
}
