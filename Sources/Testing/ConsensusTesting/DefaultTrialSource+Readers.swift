import FedsimSwarm

extension DefaultTrialSource {
  /// Returns one or two clients that only read, and stay with their node while it does not name
  /// another leader. The other clients leave a node as soon as a write hangs, so they would seldom
  /// see what a deposed leader or a lagging replica still answers.
  ///
  /// There are none if the test asks for a single client, for no reads, or for a history check of
  /// its own.
  static func readers(of trial: Trial, _ configuration: SimulationConfiguration) -> [ClientScript] {
    guard configuration.clients.upperBound > 1, configuration.load.getWeight > 0,
      configuration.load.operations > 0, configuration.historyCheck == nil
    else { return [] }
    var draws = Draws(seed: trial.seed, .swarm, 23)
    let operations = configuration.load.operations
    let load = ClientLoad(
      operations: operations + operations / 2, keys: configuration.load.keys, putWeight: 0,
      swapWeight: 0, think: configuration.timescale / 3,
      timeout: min(configuration.load.timeout, max(.milliseconds(1), configuration.timescale / 2)))
    // A source that adds clients to a default trial is unlikely to use these IDs.
    let ids = [190, 191].prefix(draws.pick([1, 2])).filter { $0 >= trial.clients.count }
    return ids.map { id in
      var reader = load.script(
        client: id, nodes: trial.members, regions: trial.network.oneWay.count, seed: trial.seed)
      reader.first = NodeID(Int(draws.below(UInt64(trial.members))))
      reader.isSticky = true
      return reader
    }
  }
}
