import FedsimResults
import FedsimScorecards

/// The clients of one region or service, or the changes between two regions, whose median delay or
/// whose downtime is clearly higher in one design than in another. A row of the scorecard has only
/// the worst region, which can hide them.
package struct LocalLoss {
  package let row: ScoreRow
  /// The indexes of the slower and the faster design, and these clients' figure in each.
  package let design: Int
  package let rival: Int
  package let own: ScoreFigure
  package let best: ScoreFigure
  /// The weighted difference, on the scale of `Scorecard.severity(of:)`.
  package let severity: Double

  /// The difference between the two figures.
  package var size: Int64 { (own.value ?? 0) &- (best.value ?? 0) }

  /// Whether an election has placed a leader, with too few seeds to show its other outcomes.
  var couldBeLuck: Bool { [own, best].contains { $0.hasRandomLeader && $0.bySeed.count < 5 } }
}

extension ScorecardTable {
  /// The losses of all designs in all delays, the most severe first.
  package var localLosses: [LocalLoss] {
    let all = ScoreRow.allCases.flatMap { row in
      cards.indices.flatMap { localLosses(of: $0, in: row) }
    }
    return all.sorted { $0.severity > $1.severity }
  }

  /// Returns the largest loss of `design` to each rival in the delay of `row`. In and after a
  /// fault, only a row that the fault has harmed counts, because any other repeats normal
  /// operation.
  func localLosses(of design: Int, in row: ScoreRow) -> [LocalLoss] {
    guard row.measured?.isTail == false, row.unit == .nanoseconds, isComparable.normal,
      row.isNormal || isComparable.failures && cards[design].showsHarm(row)
    else { return [] }
    let rivals = cards.indices.filter {
      let figures = cards[$0].figuresByPeriod(of: row) + [cards[$0][row]].compactMap(\.self)
      return $0 != design && figures.contains { !$0.isUnanswered } && !fails(theWorkOf: row, $0)
    }
    return rivals.compactMap { largestLoss(of: design, to: $0, in: row) }
  }

  /// Returns the region that has the most downtime in `design` beyond that of a rival; nil if none
  /// has clearly more.
  package func localOutage(of design: Int) -> LocalLoss? {
    let row = cards[design].leadingDowntime
    let losses = cards.indices.compactMap { largestLoss(of: design, to: $0, in: row) }
    return losses.max { $0.severity < $1.severity }
  }

  private func largestLoss(of design: Int, to rival: Int, in row: ScoreRow) -> LocalLoss? {
    let card = cards[design]
    guard let stated = card.stated(row)?.value, stated > 0 else { return nil }
    let severityPerNanosecond = card.severity(of: row) / Double(stated)
    let startsAlike = cards[rival].startsLike(card)
    let losses = pairs(of: design, and: rival, in: row).compactMap { own, best -> LocalLoss? in
      guard let high = own.value, let low = best.value, own.metric == best.metric,
        row.isClearlyWorse(figure: own, than: best, startsAlike: startsAlike)
      else { return nil }
      let gap = Double(high &- low) * severityPerNanosecond
      let severity = row.isNormal ? min(gap, Self.largestHarmlessGap) : gap
      return LocalLoss(
        row: row, design: design, rival: rival, own: own, best: best, severity: severity)
    }
    return losses.max { $0.severity < $1.severity }
  }

  /// Returns the figures of `row` in two designs, for each of the finest places that both have: a
  /// service in a region, a pair of regions, or a region. Both are of the same period.
  package func pairs(of design: Int, and rival: Int, in row: ScoreRow) -> [(
    own: ScoreFigure, best: ScoreFigure
  )] {
    // A period that does no harm only repeats normal operation, or what an earlier fault has left.
    let harms = cards[design].harmfulChanges(in: row).map(\.figure)
    let all = cards[design].figuresByPlace(of: row).filter { figure in
      harms.isEmpty || harms.contains { $0.belongs(to: figure.period) }
    }
    let details = all.filter { $0.filter[.load] != nil || $0.filter[.from] != nil }
    // Never iterated.
    let byPlace: [[Labels: [ScoreFigure]]] = [design, rival].map {
      Dictionary(grouping: cards[$0].figuresByPlace(of: row), by: \.place)
    }
    return (details.isEmpty ? all : details).compactMap { figure in
      let period = row.measured == nil ? nil : figure.period
      let worst = byPlace.compactMap {
        $0[figure.place]?.filter { $0.belongs(to: period) }.reduce(nil, ScoreFigure.worse)
      }
      return worst.count == 2 ? (worst[0], worst[1]) : nil
    }
  }
}
