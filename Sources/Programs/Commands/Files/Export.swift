/// One more file of a command: "csv=table.csv".
package struct Export: Sendable, Equatable {
  /// The formats that a file can have.
  package static let formats = GlobalOptions.format.spec.words.filter { $0 != "text" }

  package let format: FormatChoice
  package let path: String

  package static func read(_ text: String) throws(BadValue) -> Export {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, !parts[1].isEmpty else {
      throw BadValue("It must have the form <format>=<file>, such as csv=result.csv.")
    }
    guard parts[1] != "-" else {
      throw BadValue("It must name a file. To write to stdout, use --format.")
    }
    let word = String(parts[0])
    guard formats.contains(word) else { throw BadValue(word, noneOf: formats) }
    return Export(format: try FormatChoice.read(word), path: String(parts[1]))
  }
}

/// The files that a command is to write, checked before it begins.
package struct OutputPlan: Sendable {
  package var paths: [String]

  /// Refuses two outputs in one file, and an output in the place of an input.
  package func check(
    against inputs: [String], _ parsed: ParsedArguments
  ) throws(UsageError) {
    var seen: [String] = []
    let taken = inputs.map { OutputFile($0).resolved }
    for path in paths where path != "-" {
      let file = OutputFile(path).resolved
      if file.hasPrefix("/dev/") { continue }
      if taken.contains(file) {
        throw parsed.error("The output '\(path)' would overwrite an input file.")
      }
      if seen.contains(file) {
        throw parsed.error("Two outputs would be written to '\(path)'.")
      }
      seen.append(file)
    }
  }

  /// Finds out whether all can be created, before time is spent on what goes into them.
  package func checkCreatable() throws(CommandFailure) {
    for path in paths where path != "-" { try OutputFile(path).checkCreatable() }
  }
}

extension OutputPlan {
  /// Creates the plan for `paths` and the file of `--output`, and checks it against `inputs`.
  init(_ parsed: ParsedArguments, paths: [String?] = [], inputs: [String]) throws(UsageError) {
    self.paths = ([try GlobalOptions(parsed).output] + paths).compactMap(\.self)
    try check(against: inputs, parsed)
  }
}
