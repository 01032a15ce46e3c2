import FedsimText

/// A command line taken apart: which options were given, with what values, and the rest.
package struct ParsedArguments: Sendable {
  package let spec: CommandSpec
  /// Arguments that belong to no option, in order.
  package var positional: [String] = []
  /// Values by the option's long name, in order.
  private(set) var values: [String: [String]] = [:]
  private(set) var flags: [String: Bool] = [:]

  package init(spec: CommandSpec) { self.spec = spec }

  package mutating func set(_ flag: OptionSpec, to isOn: Bool) { flags[flag.name] = isOn }

  package mutating func append(_ value: String, to option: OptionSpec) {
    values[option.name, default: []].append(value)
  }

  /// The same options, for another command: what stood before the subcommand's name.
  package func options(for spec: CommandSpec) -> ParsedArguments {
    var copy = ParsedArguments(spec: spec)
    (copy.values, copy.flags) = (values, flags)
    return copy
  }

  /// Whether the flag was given, and not taken back by `--no-`; nil when it was not mentioned.
  package func isOn(_ flag: Flag) -> Bool { flags[flag.spec.name] ?? false }

  /// Returns whether `option` was given with a value.
  package func isGiven(_ option: OptionSpec) -> Bool { values[option.name] != nil }

  /// Returns the long names of the given options that belong to this command and not to `other`.
  func optionNames(unknownTo other: CommandSpec) -> [String] {
    let given = spec.options.map(\.name).filter { values[$0] != nil || flags[$0] != nil }
    return given.filter { name in !other.options.contains { $0.name == name } }
  }

  /// Returns each use of `options` with its value, quoted for a shell.
  func shellWords(of options: [OptionSpec]) -> [String] {
    options.flatMap { option in
      (values[option.name] ?? []).map { "\(option.name) \(shellQuoted($0))" }
    }
  }

  /// Every value given to a repeatable option, in order.
  package func all<Value>(_ option: ValueOption<Value>) throws(UsageError) -> [Value] {
    var read: [Value] = []
    for text in values[option.spec.name] ?? [] {
      do throws(BadValue) {
        read.append(try option.read(text))
      } catch {
        throw invalid(text, for: option.spec, because: error)
      }
    }
    return read
  }

  /// The value of an option; the last one counts.
  package func last<Value>(_ option: ValueOption<Value>) throws(UsageError) -> Value? {
    try all(option).last
  }

  /// Returns the items of all lists given to a repeatable option; nil if it was not given.
  package func joined<Item>(_ option: ValueOption<[Item]>) throws(UsageError) -> [Item]? {
    let lists = try all(option)
    return lists.isEmpty ? nil : lists.flatMap { $0 }
  }

  /// The argument at `place`, which must be one of an enumeration's words.
  package func word<Word: CaseIterable & RawRepresentable>(
    at place: Int
  ) throws(UsageError) -> Word where Word.RawValue == String {
    do throws(BadValue) {
      return try readWord(positional[place])
    } catch {
      let label = spec.arguments[min(place, spec.arguments.count - 1)].label
      throw self.error(
        "The value '\(positional[place])' is invalid for '\(label)'. \(error.reason)")
    }
  }

  package func invalid(_ text: String, for option: OptionSpec, because problem: BadValue)
    -> UsageError
  {
    error("The value '\(text)' is invalid for '\(option.nameWithValue)'. \(problem.reason)")
  }

  package func error(_ message: String) -> UsageError { UsageError(message: message, spec: spec) }
}
