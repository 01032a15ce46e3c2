import FedsimResults
import FedsimScorecards
import FedsimText

// The verdict of a comparison: what differs, which design wins by how much, and what is equal.
extension Headline {
  func comparison(limit: Int) -> ([Finding], [String]) {
    let (differences, harms) = (table.differences, table.harms)
    let weighty = table.weightyDifferences
    let chosen = (weighty + differences.filter { !$0.has(.minor) && table.gap(in: $0) > 0 })
      .distinct.prefix(
        max(1, limit - 1))
    let unended = harms.filter { row in table.cards.contains { $0.isUnended(row) } }
    // The usual latency, stale reads and the cost are the price of a design, so they keep a place.
    var rows = differences.filter {
      chosen.contains($0) || unended.contains($0) || $0 == table.leadingLatency
        || $0 == .staleReads || $0 == .cost && !table.isCostOfTraffic
    }
    let others = harms.filter {
      !differences.contains($0) && $0.declaration.main.map(harms.contains) != true
        && (table.lowest(in: $0).isEmpty || unended.contains($0))
    }
    let equal = others.filter { !unended.contains($0) && isEqual($0) }
    // A harm that only some designs measure can be neither ranked nor called equal.
    rows +=
      others.filter { unended.contains($0) }
      + others.filter { !unended.contains($0) && !equal.contains($0) }.prefix(limit > 3 ? 1 : 0)
    if rows.isEmpty { rows = Array((others + [table.leadingLatency].compactMap(\.self)).prefix(1)) }
    // Only the first finding may put normal operation before a harm that has not ended.
    let isLate = { (row: ScoreRow) in row.isNormal && !unended.contains(row) && !unended.isEmpty }
    rows =
      rows.prefix(1) + rows.dropFirst().filter { !isLate($0) } + rows.dropFirst().filter(isLate)
    let findings = rows.indices.map {
      finding(about: rows[$0], after: rows[..<$0].last, causes: limit - 2)
    }
    return (
      findings,
      ranking(weighty) + equality(of: equal.filter { !rows.contains($0) }) + faults
        + (limit > 3 ? clients : []) + unharmed
    )
  }

  /// Returns whether all designs have a figure in `row`, and none is clearly higher than another.
  private func isEqual(_ row: ScoreRow) -> Bool {
    let values = table.cards.compactMap { $0[row]?.bound }
    guard values.count == table.cards.count, let range = values.range else { return false }
    return !row.isClearlyWorse(range.upperBound, than: range.lowerBound)
  }

  /// Returns the design that does worst in `row`, and the cause of its harm there.
  private func worst(in row: ScoreRow) -> (design: Int, reason: Reason?) {
    let figures = table.cards.map { $0[row] }
    let design = figures.firstIndex(of: figures.reduce(nil, ScoreFigure.worse)) ?? 0
    return (design, table.cards[design].showsHarm(row) ? causes[design].reason(for: row) : nil)
  }

  /// `limit` is the number of further designs whose cause it may give.
  private func finding(about row: ScoreRow, after earlier: ScoreRow?, causes limit: Int) -> Finding
  {
    let ((design, reason), previous) = (worst(in: row), earlier.flatMap { worst(in: $0).reason })
    // A cause that is given for all designs must not quote a value that only one of them has.
    let settings = causes.map { $0.reason(for: row)?.cause?.textWithSetting(in: $0.outcome) }
    let isShared =
      table.lowest(in: row).isEmpty && settings.distinct.count == 1
      && causes.allSatisfy { $0.reason(for: row)?.brief == reason?.brief }
    let values =
      row.isNormal && ![.traffic, .cost].contains(row)
      ? beforeTheFault([values(in: row)])[0] : values(in: row)
    // A harm that has not ended gets its cause in every design that has another.
    var known = [reason?.cause]
    let others = causes.indices.compactMap { index -> (design: Int, reason: Reason)? in
      guard table.cards[index].isUnended(row), let own = causes[index].reason(for: row),
        !known.contains(own.cause)
      else { return nil }
      known.append(own.cause)
      return (index, own)
    }.prefix(limit)
    let isTie = earlier == nil && table.differences.isEmpty && isRanked
    let opening = isTie ? "no design is clearly better: " : winner(in: row, isNamed: earlier == nil)
    var finding = Finding(row, opening + values) { isDetailed in
      let words = isDetailed ? reason?.detailed(after: previous) : reason?.brief
      let first = words.map { isShared ? ", \($0)" : "; in \(letter(design)), that is \($0)" } ?? ""
      return first + others.map { "; in \(letter($0)), it is \($1.brief)" }.joined()
    }
    finding.explained =
      (reason == nil ? [] : isShared ? Array(causes.indices) : [design]) + others.map(\.design)
    return finding
  }

  /// Returns the opening that names the best designs in `row` and their lead over the worst; empty
  /// if none is best. `isNamed` adds the name of a single winner to its letter.
  private func winner(in row: ScoreRow, isNamed: Bool) -> String {
    let (best, bounds) = (table.best(in: row), table.cards.map { $0[row]?.bound ?? .max })
    guard let low = best.map({ bounds[$0] }).max(), let high = bounds.max() else { return "" }
    let worst = bounds.indices.filter {
      !best.contains($0)
        && !row.isClearlyWorse(
          high == .max ? nil : high, than: bounds[$0] == .max ? nil : bounds[$0])
    }
    let name = isNamed && best.count == 1 ? " (\(outcomes[best[0]].name))" : ""
    let thousandths = Int64(min(1e15, Double(high) / Double(max(1, low)) * 1_000))
    let factor = PlainNumber.number(thousandths, per: 1_000)
    let ratio = low > 0 && high < .max && factor != "1" ? "\(factor) times " : ""
    let lead = row == .cost ? "cheaper" : "\(ratio)better"
    return "\(best.map(letter).listed)\(name) \(best.count > 1 ? "are" : "is") \(lead) than "
      + "\(worst.map(letter).listed): "
  }

  /// Returns the clause that gives the figure of each design in `row`.
  private func values(in row: ScoreRow) -> String {
    let figures = table.cards.map { $0[row] }
    let texts = zip(figures, row.texts(ofFigures: figures, as: .sentence)).map {
      $0 == nil ? nil : $1 as String?
    }
    let groups = texts.groupedByText
    let absent = figures.indices.filter { figures[$0] == nil }.map(letter)
    let list =
      groups.count == 1 && absent.isEmpty
      ? "\(groups[0].text) in \(allDesigns)"
      : groups.map { "\($0) in \($1.listed)" }.joined(
        separator: groups.count == 2 && texts.count == 2 ? " and " : ", ")
    let hasRegions = figures.contains { $0?.region != nil && $0?.isEverywhere == false }
    let hasServices = outcomes.contains { $0.labelValues(.service, of: .capacityLost).count > 1 }
    let scope =
      hasRegions
      ? " in the worst region"
      : hasServices && figures.contains { $0?.filter[.service] != nil }
        ? " in the worst service" : ""
    return "the \(row.subject)\(scope) is \(list)"
      + (absent.isEmpty ? "" : ", and it is not simulated in \(absent.listed)")
  }

  /// Whether all designs had the same load and the same faults.
  private var isRanked: Bool { table.isComparable.normal && table.isComparable.failures }

  private var allDesigns: String { table.cards.count == 2 ? "both designs" : "all designs" }

  /// Returns one clause on the first two of the harms that are equal; empty if there are none.
  private func equality(of rows: [ScoreRow]) -> [String] {
    let items = rows.prefix(2).map { row in
      "\(row.subject) (\(row.text(of: table.cards.compactMap { $0[row]?.value }.max())))"
    }
    return items.isEmpty ? [] : ["\(allDesigns) have about the same \(items.listed)"]
  }

  /// Returns the words that say how much more `winners` cost than the cheapest design, if they do.
  private func surcharge(of winners: [Int]) -> String {
    let cheapest = table.best(in: .cost)
    guard !table.isCostOfTraffic, Set(cheapest).isDisjoint(with: winners),
      let low = cheapest.compactMap({ table.cards[$0][.cost]?.value }).min(),
      let own = winners.compactMap({ table.cards[$0][.cost]?.value }).min()
    else { return "" }
    return ", for \(ScoreRow.cost.text(of: own - low)) more a month"
  }

  /// Returns the clause that says which design is best in the `weighty` ones of the rows that
  /// differ.
  private func ranking(_ weighty: [ScoreRow]) -> [String] {
    guard isRanked else {
      let difference = table.isComparable.normal ? "faults" : "loads"
      return ["the designs have different \(difference), so none is ranked above the others"]
    }
    let decided = weighty.map { (row: $0, best: table.best(in: $0)) }.filter { !$0.best.isEmpty }
    guard let first = decided.first else { return [] }
    let word = table.cards.count > 2 ? "best" : "better"
    func subject(_ best: [Int]) -> String {
      best.map(letter).listed + (best.count > 1 ? " do" : " does")
    }
    let overall = first.best.filter { index in decided.allSatisfy { $0.best.contains(index) } }
    guard overall.isEmpty else {
      return ["overall, \(subject(overall)) \(word)" + surcharge(of: overall)]
    }
    // The designs that win the first row are told apart by the next row in which they differ.
    var (named, leaders) = ([first], first.best)
    for next in decided where named.count < 3 && !named.contains(where: { $0.best == next.best }) {
      let remaining = leaders.filter(next.best.contains)
      if remaining.isEmpty {
        named.append(next)
      } else if named.count == 1, remaining != leaders {
        named = [(next.row, remaining)]
        leaders = remaining
      }
    }
    let others = named.dropFirst().map { "\($0.best.map(letter).listed) on the \($0.row.subject)" }
    return [
      "the choice is a trade-off: \(subject(named[0].best)) \(word) on the "
        + "\(named[0].row.subject), "
        + (others.dropLast() + others.suffix(1).map { "and \($0)" }).joined(separator: ", ")
    ]
  }
}
