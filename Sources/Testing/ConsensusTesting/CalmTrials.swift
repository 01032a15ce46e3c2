import FedsimSwarm

/// The trials without faults that a test with time limits or regions adds to its `runs`. Latency is
/// judged and measured only in a cluster that has settled, which other trials seldom allow.
enum CalmTrials {
  /// A calm trial precedes one in this many others.
  static let interval: Int = 4
  /// The lower half of the seed of every calm trial, and of hardly any other seed.
  private static let seedMark: UInt32 = 0xCA1A_CA1A
  /// The longest time that clients wait for the cluster to settle. A trial cannot last hours.
  private static let longestWait: SimDuration = .seconds(600)

  /// Returns whether a test with this configuration has calm trials.
  static func areNeeded(by configuration: SimulationConfiguration) -> Bool {
    configuration.regions != nil
      || configuration.steadyStateLimits != nil && configuration.checks.contains(.timeLimits)
  }

  /// Returns whether the trial of `seed` is calm.
  static func includes(_ seed: UInt64, _ configuration: SimulationConfiguration) -> Bool {
    UInt32(truncatingIfNeeded: seed) == seedMark && areNeeded(by: configuration)
  }

  /// Returns the seed of the calm trial that precedes the trial of `seed`.
  static func seed(before seed: UInt64) -> UInt64 { (seed >> 32) << 32 | UInt64(seedMark) }

  /// Returns the configuration from which a source draws a calm trial. It allows no faults, and
  /// asks for a client in each region unless the test has chosen their number.
  static func configuration(from original: SimulationConfiguration) -> SimulationConfiguration {
    var calm = original
    calm.maximumFaults = 0
    if let count = original.regions?.count, original.clients == original.defaults.clients {
      calm.clients = count...count
    }
    return calm
  }

  /// Returns the number of requests with which `client` finds the leader before it is measured.
  static func warmUpCount(of client: ClientScript) -> Int { client.operations.count > 1 ? 1 : 0 }

  /// Removes the faults of `trial`, and postpones its load until the cluster has settled.
  static func calm(_ trial: inout Trial, _ configuration: SimulationConfiguration) {
    trial.faults = FaultPlan()
    trial.healing?.core = nil
    trial.clients.removeAll(where: \.isSticky)
    // The latency from a region should not depend on which disk was drawn.
    if configuration.regions != nil { trial.disk = .ssd }
    let profile = (configuration.source as? SwarmSource)?.profile
    let timescale = profile?.timescale.upperBound ?? configuration.timescale
    let elected = min(longestWait, timescale * 6)
    let settling = configuration.steadyStateLimits?(trial).settlingTime ?? .zero
    let settled = elected + min(longestWait, max(timescale, settling))
    trial.duration = min(.seconds(3_600), settled + trial.duration)
    for index in trial.clients.indices {
      postpone(&trial.clients[index], warmUp: .zero + elected, load: .zero + settled)
    }
  }

  private static func postpone(_ client: inout ClientScript, warmUp: SimTime, load: SimTime) {
    let first = warmUpCount(of: client)
    for index in client.operations.indices {
      switch client.operations[index].start {
      // An operator's command prepares the cluster, and keeps its time.
      case _ where client.operations[index].command.isOfOperator: break
      case _ where index < first: client.operations[index].start = .at(warmUp)
      case .at(let time): client.operations[index].start = .at(load + (time - .zero))
      case .think(let pause) where index == first:
        client.operations[index].start = .at(load + pause)
      case .think: break
      }
    }
  }
}

extension ClientCommand {
  fileprivate var isOfOperator: Bool { if case .admin = self { true } else { false } }
}
