import FedsimDocuments
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Published results beside their simulated counterparts, and whether the two agree.
struct PublishedClaimTable {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: ReportFrame

  /// Returns the overall verdict and a block for each scenario.
  func lines() -> [Line] {
    let count = judgements.count(where: Self.reproducesClaim)
    let share = count == judgements.count ? "All \(count)" : "\(count) of \(judgements.count)"
    let verdict = Line("\(share) published figures are reproduced within their tolerance.")
    return joined([[verdict]] + zip(outcomes, judgements).map(claimLines))
  }

  /// Returns whether no invariant is violated and every expectation is met, including warnings.
  private static func reproducesClaim(_ judgement: Judgement) -> Bool {
    judgement.violations.isEmpty && !judgement.items.contains(where: \.isUnmet)
  }

  private func claimLines(_ outcome: Outcome, _ judgement: Judgement) -> [Line] {
    let (agrees, claim) = (Self.reproducesClaim(judgement), outcome.published)
    let head = Line([agrees ? Span("agrees   ") : Span("DIFFERS  ", .bad), Span(outcome.title)])
    let fields = [
      ("published", claim?.text), ("simulated", simulatedValuesText(judgement)),
      ("source", claim?.source), ("note", agrees ? nil : claim?.note),
    ]
    return fields.reduce([head]) { lines, field in
      let parts = (field.1 ?? "").wrapped(to: frame.width - 13).enumerated()
      return lines + parts.map { Line(($0 == 0 ? "  " + field.0 : "").paddedRight(to: 13) + $1) }
    }
  }

  /// Returns each value that an expectation is about, once, with the limits that it does not meet.
  private func simulatedValuesText(_ judgement: Judgement) -> String {
    let unit = frame.options.timeUnit
    return judgement.items.map { subjectText(of: $0.rule) }.distinct.map { name in
      let items = judgement.items.filter { subjectText(of: $0.rule) == name }
      return "\(name) \(items[0].figureTexts(unit).actual)"
        + items.filter(\.isUnmet).map { " (expected \($0.figureTexts(unit).limit))" }.joined()
    }.joined(separator: "; ")
  }

  /// Returns what `rule` is about in words: "mean write latency of lead".
  private func subjectText(of rule: ExpectRule) -> String {
    guard case .metric(let metric, let statistic) = rule.subject else { return "" }
    func labelValuesText(_ filter: Labels) -> String {
      filter.pairs.map(\.value).joined(separator: ", ")
    }
    var text = (statistic == .value ? "" : "\(statistic.rawValue) ") + metric.entry.title
    if !rule.filter.pairs.isEmpty { text += " of " + labelValuesText(rule.filter) }
    guard let against = rule.against else { return text }
    let other = against.filter == rule.filter ? "before" : labelValuesText(against.filter)
    return text + (against.relation == .ratio ? " relative to " : " minus ") + other
  }
}
