import FedsimContainers
import FedsimText

/// Numbers as people say them: two digits where they are small, whole ones where they are not.
package enum PlainNumber {
  /// "0.22 ms", "2.8 ms", "145 ms", "121 s", "2 min".
  package static func duration(_ nanoseconds: Int64) -> String {
    let minute: Int64 = 60_000_000_000
    if nanoseconds >= 10 * minute || nanoseconds >= minute && nanoseconds % minute == 0 {
      return "\(number(nanoseconds, per: minute)) min"
    }
    let scale = scale(for: nanoseconds)
    return "\(number(nanoseconds, per: scale.size)) \(scale.name)"
  }

  /// Returns the one unit in which to give all of `times`.
  package static func commonScale(for times: [Int64]) -> Quantity.Scale {
    guard let range = times.filter({ $0 > 0 }).range else { return scale(for: 1_000_000) }
    let (low, high) = (range.lowerBound, range.upperBound)
    let isLong = high >= 10_000_000_000 && low >= 10_000_000
    return scale(for: isLong ? high : max(low, min(high, 1_000_000)))
  }

  /// Returns a duration in the unit `scale`.
  package static func duration(_ nanoseconds: Int64, in scale: Quantity.Scale) -> String {
    "\(number(nanoseconds, per: scale.size)) \(scale.name)"
  }

  /// Formats millionths of a dollar, rounded up: "$0.37", "$2,100".
  package static func dollars(_ millionths: Int64) -> String {
    let cents = millionths / 10_000 + (millionths % 10_000 > 0 ? 1 : 0)
    return cents >= 10_000
      ? "$\(((cents + 99) / 100).grouped)"
      : "$\(cents / 100).\(String(cents % 100 + 100).dropFirst())"
  }

  /// Formats a price in millionths of a dollar exactly: "$72", "$0.025", "$1,200.50".
  package static func price(_ millionths: Int64) -> String {
    let fraction = decimal(millionths % 1_000_000, per: 1_000_000).dropFirst()
    return "$\((millionths / 1_000_000).grouped)\(fraction)\(fraction.count == 2 ? "0" : "")"
  }

  /// "74 to 231 ms".
  package static func range(_ low: Int64, _ high: Int64) -> String {
    range(low, high, in: commonScale(for: [low, high]))
  }

  /// Returns a range in the unit of its upper end, which keeps it short: "0.53 to 5.8 s".
  package static func shortRange(_ low: Int64, _ high: Int64) -> String {
    range(low, high, in: scale(for: high))
  }

  private static func range(_ low: Int64, _ high: Int64, in scale: Quantity.Scale) -> String {
    let (from, to) = (number(low, per: scale.size), number(high, per: scale.size))
    return (from == to ? to : "\(from) to \(to)") + " \(scale.name)"
  }

  /// Returns whether the ends of a range are too far apart to be shown as one number.
  package static func differs(_ times: ClosedRange<Int64>) -> Bool {
    let difference = times.upperBound - times.lowerBound
    return difference > 1_000_000 && difference * 10 > times.lowerBound
  }

  /// Formats the durations of several regions: as a range if they differ, else as the highest.
  package static func span(_ times: ClosedRange<Int64>) -> String {
    differs(times) ? range(times.lowerBound, times.upperBound) : duration(times.upperBound)
  }

  /// A share in parts per million: "2.2%", "24%", "under 0.1%".
  package static func share(_ partsPerMillion: Int64) -> String {
    if partsPerMillion > 0, partsPerMillion < 1_000 { return "under 0.1%" }
    if partsPerMillion > 999_000, partsPerMillion < 1_000_000 { return "over 99.9%" }
    return "\(number(partsPerMillion, per: 10_000))%"
  }

  /// Whole from 10 on, one decimal from 1 on, two below, and no zeros at the end.
  package static func number(_ value: Int64, per unit: Int64) -> String {
    let decimals = value >= 10 * unit - unit / 20 ? 0 : value >= unit - unit / 200 ? 1 : 2
    return NumberText.trimmed(NumberText.fixed(value, per: unit, decimals: decimals))
  }

  private static func scale(for value: Int64) -> Quantity.Scale {
    let scales = Quantity.duration.scales.prefix(4)
    // "0.22 ms": who reads of milliseconds beside it need not know what a microsecond is.
    return scales.last { value >= ($0.name == "ms" ? $0.size / 10 : $0.size) } ?? scales[0]
  }
}

/// Returns `value / unit` as an exact decimal number, such as "0.0425". `unit` must be a power of
/// ten.
package func decimal(_ value: Int64, per unit: Int64) -> String {
  let (whole, rest) = value.magnitude.quotientAndRemainder(dividingBy: unit.magnitude)
  let digits = String(String(unit + Int64(rest)).dropFirst())
  return NumberText.trimmed((value < 0 ? "-" : "") + "\(whole).\(digits)")
}
