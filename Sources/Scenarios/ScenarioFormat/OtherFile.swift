import JSON
import Regions
import Text

/// A file of ours that was given in place of another kind.
enum OtherFile {
  case scenario, measurement, result, matrix

  /// Recognizes `bytes`, parsed to `root` if they are JSON, by their keys; nil for what is none.
  init?(_ bytes: [UInt8], _ root: JSONNode?) {
    let first = bytes.first { $0 > UInt8(ascii: " ") }
    if let root, root.members != nil {
      if root["regions"] != nil || root["groups"] != nil {
        self = .scenario
      } else if root["format"]?.string?.hasPrefix("fedsim.result/") == true {
        self = .result
      } else if root["rtt_ms"] != nil {
        self = .measurement
      } else {
        return nil
      }
    } else if first != UInt8(ascii: "{"), first != UInt8(ascii: "["),
      let matrix = try? RoundTripMatrix(csv: bytes), matrix.names.count > 1
    {
      // Any line with one comma, such as YAML's "regions: [a, b]", is a matrix of one region.
      self = .matrix
    } else {
      return nil
    }
  }

  /// Returns a finding that says what the file is, and who reads it.
  func finding(of name: String, at span: SourceSpan?) -> Finding {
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
      case .result:
        (
          "this is a saved result, not a scenario",
          shellCommand("fedsim compare", files: [file, "OTHER"])
        )
      case .matrix:
        (
          "this is a matrix of round-trip times, not a scenario",
          "refer to it from a scenario: \"matrix\": \(JSONNode.string(file).text(.compact))"
        )
      }
    return Finding(
      code: .unknownFormat, message: message, span: span ?? SourceSpan(0..<1, in: .file),
      help: help)
  }
}
