import ConsensusTesting
import FedsimRaftSubject

extension EtcdMember: PreparedSubject {
  package static var preparation: SubjectPreparation<EtcdMember> {
    var preparation = SubjectPreparation<EtcdMember>(
      runs: defaultClusterRuns, configuration: configuration)
    // This specializes the simulator for etcd here. An unoptimized test would run its generic form.
    preparation.runner = {
      TrialRunner.withUsualObservers(Self.self, options: $0, $1, invariants: $2)
    }
    preparation.stateVersion = { $0.view.version }
    preparation.adaptToScript = { options in
      options.isScripted = true
      // With etcd's default, a test can read the whole log.
      options.overrides.append(OptionWord("snapshotEvery", 100_000))
    }
    preparation.problemWithRequest = problem(withRequest:)
    return preparation
  }

  /// Returns the checks of `fedsim check`, with faults and load that suit the election timeout.
  private static func configuration(for options: Options) throws(InvalidTrial)
    -> SimulationConfiguration
  {
    if let problem = options.problem { throw InvalidTrial(problems: [problem]) }
    let timeout = options.electionTimeout
    var configuration = RaftCheck(options: options.resolved).configuration
    configuration.checks.insert(.deterministic)
    configuration.source = DefaultTrialSource()
    configuration.subject.completeTrial = complete
    configuration.systemClockPause = nil
    configuration.timescale = timeout
    configuration.duration = timeout * 20
    configuration.recoveryLimit = max(.seconds(10), timeout * 60)
    configuration.load = ClientLoad(operations: 25, think: timeout / 2, timeout: timeout * 3)
    configuration.load.customWeight = 3
    if let limits = configuration.steadyStateLimits {
      configuration.steadyStateLimits = { trial in
        var own = limits(trial)
        if !trial.clients.contains(where: \.hasSession) { own.sessionLifetime = nil }
        return own
      }
    }
    return configuration
  }
}

extension EtcdMember {
  /// Lets n1 campaign at once, so that latency is measured with the leader in the first region.
  private static let firstCampaign: ClientScript = ClientScript(
    id: ClientScript.limit - 1,
    operations: [
      PlannedOperation(.admin(name: "campaign", node: NodeID(0), value: 0), .at(.zero))
    ])

  /// Adds frequent snapshots and the time to compare the logs, unless the source has chosen them.
  /// The load's custom operations become etcd's transactions, leases and compactions.
  private static func complete(
    _ trial: inout Trial, _ configuration: SimulationConfiguration, isCalm: Bool
  ) {
    var draws = Draws(seed: trial.seed, .swarm, 25)
    let codes = SwarmProfile.raft.customCodes
    for client in trial.clients.indices {
      for (index, operation) in trial.clients[client].operations.enumerated() {
        guard case .custom(0, let argument) = operation.command else { continue }
        trial.clients[client].operations[index].command =
          .custom(draws.pick(codes), argument: argument)
      }
    }
    if trial.healing?.settling == .zero { trial.healing?.settling = configuration.timescale * 5 }
    if isCalm {
      let hasRoom = !trial.clients.contains { $0.id == firstCampaign.id }
      if hasRoom { trial.clients.append(firstCampaign) }
      return
    }
    let snapshots = [
      OptionWord("snapshotEvery", draws.pick([4, 8, 50])),
      OptionWord("snapshotKeep", draws.pick([0, 1, 5, 50])),
    ]
    let chosen = trial.options.map(\.name)
    trial.options += snapshots.filter { !chosen.contains($0.name) }
  }

  private static func problem(withRequest command: ClientCommand) -> String? {
    if case .custom = command { return "etcd's custom operations are internal to its trials" }
    guard let key = command.key, !(0..<1_000 ~= key) else { return nil }
    return "the key is \(key), must be 0 to 999"
  }
}
