import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

/// The expectations of one or more scenarios, with their limits and the measured values.
struct ExpectationTable {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: ReportFrame

  /// The whole table; empty if there are no expectations.
  var blocks: [ReportBlock] {
    let items = judgements.flatMap(\.items)
    guard !items.isEmpty else { return [] }
    let (isPage, figures) = (
      frame.format == .html, items.map { $0.figureTexts(frame.options.timeUnit) }
    )
    let names = zip(outcomes.shortNames, judgements).flatMap {
      repeatElement($0, count: $1.items.count)
    }
    var table = ReportTable("Expectation", labels: items.map(\.rule.subjectText))
    table.caption = "Expectations: \(judgements.metCount) of \(judgements.judgedCount) met"
    table.add(
      .text("Result"),
      cells: items.map { Span(isPage ? $0.verdictText.long : $0.verdictText.short, $0.style) })
    if outcomes.count > 1 { table.add(.text("Scenario"), names) }
    table.add(.number("Limit"), figures.map(\.limit))
    table.add(.number("Actual", gap: 2), figures.map(\.actual))
    table.add(.number("Seeds passed", gap: 2), figures.map(\.seeds))
    let note =
      "These expectations come from the scenario file or from `--expect`. They check that the "
      + "simulation behaves as the scenario's author predicted, which may include downtime, so "
      + "meeting them does not mean that the result is good."
    return [.only(.html, [.paragraph(note)]), .table(table), .lines(failureLines + lenientLines)]
  }

  /// One expectation on a first screen, or the two limits of a range.
  struct Row {
    var label: String
    var actual: String
    var limit: String
    /// The value of which `actual` is the text.
    let value: Int64?
    let verdict: String
    let style: Style
  }

  /// Returns the table of `rows` for a first screen; empty if there are none.
  static func blocks(of rows: [Row]) -> [ReportBlock] {
    var table = ReportTable()
    table.columns += [.number("measured", gap: 2), .text("expected", gap: 3), .text("", gap: 2)]
    table.rows = rows.map { row in
      [row.label, row.actual, row.limit, row.verdict].map { Span($0, row.style) }
    }
    table.hasRule = false
    return rows.isEmpty ? [] : [.table(table)]
  }

  /// Returns the rows of a single scenario, whose metrics have the names of the rows of `card`.
  func rows(namedAsIn card: Scorecard) -> [Row] {
    let items = outcomes.count > 1 ? [] : judgements.flatMap(\.items)
    // The expectations of steps stand beside their requests.
    let judged = items.filter { $0.verdict != .notJudged && $0.rule.answer == nil }
    return judged.map { row(of: $0, card) }.reduce(into: []) { rows, row in
      guard let last = rows.last, last.label == row.label, last.verdict == row.verdict else {
        return rows.append(row)
      }
      if last.value == row.value {
        // One of the limits may be so close that it needs more digits.
        if row.actual.count > last.actual.count { rows[rows.count - 1].actual = row.actual }
      } else if last.actual != row.actual {
        rows[rows.count - 1].actual += " to \(row.actual)"
      }
      rows[rows.count - 1].limit += ", \(row.limit)"
    }
  }

  private func row(of item: Judgement.Item, _ card: Scorecard) -> Row {
    var texts = item.figureTexts(frame.options.timeUnit, isRounded: item.verdict != .failed)
    var (name, scope): (String?, String) = (nil, "")
    if case .metric(let metric, let statistic) = item.rule.subject {
      let isOfWholeRun = item.rule.window == nil && item.rule.against == nil
      name = self.name(of: metric, item.rule.filter, card)
      // The table by region has the percentiles from before the fault, which can be much lower.
      if isOfWholeRun, item.verdict == .failed, outcomes[0].isDisturbed,
        metric.entry.kind == .distribution, statistic != .max
      {
        scope = ", whole run"
      }
      if isOfWholeRun, item.actual != nil, [.value, .max].contains(statistic),
        outcomes[0].isOngoing(metric, item.rule.filter)
      {
        texts.actual = Self.unfinishedText(of: metric, measured: texts.actual)
      }
    }
    let hidden = item.isLenientPass ? item.hiddenText(in: outcomes[0], isBrief: true) : nil
    return Row(
      label: outcomes[0].withoutProvider(item.rule.subjectText(naming: name)) + scope,
      actual: texts.actual,
      limit: texts.limit, value: item.actual,
      verdict: item.verdictText.short + (hidden.map { ", but \($0)" } ?? ""),
      style: item.style)
  }

  /// Returns the text for a `metric` that could still have grown when the run ended.
  private static func unfinishedText(of metric: Metric, measured: String) -> String {
    switch metric {
    // The metric counts an unfinished rollout as at least its deadline, which is no measurement.
    case .rolloutTime: "unfinished"
    // The metric measures the worst overload, but the one in progress may be a later one.
    case .overloadDuration: measured + " so far"
    default: measured + ", ongoing"
    }
  }

  /// Returns the name of the row of `card` that measures the same, or else that of `metric`.
  private func name(of metric: Metric, _ filter: Labels, _ card: Scorecard) -> String {
    if metric == .downtime { return "downtime, as the recovery time (RTO)" }
    if metric == .regionDowntime {
      return outcomes[0].hasRecoveryStep ? metric.rawValue : Metric.downtimeName
    }
    let downtime = [ScoreRow.callDowntime, .apiDowntime].first {
      card[$0]?.metric == metric || card[$0]?.metric == .kindDowntime && metric == .unserved
    }
    guard let downtime else { return metric.entry.title }
    // The row has the worst kind of request, but the metric counts only while all fail.
    let isPartial = card.showsHarm(downtime) && card[downtime]?.affectsAllRequests == false
    // It also counts the gaps between slow answers.
    let measured = outcomes[0].value(metric, .value, filter: filter).present.max() ?? 0
    let isLonger = measured > card[downtime]?.value ?? 0
    if metric == .unserved, isLonger { return "time without an answer" }
    if metric == .unserved, filter[.operation] == nil, isPartial, !outcomes[0].hasStrictLimits {
      return "downtime of all requests"
    }
    return String(downtime.title.prefix { $0 != "," })
  }

  /// For each expectation that is met only without `strictLimits`, what it leaves out.
  var lenientLines: [Line] {
    zip(outcomes.indices, judgements).flatMap { index, judgement in
      judgement.items.filter(\.isLenientPass).flatMap { item in
        frame.wrapped(
          "ok \(item.rule.subjectText)\(outcomes.titleSuffix(index)): met, but "
            + (item.hiddenText(in: outcomes[index]) ?? ""))
      }
    }
  }

  /// For each expectation that is not met, its value and where it is declared.
  var failureLines: [Line] {
    zip(outcomes.indices, judgements).flatMap { index, judgement in
      judgement.items.filter(\.isUnmet).flatMap { item in
        let texts = item.figureTexts(frame.options.timeUnit)
        let option = item.rule.answer == nil ? "--expect" : "--set"
        let source = item.rule.line > 0 ? "line \(item.rule.line)" : option
        let seed =
          outcomes[index].runs.count > 1 ? item.worstSeed.map { ": worst seed \($0)" } : nil
        let link = item.rule.answer == nil ? "is not" : "instead of"
        var result =
          item.verdict == .failed ? "\(texts.actual) \(link) \(texts.limit)" : item.reason
        if item.rule.answer != nil { result = outcomes[index].withoutProvider(result) }
        if outcomes[index].hasStrictLimits, let hidden = item.hiddenText(in: outcomes[index]),
          hidden != result
        {
          result =
            item.verdict == .failed
            ? "\(hidden), and the limit is \(texts.limit)" : "\(hidden); \(result)"
        }
        if item.verdict == .failed, case .metric(.rolloutTime, _) = item.rule.subject,
          outcomes[index].isOngoing(.rolloutTime, item.rule.filter)
        {
          result += "; an unfinished rollout counts as at least 600 s"
        }
        return frame.wrapped(
          "\(item.verdictText.short) \(item.rule.subjectText)\(outcomes.titleSuffix(index)): "
            + "\(result) (\(source)\(seed ?? ""))", item.style)
      }
    }
  }
}

extension Judgement.Item {
  /// The limit, the measured value, and the number of seeds that meet the limit, as text.
  typealias FigureTexts = (limit: String, actual: String, seeds: String)

  var isUnmet: Bool { verdict == .failed || verdict == .undecided }
  var style: Style { isUnmet && isError ? .bad : .plain }

  /// The verdict in one word for terminals and Markdown, and spelled out for HTML.
  var verdictText: (short: String, long: String) {
    switch verdict {
    case .met: ("ok", "met")
    case .failed: isError ? ("FAIL", "not met") : ("warn", "not met (warning)")
    case .undecided: (isError ? "OPEN" : "open", "undecided")
    case .notJudged: ("-", "not evaluated")
    }
  }

  /// Returns the figures of the expectation, with durations in `unit`.
  func figureTexts(_ unit: DisplayOptions.TimeUnit, isRounded: Bool = false) -> FigureTexts {
    let decided = metSeeds.count + failedSeeds.count + undecidedSeeds.count
    let seeds = verdict == .notJudged ? "-" : "\(metSeeds.count)/\(decided)"
    if let expected = rule.answer { return (expected.value, answer ?? "no answer", seeds) }
    guard case .metric(let metric, let statistic) = rule.subject else {
      return ("none", counted(actual ?? 0, "violation"), seeds)
    }
    let sign = rule.comparison.sign
    let missing = verdict == .failed && strict?.figure.isUnbounded == true ? "no answer" : "-"
    if rule.isRatio {
      func text(_ ratio: Int64) -> String { RatioText.text(Double(ratio) / 1_000_000) }
      let measured = verdict == .notJudged ? nil : actual.map(text)
      return ("\(sign) \(text(rule.limit))", measured ?? missing, seeds)
    }
    let quantity = statistic == .count ? Quantity.count : Quantity(metric.entry.unit)
    let scale = quantity.scale(for: [rule.limit], unit: unit)
    // "None" suits a downtime, but not a success rate.
    let isZeroSpelledOut = isRounded && !(quantity == .ratio && metric.entry.better == .higher)
    func roundedText(_ value: Int64) -> String {
      if value == 0, !isZeroSpelledOut { return scale.text(0) }
      if isRounded, unit == .auto { return quantity.plainText(value) }
      let fitsScale =
        value == 0 || Int128(value) * 10 >= Int128(scale.size) && value / scale.size < 10_000
      return fitsScale ? scale.text(value) : quantity.text(value, unit: unit)
    }
    let measured = actual.map { value in
      // Rounding must not make a value look as if it were on the other side of its limit.
      let looksLikeLimit = value != 0 && roundedText(value) == roundedText(rule.limit)
      return looksLikeLimit ? scale.text(value, apartFrom: rule.limit) : roundedText(value)
    }
    let isNone = isZeroSpelledOut && rule.limit == 0 && rule.comparison == .atMost
    let limit = isNone ? "none" : "\(sign) \(scale.preciseText(rule.limit))"
    return (limit, measured ?? missing, seeds)
  }
}

extension ExpectRule {
  /// What the rule is about: "client.write.latency p99, region=eu-west, 0 s to 60 s".
  var subjectText: String { subjectText(naming: nil) }

  /// With a `name` for the metric, the text is in words, and a label has only its value.
  fileprivate func subjectText(naming name: String?) -> String {
    let inWords = name != nil
    var parts =
      switch subject {
      case .invariant(let name): ["invariant \(name)"]
      case .answer(let expected): [expected.request]
      case .metric(let metric, let statistic):
        [
          (name ?? metric.rawValue)
            + (statistic == .value ? "" : " \(statistic.rawValue)")
        ]
      }
    parts +=
      !inWords
      ? filter.assignments
      : filter.pairs.map {
        [.region, .kind].contains($0.name) ? $0.value : "\($0.name.rawValue) \($0.value)"
      }
    if let window { parts.append(Self.text(of: window, inWords: inWords)) }
    if let versus { parts.append("versus \(versus)") }
    if let against { parts.append(secondOperandText(of: against, inWords: inWords)) }
    if hold != .everySeed { parts.append(hold.text) }
    return parts.joined(separator: ", ")
  }

  /// Returns how the second operand differs from the first: "divided by region=eu-west".
  private func secondOperandText(of other: Operand, inWords: Bool) -> String {
    var parts: [String] = []
    if subject != .metric(other.metric, other.statistic) {
      parts.append("\(other.metric.rawValue) \(other.statistic.rawValue)")
    }
    if other.filter != filter {
      parts += other.filter.pairs.isEmpty ? ["all"] : other.filter.assignments
    }
    if other.window != window {
      parts.append(other.window.map { Self.text(of: $0, inWords: inWords) } ?? "the whole run")
    }
    return (other.relation == .ratio ? "divided by " : "minus ") + parts.joined(separator: ", ")
  }

  private static func text(of window: Window, inWords: Bool) -> String {
    guard !inWords else { return PlainNumber.range(window.from, window.to) }
    return "\(Quantity.duration.text(window.from)) to \(Quantity.duration.text(window.to))"
  }
}

extension ExpectRule.Comparison {
  fileprivate var sign: String {
    switch self {
    case .below: "<"
    case .above: ">"
    case .atMost: "<="
    case .atLeast: ">="
    }
  }
}

extension Judgement {
  /// Returns the first ten invariant violations for a terminal, and the number of the others.
  func violationLines(_ frame: ReportFrame) -> [Line] {
    let lines = violations.prefix(10).flatMap { found in
      let time = NumberText.fixed(found.violation.time, per: 1_000_000_000, decimals: 3)
      let head = "  \(found.violation.invariant)   seed \(found.seed)   at \(time) s"
      return [Line([Span("FAIL", .bad), Span(head)])]
        + frame.wrapped(found.violation.text, indent: 6)
    }
    return lines + (violations.count > 10 ? [Line("      and \(violations.count - 10) more")] : [])
  }
}
