import FedsimResults

/// The figures by which every design is judged, in the same rows for all of them.
///
/// A scorecard depends only on its own outcome. Percentiles pool the samples of all seeds, and the
/// other figures are those of the worst seed.
package struct Scorecard: Sendable {
  /// The figures by the name of their row. Never iterated.
  private var figures: [String: ScoreFigure] = [:]
  /// The figures of each region, service and source, by the name of their row. Never iterated.
  private var details: [String: [ScoreFigure]] = [:]
  /// The figure of each period, by the name of its row. Never iterated.
  private var byPeriod: [String: [ScoreFigure]] = [:]
  /// The periods of the faults and steps; empty if the runs have none.
  package let periods: [FaultPeriod]
  /// The notable changes of latencies and stale reads in and after the fault.
  var changes: [PeriodChange] = []
  /// The regions that `ScoreRow.lagAmongOthers` leaves out.
  package internal(set) var struckRegions: [String] = []
  /// The downtime of each load in each region that has any.
  package internal(set) var callOutages: [CallOutage] = []
  /// The clusters that were lost as a whole while others remained. Neither the time in which their
  /// API is down nor that in which they cannot deploy is counted.
  package private(set) var lostClusters: [String] = []
  /// The length of the runs, and the longest time in which one was disturbed, in nanoseconds.
  let duration: Int64
  let faultDuration: Int64
  /// The share of requests that failed before the first fault in the worst region, in parts per
  /// million. Their clients gave up, so the latencies of that time lack them.
  package internal(set) var failedBeforeFault: Int64 = 0
  private let leaders: StartingLeaders
  private let runCount: Int

  /// Reads the figures of the worst regions from `outcome`, or those of one `region`.
  package init(_ outcome: Outcome, region: String? = nil) {
    let reader = FigureReader(outcome: outcome, region: region)
    duration = outcome.duration
    faultDuration =
      outcome.runs.map { $0.disturbances.reduce(0) { $0 &+ $1.to &- $1.from } }.max() ?? 0
    periods = outcome.periods
    (leaders, runCount) = (StartingLeaders(outcome), outcome.runs.count)
    let readers = reader.readers(of: periods)
    lostClusters = reader.lostClusters
    reader.readLatencies(readers, into: &self)
    reader.readFailures(readers, into: &self)
    reader.readReplication(readers, into: &self)
    defer { reader.assignPeriods(readers, in: &self) }
    guard region == nil else { return }
    reader.readDowntimeByRegion(into: &self)
    reader.countRegionsWithDowntime(into: &self)
    reader.readRollouts(into: &self)
    reader.readCapacity(into: &self)
  }

  /// Returns the downtime of the users whose load and region match `filter`; nil without any.
  package static func downtime(in outcome: Outcome, of filter: Labels) -> ScoreFigure? {
    let loads = Labels(filter.pairs.filter { $0.name != .region })
    return FigureReader(outcome: outcome, region: filter[.region]).longest(.callDowntime, loads)
  }

  /// Returns for each run whether this design cannot owe an advantage over `other` to the place of
  /// its leader.
  package func startsLike(_ other: Scorecard) -> [Bool] {
    (0..<runCount).map { leaders.startsLike(other.leaders, run: $0, otherRun: $0) }
  }

  /// The figure of `row`; nil if the scenario does not simulate it.
  package subscript(row: ScoreRow) -> ScoreFigure? {
    get { figures[row.rawValue] }
    set { figures[row.rawValue] = newValue }
  }

  /// Returns the figures of a downtime for each region, and those of a derived row also for each of
  /// its services or sources. For a share of failed requests, they are those of the worst kind.
  package func figuresByPlace(of row: ScoreRow) -> [ScoreFigure] {
    details[row.rawValue] ?? []
  }

  mutating func setFiguresByPlace(_ figures: [ScoreFigure], of row: ScoreRow) {
    details[row.rawValue] = figures
  }

  /// Returns the figure of `row` in each period that has one.
  package func figuresByPeriod(of row: ScoreRow) -> [ScoreFigure] { byPeriod[row.rawValue] ?? [] }

  mutating func setFiguresByPeriod(_ figures: [ScoreFigure], of row: ScoreRow) {
    byPeriod[row.rawValue] = figures
  }

  /// Gives `row` the worst of the `candidates` of its periods. One that does harm is the worse.
  mutating func takeWorstPeriod(among candidates: [ScoreFigure], of row: ScoreRow) {
    setFiguresByPeriod(candidates, of: row)
    let harmed = changes.filter { $0.row == row && $0.isHarm }.map(\.figure.period)
    let notable = candidates.filter { $0.isUnanswered || harmed.contains($0.period) }
    self[row] = (notable.isEmpty ? candidates : notable).reduce(nil, ScoreFigure.worse)
  }

  /// Returns this scorecard with the figures of `period` in the rows that have them.
  package func limited(to period: FaultPeriod) -> Scorecard {
    var card = self
    for row in ScoreRow.allCases where !figuresByPeriod(of: row).isEmpty {
      let own = figuresByPeriod(of: row).filter { $0.belongs(to: period) }
      card[row] = own.reduce(nil, ScoreFigure.worse)
      card.setFiguresByPeriod(own, of: row)
      card.setFiguresByPlace(figuresByPlace(of: row).filter { $0.belongs(to: period) }, of: row)
    }
    card.changes.removeAll { !$0.figure.belongs(to: period) }
    return card
  }

  /// Takes each row of failures from `other` where that is worse.
  package mutating func addFailures(of other: Scorecard) {
    for row in ScoreRow.allCases where !row.isNormal {
      self[row] = ScoreFigure.worse(self[row], other[row])
    }
    changes += other.changes
    for row in ScoreRow.sharesOfFailedRequests {
      setFiguresByPlace(figuresByPlace(of: row) + other.figuresByPlace(of: row), of: row)
    }
  }

  /// Whether a rollout does not finish.
  package var hasUnfinishedRollout: Bool {
    [self[.rollout], self[.rolloutInFault]].contains { $0 != nil && $0?.value == nil }
  }

  /// Returns whether users or operators were harmed in `row`.
  package func showsHarm(_ row: ScoreRow) -> Bool {
    if row.isOfDisturbedPeriod { return !harmfulChanges(in: row).isEmpty }
    guard let figure = stated(row), let harm = row.declaration.harm else { return false }
    // The harm of a region without answers is its downtime.
    guard let value = figure.value else { return !figure.isUnanswered }
    return harm.applies(
      value &- figure.excused, row.baseline.flatMap { self[$0]?.value } ?? 0, self)
  }
}
