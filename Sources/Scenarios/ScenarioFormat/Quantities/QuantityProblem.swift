import FedsimJSON
import FedsimPlans
import FedsimResults

/// The reason why a text is no quantity.
enum QuantityProblem: Error, Equatable {
  /// A number without unit; it would be read in the unit given.
  case missingUnit
  case unknownUnit(String)
  /// "1,5ms".
  case decimalComma
  case notANumber
  case negative
  /// Finer than the grain.
  case tooFine
  case tooLarge
}

extension QuantityProblem {
  /// Returns the finding for `node`. A unit is never guessed: whoever took a hint of another unit
  /// would be off by its factor.
  func finding(_ node: JSONNode, _ units: UnitTable, isNumber: Bool) -> UnlocatedDiagnostic {
    let written = node.string ?? node.number?.text ?? ""
    let names = "units: \(units.unitNames.joined(separator: ", "))"
    func finding(_ code: DiagnosticCode, _ message: String, _ label: String = "")
      -> UnlocatedDiagnostic
    {
      UnlocatedDiagnostic(code: code, message: message, span: node.span, label: label, help: names)
    }
    switch self {
    case .missingUnit:
      var result = finding(
        .missingUnit, "\(units.noun) needs a unit",
        isNumber ? "number without unit" : "no unit")
      let likely = units.usual.map { quoted(written + $0) }.joined(separator: " or ")
      result.help = "write \(likely)   (\(names))"
      return result
    case .unknownUnit(let unit):
      return finding(.badQuantity, "\(quoted(unit)) is not a valid unit for \(units.noun)")
    case .decimalComma:
      var result = finding(.badQuantity, "\(quoted(written)) must not contain a comma")
      let decimals = written.split(separator: ",").last?.prefix { $0.isNumber }.count
      let clear = [written.replacing(",", with: ".")]
      result.help =
        "write "
        + alternatives(
          (clear + (decimals == 3 ? [written.replacing(",", with: "")] : [])).map(quoted))
      return result
    case .notANumber:
      return finding(.badQuantity, "\(quoted(written)) is not \(units.noun)")
    case .tooFine:
      return finding(
        .badQuantity, "\(quoted(written)) is too precise; the smallest step is one \(units.grain)")
    case .negative, .tooLarge:
      return finding(.outOfRange, "\(quoted(written)) is out of range")
    }
  }
}
