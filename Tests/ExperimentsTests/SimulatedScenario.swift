import FedsimResults
@_exported import FedsimSimulationSupport

extension Outcome {
  /// Returns a scalar of the whole run; 0 if the run has none.
  func sum(_ metric: Metric, _ labels: KeyValuePairs<LabelName, String> = [:]) -> Int64 {
    value(metric, .value, filter: Labels(labels.map { .init($0, $1) })).merged ?? 0
  }

  /// Returns a statistic of a duration in seconds; NaN, which fails every comparison, without data.
  func seconds(_ metric: Metric, _ statistic: Statistic = .max) -> Double {
    value(metric, statistic).merged.map { Double($0) / 1e9 } ?? .nan
  }
}
