import Results
import Text

/// Published results beside their simulated counterparts, and whether the two agree.
struct PublishedClaimTable {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: Frame

  /// Returns the overall verdict and a block for each scenario.
  func lines() -> [Line] {
    let count = judgements.count(where: Self.agrees)
    let share = count == judgements.count ? "All \(count)" : "\(count) of \(judgements.count)"
    let verdict = Line("\(share) published figures are reproduced within their tolerance.")
    return joined([[verdict]] + zip(outcomes, judgements).map(block))
  }

  /// Returns whether no invariant is violated and every expectation is met, including warnings.
  private static func agrees(_ judgement: Judgement) -> Bool {
    judgement.violations.isEmpty && !judgement.items.contains(where: \.isUnmet)
  }

  private func block(_ outcome: Outcome, _ judgement: Judgement) -> [Line] {
    let (agrees, claim) = (Self.agrees(judgement), outcome.published)
    let head = Line([agrees ? Span("agrees   ") : Span("DIFFERS  ", .bad), Span(outcome.title)])
    let fields = [
      ("published", claim?.text), ("simulated", simulatedValues(judgement)),
      ("source", claim?.source), ("note", agrees ? nil : claim?.note),
    ]
    return fields.reduce([head]) { lines, field in
      let parts = (field.1 ?? "").wrapped(to: frame.width - 13).enumerated()
      return lines + parts.map { Line(($0 == 0 ? "  " + field.0 : "").paddedRight(to: 13) + $1) }
    }
  }

  /// Returns each value that an expectation is about, once, with the limits that it does not meet.
  private func simulatedValues(_ judgement: Judgement) -> String {
    let unit = frame.options.timeUnit
    return judgement.items.map { subject(of: $0.rule) }.distinct.map { name in
      let items = judgement.items.filter { subject(of: $0.rule) == name }
      return "\(name) \(items[0].figures(unit).actual)"
        + items.filter(\.isUnmet).map { " (expected \($0.figures(unit).limit))" }.joined()
    }.joined(separator: "; ")
  }

  /// Returns what `rule` is about in words: "mean write latency of lead".
  private func subject(of rule: ExpectRule) -> String {
    guard case .metric(let metric, let statistic) = rule.subject else { return "" }
    func values(_ filter: Labels) -> String { filter.pairs.map(\.value).joined(separator: ", ") }
    var text = (statistic == .value ? "" : "\(statistic.rawValue) ") + metric.entry.title
    if !rule.filter.pairs.isEmpty { text += " of " + values(rule.filter) }
    guard let against = rule.against else { return text }
    let other = against.filter == rule.filter ? "before" : values(against.filter)
    return text + (against.relation == .ratio ? " relative to " : " minus ") + other
  }
}
