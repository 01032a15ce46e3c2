import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// What is true of a comparison beyond its ranking: how sure the lead is, and what it costs.
package struct ComparisonFindings {
  package let table: ScorecardTable
  package let causes: [MeasuredCauses]
  package let ranking: Ranking

  package init(table: ScorecardTable, causes: [MeasuredCauses], ranking: Ranking) {
    self.table = table
    self.causes = causes
    self.ranking = ranking
  }

  private var outcomes: [Outcome] { causes.map(\.outcome) }

  /// Whether the winner would have no lead without the waits for TCP after a cut. Those waits
  /// double with each retransmission, so they jump with the cut's length.
  package var isLeadDueToBackoff: Bool {
    guard let lead = ranking.leads.first, !lead.row.isNormal else { return false }
    let row = lead.row.isLag ? lead.row : lead.row.declaration.main ?? lead.row
    let waits = [lead.loser, ranking.winners[0]].compactMap { causes[$0].waits(of: row) }
    guard waits.count == 2, row.isClearlyWorse(waits[0].total, than: waits[1].total) else {
      return false
    }
    let others = waits.map { $0.total &- $0.timeInBackoff }
    return !row.isClearlyWorse(others[0], than: others[1])
  }

  /// The seeds of the first lead's loser against the winner's, unless the winner leads in most.
  package var seedsOfNarrowLead: PairedSeeds? {
    guard let lead = ranking.leads.first, let own = table.cards[lead.loser][lead.row],
      let best = table.cards[ranking.winners[0]][lead.row], own.bound != nil
    else { return nil }
    let seeds = lead.row.pairedSeeds(of: own, against: best)
    let isWorstSeedTied = !lead.row.isClearlyWorse(own.bound, than: best.bound)
    guard seeds.worseCount > 0, seeds.worseCount * 4 <= seeds.count * 3 || isWorstSeedTied,
      table.best(in: lead.row).contains(ranking.winners[0])
    else { return nil }
    return seeds
  }

  /// The designs whose clusters share nothing, if the regions of another design do share objects.
  package var isolatedDesigns: [Int] {
    let isolated = outcomes.indices.filter { outcomes[$0].sharesNothing }
    return isolated.count < outcomes.count ? isolated : []
  }

  /// The rows in which the winners give something up, each with the winner that does. They include
  /// fresh data and money.
  package var prices: [(row: ScoreRow, payer: Int)] {
    guard let winner = ranking.winners.first else { return [] }
    let loser = ranking.leads[0].loser
    let lags = table.cards[winner][.lagMedian] != nil && table.cards[loser][.lagMedian] == nil
    let cheapest = table.best(in: .cost)
    let isDearer = !table.isCostOfTraffic && !cheapest.isEmpty && !cheapest.contains(winner)
    // The lag is the reason for a federation's stale reads, and stands for them.
    var rows = ranking.prices.filter { !lags || $0.measured?.quantity != .staleReads }
    if lags, !outcomes[loser].sharesNothing { rows.append(.lagMedian) }
    // The finding on the usual lag has a peak of a second or more, but not a lesser slowdown.
    let (slowedLag, card) = (ScoreRow.of(.lag, .fault), table.cards[winner])
    if rows.contains(.lagMedian), lags, card.showsHarm(slowedLag), !card.showsHarm(.lagLongest) {
      rows.append(slowedLag)
    }
    if isDearer { rows.append(.cost) }
    rows += ranking.localPrices
    return rows.distinct.map { row in
      (row, ranking.winners.first { table.isBehind($0, in: row) } ?? winner)
    }
  }

  /// Returns the design that beats `design` in `row`; nil if none does.
  package func rival(of design: Int, in row: ScoreRow) -> Int? {
    let best = table.contrast(in: row, of: design)?.rival ?? table.best(in: row).first
    return best == design ? nil : best
  }

  /// Returns the finding about the clients who lose most by `design` in a derived row; nil if none
  /// lose.
  package func contrast(in row: ScoreRow, of design: Int) -> RowFinding? {
    guard let (figure, best, rival) = table.contrast(in: row, of: design) else { return nil }
    var found = DesignFindings(causes[design]).finding(row, figure, against: best)
    guard row == .writeMedian else { return found }
    var ofClients = table.cards[design]
    ofClients[row] = figure
    guard let route = WriteRoute(outcomes[design], ofClients) else { return found }
    let isRivalStretched = WriteRoute(outcomes[rival], table.cards[rival])?.isStretched == true
    found.diagnosis = Diagnosis(
      route.isMainlyRaft && !isRivalStretched ? .stretchedRaft : .trips(route.trips))
    return found
  }

  /// Returns the microdollars a month by which `design` exceeds the cheapest; nil if it does not,
  /// or if only the traffic is priced.
  package func extraCost(of design: Int) -> Int64? {
    guard !table.isCostOfTraffic, let own = table.cards[design][.cost]?.value,
      let least = table.best(in: .cost).compactMap({ table.cards[$0][.cost]?.value }).min(),
      0 < least, least < own
    else { return nil }
    return own - least
  }

  /// Returns whether `other` has the harm of `design` in `row`, about as badly and in its place.
  package func hasSameHarm(_ other: Int, as design: Int, in row: ScoreRow) -> Bool {
    guard table.cards[other].showsHarm(row), let own = table.cards[design].stated(row),
      let theirs = table.cards[other].stated(row)
    else { return false }
    let lowest = table.lowest(in: row)
    let isAsBad = !row.isClearlyWorse(own.bound, than: theirs.bound, spread: (own.value ?? 0) / 5)
    return theirs.isEverywhere == own.isEverywhere
      && (own.isEverywhere || theirs.region == own.region)
      && lowest.contains(other) == lowest.contains(design) && isAsBad
  }
}

extension Outcome {
  /// Whether the design has several clusters, and neither a federation nor GitOps joins them.
  package var sharesNothing: Bool {
    clusters.count > 1 && !hasFederation && configuration.gitOpsTool == nil
  }
}

extension Breakdown {
  /// The time in which a cut is over, but TCP has not retransmitted or connected yet.
  fileprivate var timeInBackoff: Int64 {
    let kinds: [CauseKind] = [
      .blocker(.reconnecting), .stage(.clientRetransmission), .lag(.retransmissionBackoff),
      .lag(.connectRetry),
    ]
    return parts.filter { kinds.contains($0.cause.kind) }.sum
  }
}
