import FedsimResults
import FedsimScorecards

/// Which designs of a comparison do best, by which rows, and what they give up.
package struct Ranking {
  /// A row in which the winners are ahead, and the design that is furthest behind there.
  package struct Lead {
    package let row: ScoreRow
    package let loser: Int
  }

  /// The indexes of the best designs; empty if none is clearly better than another.
  package private(set) var winners: [Int] = []
  /// The rows that decide, the most serious first.
  package private(set) var leads: [Lead] = []
  /// The rows in which another design is clearly better than the winners: all that weigh against
  /// the first lead, and at least one of each period in which there are any.
  package private(set) var prices: [ScoreRow] = []
  /// For each period without such a price, a row in which some of the first winner's clients lose.
  private(set) var localPrices: [ScoreRow] = []
  /// The region that is down for longer in the first winner than in another design; nil if there is
  /// none, or if that downtime is among the `prices`.
  package private(set) var localOutage: LocalLoss?
  /// Whether a price is so high that a user could reasonably choose another design.
  package private(set) var isTradeOff: Bool = false

  /// A ranking without a winner.
  package static let undecided: Ranking = Ranking()

  private init() {}

  /// Ranks the designs of `table`, which must have the same load and faults.
  package init(_ table: ScorecardTable) {
    precondition(table.isComparable.normal && table.isComparable.failures, "an unfair comparison")
    var remaining = Array(table.cards.indices)
    let (weighty, losses) = (table.weightyDifferences, table.localLosses)
    // The most serious difference can be in a row in which the worst regions tie.
    let largestGap = weighty.first.map(table.gap) ?? 0
    if let loss = losses.first, loss.severity > largestGap, table.best(in: loss.row).isEmpty {
      breakTie(among: &remaining, by: losses.filter { $0.row == loss.row }, in: table)
    }
    // The designs that win the first row are told apart by the next row in which they differ.
    // Money is the price of a design, and decides only if nothing else does.
    for row in weighty.filter({ $0 != .cost }) + weighty.filter({ $0 == .cost }) {
      let best = table.best(in: row)
      let ahead = remaining.filter(best.contains)
      if ahead.isEmpty, !best.isEmpty {
        prices.append(row)
      } else if !ahead.isEmpty, ahead != remaining {
        let behind = remaining.filter { !ahead.contains($0) }
        leads.append(Lead(row: row, loser: table.worst(in: row, among: behind)))
        remaining = ahead
      }
    }
    guard !leads.isEmpty else { return }
    prices.removeAll { row in !remaining.contains { table.isBehind($0, in: row) } }
    (winners, isTradeOff) = (remaining, !prices.isEmpty)
    addPricesOfPeriods(in: table)
    localOutage = table.localOutage(of: winners[0]).flatMap { prices.contains($0.row) ? nil : $0 }
    for loss in losses where loss.design == winners[0] {
      let periods = (prices + localPrices).map(\.measured?.period)
      if !periods.contains(loss.row.measured?.period) { localPrices.append(loss.row) }
    }
  }

  /// Decides between `designs` by their `losses` in one row. A design is beaten if another is
  /// clearly faster for some clients, and slower for none.
  private mutating func breakTie(
    among designs: inout [Int], by losses: [LocalLoss], in table: ScorecardTable
  ) {
    let oneSided = losses.filter { loss in
      // Half as large a loss of the rival elsewhere counts even if the seeds do not confirm it.
      let reverse = table.pairs(of: loss.rival, and: loss.design, in: loss.row)
      return !loss.couldBeLuck
        && !losses.contains { $0.design == loss.rival && $0.rival == loss.design }
        && !reverse.contains {
          loss.row.isClearlyWorse($0.own.value ?? 0, than: $0.best.value, spread: loss.size / 2)
        }
    }
    let unbeaten = designs.filter { design in !oneSided.contains { $0.design == design } }
    guard let first = oneSided.first, !unbeaten.isEmpty else { return }
    leads = [Lead(row: first.row, loser: first.design)]
    designs = unbeaten
  }

  /// Adds the most serious row of each period that has no price yet, in which a winner is behind.
  private mutating func addPricesOfPeriods(in table: ScorecardTable) {
    for row in table.differences {
      guard let period = row.measured?.period,
        !prices.contains(where: { $0.measured?.period == period })
      else { continue }
      let measured = winners.filter { table.cards[$0][row]?.value != nil }
      if measured.contains(where: { table.isBehind($0, in: row) }) { prices.append(row) }
    }
  }
}
