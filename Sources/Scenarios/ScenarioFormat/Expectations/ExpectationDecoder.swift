import FedsimJSON
import FedsimPlans
import FedsimResults

/// Turns one object of `expect`, or one `--expect` rule, into rules.
struct ExpectationDecoder {
  var findings: Findings
  /// The scenario; nil when a rule is read before its scenario.
  let context: ExpectContext?
  /// Whether an object must have a limit. One without it only names a figure.
  var needsLimit: Bool = true

  /// Returns a rule for each limit that `view` writes; none after a report. `line` and `column` say
  /// where it stands.
  mutating func rules(_ view: ObjectView, line: Int, column: Int) -> [ExpectRule] {
    let before = findings.errorCount
    let hold = hold(view.node("acrossSeeds"))
    var rules: [ExpectRule]
    if let invariant = view.node("invariant") {
      rules = [invariantRule(view, invariant)].compactMap(\.self)
    } else {
      rules = metricRules(view)
    }
    for index in rules.indices {
      (rules[index].hold, rules[index].line, rules[index].column) = (hold, line, column)
    }
    return findings.errorCount == before ? rules : []
  }

  private mutating func invariantRule(_ view: ObjectView, _ node: JSONNode) -> ExpectRule? {
    let kept = ["invariant", "level", "acrossSeeds"]
    let excess = view.object.fields.first { !kept.contains($0.key) && view.node[$0.key] != nil }
    if let excess {
      findings.add(
        .conflictingKeys, "\"\(excess.key)\" cannot be used with \"invariant\"",
        at: view.caret(excess.key), related: [(node.caret, "\"invariant\" is given here")],
        note: "an invariant either holds or is violated; it has no numeric value")
    }
    guard let name = node.string else { return nil }
    let known = ScenarioSchema.invariants.map(\.name)
    if !known.contains(name) {
      let near = nearestName(to: name, among: known)
      findings.add(
        .withoutEffect, "unknown invariant \(quoted(name))", at: node.span,
        label: "this expectation can never fail",
        help: near.map { "did you mean \(quoted($0))?" }
          ?? "invariants: \(known.joined(separator: ", "))")
    }
    return ExpectRule(subject: .invariant(name))
  }

  private mutating func metricRules(_ view: ObjectView) -> [ExpectRule] {
    guard let node = view.node("metric"), let name = node.string else {
      if view.node["metric"] == nil {
        findings.add(
          .missingKey, "an expectation needs \"metric\" or \"invariant\"",
          at: view.node.span.opening)
      }
      return []
    }
    guard let found = metric(name, at: node.span) else { return [] }
    let statistic = statistic(view, found.metric, tied: found.statistic)
    if let obstacle = context?.obstacle(to: found.metric) {
      let other = CommonWords.metrics(meantBy: name).first
      findings.add(
        .metricNotProduced, "the scenario does not produce \(quoted(found.metric.rawValue))",
        at: node.span, label: obstacle, help: other.map { "did you mean \(quoted($0))?" } ?? "")
    }
    if context?.hasEndUsers == true, let counterpart = found.metric.counterpartForCalls {
      findings.add(
        .withoutEffect, "\(quoted(found.metric.rawValue)) does not count the users' calls",
        at: node.span, label: "with Kubernetes, these have metrics of their own",
        help: "use \(quoted(counterpart.rawValue))")
    }
    let filter = filter(view, found.metric)
    let window = window(view, of: found.metric)
    guard let statistic else { return [] }
    let limits = needsLimit ? limits(view, found.metric, statistic) : [(.atLeast, 0)]
    guard !limits.isEmpty else { return [] }
    var rule = ExpectRule(
      subject: .metric(found.metric, statistic), filter: filter, window: window,
      minSamples: view.baseUnits("minSamples") ?? (statistic == .count ? 0 : 1),
      versus: view.text("versus"))
    if let other = view.view("against") {
      rule.against = operand(other, besides: found.metric, statistic, rule)
      let isRatio = Self.ratios.contains { view.node[$0.0] != nil }
      rule.against?.relation = isRatio ? .ratio : .difference
    }
    return limits.map { limit in
      (rule.comparison, rule.limit) = limit
      return rule
    }
  }

  /// The number that a rule's own is set against; what `view` leaves out is the rule's.
  private mutating func operand(
    _ view: ObjectView, besides metric: Metric, _ statistic: Statistic, _ rule: ExpectRule
  ) -> ExpectRule.Operand? {
    var operand = ExpectRule.Operand(
      metric: metric, statistic: statistic, filter: rule.filter, window: rule.window,
      relation: .ratio)
    if let node = view.node("metric"), let name = node.string {
      guard let found = self.metric(name, at: node.span) else { return nil }
      operand.metric = found.metric
      operand.statistic =
        found.statistic ?? (statistic.applies(to: found.metric.entry.kind) ? statistic : .value)
      if found.metric.entry.unit != metric.entry.unit {
        findings.add(
          .badExpectation, "\(quoted(name)) has a different unit than the expectation's metric",
          at: node.span,
          help: "compare metrics that have the same unit")
      }
    }
    if view.node("stat") != nil {
      operand.statistic = self.statistic(view, operand.metric, tied: nil) ?? operand.statistic
    }
    if view.node("where") != nil { operand.filter = filter(view, operand.metric) }
    if view.node("during") != nil { operand.window = window(view, of: operand.metric) }
    if operand.metric == metric, operand.statistic == statistic, operand.filter == rule.filter,
      operand.window == rule.window
    {
      findings.add(
        .withoutEffect, "the expectation compares a value with itself", at: view.node.span.opening,
        help: "\"against\" needs a different \"where\", \"during\", \"stat\" or \"metric\"")
    }
    return operand
  }

  // MARK: - Names

  private mutating func metric(
    _ name: String, at span: SourceSpan
  ) -> (metric: Metric, statistic: Statistic?)? {
    if let (metric, statistic) = Metric.parse(name) {
      let hasRecoveryStep = context?.steps.contains(where: \.isRecovery) ?? false
      return (metric.meant(by: name, hasRecoveryStep: hasRecoveryStep), statistic)
    }
    let near = ExpectationGuess.metric(meantBy: name)
    findings.add(
      .unknownMetric, "unknown metric \(quoted(name))", at: span,
      help: near.map { "did you mean \(quoted($0))?" } ?? ExpectationGuess.commonRules)
    return near.flatMap(Metric.parse)
  }

  private mutating func statistic(
    _ view: ObjectView, _ metric: Metric, tied: Statistic?
  ) -> Statistic? {
    let names = metric.statisticNames
    let written = view.node("stat")
    if let tied, let written, written.string != tied.rawValue {
      findings.add(
        .conflictingKeys, "the metric name already specifies the statistic \(tied.rawValue)",
        at: written.caret)
    }
    let chosen: Statistic? = view.choice("stat") ?? tied
    guard let chosen else {
      if written != nil { return nil }
      if metric.entry.kind == .scalar { return .value }
      findings.add(
        .missingKey, "\(quoted(metric.rawValue)) is a distribution, so it needs \"stat\"",
        at: view.caret("metric"), help: "one of: \(names.joined(separator: ", "))")
      return nil
    }
    if chosen.applies(to: metric.entry.kind) { return chosen }
    findings.add(
      .badStatistic, "\(quoted(metric.rawValue)) has no statistic \(quoted(chosen.rawValue))",
      at: written?.caret ?? view.caret("metric"), help: "one of: \(names.joined(separator: ", "))")
    return nil
  }

  private mutating func filter(_ view: ObjectView, _ metric: Metric) -> Labels {
    let allowed = metric.entry.labels
    var pairs: [Labels.Pair] = []
    for entry in view.entries("where") {
      guard let value = entry.value.string else { continue }
      let names = allowed.map(\.rawValue)
      // The table by region shows a delay in the row of the region that receives the change.
      let isReceiver = entry.key == "region" && [.syncLag, .watchDelay].contains(metric)
      guard let label = isReceiver ? .to : allowed.first(where: { $0.rawValue == entry.key }) else {
        let near = nearestName(to: entry.key, among: names)
        let list = "labels: \(names.joined(separator: ", "))"
        findings.add(
          .badLabel, "\(quoted(metric.rawValue)) has no label \(quoted(entry.key))",
          at: entry.keySpan, help: near.map { "did you mean \(quoted($0))? (\(list))" } ?? list)
        continue
      }
      if let value = labelValue(label, value, at: entry.value.span) {
        pairs.append(Labels.Pair(label, value))
      }
    }
    return Labels(pairs)
  }

  private mutating func labelValue(
    _ label: LabelName, _ value: String, at span: SourceSpan
  ) -> String? {
    // Runs label a renamed step with its former name.
    if label == .kind,
      let step = ScenarioSchema.step.variants?.cases.first(where: { $0.value == value })
    {
      return step.formerValues.first ?? value
    }
    guard let known = context?.knownValues(of: label) else { return value }
    if let found = known.first(where: { $0.name == value }) { return found.full }
    if let meant = regionMeant(by: value, among: known.map(\.full)) { return known[meant].full }
    let near = nearestName(to: value, among: known.map(\.name))
    var seen: Set<String> = []
    let names = known.map(\.full).filter { seen.insert($0).inserted }.prefix(12).joined(
      separator: ", ")
    findings.add(
      .badLabel, "the label \(quoted(label.rawValue)) has no value \(quoted(value))", at: span,
      label: "unknown",
      help: near.map { "did you mean \(quoted($0))?" } ?? (names.isEmpty ? "" : "known: \(names)"))
    return nil
  }

  // MARK: - Numbers

  private static let plain = ExpectRule.Comparison.allCases.map { ($0.rawValue, $0) }
  private static let ratios: [(String, ExpectRule.Comparison)] = [
    ("ratioBelow", .below), ("ratioAbove", .above), ("ratioAtMost", .atMost),
    ("ratioAtLeast", .atLeast),
  ]

  /// Returns the limit of `view`, or its lower and its upper one; none after a report.
  private mutating func limits(
    _ view: ObjectView, _ metric: Metric, _ statistic: Statistic
  ) -> [(ExpectRule.Comparison, Int64)] {
    let versus = view.node["versus"]
    if let versus, let against = view.node["against"] {
      findings.add(
        .conflictingKeys, "use either \"versus\" or \"against\", not both", at: against.caret,
        related: [(versus.caret, "\"versus\" is given here")])
      return []
    }
    let isAgainst = view.node["against"] != nil
    let isRatio = isAgainst && Self.ratios.contains { view.node[$0.0] != nil }
    let (keys, others) =
      isAgainst
      ? (Self.plain + Self.ratios, [])
      : versus == nil ? (Self.plain, Self.ratios) : (Self.ratios, Self.plain)
    for (key, _) in others where view.node[key] != nil {
      findings.add(
        .conflictingKeys,
        versus == nil
          ? "\"\(key)\" needs \"versus\" or \"against\""
          : "\"\(key)\" cannot be used with \"versus\"",
        at: view.caret(key),
        help: versus == nil ? "" : "use a ratio limit, such as \"ratioBelow\": 0.5")
      return []
    }
    let written = keys.filter { view.node[$0.0] != nil }
    guard !written.isEmpty else {
      let names = alternatives(keys.map { "\"\($0.0)\"" })
      findings.add(
        .missingKey, "an expectation needs a limit: \(names)", at: view.node.span.opening)
      return []
    }
    let lower = written.filter { $0.1 == .above || $0.1 == .atLeast }
    let isMixed = isRatio && Self.plain.contains { view.node[$0.0] != nil }
    guard lower.count <= 1, written.count - lower.count <= 1, !isMixed else {
      findings.add(
        .conflictingKeys,
        isMixed
          ? "an expectation cannot limit both a ratio and a difference"
          : "an expectation can have only one lower and one upper limit",
        at: view.caret(written[1].0), help: "write a second expectation")
      return []
    }
    var limits: [(ExpectRule.Comparison, Int64)] = []
    for (key, comparison) in lower + written.filter({ $0.0 != lower.first?.0 }) {
      let isQuotient = versus != nil || isRatio
      guard let value = isQuotient ? view.baseUnits(key) : limit(view.node(key), metric, statistic)
      else { return [] }
      if let (other, least) = limits.first,
        !(other.holds(value, least) && comparison.holds(least, value))
      {
        findings.add(
          .badExpectation, "no value can meet both limits", at: view.caret(key),
          help: "the lower limit must be below the upper one")
      }
      limits.append((comparison, value))
    }
    return limits
  }

  /// Returns the limit that `node` writes, in the unit of `metric`; nil after a report.
  private mutating func limit(_ node: JSONNode?, _ metric: Metric, _ statistic: Statistic) -> Int64?
  {
    guard let node, node.string != nil || node.number != nil else { return nil }
    // A text is a duration then, each nanosecond of which counts as one.
    let unit = statistic == .count && node.string == nil ? .count : metric.entry.unit
    let type = unit.limitType
    var checker = SchemaChecker(findings: findings, demandsKeys: false)
    checker.check(node, type, subject: "the limit of \(quoted(metric.rawValue))")
    findings = checker.findings
    guard case .success(let baseUnits)? = type.alternative(for: node)?.baseUnits(node) else {
      return nil
    }
    return unit.limit(fromParsedValue: baseUnits)
  }

  private mutating func window(_ view: ObjectView, of metric: Metric) -> ExpectRule.Window? {
    if view.node("during") != nil, !metric.entry.hasWindows {
      let some = Metric.allCases.filter(\.entry.hasWindows).map(\.rawValue)
      findings.add(
        .withoutEffect, "\(quoted(metric.rawValue)) is measured only over the whole run",
        at: view.caret("during"), label: "the expectation will have no data",
        help: "\"during\" works with \(some.joined(separator: ", "))")
    }
    guard let node = view.node("during"), let values = node.elements, values.count == 2 else {
      return nil
    }
    let type = SchemaType.duration(DurationRange.instant)
    guard let from = type.baseUnitsAssumingUnit(values[0]),
      let to = type.baseUnitsAssumingUnit(values[1])
    else { return nil }
    guard from < to else {
      findings.add(
        .badExpectation, "the end of the interval must be after its start", at: values[1].span)
      return nil
    }
    if let duration = context?.duration, from >= duration {
      findings.add(
        .outsideDuration, "the interval begins after the end of the run", at: values[0].span,
        label: "the run ends at \(durationText(duration))")
    }
    return ExpectRule.Window(from: from, to: to)
  }

  private mutating func hold(_ node: JSONNode?) -> ExpectRule.Hold {
    guard let node, let text = node.string else { return .everySeed }
    switch text {
    case "every seed": return .everySeed
    case "median": return .median
    default: break
    }
    let words = text.split(separator: " ")
    if words.count == 3, words[1] == "of", words[2] == "seeds", words[0].hasSuffix("%"),
      let percent = Int(words[0].dropLast()), 1...100 ~= percent
    {
      return .percent(percent)
    }
    findings.add(
      .badExpectation, "\"acrossSeeds\" cannot be \(quoted(text))", at: node.span,
      help: "write \"every seed\", \"median\" or \"90% of seeds\"")
    return .everySeed
  }
}
