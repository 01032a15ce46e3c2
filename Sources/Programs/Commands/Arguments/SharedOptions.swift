/// Options that several commands take, with one meaning.
package enum SharedOptions {
  package static let set = ValueOption<String>(
    "--set <path=value>",
    "Override a scenario setting, such as 'duration=30s', 'load.*.timeout=1s' or 'rtt=80ms'. "
      + "(repeatable)"
  ) { text throws(BadValue) in
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, !parts[0].isEmpty else {
      throw BadValue("It must have the form <path>=<value>, such as duration=30s.")
    }
    return text
  }

  /// Standard input can be read once only.
  package static func checkSingleStandardInput(_ parsed: ParsedArguments) throws(UsageError) {
    if parsed.positional.count(where: { $0 == "-" }) > 1 {
      throw parsed.error("Standard input ('-') can be read only once.")
    }
  }
}
