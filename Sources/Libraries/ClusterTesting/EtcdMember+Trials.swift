import ConsensusTesting
import FedsimRaftSubject

extension EtcdMember: PreparedSubject {
  package static var preparation: SubjectPreparation<EtcdMember> {
    SubjectPreparation(runs: defaultClusterRuns, configuration: configuration)
  }

  /// Returns the checks of `fedsim check`, with faults and load that suit the election timeout.
  private static func configuration(for options: Options) throws(InvalidTrial)
    -> SimulationConfiguration
  {
    if let problem = options.problem { throw InvalidTrial(problems: [problem]) }
    let timeout = options.electionTimeout
    var configuration = RaftCheck(options: options.resolved).configuration
    configuration.checks.insert(.deterministic)
    configuration.source = EtcdTrials()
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

/// The default trials, with frequent snapshots and with etcd's transactions, leases and compactions
/// as the custom operations.
private struct EtcdTrials: TrialSource {
  /// Lets n1 campaign at once, so that latency is measured with the leader in the first region.
  private static let firstCampaign: ClientScript = ClientScript(
    id: ClientScript.limit - 1,
    operations: [
      PlannedOperation(.admin(name: "campaign", node: NodeID(0), value: 0), .at(.zero))
    ])

  func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
    var trial = DefaultTrialSource().trial(seed: seed, configuration)
    var draws = Draws(seed: seed, .swarm, 25)
    let codes = SwarmProfile.raft.customCodes
    for client in trial.clients.indices {
      for (index, operation) in trial.clients[client].operations.enumerated() {
        guard case .custom(_, let argument) = operation.command else { continue }
        trial.clients[client].operations[index].command =
          .custom(draws.pick(codes), argument: argument)
      }
    }
    // The logs are compared after this time.
    trial.healing?.settling = configuration.timescale * 5
    guard configuration.maximumFaults > 0 else {
      trial.clients.append(Self.firstCampaign)
      return trial
    }
    trial.options = [
      OptionWord("snapshotEvery", draws.pick([4, 8, 50])),
      OptionWord("snapshotKeep", draws.pick([0, 1, 5, 50])),
    ]
    return trial
  }
}
