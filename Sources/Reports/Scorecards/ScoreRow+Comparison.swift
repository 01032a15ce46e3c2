import FedsimResults

// The rule by which one figure is clearly worse than another. Comparisons, advice, sweeps and plans
// all decide by it.
extension ScoreRow {
  /// The most that the random phases of timers are assumed to add to a time, in nanoseconds.
  package static let longestChance: Int64 = 5_000_000_000
  /// The probability of luck below which the seeds decide alone, as nine of nine do. It is small
  /// because every row is tested in both directions.
  private static let significance: Double = 0.0025

  /// Returns the difference from `value` that is too small to matter: a tenth, and at least 1 ms or
  /// 0.1 percentage points. Costs are exact, so for them it is 2%.
  package func margin(at value: Int64) -> Int64 {
    let least: Int64 = unit == .nanoseconds ? 1_000_000 : unit == .partsPerMillion ? 1_000 : 0
    return max(least, value / (unit == .microdollars ? 50 : 10))
  }

  /// Returns whether `high` exceeds `low` by more than the margin, and than the `spread` that seeds
  /// can explain. A nil value has no bound.
  package func isClearlyWorse(_ high: Int64?, than low: Int64?, spread: Int64 = 0) -> Bool {
    guard let low else { return false }
    guard let high else { return true }
    return Int128(high) - Int128(low) > max(margin(at: low), spread)
  }

  /// Returns whether `high` is worse than `low` by more than luck. `startsAlike` is that of
  /// `PairedSeeds.Pair` for each run. `isConfirmed` says that the caller repeats the comparison
  /// with other seeds.
  package func isClearlyWorse(
    figure high: ScoreFigure, than low: ScoreFigure, startsAlike: [Bool] = [],
    isConfirmed: Bool = false
  ) -> Bool {
    guard let lowValue = low.bound, let highValue = high.bound else {
      return isClearlyWorse(high.bound, than: low.bound)
    }
    let seeds = pairedSeeds(of: high, against: low, startsAlike: startsAlike)
    let isSignificant = seeds.chanceOfLuck <= Self.significance
    guard isClearlyWorse(highValue, than: lowValue, spread: leastDifference),
      high.exceedsSamplingError(of: low)
    else {
      // The worst seeds can tie although most others differ. A percentile pools all of them.
      return isSignificant && high.plausible == nil && !isClearlyWorse(lowValue, than: highValue)
    }
    if isSignificant || seeds.count == 0 || seeds.isFarWorseInSome(least: leastNotable) {
      return true
    }
    return seeds.isAlwaysWorse(byMoreThan: isConfirmed ? 0 : chance(in: low, beside: high))
  }

  /// Returns the values of two figures in each run that has both.
  package func pairedSeeds(
    of figure: ScoreFigure, against reference: ScoreFigure, startsAlike: [Bool] = []
  ) -> PairedSeeds {
    let pairs = zip(reference.bySeed, figure.bySeed).enumerated().compactMap {
      run, values -> PairedSeeds.Pair? in
      guard case (let reference?, let value?) = values else { return nil }
      let isAlike = startsAlike.indices.contains(run) && startsAlike[run]
      return PairedSeeds.Pair(reference: reference, value: value, startsAlike: isAlike)
    }
    return PairedSeeds(pairs) { max(margin(at: $0), leastDifference) }
  }

  /// The figure below which a multiple of it means nothing, such as a gap that is no downtime.
  private var leastNotable: Int64 {
    switch unit {
    case .nanoseconds: measured == nil ? 1_000_000_000 : leastDifference
    case .partsPerMillion: 5_000
    case .count, .bytesPerSecond, .microdollars: 1
    }
  }

  /// The least difference of a latency that users notice. That of a p99 is five times as large.
  private var leastDifference: Int64 {
    guard let measured, unit == .nanoseconds else { return 0 }
    return measured.quantity.leastHarm / (measured.isTail ? 2 : 10)
  }

  /// Returns the difference that too few seeds for a sign test cannot tell from luck. The figures
  /// of a failure depend on single elections and timers, which can double them. So does the usual
  /// latency of a design whose leader may just have been elected in a good place.
  private func chance(in low: ScoreFigure, beside high: ScoreFigure) -> Int64 {
    let seeds = Int64(min(low.bySeed.count, high.bySeed.count))
    guard seeds > 0, unit != .count, !isNormal || low.hasRandomLeader else { return 0 }
    // An election in the fault also decides whose requests are lost, and how far the later ones
    // travel. Between seeds of one design, that more than doubles these figures.
    let followsElection = !isNormal && low.hasRandomLeader && high.hasRandomLeader
    let factor: Int64 = followsElection || self == .requestsFailedInFault ? 2 : 1
    let luck = min(low.value ?? 0, Self.longestChance) * factor
    // A cut that ends just after a retransmission costs the whole wait for the next one.
    return (min(max(luck, leastChance), Self.longestChance) &+ high.timeInBackoff) / seeds
  }

  /// What luck can add to a figure of zero. A gap just under a second is no downtime, and a few
  /// requests that were only just in time could as well have failed.
  private var leastChance: Int64 {
    switch self {
    case .apiDowntime, .callDowntime: 2_000_000_000
    case .requestsFailed, .requestsFailedInFault, .callsFailed: 10_000
    default: 0
    }
  }
}

extension ScoreFigure {
  /// Returns whether this figure is above `other` whatever samples were drawn. That always holds
  /// for figures that are not estimated from samples.
  func exceedsSamplingError(of other: ScoreFigure) -> Bool {
    guard let own = plausible, let theirs = other.plausible else { return true }
    return own.lowerBound > theirs.upperBound
  }
}
