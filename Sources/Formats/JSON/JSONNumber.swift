/// A decimal number exactly as written: `digits` x 10^`exponent`.
package struct JSONNumber: Hashable, Sendable {
  /// Signed, without trailing zeros unless 0.
  package var digits: Int64
  package var exponent: Int
  /// As written.
  package var text: String

  /// The whole number it is, or nil when it has a fraction.
  package var integer: Int64? { scaled(by: 0) }

  /// The number times 10^`power`, when that is a whole number that fits.
  package func scaled(by power: Int) -> Int64? {
    guard digits != 0 else { return 0 }
    let shift = exponent + power
    guard 0...18 ~= shift else { return nil }
    var result = digits
    for _ in 0..<shift {
      let (product, overflow) = result.multipliedReportingOverflow(by: 10)
      if overflow { return nil }
      result = product
    }
    return result
  }
}

extension JSONNumber {
  package enum Problem: Error, Equatable {
    case malformed(String)
    /// A number with letters behind it, such as 80ms.
    case quantity
    case tooLarge(String)
  }

  /// The largest whole number that every JSON reader keeps exactly.
  package static let largestInteger: Int64 = 1 << 53
  private static let mostDigits = 17

  /// Reads `text` by the JSON grammar.
  package static func reading(_ text: String) -> Result<JSONNumber, Problem> {
    let bytes = Array(text.utf8)
    let numeral = JSONNumeral(bytes, from: 0)
    if numeral.fraction?.isEmpty == true { return .failure(malformed(text, numeral)) }
    if isInfiniteOrNone(text) { return .failure(.malformed("\(text) is not a valid JSON number")) }
    if numeral.whole.isEmpty {
      return .failure(.malformed("a number must start with a digit or '-'"))
    }
    if numeral.hasLeadingZero {
      return .failure(.malformed("a number must not have leading zeros"))
    }
    if numeral.exponent?.isEmpty == true || numeral.end < bytes.count {
      return .failure(malformed(text, numeral))
    }
    func digits(_ range: Range<Int>?) -> Substring {
      range.map { String(decoding: bytes[$0], as: UTF8.self)[...] } ?? ""
    }
    let size = Int(digits(numeral.exponent).drop { $0 == "0" }.prefix(6)) ?? 0
    let isSmall = numeral.exponent.map { bytes[$0.lowerBound - 1] == UInt8(ascii: "-") } ?? false
    return assembled(
      text, bytes[0] == UInt8(ascii: "-"), String(digits(numeral.whole) + digits(numeral.fraction)),
      (isSmall ? -size : size) - (numeral.fraction?.count ?? 0))
  }

  /// Whether `text` is what other languages write for what is no number.
  static func isInfiniteOrNone(_ text: String) -> Bool {
    ["nan", "infinity", "inf"].contains(text.lowercased().drop { $0 == "-" || $0 == "+" })
  }

  private static func malformed(_ text: String, _ numeral: JSONNumeral) -> Problem {
    let unit = text.drop { "0"..."9" ~= $0 || $0 == "." || $0 == "-" }
    let isUnit = unit.allSatisfy { $0.isLetter || $0 == "/" || $0 == "%" }
    return !numeral.whole.isEmpty && isUnit && !unit.isEmpty
      ? .quantity : .malformed("\(quoted(text)) is not a number")
  }

  private static func assembled(
    _ text: String, _ isNegative: Bool, _ written: String, _ power: Int
  ) -> Result<JSONNumber, Problem> {
    var digits = written.drop { $0 == "0" }
    var exponent = power
    while digits.last == "0" {
      digits.removeLast()
      exponent += 1
    }
    guard let size = digits.isEmpty ? 0 : Int64(digits.prefix(mostDigits)) else {
      return .failure(.malformed("\(quoted(text)) is not a number"))
    }
    let number = JSONNumber(
      digits: isNegative ? -size : size, exponent: size == 0 ? 0 : exponent, text: text)
    if size == 0 { return .success(number) }
    if digits.count + exponent > 308 { return .failure(.tooLarge("the number is too large")) }
    if digits.count + exponent < -300 {
      return .failure(.tooLarge("the number is too close to 0 to be represented"))
    }
    if digits.count + exponent > 16 || number.isBeyondExactIntegers {
      return .failure(.tooLarge("the number exceeds 2^53 and would lose precision"))
    }
    if digits.count > mostDigits {
      return .failure(.tooLarge("the number has more than \(mostDigits) significant digits"))
    }
    return .success(number)
  }

  private var isBeyondExactIntegers: Bool {
    guard exponent < 0 else { return integer.map { abs($0) > Self.largestInteger } ?? true }
    var whole = abs(digits)
    for _ in 0..<min(-exponent, 18) { whole /= 10 }
    return whole >= Self.largestInteger
  }
}

/// The places of a number's digits in a text.
struct JSONNumeral {
  let whole: Range<Int>
  /// After a point.
  let fraction: Range<Int>?
  /// After an "e" and a sign.
  let exponent: Range<Int>?
  /// Where what can belong to a number ends.
  let end: Int
  let hasLeadingZero: Bool

  /// Where a digit is missing after a point or an "e".
  var gap: Int? {
    if let fraction, fraction.isEmpty { return fraction.lowerBound }
    if let exponent, exponent.isEmpty { return exponent.lowerBound }
    return nil
  }

  init(_ bytes: [UInt8], from start: Int) {
    var offset = start
    func take(_ byte: UInt8) -> Bool {
      guard offset < bytes.count, bytes[offset] == byte else { return false }
      offset += 1
      return true
    }
    func digits() -> Range<Int> {
      let first = offset
      while offset < bytes.count, 0x30...0x39 ~= bytes[offset] { offset += 1 }
      return first..<offset
    }
    _ = take(UInt8(ascii: "-"))
    whole = digits()
    fraction = take(UInt8(ascii: ".")) ? digits() : nil
    if take(UInt8(ascii: "e")) || take(UInt8(ascii: "E")) {
      if !take(UInt8(ascii: "+")) { _ = take(UInt8(ascii: "-")) }
      exponent = digits()
    } else {
      exponent = nil
    }
    end = offset
    hasLeadingZero = whole.count > 1 && bytes[whole.lowerBound] == UInt8(ascii: "0")
  }
}
