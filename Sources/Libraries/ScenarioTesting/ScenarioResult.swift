internal import FedsimPlans
internal import FedsimResults
internal import FedsimScenarioFormat
internal import FedsimSimKernel

/// The result of a scenario's seeds, in which all invariants held and all expectations were met.
///
/// A figure is written as in `--expect`, without the operator and the limit:
/// "client.write.latency{region=eu-west-1} p99". Over several seeds, a statistic such as p99, max
/// or count covers all their samples. A share is pooled too, and any other metric is the median
/// seed's. A figure throws if it has no data, or if the end of the run has cut it short.
public struct ScenarioResult: Sendable {
  private let scenario: Scenario
  public let seeds: ClosedRange<UInt64>
  @Indirect private var outcome: Outcome

  init(scenario: Scenario, seeds: ClosedRange<UInt64>, outcome: Indirect<Outcome>) {
    self.scenario = scenario
    self.seeds = seeds
    _outcome = outcome
  }

  /// The hash of all events of each seed, as `fedsim run` reports it.
  public var digests: [String] { outcome.runs.map(\.digest) }

  /// Throws unless every seed meets all `expectations`, which take the words of `--expect`.
  public func expect(_ expectations: String...) throws(ScenarioError) {
    guard !expectations.isEmpty else {
      throw ScenarioError(.invalidInput, "expect() needs at least one expectation.")
    }
    var warnings: [Diagnostic] = []
    var rules: [ExpectRule] = []
    for text in expectations {
      rules.append(try ScenarioInput.rule(text, for: scenario.plan, warnings: &warnings))
    }
    Warnings.report(warnings)
    var replay = Replay(input: scenario.input, seeds: seeds)
    replay.input.expect += expectations
    try recording(rules).judge(rules, replay: replay)
  }

  /// Returns a figure that is a time, such as "client.write.latency p50" or "client.outage".
  public func duration(_ figure: String) throws(ScenarioError) -> Duration {
    let (value, unit) = try measure(figure)
    guard unit == .duration else {
      throw ScenarioError(.invalidInput, "'\(figure)' is not a time; read it with number(_:).")
    }
    return .nanoseconds(value)
  }

  /// Returns any other figure: a count, a size in bytes, a rate per second, or a share from 0 to 1.
  public func number(_ figure: String) throws(ScenarioError) -> Double {
    let (value, unit) = try measure(figure)
    switch unit {
    case .count, .bytes: return Double(value)
    case .rate: return Double(value) / 1_000
    case .ratio: return Double(value) / 1_000_000
    case .duration:
      throw ScenarioError(.invalidInput, "'\(figure)' is a time; read it with duration(_:).")
    }
  }

  private func measure(_ figure: String) throws(ScenarioError) -> (Int64, Metric.Unit) {
    let read = ExpectationText.readFigure(figure, for: scenario.plan)
    guard var rule = read.rule, case .metric(let metric, let statistic) = rule.subject else {
      throw ScenarioError(read.diagnostics)
    }
    Warnings.report(read.diagnostics)
    var outcome = try recording([rule]).outcome
    let values = outcome.value(metric, statistic, filter: rule.filter)
    // A figure is final if the expectation that it is no larger can be decided.
    (rule.comparison, rule.limit) = (.atMost, values.present.max() ?? 0)
    (outcome.rules, outcome.hasStrictLimits) = ([rule], false)
    if let item = Judgement(outcome).items.first, item.verdict != .met {
      let seed = item.undecidedSeeds.first
      var error = ScenarioError(
        .undecided, "'\(figure)' has no value in seed \(seed ?? seeds.lowerBound): \(item.reason).")
      error.signature = figure
      throw error
    }
    return (values.merged ?? 0, rule.unit)
  }

  /// Returns a result with the data that `rules` need. A run records a few metrics only if an
  /// expectation asks for them, so it may have to be repeated.
  private func recording(_ rules: [ExpectRule]) throws(ScenarioError) -> ScenarioResult {
    guard scenario.plan.recordsMore(with: rules) else { return self }
    return Self(
      scenario: scenario, seeds: seeds, outcome: try scenario.simulate(seeds, adding: rules))
  }

  /// Throws if an invariant was violated, or one of `rules` is failed or undecided.
  func judge(_ rules: [ExpectRule], replay: Replay) throws(ScenarioError) {
    var judged = outcome
    judged.rules = rules
    let verdict = VerdictText(
      Judgement(judged), of: scenario.input.name, isStrict: judged.hasStrictLimits)
    let isQuiet = judged.suppressedWarnings.contains(ScenarioWarning.lenientPass)
    let idle = judged.runWarnings.map {
      "warning: \(scenario.input.name): \($0.text) [\($0.code)]"
    }
    Warnings.report(lines: idle + verdict.warnings + (isQuiet ? [] : verdict.lenientPasses))
    guard var error = verdict.error else { return }
    error.replay = replay
    error.replay?.failingSeed = verdict.failingSeed
    throw error
  }
}
