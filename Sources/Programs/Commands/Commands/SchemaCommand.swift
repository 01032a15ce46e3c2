import FedsimPlanning
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat

/// `fedsim schema`: the JSON Schema of a file format.
struct SchemaCommand: Subcommand {
  enum Subject: String, CaseIterable, Sendable { case scenario, result, sweep, plan }

  static let spec = CommandSpec(
    name: "schema", purpose: .insight,
    summary: "Print the JSON Schema of a file format.",
    overview:
      "Print the JSON Schema of scenario files or of fedsim's JSON output, for editors and "
      + "validators.",
    usage: "<scenario|result|sweep|plan>",
    arguments: [
      .init(
        "<scenario|result|sweep|plan>", "The file format to describe.",
        words: Subject.allCases.map(\.rawValue))
    ],
    count: 1...1,
    examples: ["fedsim schema scenario > fedsim-scenario.schema.json"])
  static let formats: [GlobalOptions.Format] = [.text, .json]
  let writesData: Bool = true

  private let subject: Subject

  init(_ arguments: ParsedArguments) throws(UsageError) {
    subject = try arguments.word(at: 0)
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try context.deliver(text)
    return .done
  }

  private var text: String {
    switch subject {
    case .scenario: ScenarioSchema.jsonSchema
    case .result: ResultFile.jsonSchema
    case .sweep: SweepReport.jsonSchema
    case .plan: TopologyReport.jsonSchema
    }
  }
}
