import FedsimResults
import FedsimScorecards
import FedsimSimKernel

// In which rows the designs differ, and which of them are best there.
extension ScorecardTable {
  /// The most that a difference counts if no design is harmed in its row, so that a latency,
  /// however high, does not come before an outage.
  static let largestHarmlessGap: Double = 2
  /// The share of the most serious difference below which another one makes no trade-off.
  private static let leastTradeOff: Double = 0.1

  /// Returns the indexes of the designs that are clearly best in `row`. There are none unless all
  /// designs measured the same thing under the same conditions, and the best did the same work.
  package func best(in row: ScoreRow) -> [Int] {
    guard row.isNormal ? isComparable.normal : isComparable.failures,
      cards.allSatisfy({ $0[row] != nil })
    else { return [] }
    return lowest(in: row)
  }

  /// Returns the designs with the lowest figure in `row`, if another design's is clearly worse. In
  /// and after a fault, only the designs that answer their requests have a latency to rank.
  package func lowest(in row: ScoreRow) -> [Int] {
    let figures = cards.enumerated().compactMap { index, card in
      card[row].map { (index: index, figure: $0) }
    }
    guard !row.has(.unranked),
      figures.filter({ $0.figure.value != nil }).map(\.figure.metric).distinct.count <= 1
    else { return [] }
    let answered = figures.filter { !(row.isOfDisturbedPeriod && $0.figure.isUnanswered) }
    var ranked = answered.filter { !fails(theWorkOf: row, $0.index) }.sorted {
      ($0.figure.bound ?? .max, $0.index) < ($1.figure.bound ?? .max, $1.index)
    }
    func loses(_ one: Int, to other: Int) -> Bool {
      let (own, rival) = (ranked[one], ranked[other])
      let startsAlike = cards[rival.index].startsLike(cards[own.index])
      return row.isClearlyWorse(figure: own.figure, than: rival.figure, startsAlike: startsAlike)
        && measures(row, of: own.index, alsoIn: rival.index)
    }
    // The other seeds can decide between designs whose worst seeds tie.
    if let leader = ranked.indices.dropFirst().first(where: { loses(0, to: $0) }) {
      ranked.insert(ranked.remove(at: leader), at: 0)
    }
    // A design counts as best only if all designs with a lower figure do.
    let best = ranked.indices.prefix { !loses($0, to: 0) }.map { ranked[$0] }
    return best.count < ranked.count ? best.map(\.index).sorted() : []
  }

  /// Returns whether `rival` has a lag where `design` has its worst. A cluster that is down has
  /// none in the fault, which is no advantage.
  private func measures(_ row: ScoreRow, of design: Int, alsoIn rival: Int) -> Bool {
    guard row.isLag, let own = cards[design][row], own.period != nil else { return true }
    if row == .lagAmongOthers { return cards[design].struckRegions == cards[rival].struckRegions }
    return row.measured == nil || cards[rival].figure(row, at: own.place, in: own.period) != nil
  }

  /// Returns whether `design` leaves undone some of the work that causes the figures of `row`,
  /// while another design does it. A low figure is then no merit.
  package func fails(theWorkOf row: ScoreRow, _ design: Int) -> Bool {
    let own = cards[design]
    func isClearlyWorse(in other: ScoreRow, atLeast least: Int64) -> Bool {
      own[other].map { $0.bound ?? .max >= least } == true
        && cards.contains { other.isClearlyWorse(own[other]?.bound, than: $0[other]?.bound) }
    }
    // Only an advantage is in question, so a design that also has the worst figure still loses.
    guard
      cards.contains(where: {
        row.isClearlyWorse($0[row]?.bound, than: own[row]?.bound) && $0[row] != nil
      })
    else { return false }
    switch row {
    case .podsDown, .podsMissingFor, .badVersion, .doubleRun:
      // A rollout of a bad version should not finish.
      return own.hasUnfinishedRollout
        && (own[.badVersion] == nil && cards.contains { !$0.hasUnfinishedRollout }
          || isClearlyWorse(in: .deployBlocked, atLeast: .max))
    case .healthyNotReady, .healthyEvicted:
      return isClearlyWorse(in: .deployBlocked, atLeast: 60_000_000_000)
    case .cost where !isCostOfTraffic: return false
    case _ where row.isOfDisturbedPeriod: break
    default: guard row.isNormal else { return false }
    }
    // A p99 is already low if the slowest hundredth of the requests fails.
    let share: Int64 = row.measured?.isTail == true ? 5_000 : 50_000
    // The rows of normal operation end at a fault.
    if row.isNormal, isDisturbed {
      let failed = own.failedBeforeFault
      return failed >= share && cards.contains { $0.failedBeforeFault < failed / 2 }
    }
    let failures: [ScoreRow] = [.callsFailed, .requestsFailed, .requestsFailedInFault]
    return failures.contains { isClearlyWorse(in: $0, atLeast: share) }
  }

  /// Returns how much more severe `row` is in the worst design than in the one with the lowest
  /// figure.
  package func gap(in row: ScoreRow) -> Double {
    let sizes = cards.filter { $0[row] != nil }.map { $0.severity(of: row) }
    let gap = (sizes.max() ?? 0) - (sizes.min() ?? 0)
    return cards.contains { $0.showsHarm(row) } ? gap : min(gap, Self.largestHarmlessGap)
  }

  /// The rows in which the designs differ, the most serious difference first. A second figure of a
  /// failure is among them only if it favors other designs than the main one. So is a latency that
  /// a fault has not harmed, beside that of normal operation.
  package var differences: [ScoreRow] {
    guard cards.count > 1 else { return [] }
    let rows = Scorecard.rankedRows.filter { row in
      let low = lowest(in: row)
      guard !low.isEmpty, !isReplaced(row) || row == .callsFailed else { return false }
      // A figure that is shown only as a harm decides nothing while it is none.
      let isHarmed = cards.contains { $0.showsHarm(row) }
      if row.has(.shownIfHarmed), row != .regionsNotRecovered, !isHarmed { return false }
      // The downtime already tells a design that recovers from one that does not.
      if row == .regionsNotRecovered, cards.contains(where: { $0[row]?.value == 0 }) {
        return false
      }
      // Whether the gap of one election counts as downtime in a region is luck.
      if row == .regionsDown, !hasLongDowntime { return false }
      // A design that cannot deploy at all has clusters that cannot.
      if row == .deployPartlyBlocked, lowest(in: .deployBlocked) == low { return false }
      let isUnchanged = row.isOfDisturbedPeriod && !isHarmed
      let repeated = [row.declaration.main, isUnchanged ? row.baseline : nil].compactMap(\.self)
      return repeated.allSatisfy { Set(lowest(in: $0)).isDisjoint(with: low) }
    }
    return Scorecard.ordered(rows, by: gap)
  }

  /// Whether some design is down for longer than the phases of timers can explain.
  private var hasLongDowntime: Bool {
    let downtimes = cards.flatMap { card in ScoreRow.downtimes.compactMap { card[$0] } }
    return downtimes.contains { $0.bound ?? .max > ScoreRow.longestChance }
  }

  /// The differences that count for the choice: those that are not much smaller than the first, and
  /// those that decide among the designs which are best in that. No user notices traffic.
  package var weightyDifferences: [ScoreRow] {
    let all = differences.filter { $0 != .traffic }
    guard let first = all.first else { return [] }
    var leaders = self
    leaders.cards = lowest(in: first).map { cards[$0] }
    let deciding = leaders.weightyDifferences
    return all.filter { isWeighty($0, beside: first) || deciding.contains($0) }
  }

  /// Returns whether the difference in `row` counts against that in the most serious row, `first`.
  /// The usual latency and the cost are paid all the time, so they count against any harm if they
  /// differ by half. Stale reads then count against any gain, because they are a weaker guarantee.
  private func isWeighty(_ row: ScoreRow, beside first: ScoreRow) -> Bool {
    if row == first || gap(in: row) >= gap(in: first) * Self.leastTradeOff {
      return true
    }
    guard
      row == .staleReads || !first.isNormal && [leadingLatency, .callMedian, .cost].contains(row),
      let values = cards.compactMap({ $0[row]?.value }).range
    else { return false }
    return values.upperBound / 3 >= values.lowerBound / 2
  }

  /// Returns the design among `designs`, or among all, that has the worst figure in `row`.
  package func worst(in row: ScoreRow, among designs: [Int]? = nil) -> Int {
    let designs = designs ?? Array(cards.indices)
    let harmed = designs.filter { row.isOfDisturbedPeriod && cards[$0].showsHarm(row) }
    let candidates = harmed.isEmpty ? designs : harmed
    let figures = candidates.map { cards[$0].stated(row) }
    return candidates[figures.firstIndex(of: figures.reduce(nil, ScoreFigure.worse)) ?? 0]
  }

  /// Returns whether `design` is clearly behind the best designs in `row`, for the same clients in
  /// the same period. A design that is only left out of the ranking of a latency is not.
  func isBehind(_ design: Int, in row: ScoreRow) -> Bool {
    let leaders = best(in: row)
    guard !leaders.isEmpty, !leaders.contains(design) else { return false }
    guard let (own, lowest, _) = contrast(in: row, of: design) else {
      return row.measured?.quantity.isRequest != true
    }
    return row.isClearlyWorse(own.bound, than: lowest.bound)
  }

  /// Returns a figure of `design` in a derived row, and that of the same clients in the best
  /// design, which is `rival`. The clients are those who lose most by `design`.
  package func contrast(in row: ScoreRow, of design: Int) -> (
    own: ScoreFigure, best: ScoreFigure, rival: Int
  )? {
    let leaders = best(in: row)
    var largestLocalLoss: (ScoreFigure, ScoreFigure, Int)? {
      let loss = localLosses(of: design, in: row).max { $0.severity < $1.severity }
      return loss.map { ($0.own, $0.best, $0.rival) }
    }
    if leaders.isEmpty || leaders.contains(design) { return largestLocalLoss }
    guard let quantity = row.measured?.quantity, let worst = cards[design][row],
      let rival = leaders.min(by: { cards[$0][row]?.value ?? 0 < cards[$1][row]?.value ?? 0 }),
      let lowest = cards[rival][row]
    else { return nil }
    let all = pairs(of: design, and: rival, in: row)
    let isByService = all.contains { $0.own.filter[.load] != nil }
    if !isByService, worst.isEverywhere, lowest.isEverywhere, worst.belongs(to: lowest.period) {
      return (worst, lowest, rival)
    }
    guard quantity.isRequest else {
      guard let best = cards[rival].figure(row, at: worst.place, in: worst.period) else {
        return nil
      }
      let isLower = best.value ?? .max < worst.value ?? 0
      return isLower ? (worst, best, rival) : nil
    }
    func excess(_ pair: (own: ScoreFigure, best: ScoreFigure)) -> Int64 {
      (pair.own.value ?? 0) &- (pair.best.value ?? .max)
    }
    let largest = all.filter { excess($0) > 0 }.max { excess($0) < excess($1) }
    return largest.map { ($0.own, $0.best, rival) } ?? largestLocalLoss
  }
}
