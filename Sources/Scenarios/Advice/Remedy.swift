import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// A change of a scenario that `--advise` tries.
package struct Remedy: Sendable {
  /// The values of `--set` that make the change.
  package var overrides: [String]
  /// The real flag or field; for the removal of a fault, the clause that describes the fault.
  package let field: String
  /// A sentence on a cost that the scenario may not show; empty if none is known.
  package let risk: String
  /// Whether the change removes a fault, which tests a cause and is not advice.
  package var removesFault: Bool = false
  /// Whether the change gives a service more pods.
  var addsPods: Bool = false

  init(_ overrides: String..., field: String, risk: String = "", addsPods: Bool = false) {
    self.overrides = overrides
    self.field = field
    self.risk = risk
    self.addsPods = addsPods
  }

  /// The paths of the settings that the change sets.
  var keys: [Substring] { overrides.map { $0.prefix { $0 != "=" } } }

  /// Returns the changes that could improve the targets of advice, the most promising first. A
  /// change that the scenario does not accept is dropped when it is read.
  package static func candidates(for plan: Plan, _ outcome: Outcome) -> [Remedy] {
    let (card, catalog) = (Scorecard(outcome), RemedyCatalog(plan: plan, outcome: outcome))
    // No timer cures an overload, although one may hide it for the length of a run.
    if plan.faults.isEmpty,
      outcome.runs.contains(where: { $0.records.contains(where: \.isRequestOverload) })
    {
      return catalog.forLatency
    }
    let (concerns, targets) = (Advice.concerns(of: card), Advice.targets(of: card))
    let lists = (card.harms.isEmpty ? [targets] : targets.map { [$0] }).map {
      candidates(for: $0, among: concerns, catalog)
    }
    // The targets take turns, so that the limit on reruns leaves some to each of them.
    let all = (0..<(lists.map(\.count).max() ?? 0)).flatMap { turn in
      lists.compactMap { $0.dropFirst(turn).first }
    }
    let tests = plan.faults.count > 1 && concerns.contains { !$0.isNormal }
    return ((tests ? catalog.withoutEachFault : []) + all).reduce(into: []) { kept, remedy in
      if !kept.contains(where: { $0.overrides == remedy.overrides }) { kept.append(remedy) }
    }
  }

  /// Returns the changes that could improve any of the rows `wanted`.
  private static func candidates(
    for wanted: [ScoreRow], among concerns: [ScoreRow], _ catalog: RemedyCatalog
  ) -> [Remedy] {
    func wants(_ rows: ScoreRow...) -> Bool { rows.contains(where: wanted.contains) }
    let hasFailedCalls = wants(.callDowntime, .callsFailed)
    let groups: [(Bool, [Remedy])] = [
      (hasFailedCalls || wants(.podsMissingFor, .rollout, .rolloutInFault), catalog.forCapacity),
      (hasFailedCalls || wants(.dataLoss), catalog.forDatabases),
      (hasFailedCalls || wants(.callTailInFault, .callMedian), catalog.forCalls),
      (concerns.contains(.badVersion), catalog.forBadVersions),
      (hasFailedCalls && concerns.contains(.apiDowntime), catalog.otherPlacements),
      (hasFailedCalls || wants(.podsMissingFor, .podsDown), catalog.forLostPods),
      (wants(.podsMissingFor), catalog.otherPlacements),
      (wants(.deployBlocked, .deployPartlyBlocked, .rolloutInFault), catalog.forGitOps),
      (wants(.healthyNotReady, .healthyEvicted, .nodesUnmanaged), catalog.forHealthyNodes),
      (
        wants(.apiDowntime, .requestsFailed, .requestsFailedInFault, .deployBlocked, .leasesLost),
        catalog.forDowntime
      ),
      (hasFailedCalls && concerns.contains(.healthyNotReady), catalog.forHealthyNodes),
      (wants(.lagMedian, .lagLongest), catalog.forLag),
      (wants(.rollout, .rolloutInFault), catalog.forRollouts),
      (!hasFailedCalls, catalog.forLatency),
    ]
    return groups.filter(\.0).flatMap(\.1)
  }
}
