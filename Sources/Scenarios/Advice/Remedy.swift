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

  init(_ overrides: String..., field: String, risk: String = "") {
    (self.overrides, self.field, self.risk) = (overrides, field, risk)
  }

  /// The paths of the settings that the change sets.
  var keys: [Substring] { overrides.map { $0.prefix { $0 != "=" } } }

  /// Returns the changes that could improve the rows `targets`, the most promising first. A change
  /// that the scenario does not accept is dropped when it is read.
  package static func candidates(for plan: Plan, _ outcome: Outcome, targets: [ScoreRow])
    -> [Remedy]
  {
    // A change has to improve the worst harm, so no other is worth a rerun.
    let worst = Scorecard(outcome).harms.isEmpty ? targets : Array(targets.prefix(1))
    func wants(_ rows: ScoreRow...) -> Bool { rows.contains(where: worst.contains) }
    let catalog = RemedyCatalog(plan: plan, outcome: outcome)
    // No timer cures an overload, although one may hide it for the length of a run.
    if plan.faults.isEmpty,
      outcome.runs.contains(where: { $0.records.contains(where: \.isRequestOverload) })
    {
      return catalog.forLatency
    }
    let hasFailedCalls = wants(.callDowntime, .callsFailed)
    let groups: [(Bool, [Remedy])] = [
      (plan.faults.count > 1 && targets.contains { !$0.isNormal }, catalog.withoutEachFault),
      (hasFailedCalls || wants(.dataLoss), catalog.forDatabases),
      (hasFailedCalls || wants(.callTailInFault, .callMedian), catalog.forCalls),
      (targets.contains(.badVersion), catalog.forBadVersions),
      (hasFailedCalls && targets.contains(.apiDowntime), catalog.otherPlacements),
      (hasFailedCalls || wants(.podsMissingFor, .podsDown), catalog.forLostPods),
      (wants(.podsMissingFor), catalog.otherPlacements),
      (wants(.healthyNotReady, .healthyEvicted, .nodesUnmanaged), catalog.forHealthyNodes),
      (
        wants(.apiDowntime, .requestsFailed, .requestsFailedInFault, .deployBlocked, .leasesLost),
        catalog.forDowntime
      ),
      (wants(.deployBlocked, .deployPartlyBlocked), catalog.forGitOpsPod),
      (hasFailedCalls && targets.contains(.healthyNotReady), catalog.forHealthyNodes),
      (wants(.lagMedian, .lagLongest), catalog.forLag),
      (wants(.rollout, .rolloutInFault), catalog.forRollouts),
      (!hasFailedCalls, catalog.forLatency),
    ]
    return groups.filter(\.0).flatMap(\.1).reduce(into: []) { kept, remedy in
      if !kept.contains(where: { $0.overrides == remedy.overrides }) { kept.append(remedy) }
    }
  }
}
