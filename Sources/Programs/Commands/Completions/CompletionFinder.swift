/// Finds the shell completions of a command line, from the specifications of the commands.
struct CompletionFinder {
  /// All commands, in the order of the help.
  let specs: [CommandSpec]
  /// Returns the bytes of a file or template on the command line; nil if it cannot be read.
  let read: (String) -> [UInt8]?

  /// Returns the completions of the last of `words`, which may be empty. `words` are the arguments
  /// after the program's name.
  func completions(of words: [String]) -> [ShellCompletion] {
    let typed = words.last.map({ TypedWord($0).text }) ?? ""
    var before = words.dropLast().map({ TypedWord($0).text })[...]
    let root = CommandSpec(name: "", summary: "", overview: "", usage: "")
    while let word = before.first, word.hasPrefix("-") {
      before.removeFirst()
      guard takesValue(word, root) else { continue }
      if before.isEmpty { return valueCompletions(after: word, typed, root, []) }
      before.removeFirst()
    }
    guard let name = before.popFirst() else {
      return typed.hasPrefix("-")
        ? optionCompletions(typed, root, [])
        : specs.map { ShellCompletion($0.name, $0.summary) }.matchingPrefix(typed)
    }
    guard let spec = specs.first(where: { $0.name == name }) else { return [] }
    return completions(typed, after: before, spec)
  }

  /// Returns the completions of `typed` for the command `spec`, whose earlier arguments are
  /// `words`.
  private func completions(
    _ typed: String, after words: ArraySlice<String>, _ spec: CommandSpec
  ) -> [ShellCompletion] {
    var (rest, arguments, optionsEnded) = (words, [String](), false)
    while let word = rest.popFirst() {
      if optionsEnded || !word.hasPrefix("-") || word == "-" {
        arguments.append(word)
      } else if word == "--" {
        optionsEnded = true
      } else if takesValue(word, spec), rest.popFirst() == nil {
        return valueCompletions(after: word, typed, spec, arguments)
      }
    }
    if typed.hasPrefix("-"), !optionsEnded { return optionCompletions(typed, spec, arguments) }
    guard arguments.count < max(spec.count.upperBound, spec.arguments.count),
      let argument = spec.arguments.isEmpty
        ? nil : spec.arguments[min(arguments.count, spec.arguments.count - 1)]
    else { return [] }
    let isHelp = spec.name == HelpCommand.spec.name
    let form = ValueCompleter(
      label: argument.label,
      words: isHelp ? specs.map(\.name) + HelpCommand.topics.map(\.name) : argument.words)
    return form.completions(of: typed, among: arguments, read: read)
  }

  private func takesValue(_ word: String, _ spec: CommandSpec) -> Bool {
    spec.option(named: word)?.valueName != nil
  }

  /// Returns the options that start with `typed`, or the option's values if it is `--name=...`.
  private func optionCompletions(
    _ typed: String, _ spec: CommandSpec, _ arguments: [String]
  ) -> [ShellCompletion] {
    if let equals = typed.firstIndex(of: "=") {
      let (name, value) = (typed[..<equals], typed[typed.index(after: equals)...])
      return valueCompletions(after: String(name), String(value), spec, arguments).map {
        ShellCompletion("\(name)=\($0.word)", $0.meaning)
      }
    }
    return (spec.options + GlobalOptions.all).map { ShellCompletion($0.name, $0.help) }
      .matchingPrefix(typed)
  }

  /// Returns the completions of `typed` as the value of the option `name`.
  private func valueCompletions(
    after name: String, _ typed: String, _ spec: CommandSpec, _ arguments: [String]
  ) -> [ShellCompletion] {
    guard let option = spec.option(named: name), let label = option.valueName else { return [] }
    let form = ValueCompleter(label: label, words: option.words)
    return form.completions(of: typed, among: arguments, read: read)
  }
}
