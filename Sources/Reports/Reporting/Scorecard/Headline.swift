import FedsimResults
import FedsimScorecards
import FedsimText

/// The sentences that state the result: findings, each about one row of the scorecard and its
/// cause, and then their context.
struct Headline {
  /// A sentence that gets a line of its own.
  struct Finding {
    /// The sentence, and the same with the setting and the part of the figure that its cause has.
    let brief: String
    let detailed: String
    /// The indexes of the designs for which it gives the cause.
    var explained: [Int] = []
    /// The row that it is about; nil if it is about none.
    let row: ScoreRow?

    init(_ row: ScoreRow?, _ clause: String, _ ending: (_ isDetailed: Bool) -> String = { _ in "" })
    {
      self.row = row
      brief = clause.capitalizedFirst + ending(false) + "."
      detailed = clause.capitalizedFirst + ending(true) + "."
    }
  }

  let table: ScorecardTable
  let causes: [MeasuredCauses]
  /// The findings, the most important first. There is at least one.
  private(set) var findings: [Finding] = []
  /// The sentences on the faults, on what was not harmed and on normal operation.
  private(set) var context: [String] = []

  var outcomes: [Outcome] { causes.map(\.outcome) }

  /// Creates the sentences about `limit` rows, and about every harm that has not ended.
  init(_ table: ScorecardTable, _ causes: [MeasuredCauses], limit: Int = 5) {
    precondition(limit >= 2, "a headline has room for at least two rows")
    self.table = table
    self.causes = causes
    var clauses: [String]
    (findings, clauses) = causes.count > 1 ? comparison(limit: limit) : single(limit: limit)
    if findings.isEmpty {
      findings = [
        Finding(
          nil, clauses.isEmpty ? "no request ended in the measured time" : clauses.removeFirst())
      ]
    }
    context = clauses.map { $0.capitalizedFirst + "." }
  }

  private func single(limit: Int) -> ([Finding], [String]) {
    let (card, causes) = (table.cards[0], causes[0])
    let statement = Statement(causes: causes, provider: table.provider)
    let harms = table.harms.filter { !statement.isPartOfAnother($0) }
    let latency = [table.leadingLatency].compactMap(\.self).filter { !harms.contains($0) }
    // A second figure of the same failure comes after the first figures of other failures.
    let repeated = harms.filter { $0.declaration.main.map(harms.contains) == true }
    let chosen = (harms.filter { !repeated.contains($0) } + repeated).prefix(max(1, limit - 1))
    var findings: [Finding] = []
    var previous: Reason?
    for row in harms where chosen.contains(row) || card.isUnended(row) || row == .dataLoss {
      for claim in statement.claims(about: row).prefix(limit) {
        let (reason, link) = (claim.reason, claim.link)
        var finding = Finding(row, claim.clause) { isDetailed in
          (isDetailed ? reason?.detailed(after: previous) : reason?.brief).map { link + $0 } ?? ""
        }
        finding.explained = reason == nil ? [] : [0]
        findings.append(finding)
        previous = reason
      }
    }
    let others = [ScoreRow.callMedian, .rollout, .lagMedian, .staleReads, .readMedian, .cost].filter
    {
      card[$0]?.value ?? 0 > 0 && !harms.contains($0) && !latency.contains($0)
    }
    let normal = beforeTheFault(
      (latency + others.prefix(max(0, min(2, limit - 1) - harms.count))).map(statement.clause))
    if findings.isEmpty, let overload = causes.overloads.first {
      findings = [Finding(nil, String(overload.dropLast()))]
    }
    guard findings.isEmpty else { return (findings, faults + clients + unharmed + normal) }
    let isDisturbed = outcomes[0].isDisturbed
    return ([], isDisturbed ? unharmed + faults + normal : normal + faults + unharmed)
  }

  /// Returns `clauses` on normal operation, the first of which says when that was.
  func beforeTheFault(_ clauses: [String]) -> [String] {
    guard let first = clauses.first, outcomes.contains(where: \.isDisturbed) else { return clauses }
    let words = PeriodWords(outcomes.first { !$0.faults.isEmpty } ?? outcomes[0])
    return ["\(words.before), \(first)"] + clauses.dropFirst()
  }

  /// A clause on how the users connect, on which their downtime depends; empty if they have none.
  var clients: [String] {
    guard table.harms.contains(where: { $0 == .callDowntime || $0 == .callsFailed }),
      let kind = outcomes.common({ $0.settings[.connection] }) ?? nil
    else { return [] }
    let habits = [
      "new": "open a new connection for each call", "pool": "keep a pool of HTTP/1.1 connections",
      "http2": "keep HTTP/2 connections without pings",
      "http2Pings": "keep HTTP/2 connections with pings",
    ]
    let isProxied = outcomes.allSatisfy { $0.settings[.connectionsEndAt] != nil }
    return habits[kind].map { ["users \($0)\(isProxied ? ", which end at the proxy" : "")"] } ?? []
  }

  /// A clause that says that no request failed; empty if any did, or if none was made.
  var unharmed: [String] {
    let rows: [ScoreRow] = [.callsFailed, .requestsFailed, .callDowntime, .apiDowntime]
    let figures = rows.map { row in table.cards.compactMap { $0[row]?.value } }
    guard figures[0].allSatisfy({ $0 == 0 }) else { return [] }
    let scope = table.cards.count > 1 ? " in any of the designs" : ""
    if figures[0].count == table.cards.count { return ["none of the users' calls fails\(scope)"] }
    let target = table.cards.allSatisfy(\.lostClusters.isEmpty) ? "" : " to a remaining cluster"
    return figures[1].count == table.cards.count && figures.joined().allSatisfy { $0 == 0 }
      ? ["no request\(target) fails\(scope)"] : []
  }

  /// A clause on the faults that all designs share, or one for each design.
  var faults: [String] {
    let events = outcomes.map { DisruptionDescription(outcome: $0) }
    let clauses = events.map(\.clause)
    if let shared = clauses.common(\.self) {
      return [shared.map { "in this run, \($0)" } ?? events[0].endedEarlyClause].compactMap(\.self)
    }
    return clauses.groupedByText.map { "in \($1.listed), \($0)" }
  }
}
