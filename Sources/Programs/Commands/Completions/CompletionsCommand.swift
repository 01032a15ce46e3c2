import FedsimResults
import FedsimText

/// `fedsim completions`: prints a shell's completion script, or the completions of a command line.
struct CompletionsCommand: Subcommand {
  static let spec = CommandSpec(
    name: "completions", purpose: .program,
    summary: "Generate shell completions for bash, zsh or fish.",
    overview: "Print a shell completion script for fedsim's commands, options, files, "
      + "regions, metrics and '--set' paths.",
    usage: "<shell>",
    arguments: [.init("<shell>", "bash, zsh or fish.", words: Shell.allCases.map(\.rawValue))],
    count: 1...10_000,
    examples: [
      "fedsim completions bash > fedsim.bash",
      "fedsim completions zsh > _fedsim",
      "fedsim completions fish > fedsim.fish",
    ],
    note:
      "To install the script, move it to ~/.local/share/bash-completion/completions for bash, a "
      + "folder in $fpath for zsh, or ~/.config/fish/completions for fish. To enable it in the "
      + "current bash session only, run 'eval \"$(fedsim completions bash)\"'. The script gets "
      + "its suggestions from fedsim: for example, 'fedsim completions bash -- run --ch' prints "
      + "each completion of that line, a tab and a description."
  )
  static let formats: [GlobalOptions.Format] = [.text]

  private let shell: Shell
  /// The words of the command line to complete, without the program's name.
  private let words: [String]

  init(_ arguments: ParsedArguments) throws(UsageError) {
    shell = try arguments.word(at: 0)
    words = Array(arguments.positional.dropFirst())
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    guard !words.isEmpty else {
      try context.deliver(shell.script)
      return .done
    }
    let finder = CompletionFinder(specs: Invocation.specs) { argument in
      argument == "-" ? nil : try? ScenarioSource(argument).bytes(in: context.terminal)
    }
    // The output has one word per line, so a word must not contain control characters.
    let completions = finder.completions(of: words).filter { terminalSafe($0.word) == $0.word }
    let replaced = context.terminal.surroundings.variables["FEDSIM_REPLACED"]
    let typed = TypedWord(words[words.count - 1])
    let lines = completions.map { found in
      if let replaced { return typed.replacement(of: replaced, completingTo: found.word) + "\n" }
      // Shorten the description to one line.
      let meaning = terminalSafe(found.meaning).folded(to: 60).first ?? ""
      return found.word + (meaning.isEmpty ? "" : "\t\(meaning)") + "\n"
    }
    try context.print(lines.joined())
    return .done
  }
}
