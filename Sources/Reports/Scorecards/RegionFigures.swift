import FedsimResults

/// The figures of one row of the table by region: those of a design's clients in one region, or of
/// the clients of one of several independent clusters there.
package struct RegionFigures {
  package let region: String
  /// The cluster; nil unless some region has clients of several independent ones.
  package let cluster: String?
  package let outcome: Outcome
  private let card: Scorecard

  /// Returns the rows of a design in the order of `regions`; empty if it has no load. A region
  /// without a load has a row if it receives changes.
  package static func all(of outcome: Outcome, _ card: Scorecard, regions: [String])
    -> [RegionFigures]
  {
    let senders = outcome.regionsWithClients + outcome.labelValues(.region, of: .callsOffered)
    guard !senders.isEmpty else { return [] }
    guard outcome.hasIndependentClusters else {
      let receivers = outcome.isExpected(.syncLag) ? outcome.labelValues(.to, of: .syncLag) : []
      return regions.filter((senders + receivers).contains).map {
        RegionFigures(region: $0, cluster: nil, outcome: outcome, card: card)
      }
    }
    return outcome.clusters.map(\.name).flatMap { cluster in
      let own = outcome.keeping(.cluster, among: [cluster])
      let (card, senders) = (Scorecard(own), own.labelValues(.region, of: .outage))
      return regions.filter(senders.contains).map {
        RegionFigures(region: $0, cluster: cluster, outcome: own, card: card)
      }
    }
  }

  private var clients: Labels {
    let labels = Labels.none.adding(.region, region)
    return cluster.map { labels.adding(.cluster, $0) } ?? labels
  }

  /// Whether the clients send anything that can fail. Watchers only receive.
  private var sendsRequests: Bool {
    guard !outcome.hasData(.nodesTotal), outcome.requestDowntime == .unserved else { return true }
    return outcome.runs.contains { $0.number(.operationsOffered, clients) ?? 0 > 0 }
  }

  /// Returns whether the region is lost in `period`, or else at any time. That does not hold for
  /// the row of end users, who live on.
  package func isLost(in period: FaultPeriod?) -> Bool {
    guard outcome.lostRegions(in: period).contains(region) else { return false }
    guard outcome.hasData(.callsOffered, filter: clients) else { return true }
    // With Kubernetes, the absent clients are API servers.
    return !outcome.hasData(.nodesTotal)
      && outcome.runs.contains { $0.number(.absent, clients) ?? 0 > 0 }
  }

  /// Returns the figure of `column` in one `phase` of `period`; nil if there is none. In the phase
  /// `normal`, a total covers the whole run. Otherwise it covers the period and the recovery.
  package func figure(_ column: RegionColumn, _ phase: RunPhase, of period: FaultPeriod?)
    -> ScoreFigure?
  {
    guard let quantity = column.quantity else { return downtime(in: period) }
    guard !column.isTotal else { return longestLag(in: period) }
    let measured = ScoreRow.Measured(
      quantity: quantity, period: phase, isTail: column.statistic == .p99)
    // Delays have no p99 after a fault.
    guard let row = ScoreRow.derivedRows.first(where: { $0.measured == measured }) else {
      return nil
    }
    let all = card.figuresByPlace(of: row)
    let own = all.filter {
      $0.metric == column.metric && $0.filter[quantity.regionLabel] == region
        && $0.filter[.load] == nil && $0.filter[.from] == nil && $0.belongs(to: period)
    }
    return own.reduce(nil, ScoreFigure.worse) ?? (phase == .normal ? unanswered(column) : nil)
  }

  /// Returns whether a fault has made the percentile of `column` harmfully slow.
  package func isSlowed(in column: RegionColumn, _ phase: RunPhase, of period: FaultPeriod?) -> Bool
  {
    guard let quantity = column.quantity, !column.isTotal, phase != .normal,
      quantity.isRequest || column.statistic == .p50
    else { return false }
    let row = ScoreRow.of(quantity, phase, isTail: column.statistic == .p99)
    return card.harmfulChanges(in: row).contains {
      $0.figure.filter[quantity.regionLabel] == region && $0.figure.belongs(to: period)
    }
  }

  /// Returns whether `figure`, which is a total of this row, shows a harm.
  package func isHarm(total figure: ScoreFigure) -> Bool {
    guard figure.metric == .syncLag else { return figure.value != 0 }
    let own = figure.period.map(card.limited) ?? card
    return figure.unexcused >= 1_000_000_000 && own.showsHarm(.lagLongest)
  }

  /// Returns a figure without a value if the clients have sent such requests, but none succeeded.
  private func unanswered(_ column: RegionColumn) -> ScoreFigure? {
    let work = clients.with(kind: column.metric.rawValue)
    guard !outcome.hasData(column.metric, filter: clients),
      [.unanswered, .inFlight].contains(where: { outcome.hasData($0, filter: work) })
    else { return nil }
    var figure = ScoreFigure(value: nil, metric: column.metric)
    figure.isUnanswered = true
    return figure
  }

  private func longestLag(in period: FaultPeriod?) -> ScoreFigure? {
    let reader = FigureReader(outcome: outcome.limited(to: period), region: region)
    guard period == nil else { return reader.longestLags().first }
    return reader.longest(.syncLag, by: .to, usualAge: reader.usualAge(card[.lagTail]))
  }

  private func downtime(in period: FaultPeriod?) -> ScoreFigure? {
    func outages(in run: SeedResult) -> [Downtime] {
      let all = run.periods.filter { period?.corresponds(to: $0.period) == true }
      return all.flatMap(\.downtimes).filter {
        run.sourcesOfRegionDowntime.contains($0.metric) && $0.labels.matches(clients)
      }
    }
    guard sendsRequests else { return nil }
    let reader = FigureReader(outcome: outcome, region: region)
    var figure = reader.computed(.regionDowntime, clients) { run in
      let total = run.number(.regionDowntime, clients)
      guard period != nil, total != nil else { return total }
      return outages(in: run).map { run.downtime(inPart: $0.periods.totalLength, of: $0) }.max()
        ?? 0
    }
    figure?.markUnrecovered { index in
      let run = outcome.runs[index]
      let isLast =
        period == nil || run.periods.last.map { period?.corresponds(to: $0.period) } == true
      return isLast && !run.unfinished(.regionDowntime, clients).isEmpty
    }
    return figure
  }
}
