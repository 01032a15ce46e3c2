import FedsimText

/// Help pages: labels at column 2, text at column 26, folded at 80, as swift-argument-parser lays
/// them out.
package enum HelpText {
  package static let width = 80
  package static let textColumn = 26

  /// The page of one command.
  package static func page(for spec: CommandSpec) -> String {
    var sections = [
      fold("OVERVIEW: \(spec.overview)"),
      fold("USAGE: \(spec.usageLine)", indent: 7),
    ]
    if !spec.examples.isEmpty { sections.append(block("EXAMPLES", spec.examples)) }
    if !spec.arguments.isEmpty {
      sections.append(block("ARGUMENTS", spec.arguments.map { row($0.label, $0.help) }))
    }
    for group in spec.optionGroups {
      sections.append(block(group.title, group.options.map { row($0.label, $0.help) }))
    }
    for table in spec.tables {
      sections.append(block(table.title, table.rows.map { row($0.label, $0.help) }))
    }
    if !spec.note.isEmpty { sections.append(fold(spec.note)) }
    sections.append(
      fold(
        "See 'fedsim --help' for the global options (--format, --output, --color, ...)."))
    return sections.joined(separator: "\n")
  }

  /// Returns the page of `fedsim` and `fedsim -h`, which has only the everyday commands and fits a
  /// terminal of 24 lines.
  package static func shortPage(for root: CommandSpec, commands: [CommandSpec]) -> String {
    let main = [
      "run", "compare", "sweep", "play", "trace", "plan", "import", "new", "list", "explain",
    ]
    let rows = main.flatMap { name in commands.filter { $0.name == name } }.map {
      fold($0.summary, head: "  " + $0.name.paddedRight(to: 9), indent: 11)
    }
    return [
      fold(root.overview), block("COMMANDS", rows), block("EXAMPLES", root.examples),
      fold("See 'fedsim --help' for all commands, and 'fedsim help <command>' for one."),
    ].joined(separator: "\n")
  }

  /// The first page: what there is.
  package static func rootPage(for root: CommandSpec, commands: [CommandSpec]) -> String {
    let groups = CommandPurpose.allCases.map { purpose in
      block(
        purpose.title,
        commands.filter { $0.purpose == purpose }.map { row($0.name, $0.summary) })
    }
    return
      ([
        fold("OVERVIEW: \(root.overview)"), "USAGE: \(root.usageLine)\n", groups[0],
        block("EXAMPLES", root.examples),
      ] + groups.dropFirst() + [
        block("GLOBAL OPTIONS", GlobalOptions.all.map { row($0.label, $0.help) }),
        fold("See 'fedsim help <subcommand>' for the options of a subcommand."),
      ]).joined(separator: "\n")
  }

  package static func block(_ title: String, _ rows: [String]) -> String {
    "\(title):\n" + rows.map { $0.hasSuffix("\n") ? $0 : "  \($0)\n" }.joined()
  }

  /// A label and its text beside it, or below it when the label is too long.
  package static func row(_ label: String, _ text: String) -> String {
    let head = "  " + label
    let isShort = head.count < textColumn
    return (isShort ? "" : head + "\n")
      + fold(text, head: (isShort ? head : "").paddedRight(to: textColumn), indent: textColumn)
  }

  /// Lines of at most 80 columns, each ending in a newline: the first begins with `head`, the
  /// others with `indent` blanks.
  package static func fold(_ text: String, head: String = "", indent: Int = 0) -> String {
    text.folded(to: width, head: head, indent: indent).map { $0 + "\n" }.joined()
  }
}
