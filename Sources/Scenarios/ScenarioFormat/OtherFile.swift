import FedsimJSON
import FedsimRegions
import FedsimText

/// A file of ours that was given in place of another kind.
enum OtherFile: Equatable {
  case scenario, measurement, matrix, clusterOutput
  case saved(SavedFile)

  /// Recognizes a file by what it contains; nil for what is none of these.
  init?(_ bytes: [UInt8], _ document: JSONParser.Document, syntax: ScenarioSyntax = .json) {
    let root = document.root
    let first = bytes.first { $0 > UInt8(ascii: " ") }
    let isScenario = ["regions", "groups", "kubernetes"].contains { root?[$0] != nil }
    let format = root?["format"]?.string ?? ScenarioSchema.format
    let mistakes = document.mistakes.map(\.kind)
    if !isScenario || format != ScenarioSchema.format, let saved = SavedFile(bytes) {
      self = .saved(saved)
    } else if isScenario {
      self = .scenario
    } else if Self.isClusterOutput(bytes) {
      self = .clusterOutput
    } else if syntax == .yaml || !Set(mistakes).isDisjoint(with: [.inputTooLarge, .toml]) {
      // Lines of YAML with commas can look like a matrix.
      return nil
    } else if root?["rtt_ms"] != nil || root.map(MeasuredValue.describesFederation) == true {
      self = .measurement
    } else if first != UInt8(ascii: "{"), first != UInt8(ascii: "["),
      let matrix = try? RoundTripMatrix(csv: bytes), matrix.names.count > 1
    {
      self = .matrix
    } else {
      return nil
    }
  }

  /// Returns whether the file starts like a Kubernetes object, etcdctl's JSON or a scrape.
  private static func isClusterOutput(_ bytes: [UInt8]) -> Bool {
    let start = String(decoding: bytes.prefix(200), as: UTF8.self)
    return ["apiVersion", "\"cluster_id\"", "# HELP "].contains { start.contains($0) }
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
      case .clusterOutput:
        (
          "this comes from Kubernetes or etcd, and is not \(wanted)",
          shellCommand("fedsim import", files: [file]) + " -o mine.json"
        )
      case .matrix:
        (
          "this is a matrix of round-trip times, not \(wanted)",
          "refer to it from a scenario: \"matrix\": \(JSONNode.string(file).text(.compact))"
        )
      }
    return UnlocatedDiagnostic(
      code: .unknownFormat, message: message,
      span: span ?? SourceSpan(0..<1, in: .file),
      help: help)
  }
}
