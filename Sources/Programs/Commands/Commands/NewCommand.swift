import FedsimResults
import FedsimScenarioFormat
import FedsimText

/// `fedsim new`: a starter scenario, on standard output or in a new file.
struct NewCommand: Subcommand {
  static let spec = CommandSpec(
    name: "new",
    summary: "Create a scenario from a template.",
    overview:
      "Create a scenario from a template. It is written to standard output, or to a new file with "
      + "-o. The numbered templates are a tour in YAML, and the others are JSON. A file name that "
      + "ends in .yaml or .json converts them.",
    usage: "[<options>] <template>",
    arguments: [
      .init(
        "<template>", "Name of a template; see 'fedsim list templates'.",
        words: Templates.all.map(\.name))
    ],
    count: 1...1,
    options: [ScenarioOutput.yaml.spec, ScenarioOutput.force.spec],
    examples: [
      "fedsim new three-regions > stretched.json",
      "fedsim new karmada -o karmada.yaml",
    ])
  static let formats: [GlobalOptions.Format] = [.text, .json]
  let writesData: Bool = true

  private let template: Templates.Template
  private let output: ScenarioOutput

  init(_ arguments: ParsedArguments) throws(UsageError) {
    let name = arguments.positional[0]
    guard let template = Templates.named(name) else {
      let guess = nearestName(to: name, among: Templates.all.map(\.name))
      let hint = guess.map { "Did you mean '\($0)'?" } ?? "See 'fedsim list templates'."
      throw arguments.error("There is no template named '\(name)'. \(hint)")
    }
    self.template = template
    output = ScenarioOutput(arguments)
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    try output.check(in: context)
    try context.deliver(template.text(in: output.requestedSyntax(in: context) ?? template.syntax))
    if let path = context.options.outputPath {
      context.note("wrote '\(path)'; try: " + shellCommand("fedsim run", files: [path]))
    }
    return .done
  }
}
