import Text

/// The kinds of JSON document that fedsim writes, by their names in "fedsim.<name>/<version>".
package enum SavedFile: String {
  case result, compare, sweep, plan, failure, check, calibration

  /// Recognizes a document of any version by its "format" or "schema", without parsing it. The
  /// bytes may be in UTF-8 or UTF-16, and may be only the beginning of the file.
  package init?(_ bytes: [UInt8]) {
    let keys = ["format", "schema"].map { Array("\"\($0)\":\"fedsim.".utf8) }
    var matched = [0, 0]
    for index in bytes.indices where bytes[index] > UInt8(ascii: " ") {
      for key in 0...1 {
        let byte = bytes[index]
        matched[key] = byte == keys[key][matched[key]] ? matched[key] + 1 : byte == 0x22 ? 1 : 0
        guard matched[key] == keys[key].count else { continue }
        matched[key] = 0
        let rest = bytes[(index + 1)...].prefix(40).filter { $0 != 0 && $0 != UInt8(ascii: "\\") }
        guard let slash = rest.firstIndex(of: UInt8(ascii: "/")),
          let kind = SavedFile(rawValue: String(decoding: rest[..<slash], as: UTF8.self))
        else { continue }
        self = kind
        return
      }
    }
    return nil
  }

  /// The kind of document, with its article.
  package var phrase: String {
    switch self {
    case .result: "a saved result"
    case .compare: "a saved comparison"
    case .sweep: "a saved sweep"
    case .plan: "the output of \"fedsim plan\""
    case .failure: "a saved trial"
    case .check: "the output of \"fedsim check\""
    case .calibration: "the output of \"fedsim calibrate\""
    }
  }

  /// Returns what to do with such a file instead of simulating it.
  func advice(for file: String) -> String {
    switch self {
    case .result: shellCommand("fedsim compare", files: [file, "OTHER"])
    case .compare, .sweep: shellCommand("fedsim report", files: [file])
    case .plan: "\"fedsim plan --save FOLDER\" writes the scenarios of its layouts"
    case .failure: shellCommand("fedsim replay", files: [file])
    case .check, .calibration: ""
    }
  }
}
