import JSON
import Regions
import Text

/// A file of ours that was given in place of another kind.
enum OtherFile: Equatable {
  case scenario, measurement, matrix, yaml
  case saved(SavedFile)

  /// Recognizes the file called `name` by what it contains; nil for what is none of these.
  init?(_ bytes: [UInt8], _ document: JSONParser.Document, name: String) {
    let root = document.root
    let first = bytes.first { $0 > UInt8(ascii: " ") }
    let isScenario = ["regions", "groups", "kubernetes"].contains { root?[$0] != nil }
    let format = root?["format"]?.string ?? ScenarioSchema.format
    let mistakes = document.mistakes.map(\.kind)
    if !isScenario || format != ScenarioSchema.format, let saved = SavedFile(bytes) {
      self = .saved(saved)
    } else if mistakes.contains(.inputTooLarge) || mistakes.contains(.otherLanguage) {
      // The parser has named the problem. Lines of YAML with commas can look like a matrix.
      return nil
    } else if mistakes.contains(.syntax),
      [".yaml", ".yml"].contains(where: name.lowercased().hasSuffix)
    {
      self = .yaml
    } else if isScenario {
      self = .scenario
    } else if root?["rtt_ms"] != nil {
      self = .measurement
    } else if first != UInt8(ascii: "{"), first != UInt8(ascii: "["),
      let matrix = try? RoundTripMatrix(csv: bytes), matrix.names.count > 1
    {
      self = .matrix
    } else {
      return nil
    }
  }

  /// Returns a finding that says what the file is, and who reads it. `wanted` is the kind of file
  /// that was expected, with its article.
  func finding(of name: String, at span: SourceSpan?, wanted: String) -> UnlocatedDiagnostic {
    let file = name == "-" ? "FILE" : name
    let (message, help) =
      switch self {
      case .scenario:
        (
          "this is a scenario, not a measurement of a cluster",
          shellCommand("fedsim run", files: [file])
        )
      case .measurement:
        (
          "this is a measurement of a cluster, not a scenario",
          shellCommand("fedsim calibrate", files: [file])
        )
      case .saved(let kind): ("this is \(kind.phrase), not \(wanted)", kind.advice(for: file))
      case .yaml:
        ("this looks like YAML, but scenarios must be JSON", "convert it with: yq -o json FILE")
      case .matrix:
        (
          "this is a matrix of round-trip times, not \(wanted)",
          "refer to it from a scenario: \"matrix\": \(JSONNode.string(file).text(.compact))"
        )
      }
    return UnlocatedDiagnostic(
      code: self == .yaml ? .syntax : .unknownFormat, message: message,
      span: span ?? SourceSpan(0..<1, in: .file),
      help: help)
  }
}
