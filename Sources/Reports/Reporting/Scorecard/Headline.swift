import FedsimResults
import FedsimScorecards
import FedsimText

/// The sentences that state the result. Each has the figures of one row of the scorecard, and the
/// first is about the worst harm and its cause.
struct Headline {
  let table: ScorecardTable
  let causes: [MeasuredCauses]

  private var outcomes: [Outcome] { causes.map(\.outcome) }
  /// The scenario whose faults or steps give the periods of a run their names.
  private var disturbed: Outcome { outcomes.first { !$0.faults.isEmpty } ?? outcomes[0] }

  /// The rows that the sentences are about, the most important first.
  private func rows(limit: Int) -> [ScoreRow] {
    let (cards, harms) = (table.cards, table.harms)
    // A second figure of the same failure comes after the first figures of other failures.
    let repeated = harms.filter { $0.declaration.main.map(harms.contains) == true }
    var rows = harms.filter { !repeated.contains($0) }
    if cards.count > 1, differs(in: .regionsDown), !rows.isEmpty {
      rows.insert(.regionsDown, at: 1)
    }
    rows =
      rows.prefix(1) + rows.filter { $0.baseline == nil } + repeated.filter { $0.baseline == nil }
      + rows.filter { $0.baseline != nil }
    let others = [
      ScoreRow.callMedian, .rollout, .lagMedian, .staleReads, .readMedian, .cost, .traffic,
    ].filter { row in
      cards.count > 1 ? differs(in: row) : row != .traffic && cards[0][row]?.value ?? 0 > 0
    }
    rows = rows.distinct
    let latency = [table.leadingLatency].compactMap(\.self)
    // The latency of normal operation is the price of a design, so it keeps the last place.
    let all =
      rows.prefix(max(1, limit - latency.count)) + latency + others.prefix(max(0, 2 - rows.count))
    return Array(Array(all).distinct.prefix(limit))
  }

  private func differs(in row: ScoreRow) -> Bool {
    let values = table.cards.map { $0[row]?.value ?? 0 }
    return row.isClearlyWorse(values.max(), than: values.min())
  }

  /// Returns the sentences about at most `limit` rows: the worst harm, the faults, their other
  /// effects, normal operation and, in a comparison, which design does better.
  func sentences(limit: Int = 5) -> [String] {
    func sentence(_ row: ScoreRow) -> String {
      table.cards.count > 1 ? comparison(of: row) : statement(of: row)
    }
    let worst = table.harms.first
    let rows = rows(limit: limit).filter { $0 != worst }
    var normal = rows.filter(\.isNormal).map(sentence)
    if !normal.isEmpty, outcomes.contains(where: \.isDisturbed) {
      normal[0] = "\(PeriodWords(disturbed).before), \(normal[0])"
    }
    let effects = rows.filter { !$0.isNormal && $0 != .dataLoss }.map(sentence)
    let data = table.harms.dropFirst().filter { $0 == .dataLoss }.map(sentence)
    let unharmed = [unharmed].compactMap(\.self)
    // A row for which there is no room must not disappear from the verdict.
    let verdict = [ranking(self.rows(limit: .max))].compactMap(\.self)
    let all: [[String]] =
      if let worst {
        [
          [sentence(worst) + reason(for: worst)], data, faults, clients, unharmed, effects, normal,
          verdict,
        ]
      } else if outcomes.contains(where: \.isDisturbed) {
        [unharmed, faults, effects, normal, verdict]
      } else {
        [normal, faults, unharmed, effects, verdict]
      }
    let clauses = all.joined()
    return clauses.isEmpty
      ? ["No request ended in the measured time."] : clauses.map { $0.capitalizedFirst + "." }
  }

  /// Returns the words that name the cause of `row` in the design that it harms most; empty if the
  /// cause was not measured.
  private func reason(for row: ScoreRow) -> String {
    let figures = table.cards.map { $0[row] }
    let worst = figures.reduce(nil, ScoreFigure.worse)
    guard let index = figures.firstIndex(of: worst), let reason = causes[index].reason(for: row)
    else { return "" }
    guard figures.count > 1 else { return ", \(reason)" }
    let isShared =
      table.best(in: row).isEmpty && causes.allSatisfy { $0.reason(for: row) == reason }
    return isShared ? ", \(reason)" : "; in \(letter(index)), that is \(reason)"
  }

  /// A clause on how the users connect, on which their downtime depends; empty if they have none.
  private var clients: [String] {
    guard table.harms.contains(where: { $0 == .callDowntime || $0 == .callsFailed }),
      let kind = outcomes.common({ $0.settings["load.connection"] }) ?? nil
    else { return [] }
    let habits = [
      "new": "open a new connection for each call", "pool": "keep a pool of HTTP/1.1 connections",
      "http2": "keep HTTP/2 connections without pings",
      "http2Pings": "keep HTTP/2 connections with pings",
    ]
    let isProxied = outcomes.allSatisfy { $0.settings["load.connection.endsAt"] != nil }
    return habits[kind].map { ["users \($0)\(isProxied ? ", which end at the proxy" : "")"] } ?? []
  }

  /// A clause that says that no request failed; nil if any did, or if none was made.
  private var unharmed: String? {
    let rows: [ScoreRow] = [.callsFailed, .requestsFailed, .callDowntime, .apiDowntime]
    let figures = rows.map { row in table.cards.compactMap { $0[row]?.value } }
    guard figures[0].allSatisfy({ $0 == 0 }) else { return nil }
    let scope = table.cards.count > 1 ? " in any of the designs" : ""
    if figures[0].count == table.cards.count { return "none of the users' calls fails\(scope)" }
    return figures[1].count == table.cards.count && figures.joined().allSatisfy { $0 == 0 }
      ? "no request fails\(scope)" : nil
  }

  /// A clause on the faults that all designs share, or one for each design.
  private var faults: [String] {
    let events = outcomes.map { DisruptionDescription(outcome: $0) }
    let clauses = events.map(\.clause)
    if let shared = clauses.common(\.self) {
      return [shared.map { "in this run, \($0)" } ?? events[0].endedEarlyClause].compactMap(\.self)
    }
    return clauses.groupedByText.map { "in \($1.listed), \($0)" }
  }

  /// Returns the clause about one row of a single design.
  private func statement(of row: ScoreRow) -> String {
    guard let figure = table.cards[0][row] else { preconditionFailure("\(row) has no figure") }
    guard figure.value != nil else {
      return row == .dataLoss
        ? "the data loss is unknown, because no replica has replaced the lost primary"
        : "a rollout does not finish"
    }
    let phrasing = Phrasing(
      figure, value: row.text(of: figure.value),
      region: figure.region.map { String($0.trimmingPrefix(table.provider)) }, in: outcomes[0])
    let ending =
      row == .dataLoss
      ? ", and two primaries remain at the end of the run"
      : ", with no recovery by the end of the run"
    return row.declaration.clause(phrasing) + (figure.isUnrecovered ? ending : "")
  }

  /// Returns the clause that compares the designs in one row.
  private func comparison(of row: ScoreRow) -> String {
    let figures = table.cards.map { $0[row] }
    let texts = zip(figures, row.texts(ofFigures: figures, as: .sentence)).map {
      $0 == nil ? nil : $1 as String?
    }
    let groups = texts.groupedByText
    let absent = figures.indices.filter { figures[$0] == nil }.map(letter)
    let list =
      groups.count == 1 && absent.isEmpty
      ? "\(groups[0].text) in \(texts.count == 2 ? "both designs" : "all designs")"
      : groups.map { "\($0) in \($1.listed)" }.joined(
        separator: groups.count == 2 && texts.count == 2 ? " and " : ", ")
    let hasRegions = figures.contains { $0?.region != nil && $0?.isEverywhere == false }
    return "the \(row.subject)\(hasRegions ? " in the worst region" : "") is \(list)"
      + (absent.isEmpty ? "" : ", and it is not simulated in \(absent.listed)")
  }

  /// Returns the clause that says which design is best in `rows`; nil if none is.
  private func ranking(_ rows: [ScoreRow]) -> String? {
    let decided = rows.map { ($0, table.best(in: $0)) }.filter { !$1.isEmpty }
    guard table.cards.count > 1, !decided.isEmpty else { return nil }
    let word = table.cards.count > 2 ? "best" : "better"
    func subject(_ best: [Int]) -> String {
      best.map(letter).listed + (best.count > 1 ? " do" : " does")
    }
    let overall = table.cards.indices.filter { index in decided.allSatisfy { $1.contains(index) } }
    guard overall.isEmpty else { return "\(subject(overall)) \(word) on these figures" }
    let other =
      decided.first { Set($1).isDisjoint(with: decided[0].1) } ?? decided[decided.count - 1]
    return
      "the choice is a trade-off: \(subject(decided[0].1)) \(word) on the "
      + "\(decided[0].0.subject), and "
      + "\(other.1.map(letter).listed) on the \(other.0.subject)"
  }
}
