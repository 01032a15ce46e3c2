import Results
import Text

/// What was published, what is simulated, and whether the two agree: one block a scenario.
struct ClaimTable {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: Frame

  func lines() -> [Line] {
    let blocks = zip(outcomes, judgements).map(block)
    return [Line(verdict), .blank] + joined(blocks)
  }

  private var verdict: String {
    let count = judgements.count(where: Self.agrees)
    let all = count == judgements.count
    return all
      ? "All \(count) published figures are reproduced within their tolerance."
      : "\(count) of \(judgements.count) published figures are reproduced within their tolerance."
  }

  /// Whether every expectation is met, also one that only warns.
  private static func agrees(_ judgement: Judgement) -> Bool {
    judgement.violations.isEmpty
      && judgement.items.allSatisfy { $0.verdict == .met || $0.verdict == .notJudged }
  }

  private func block(_ outcome: Outcome, _ judgement: Judgement) -> [Line] {
    let agrees = Self.agrees(judgement)
    var head = Line(agrees ? "agrees   " : "DIFFERS  ", agrees ? .plain : .bad)
    head.append(outcome.title)
    var lines = [head]
    func add(_ word: String, _ text: String) {
      guard !text.isEmpty else { return }
      for (i, part) in text.wrapped(to: frame.width - 13).enumerated() {
        lines.append(Line((i == 0 ? "  " + word : "").paddedRight(to: 13) + part))
      }
    }
    add("published", outcome.published?.text ?? "")
    add("simulated", simulated(outcome, judgement))
    add("source", outcome.published?.source ?? "")
    add("note", agrees ? "" : outcome.published?.note ?? "")
    return lines
  }

  /// Each number that an expectation is about, once, with its limits where it is beyond them.
  private func simulated(_ outcome: Outcome, _ judgement: Judgement) -> String {
    let table = ExpectTable(outcome: outcome, judgement: judgement, frame: frame)
    var subjects: [String] = []
    var texts: [String: String] = [:]
    for item in judgement.items {
      let (subject, cells) = (words(item.rule), table.cells(item))
      if texts[subject] == nil {
        subjects.append(subject)
        texts[subject] = cells[1]
      }
      if item.verdict == .failed || item.verdict == .undecided {
        texts[subject, default: ""] += " (expected \(cells[0]))"
      }
    }
    return subjects.map { "\($0) \(texts[$0] ?? "")" }.joined(separator: "; ")
  }

  /// "mean write latency of lead", without the names of labels.
  private func words(_ rule: ExpectRule) -> String {
    guard case .metric(let metric, let statistic) = rule.subject else { return "" }
    func number(_ metric: Metric, _ statistic: Statistic, _ filter: Labels) -> String {
      let name = (statistic == .value ? "" : "\(statistic.rawValue) ") + metric.entry.title
      return filter.pairs.isEmpty
        ? name : name + " of " + filter.pairs.map(\.value).joined(separator: ", ")
    }
    let text = number(metric, statistic, rule.filter)
    guard let against = rule.against else { return text }
    let other =
      against.filter == rule.filter
      ? "before" : against.filter.pairs.map(\.value).joined(separator: ", ")
    return text + (against.relation == .ratio ? " relative to " : " minus ") + other
  }
}
