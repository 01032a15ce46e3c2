/// The form of a command: from this one table come its parser, its help and its suggestions.
package struct CommandSpec: Sendable {
  package struct Argument: Sendable {
    /// As the help shows it: "<scenario>".
    package let label: String
    package let help: String
    /// All values that there are, for completions; empty where the label says enough.
    package let words: [String]
    package init(_ label: String, _ help: String, words: [String] = []) {
      (self.label, self.help, self.words) = (label, help, words)
    }
  }

  package struct Table: Sendable {
    package let title: String
    package let rows: [Argument]
    package init(title: String, rows: [Argument]) { (self.title, self.rows) = (title, rows) }
  }

  /// Empty for the root.
  package let name: String
  package let purpose: CommandPurpose
  /// The line of the command in the list of subcommands.
  package let summary: String
  /// The first paragraph of its help.
  package let overview: String
  /// The text after the name in the usage line: "[<options>] <scenario> ...".
  package let usage: String
  package var arguments: [Argument]
  /// The number of arguments that there may be.
  package var count: ClosedRange<Int>
  package var options: [OptionSpec]
  /// Whole lines under EXAMPLES.
  package var examples: [String]
  /// Tables that this command alone has, such as the words of a language that it reads.
  package var tables: [Table]
  /// A last paragraph.
  package var note: String

  package init(
    name: String, purpose: CommandPurpose = .decision, summary: String, overview: String,
    usage: String, arguments: [Argument] = [], count: ClosedRange<Int> = 0...0,
    options: [OptionSpec] = [], examples: [String] = [], tables: [Table] = [],
    note: String = ""
  ) {
    (self.name, self.purpose, self.summary) = (name, purpose, summary)
    (self.overview, self.usage) = (overview, usage)
    (self.arguments, self.count, self.options) = (arguments, count, options)
    (self.examples, self.tables, self.note) = (examples, tables, note)
  }

  /// "fedsim run".
  package var invocation: String { name.isEmpty ? "fedsim" : "fedsim \(name)" }

  package var usageLine: String { usage.isEmpty ? invocation : "\(invocation) \(usage)" }

  /// The options by their use, a few of them under one heading.
  package var optionGroups: [(title: String, options: [OptionSpec])] {
    let own = options + [GlobalOptions.help.spec]
    guard own.count > 4 else { return [("OPTIONS", own)] }
    return OptionGroup.allCases.map { use in
      (use.title, own.filter { OptionGroup(of: $0.name) == use })
    }.filter { !$0.options.isEmpty }
  }

  /// The option that `name` ("-o", "--output") names, global ones included.
  package func option(named name: String) -> OptionSpec? {
    (options + GlobalOptions.all).first { $0.names.contains(name) }
  }
}
