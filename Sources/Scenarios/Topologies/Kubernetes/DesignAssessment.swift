import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The figures of one design over all of its trials.
package struct DesignAssessment: Sendable {
  package let design: Design
  /// The trials with their outcomes and scorecards, normal operation first.
  package let trials: [(trial: DesignTrial, outcome: Outcome, card: Scorecard)]
  package let cost: DesignCost
  /// Normal operation from the first trial, and each row of failures from its worst trial.
  package private(set) var card: Scorecard

  init(
    _ design: Design, _ trials: [DesignTrial], _ outcomes: [Outcome], _ request: KubernetesRequest
  ) {
    self.design = design
    self.trials = zip(trials, outcomes).map { trial, outcome in
      var card = Scorecard(outcome)
      if request.base.excusesLostUsers, !trial.lostSites.isEmpty {
        let others = request.base.users.filter { !trial.lostSites.contains($0.site) }
        card[.callDowntime] = others.map { Scorecard(outcome, region: $0.site.name)[.callDowntime] }
          .reduce(nil, ScoreFigure.worse)
      }
      for row in [ScoreRow.callDowntime, .deployBlocked, .podsMissingFor]
      where trial.kind == .outage
        && (card[row]?.isUnrecovered == true || card[row]?.value ?? 0 > request.longestRecovery)
      {
        card[row]?.value = nil
      }
      return (trial, outcome, card)
    }
    cost = DesignCost(design, request, plan: trials[0].plan, outcome: outcomes[0])
    card = self.trials[0].card
    card[.cost] = ScoreFigure(value: cost.total)
    for (trial, _, own) in self.trials {
      if trial.kind == .outage { card.addFailures(of: own) }
      if trial.kind == .badRollout { card[.badVersion] = own[.badVersion] }
    }
  }

  /// Whether the users are served again during every outage.
  package var survives: Bool { card[.callDowntime]?.value != nil }

  /// The outage with the longest downtime of users.
  package var worstOutage: (trial: DesignTrial, outcome: Outcome, card: Scorecard) {
    trials.first { $0.trial.kind == .outage && $0.card[.callDowntime] == card[.callDowntime] }
      ?? trials[0]
  }

  /// Returns the difference between the highest and the lowest seed in `row`.
  func spread(of row: ScoreRow) -> Int64 {
    let values = card[row]?.bySeed.compactMap(\.self) ?? []
    return (values.max() ?? 0) - (values.min() ?? 0)
  }

  /// Returns the number that is compared with a limit: the worst seed, plus a margin for the seeds
  /// that were not simulated. It is nil if the figure has no bound.
  package func judgedValue(of row: ScoreRow) -> Int64? {
    guard let figure = card[row], let value = figure.value else { return nil }
    let worst = max(value, figure.bySeed.compactMap(\.self).max() ?? 0)
    return switch row {
    case .cost, .badVersion: value
    // The takeover of a manager depends on several timers whose phases vary.
    case .deployBlocked: worst + max(spread(of: row), worst / 2)
    default: worst + max(spread(of: row), worst / 5)
    }
  }

  /// Returns those of `limits` that the design does not meet.
  package func failures(_ limits: [DesignLimit]) -> [DesignLimit] {
    limits.filter { judgedValue(of: $0.row) ?? .max > $0.value }
  }

  package func passes(_ limits: [DesignLimit]) -> Bool { survives && failures(limits).isEmpty }
}
