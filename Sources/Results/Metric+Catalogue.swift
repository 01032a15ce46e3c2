extension Metric {
  /// The metric named `name` in full or by an alias.
  public static func named(_ name: String) -> Metric? {
    Metric(rawValue: name) ?? allCases.first { $0.entry.aliases.contains(name) }
  }

  /// The catalogue's row of this metric.
  public var entry: Entry {
    switch self {
    case .writeLatency:
      distribution(
        "write latency", .duration, .lower, [.cluster, .load, .region], aliases: "write")
    case .readLatency:
      distribution("read latency", .duration, .lower, [.cluster, .load, .region], aliases: "read")
    case .staleReadLatency:
      distribution(
        "serializable read latency", .duration, .lower, [.cluster, .load, .region],
        aliases: "staleRead", "client.serializableRead.latency")
    case .resolveLatency:
      distribution(
        "service lookup latency", .duration, .lower, [.cluster, .load, .region], aliases: "resolve")
    case .callLatency:
      distribution(
        "service call latency", .duration, .lower, [.cluster, .load, .region], aliases: "call")
    case .updateLatency:
      distribution(
        "update latency", .duration, .lower, [.cluster, .load, .region], aliases: "update")
    case .keepAliveLatency:
      distribution(
        "keepalive latency", .duration, .lower, [.cluster, .load, .region], aliases: "keepAlive")
    case .watchDelay:
      distribution("watch delay", .duration, .lower, [.cluster, .from, .to], aliases: "watch")
    case .watchCommitDelay:
      distribution(
        "watch delay after commit", .duration, .lower, [.cluster, .from, .to],
        aliases: "watchCommit")
    case .watchRelistTime:
      distribution(
        "watch relist time", .duration, .lower, [.cluster, .region], aliases: "relistTime")
    case .operationsOffered:
      scalar("requests offered", .count, .neither, [.region], aliases: "offered")
    case .operationsSucceeded:
      scalar("successful requests", .count, .higher, [.region], aliases: "ok")
    case .operationsFailed: scalar("failed requests", .count, .lower, [.region], aliases: "failed")
    case .operationsPending:
      scalar("pending requests", .count, .neither, [.region], aliases: "pending")
    case .errors: scalar("errors", .count, .lower, [.region, .kind], aliases: "errors")
    case .conflicts: scalar("update conflicts", .count, .lower, [.region], aliases: "conflicts")
    case .okRatio: scalar("success rate", .ratio, .higher, [.region], aliases: "okRatio")
    case .okRate: scalar("throughput", .rate, .higher, [.region], aliases: "okRate")
    case .writeRate: scalar("write throughput", .rate, .higher, [.region], aliases: "rate")
    case .outage:
      scalar(
        "longest gap", .duration, .lower, [.cluster, .region], aliases: "outage",
        "client.longestGap")
    case .unserved:
      scalar(
        "downtime", .duration, .lower, [.cluster, .region, .operation], aliases: "unserved",
        "client.downtime")
    case .downtimeStage:
      scalar(
        "downtime by stage", .duration, .lower, [.cluster, .region, .operation, .kind, .to],
        aliases: "unservedStage", "client.downtimeStage")
    case .absent:
      scalar(
        "time clients were offline", .duration, .lower, [.region], aliases: "absent",
        "client.offlineTime")
    case .unavailable:
      scalar(
        "degraded seconds", .ratio, .lower, [.region], aliases: "unavailable",
        "client.degradedRatio")
    case .resolveWrong:
      scalar(
        "lookups with dead endpoints", .count, .lower, [.region], aliases: "wrong",
        "client.resolve.deadEndpoints")
    case .resolveWrongFor:
      scalar(
        "dead endpoint returned for", .duration, .lower, [.region], aliases: "wrongFor",
        "client.resolve.deadEndpointAge")
    case .resolveLocalRatio:
      scalar("lookups with local endpoint", .ratio, .higher, [.region], aliases: "localRatio")
    case .callsToDead:
      scalar(
        "calls to dead endpoints", .count, .lower, [.region], aliases: "dead",
        "client.call.deadEndpoints")
    case .callsToDeadFor:
      scalar(
        "dead endpoint called for", .duration, .lower, [.region], aliases: "deadFor",
        "client.call.deadEndpointAge")
    case .leasesGranted: scalar("leases granted", .count, .neither, [.region], aliases: "granted")
    case .leasesLost: scalar("leases lost", .count, .lower, [.region], aliases: "lost")
    case .leaseKeysExpired:
      scalar("keys expired", .count, .lower, [.cluster], aliases: "expiredKeys")
    case .leaseExpiry:
      distribution("lease expiry time", .duration, .neither, [.cluster], aliases: "expiry")
    case .leaseOverdue:
      distribution("lease revocation delay", .duration, .lower, [.cluster, .kind])
    case .leasesPending: scalar("expired leases pending", .count, .lower, [.cluster])
    case .watchEventsPending: scalar("watch events pending", .count, .neither, [.region])
    case .watchEvents: scalar("watch events", .count, .neither, [.region], aliases: "events")
    case .watchRelists: scalar("watch relists", .count, .lower, [.region], aliases: "relists")
    case .watchResumes: scalar("resumed watches", .count, .lower, [.region], aliases: "resumes")
    case .watchProgress:
      scalar("watch progress notices", .count, .neither, [.region], aliases: "progress")
    case .commits: scalar("Raft commits", .count, .neither, [.cluster], aliases: "commits")
    case .elections: scalar("leader elections", .count, .lower, [.cluster], aliases: "elections")
    case .leaderChanges:
      scalar("leader changes", .count, .lower, [.cluster], aliases: "leaderChanges")
    case .leaderless:
      scalar("time without a leader", .duration, .lower, [.cluster], aliases: "leaderless")
    case .preVotes: scalar("pre-votes", .count, .lower, [.cluster], aliases: "preVotes")
    case .candidacies: scalar("candidacies", .count, .lower, [.cluster], aliases: "candidacies")
    case .term: scalar("highest term", .count, .lower, [.cluster], aliases: "term")
    case .led:
      scalar(
        "time as leader", .duration, .neither, [.cluster, .region], aliases: "led",
        "raft.timeAsLeader")
    case .catchUp:
      distribution("catch-up time", .duration, .lower, [.cluster, .region], aliases: "catchUp")
    case .startUp: distribution("member startup time", .duration, .lower, [.cluster, .region])
    case .queueWait: distribution("queue wait", .duration, .lower, [.kind, .from, .to])
    case .overloadOffered:
      scalar(
        "offered rate in overload", .rate, .neither, [.cluster, .kind], aliases: "offeredRate")
    case .overloadAchieved:
      scalar(
        "achieved rate in overload", .rate, .higher, [.cluster, .kind], aliases: "achievedRate")
    case .databaseSize: scalar("database size", .bytes, .lower, [.cluster], aliases: "size")
    case .stepTime:
      distribution("operator step duration", .duration, .lower, [.cluster, .kind], aliases: "step")
    case .stepsFailed: scalar("failed operator steps", .count, .lower, [.cluster, .kind])
    case .lostWrites:
      scalar("acknowledged writes lost", .count, .lower, [.cluster], aliases: "lostWrites")
    case .lostSpan:
      scalar(
        "data loss window (RPO)", .duration, .lower, [.cluster], aliases: "lostSpan", "recovery.rpo"
      )
    case .downtime:
      scalar(
        "recovery time (RTO)", .duration, .lower, [.cluster], aliases: "downtime", "recovery.rto")
    case .walFsync:
      distribution("WAL fsync", .duration, .lower, [.cluster, .region], aliases: "fsync")
    case .backendCommit:
      distribution("backend commit", .duration, .lower, [.cluster, .region], aliases: "commit")
    case .wanBytes:
      scalar("cross-region bytes", .bytes, .lower, [.from, .to, .kind], aliases: "wanBytes")
    case .wanMessages:
      scalar("cross-region messages", .count, .lower, [.from, .to, .kind], aliases: "wanMessages")
    case .syncLag:
      distribution(
        "replication lag", .duration, .lower, [.from, .to], aliases: "syncLag",
        "federation.replicationLag", "replicationLag")
    case .lagShare:
      scalar("share of replication lag", .ratio, .neither, [.kind], aliases: "lagShare")
    case .changesMade: scalar("changes made", .count, .neither, [.from], aliases: "changes")
    case .changesDelivered:
      scalar("changes delivered", .count, .higher, [.from], aliases: "delivered")
    case .changesLost: scalar("changes lost", .count, .lower, [.from])
    case .changesPending: scalar("changes pending", .count, .lower, [.from])
    case .deletionsPending: scalar("deletions pending", .count, .lower, [])
    case .failover: distribution("failover time", .duration, .lower, [.kind], aliases: "failover")
    case .aftermath:
      distribution(
        "fault impact", .duration, .lower, [.region, .kind], aliases: "federation.faultImpact")
    case .doubleRun:
      distribution(
        "duplicate run time", .duration, .lower, [], aliases: "doubleRun",
        "federation.duplicateRunTime")
    case .deletion: distribution("deletion time", .duration, .lower, [], aliases: "deletion")
    case .backlog: scalar("peak hub backlog", .count, .lower, [], aliases: "backlog")
    case .drift: distribution("drift duration", .duration, .lower, [.region], aliases: "drift")
    case .sharedUpdates: scalar("shared updates", .count, .neither, [.region], aliases: "updates")
    case .lostUpdates: scalar("lost updates", .count, .lower, [.region], aliases: "lostUpdates")
    case .lostUpdateRatio:
      scalar("share of updates lost", .ratio, .lower, [.region], aliases: "lostUpdateRatio")
    case .updateConflicts: scalar("conflicts reported", .count, .lower, [.region])
    case .exportConflicts:
      scalar("export conflicts", .count, .lower, [.region], aliases: "exportConflicts")
    case .staleness:
      distribution("staleness", .duration, .lower, [.from, .to], aliases: "staleness")
    case .behindSession:
      scalar(
        "stale reads in a session", .count, .lower, [.region], aliases: "behindSession",
        "federation.sessionStaleReads")
    case .refused:
      scalar(
        "denied object requests", .count, .neither, [.region], aliases: "refused",
        "federation.deniedObjects")
    case .staleReadRatio:
      scalar("share of stale reads", .ratio, .lower, [.to], aliases: "staleReadRatio")
    case .versionsBehind: distribution("versions behind", .count, .lower, [.from, .to])
    case .convergence:
      scalar("convergence time", .duration, .lower, [.region], aliases: "convergence")
    case .federationUnseen:
      scalar(
        "copies missing at the end", .count, .lower, [.from, .to], aliases: "unseen",
        "federation.missingCopies")
    case .federationResyncs:
      scalar(
        "full relists", .count, .lower, [.from, .to], aliases: "resyncs", "federation.relists")
    case .unfinishedRuns: scalar("unfinished runs", .count, .lower, [], aliases: "unfinished")
    }
  }

  private func distribution(
    _ title: String, _ unit: Unit, _ better: Better, _ labels: [LabelName], aliases: String...
  ) -> Entry {
    Entry(
      metric: self, title: title, kind: .distribution, unit: unit, better: better,
      aliases: aliases, labels: labels)
  }

  private func scalar(
    _ title: String, _ unit: Unit, _ better: Better, _ labels: [LabelName], aliases: String...
  ) -> Entry {
    Entry(
      metric: self, title: title, kind: .scalar, unit: unit, better: better, aliases: aliases,
      labels: labels)
  }
}
