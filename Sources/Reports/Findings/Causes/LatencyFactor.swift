import FedsimResults

/// A group of latency components that have the same remedy, such as a closer leader.
package enum LatencyFactor: CaseIterable, Sendable {
  case replication, leaderTrip, clientTrip, leaderDisk, followerDisk, noLeader, clientWait
  case serving, memberDisk, readBatch, apply, fanOut

  package var parts: [LatencyPart] {
    switch self {
    case .replication: [.replication]
    case .leaderTrip: [.forwarding, .commitNotice]
    case .clientTrip: [.clientLink, .eventLink, .reply]
    case .leaderDisk: [.leaderQueueAndDisk]
    case .followerDisk: [.followerDisk]
    case .noLeader: [.noLeader]
    case .clientWait: [.clientWait]
    case .serving: [.serving]
    case .memberDisk: [.memberDisk]
    case .readBatch: [.readBatch]
    case .apply: [.apply]
    case .fanOut: [.fanOut]
    }
  }

  /// Returns the factor that adds most to `split`'s mean latency, with its time in nanoseconds.
  package static func largestFactor(_ split: WhySplit) -> (cause: LatencyFactor, time: Int64)? {
    allCases.map { (cause: $0, time: $0.time(in: split.mean)) }.filter { $0.time > 0 }.max {
      $0.time < $1.time
    }
  }

  /// Returns the sum of this cause's parts in `times`, which is indexed by `LatencyPart`.
  package func time(in times: [Int64]) -> Int64 { parts.reduce(0) { $0 + times[$1.rawValue] } }
}

extension WhySplit {
  /// Returns `time` as a rounded percentage of the mean latency.
  package func meanPercent(_ time: Int64) -> Int {
    let total = Int128(max(1, meanTotal))
    return Int((Int128(time) * 100 + total / 2) / total)
  }
}
