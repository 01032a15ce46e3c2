internal import FedsimResults
internal import FedsimText

/// The error and the warnings that follow from the judgment of a scenario's runs.
struct VerdictText {
  private let judgement: Judgement
  private let name: String
  /// Whether the scenario has `strictLimits`.
  private let isStrict: Bool

  init(_ judgement: Judgement, of name: String, isStrict: Bool) {
    self.isStrict = isStrict
    self.judgement = judgement
    self.name = name
  }

  /// The expectations that fail the test, with the failed ones before the undecided ones.
  private var unmet: [Judgement.Item] {
    let errors = judgement.items.filter(\.isError)
    return errors.filter { $0.verdict == .failed } + errors.filter { $0.verdict == .undecided }
  }

  /// The error that corresponds to the command's exit code; nil if that is 0.
  var error: ScenarioError? {
    if let first = judgement.violations.first {
      let violation = first.violation
      let others = judgement.violations.count - 1
      var error = ScenarioError(
        .violation,
        "\(name): the invariant \(violation.invariant) is violated after "
          + "\(Self.text(violation.time, in: .duration)) in seed \(first.seed): \(violation.text)"
          + (others > 0 ? " (and \(others) more)" : ""))
      error.signature = violation.invariant
      return error
    }
    guard let first = unmet.first else { return nil }
    var error = ScenarioError(
      first.verdict == .failed ? .unmetExpectation : .undecided,
      unmet.map(line).joined(separator: "\n"))
    error.signature = Self.subject(of: first.rule, withLabels: false)
    return error
  }

  /// The seed that shows the `error`.
  var failingSeed: UInt64? {
    judgement.violations.first?.seed ?? unmet.first.flatMap(Self.seed)
  }

  /// A line for each expectation that is neither met nor an error.
  var warnings: [String] {
    judgement.items.filter { $0.verdict == .notJudged || $0.verdict != .met && !$0.isError }
      .map { "warning: " + line(for: $0) }
  }

  /// A line for each expectation that is met only without `strictLimits`.
  var lenientPasses: [String] {
    judgement.items.filter(\.isLenientPass).map { item in
      "warning: \(start(ofLineFor: item.rule)) meets its limit, but with strictLimits it is "
        + "\(Self.hiddenText(of: item) ?? "") [\(ScenarioWarning.lenientPass)]"
    }
  }

  private func start(ofLineFor rule: ExpectRule) -> String {
    let place = rule.line > 0 ? "\(name):\(rule.line)" : name
    return "\(place): \(Self.subject(of: rule, withLabels: true))"
  }

  /// Returns the figure that the pooled one hides, with its labels; nil if there is none.
  private static func hiddenText(of item: Judgement.Item) -> String? {
    guard let figure = item.strict?.figure else { return nil }
    if let clause = figure.idleLoadClause { return "undecided, because \(clause)" }
    let value =
      figure.isUnbounded
      ? "unbounded (\(text(figure.unansweredShare, in: .ratio)) failed or were lost)"
      : text(figure.value, in: item.rule.unit)
    return value + (figure.place == .none ? "" : " for \(text(of: figure.place))")
  }

  private static func text(of labels: Labels) -> String {
    "{" + labels.pairs.map { "\($0.name.rawValue)=\($0.value)" }.joined(separator: ",") + "}"
  }

  private func line(for item: Judgement.Item) -> String {
    let (rule, start) = (item.rule, start(ofLineFor: item.rule))
    let seed = Self.seed(of: item).map { " in seed \($0)" } ?? ""
    guard item.verdict == .failed else { return "\(start) is undecided\(seed): \(item.reason)" }
    if case .answer(let expected) = rule.subject {
      return "\(start) returns \(item.answer ?? "no answer")\(seed), but must return "
        + expected.value
    }
    let hidden = isStrict ? Self.hiddenText(of: item) : nil
    let actual = hidden ?? Self.text(item.actual ?? 0, in: rule.unit)
    let deciding = rule.hold == .everySeed ? seed : " (\(rule.hold.text))"
    return "\(start) is \(actual)\(deciding), but must be \(Self.words(for: rule.comparison)) "
      + Self.text(rule.limit, in: rule.unit)
  }

  private static func seed(of item: Judgement.Item) -> UInt64? {
    item.verdict == .failed ? item.worstSeed : item.undecidedSeeds.first
  }

  private static func subject(of rule: ExpectRule, withLabels: Bool) -> String {
    switch rule.subject {
    case .invariant(let name): return "the number of violations of \(name)"
    case .answer(let expected): return expected.request
    case .metric(let metric, let statistic):
      let filter = withLabels && rule.filter != .none ? text(of: rule.filter) : ""
      return metric.rawValue + filter + (statistic == .value ? "" : " \(statistic.rawValue)")
        + (rule.against.map { ", as a \($0.relation.rawValue)," } ?? "")
    }
  }

  private static func words(for comparison: ExpectRule.Comparison) -> String {
    switch comparison {
    case .below: "below"
    case .above: "above"
    case .atMost: "at most"
    case .atLeast: "at least"
    }
  }

  /// Returns `value` with up to three decimals, so that a narrow miss differs from its limit.
  private static func text(_ value: Int64, in unit: Metric.Unit) -> String {
    func number(per size: Int64) -> String {
      NumberText.trimmed(NumberText.fixed(value, per: size, decimals: 3))
    }
    switch unit {
    case .duration where value.magnitude >= 1_000_000_000: return number(per: 1_000_000_000) + " s"
    case .duration: return number(per: 1_000_000) + " ms"
    case .count: return number(per: 1)
    case .bytes: return number(per: 1) + " bytes"
    case .rate: return number(per: 1_000) + "/s"
    case .ratio: return number(per: 10_000) + "%"
    }
  }
}
