import FedsimDocuments
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimText

/// All that a command can reach: streams, global options, and the way to stop it.
package struct CommandContext: Sendable {
  package let terminal: Terminal
  package let options: GlobalOptions
  package let simulator: Simulator
  package var interrupt: Interrupt
  /// The whole command line, without the program's name.
  package let words: [String]
  package let evidence: EvidenceProgram
  /// The runs in the folder of `--keep`.
  package var cache: RunCache = .disabled

  /// Leaves the whole command to the other program.
  package func handOver() -> ExitCode { evidence.run(words, terminal) }

  /// Columns for a document in a file, or on standard output.
  package func width(isFile: Bool) -> Int {
    let surroundings = terminal.surroundings
    return TerminalWidth.decide(
      options.width, for: isFile ? .pipe : surroundings.output, in: surroundings)
  }

  /// Writes to standard output as one piece.
  package func print(_ text: String) throws(CommandFailure) {
    guard !text.isEmpty else { return }
    switch terminal.writeOutput(Array(text.utf8)) {
    case .written: return
    case .closed: throw CommandFailure(.pipeClosed)
    case .failed(let reason):
      throw CommandFailure(.cannotWrite, "Cannot write to standard output: \(reason).")
    }
  }

  /// Writes lines to standard error, without control characters. A failure to write is ignored.
  package func printError(_ text: String) {
    printProgress(terminalSafe(text, keeping: ["\n"]))
  }

  /// Writes sentences to standard error. A terminal gets them broken between words, and a pipe
  /// gets each on one line.
  package func printWrapped(_ text: String) {
    let stream = terminal.surroundings.error
    guard stream.isTerminal else { return printError(text) }
    let width = TerminalWidth.decide(options.width, for: stream, in: terminal.surroundings)
    let lines = text.split(separator: "\n").flatMap {
      String($0).folded(to: width, head: String($0.prefix { $0 == " " }), indent: 2)
    }
    printError(lines.map { $0 + "\n" }.joined())
  }

  /// Writes to standard error unchanged, because progress moves the cursor.
  package func printProgress(_ text: String) {
    if !text.isEmpty { _ = terminal.writeError(Array(text.utf8)) }
  }

  /// A line on standard error, unless the user wants quiet.
  package func note(_ line: String) {
    if !options.isQuiet { printWrapped("note: \(terminalSafe(line))\n") }
  }

  /// The same, for what is worth attention.
  package func warn(_ line: String, details: [String] = []) {
    if !options.isQuiet { printWrapped("warning: \(safeLines(line, details))\n") }
  }

  /// Reports what is being done and why, with `--verbose`.
  package func explain(_ line: @autoclosure () -> String) {
    if options.isVerbose { printError("fedsim: \(terminalSafe(line()))\n") }
  }

  /// Gives the command's document: to standard output, or with `--output` to a file while standard
  /// output gets the text; nothing on standard output when quiet.
  ///
  /// - Parameter render: the document in a format; the flag is true when it goes to a file.
  package func publish(
    _ render: (GlobalOptions.Format, _ isFile: Bool) -> String
  ) throws(CommandFailure) {
    var format = options.format
    if let path = options.output, path != "-" {
      explain("writing the \(format.rawValue) document to \(path)")
      try OutputFile(path).write(document(format, isFile: true, render))
      format = .text
    }
    if !options.isQuiet { try print(document(format, isFile: false, render)) }
  }

  /// Publishes a table. Plain text has `footer` below it.
  package func publish(_ listing: Listing, footer: String = "") throws(CommandFailure) {
    try publish { format, isFile in
      listing.rendered(as: format, width: width(isFile: isFile)) + (format == .text ? footer : "")
    }
  }

  /// Renders a document. Plain text can quote any input, so it keeps no control characters except
  /// line feeds, tabs and, if color is on, color codes.
  private func document(
    _ format: GlobalOptions.Format, isFile: Bool, _ render: (GlobalOptions.Format, Bool) -> String
  ) -> String {
    // A page does not depend on the terminal to which it is printed.
    let text = render(format, isFile || format == .html)
    guard format == .text else { return text }
    let hasColor = reportOptions(isFile: isFile).display.color
    let parts = text.unicodeScalars.split(separator: "\u{1B}", omittingEmptySubsequences: false)
    return parts.enumerated().map { index, part in
      let final = part.dropFirst().first { $0 != ";" && !("0"..."9" ~= $0) }
      let isColor = hasColor && part.first == "[" && final == "m"
      return (index == 0 ? "" : isColor ? "\u{1B}" : "?")
        + terminalSafe(String(part), keeping: ["\n", "\t"])
    }.joined()
  }

  /// Like `publish(_:)`, for what runs measured, which has forms for other tools too.
  package func publish(
    _ measured: EvaluatedOutcomes, _ render: (GlobalOptions.Format, _ isFile: Bool) -> String
  ) throws(CommandFailure) {
    guard let format = options.toolFormat else { return try publish(render) }
    guard let path = options.output, path != "-" else {
      if !options.isQuiet { try print(measured.text(format)) }
      return
    }
    try OutputFile(path).write(measured.text(format))
    if !options.isQuiet { try print(document(.text, isFile: false, render)) }
  }

  /// Refuses formats that hold one scenario for several, before anything is simulated.
  package func checkFormats(_ exports: [Export], scenarios: Int) throws(CommandFailure) {
    let formats = [options.toolFormat] + exports.map(\.format.tool)
    for case let format? in formats
    where scenarios > 1 && !ToolFormat.severalRuns.contains(format) {
      throw CommandFailure(
        .usage, "The \(format.rawValue) format supports only one scenario. For several, use hlog.")
    }
  }

  /// Writes the files of `--export`.
  package func write(
    _ exports: [Export], _ measured: EvaluatedOutcomes, _ render: (GlobalOptions.Format) -> String
  ) throws(CommandFailure) {
    for export in exports {
      let text =
        switch export.format {
        case .document(let format): render(format)
        case .tool(let format): measured.text(format)
        }
      try OutputFile(export.path).write(text)
    }
  }

  /// Gives text that is the whole purpose of the command: to the file of `--output` alone, or to
  /// standard output, quiet or not.
  package func deliver(_ text: String) throws(CommandFailure) {
    guard let path = options.output, path != "-" else { return try print(text) }
    try OutputFile(path).write(text)
  }
}
