import FedsimJSON
import FedsimPlans
import FedsimResults

extension UnitTable {
  /// The quantity that `text` writes, in grains: a number and its unit, of durations one or more. 0
  /// needs no unit.
  func reading(_ text: String) -> Result<Int64, QuantityProblem> {
    var rest = UnitTable.trimmed(text[...])
    var sum: Int64 = 0
    repeat {
      let numeral = rest.prefix { UnitTable.isDigit($0) || ".-+".contains($0) }
      let after = rest.dropFirst(numeral.count).drop { $0 == " " }
      guard let number = UnitTable.number(numeral) else { return .failure(.notANumber) }
      if after.first == ",", after.dropFirst().first.map(UnitTable.isDigit) == true {
        return .failure(.decimalComma)
      }
      let end = addsParts ? after.firstIndex { UnitTable.isDigit($0) || $0 == "." } : nil
      let unit = UnitTable.trimmed(after[..<(end ?? after.endIndex)])
      if unit.isEmpty {
        let isZero = number.digits == 0 && numeral.count == text.count { $0 != " " }
        return isZero ? .success(0) : .failure(.missingUnit)
      }
      guard let factor = factor(of: unit) else { return .failure(.unknownUnit(String(after))) }
      switch scaled(number, by: factor) {
      case .failure(let problem): return .failure(problem)
      case .success(let part):
        let (total, overflow) = sum.addingReportingOverflow(part)
        if overflow { return .failure(.tooLarge) }
        sum = total
      }
      rest = after[(end ?? after.endIndex)...]
    } while !rest.isEmpty
    return .success(sum)
  }

  /// The regular expression for what `reading` accepts, but for numbers out of range.
  var pattern: String {
    let names = (units + otherNames).map { $0.name.replacing("/", with: "\\/") }
    let part = "([0-9]+(\\.[0-9]+)?|\\.[0-9]+) *(\(names.joined(separator: "|")))"
    return "^ *(0+(\\.0+)? *|(\(part) *)\(addsParts ? "+" : ""))$"
  }

  /// A number as people write it before a unit: "05" and ".5" too, which JSON has not.
  private static func number(_ numeral: Substring) -> JSONNumber? {
    guard let first = numeral.first, isDigit(first) || first == "." else {
      return try? JSONNumber.parse(String(numeral)).get()
    }
    let digits = numeral.drop { $0 == "0" }
    let isWhole = digits.first.map(isDigit) ?? false
    return try? JSONNumber.parse(isWhole ? String(digits) : "0" + digits).get()
  }

  private static func isDigit(_ character: Character) -> Bool { "0"..."9" ~= character }

  private static func trimmed(_ text: Substring) -> Substring {
    var text = text.drop { $0 == " " }
    while text.last == " " { text.removeLast() }
    return text
  }
}

extension UnitTable {
  /// `number` of the unit that is worth `factor`, in grains. Fractions of binary units, which are
  /// seldom whole bytes, are rounded down.
  func scaled(_ number: JSONNumber, by factor: Int64) -> Result<Int64, QuantityProblem> {
    if number.digits < 0 { return .failure(.negative) }
    let isBinary = factor > 1 && factor & (factor - 1) == 0
    var product = Int128(number.digits) * Int128(factor)
    if number.exponent > 0 {
      guard number.exponent <= 18 else { return .failure(.tooLarge) }
      for _ in 0..<number.exponent { product *= 10 }
    } else {
      for _ in 0..<(-number.exponent) {
        if product == 0 { break }
        guard isBinary || product % 10 == 0 else { return .failure(.tooFine) }
        product /= 10
      }
    }
    guard product % Int128(divisor) == 0 else { return .failure(.tooFine) }
    return Int64(exactly: product / Int128(divisor)).map { .success($0) } ?? .failure(.tooLarge)
  }
}
