/// The heading under which a help page lists an option; headings appear in this order. An option
/// has the same heading in all commands.
package enum OptionGroup: CaseIterable, Sendable {
  case simulation, input, thresholds, report, files, execution, other

  /// Finds the group of the option with this long name.
  package init(of name: String) {
    self = Self.allCases.first { $0.names.contains(name) } ?? .other
  }

  /// The heading in the help.
  package var title: String {
    switch self {
    case .simulation: "SIMULATION OPTIONS"
    case .input: "INPUT OPTIONS"
    case .thresholds: "THRESHOLDS"
    case .report: "REPORT OPTIONS"
    case .files: "FILE OPTIONS"
    case .execution: "EXECUTION OPTIONS"
    case .other: "OTHER OPTIONS"
    }
  }

  /// The long names of the options in this group.
  private var names: [String] {
    switch self {
    case .simulation:
      [
        "--users", "--regions", "--matrix", "--current", "--rate", "--client-timeout", "--outage",
        "--seed", "--seeds", "--set",
        "--vary", "--preset", "--trials", "--elections", "--custom",
        "--samples", "--federation", "--runs", "--campaign", "--budget", "--mutant", "--mutants",
        "--campaigns", "--members", "--proposals", "--max-term", "--duplicates", "--crashes",
        "--in-flight", "--nodes", "--lose", "--for", "--interval", "--control-plane", "--balancer",
        "--utilization", "--database", "--promote-after", "--clients",
      ]
    case .input: ["--input-format", "--model", "--tuples", "--initial", "--failed-cas"]
    case .thresholds:
      [
        "--expect", "--find", "--fail-on", "--allow-mismatch", "--strict", "--survive",
        "--allow-wait", "--reads", "--rto", "--rpo", "--max-write-p99", "--max-deploy-outage",
        "--max-call-p99", "--max-rollout", "--max-blast-radius", "--max-cluster-outage",
        "--max-data-loss",
      ]
    case .report:
      [
        "--chart", "--advise", "--metric", "--by", "--baseline", "--noise", "--price-per-gb",
        "--price-per-member", "--price-per-cluster", "--price-per-node", "--price-per-zone-gb",
        "--price-per-provider-gb", "--to", "--group",
        "--until", "--node", "--around", "--limit", "--object", "--diagnostics", "--print-resolved",
      ]
    case .files:
      [
        "--save", "--html", "--export", "--rewrite", "--force", "--save-scenario",
        "--yaml",
      ]
    case .execution:
      [
        "--jobs", "--threads", "--fail-fast", "--shrink", "--evaluations", "--states", "--keep",
        "--shard", "--require-kept", "--quick",
      ]
    case .other: []
    }
  }
}
