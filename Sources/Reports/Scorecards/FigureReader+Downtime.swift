import FedsimResults

// The downtime of users and of API clients, in the worst region and in each.
extension FigureReader {
  /// Returns the figure of one of `ScoreRow.downtimes`. `card` must have its failed calls already.
  func downtime(in row: ScoreRow, beside card: Scorecard) -> ScoreFigure? {
    precondition(ScoreRow.downtimes.contains(row), "\(row) is not a downtime")
    guard row == .apiDowntime else { return longest(.callDowntime) }
    var figure =
      isKubernetes
      ? worstRegion(of: .apiDowntime) { apiDowntime($0, without: card.lostClusters) }
      : downtimeOfEtcd(hasCalls: card[.callsFailed] != nil)
    markSimultaneous(&figure)
    return figure
  }

  /// Returns the downtime of the kind of request that fares worst.
  private func downtimeOfEtcd(hasCalls: Bool) -> ScoreFigure? {
    guard outcome.hasData(.kindDowntime) else { return pooledDowntime(hasCalls: hasCalls) }
    let kinds = RequestClass.allCases.compactMap {
      longest(.kindDowntime, Labels.none.adding(.operation, $0.rawValue))
    }
    guard var worst = kinds.reduce(nil, ScoreFigure.worse) else { return nil }
    worst.affectsAllRequests = kinds.count > 1 && kinds.allSatisfy(worst.isMatched)
    worst.timeInBackoff = timeInBackoff(of: worst)
    return worst
  }

  /// Returns for how long the clients of `downtime` have waited for TCP in its worst run.
  private func timeInBackoff(of downtime: ScoreFigure) -> Int64 {
    let records = outcome.runs[downtime.worstRun].wholeRunRecords(.downtimeStage)
    return [DowntimeStage.reconnecting, .clientRetransmission].reduce(0) { total, stage in
      let filter = downtime.place.with(kind: stage.rawValue)
      return total
        &+ (records.filter { $0.labels.matches(filter) }.compactMap(\.value.scalar).max() ?? 0)
    }
  }

  /// Adds the downtime of each region, if there are several.
  func readDowntimeByRegion(into card: inout Scorecard) {
    for row in ScoreRow.downtimes {
      let regions = card[row]?.metric.map { outcome.labelValues(.region, of: $0) } ?? []
      guard regions.count > 1 else { continue }
      let figures = regions.compactMap { name -> ScoreFigure? in
        var figure = FigureReader(outcome: outcome, region: name).downtime(in: row, beside: card)
        figure?.region = name
        return figure
      }
      card.setFiguresByPlace(figures, of: row)
    }
  }

  /// Adds the numbers of regions that have downtime, and that do not recover from it.
  func countRegionsWithDowntime(into card: inout Scorecard) {
    guard let metric = card[card.leadingDowntime]?.metric else { return }
    let regions = outcome.labelValues(.region, of: metric).map { Labels([.init(.region, $0)]) }
    guard regions.count > 1 else { return }
    let lost = card.lostClusters
    func count(_ source: Metric, _ filter: Labels) -> ScoreFigure? {
      let least = source == .outage ? SeedResult.shortestOutage : 1
      return computed(metric) { run in
        let outages = run.records(of: source).filter {
          $0.labels.matches(filter) && $0.value.scalar ?? 0 >= least
            && !lost.contains($0.labels[.cluster] ?? "")
        }
        return Int64(regions.count { region in outages.contains { $0.labels.matches(region) } })
      }
    }
    card[.regionsDown] = count(metric, .none)
    card[.regionsNotRecovered] = count(.unrecovered, Labels.none.with(kind: metric.rawValue))
  }
}

extension ScoreFigure {
  /// Returns whether the downtime `other` is nearly as long and as widespread as this one.
  func isMatched(by other: ScoreFigure?) -> Bool {
    other?.value ?? 0 > (value ?? 0) / 10 * 9 && (other?.isEverywhere == true || !isEverywhere)
  }

  /// Returns the noun for the requests whose downtime this is.
  package func failingRequest(in outcome: Outcome) -> String {
    guard metric != .apiDowntime else { return "API write" }
    guard !affectsAllRequests, let kind = filter[.operation].flatMap(ScoreQuantity.init) else {
      return "request"
    }
    let isOneOfTwo = kind == .read && metric == .kindDowntime && outcome.hasData(.staleReadLatency)
    return isOneOfTwo ? "linearizable read" : kind.noun
  }
}

extension ScoreRow {
  /// The downtime of users' calls, and that of API requests.
  package static let downtimes: [ScoreRow] = [.callDowntime, .apiDowntime]
}

extension Scorecard {
  /// The downtime by which the regions that are down are counted: the users', if there are any.
  package var leadingDowntime: ScoreRow {
    self[.callDowntime] == nil ? .apiDowntime : .callDowntime
  }

  /// Returns the regions that have the downtime of `row` in some seed; empty if there is only one.
  package func regions(withDowntime row: ScoreRow) -> [String] {
    figuresByPlace(of: row).filter { $0.value != 0 }.compactMap(\.region)
  }
}
