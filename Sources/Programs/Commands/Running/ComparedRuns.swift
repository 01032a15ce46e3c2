import FedsimReporting
import FedsimResults
import FedsimText

/// Outcomes side by side, and what the rules say of them.
struct ComparedRuns: Sendable {
  /// The baseline first.
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let findings: [Finding]
  /// Whether the user stopped the runs early.
  let isInterrupted: Bool

  /// A `--fail-on` rule for one scenario against the baseline.
  struct Finding: Sendable {
    let rule: FailOnRule
    let name: String
    let result: FailOnRule.Finding
  }

  init(outcomes: [Outcome], rules: [FailOnRule], isInterrupted: Bool = false) {
    self.outcomes = outcomes
    self.isInterrupted = isInterrupted
    let complete = outcomes.map(\.completeOrAll)
    judgements = Judgement.comparing(complete)
    findings = rules.flatMap { rule in
      complete.dropFirst().map { other in
        Finding(
          rule: rule, name: other.name, result: rule.judge(other, against: complete[0]))
      }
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
      + "by the median of the seeds' changes\n"
    let ending = exitCode == .done ? "" : "Exit code \(exitCode.rawValue).\n"
    return "\n" + head + findings.map { "  \(terminalSafe($0.line))\n" }.joined() + ending
  }

  /// The rules that decide the exit code, one a line, where no report shows them.
  var failures: String {
    findings.filter { $0.exitCode != .done }.map { "fail-on: \(terminalSafe($0.line))\n" }.joined()
  }
}

extension ComparedRuns.Finding {
  var exitCode: ExitCode {
    switch result {
    case .holds: .expectationFailed
    case .doesNotHold: .done
    case .noData, .cutShort: .undecided
    }
  }

  /// "FAIL  write.p99 worse 5%   federated: 12.5% higher".
  var line: String {
    switch result {
    case .holds: "FAIL  \(rule.text)   \(name): \(detail)"
    case .doesNotHold: "ok    \(rule.text)   \(name): \(detail)"
    case .noData, .cutShort: "OPEN  \(rule.text)   \(name): \(detail)"
    }
  }

  /// The form of this finding that is exported as a test case.
  var check: BaselineCheck {
    let passes = exitCode == .undecided ? nil : exitCode == .done
    return BaselineCheck(name: "\(name): \(rule.text)", passes: passes, detail: detail)
  }

  private var detail: String {
    switch result {
    case .holds(let ratio), .doesNotHold(let ratio): Self.change(ratio)
    case .noData: "no seed has data in both scenarios"
    case .cutShort: "still growing when the run ends"
    }
  }

  /// A ratio in words, to a tenth of a per cent.
  private static func change(_ ratio: Double) -> String {
    guard ratio.isFinite, ratio < 1e6 else { return "up from zero" }
    let tenths = Int(((ratio - 1) * 1_000).rounded())
    if tenths == 0 { return "no change" }
    let size = abs(tenths)
    return "\(size / 10).\(size % 10)% \(tenths > 0 ? "higher" : "lower")"
  }
}
