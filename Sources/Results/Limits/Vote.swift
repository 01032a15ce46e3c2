import FedsimStatistics

/// The value that one seed gives for a rule, or the reason why it gives none.
struct Vote {
  var seed: UInt64
  /// The value of the answered requests of all regions together.
  var value: Int64?
  var reason: String = ""
  /// The value that it could still reach, because the run ended before something that it measures;
  /// nil if it is final.
  var worstCase: Int64?
  var samples: Int64 = 0
  /// The figures that a strict limit must all meet.
  var strictFigures: [LimitFigure] = []
  /// The one of those that has replaced `value`.
  private(set) var hidden: LimitFigure?
  /// The name of a load that a strict limit covers, and that has sent nothing.
  var idleLoad: String?

  init(seed: UInt64, value: Int64? = nil, reason: String = "") {
    (self.seed, self.value, self.reason) = (seed, value, reason)
  }

  /// Returns the vote under `strictLimits`, which is never more favorable than this one.
  func tightened(for rule: ExpectRule) -> Vote {
    var vote = withWorstFigure(for: rule)
    let fails = vote.value.map { !rule.comparison.holds($0, rule.limit) } ?? false
    if let idleLoad, !fails { vote.hidden = LimitFigure(idleLoad: idleLoad) }
    return vote
  }

  private func withWorstFigure(for rule: ExpectRule) -> Vote {
    let isUpperLimit = rule.comparison.isUpperLimit
    func meets(_ value: Int64) -> Bool { rule.comparison.holds(value, rule.limit) }
    guard let worst = strictFigures.worst(forUpperLimit: isUpperLimit) else { return self }
    var vote = self
    let isWorse = value.map { isUpperLimit ? worst.value > $0 : worst.value < $0 }
    // Failed requests can exceed a limit although no request has a latency.
    if isWorse ?? (worst.isUnbounded && !meets(worst.value)) {
      (vote.value, vote.hidden) = (worst.value, worst)
    }
    if let ongoing = strictFigures.filter(\.isOngoing).worst(forUpperLimit: isUpperLimit),
      let value = vote.value, meets(value), meets(worstCase ?? value)
    {
      (vote.worstCase, vote.hidden) = (.max, ongoing)
    }
    return vote
  }

  /// Returns a vote without a value if this one may meet its limit only because a load has sent
  /// nothing, or because the run ended.
  func withdrawnIfItCouldExceed(_ rule: ExpectRule) -> Vote {
    if let reason = hidden?.idleLoadClause { return Vote(seed: seed, reason: reason) }
    guard rule.comparison.isUpperLimit, let value, let worstCase,
      rule.comparison.holds(value, rule.limit), !rule.comparison.holds(worstCase, rule.limit)
    else { return self }
    return Vote(seed: seed, reason: Self.reasonForCutShort(rule.subject))
  }

  /// Returns why a limit is undecided. A lag or an overload may have had its maximum earlier.
  private static func reasonForCutShort(_ subject: ExpectRule.Subject) -> String {
    let remedy = "use a longer duration, or a fault that ends"
    return switch subject {
    case .metric(.overloadDuration, _):
      "the run ended before the backlog of an overload was worked off; use a longer duration"
    case .metric(.syncLag, _): "changes were still waiting when the run ended; \(remedy)"
    default: "it was still growing when the run ended; \(remedy)"
    }
  }

  /// Returns this vote divided by `other`, or less `other`, whose owner has the given `name`.
  fileprivate func related(to other: Vote, by relation: ExpectRule.Operand.Relation, name: String)
    -> Vote
  {
    var vote = self
    vote.idleLoad = idleLoad ?? other.idleLoad
    vote.strictFigures = strictFigures.paired(with: other.strictFigures).compactMap { own, theirs in
      var figure = own
      guard !theirs.isUnbounded, let value = relation.apply(own.value, theirs.value) else {
        return nil
      }
      if !own.isUnbounded { figure.value = value }
      return figure
    }
    guard let own = value else { return vote }
    guard let theirs = other.value else {
      return Vote(seed: seed, reason: "\(name): \(other.reason)")
    }
    guard let result = relation.apply(own, theirs) else {
      return Vote(seed: seed, reason: "cannot divide by \(name), whose value is 0")
    }
    vote.value = result
    vote.worstCase = worstCase.flatMap { relation.apply($0, theirs) }
    return vote
  }
}

extension [Vote] {
  /// Sets each vote against that of the same seed in `others`. A seed that only one side ran does
  /// not count.
  func related(to others: [Vote], by relation: ExpectRule.Operand.Relation, naming name: String)
    -> [Vote]
  {
    // Never iterated.
    let bySeed = Dictionary(others.map { ($0.seed, $0) }) { first, _ in first }
    return compactMap { vote in
      bySeed[vote.seed].map { vote.related(to: $0, by: relation, name: name) }
    }
  }
}

extension ExpectRule.Operand.Relation {
  /// Returns the difference, or the ratio in parts per million; nil for a division by zero.
  fileprivate func apply(_ value: Int64, _ reference: Int64) -> Int64? {
    let (value, reference) = (Int128(value), Int128(reference))
    guard self == .ratio else { return Int64(clamping: value - reference) }
    guard reference != 0 else { return value == 0 ? 1_000_000 : nil }
    return Int64(clamping: (value * 1_000_000 + reference / 2) / reference)
  }
}

extension Outcome {
  /// Returns the vote of each run. Only one that ran to its end and has enough samples has a value.
  func votes(on subject: ExpectRule.Operand, atLeast minSamples: Int64, withStrictFigures: Bool)
    -> [Vote]
  {
    runs.map { run in
      let (value, samples) = run.pooledValue(of: subject)
      var vote = Vote(seed: run.seed)
      vote.samples = samples
      guard run.isComplete else {
        vote.reason = "the run was interrupted"
        return vote
      }
      if withStrictFigures {
        vote.strictFigures = StrictReader(run: run, subject: subject).figures
        vote.idleLoad = run.idleLoad(coveredBy: subject)
      }
      if subject.metric.isLossOfData, value == nil || samples < minSamples,
        run.number(.lossUnknown) ?? 0 > 0
      {
        vote.reason = "the loss is unknown, because nothing replaces the lost primary"
      } else if value == nil {
        vote.reason = "no data"
      } else if samples < minSamples {
        vote.reason = "only \(samples) of the required \(minSamples) samples"
      } else {
        vote.value = value
        vote.worstCase = run.worstCase(
          of: subject.metric, subject.statistic, filter: subject.filter, window: subject.window)
      }
      return vote
    }
  }
}

extension SeedResult {
  /// Returns the value of `subject` over all that it selects, and the number of samples behind it.
  fileprivate func pooledValue(of subject: ExpectRule.Operand) -> (value: Int64?, samples: Int64) {
    let (metric, filter, window) = (subject.metric, subject.filter, subject.window)
    let withoutData: Int64? = subject.statistic == .count ? 0 : nil
    guard metric.entry.kind == .scalar else {
      let samples = histogram(metric, filter: filter, window: window)
      return (samples?.value(of: subject.statistic) ?? withoutData, samples?.count ?? 0)
    }
    let scalar = scalarOrZero(metric, filter: filter, window: window)
    return (scalar?.value ?? withoutData, scalar?.samples ?? 0)
  }
}
