import FedsimResults
import FedsimScorecards

/// The clients of one region or service, whose median latency is clearly higher in one design than
/// in another. A row of the scorecard has only the worst region, which can hide them.
struct LocalLoss {
  let row: ScoreRow
  /// The indexes of the slower and the faster design, and these clients' figure in each.
  let design: Int
  let rival: Int
  let own: ScoreFigure
  let best: ScoreFigure
  /// The weighted difference, on the scale of `Scorecard.severity(of:)`.
  let severity: Double

  /// Whether an election has placed a leader, with too few seeds to show its other outcomes.
  var couldBeLuck: Bool { [own, best].contains { $0.hasRandomLeader && $0.bySeed.count < 5 } }
}

extension ScorecardTable {
  /// The losses of all designs in all rows, the most severe first.
  var localLosses: [LocalLoss] {
    let all = ScoreRow.allCases.flatMap { row in
      cards.indices.flatMap { localLosses(of: $0, in: row) }
    }
    return all.sorted { $0.severity > $1.severity }
  }

  /// Returns the largest loss of `design` to each rival in `row`. In and after a fault, only a row
  /// that the fault has harmed counts, because any other repeats normal operation.
  func localLosses(of design: Int, in row: ScoreRow) -> [LocalLoss] {
    guard let measured = row.measured, measured.quantity.isRequest, !measured.isTail,
      isComparable.normal, row.isNormal || isComparable.failures && cards[design].showsHarm(row)
    else { return [] }
    let rivals = cards.indices.filter {
      $0 != design && cards[$0][row]?.isUnanswered == false && !fails(theWorkOf: row, $0)
    }
    return rivals.compactMap { largestLoss(of: design, to: $0, in: row) }
  }

  private func largestLoss(of design: Int, to rival: Int, in row: ScoreRow) -> LocalLoss? {
    let card = cards[design]
    guard let stated = card.stated(row)?.value, stated > 0 else { return nil }
    let severityPerNanosecond = card.severity(of: row) / Double(stated)
    let losses = clients(of: design, in: row).compactMap { figure -> LocalLoss? in
      guard let own = card.figure(row, at: figure.place), let high = own.value,
        let best = cards[rival].figure(row, at: figure.place), let low = best.value,
        own.metric == best.metric, row.isClearlyWorse(figure: own, than: best)
      else { return nil }
      let gap = Double(high &- low) * severityPerNanosecond
      let severity = row.isNormal ? min(gap, Self.largestHarmlessGap) : gap
      return LocalLoss(
        row: row, design: design, rival: rival, own: own, best: best, severity: severity)
    }
    return losses.max { $0.severity < $1.severity }
  }

  /// Returns the figure of each region in a row of requests, or of each service in each region.
  func clients(of design: Int, in row: ScoreRow) -> [ScoreFigure] {
    let all = cards[design].figuresByPlace(of: row)
    let services = all.filter { $0.filter[.load] != nil }
    return services.isEmpty ? all : services
  }
}
