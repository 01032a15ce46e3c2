import FedsimReporting
import FedsimResults
import FedsimSimKernel

/// The result of a `--fail-on` rule for one scenario against the baseline.
struct FailOnFinding: Sendable {
  private let rule: FailOnRule
  @CopyOnWrite private var outcome: Outcome
  /// Whether either scenario has `strictLimits`.
  private let isStrict: Bool
  private let result: RegressionJudge.Result

  init(_ rule: FailOnRule, of outcome: Outcome, against baseline: Outcome) {
    self.rule = rule
    self.outcome = outcome
    isStrict = outcome.hasStrictLimits || baseline.hasStrictLimits
    let (metric, statistic) = (rule.metric(in: [outcome, baseline]), rule.reference.statistic)
    result = RegressionJudge(metric, statistic, tolerance: rule.tolerance)
      .judge(outcome, against: baseline)
  }

  private var deciding: RegressionJudge.Change { isStrict ? result.strict : result.pooled }

  var exitCode: ExitCode {
    switch deciding.verdict {
    case .within: .done
    case .doubtful: isStrict ? .undecided : .done
    case .cutShort, .idleLoad, .noData: .undecided
    case .beyond: .expectationFailed
    }
  }

  /// Whether the rule passes, but would not with `strictLimits`.
  private var isLenientPass: Bool { exitCode == .done && result.strict.verdict != .within }

  /// "FAIL  write.p99 worse 5%   federated: 12.5% higher".
  var line: String {
    let label =
      switch exitCode {
      case .done: isLenientPass ? "warn" : "ok  "
      case .expectationFailed: "FAIL"
      default: "OPEN"
      }
    return "\(label)  \(rule.text)   \(outcome.name): \(detail)"
  }

  /// The warning about a pass that `strictLimits` would stop; nil if there is none.
  var warning: ScenarioWarning? {
    let isDoubtful = result.strict.verdict == .doubtful
    let code = isDoubtful ? ScenarioWarning.doubtfulChange : ScenarioWarning.lenientPass
    guard isLenientPass, !outcome.suppressedWarnings.contains(code) else { return nil }
    let verdict = result.strict.verdict == .beyond ? "fails" : "is undecided"
    return ScenarioWarning(
      "'\(rule.text)' passes for \(outcome.name), but \(verdict) with \"strictLimits\": true: "
        + text(of: result.strict), code: code)
  }

  /// The form of this finding that is exported as a test case.
  var check: BaselineCheck {
    BaselineCheck(
      name: "\(outcome.name): \(rule.text)",
      passes: exitCode == .undecided ? nil : exitCode == .done,
      detail: detail, hasWarning: isLenientPass)
  }

  private var detail: String {
    guard isLenientPass, result.strict != result.pooled else { return text(of: deciding) }
    return "\(Self.size(of: result.pooled)), but \(text(of: result.strict))"
  }

  private func text(of change: RegressionJudge.Change) -> String {
    if change.verdict == .noData { return "no seed has data in both scenarios" }
    if change.verdict == .cutShort { return "still growing when the run ends" }
    if change.verdict == .idleLoad { return IdleLoad.clause(for: change.place[.load] ?? "") }
    let place = outcome.words(forPlace: change.place)
    var text = [Self.size(of: change), place].filter { !$0.isEmpty }.joined(separator: " ")
    if change.isOfFailures {
      text = "the share of failures is " + text
    } else if let share = change.unansweredShare {
      text = rule.reference.metric.clause(unansweredShare: share, at: place)
    }
    let seeds = "worse in \(change.worseSeeds) of \(change.seeds) seeds"
    if change.verdict == .doubtful { return "\(text), \(seeds), which could be luck; add seeds" }
    let isPartial = change.verdict == .beyond && change.worseSeeds < change.seeds
    return isPartial ? "\(text), \(seeds)" : text
  }

  /// Returns the ratio of `change` in words, to a tenth of a per cent.
  private static func size(of change: RegressionJudge.Change) -> String {
    guard change.ratio.isFinite, change.ratio < 1e6 else { return "up from zero" }
    let tenths = Int(((change.ratio - 1) * 1_000).rounded())
    if tenths == 0 { return "no change" }
    let size = abs(tenths)
    return "\(size / 10).\(size % 10)% \(tenths > 0 ? "higher" : "lower")"
      + (change.isOfTotals ? " on average" : "")
  }
}
