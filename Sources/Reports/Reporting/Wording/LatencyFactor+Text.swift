import FedsimFindings
import FedsimResults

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

extension LatencyPart {
  /// As a row of the table says it.
  var title: String {
    switch self {
    case .clientWait: "retries, reconnects"
    case .clientLink: "client to member"
    case .serving: "member CPU"
    case .noLeader: "no leader known"
    case .memberDisk: "member disk"
    case .readBatch: "previous ReadIndex"
    case .forwarding: "forward to leader"
    case .leaderQueueAndDisk: "leader queue, fsync"
    case .replication: "quorum round trip"
    case .followerDisk: "follower fsync"
    case .commitNotice: "commit notification"
    case .apply: "apply"
    case .fanOut: "watch fan-out"
    case .eventLink: "member to watcher"
    case .reply: "response"
    }
  }
}

extension WhySplit {
  /// The region, followed by the cluster if the regions alone do not identify the splits.
  var label: String { shortRegion + (needsClusterName ? " (cluster \(cluster))" : "") }
}
