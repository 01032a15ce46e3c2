import FedsimSimKernel
import FedsimStatistics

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
    let subject = ExpectRule.Operand(metric, statistic, filter: rule.filter, window: rule.window)
    let isUpperLimit = rule.comparison.isUpperLimit
    let hasStrictForm = StrictReader.applies(to: subject, asUpperLimit: isUpperLimit)
    func votes(_ subject: ExpectRule.Operand, in outcome: Outcome) -> [Vote] {
      outcome.votes(on: subject, atLeast: rule.minSamples, withStrictFigures: hasStrictForm)
    }
    var pooled = votes(subject, in: outcome)
    item.samples = pooled.reduce(0) { $0 + $1.samples }
    if let name = rule.versus {
      guard let other = others.first(where: { $0.name == name }) else {
        item.verdict = .notJudged
        item.reason = "needs 'fedsim compare' with \(name)"
        return item
      }
      pooled = pooled.related(to: votes(subject, in: other), by: .ratio, naming: name)
    } else if let against = rule.against {
      pooled = pooled.related(
        to: votes(against, in: outcome), by: against.relation, naming: "the reference metric")
    }
    var (lenient, strict) = (item, item)
    decide(pooled, into: &lenient)
    guard hasStrictForm else { return lenient }
    let tightened = pooled.map { $0.tightened(for: rule) }
    decide(tightened, into: &strict)
    let hidden = hiddenFigure(among: tightened, of: strict)
    if strict.actual == LimitFigure.unbounded { strict.actual = nil }
    item = outcome.hasStrictLimits ? strict : lenient
    item.strict = hidden.map { Judgement.StrictResult(verdict: strict.verdict, figure: $0) }
    return item
  }

  /// Returns the figure by which the strict `item` is not met, unless that is the pooled one.
  private func hiddenFigure(among votes: [Vote], of item: Judgement.Item) -> LimitFigure? {
    guard item.verdict != .met else { return nil }
    let seeds = item.verdict == .failed ? item.failedSeeds : item.undecidedSeeds + item.failedSeeds
    let unmet = votes.filter { seeds.contains($0.seed) }
    if let deciding = unmet.first(where: { $0.value == item.actual }), item.rule.hold == .everySeed,
      item.verdict == .failed
    {
      return deciding.hidden
    }
    return unmet.compactMap(\.hidden).worst(forUpperLimit: item.rule.comparison.isUpperLimit)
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

extension ExpectRule.Comparison {
  /// Whether small values are the good ones.
  public var isUpperLimit: Bool { self == .below || self == .atMost }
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
