import FedsimReporting
import FedsimResults

/// A subcommand: a table of what it takes, and what it does.
package protocol Subcommand: Sendable {
  static var spec: CommandSpec { get }
  /// The forms of `--format` that it can give; the first is that of plain text.
  static var formats: [GlobalOptions.Format] { get }
  /// Those for other tools.
  static var toolFormats: [ToolFormat] { get }

  /// Whether its plain output is a file for programs, such as a scenario, and not a report.
  var writesData: Bool { get }

  /// Takes the values out of a parsed command line, and refuses those that do not fit together.
  init(_ arguments: ParsedArguments) throws(UsageError)

  /// Returns the command that `arguments` stand for, which is usually this one.
  static func command(for arguments: ParsedArguments) throws(UsageError) -> any Subcommand

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode
}

extension Subcommand {
  package static var formats: [GlobalOptions.Format] {
    let hasPage = spec.options.contains { $0.name == SimulationOptions.html.spec.name }
    let hasCharts = spec.options.contains { $0.name == SimulationOptions.export.spec.name }
    return [.text, .json, .csv, .markdown] + (hasPage ? [.html] : []) + (hasCharts ? [.svg] : [])
  }
  package static var toolFormats: [ToolFormat] { [] }
  package var writesData: Bool { false }

  package static func command(for arguments: ParsedArguments) throws(UsageError) -> any Subcommand {
    try Self(arguments)
  }
}
