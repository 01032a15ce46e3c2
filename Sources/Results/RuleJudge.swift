import FedsimSimKernel
import FedsimStatistics

/// The value that one seed gives for a rule, or the reason why it gives none.
struct Vote {
  var seed: UInt64
  var value: Int64?
  var reason = ""
  /// The value that it could still reach, because the run ended before something that it measures;
  /// nil if it is final.
  var worstCase: Int64?
}

/// Judges one rule of one outcome.
struct RuleJudge {
  @CopyOnWrite var outcome: Outcome
  var others: [Outcome]

  func judge(_ rule: ExpectRule, index: Int) -> Judgement.Item {
    switch rule.subject {
    case .invariant(let name): judge(rule, index: index, invariant: name)
    case .answer(let expected): judge(rule, index: index, answer: expected)
    case .metric(let metric, let statistic):
      judge(rule, index: index, metric: metric, statistic: statistic)
    }
  }

  private func judge(_ rule: ExpectRule, index: Int, answer expected: ExpectRule.Answer)
    -> Judgement.Item
  {
    var item = Judgement.Item(index: index, rule: rule)
    let votes = outcome.runs.map { run in
      let request = run.request(ofStep: expected.step)
      guard run.isComplete || request?.ended != nil else {
        return Vote(seed: run.seed, reason: "the run was interrupted")
      }
      return Vote(seed: run.seed, value: request?.answer == expected.value ? 0 : 1)
    }
    decide(votes, into: &item)
    (item.actual, item.samples) = (Int64(item.failedSeeds.count), Int64(votes.count))
    let deciding = outcome.runs.first { $0.seed == item.worstSeed } ?? outcome.runs.first
    item.answer = deciding?.request(ofStep: expected.step)?.answer
    return item
  }

  private func judge(_ rule: ExpectRule, index: Int, invariant: String) -> Judgement.Item {
    var item = Judgement.Item(index: index, rule: rule)
    var breaches: [(seed: UInt64, count: Int)] = []
    for run in outcome.runs {
      let count = run.violations.count { $0.invariant == invariant }
      breaches.append((run.seed, count))
      if count > 0 {
        item.failedSeeds.append(run.seed)
      } else if run.isComplete, !run.untested.contains(invariant) {
        item.metSeeds.append(run.seed)
      } else {
        item.undecidedSeeds.append(run.seed)
      }
    }
    item.actual = Int64(breaches.reduce(0) { $0 + $1.count })
    item.samples = Int64(outcome.runs.count)
    item.worstSeed = item.failedSeeds.first
    if !item.failedSeeds.isEmpty {
      item.verdict = .failed
    } else if item.metSeeds.isEmpty || !item.undecidedSeeds.isEmpty {
      let isUntested = outcome.runs.contains { $0.isComplete && $0.untested.contains(invariant) }
      item.reason =
        outcome.runs.isEmpty
        ? "no runs"
        : isUntested ? "no event in the run exercised this invariant" : "the run was interrupted"
    } else {
      item.verdict = .met
    }
    return item
  }

  private func judge(
    _ rule: ExpectRule, index: Int, metric: Metric, statistic: Statistic
  ) -> Judgement.Item {
    var item = Judgement.Item(index: index, rule: rule)
    let own = outcome.value(metric, statistic, filter: rule.filter, window: rule.window)
    item.samples = own.samples
    var votes = outcome.votes(own, of: statistic, atLeast: rule.minSamples)
    for (index, run) in outcome.runs.enumerated()
    where metric.isLossOfData && votes[index].value == nil && run.number(.lossUnknown) ?? 0 > 0 {
      votes[index].reason = "the loss is unknown, because nothing replaces the lost primary"
    }
    for (index, run) in outcome.runs.enumerated() where votes[index].value != nil {
      votes[index].worstCase = run.worstCase(
        of: metric, statistic, filter: rule.filter, window: rule.window)
    }
    if let name = rule.versus {
      guard let other = others.first(where: { $0.name == name }) else {
        item.verdict = .notJudged
        item.reason = "needs 'fedsim compare' with \(name)"
        return item
      }
      let theirs = other.votes(
        other.value(metric, statistic, filter: rule.filter, window: rule.window),
        of: statistic, atLeast: rule.minSamples)
      votes = Self.ratios(votes, theirs, name)
    } else if let against = rule.against {
      let theirs = outcome.votes(
        outcome.value(
          against.metric, against.statistic, filter: against.filter, window: against.window),
        of: against.statistic, atLeast: rule.minSamples)
      votes =
        against.relation == .ratio
        ? Self.ratios(votes, theirs, "the reference metric")
        : zip(votes, theirs).map(Self.difference)
    }
    decide(votes, into: &item)
    return item
  }

  /// Paired ratios in parts per million; a seed that only one side ran does not count.
  private static func ratios(_ mine: [Vote], _ theirs: [Vote], _ name: String) -> [Vote] {
    let bySeed = Dictionary(theirs.map { ($0.seed, $0) }, uniquingKeysWith: { first, _ in first })
    return mine.compactMap { vote in
      guard let other = bySeed[vote.seed] else { return nil }
      guard let a = vote.value else { return vote }
      guard let b = other.value else {
        return Vote(seed: vote.seed, reason: "\(name): \(other.reason)")
      }
      if b == 0 {
        return a == 0
          ? Vote(seed: vote.seed, value: 1_000_000)
          : Vote(seed: vote.seed, reason: "cannot divide by \(name), whose value is 0")
      }
      func ratio(_ value: Int64) -> Int64 {
        Int64(clamping: (Int128(value) * 1_000_000 + Int128(b) / 2) / Int128(b))
      }
      return Vote(seed: vote.seed, value: ratio(a), worstCase: vote.worstCase.map(ratio))
    }
  }

  private static func difference(_ mine: Vote, _ theirs: Vote) -> Vote {
    guard let a = mine.value else { return mine }
    guard let b = theirs.value else {
      return Vote(seed: mine.seed, reason: "the reference metric: \(theirs.reason)")
    }
    return Vote(seed: mine.seed, value: a - b, worstCase: mine.worstCase.map { $0 &- b })
  }

  private func decide(_ measured: [Vote], into item: inout Judgement.Item) {
    let rule = item.rule
    let votes = measured.map { $0.withdrawnIfItCouldExceed(rule) }
    var values: [Int64] = []
    for vote in votes {
      guard let value = vote.value else {
        item.undecidedSeeds.append(vote.seed)
        continue
      }
      values.append(value)
      if rule.comparison.holds(value, rule.limit) {
        item.metSeeds.append(vote.seed)
      } else {
        item.failedSeeds.append(vote.seed)
      }
    }
    let isUpperLimit = rule.comparison.isUpperLimit
    let best = values.sorted { isUpperLimit ? $0 < $1 : $0 > $1 }
    if let worst = best.last, !rule.comparison.holds(worst, rule.limit) {
      item.worstSeed = votes.first { $0.value == worst }?.seed
    }
    let undecided = votes.first { $0.value == nil }?.reason
    item.actual = rule.hold.deciding(best, of: votes.count, isUpperLimit)
    item.verdict = rule.hold.verdict(rule, best, seeds: votes.count)
    if item.verdict == .undecided {
      item.reason = undecided ?? "the scenarios have no seed in common"
      let lowerBounds = zip(measured, votes).filter { $1.value == nil }.compactMap(\.0.value)
      item.actual = lowerBounds.max() ?? item.actual
    }
  }
}

extension Vote {
  /// Returns a vote without a value if this one meets an upper limit only because the run ended.
  fileprivate func withdrawnIfItCouldExceed(_ rule: ExpectRule) -> Vote {
    guard rule.comparison.isUpperLimit, let value, let worstCase,
      rule.comparison.holds(value, rule.limit), !rule.comparison.holds(worstCase, rule.limit)
    else { return self }
    return Vote(
      seed: seed,
      reason: "it was still growing when the run ended; use a longer duration, or a fault that ends"
    )
  }
}

extension ExpectRule.Comparison {
  /// Whether small values are the good ones.
  public var isUpperLimit: Bool { self == .below || self == .atMost }
}

extension Outcome {
  /// A value only for seeds that ran to their end and have enough samples. Nothing counted is 0.
  func votes(
    _ values: MetricValues, of statistic: Statistic, atLeast minSamples: Int64
  ) -> [Vote] {
    zip(runs, values.perSeed).map { run, own in
      if !run.isComplete {
        return Vote(seed: run.seed, reason: "the run was interrupted")
      }
      guard let value = own.value ?? (statistic == .count ? 0 : nil) else {
        return Vote(seed: run.seed, reason: "no data")
      }
      if own.samples < minSamples {
        return Vote(
          seed: run.seed, reason: "only \(own.samples) of the required \(minSamples) samples")
      }
      return Vote(seed: run.seed, value: value)
    }
  }
}

extension ExpectRule.Hold {
  /// Returns the number of `seeds` that must meet the limit; 0 when the median decides.
  func needed(of seeds: Int) -> Int {
    switch self {
    case .everySeed: seeds
    case .percent(let share): (seeds * Swift.min(Swift.max(share, 0), 100) + 99) / 100
    case .median: 0
    }
  }

  /// The value that decides: `best` holds the decided seeds' values, the best first.
  func deciding(_ best: [Int64], of seeds: Int, _ isUpperLimit: Bool) -> Int64? {
    guard let worst = best.last else { return nil }
    switch self {
    case .everySeed: return worst
    case .median: return Interval(of: best)?.median
    case .percent:
      let rank = needed(of: seeds)
      return rank == 0 ? best.first : best[Swift.min(rank, best.count) - 1]
    }
  }

  /// Failed or met only when no undecided seed could turn it.
  func verdict(_ rule: ExpectRule, _ best: [Int64], seeds: Int) -> Judgement.Verdict {
    guard seeds > 0, !best.isEmpty else { return .undecided }
    let holding = best.count { rule.comparison.holds($0, rule.limit) }
    let failing = best.count - holding
    switch self {
    case .everySeed, .percent:
      let needed = needed(of: seeds)
      if failing > seeds - needed { return .failed }
      return holding >= needed ? .met : .undecided
    case .median:
      guard best.count == seeds, let median = Interval(of: best)?.median else { return .undecided }
      return rule.comparison.holds(median, rule.limit) ? .met : .failed
    }
  }
}
