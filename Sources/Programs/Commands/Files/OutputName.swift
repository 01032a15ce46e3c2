/// The name of the file of `--output`, whose extension can promise another format than it gets.
struct OutputName {
  let path: String

  /// The value of `--format` that each extension stands for. Never iterated.
  private static let formats: [String: String] = [
    "html": "html", "htm": "html", "svg": "svg", "md": "markdown", "markdown": "markdown",
    "json": "json", "csv": "csv", "xml": "junit", "ndjson": "ndjson", "jsonl": "ndjson",
    "prom": "openmetrics", "openmetrics": "openmetrics", "hgrm": "hgrm", "hlog": "hlog",
  ]
  private static let pictures: [String] = ["png", "jpg", "jpeg", "gif", "webp", "pdf"]
  private static let otherFormats: [String] = ["yaml", "yml", "tsv", "xlsx", "docx", "pptx"]

  private var fileExtension: String {
    let parts = path.split(separator: "/").last?.split(separator: ".") ?? []
    return parts.dropFirst().last?.lowercased() ?? ""
  }

  /// Returns the warning for a command that has the `available` formats; nil if the name does not
  /// mislead. `chosen` is the value of `--format`, or nil without that option.
  func warning(chosen: String?, available: [String]) -> String? {
    let outcome = "'\(path)' gets \(chosen ?? "plain text")"
    if Self.pictures.contains(fileExtension) {
      let hint =
        available.contains("svg") ? "; for a picture, use --format svg and a .svg file" : ""
      return "\(outcome), because fedsim writes no \(fileExtension.uppercased())\(hint)"
    }
    let named = Self.formats[fileExtension]
    guard chosen == nil, named != nil || Self.otherFormats.contains(fileExtension) else {
      return nil
    }
    guard let named, available.contains(named) else {
      return "\(outcome), because this command writes no \(fileExtension.uppercased())"
    }
    return
      "\(outcome); for \(named == "html" ? "a web page" : "that format"), add --format \(named)"
  }
}
