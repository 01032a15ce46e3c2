import FedsimPlans
import FedsimScenarioFormat
import FedsimText

// Writes and describes the stalls that stand for the observed leader changes.
extension ImportedScenario {
  /// The stalls of the scenario; nil if it has none.
  var stalls: StallSchedule? {
    guard hasOwnEtcd, let observed = first.leaderChanges else { return nil }
    let rates = RequestType.allCases.flatMap(first.load.rates)
    return StallSchedule(
      observed, voters: first.members.members.count { !$0.isLearner },
      electionTimeout: first.etcd.electionTimeout, requestRate: rates.reduce(0) { $0 + $1.rate })
  }

  /// Whether the scenario is meant to reproduce leader changes.
  package var hasStalls: Bool { stalls != nil }

  /// The election timeouts that are worth comparing, as `--vary` takes them; nil if there are none.
  package var timeoutVariation: String? {
    guard let timeouts = stalls?.timeouts, timeouts.count > 1 else { return nil }
    return "electionTimeout=" + timeouts.joined(separator: ",")
  }

  /// Each voter, or its region if it is alone there. Those in the leader's region come first.
  var placesOfStalls: [String] {
    let bytes = Array(probeScenario(.estimate).utf8)
    guard let plan = ScenarioReader.read(bytes: bytes, name: "import.json").plan else { return [] }
    let voters = plan.groups[0].members.filter { !$0.isLearner }
    return memberRegions.flatMap { region in
      let own = voters.filter { regions[$0.region].name == region }
      return own.count == 1 ? [region] : own.map(\.name)
    }
  }

  /// Returns a paragraph on the observed leader changes; nil if there are hardly any. `simulated`
  /// is their number in a run of the scenario.
  package func leaderChanges(simulated: Int64?) -> String? {
    guard let stalls else {
      guard hasOwnEtcd, let few = first.leaderChanges, few.cause == .maintenance else { return nil }
      return "A member has seen \(few.text). Starts, restarts and upgrades can explain so few, so "
        + "the scenario has no fault."
    }
    var sentences = ["A member has seen \(stalls.observed.text)."]
    if stalls.compression > 1 {
      sentences.append(
        "The scenario's stalls come \(Int(stalls.compression).grouped) times as often.")
    }
    if let simulated {
      sentences.append(
        "A run of \(stalls.duration.periodText) has \(simulated.grouped) simulated leader changes, "
          + "where the observed rate would give \(stalls.expectedChanges.grouped).")
    }
    return (sentences + [stalls.explanation]).joined(separator: " ")
  }

  /// A warning for each cluster whose leader changes more often than maintenance explains.
  func stallWarning(of cluster: ImportedCluster) -> String? {
    guard cluster.hasStalls, let observed = cluster.leaderChanges else { return nil }
    let cause = observed.cause == .unexplained ? "the network" : "a disk"
    return "a member has seen \(observed.text), "
      + (hasStalls
        ? "so the scenario assumes stalls of \(cause)"
        : "which points to stalls of \(cause) that the scenario lacks")
  }
}
