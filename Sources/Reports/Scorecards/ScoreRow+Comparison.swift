// The rule by which one figure is clearly worse than another. Comparisons, advice, sweeps and plans
// all decide by it.
extension ScoreRow {
  /// The most that the random phases of timers are assumed to add to a time, in nanoseconds.
  package static let longestChance: Int64 = 5_000_000_000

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

  /// Returns whether `high` exceeds `low` by more than the margin, and by more than noise.
  /// `isConfirmed` says that the caller repeats the comparison with other seeds.
  package func isClearlyWorse(
    figure high: ScoreFigure, than low: ScoreFigure, isConfirmed: Bool = false
  ) -> Bool {
    guard high.bound == nil || high.exceedsSamplingError(of: low) else { return false }
    let chance = isConfirmed ? 0 : chance(in: low, beside: high)
    let noise = max(leastDifference, Self.spread(from: low, to: high), chance)
    return isClearlyWorse(high.bound, than: low.bound, spread: noise)
  }

  /// The least difference of a latency that users notice. That of a p99 is five times as large.
  private var leastDifference: Int64 {
    guard let measured, unit == .nanoseconds else { return 0 }
    return measured.quantity.leastHarm / (measured.isTail ? 2 : 10)
  }

  /// Returns the difference that the variation between seeds can explain. Percentiles pool their
  /// seeds, so only the variation towards each other counts for them.
  private static func spread(from low: ScoreFigure, to high: ScoreFigure) -> Int64 {
    guard high.plausible != nil, let lowValue = low.value, let highValue = high.value
    else { return max(high.spread, low.spread) }
    let rise = (low.bySeed.compactMap(\.self).max() ?? lowValue) &- lowValue
    let fall = highValue &- (high.bySeed.compactMap(\.self).min() ?? highValue)
    return rise &+ fall
  }

  /// Returns the difference that few seeds cannot tell from luck, although they agree. The figures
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
    return min(max(luck, leastChance), Self.longestChance) / seeds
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
