import FedsimResults
import FedsimScorecards
import FedsimText

// The verdict of a comparison: which design does better, why, and at what price.
extension Headline {
  private var names: [String] { table.names.map(\.text) }

  /// Returns the findings, the most important first.
  var comparison: [VerdictLine] {
    // A few requests of steps cannot rank designs, and without a load nothing else can.
    if !objects.runs.isEmpty, table.latencies.isEmpty {
      return table.harms.prefix(1).map { finding($0, worst(in: $0)) }
    }
    let isRanked = table.isComparable.normal && table.isComparable.failures
    var winners = Array(table.cards.indices)
    var (wins, prices): ([(row: ScoreRow, loser: Int)], [ScoreRow]) = ([], [])
    // The designs that win the first row are told apart by the next row in which they differ.
    // Money is the price of a design, and decides only if nothing else does.
    let weighty = table.weightyDifferences
    for row in weighty.filter({ $0 != .cost }) + weighty.filter({ $0 == .cost })
    where isRanked && !table.best(in: row).isEmpty {
      let remaining = winners.filter(table.best(in: row).contains)
      if remaining.isEmpty {
        prices.append(row)
      } else if remaining != winners {
        wins.append((row, worst(in: row, among: winners)))
        winners = remaining
      }
    }
    guard let row = wins.first?.row ?? (table.differences + table.harms + table.latencies).first
    else { return [] }
    let price = wins.isEmpty ? [] : price(of: winners[0], over: wins[0].loser, in: prices)
    let opening =
      !isRanked
      ? "the designs have different \(table.isComparable.normal ? "faults" : "loads"), so none is "
        + "ranked: "
      : wins.isEmpty
        ? "no design is clearly better: "
        : "\(winners.map { names[$0] }.listed) \(winners.count > 1 ? "do" : "does") "
          + (names.count > 2 ? "best" : "better")
          + "\(prices.isEmpty ? "" : " on the \(row.subject)"): "
    let latency = table.latencies.first(where: table.differences.contains)
    var found = [finding(row, worst(in: row), opening)]
    found += wins.dropFirst().map { finding($0, $1) }
    if let latency, !prices.contains(latency) {
      found.append(finding(latency, worst(in: latency), need: .wanted))
    }
    found += price
    for row in table.harms {
      found += names.indices.filter { table.cards[$0].isUnended(row) }.map { finding(row, $0) }
    }
    found += (table.harms.prefix(1) + weighty.prefix(3)).map {
      finding($0, worst(in: $0))
    }
    return found.reduce(into: []) { kept, next in
      let known = kept.filter { $0.row == next.row }.flatMap(\.designs)
      if !known.contains(next.designs[0]) { kept.append(next) }
    }
  }

  private func worst(in row: ScoreRow, among designs: [Int]? = nil) -> Int {
    let designs = designs ?? Array(table.cards.indices)
    let figures = designs.map { table.cards[$0][row] }
    return designs[figures.firstIndex(of: figures.reduce(nil, ScoreFigure.worse)) ?? 0]
  }

  /// Returns the findings on what `winner` gives up: the `rows`, fresh data and money.
  private func price(of winner: Int, over loser: Int, in rows: [ScoreRow]) -> [VerdictLine] {
    let (card, cheapest) = (table.cards[winner], table.best(in: .cost))
    let lags = card[.lagMedian] != nil && table.cards[loser][.lagMedian] == nil
    let isDearer = !table.isCostOfTraffic && !cheapest.isEmpty && !cheapest.contains(winner)
    let all =
      rows.filter { !lags || $0 != .staleReads } + (lags ? [.lagMedian] : [])
      + (isDearer ? [.cost] : [])
    return all.distinct.enumerated().map { index, row in
      finding(
        row, winner, index == 0 ? "the price is that " : "a further price is that ",
        need: index == 0 ? .wanted : .optional)
    }
  }

  /// Returns the sentence on the figure of `design` in `row`, which also names the designs that
  /// have the same harm for the same reason.
  private func finding(
    _ row: ScoreRow, _ design: Int, _ opening: String = "",
    need: VerdictLine.Need = .onlyWithNewCause
  ) -> VerdictLine {
    let card = table.cards[design]
    let statement = Statement(causes: causes[design], provider: table.provider)
    let claim = relativeClaim(row, design) ?? statement.claims(about: row)[0]
    func cause(in design: Int) -> String? {
      causes[design].reason(for: row)?.cause?.textWithSetting(in: outcomes[design])
    }
    let alike = names.indices.filter {
      $0 != design && table.cards[$0].showsHarm(row)
        && table.cards[$0][row]?.isEverywhere == card[row]?.isEverywhere
        && (card[row]?.isEverywhere == true || table.cards[$0][row]?.region == card[row]?.region)
        && table.lowest(in: row).contains($0) == table.lowest(in: row).contains(design)
        && !row.isClearlyWorse(card[row]?.bound, than: table.cards[$0][row]?.bound)
        && cause(in: $0) == cause(in: design)
    }
    let others = alike.isEmpty ? "" : ", much as in \(alike.map { names[$0] }.listed)"
    var found = VerdictLine(row, claim, opening: "\(opening)in \(names[design])\(others), ")
    (found.designs, found.need) = ([design] + alike, need)
    found.isUnended = card.isUnended(row)
    return found
  }

  /// Returns the claim about a latency, the lag or the cost as it compares with the other designs.
  private func relativeClaim(_ row: ScoreRow, _ design: Int) -> Statement.Claim? {
    let card = table.cards[design]
    guard let own = card[row]?.value else { return nil }
    if row == .lagMedian, !card.showsHarm(row) {
      let peak = card.showsHarm(.lagLongest) ? card[.lagLongest]?.bound : nil
      let ending = peak.map { ", and at worst \(row.text(of: $0))" } ?? ""
      return .init(
        clause: "synchronizing a change takes \(row.text(of: own))\(ending)", reason: nil)
    }
    guard let least = table.best(in: row).compactMap({ table.cards[$0][row]?.value }).min(),
      0 < least, least < own
    else { return nil }
    if row == .cost, !table.isCostOfTraffic {
      return .init(clause: "a month costs \(row.text(of: own - least)) more", reason: nil)
    }
    guard table.latencies.contains(row) else { return nil }
    let factor = PlainNumber.number(partsPerMillion(own, of: least), per: 1_000_000)
    let path = row == .writeMedian ? AverageWrite(outcomes[design], card) : nil
    return .init(
      clause: "the median \(row.title.prefix { $0 != "," }) takes \(factor) times as long",
      reason: path.map {
        Reason($0.isStretched ? "because Raft's messages cross regions" : "because of \($0.trips)")
      } ?? causes[design].reason(for: row))
  }
}
