import FedsimDocuments
import FedsimReporting

extension CommandContext {
  /// Returns the options for drawing reports to a file or to standard output.
  package func reportOptions(isFile: Bool) -> ReportOptions {
    let surroundings = terminal.surroundings
    let stream = isFile ? ProcessEnvironment.Stream.pipe : surroundings.output
    let color = TerminalColor.decide(
      isFile && options.color == .auto ? .never : options.color, theme: options.theme,
      for: stream, in: surroundings)
    var display = DisplayOptions()
    display.charset = DisplayOptions.Charset.decide(options.charset, for: stream, in: surroundings)
    if options.charset != .auto { display.embeddedCharset = display.charset }
    (display.color, display.has256Colors) = (color != .none, color != .sixteen)
    (display.theme, display.timeUnit) = (options.theme, options.timeUnit)
    display.accessible = options.isAccessible
    display.width = width(isFile: isFile)
    display.height = stream.rows
    var report = ReportOptions.plain
    report.display = display
    return report
  }
}

extension Exportable {
  /// Returns the document that `--format` selects.
  func document(_ format: GlobalOptions.Format, _ options: ReportOptions) -> String {
    switch format {
    case .text: rendered(as: .terminal, options)
    case .markdown: rendered(as: .markdown, options)
    case .html: rendered(as: .html, options)
    case .svg: rendered(as: .svg, options)
    case .json: json(options)
    case .csv: csv(options)
    }
  }
}

extension Reportable {
  /// Writes the HTML page to `path`, unless that is nil.
  func writePage(to path: String?, _ options: ReportOptions) throws(CommandFailure) {
    if let path { try OutputFile(path).write(rendered(as: .html, options)) }
  }
}
