import FedsimStatistics

/// Judges whether a metric is worse than in a baseline by more than a tolerance, as `--fail-on`
/// asks. It reads the same figures as an expectation does, and compares them seed by seed.
package struct RegressionJudge {
  /// What the seeds show, from the most favorable.
  package enum Verdict: Comparable, Sendable {
    case within
    /// The change is beyond the tolerance, but could be luck.
    case doubtful
    /// The tolerance is met so far, but work that the end of the run cut short could exceed it.
    case cutShort
    /// The tolerance is met, but a load that the metric covers has sent nothing.
    case idleLoad
    case noData
    case beyond
  }

  /// The change of one group of clients.
  package struct Change: Sendable, Equatable {
    package var verdict: Verdict
    package var place: Labels = .none
    /// The value divided by that of the baseline: the median of the seeds' ratios, or the ratio of
    /// their totals if only that is beyond the tolerance.
    package var ratio: Double = 1
    package var isOfTotals: Bool = false
    /// The numbers of seeds that both designs have, and of those that are worse.
    package var seeds: Int = 0
    package var worseSeeds: Int = 0
    /// The largest share of requests that failed in a seed in which they decide only this design's
    /// statistic, in parts per million; nil if there is no such seed.
    package var unansweredShare: Int64?
    /// Whether the shares of failed requests were compared, because they decide both statistics.
    package var isOfFailures: Bool = false
  }

  /// The change of the pooled figure, and the worst one under `strictLimits`.
  package struct Result: Sendable, Equatable {
    package let pooled: Change
    package let strict: Change
  }

  /// The values of one seed.
  private struct Sample {
    var base: Int64
    var value: Int64
    /// The value if the work that the end of the run has cut short never ends.
    var worstCase: Int64
    var unansweredShare: Int64 = 0
    let startsAlike: Bool
  }

  /// The strict figures of one place in one seed.
  private typealias StrictSample = (own: LimitFigure, base: LimitFigure, startsAlike: Bool)

  /// The probability of luck below which a sign test is significant.
  private static let significance: Double = 0.01
  /// The largest difference within a seed that counts as a tie, in parts per million.
  private static let largestTie: Int64 = 100_000

  private let subject: ExpectRule.Operand
  /// The worsening that is tolerated, in parts per million.
  private let tolerance: Int64

  package init(_ metric: Metric, _ statistic: Statistic, tolerance: Int64) {
    precondition(metric.entry.better != .neither, "\(metric) cannot get worse")
    (subject, self.tolerance) = (ExpectRule.Operand(metric, statistic), tolerance)
  }

  private var isLowerBetter: Bool { subject.metric.entry.better == .lower }

  package func judge(_ outcome: Outcome, against baseline: Outcome) -> Result {
    let isStrict = StrictReader.applies(to: subject, asUpperLimit: isLowerBetter)
    let bases = baseline.votes(on: subject, atLeast: 0, withStrictFigures: isStrict)
    let votes = outcome.votes(on: subject, atLeast: 0, withStrictFigures: isStrict)
    let (leaders, baseLeaders) = (StartingLeaders(outcome), StartingLeaders(baseline))
    // If the baseline never finishes its work either, unfinished work is ignored.
    let baselineFinishes = bases.contains { $0.worstCase == nil }
    var pooled: [Sample] = []
    var byPlace: [Labels: [StrictSample]] = [:]
    for (run, vote) in votes.enumerated() {
      guard let index = bases.firstIndex(where: { $0.seed == vote.seed }) else { continue }
      let startsAlike = baseLeaders.startsLike(leaders, run: index, otherRun: run)
      if let base = bases[index].value, let value = vote.value {
        let worstCase = baselineFinishes ? vote.worstCase ?? value : value
        pooled.append(
          Sample(base: base, value: value, worstCase: worstCase, startsAlike: startsAlike))
      }
      for (own, base) in vote.strictFigures.paired(with: bases[index].strictFigures) {
        byPlace[own.place, default: []].append((own, base, startsAlike))
      }
    }
    let whole = change(in: pooled)
    let places = byPlace.keys.sorted { ($0.pairs.count, $0) < ($1.pairs.count, $1) }
    var all = places.flatMap { changes(at: $0, byPlace[$0] ?? []) }
    // The answered requests of a baseline that fails more often are only its quickest ones.
    if all.isEmpty || whole.verdict == .cutShort || !failsLessOften(byPlace[.none] ?? []) {
      all.insert(whole, at: 0)
    }
    if let name = (votes + bases).compactMap(\.idleLoad).first {
      all.append(Change(verdict: .idleLoad, place: Labels([.init(.load, name)])))
    }
    let worst = all.max {
      ($0.verdict, $0.unansweredShare ?? 0) < ($1.verdict, $1.unansweredShare ?? 0)
    }
    return Result(pooled: whole, strict: worst ?? whole)
  }

  /// Returns whether the baseline leaves at least twice as large a share of its work unanswered.
  private func failsLessOften(_ seeds: [StrictSample]) -> Bool {
    let own = seeds.reduce(0) { $0 + $1.own.unansweredShare }
    let base = seeds.reduce(0) { $0 + $1.base.unansweredShare }
    return base > 0 && base >= 2 * own
  }

  /// Returns the change of the strict figures of one place, and that of its failures if these
  /// decide the statistic in both designs.
  private func changes(at place: Labels, _ seeds: [StrictSample]) -> [Change] {
    let values = seeds.map { own, base, startsAlike in
      Sample(
        base: base.value, value: own.value,
        worstCase: own.isOngoing && !base.isOngoing ? .max : own.value,
        unansweredShare: own.unansweredShare, startsAlike: startsAlike)
    }
    var changes = [change(in: values)]
    if seeds.contains(where: { $0.own.isUnbounded && $0.base.isUnbounded }) {
      let shares = seeds.map { own, base, startsAlike in
        Sample(
          base: base.unansweredShare, value: own.unansweredShare, worstCase: own.unansweredShare,
          startsAlike: startsAlike)
      }
      changes.append(change(in: shares, least: Self.leastShare))
      changes[1].isOfFailures = true
    }
    for index in changes.indices { changes[index].place = place }
    return changes
  }

  /// The share of failures, in parts per million, that a few late requests can cause.
  private static let leastShare: Int64 = 5_000

  /// The value below which a figure is too small for its ratio to another to mean anything.
  private var leastValue: Int64 {
    switch subject.metric.entry.unit {
    case .duration: subject.metric.entry.kind == .scalar ? 1_000_000_000 : 1_000_000
    case .ratio: Self.leastShare
    case .count, .bytes, .rate: 1
    }
  }

  private func change(in samples: [Sample], least: Int64? = nil) -> Change {
    var change = change(of: \.value, in: samples, least: least ?? leastValue)
    guard change.verdict < .cutShort, samples.contains(where: { $0.worstCase != $0.value }) else {
      return change
    }
    let worstCase = self.change(of: \.worstCase, in: samples, least: least ?? leastValue)
    if worstCase.verdict == .beyond { change.verdict = .cutShort }
    return change
  }

  private func change(of value: (Sample) -> Int64, in samples: [Sample], least: Int64) -> Change {
    let pairs = samples.map { (base: max(0, $0.base), value: max(0, value($0))) }
    guard let ratios = PairedRatio(of: pairs) else { return Change(verdict: .noData) }
    let seeds = pairedSeeds(samples, value: value)
    var change = Change(verdict: .within, ratio: ratios.median)
    (change.seeds, change.worseSeeds) = (seeds.count, seeds.worseCount)
    let unanswered = samples.filter { $0.value == .max && $0.base != .max }
    change.unansweredShare = unanswered.map(\.unansweredShare).max()
    let isMedianBeyond = isBeyondTolerance(ratios.median)
    if !isMedianBeyond {
      // A regression in fewer than half of the seeds leaves the median unchanged.
      let differing = pairs.filter { $0.base != .max || $0.value != .max }
      let base = differing.reduce(0.0) { $0 + Double($1.base) }
      let total = differing.reduce(0.0) { $0 + Double($1.value) }
      guard total != base, isBeyondTolerance(total / base) else { return change }
      (change.ratio, change.isOfTotals) = (total / base, true)
    }
    // With fewer than six seeds there is no confidence interval, and the median decides alone.
    let isSure = isMedianBeyond && !(ratios.isConfidence && ratios.includesOne)
    let isSignificant =
      seeds.chanceOfLuck <= Self.significance || seeds.isFarWorseInSome(least: least)
    change.verdict = isSure || isSignificant ? .beyond : .doubtful
    return change
  }

  private func pairedSeeds(_ samples: [Sample], value: (Sample) -> Int64) -> PairedSeeds {
    let pairs = samples.map { sample in
      PairedSeeds.Pair(
        reference: isLowerBetter ? sample.base : value(sample),
        value: isLowerBetter ? value(sample) : sample.base, startsAlike: sample.startsAlike)
    }
    let tie = Int128(min(tolerance, Self.largestTie))
    return PairedSeeds(pairs) { Int64(Int128($0) * tie / 1_000_000) }
  }

  private func isBeyondTolerance(_ ratio: Double) -> Bool {
    let worsening = isLowerBetter ? ratio - 1 : 1 - ratio
    return (worsening * 1_000_000).rounded() > Double(tolerance)
  }
}
