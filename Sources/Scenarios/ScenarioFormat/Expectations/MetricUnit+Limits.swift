import JSON
import Plans
import Results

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
  func limit(fromGrains baseUnits: Int64) -> Int64 {
    // A rate is read in thousandths an hour and judged in thousandths a second.
    self == .rate ? (baseUnits + 1_800) / 3_600 : baseUnits
  }
}
