import FedsimContainers

/// A logarithmic axis of durations or other positive numbers, largest at the top.
package struct LogAxis {
  package let low: Int64
  package let high: Int64
  private let lowLog: Double
  private let span: Double

  /// The round numbers 1, 2, 5, 10, 20 and so on, as far as `Int64` holds them.
  static let roundNumbers: [Int64] = (0...18).flatMap { (exponent: Int) -> [Int64] in
    let power: Int64 = (0..<exponent).reduce(1) { product, _ in product * 10 }
    return [power, power * 2, power * 5]
  }

  /// Creates the shortest axis that covers the positive `values` and ends on 1-2-5 steps.
  package init(covering values: [Int64]) {
    let range = values.filter { $0 > 0 }.range ?? 1...1
    low = Self.roundNumbers.last { $0 <= range.lowerBound } ?? 1
    high = Self.roundNumbers.first { [low] in $0 >= range.upperBound && $0 > low } ?? .max
    lowLog = Self.log2(low)
    span = Self.log2(high) - lowLog
  }

  /// Returns the position of `value`: 0 at the low end, and 1 at the high end or beyond.
  package func position(_ value: Int64) -> Double {
    Swift.min(Swift.max((Self.log2(Swift.max(value, 1)) - lowLog) / span, 0), 1)
  }

  /// Returns the row of `value` among `count`, with 0 at the top.
  package func row(of value: Int64, rowCount count: Int) -> Int {
    Int((1 - position(value)) * Double(count - 1) + 0.5)
  }

  /// The round values (1, 2, 5, 10, …) that lie strictly between the ends, from the lowest.
  private var innerSteps: [Int64] { Self.roundNumbers.filter { low < $0 && $0 < high } }

  /// The powers of ten that lie strictly between the ends, from the highest.
  package var powersOfTen: [Int64] { innerSteps.filter { String($0).hasPrefix("1") }.reversed() }

  /// The round values (1, 2, 5, 10, …) on the axis, most important to label first: the ends, then
  /// the powers of ten, then the others.
  package var steps: [Int64] { ([high, low] + powersOfTen + innerSteps).distinct }

  /// The ticks of an axis of durations: every round value if it spans at most a factor of 100, and
  /// else only the ends and the powers of ten.
  package var ticks: [AxisTick] {
    steps.prefix(high / low <= 100 ? .max : powersOfTen.count + 2).map {
      AxisTick(position($0), Quantity.duration.shortText($0))
    }
  }

  /// Returns the base-2 logarithm. It uses repeated squaring instead of libm, so that the result is
  /// the same on every machine.
  package static func log2(_ value: Int64) -> Double {
    precondition(value > 0, "logarithm of \(value)")
    let whole = 63 - value.leadingZeroBitCount
    var rest = Double(value) / Double(UInt64(1) << UInt64(whole))
    var (result, bit) = (Double(whole), 0.5)
    for _ in 0..<32 {
      rest *= rest
      if rest >= 2 {
        rest /= 2
        result += bit
      }
      bit /= 2
    }
    return result
  }
}
