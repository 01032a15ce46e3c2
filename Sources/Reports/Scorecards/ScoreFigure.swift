import FedsimResults
import FedsimStatistics

/// One cell of a scorecard: a number, and the measurement that it is taken from.
package struct ScoreFigure: Equatable, Sendable {
  /// The number in the unit of its row; nil if it has no bound, as when no request succeeded or a
  /// rollout did not finish.
  package var value: Int64?
  /// The source of the number; nil if it is calculated, as a cost is.
  package var metric: Metric?
  package var statistic: Statistic = .value
  /// The labels of the samples, including the worst region.
  package var filter: Labels = .none
  package var phase: RunPhase?
  /// The period in or after which it was measured, or that which has most of a total; nil for
  /// none, and if the runs have no periods.
  package var period: FaultPeriod?
  /// The outages that make up a downtime in the worst run.
  package internal(set) var outages: [ExpectRule.Window] = []
  /// The worst region; nil if the figure is not split by region, or if there is only one.
  package var region: String?
  /// Whether the best region is within a twentieth of the worst.
  package var isEverywhere: Bool = false
  /// Whether the downtime of one kind of request is nearly the same for all requests.
  package internal(set) var affectsAllRequests: Bool = false
  /// The kind of request whose share of failures this is; nil if all kinds fare alike.
  package internal(set) var failingKind: ScoreQuantity?
  /// Whether the downtimes of the regions, which are about as long, are at the same time; nil if
  /// that is not known.
  var isSimultaneous: Bool?
  /// Whether this latency has no value because its region gets no answers.
  package internal(set) var isUnanswered: Bool = false
  /// The number for each run; nil for a run without data.
  package var bySeed: [Int64?] = []
  /// The values that other samples of the same runs could have given; nil unless the figure is a
  /// percentile or the share of stale reads.
  var plausible: ClosedRange<Int64>?
  /// Whether the figure depends on which region happens to win an election.
  package internal(set) var hasRandomLeader: Bool = false
  /// The part of `value` that does no harm, because the cluster that waited was down.
  package internal(set) var excused: Int64 = 0
  /// The part of a downtime in which a cut is over, but TCP has not retransmitted yet.
  var timeInBackoff: Int64 = 0
  /// The index of a run that ended during the outage; nil if the outage ended in all runs.
  package var unrecoveredRun: Int?

  package init(value: Int64?, metric: Metric? = nil) { (self.value, self.metric) = (value, metric) }

  /// Whether the outage had not ended with the run, so that `value` is only a lower bound.
  package var isUnrecovered: Bool { unrecoveredRun != nil }

  /// The number by which designs are compared; nil if it has no upper bound.
  package var bound: Int64? { isUnrecovered ? nil : value }

  /// The labels that say whose figure this is, in a form that designs have in common.
  package var place: Labels {
    Labels(filter.pairs.filter { $0.name != .cluster && $0.name != .operation })
  }

  /// Returns whether the figure is of `other`, as far as both are known.
  package func belongs(to other: FaultPeriod?) -> Bool {
    guard let period, let other else { return true }
    return period.corresponds(to: other)
  }

  /// The difference between the highest and the lowest seed.
  package var spread: Int64 {
    let values = bySeed.compactMap(\.self)
    return (values.max() ?? 0) &- (values.min() ?? 0)
  }

  /// The index of the run that the figure is taken from.
  package var worstRun: Int {
    unrecoveredRun ?? bySeed.indices.max { bySeed[$0] ?? -1 < bySeed[$1] ?? -1 } ?? 0
  }

  /// Takes the figure from the worst of the runs whose outage has not ended, if there are any.
  mutating func markUnrecovered(in isUnrecovered: (_ run: Int) -> Bool) {
    unrecoveredRun = bySeed.indices.filter { bySeed[$0] ?? 0 > 0 && isUnrecovered($0) }
      .max { bySeed[$0] ?? 0 < bySeed[$1] ?? 0 }
    if let unrecoveredRun { value = bySeed[unrecoveredRun] }
  }

  /// Takes the figure from the oldest of the records that each run has cut short, if there are any.
  mutating func markUnfinished(by recordsOfRuns: [[MetricRecord]]) {
    let ages = recordsOfRuns.map { $0.compactMap(\.value.histogram?.max).max() }
    guard let oldest = ages.compactMap(\.self).max() else { return }
    (value, unrecoveredRun) = (oldest, ages.firstIndex(of: oldest))
  }

  /// Returns the worse of two figures, or `one` if they are equal. An outage that has not ended is
  /// worse than any that has.
  package static func worse(_ one: ScoreFigure?, _ other: ScoreFigure?) -> ScoreFigure? {
    guard let one, let other else { return one ?? other }
    return (other.bound ?? .max, other.value ?? .max) > (one.bound ?? .max, one.value ?? .max)
      ? other : one
  }
}

/// Takes figures from the metrics of an outcome.
struct FigureReader {
  let outcome: Outcome
  /// The only region to consider; nil for the worst one.
  let region: String?

  /// Returns a scalar, or the maximum of a distribution, in the worst seed and the worst region.
  /// `usualAge` is the age up to which work is merely in flight.
  func longest(
    _ metric: Metric, _ filter: Labels = .none, by label: LabelName = .region, usualAge: Int64 = 0
  ) -> ScoreFigure? {
    worstRegion(of: metric, filter, by: label) { worstSeed(metric, $0, usualAge: usualAge) }
  }

  /// Returns a scalar, or the maximum of a distribution, over all regions in the worst seed.
  func total(_ metric: Metric, _ filter: Labels = .none) -> ScoreFigure? {
    region == nil ? worstSeed(metric, filter) : nil
  }

  /// Returns the figure of the worst seed, for which `number` computes the value of a run.
  func computed(_ metric: Metric, _ filter: Labels = .none, number: (SeedResult) -> Int64?)
    -> ScoreFigure?
  {
    let values = outcome.runs.map(number)
    guard let worst = values.compactMap(\.self).max() else { return nil }
    var figure = ScoreFigure(value: worst, metric: metric)
    (figure.filter, figure.bySeed, figure.period) = (filter, values, outcome.focus)
    return figure
  }

  /// Returns a scalar, or the maximum of a distribution, in the worst seed.
  func worstSeed(_ metric: Metric, _ filter: Labels, usualAge: Int64 = 0) -> ScoreFigure? {
    let isScalar = metric.entry.kind == .scalar
    guard
      var figure = computed(
        metric, filter,
        number: { run in
          isScalar
            ? run.number(metric, filter) : run.histogram(metric, filter: filter)?.value(of: .max)
        })
    else { return nil }
    figure.statistic = isScalar ? .value : .max
    figure.markUnrecovered { outcome.runs[$0].isUnrecovered(metric, filter, usualAge: usualAge) }
    return figure
  }

  /// Returns the highest `figure` of the regions in which `metric` has data.
  func worstRegion(
    of metric: Metric, _ filter: Labels = .none, by label: LabelName = .region,
    figure: (Labels) -> ScoreFigure?
  ) -> ScoreFigure? {
    let regions = region.map { [$0] } ?? outcome.labelValues(label, of: metric)
    guard !regions.isEmpty else { return figure(filter) }
    let all = regions.compactMap { figure(Labels(filter.pairs + [.init(label, $0)])) }
    return Self.worst(of: all, among: regions.count, by: label)
  }

  /// Returns the highest of the `figures` of single regions, of which there are `count`.
  static func worst(of figures: [ScoreFigure], among count: Int, by label: LabelName)
    -> ScoreFigure?
  {
    guard var worst = figures.reduce(nil, ScoreFigure.worse) else { return nil }
    guard count > 1, let value = worst.value, value > 0 else { return worst }
    worst.region = worst.filter[label]
    worst.isEverywhere =
      figures.count == count
      && figures.allSatisfy {
        $0.value ?? 0 >= value - value / 20 && $0.isUnrecovered == worst.isUnrecovered
      }
    return worst
  }
}
