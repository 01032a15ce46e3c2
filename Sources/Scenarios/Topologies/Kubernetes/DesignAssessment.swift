import FedsimControlPlane
import FedsimLayoutSearch
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// What one trial has shown.
package struct TrialResult: Sendable {
  package let trial: DesignTrial
  package let outcome: Outcome
  /// Its figures. An outage that will not end before its fault has no value.
  package let card: Scorecard
  /// Whether a longer run would tell nothing more.
  let isSettled: Bool

  init(_ trial: DesignTrial, _ outcome: Outcome, _ request: KubernetesRequest) {
    var card = Scorecard(outcome)
    if !trial.excusedSites.isEmpty {
      let others = request.base.users.filter { !trial.excusedSites.contains($0.site) }
      card[.callDowntime] = others.map { Scorecard(outcome, region: $0.site.name)[.callDowntime] }
        .reduce(nil, ScoreFigure.worse)
    }
    func isOpen(_ row: ScoreRow, beyond limit: Int64) -> Bool {
      card[row]?.isUnrecovered == true || card[row]?.value ?? 0 > limit
    }
    // A run is steady if it has spent its last three tenths without an outage that could still end.
    let steady = trial.length.nanoseconds / 10 * 7
    let isTransient = outcome.labelValues(.kind, of: .deployBlockedBy).contains(
      Blocker.gitOpsPod.rawValue)
    let isChanging =
      trial.kind == .normal
      ? card[.rollout]?.value == nil
      : trial.canRecover && isOpen(.callDowntime, beyond: steady)
        || trial.kind == .outage && isTransient && isOpen(.deployBlocked, beyond: steady)
    isSettled = trial.isWhole || !isChanging
    for row in [ScoreRow.callDowntime, .deployBlocked, .podsMissingFor]
    where (isSettled || row != .callDowntime) && !trial.plan.faults.isEmpty
      && isOpen(row, beyond: DesignTrial.longestRecovery(in: trial.length))
    {
      card[row]?.value = nil
    }
    (self.trial, self.outcome, self.card) = (trial, outcome, card)
  }
}

/// The figures of one design over the trials that have been simulated.
package struct DesignAssessment: Sendable {
  package let design: Design
  /// The results, normal operation first.
  package let trials: [TrialResult]
  /// The trials that were left out, because the design had failed already.
  package let skipped: [DesignTrial]
  package let cost: DesignCost
  /// Normal operation from the first trial, and each row of failures from its worst trial.
  package private(set) var card: Scorecard

  init(
    _ design: Design, _ trials: [TrialResult], skipped: [DesignTrial], _ request: KubernetesRequest
  ) {
    (self.design, self.trials, self.skipped) = (design, trials, skipped)
    cost = DesignCost(design, request, plan: trials[0].trial.plan, outcome: trials[0].outcome)
    card = trials[0].card
    card[.cost] = ScoreFigure(value: cost.total)
    for result in trials {
      switch result.trial.kind {
      case .normal: break
      case .outage: card.addFailures(of: result.card)
      case .badRollout: card[.badVersion] = result.card[.badVersion]
      case .clusterFault:
        for (row, own) in [
          (ScoreRow.clusterFaultDowntime, ScoreRow.callDowntime),
          (.clusterFaultDeployBlocked, .deployBlocked),
        ] {
          card[row] = ScoreFigure.worse(card[row], result.card[own])
        }
      }
    }
    // A later step of a progressive sync can overtake an earlier one, which a few seeds may not
    // show.
    if trials[0].trial.plan.gitOps?.settings.isCentral == true, card[.badVersion] != nil {
      card[.badVersion] = ScoreFigure(value: 1_000_000)
    }
  }

  /// Whether every trial has been simulated to its end.
  package var isComplete: Bool { skipped.isEmpty && trials.allSatisfy(\.isSettled) }
  package var seedCount: Int { trials.map(\.outcome.runs.count).min() ?? 0 }

  /// Whether no outage has been found during which the users stay down.
  package var survives: Bool { card[.callDowntime]?.value != nil }

  /// The outage with the longest downtime of users.
  package var worstOutage: TrialResult {
    let outages = trials.filter { $0.trial.kind == .outage }
    return outages.first { $0.card[.callDowntime] == card[.callDowntime] } ?? outages.first
      ?? trials[0]
  }

  /// The workers and the replicas of each site when a run begins.
  package var regions: [(site: Site, nodes: Int, replicas: Int?)] {
    let (plan, outcome) = (trials[0].trial.plan, trials[0].outcome)
    return plan.sites.indices.filter { plan.workersByRegion[$0] > 0 }.map { region in
      let others = plan.kubernetes.reduce(0) { sum, cluster in
        sum + plan.workerCount(of: cluster, in: region) * cluster.settings.podsPerNode
      }
      let pods = outcome.value(
        .podsTotal, .value, filter: Labels([.init(.region, plan.regions[region].name)]))
      return (
        plan.sites[region], plan.workersByRegion[region],
        pods.present.first.map { Int($0) - others }
      )
    }
  }

  /// Returns how much `row` varies between seeds. For a time from one seed, a fifth is assumed.
  func spread(of row: ScoreRow) -> Int64 {
    guard let figure = card[row], row.unit == .nanoseconds else { return 0 }
    return figure.bySeed.count > 1 ? figure.spread : (figure.value ?? 0) / 5
  }

  /// Returns the number that is compared with a limit: the worst seed, plus a margin for the seeds
  /// that were not simulated. It is nil if the figure has no bound.
  package func judgedValue(of row: ScoreRow) -> Int64? {
    guard let figure = card[row], let value = figure.value else { return nil }
    let worst = max(value, figure.bySeed.compactMap(\.self).max() ?? 0)
    return switch row {
    case .cost, .badVersion: value
    // The takeover of a manager depends on several timers whose phases vary.
    case .deployBlocked: worst + max(figure.spread, worst / 2)
    default: worst + max(figure.spread, worst / 5)
    }
  }

  /// Returns those of `limits` that the design is known not to meet.
  package func failures(_ limits: [DesignLimit]) -> [DesignLimit] {
    limits.filter { limit in
      let isKnown =
        isComplete || card[limit.row] != nil && (limit.row != .rollout || trials[0].isSettled)
      return isKnown && judgedValue(of: limit.row) ?? .max > limit.value
    }
  }

  package func passes(_ limits: [DesignLimit]) -> Bool {
    isComplete && survives && failures(limits).isEmpty
  }
}
