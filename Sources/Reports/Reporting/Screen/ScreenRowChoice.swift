import FedsimResults
import FedsimScorecards

/// Which rows of the scorecard a first screen shows: those that differ, do harm, or are what the
/// scenario asks about.
struct ScreenRowChoice {
  /// The rows that a screen always has.
  let essential: [ScoreRow]
  /// The rows that are worth a longer screen, and those that only fill its free lines.
  let notable: [ScoreRow]
  let lesser: [ScoreRow]

  /// `featured` are the rows of which the verdict speaks.
  init(_ table: ScorecardTable, featured: [ScoreRow], hasOwnSteps: Bool) {
    let (harms, differences) = (table.harms, table.differences)
    let unended = harms.filter { row in table.cards.contains { $0.isUnended(row) } }
    let slowed = Scorecard.rankedRows.filter { row in
      guard let measured = row.measured, measured.quantity.isRequest else { return false }
      return measured.period == .fault && !measured.isTail
        && table.cards.contains { !$0.mainChanges(in: row).isEmpty }
    }
    var essential = Array(harms.prefix(1)) + slowed + [.dataLoss, .lagMedian]
    essential += hasOwnSteps ? [.rollout, .rolloutInFault] : []
    essential += unended + featured + differences.filter { $0 == .cost }
    // Requests that are made only in or after a fault have no usual latency.
    let onlyLater = ScoreRow.allCases.filter { row in
      guard let baseline = row.baseline, table.latencies.isEmpty else { return false }
      return ScoreRow.latencies.contains(baseline) && row.measured != nil
    }
    let asked: [ScoreRow] =
      (table.hasOnlyInstantLookups ? [] : table.latencies) + onlyLater + [
        .rollout, .rolloutInFault, .drift, .staleReads, .dataLossWindow, .cost,
      ]
    let partlySimulated = asked.filter { row in table.cards.contains { $0[row] == nil } }
    let wanted = harms + (table.cards.count > 1 ? differences + partlySimulated : asked)
    let others = wanted.distinct.filter { row in
      !essential.contains(row) && (!row.has(.shownIfHarmed) || (harms + onlyLater).contains(row))
        && !table.cards.contains { $0.isCoveredByLongestDelay(row) }
    }
    let lesser = others.filter { row in
      let repeatsAnother = row.declaration.main.map((essential + others).contains) == true
      let isTailOfFault = row.isOfDisturbedPeriod && row.measured?.isTail == true
      let isUncompared =
        row.isOfDisturbedPeriod && row.isLag && table.cards.contains { $0[row] == nil }
      return repeatsAnother || isTailOfFault || isUncompared || row.has(.unranked)
        || [.traffic, .regionsDown, .headroom].contains(row)
    }
    (self.essential, self.lesser) = (essential.distinct, lesser)
    notable = others.filter { !lesser.contains($0) }
  }
}
