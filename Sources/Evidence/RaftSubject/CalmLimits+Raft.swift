import HostileWorld
import Invariants
import SimKernel

extension CalmLimits {
  /// Creates the limits of our Raft: a read asks its leader, which asks a quorum, and may have to
  /// wait for the round before; a write waits for disks instead.
  init(of trial: Trial, _ options: RaftSubjectOptions) {
    self.init()
    let each = trial.optionsOfEach(options)
    let timeout = each.map(\.electionTimeout).max() ?? options.electionTimeout
    rest = timeout * 8
    session = each.map(\.sessionTimeout).min()
    // It looks once in each election timeout at who was heard in the last.
    resigning = each.allSatisfy(\.checkQuorum) ? timeout * 5 / 2 : nil
    if each.allSatisfy(\.checkQuorum) { loyalty = each.map { $0.electionTimeout / 2 }.min() }
    let way = trial.network.oneWay.flatMap { $0 }.max() ?? .zero
    func time(steps: Int64) -> SimDuration {
      let (network, disk) = (trial.network, trial.disk)
      return Self.sum(of: steps, least: way, mean: network.jitter, network.shape)
        + Self.sum(of: steps, least: disk.syncMinimum, mean: disk.syncMean, disk.shape)
    }
    sync = Self.sum(
      of: 1, least: trial.disk.syncMinimum, mean: trial.disk.syncMean, trial.disk.shape)
    // Where messages or windows are small, entries go one at a time: an overload is felt for long.
    let isNarrow = each.contains { $0.maxSizePerMessage < 1_000 || $0.maxInflightMessages < 8 }
    let isSlow = each.contains { $0.applyCost > .zero || $0.maxUncommittedSize > 0 }
    // Who was overtaken by the word of a commit hears it with the next heartbeat.
    let heartbeat = each.map(\.heartbeat).max() ?? options.heartbeat
    answer = isNarrow || isSlow ? nil : time(steps: 12) + heartbeat
    following = isNarrow || isSlow ? nil : time(steps: 8)
  }

  /// Returns more than `count` random times take together, but for one time in very many.
  private static func sum(
    of count: Int64, least: SimDuration, mean: SimDuration, _ shape: LatencyShape
  ) -> SimDuration {
    least * count + mean * (2 * count + shape.longest)
  }
}

extension Trial {
  /// The options of each node.
  func optionsOfEach(_ options: RaftSubjectOptions) -> [RaftSubjectOptions] {
    (0..<nodes).map { node in
      var own = options
      for word in self.options where word.node.map({ $0.index == node }) ?? true {
        _ = own.set(word.name, to: word.value)
      }
      return own
    }
  }
}
