import FedsimDocuments
import FedsimReporting
import FedsimSimKernel

/// The options that every subcommand takes, before or after its name.
package struct GlobalOptions: Sendable {
  /// The forms that most documents have.
  package enum Format: String, CaseIterable, Sendable { case text, json, csv, markdown, html, svg }

  private static let tools = ToolFormat.allCases.map(\.rawValue)

  package static let format = ValueOption<FormatChoice>(
    "--format <format>",
    "Output format: text, json, csv, markdown, html, or svg for a chart. Simulation results can "
      + "also be written as \(tools.joined(separator: ", ")). (default: text)",
    words: Format.allCases.map(\.rawValue) + tools, read: FormatChoice.read)
  package static let output = ValueOption<String>(
    "-o, --output <file>",
    "Write the output to a file, in the format that --format selects. A report is also printed to "
      + "stdout as text."
  )
  package static let color = ValueOption<When>(
    oneOf: "--color <when>", "When to use color: auto, always or never. (default: auto)")
  package static let theme = ValueOption<DisplayOptions.Theme>(
    oneOf: "--theme <theme>", "Color theme: dark, light or mono. (default: dark)")
  package static let charset = ValueOption<CharsetChoice>(
    oneOf: "--charset <set>",
    "Characters used in charts: auto, braille, block or ascii. (default: auto)")
  package static let width = ValueOption<Int>(
    "--width <columns>", "Output width, 40 to 200. (default: the terminal's width, or 80)",
    in: TerminalWidth.range)
  package static let timeUnit = ValueOption<DisplayOptions.TimeUnit>(
    oneOf: "--time-unit <unit>", "Unit for durations in reports: auto, us, ms or s. (default: auto)"
  )
  package static let progress = ValueOption<ProgressChoice>(
    oneOf: "--progress <when>",
    "Progress display on stderr: auto, never, plain or json. (default: auto)")
  package static let accessible = Flag(
    "--accessible", "For screen readers: print charts as tables, and never redraw a line.")
  package static let quiet = Flag(
    "-q, --quiet", "Print no reports, notes or warnings; only errors.")
  package static let verbose = Flag("-v, --verbose", "Log each step to stderr.")
  package static let version = Flag("--version", "Show the version.")
  package static let help = Flag("-h, --help", "Show help information.")

  /// In the order of the help.
  package static let all: [OptionSpec] = [
    format.spec, output.spec, color.spec, theme.spec, charset.spec, width.spec, timeUnit.spec,
    progress.spec, accessible.spec, quiet.spec, verbose.spec, version.spec, help.spec,
  ]

  /// The options that are answered instead of running anything.
  package static let answers = [version.spec.name, help.spec.name]

  /// `text` where `toolFormat` is asked for.
  package var format: Format
  package var toolFormat: ToolFormat?
  package var output: String?
  package var color: When
  package var theme: DisplayOptions.Theme
  package var charset: CharsetChoice
  package var width: Int?
  package var timeUnit: DisplayOptions.TimeUnit
  package var progress: ProgressChoice
  package var isAccessible: Bool
  package var isQuiet: Bool
  package var isVerbose: Bool

  package init(_ arguments: ParsedArguments) throws(UsageError) {
    let choice = try arguments.last(Self.format)
    (format, toolFormat) = (choice?.document ?? .text, choice?.tool)
    output = try arguments.last(Self.output)
    color = try arguments.last(Self.color) ?? .auto
    theme = try arguments.last(Self.theme) ?? .dark
    charset = try arguments.last(Self.charset) ?? .auto
    width = try arguments.last(Self.width)
    timeUnit = try arguments.last(Self.timeUnit) ?? .auto
    progress = try arguments.last(Self.progress) ?? .auto
    isAccessible = arguments.isOn(Self.accessible)
    isQuiet = arguments.isOn(Self.quiet)
    isVerbose = arguments.isOn(Self.verbose)
    if isQuiet && isVerbose {
      throw arguments.error("'--quiet' and '--verbose' cannot be used together.")
    }
  }
}

/// What `--format` names: a form of documents, or one for other tools.
package enum FormatChoice: Hashable, Sendable {
  case document(GlobalOptions.Format)
  case tool(ToolFormat)

  package static func read(_ text: String) throws(BadValue) -> FormatChoice {
    if let tool = ToolFormat(rawValue: text) { return .tool(tool) }
    if let document = GlobalOptions.Format(rawValue: text) { return .document(document) }
    throw BadValue(text, noneOf: GlobalOptions.format.spec.words)
  }

  var document: GlobalOptions.Format? { if case .document(let form) = self { form } else { nil } }
  var tool: ToolFormat? { if case .tool(let form) = self { form } else { nil } }
}
