import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The scorecards of one or more designs side by side.
package struct ScorecardTable {
  package var cards: [Scorecard]
  /// The prefix that all regions have in common, such as "aws:".
  package let provider: String
  /// Whether the designs had the same load and were measured alike, and also had the same faults.
  package var isComparable: (normal: Bool, failures: Bool)
  /// Whether the row of costs has only that of the traffic, and whether any design has a fault.
  package var isCostOfTraffic: Bool
  package var isDisturbed: Bool

  package init(
    cards: [Scorecard], provider: String,
    isComparable: (normal: Bool, failures: Bool) = (false, false), isCostOfTraffic: Bool = false,
    isDisturbed: Bool = true
  ) {
    self.cards = cards
    self.provider = provider
    self.isComparable = isComparable
    self.isCostOfTraffic = isCostOfTraffic
    self.isDisturbed = isDisturbed
  }

  /// The rows in which any design shows harm, the most serious first.
  package var harms: [ScoreRow] {
    let rows = Scorecard.rankedRows.filter { row in
      cards.contains { $0.showsHarm(row) } && !isReplaced(row)
    }
    return Scorecard.ordered(rows) { row in cards.map { $0.severity(of: row) }.max() ?? 0 }
  }

  /// The latency with which a summary of normal operation begins.
  package var leadingLatency: ScoreRow? {
    ScoreRow.leadingLatencies.first { row in cards.contains { $0[row] != nil } }
  }

  /// The latencies of normal operation. Those of the built-in kubectl user come last.
  package var latencies: [ScoreRow] {
    let isKubernetes = cards.contains { $0[.writeMedian]?.metric == .apiWrite }
    return ((isKubernetes ? [.callMedian] : []) + ScoreRow.leadingLatencies).distinct.filter {
      row in
      cards.contains { $0[row] != nil }
    }
  }

  /// Whether the only requests are lookups, most of which take no time.
  package var hasOnlyInstantLookups: Bool {
    latencies.map(\.measured?.quantity) == [.lookup]
      && cards.compactMap { $0[latencies[0]] }.allSatisfy { $0.value == 0 }
  }

  /// Returns whether another row shows the failures of `row` in every design that has any.
  package func isReplaced(_ row: ScoreRow) -> Bool {
    guard let other = row.declaration.replacement else { return false }
    let failing = cards.filter { $0[row]?.value ?? 0 > 0 }
    return !failing.isEmpty && failing.allSatisfy { $0[other]?.value ?? 0 > 0 }
  }
}

extension ScorecardTable {
  /// Creates the table of `outcomes`. A comparison of Kubernetes clusters has their whole cost, and
  /// any other table that of the traffic if `price`, for a gigabyte between regions, is given.
  package init(_ outcomes: [Outcome], price: Int64? = nil, prices: InfrastructurePrices = .init()) {
    let pricesMachines = outcomes.count > 1 && outcomes.allSatisfy { $0.machines != nil }
    var prices = prices
    prices.regionGigabyte = price ?? prices.regionGigabyte
    cards = outcomes.map { outcome in
      var card = Scorecard(outcome)
      // These latencies cannot stand beside those of normal operation.
      if outcome.poolsFaultsWithLatencies, !outcomes.areMeasuredAlike {
        for row in ScoreRow.allCases where row.measured != nil { card[row] = nil }
      }
      if pricesMachines, let machines = outcome.machines {
        card[.cost] = ScoreFigure(value: MonthlyCost(machines, outcome, prices).total)
      } else if let price, let rate = card[.traffic]?.value {
        let month = Int128(Int64(clamping: Int128(rate) * 2_592_000))
        card[.cost] = ScoreFigure(value: Int64(clamping: month * Int128(price) / 1_000_000_000))
      }
      return card
    }
    // A design in which every object has one writer overwrites no update.
    if cards.contains(where: { $0[.lostUpdates] != nil }) {
      for index in cards.indices where cards[index][.lostUpdates] == nil {
        var none = ScoreFigure(value: 0, metric: .lostUpdates)
        none.bySeed = outcomes[index].runs.map { _ in 0 }
        cards[index][.lostUpdates] = none
      }
    }
    provider = outcomes.flatMap(\.regions).commonProvider
    let isFair = outcomes.haveSameDemand && outcomes.areMeasuredAlike
    isComparable = (isFair, isFair && outcomes.haveSameFaults)
    isCostOfTraffic = !pricesMachines
    isDisturbed = outcomes.contains(where: \.isDisturbed)
  }
}

extension ScoreRow {
  /// The latencies with which a summary can begin, in order of preference.
  package static let leadingLatencies: [ScoreRow] = ([.writeMedian] + latencies).distinct
}

extension ScorecardTable {
  /// The work of which none has failed in any design.
  package enum UnharmedWork {
    /// Only the lookups before a service's first export have found no endpoint.
    case lookupsAfterExport
    case calls
    /// The requests, apart from those to clusters that are lost.
    case requests(hasLostClusters: Bool)
  }

  /// Returns the work of `outcomes` that has not failed; nil if any did, or if there was none.
  package func unharmedWork(of outcomes: [Outcome]) -> UnharmedWork? {
    let rows: [ScoreRow] = [.callsFailed, .requestsFailed, .callDowntime, .apiDowntime]
    let figures = rows.map { row in cards.compactMap { $0[row]?.value } }
    guard figures[0].allSatisfy({ $0 == 0 }),
      ![.requestsPending, .emptyLookups].contains(where: harms.contains)
    else { return nil }
    if outcomes.contains(where: { $0.total(.resolveEmpty) > 0 }) { return .lookupsAfterExport }
    if figures[0].count == cards.count { return .calls }
    guard figures[1].count == cards.count, figures.joined().allSatisfy({ $0 == 0 }) else {
      return nil
    }
    return .requests(hasLostClusters: !cards.allSatisfy(\.lostClusters.isEmpty))
  }
}

extension ScorecardTable {
  /// Returns the figures and causes by which a comparison ranks its designs, which leave out the
  /// clients of lost regions; nil if they are those of this whole table of `outcomes`.
  package func withoutLostClients(of outcomes: [Outcome]) -> (
    table: ScorecardTable, causes: [MeasuredCauses]
  )? {
    guard outcomes.count > 1, isComparable.failures else { return nil }
    let reduced = outcomes.map { $0.withoutClientsOfLostRegions() }
    guard reduced.contains(where: { $0 != nil }) else { return nil }
    let remaining = zip(reduced, outcomes).map { $0 ?? $1 }
    var ranked = ScorecardTable(remaining)
    for index in outcomes.indices { ranked.cards[index][.cost] = cards[index][.cost] }
    return (ranked, zip(remaining, ranked.cards).map(MeasuredCauses.init))
  }
}
