import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimText
import Foundation

/// One start of the program: words in, an exit status out.
package struct Invocation: Sendable {
  /// The commands that `fedsim` executes itself; `EvidenceProgram.commands` are the others.
  package static let commands: [any Subcommand.Type] = [
    RunCommand.self, CompareCommand.self, SweepCommand.self, TraceCommand.self, PlayCommand.self,
    PlanCommand.self, ImportCommand.self, NewCommand.self, ReportCommand.self, ExplainCommand.self,
    ValidateCommand.self, ListCommand.self, SchemaCommand.self, HelpCommand.self,
    VersionCommand.self, CompletionsCommand.self,
  ]

  /// All of them, in the order of the help.
  package static let specs: [CommandSpec] = {
    let all = commands.map { $0.spec } + EvidenceProgram.commands
    return CommandPurpose.allCases.flatMap { purpose in all.filter { $0.purpose == purpose } }
  }()

  package static let root = CommandSpec(
    name: "", summary: "",
    overview:
      "fedsim simulates one Kubernetes or etcd cluster that is stretched over regions, and a "
      + "federation of local clusters that synchronize and discover resources.",
    usage: "<subcommand>",
    examples: [
      "fedsim run builtin:1-one-region  # The first of 'fedsim list templates'",
      "fedsim compare builtin:etcd-stretched builtin:etcd-federated",
      "fedsim sweep builtin:etcd-{stretched,federated} --vary rtt=2ms..200ms",
      "fedsim new 2-three-regions -o mine.yaml",
    ])

  package static var rootHelp: String { HelpText.rootPage(for: root, commands: specs) }
  private static var shortHelp: String { HelpText.shortPage(for: root, commands: specs) }

  package let terminal: Terminal
  package let simulator: Simulator
  package let interrupt: Interrupt
  /// The commands that this program executes.
  package var commands = Self.commands
  /// Starts the other program with a command line of its own.
  package var evidence = EvidenceProgram.system

  package func run(_ words: [String]) -> ExitCode {
    do throws(UsageError) {
      return try dispatch(words)
    } catch {
      _ = terminal.writeError(Array(error.text.utf8))
      return .usage
    }
  }

  private func dispatch(_ words: [String]) throws(UsageError) -> ExitCode {
    let specs = Self.specs
    var leading = ArgumentParser(words[...], for: Self.root, others: specs)
    let (known, rest) = try leading.parseLeadingOptions()
    if known.isOn(GlobalOptions.help) {
      return answer(words.contains("--help") ? Self.rootHelp : Self.shortHelp)
    }
    if known.isOn(GlobalOptions.version) { return answer(Tool.version + "\n") }
    guard let name = rest.first else {
      if words.isEmpty { return answer(Self.shortHelp) }
      throw Self.missingSubcommand
    }
    let arguments = rest.dropFirst()
    let wantsHelp = Self.asksForHelp(arguments)
    if !wantsHelp, specs.contains(where: { $0.name == name }),
      arguments.prefix(while: { $0 != "--" }).contains("--version")
    {
      return answer(Tool.version + "\n")
    }
    guard let command = commands.first(where: { $0.spec.name == name }) else {
      guard EvidenceProgram.commands.contains(where: { $0.name == name }) else {
        throw Self.unknownSubcommand(name)
      }
      return evidence.run(wantsHelp ? [name, "--help"] : words, terminal)
    }
    if wantsHelp { return answer(HelpText.page(for: command.spec)) }
    var parser = ArgumentParser(arguments, for: command.spec, known: known, others: specs)
    return try perform(command, parser.parseAll(), words)
  }

  private func perform(
    _ type: any Subcommand.Type, _ arguments: ParsedArguments, _ words: [String]
  ) throws(UsageError) -> ExitCode {
    let options = try GlobalOptions(arguments)
    let format = options.toolFormat?.rawValue ?? options.format.rawValue
    let formats = type.formats.map(\.rawValue) + type.toolFormats.map(\.rawValue)
    if !formats.contains(format) {
      throw arguments.invalid(
        format, for: GlobalOptions.format.spec, because: BadValue(format, noneOf: formats))
    }
    let command = try type.command(for: arguments)
    let folder = try KeepOptions.folder(arguments, in: terminal.surroundings)
    let context = CommandContext(
      terminal: terminal, options: options, simulator: simulator, interrupt: interrupt,
      words: words, evidence: evidence)
    let chosen = arguments.isGiven(GlobalOptions.format.spec) ? format : nil
    if let path = options.output, !command.writesData,
      let warning = OutputName(path: path).warning(chosen: chosen, available: formats)
    {
      context.warn(warning)
    }
    do throws(CommandFailure) {
      if let folder { return try folder.perform(command, in: context) }
      return try command.run(in: context)
    } catch {
      if !error.message.isEmpty { context.printError("Error: \(error.message)\n") }
      return error.status
    }
  }

  /// Whether `arguments` contain the help option before any `--`.
  static func asksForHelp(_ arguments: ArraySlice<String>) -> Bool {
    arguments.prefix { $0 != "--" }.contains(where: GlobalOptions.help.spec.names.contains)
  }

  private func answer(_ text: String) -> ExitCode { Self.print(text, to: terminal) }

  /// Writes `text` to standard output, and returns the exit code of doing so.
  static func print(_ text: String, to terminal: Terminal) -> ExitCode {
    switch terminal.writeOutput(Array(text.utf8)) {
    case .written: .done
    case .closed: .pipeClosed
    case .failed: .cannotWrite
    }
  }

  private static var missingSubcommand: UsageError {
    UsageError(message: "Missing expected argument '<subcommand>'.", spec: root)
  }

  private static func unknownSubcommand(_ name: String) -> UsageError {
    var hint = ""
    if let guess = nearestName(to: name, among: specs.map(\.name)) {
      hint = " Did you mean '\(guess)'?"
    } else if [".json", ".jsonc", ".yaml", ".yml"].contains(where: name.hasSuffix) {
      hint = " To simulate it, use: " + shellCommand("fedsim run", files: [name])
    }
    return UsageError(message: "Unknown subcommand '\(name)'.\(hint)", spec: root)
  }
}

extension Invocation {
  /// A process that is one start of the program, with its own streams and signals.
  package static func main(_ commands: [any Subcommand.Type] = commands) -> Never {
    signal(SIGPIPE, SIG_IGN)
    let terminal = Terminal.system()
    CrashNotice.install(in: terminal.surroundings)
    let invocation = Invocation(
      terminal: terminal, simulator: .experiments, interrupt: .onSignals, commands: commands)
    exit(invocation.run(Array(CommandLine.arguments.dropFirst())).rawValue)
  }

  /// Runs one command in `terminal`, and leaves the process's signals alone.
  package static func run(_ words: [String], in terminal: Terminal) -> ExitCode {
    let interrupt = Interrupt(listen: {}, isRaised: { false })
    return Invocation(terminal: terminal, simulator: .experiments, interrupt: interrupt).run(words)
  }
}
