import Results
import ScenarioFormat
import Text

/// `fedsim new`: a starter scenario, on standard output or in a new file.
struct NewCommand: Subcommand {
  static let force = Flag("--force", "Overwrite the --output file if it exists.")

  static let spec = CommandSpec(
    name: "new",
    summary: "Create a scenario from a template.",
    overview:
      "Create a scenario from a template. It is written to standard output, or to a new file with "
      + "-o.",
    usage: "[<options>] <template>",
    arguments: [
      .init(
        "<template>", "Name of a template; see 'fedsim list templates'.",
        words: Templates.all.map(\.name))
    ],
    count: 1...1,
    options: [force.spec],
    examples: [
      "fedsim new three-regions > stretched.json",
      "fedsim new federation -o federated.json",
    ])
  static let formats: [GlobalOptions.Format] = [.text, .json]

  private let template: Templates.Template
  private let mayOverwrite: Bool

  init(_ arguments: ParsedArguments) throws(UsageError) {
    let name = arguments.positional[0]
    guard let template = Templates.named(name) else {
      let guess = nearestName(to: name, among: Templates.all.map(\.name))
      let hint = guess.map { "Did you mean '\($0)'?" } ?? "See 'fedsim list templates'."
      throw arguments.error("There is no template named '\(name)'. \(hint)")
    }
    self.template = template
    mayOverwrite = arguments.isOn(Self.force)
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    if let path = context.options.output, path != "-", !mayOverwrite {
      try OutputFile(path).checkAbsent()
    }
    try context.deliver(template.text)
    if let path = context.options.output, path != "-" {
      context.note("wrote '\(path)'; try: " + shellCommand("fedsim run", files: [path]))
    }
    return .done
  }
}
