import ConsensusTesting
import FedsimFederationSubject

extension FederatedCluster: PreparedSubject {
  /// The longest round trip that fits into the timeouts of a trial's federation, which are about a
  /// fifteenth of real ones. Every pair of cloud regions is closer.
  private static let longestRoundTrip: SimDuration = .milliseconds(500)

  package static var preparation: SubjectPreparation<FederatedCluster> {
    var preparation = SubjectPreparation<FederatedCluster>(
      runs: defaultClusterRuns, configuration: configuration)
    preparation.problems = problems
    preparation.runner = runner
    preparation.stateVersion = { $0.revision }
    preparation.describe = { cluster in
      let held = objects.compactMap { key in cluster.value(ofObject: key).map { "k\(key) = \($0)" }
      }
      return "holds [\(held.joined(separator: ", "))], has discovered \(cluster.discoveredClusters)"
        + ", resolves to \(cluster.resolvedClusters)"
    }
    preparation.adaptToScript = { $0.isScripted = true }
    preparation.problemWithRequest = problem(withRequest:)
    return preparation
  }

  /// Returns the trials and checks of `fedsim check --federation`.
  private static func configuration(for options: Options) -> SimulationConfiguration {
    var configuration = FederationCheck.configuration
    configuration.systemClockPause = nil
    configuration.subject.completeTrial = complete
    configuration.subject.explainOptions = FederationCheck.explainOptions
    configuration.subject.invariantCodes = InvariantTable.federationCodes
    if options.resolved.hasUncheckedDiscovery {
      configuration.subject.missingChecks = [
        "service discovery (F6, F7 and F16 do not apply to \(options.strategy))"
      ]
    }
    return configuration
  }

  private static func runner(
    options: Options, _ configuration: SimulationConfiguration, invariants: [ClusterInvariant<Self>]
  ) -> TrialRunner {
    var options = options
    options.roundTrip = configuration.regions?.roundTrips.upperBound ?? .zero
    var resolved = options.resolved
    resolved.disabledInvariants = configuration.disabledInvariants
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

extension FederatedCluster {
  /// Gives the clusters time to converge. In a calm trial, the federation is not varied, and each
  /// client uses the object that its own cluster owns unless there is a hub.
  private static func complete(
    _ trial: inout Trial, _ configuration: SimulationConfiguration, isCalm: Bool
  ) {
    trial.faults.faults = trial.faults.faults.map(FederationCheck.withoutLongTail)
    if let chosen = trial.healing?.settling {
      // Stores report errors for a fixed time, so a shorter trial needs longer to converge.
      let shortfall = max(.zero, FederationCheck.configuration.duration - trial.duration)
      let delay = chosen == .zero && !isCalm ? trial.longestAddedDelay : .zero
      trial.healing?.settling = max(chosen, FederationCheck.convergence + shortfall + delay)
    }
    guard isCalm else { return }
    trial.options = []
    for client in trial.clients.indices {
      let own = trial.clients[client].first.index
      for (index, operation) in trial.clients[client].operations.enumerated() {
        trial.clients[client].operations[index].command = operation.command.using(key: own)
      }
    }
  }

  private static func problem(withRequest command: ClientCommand) -> String? {
    if let key = command.key, !objects.contains(key) {
      return "the key is \(key), must be an object from 0 to \(objects.count - 1)"
    }
    if case .admin(FederationStep.deleteObject.rawValue, _, let object) = command,
      !objects.contains(Int(object))
    {
      return "the object is \(object), must be 0 to \(objects.count - 1)"
    }
    guard let value = command.written, Int32(exactly: value) == nil else { return nil }
    return "the value is \(value), must fit into an Int32"
  }
}

extension Trial {
  /// The longest time that a fault adds to a message or a sync, which may then outlast the faults.
  fileprivate var longestAddedDelay: SimDuration {
    let delays = faults.faults.filter { $0.kind == .delay || $0.kind == .diskSlow }.map { fault in
      let shape = LatencyShape(rawValue: fault.number(.shape)) ?? .exponential
      return fault.number(.addNs) + fault.number(.meanNs) * shape.longest
    }
    return SimDuration(nanoseconds: delays.max() ?? 0)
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
