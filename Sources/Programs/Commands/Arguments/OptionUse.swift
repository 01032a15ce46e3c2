/// The use of an option, by which a help page groups them, in this order. An option of one name has
/// one use in all commands.
package enum OptionUse: CaseIterable, Sendable {
  case simulation, judgement, report, files, effort, other

  /// The use of the option with this long name.
  package init(of name: String) {
    self = Self.allCases.first { $0.names.contains(name) } ?? .other
  }

  /// The heading in the help.
  package var title: String {
    switch self {
    case .simulation: "SIMULATION OPTIONS"
    case .judgement: "THRESHOLDS"
    case .report: "REPORT OPTIONS"
    case .files: "FILE OPTIONS"
    case .effort: "EXECUTION OPTIONS"
    case .other: "OTHER OPTIONS"
    }
  }

  private var names: [String] {
    switch self {
    case .simulation:
      [
        "--users", "--regions", "--matrix", "--current", "--rate", "--client-timeout", "--outage",
        "--seed", "--seeds", "--set",
        "--vary", "--preset", "--trials", "--elections", "--custom",
        "--samples", "--federation", "--runs", "--campaign", "--budget", "--mutant", "--mutants",
        "--campaigns", "--members", "--proposals", "--max-term", "--duplicates", "--crashes",
        "--in-flight",
      ]
    case .judgement:
      [
        "--expect", "--find", "--fail-on", "--allow-mismatch", "--strict", "--survive",
        "--allow-wait", "--reads", "--rto", "--rpo", "--max-write-p99",
      ]
    case .report:
      [
        "--chart", "--metric", "--by", "--baseline", "--noise", "--price-per-gb",
        "--price-per-member", "--price-per-cluster", "--to", "--group",
        "--until", "--node", "--around", "--limit", "--object", "--diagnostics", "--print-resolved",
      ]
    case .files: ["--save", "--html", "--export", "--keep", "--rewrite", "--force"]
    case .effort: ["--jobs", "--threads", "--fail-fast", "--shrink", "--evaluations", "--states"]
    case .other: []
    }
  }
}
