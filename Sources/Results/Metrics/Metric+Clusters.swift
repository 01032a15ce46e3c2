extension Metric {
  /// The metrics of etcd clusters, their operators and the network, in the order of all output.
  static let clusterMetrics: [Metric] = [
    .commits, .elections, .leaderChanges, .stepDowns, .leaderless, .preVotes, .candidacies, .term,
    .led,
    .catchUp, .startUp, .queueWait, .overloadOffered, .overloadAchieved, .overloadStart,
    .overloadDuration, .databaseSize, .alarms, .stepTime,
    .stepsFailed, .lostWrites, .lostSpan, .downtime, .walFsync, .backendCommit, .wanBytes,
    .zoneBytes, .wanMessages,
  ]

  public static let commits = Metric(
    .scalar, "raft.commits", "Raft commits", .count, .neither, [.cluster], aliases: ["commits"],
    meaning: "Number of log entries that an etcd cluster committed and applied, including those of "
      + "the warm-up.")
  public static let elections = Metric(
    .scalar, "raft.elections", "leader elections", .count, .lower, [.cluster],
    aliases: ["elections"], row: Row(rank: 170),
    meaning: "Number of leader elections that were won in an etcd cluster, not counting its first "
      + "one.")
  public static let leaderChanges = Metric(
    .scalar, "raft.leaderChanges", "leader changes", .count, .lower, [.cluster],
    aliases: ["leaderChanges"],
    meaning: "Number of times that a different member became the leader of an etcd cluster.")
  public static let stepDowns: Metric = Metric(
    .scalar, "raft.stepDowns", "leaders that stepped down", .count, .lower, [.cluster],
    meaning: "Number of times that a running leader lost its role although a majority could reach "
      + "it, because heartbeats or their responses came too late. Transfers do not count.")
  public static let leaderless = Metric(
    .scalar, "raft.leaderless", "time without a leader", .duration, .lower, [.cluster],
    aliases: ["leaderless"], row: Row(rank: 180),
    meaning: "Total time in which an etcd cluster had no leader that a majority of its voters "
      + "could reach. Without a cluster filter, the times of all clusters are added up.")
  public static let preVotes = Metric(
    .scalar, "raft.preVotes", "pre-votes", .count, .lower, [.cluster], aliases: ["preVotes"],
    meaning: "Number of pre-vote rounds that members started.")
  public static let candidacies = Metric(
    .scalar, "raft.candidacies", "candidacies", .count, .lower, [.cluster],
    aliases: ["candidacies"],
    meaning: "Number of times that a member became a candidate and started an election in a new "
      + "term.")
  public static let term = Metric(
    .scalar, "raft.term", "highest term", .count, .lower, [.cluster], aliases: ["term"],
    meaning: "Highest Raft term that a member of an etcd cluster had reached at the end of the "
      + "run.")
  public static let led = Metric(
    .scalar, "raft.led", "time as leader", .duration, .neither, [.cluster, .region],
    aliases: ["led", "raft.timeAsLeader"],
    meaning: "Total time for which an etcd cluster's leader was in a given region, including the "
      + "warm-up.")
  public static let catchUp = Metric(
    .distribution, "raft.catchUp", "catch-up time", .duration, .lower, [.cluster, .region],
    aliases: ["catchUp"],
    meaning: "Time from the start of a member's process, or the end of a partition, until the "
      + "member has caught up or the run ends. It includes the time to open the database.")
  public static let startUp = Metric(
    .distribution, "raft.startUp", "member startup time", .duration, .lower, [.cluster, .region],
    meaning: "Time that a restarted member needed to open its database.")
  public static let queueWait = Metric(
    .distribution, "queue.wait", "queue wait", .duration, .lower, [.kind, .from, .to],
    meaning: "Waiting time in the queues of members and links, sampled every 100 ms whenever it is "
      + "at least 1 ms. The label `kind` is the resource, such as processor, diskThroughput or "
      + "bandwidth.")
  public static let overloadOffered = Metric(
    .scalar, "overload.offeredRate", "offered rate in overload", .rate, .neither,
    [.cluster, .kind],
    aliases: ["offeredRate"], aggregation: .atHighest(of: .overloadDuration),
    meaning: "Requests, or federated changes, that arrived per second during the worst overload, "
      + "which is a period of at least 1 s in which a resource was saturated and the backlog grew. "
      + "The label `kind` is the bottleneck.")
  public static let overloadAchieved = Metric(
    .scalar, "overload.achievedRate", "achieved rate in overload", .rate, .higher,
    [.cluster, .kind], aliases: ["achievedRate"], aggregation: .atHighest(of: .overloadDuration),
    meaning: "Requests, or federated changes, that completed per second during the worst overload, "
      + "which is a period of at least 1 s in which a resource was saturated and the backlog grew. "
      + "The label `kind` is the bottleneck.")
  public static let overloadStart: Metric = Metric(
    .scalar, "overload.start", "start of the overload", .duration, .neither, [.cluster, .kind],
    aggregation: .atHighest(of: .overloadDuration),
    meaning: "Time from the start of the run until the worst overload began.")
  public static let overloadDuration: Metric = Metric(
    .scalar, "overload.duration", "length of the overload", .duration, .lower, [.cluster, .kind],
    aggregation: .maximum,
    meaning: "Time for which the backlog grew during the worst overload. Without a cluster "
      + "filter, the overload metrics describe the longest one.")
  public static let databaseSize = Metric(
    .scalar, "store.size", "database size", .bytes, .lower, [.cluster], aliases: ["size"],
    meaning: "Size of the largest member database in an etcd cluster at the end of the run.")
  public static let alarms: Metric = Metric(
    .scalar, "store.alarms", "NOSPACE alarms", .count, .lower, [.cluster],
    meaning: "Number of times that an etcd cluster reached its quota and began to refuse writes.")
  public static let stepTime = Metric(
    .distribution, "operator.step", "operator step duration", .duration, .lower, [.cluster, .kind],
    aliases: ["step"], needs: [.steps],
    meaning: "Time from the start of a successful operator step, such as replacing a member, until "
      + "its completion. The label `kind` is the type of step.")
  public static let stepsFailed = Metric(
    .scalar, "operator.failed", "failed operator steps", .count, .lower, [.cluster, .kind],
    needs: [.steps],
    meaning: "Number of operator steps that were rejected, timed out or had not finished by the "
      + "end of the run. The label `kind` is the type of step.")
  public static let lostWrites = Metric(
    .scalar, "recovery.lostWrites", "acknowledged writes lost", .count, .lower, [.cluster],
    aliases: ["lostWrites"], needs: [.recoveryStep],
    meaning: "Number of acknowledged writes that were missing after an etcd cluster was restored "
      + "from a snapshot or restarted with --force-new-cluster.")
  public static let lostSpan = Metric(
    .scalar, "recovery.lostSpan", "data loss window (RPO)", .duration, .lower, [.cluster],
    aliases: ["lostSpan", "recovery.rpo"], needs: [.recoveryStep],
    meaning: "Time from the oldest lost write to the last write that was acknowledged before an "
      + "etcd cluster was restored from a snapshot or restarted with --force-new-cluster.")
  public static let downtime = Metric(
    .scalar, "recovery.downtime", "recovery time (RTO)", .duration, .lower, [.cluster],
    aliases: ["downtime", "recovery.rto"], needs: [.recoveryStep],
    meaning: "Time from the last acknowledged write before an etcd cluster was restored from a "
      + "snapshot, or restarted with --force-new-cluster, until the first acknowledged write "
      + "afterward. In a scenario without such a step, `downtime` means region.downtime.")
  public static let walFsync = Metric(
    .distribution, "disk.fsync", "WAL fsync", .duration, .lower, [.cluster, .region],
    aliases: ["fsync"],
    meaning: "Duration of each fsync of a member's write-ahead log, excluding the time spent "
      + "waiting for the disk.")
  public static let backendCommit = Metric(
    .distribution, "disk.commit", "backend commit", .duration, .lower, [.cluster, .region],
    aliases: ["commit"],
    meaning: "Duration of each commit of a member's backend database: two fsyncs plus the time to "
      + "write the data.")
  public static let wanBytes = Metric(
    .scalar, "network.wanBytes", "cross-region bytes", .bytes, .lower, [.from, .to, .kind],
    aliases: ["wanBytes"], row: Row(rank: 160, title: "cross-region traffic", isPerSecond: true),
    meaning: "Bytes sent between regions. The label `kind` is the type of traffic, such as raft, "
      + "client or change.")
  public static let zoneBytes: Metric = Metric(
    .scalar, "network.zoneBytes", "cross-zone bytes", .bytes, .lower, [],
    meaning: "Bytes sent between the zones of a region.")

  public static let wanMessages = Metric(
    .scalar, "network.wanMessages", "cross-region messages", .count, .lower, [.from, .to, .kind],
    aliases: ["wanMessages"],
    meaning: "Number of messages sent between regions. The label `kind` is the type of traffic, "
      + "such as raft, client or change.")
}
