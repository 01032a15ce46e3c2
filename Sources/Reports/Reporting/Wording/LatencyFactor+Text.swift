extension LatencyFactor {
  /// The name in tables.
  var name: String {
    switch self {
    case .replication: "quorum"
    case .leaderTrip: "trip to leader"
    case .clientTrip: "trip to member"
    case .leaderDisk: "leader fsync"
    case .followerDisk: "follower fsync"
    case .noLeader: "no leader"
    case .clientWait: "retries"
    case .serving: "member CPU"
    case .memberDisk: "member disk"
    case .readBatch: "ReadIndex wait"
    case .apply: "apply"
    case .fanOut: "watch fan-out"
    }
  }

  /// The words for the time in which the factor takes its usual course.
  var words: CauseWords {
    switch self {
    case .replication: "the round trip for a quorum"
    case .leaderTrip: "the round trip to the etcd leader"
    case .readBatch: "the wait for the previous ReadIndex"
    case .clientTrip: "the round trip from the clients to their member"
    case .leaderDisk: "the WAL fsync on the leader"
    case .followerDisk: "the WAL fsync on the followers"
    case .memberDisk: "the WAL fsync on the member that takes the request"
    case .noLeader: "the wait for a leader"
    case .clientWait: "failed attempts and retries"
    case .serving: "the CPU time within the etcd members"
    case .apply: "the wait until the member has applied earlier writes"
    case .fanOut: "the member's CPU, which encodes each event for every watcher"
    }
  }
}
