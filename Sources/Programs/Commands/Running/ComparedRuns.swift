import FedsimReporting
import FedsimResults
import FedsimText

/// Outcomes side by side, and what the rules say of them.
struct ComparedRuns: Sendable {
  /// The baseline first.
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let findings: [FailOnFinding]
  /// Whether the user stopped the runs early.
  let isInterrupted: Bool

  init(outcomes: [Outcome], rules: [FailOnRule], isInterrupted: Bool = false) {
    self.outcomes = outcomes
    self.isInterrupted = isInterrupted
    let complete = outcomes.map(\.completeOrAll)
    judgements = Judgement.comparing(complete)
    findings = rules.flatMap { rule in
      complete.dropFirst().map { FailOnFinding(rule, of: $0, against: complete[0]) }
    }
  }

  var exitCode: ExitCode {
    isInterrupted
      ? .interrupted
      : ExitCode.combined(judgements.map(\.exitCode) + findings.map(\.exitCode))
  }

  var report: ScenarioReport { ScenarioReport(outcomes, judgements, exitCode: exitCode) }

  /// The outcomes with everything that decides the exit code, for the exports.
  var evaluated: EvaluatedOutcomes {
    EvaluatedOutcomes(outcomes, judgements, baselineChecks: findings.map(\.check))
  }

  func rendered(as format: GlobalOptions.Format, _ options: ReportOptions) -> String {
    guard format == .text, !findings.isEmpty else { return report.document(format, options) }
    return ScenarioReport(outcomes, judgements, exitCode: .done).document(.text, options)
      + findingsText
  }

  /// The last lines of the report, for rules of `--fail-on`, with the exit code below them.
  private var findingsText: String {
    let failed = findings.count { $0.exitCode == .expectationFailed }
    let head =
      "FAIL-ON  \(failed) of \(findings.count) \(findings.count == 1 ? "rule" : "rules") failed, "
      + "seed by seed\n"
    let ending = exitCode == .done ? "" : "Exit code \(exitCode.rawValue).\n"
    return "\n" + head + findings.map { "  \(terminalSafe($0.line))\n" }.joined() + ending
  }

  /// The rules that decide the exit code, one a line, where no report shows them.
  var failures: String {
    findings.filter { $0.exitCode != .done }.map { "fail-on: \(terminalSafe($0.line))\n" }.joined()
  }
}
