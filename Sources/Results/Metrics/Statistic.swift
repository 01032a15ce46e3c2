/// A summary statistic of a metric, such as a percentile; `value` is the number of a scalar.
public enum Statistic: String, CaseIterable, Sendable {
  case min, p50, p90, p95, p99
  case p999 = "p99.9"
  case p9999 = "p99.99"
  case max, mean, count, value

  /// The rank of a percentile in parts per million; nil for other statistics.
  public var partsPerMillion: Int64? {
    switch self {
    case .p50: 500_000
    case .p90: 900_000
    case .p95: 950_000
    case .p99: 990_000
    case .p999: 999_000
    case .p9999: 999_900
    case .min, .max, .mean, .count, .value: nil
    }
  }

  /// Returns whether the statistic is defined for a metric of `kind`.
  public func applies(to kind: Metric.Kind) -> Bool {
    switch kind {
    case .distribution: self != .value
    case .scalar: self == .value || self == .max || self == .mean || self == .count
    }
  }
}
