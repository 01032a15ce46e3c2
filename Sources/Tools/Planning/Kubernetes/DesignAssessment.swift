import FedsimControlPlane
import FedsimLayoutSearch
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The figures of one design over the trials that have been simulated. Further trials can only make
/// them worse.
package struct DesignAssessment: Sendable {
  package let design: Design
  /// The longest result of each trial, normal operation first.
  package let trials: [TrialResult]
  /// The trials that were left out, because the design could not win any more.
  package let skipped: [DesignTrial]
  package let cost: DesignCost
  /// Normal operation from the first trial, and each row of failures from its worst trial.
  package let card: Scorecard
  /// The same from the shortened trials alone, which have all seeds.
  private let shortenedCard: Scorecard
  private let shortened: [TrialResult]
  package let seedCount: Int
  /// Whether every trial has become steady, and whether every one has been simulated to its end.
  package let isCovered: Bool
  package let isWhole: Bool

  /// `results` has the shortened run of each trial, and its whole run if that is another one.
  init(
    _ design: Design, _ results: [(shortened: TrialResult, whole: TrialResult?)],
    skipped: [DesignTrial], _ request: KubernetesRequest
  ) {
    shortened = results.map(\.shortened)
    self.design = design
    self.skipped = skipped
    trials = results.map { $0.whole ?? $0.shortened }
    cost = DesignCost(design, request, plan: trials[0].trial.plan, outcome: trials[0].outcome)
    shortenedCard = Self.card(of: shortened, cost: cost)
    // A whole run has only one seed, so the others still count with what has ended in them.
    let others = results.filter { $0.whole != nil }.map(\.shortened.closed)
    card = Self.card(of: trials + others, cost: cost)
    seedCount = shortened.map(\.outcome.runs.count).min() ?? 0
    isCovered = skipped.isEmpty && shortened.allSatisfy(\.isSettled)
    isWhole = isCovered && trials.allSatisfy(\.isWhole)
  }

  private static func card(of results: [TrialResult], cost: DesignCost) -> Scorecard {
    var card = results[0].card
    card[.cost] = ScoreFigure(value: cost.total)
    for result in results {
      let rows: [(row: ScoreRow, own: ScoreRow)] =
        switch result.trial.kind {
        case .normal, .outage: []
        case .badRollout: [(.badVersion, .badVersion)]
        case .clusterFault:
          [
            (.clusterFaultDowntime, .callDowntime), (.clusterFaultDeployBlocked, .deployBlocked),
            (.dataLoss, .dataLoss),
          ]
        }
      for (row, own) in rows { card[row] = ScoreFigure.worse(card[row], result.card[own]) }
      if result.trial.kind == .outage { card.addFailures(of: result.card) }
    }
    // The other trials lose nothing, which says nothing about the one that is still open.
    if results.contains(where: { $0.trial.event.losesPrimary && !$0.isSettled }),
      card[.dataLoss]?.value == 0
    {
      card[.dataLoss] = nil
    }
    // A later step of a progressive sync can overtake an earlier one, which a few seeds may not
    // show.
    if let gitOps = results[0].trial.plan.gitOps?.settings, gitOps.isCentral, gitOps.wave != nil {
      card[.badVersion] = ScoreFigure(value: nil)
    }
    return card
  }

  package var kind: Design.Kind { design.kind }

  /// Whether an outage has been found during which the users stay down.
  package var staysDown: Bool { card[.callDowntime].map { $0.value == nil } ?? false }

  /// Returns the trial of this `kind` with the longest downtime of users; nil if none was tried.
  package func worstTrial(of kind: DesignEvent.Kind) -> TrialResult? {
    worstTrial { $0.kind == kind }
  }

  /// Returns the same of the trials that are `chosen`, from whichever of its runs was the worst.
  package func worstTrial(where chosen: (DesignEvent) -> Bool) -> TrialResult? {
    let own = (trials + shortened.map(\.closed)).filter { chosen($0.trial.event) }
    let worst = own.map { $0.card[.callDowntime] }.reduce(nil, ScoreFigure.worse)
    return own.first { $0.card[.callDowntime] == worst }
  }

  package var worstOutage: TrialResult { worstTrial(of: .outage) ?? trials[0] }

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

  /// Returns the figure of `row`, which is zero at best while its trials are still to come.
  func bestCase(of row: ScoreRow) -> ScoreFigure? {
    card[row] ?? (isCovered || row.isNormal ? nil : ScoreFigure(value: 0))
  }

  /// Returns how much `row` varies between seeds. A few seeds can agree by chance, so it is at
  /// least a fifth, and for a downtime the 5 s by which the phase of a health check moves
  /// it.
  package func spread(of row: ScoreRow) -> Int64 {
    guard let figure = shortenedCard[row], row != .cost, row != .dataLoss else {
      return 0
    }
    let least: Int64 =
      switch row {
      case .callDowntime, .clusterFaultDowntime, .deployBlocked: 5_000_000_000
      // The p99 of calls within a region varies by milliseconds with the zones of the pods.
      case .callTail: 5_000_000
      // A few seconds of a rollout are no reason to choose a design.
      case .rollout: 30_000_000_000
      default: 0
      }
    return max(figure.spread, (figure.value ?? 0) / 5, least)
  }

  /// Returns the worst seed of `row`; nil if the figure has no bound.
  package func worstValue(of row: ScoreRow) -> Int64? {
    guard let figure = bestCase(of: row) else { return nil }
    guard let value = figure.value else { return row == .badVersion ? 1_000_000 : nil }
    return row.isNormal ? figure.bySeed.compactMap(\.self).reduce(value, max) : value
  }

  /// Returns the number that is compared with a limit: the worst seed, plus a margin for the seeds
  /// that were not simulated. It is nil if the figure has no bound.
  package func judgedValue(of row: ScoreRow) -> Int64? {
    guard let worst = worstValue(of: row) else { return nil }
    let spread = shortenedCard[row]?.spread ?? 0
    return switch row {
    case .cost, .badVersion, .dataLoss: worst
    // The takeover of a manager depends on several timers whose phases vary.
    case .deployBlocked: worst + max(spread, max(0, worst - fixedWait) / 2)
    default: worst + max(spread, worst / 5)
    }
  }

  /// The time for which the design's pipeline waits for a lost cluster, which no seed changes.
  private var fixedWait: Int64 { trials[0].trial.plan.gitOps?.settings.skipAfter?.nanoseconds ?? 0 }

  /// Returns the longest downtime with its margin in the outages that are `chosen`.
  func judgedDowntime(where chosen: (TrialResult) -> Bool) -> Int64 {
    (trials + shortened).filter { $0.trial.kind == .outage && chosen($0) }.compactMap {
      $0.card[.callDowntime]
    }
    .map { figure in figure.value.map { $0 + max(figure.spread, $0 / 5) } ?? .max }.max() ?? 0
  }

  /// Returns the longest downtime whose judged value meets `limit`.
  package func longestPassing(_ limit: DesignLimit) -> Int64 {
    min(limit.value / 6 * 5, limit.value - (shortenedCard[limit.row]?.spread ?? 0))
  }

  /// Returns those of `limits` that the design is known not to meet.
  package func failures(_ limits: [DesignLimit]) -> [DesignLimit] {
    limits.filter { limit in
      bestCase(of: limit.row) != nil && (limit.row != .rollout || trials[0].isSettled)
        && judgedValue(of: limit.row) ?? .max > limit.value
    }
  }

  /// Returns whether every figure is within its limit, although some lack the safety margin.
  package func failsOnlyByMargin(_ limits: [DesignLimit]) -> Bool {
    let missed = failures(limits)
    return !staysDown && !missed.isEmpty
      && missed.allSatisfy {
        card[$0.row]?.isUnrecovered != true && worstValue(of: $0.row) ?? .max <= $0.value
      }
  }

  /// Returns whether nothing that has been tried rules the design out.
  package func isViable(_ limits: [DesignLimit]) -> Bool { !staysDown && failures(limits).isEmpty }

  /// Returns whether whole trials have shown that it meets `limits`.
  package func passes(_ limits: [DesignLimit]) -> Bool { isWhole && isViable(limits) }
}
