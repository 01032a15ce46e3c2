internal import FedsimScenarioFormat

/// The reason why a scenario, an expectation or a figure has failed.
public struct ScenarioError: Error, CustomStringConvertible {
  /// The class of the failure, which corresponds to an exit code of `fedsim run`.
  public enum Kind: Sendable {
    /// A scenario, an expectation or a figure cannot be read.
    case invalidInput
    /// An expectation is not met, or a condition of `require` is false.
    case unmetExpectation
    /// An invariant was violated.
    case violation
    /// An expectation or a figure has no data, or the end of the run has cut it short.
    case undecided
    /// A valid scenario cannot be simulated.
    case simulatorBug
  }

  public let kind: Kind
  public let description: String
  /// What two failures of one kind share if they have the same cause. Shrinking preserves it.
  var signature: String = ""
  /// The run with which the command fails in the same way; nil if there is none.
  var replay: Replay?

  init(_ kind: Kind, _ description: String) {
    self.kind = kind
    self.description = description
  }

  /// Creates the error with the diagnostics that the command prints for the file `name`.
  init(_ diagnostics: [Diagnostic], of name: String, omitted: Int) {
    let text = Diagnostic.render(diagnostics, of: name, omitted: omitted)
    self.init(
      .invalidInput, text.isEmpty ? "'\(name)' is not a scenario." : String(text.dropLast()))
    signature = diagnostics.first { $0.severity == .error }?.code.rawValue ?? ""
  }

  /// Creates the error for an expectation or a figure that cannot be read.
  init(_ diagnostics: [Diagnostic]) {
    // The last line counts the diagnostics and says that nothing was simulated.
    let lines = Diagnostic.render(diagnostics, of: "").split(separator: "\n").dropLast()
    self.init(.invalidInput, lines.joined(separator: "\n"))
    signature = diagnostics.first?.code.rawValue ?? ""
  }
}

/// Throws unless `condition` is true. Use it in `forAll` instead of an assertion of the test
/// framework, whose failure cannot be shrunk.
public func require(
  _ condition: Bool, _ message: @autoclosure () -> String = "the condition is false",
  fileID: String = #fileID, line: Int = #line
) throws(ScenarioError) {
  guard !condition else { return }
  var error = ScenarioError(.unmetExpectation, "\(fileID):\(line): \(message())")
  error.signature = "\(fileID):\(line)"
  throw error
}
