import FedsimDocuments
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimText

/// `fedsim report`: renders a saved result without simulating it again.
struct ReportCommand: Subcommand {
  static let spec = CommandSpec(
    name: "report",
    summary: "Render a saved result as text or as a web page.",
    overview: "Render a saved result as text or as a web page, without simulating it again.",
    usage: "[<options>] <result>",
    arguments: [
      .init(
        "<result>", "A file written by --save or --format json, or '-' for stdin.")
    ],
    count: 1...1,
    options: [
      SimulationOptions.html.spec, RunCommand.chart.spec, SimulationOptions.by.spec,
      SimulationOptions.export.spec,
    ],
    examples: [
      "fedsim run builtin:three-regions --save result.json",
      "fedsim report result.json --html report.html",
    ],
    note: "To compare saved results, use 'fedsim compare'.")

  private let source: String
  private let shared: SimulationOptions
  private let outputs: OutputPlan

  init(_ parsed: ParsedArguments) throws(UsageError) {
    source = parsed.positional[0]
    shared = try SimulationOptions(parsed, chart: RunCommand.chart)
    outputs = try OutputPlan(parsed, paths: shared.paths, inputs: source == "-" ? [] : [source])
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try outputs.checkCreatable()
    let bytes = try InputFile.read(source, in: context.terminal)
    guard SavedResult.isOne(bytes) else { return try render(summaryIn: bytes, in: context) }
    let outcomes = try SavedResult.readAll(bytes, path: source).withDistinctNames(\.name)
    var report = RunCommand.Report(
      outcomes: outcomes, isList: outcomes.count > 1,
      isInterrupted: outcomes.contains { !$0.runs.allSatisfy(\.isComplete) }, shared: shared)
    report.arguments = [shellPath(source)]
    try report.publish(in: context)
    return report.exitCode
  }

  /// Renders the saved output of `compare` or `sweep`, which has only summary figures and no runs.
  private func render(
    summaryIn bytes: [UInt8], in context: CommandContext
  ) throws(CommandFailure) -> ExitCode {
    guard let saved = SavedReport(FileText(bytes).bytes) else {
      let kind = SavedFile(bytes)
      if let kind, kind == .compare || kind == .sweep {
        throw CommandFailure(
          .badInput, "'\(source)' is \(kind.phrase), but it is damaged or of an unknown version.")
      }
      throw CommandFailure(
        .badInput,
        "'\(source)' is \(kind.map { "\($0.phrase), " } ?? "")not a saved result. Create one with "
          + "'fedsim run <scenario> --save <file>'.")
    }
    let available: [GlobalOptions.Format] = [.text, .html] + (saved.hasChart ? [.svg] : [])
    let wanted = [context.options.format] + shared.exports.map(\.format.document)
    guard wanted.allSatisfy({ $0.map(available.contains) == true }), shared.charts == nil else {
      let others =
        saved.hasChart
        ? "with --html, or with --format svg."
        : "or with --html. For a chart, give 'fedsim compare' the scenarios or their saved runs."
      throw CommandFailure(
        .usage,
        "'\(source)' contains only summary figures, so it can be shown only as its command "
          + "printed it, \(others)")
    }
    func render(_ format: GlobalOptions.Format, isFile: Bool) -> String {
      let shown: ReportFormat = format == .html ? .html : format == .svg ? .svg : .terminal
      return saved.rendered(as: shown, context.reportOptions(isFile: isFile))
    }
    for export in shared.exports {
      try OutputFile(export.path).write(render(export.format.document ?? .text, isFile: true))
    }
    try saved.writePage(to: shared.pagePath, context.reportOptions(isFile: true))
    try context.publish(render)
    return saved.exitCode
  }
}
