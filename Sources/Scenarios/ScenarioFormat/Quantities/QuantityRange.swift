import FedsimPlans
import FedsimResults

/// A range between two quantities of one kind, such as "1ms" to "300ms", or "3" to "9".
package struct QuantityRange: Hashable, Sendable {
  private enum Unit: Hashable, Sendable {
    /// The index of a unit table in `tables`.
    case table(Int)
    /// A number without a unit, in millionths.
    case number
  }

  /// The bounds, in base units such as nanoseconds or bytes; `first` <= `last`.
  package let first: Int64
  package let last: Int64
  private let unit: Unit
  /// The granularity of the values, in base units. A range of integers yields only integers.
  private let step: Int64

  private static let tables: [UnitTable] = [.duration, .percentage, .size, .bandwidth, .rate]

  /// Fails unless both texts are quantities of one kind and the second is larger.
  package init?(from first: String, to last: String) {
    if let low = Self.parseMillionths(first), let high = Self.parseMillionths(last) {
      (self.first, self.last, unit) = (low, high, .number)
      step = low % 1_000_000 == 0 && high % 1_000_000 == 0 ? 1_000_000 : 1
    } else {
      let found = zip(Self.tables.indices, Self.tables).compactMap { index, table in
        (try? table.reading(first).get()).flatMap { low in
          (try? table.reading(last).get()).map { (index, low, $0) }
        }
      }.first
      guard let (index, low, high) = found else { return nil }
      (self.first, self.last, unit) = (low, high, .table(index))
      // Thousandths of the unit that is written.
      let name = last.drop { $0.isNumber || $0 == "." || $0 == " " }
      let factor = (Self.tables[index].factor(of: name) ?? 1) / Self.tables[index].divisor
      step = factor >= 1_000 && factor % 1_000 == 0 ? factor / 1_000 : 1
    }
    guard self.first < self.last else { return nil }
  }

  private init(first: Int64, last: Int64, unit: Unit, step: Int64) {
    (self.first, self.last, self.unit, self.step) = (first, last, unit, step)
  }

  /// Returns the multiples of `step` in this range that lie within `limits`, which may be a single
  /// value; nil if there are none.
  package func restricted(to limits: ClosedRange<Int64>, step: Int64) -> QuantityRange? {
    let low = (max(first, limits.lowerBound) + step - 1) / step * step
    let high = min(last, limits.upperBound) / step * step
    return low <= high ? QuantityRange(first: low, last: high, unit: unit, step: step) : nil
  }

  /// Returns the nanoseconds of a duration as a scenario writes it; nil for any other text.
  package static func duration(_ text: String) -> Int64? {
    try? UnitTable.duration.reading(text).get()
  }

  /// Whether the values are durations.
  package var isDuration: Bool { unit == .table(0) }

  /// Returns `value`, which is in base units, as a scenario writes it.
  package func text(_ value: Int64) -> String {
    switch unit {
    case .table(let index): Self.tables[index].text(value)
    case .number: decimalText(value)
    }
  }

  /// Parses `text` into base units. Returns nil if it is another kind of quantity.
  package func value(of text: String) -> Int64? {
    switch unit {
    case .table(let index): try? Self.tables[index].reading(text).get()
    case .number: Self.parseMillionths(text)
    }
  }

  /// Returns a value about halfway between `low` and `high`, rounded to three significant digits,
  /// or nil if none lies between them. If the range spans a factor of ten or more, halfway is the
  /// geometric mean.
  package func middle(_ low: Int64, _ high: Int64) -> Int64? {
    let (a, b) = (Int128(low), Int128(high))
    let isWide = first > 0 && Int128(last) >= 10 * Int128(first)
    let exact = isWide ? Self.squareRoot(of: a * b) : (a + b) / 2
    var grain = Int128(step)
    while exact / grain >= 1_000 { grain *= 10 }
    for grain in [grain, Int128(step)] {
      let value = (exact + grain / 2) / grain * grain
      if a < value, value < b { return Int64(value) }
    }
    return nil
  }

  /// Up to nine values from `first` to `last`, or every value if there are no more than nine.
  package var points: [Int64] {
    if case .number = unit, (last - first) / step < 9 {
      return Array(stride(from: first, through: last, by: Int(step)))
    }
    if first == last { return [first] }
    var points = [first, last]
    for _ in 0..<3 {
      var refined: [Int64] = []
      for (low, high) in zip(points, points.dropFirst()) {
        refined.append(low)
        if let point = middle(low, high) { refined.append(point) }
      }
      points = refined + [last]
    }
    return points
  }

  /// Returns the integer square root of `number`, by Newton's method.
  private static func squareRoot(of number: Int128) -> Int128 {
    guard number > 1 else { return number }
    var guess = Int128(1) << ((128 - number.leadingZeroBitCount + 1) / 2)
    while true {
      let next = (guess + number / guess) / 2
      if next >= guess { return guess }
      guess = next
    }
  }

  /// Parses a decimal number without a unit into millionths.
  private static func parseMillionths(_ text: String) -> Int64? {
    guard let match = text.wholeMatch(of: /(\d{1,12})(?:\.(\d{1,6}))?/) else { return nil }
    let decimals = match.2 ?? ""
    return Int64(match.1 + decimals + String(repeating: "0", count: 6 - decimals.count))
  }
}
