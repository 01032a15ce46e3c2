/// A number with a unit that is parsed from formatted text. Results and saved sweeps have their
/// settings only as text.
package struct ParsedQuantity {
  /// The value in the base unit of its kind, such as nanoseconds or bytes.
  package let value: Double
  /// The number and the unit, separated by a space where that is customary: "1.79 s", "5%".
  package let text: String
  package let isDuration: Bool

  /// Reads "1.79s", "1,200/s", "$2.50" or "7"; fails for anything else.
  package init?(_ word: some StringProtocol) {
    let rest = word.drop { $0 == "$" }
    let digits = rest.prefix { $0.isNumber || $0 == "." || $0 == "," }
    let unit = rest.dropFirst(digits.count).drop { $0 == " " }
    let tables: [UnitTable] = [.duration, .percentage, .size, .bandwidth, .rate]
    guard let number = Double(String(digits.filter { $0 != "," })),
      let factor = unit.isEmpty ? 1 : tables.compactMap({ $0.factor(of: unit) }).first
    else { return nil }
    value = number * Double(factor)
    isDuration = UnitTable.duration.factor(of: unit) != nil
    text =
      unit.first?.isLetter == true ? "\(digits) \(unit == "m" ? "min" : unit)" : String(word)
  }

}
