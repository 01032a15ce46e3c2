import JSON

/// Finds what can stand at the end of a command line, from the specifications that its parser and
/// the help are made from.
struct CompletionFinder {
  /// All commands, in the order of the help.
  let specs: [CommandSpec]
  /// The bytes of a file or template that was named before, if it can be read.
  let read: (String) -> [UInt8]?

  /// - Parameter words: the words after the program's name; the last one, perhaps empty, is still
  ///   being typed.
  func completions(of words: [String]) -> [ShellCompletion] {
    let typed = words.last.map({ TypedWord($0).text }) ?? ""
    var before = words.dropLast().map({ TypedWord($0).text })[...]
    let root = CommandSpec(name: "", summary: "", overview: "", usage: "")
    while let word = before.first, word.hasPrefix("-") {
      before.removeFirst()
      guard takesNext(word, root) else { continue }
      if before.isEmpty { return values(after: word, typed, root, []) }
      before.removeFirst()
    }
    guard let name = before.popFirst() else {
      return typed.hasPrefix("-")
        ? options(typed, root, [])
        : specs.map { ShellCompletion($0.name, $0.summary) }.completing(typed)
    }
    guard let spec = specs.first(where: { $0.name == name }) else { return [] }
    return completions(typed, after: before, spec)
  }

  /// The same within a command.
  private func completions(
    _ typed: String, after words: ArraySlice<String>, _ spec: CommandSpec
  ) -> [ShellCompletion] {
    var (rest, arguments, isOver) = (words, [String](), false)
    while let word = rest.popFirst() {
      if isOver || !word.hasPrefix("-") || word == "-" {
        arguments.append(word)
      } else if word == "--" {
        isOver = true
      } else if takesNext(word, spec), rest.popFirst() == nil {
        return values(after: word, typed, spec, arguments)
      }
    }
    if typed.hasPrefix("-"), !isOver { return options(typed, spec, arguments) }
    guard arguments.count < max(spec.count.upperBound, spec.arguments.count),
      let argument = spec.arguments.isEmpty
        ? nil : spec.arguments[min(arguments.count, spec.arguments.count - 1)]
    else { return [] }
    let isHelp = spec.name == HelpCommand.spec.name
    let form = ValueForm(
      label: argument.label,
      words: isHelp ? specs.map(\.name) + HelpCommand.topics.map(\.name) : argument.words)
    return form.completions(of: typed, among: arguments, read: read)
  }

  private func takesNext(_ word: String, _ spec: CommandSpec) -> Bool {
    spec.option(named: word)?.valueName != nil
  }

  /// The names of options, or behind `--name=` the values of one.
  private func options(
    _ typed: String, _ spec: CommandSpec, _ arguments: [String]
  ) -> [ShellCompletion] {
    if let equals = typed.firstIndex(of: "=") {
      let (name, value) = (typed[..<equals], typed[typed.index(after: equals)...])
      return values(after: String(name), String(value), spec, arguments).map {
        ShellCompletion("\(name)=\($0.word)", $0.meaning)
      }
    }
    return (spec.options + GlobalOptions.all).map { ShellCompletion($0.name, $0.help) }
      .completing(typed)
  }

  private func values(
    after name: String, _ typed: String, _ spec: CommandSpec, _ arguments: [String]
  ) -> [ShellCompletion] {
    guard let option = spec.option(named: name), let label = option.valueName else { return [] }
    let form = ValueForm(label: label, words: option.words)
    return form.completions(of: typed, among: arguments, read: read)
  }
}
