import FedsimScenarioFormat
import FedsimValidation
import XCTest

/// Measurement files of federations as tests write them.
enum FederationFiles {
  /// Returns a file of Karmada in push mode, with two members that the real files do not have.
  static func karmada(_ sections: String, machine: String = "It was idle.") -> String {
    """
    { "round_trip_to_hub_ms": { "tokyo \\"1\\"": 400, "hub": 20 },
      "setup": { "machine": "\(machine)" }, "push": {
    \(sections) } }
    """
  }

  static func file(of system: String, _ trials: String...) -> String {
    """
    { "setup": { "system": "\(system)" }, "trials": [
    \(trials.joined(separator: ",\n")) ] }
    """
  }

  static func read(_ text: String) throws -> FederationMeasurement {
    let reading = FederationMeasurement.read(bytes: Array(text.utf8), name: "m.json")
    if case .measurement(let measurement) = reading { return measurement }
    return try XCTUnwrap(nil, "\(errors(in: text))")
  }

  /// Returns the rows of a file without simulating it.
  static func rows(_ text: String) throws -> [ComparisonRow] {
    try read(text).trials.flatMap(\.measuredRows)
  }

  static func simulatedRows(_ text: String) throws -> [ComparisonRow] {
    try read(text).trials.flatMap { try $0.run(seed: 1) }
  }

  static func errors(in text: String) -> [Diagnostic] {
    let reading = FederationMeasurement.read(bytes: Array(text.utf8), name: "m.json")
    guard case .invalid(let diagnostics) = reading else { return [] }
    return diagnostics
  }
}

extension [ComparisonRow] {
  /// Returns the only row whose name ends with `suffix`.
  func row(_ suffix: String) throws -> ComparisonRow {
    let found = filter { $0.name.hasSuffix(suffix) }
    return try XCTUnwrap(found.count == 1 ? found[0] : nil, "\(suffix) in \(map(\.name))")
  }
}
