/// Locale-independent number formatting, with thousands separators and three significant digits.
/// The integer part is never shortened.
package enum NumberText {
  /// Formats `value / unit` with three significant digits, or as "<0.001" if it is that small.
  package static func significant(_ value: Int64, per unit: Int64) -> String {
    if value == 0 { return "0" }
    if value < 0 { return "-" + significant(value == .min ? .max : -value, per: unit) }
    if Int128(value) * 1_000 < Int128(unit) { return "<0.001" }
    var decimals = 0
    while decimals < 4, Int128(value) * powerOfTen(decimals) < Int128(unit) * 100 { decimals += 1 }
    // 9.996 has two decimals, but what it is rounded to, 10.0, has one.
    if decimals > 0, roundedFixedPoint(value, per: unit, decimals: decimals) >= 1_000 {
      decimals -= 1
    }
    return fixed(value, per: unit, decimals: decimals)
  }

  /// Formats `value / unit` with `decimals` decimal places.
  package static func fixed(_ value: Int64, per unit: Int64, decimals: Int) -> String {
    let number = roundedFixedPoint(value, per: unit, decimals: decimals)
    let sign = number < 0 ? "-" : ""
    let (whole, rest) = number.magnitude.quotientAndRemainder(
      dividingBy: UInt128(powerOfTen(decimals)))
    let grouped = sign + withThousandsSeparators(String(whole))
    if decimals == 0 { return grouped }
    let digits = String(rest)
    return grouped + "." + String(repeating: "0", count: decimals - digits.count) + digits
  }

  /// A number without zeros at the end of its decimals: "2.50" as "2.5", "3.0" as "3".
  package static func trimmed(_ number: String) -> String {
    guard number.contains(".") else { return number }
    let digits = number.reversed().drop { $0 == "0" }
    return String(digits.drop { $0 == "." }.reversed())
  }

  private static func powerOfTen(_ exponent: Int) -> Int128 {
    (0..<exponent).reduce(1) { product, _ in product * 10 }
  }

  /// `value / unit * 10^decimals`, rounded half away from zero.
  private static func roundedFixedPoint(_ value: Int64, per unit: Int64, decimals: Int) -> Int128 {
    let twice = Int128(value) * powerOfTen(decimals) * 2
    return (twice + (value < 0 ? -1 : 1) * Int128(unit)) / (2 * Int128(unit))
  }

  fileprivate static func withThousandsSeparators(_ digits: String) -> String {
    var result = ""
    for (i, digit) in digits.enumerated() {
      if i > 0, (digits.count - i) % 3 == 0 { result.append(",") }
      result.append(digit)
    }
    return result
  }
}

extension BinaryInteger {
  /// This number with thousands separators: "12,345".
  package var grouped: String {
    (self < 0 ? "-" : "") + NumberText.withThousandsSeparators(String(magnitude))
  }
}

extension Double {
  /// Formats this number with `decimals` decimal places and no thousands separators. Returns "-"
  /// for NaN, infinity and magnitudes from 10^15.
  package func fixed(_ decimals: Int) -> String {
    guard isFinite, magnitude < 1e15 else { return "-" }
    var scale = 1.0
    for _ in 0..<decimals { scale *= 10 }
    let scaled = Int128((magnitude * scale).rounded())
    let sign = self < 0 && scaled > 0 ? "-" : ""
    guard decimals > 0 else { return sign + "\(scaled)" }
    let (whole, rest) = scaled.quotientAndRemainder(dividingBy: Int128(scale))
    let digits = String(rest)
    return sign + "\(whole)." + String(repeating: "0", count: decimals - digits.count) + digits
  }

  /// This non-negative number with about three significant digits: "0.250", "998", "1234".
  package var threeDigits: String { fixed(self >= 100 ? 0 : self >= 10 ? 1 : self >= 1 ? 2 : 3) }

  /// This number with one decimal place, which is omitted if it is 0: "2.5", "3".
  package var tenths: String { NumberText.trimmed(fixed(1)) }
}
