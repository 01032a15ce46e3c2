import JSON
import Plans
import Results

/// Metrics by the names that people may write.
enum MetricNames {
  /// The metric called `text`, by name or short form; a statistic may be tied on: "write.p99".
  static func find(_ text: String) -> (metric: Metric, statistic: Statistic?)? {
    if let metric = Metric.named(text) { return (metric, nil) }
    // The longest statistic first: "write.p99.9" ends with no shorter one, but "p99" is in it.
    let statistics = Statistic.allCases.sorted { $0.rawValue.count > $1.rawValue.count }
    for statistic in statistics where text.hasSuffix("." + statistic.rawValue) {
      if let metric = Metric.named(String(text.dropLast(statistic.rawValue.count + 1))) {
        return (metric, statistic)
      }
    }
    return nil
  }
}

extension Metric.Unit {
  /// The type of a limit of this unit in a scenario.
  var limitType: SchemaType {
    switch self {
    case .duration: .duration(DurationRange.instant)
    case .count: .integer(0...JSONNumber.largestInteger)
    case .bytes: .size(0...JSONNumber.largestInteger)
    case .rate: .rate
    case .ratio: .either([.decimal(0...1_000_000), .percentage])
    }
  }

  /// The grains of `limitType` in the metric's own unit.
  func limit(fromGrains grains: Int64) -> Int64 {
    // A rate is read in thousandths an hour and judged in thousandths a second.
    self == .rate ? (grains + 1_800) / 3_600 : grains
  }
}
