import ConsensusTesting
import FedsimFederationSubject

extension FederatedCluster: PreparedSubject {
  /// The longest round trip that fits into the timeouts of a trial's federation, which are about a
  /// fifteenth of real ones. Every pair of cloud regions is closer.
  private static let longestRoundTrip: SimDuration = .milliseconds(500)

  package static var preparation: SubjectPreparation<FederatedCluster> {
    var preparation = SubjectPreparation<FederatedCluster>(runs: defaultClusterRuns) { _ in
      var configuration = FederationCheck.configuration
      configuration.source = FederationTrials()
      configuration.systemClockPause = nil
      return configuration
    }
    preparation.problems = problems
    preparation.runner = runner
    return preparation
  }

  private static func runner(
    options: Options, _ configuration: SimulationConfiguration, invariants: [ClusterInvariant<Self>]
  ) -> TrialRunner {
    var options = options
    options.roundTrip = configuration.regions?.roundTrips.upperBound ?? .zero
    let resolved = options.resolved
    return TrialRunner.of(Self.self, options: options, configuration, invariants: invariants) {
      FederationCheck.observer(of: $0, resolved)
    }
  }

  private static func problems(with configuration: SimulationConfiguration) -> [String] {
    var problems: [String] = []
    let (sizes, allowed) = (configuration.members, FederationCheck.configuration.members)
    if sizes.clamped(to: allowed) != sizes {
      problems.append("members is \(sizes), must be within \(allowed) for a federation")
    }
    if configuration.spares != 0 || !configuration.commands.isEmpty {
      problems.append("a federation keeps its clusters, so it can have no spares or commands")
    }
    if configuration.steadyStateLimits != nil || configuration.electionDeadline != nil {
      problems.append(
        "a federation has its own limits, and no steadyStateLimits or electionDeadline; "
          + "compare summary.latency instead")
    }
    guard let regions = configuration.regions else { return problems }
    if regions.count > allowed.upperBound {
      problems.append(
        "regions has \(regions.count) regions, must have at most \(allowed.upperBound) for a "
          + "federation")
    }
    if regions.roundTrips.upperBound > longestRoundTrip {
      problems.append(
        "regions has a round trip of \(regions.roundTrips.upperBound.text), must have at most "
          + "\(longestRoundTrip.text) for a federation; a scenario can have longer ones")
    }
    return problems
  }
}

/// The trials of `fedsim check --federation`. In those without faults, the federation is not varied
/// either, and each client uses the object that its own cluster owns unless there is a hub.
private struct FederationTrials: TrialSource {
  func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
    var trial = FederationCheck.trial(seed: seed, configuration)
    // Stores report errors for a fixed time, so a shorter trial needs longer to converge.
    trial.healing?.settling += max(.zero, FederationCheck.configuration.duration - trial.duration)
    guard configuration.maximumFaults == 0 else { return trial }
    trial.options = []
    for client in trial.clients.indices {
      let own = trial.clients[client].first.index
      for (index, operation) in trial.clients[client].operations.enumerated() {
        trial.clients[client].operations[index].command = operation.command.using(key: own)
      }
    }
    return trial
  }
}

extension ClientCommand {
  fileprivate func using(key: Int) -> ClientCommand {
    switch self {
    case .get: .get(key: key)
    case .put(_, let value): .put(key: key, value: value)
    default: self
    }
  }
}
