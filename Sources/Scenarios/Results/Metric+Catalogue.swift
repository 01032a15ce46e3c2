extension Metric {
  /// The metric named `name` in full or by an alias.
  public static func named(_ name: String) -> Metric? {
    Metric(rawValue: name) ?? allCases.first { $0.entry.aliases.contains(name) }
  }

  /// The catalogue's row of this metric.
  public var entry: Entry {
    switch self {
    case .writeLatency:
      latency(
        "write latency", "From a write's intended start to its acknowledgement.", ["write"])
    case .readLatency:
      latency("read latency", "The same for linearizable reads.", ["read"])
    case .staleReadLatency:
      latency("serializable read latency", "Reads served by one member alone.", ["staleRead"])
    case .resolveLatency:
      latency("resolve latency", "Lookup of a clusterset.local name.", ["resolve"])
    case .callLatency:
      latency(
        "call latency", "A call of a service by its name: the lookup, if any, and the answer.",
        ["call"])
    case .updateLatency:
      latency(
        "update latency", "A guarded update: its read, and transactions until one succeeds.",
        ["update"])
    case .keepAliveLatency:
      latency(
        "keepalive latency", "From a lease's keepalive to its answer.", ["keepAlive"])
    case .watchDelay:
      watch(
        "watch delay", "From the intended start of a write to its event at a watcher.", ["watch"])
    case .watchCommitDelay:
      watch(
        "watch delay after commit", "From a write's commit at the leader to its event there.",
        ["watchCommit"])
    case .watchRelistTime:
      Entry(
        title: "watch re-list", meaning: "From a watch found compacted until its list was read.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["relistTime"],
        labels: [.cluster, .region])
    case .operationsOffered:
      scalar("offered", "Operations whose intended start lies in the window.", .count, .neither)
    case .operationsSucceeded:
      scalar("ok", "Offered operations that were acknowledged.", .count, .higher)
    case .operationsFailed:
      scalar(
        "failed", "Offered operations that were refused, timed out, or overdue when the run ended.",
        .count, .lower)
    case .errors:
      scalar(
        "errors", "Failed operations by what the client was told.", .count, .lower,
        [.region, .kind])
    case .conflicts:
      scalar(
        "conflicts", "Transactions of updates that found the key changed.", .count, .lower)
    case .okRatio:
      scalar(
        "ok share",
        "Acknowledged share of the offered operations. Pending ones count only under overload.",
        .ratio, .higher)
    case .okRate:
      scalar("ok rate", "Acknowledged operations a second.", .rate, .higher)
    case .writeRate:
      scalar("write rate", "Acknowledged writes a second.", .rate, .higher)
    case .outage:
      scalar(
        "worst-region outage",
        "Longest gap between successful reads, or writes, from a region. It is 0 in a run without "
          + "faults, elections, failed requests or downtime.",
        .duration, .lower, [.cluster, .region])
    case .unserved:
      scalar(
        "time without service",
        "Time in which nothing that a region asked for succeeded, in stretches of a second or "
          + "more; with operation=read or write, of those alone.", .duration, .lower,
        [.cluster, .region, .operation])
    case .absent:
      scalar(
        "clients gone", "Time that clients were lost with their region, and asked for nothing.",
        .duration, .lower)
    case .unavailable:
      scalar(
        "unavailable",
        "Share of seconds in which less than half of a region's operations succeeded.",
        .ratio, .lower)
    case .resolveWrong:
      scalar("wrong answers", "Lookups answered with an endpoint already gone.", .count, .lower)
    case .resolveWrongFor:
      scalar(
        "wrong answers for", "Longest time that an endpoint had been gone which a lookup named.",
        .duration, .lower)
    case .resolveLocalRatio:
      scalar("local answers", "Share of lookups answered with a local endpoint.", .ratio, .higher)
    case .callsToDead:
      scalar("calls to the dead", "Calls sent to an endpoint already gone.", .count, .lower)
    case .callsToDeadFor:
      scalar(
        "dead still called for",
        "Longest time after the beginning of a fault that an endpoint lost with it was called.",
        .duration, .lower)
    case .leasesGranted:
      scalar("leases granted", "Leases that clients were granted.", .count, .neither)
    case .leasesLost:
      scalar("leases lost", "Leases that ended while their clients held them.", .count, .lower)
    case .leaseKeysExpired:
      scalar(
        "keys expired", "Keys deleted because their lease was revoked.", .count, .lower,
        [.cluster])
    case .leaseExpiry:
      Entry(
        title: "leases ended after",
        meaning: "From the last renewal of a lease that ran out until its keys were deleted.",
        kind: .distribution, unit: .duration, better: .neither, aliases: ["expiry"],
        labels: [.cluster])
    case .watchEvents:
      scalar("watch events", "Events that watchers read.", .count, .neither)
    case .watchRelists:
      scalar(
        "watch re-lists", "Times a watcher's revision was compacted and it listed anew.", .count,
        .lower)
    case .watchResumes:
      scalar(
        "watch resumptions", "Watches taken up again from the last event read.", .count, .lower)
    case .watchProgress:
      scalar("watch progress notices", "Progress notices that watchers read.", .count, .neither)
    case .commits:
      scalar(
        "Raft commits", "Entries that a group committed and applied.", .count, .neither, [.cluster])
    case .elections:
      scalar(
        "leader elections", "Leaders elected after the first, per cluster or in sum.", .count,
        .lower, [.cluster])
    case .leaderChanges:
      scalar(
        "leader changes", "Times the leader was another member than before.", .count, .lower,
        [.cluster])
    case .leaderless:
      scalar(
        "time without leader", "Time in which no reachable leader served, summed.", .duration,
        .lower, [.cluster])
    case .preVotes:
      scalar("pre-votes", "Pre-candidacies begun.", .count, .lower, [.cluster])
    case .candidacies:
      scalar("candidacies", "Terms entered by a candidate.", .count, .lower, [.cluster])
    case .term:
      scalar("term", "The highest term that a member reached.", .count, .lower, [.cluster])
    case .led:
      scalar(
        "time led", "Time in which a region's members led.", .duration, .neither,
        [.cluster, .region])
    case .catchUp:
      Entry(
        title: "catching up",
        meaning: "Time from the start of a member's process, or the end of a partition, until the "
          + "member has caught up or the run ends. It includes opening the database.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["catchUp"],
        labels: [.cluster, .region])
    case .databaseSize:
      scalar(
        "database size", "Size of the largest member's database at the end.", .bytes, .lower,
        [.cluster])
    case .stepTime:
      Entry(
        title: "operator's steps", meaning: "From the beginning of a step until it was done.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["step"],
        labels: [.cluster, .kind])
    case .stepsFailed:
      scalar(
        "steps failed", "Steps that were refused for good, or given up.", .count, .lower,
        [.cluster, .kind])
    case .lostWrites:
      scalar(
        "acknowledged writes lost", "Those that a cluster lacked when it began anew (RPO).",
        .count, .lower, [.cluster])
    case .lostSpan:
      scalar(
        "span of lost writes",
        "From the oldest lost acknowledgement to the last one before the new beginning (RPO).",
        .duration, .lower, [.cluster])
    case .downtime:
      scalar(
        "time until recovery",
        "From the last acknowledged write before a new beginning to the first after it (RTO).",
        .duration, .lower, [.cluster])
    case .walFsync:
      Entry(
        title: "WAL fsync", meaning: "Duration of each WAL fsync of a member, queue excluded.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["fsync"],
        labels: [.cluster, .region])
    case .backendCommit:
      Entry(
        title: "backend commit",
        meaning: "Duration of each commit of a member's backend: two fsyncs and its bytes.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["commit"],
        labels: [.cluster, .region])
    case .wanBytes:
      scalar(
        "cross-region bytes", "Bytes sent between regions.", .bytes, .lower, [.from, .to, .kind])
    case .wanMessages:
      scalar(
        "cross-region messages", "Messages sent between regions.", .count, .lower,
        [.from, .to, .kind])
    case .syncLag:
      Entry(
        title: "sync lag",
        meaning: "From a write's commit at its origin until another cluster serves it, or the end "
          + "of the run.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["syncLag"],
        labels: [.from, .to])
    case .failover:
      Entry(
        title: "failover",
        meaning: "From a fault until a hub found the member gone (detected), gave it up (evicted), "
          + "and each of its objects was placed elsewhere (placed), was there (shown), and came "
          + "back (returned). Also until it found one gone that is there (mistaken).",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["failover"],
        labels: [.kind])
    case .aftermath:
      Entry(
        title: "after a fault",
        meaning: "By the region that a fault struck last (struck): the time until each stage of a "
          + "failover, each failedCall, other failedRequest, wrongAnswer of discovery and "
          + "lastCopyDeleted; and how long a service lacked pods (lostRun), an object ran twice "
          + "(doubleRun), or a cluster that restarted had forgotten another one's services.",
        kind: .distribution, unit: .duration, better: .lower, aliases: [], labels: [.region, .kind])
    case .doubleRun:
      Entry(
        title: "run twice for",
        meaning: "Time that an object was in a cluster whose place another had taken.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["doubleRun"], labels: [])
    case .deletion:
      Entry(
        title: "deletions took",
        meaning: "With `foreground`, from the order to delete an object until its copies are gone "
          + "and it is, too, or the end of the run.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["deletion"], labels: [])
    case .backlog:
      scalar(
        "most waiting at the hub",
        "Most objects at a time that waited for a worker of the hub's controllers, or for its "
          + "leave to call a member.", .count, .lower, [])
    case .drift:
      Entry(
        title: "drifted for",
        meaning: "From a change of a copy by hand until it is again what the hub ordered, or the "
          + "end of the run.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["drift"],
        labels: [.region])
    case .sharedUpdates:
      scalar(
        "shared updates", "Acknowledged updates of objects that every cluster writes.", .count,
        .neither, [.region])
    case .lostUpdates:
      scalar(
        "lost updates",
        "Acknowledged updates that what shows in the end never saw, without a word to anybody.",
        .count, .lower, [.region])
    case .lostUpdateRatio:
      scalar("updates lost", "Their share of all updates.", .ratio, .lower, [.region])
    case .updateConflicts:
      scalar(
        "conflicts reported", "Updates that met another which had not seen them.", .count, .lower,
        [.region])
    case .exportConflicts:
      scalar(
        "export conflicts",
        "Services whose exports contradict each other in the end, by who sees it.",
        .count, .lower)
    case .staleness:
      Entry(
        title: "staleness",
        meaning: "Age of the oldest acknowledged version a read lacked, 0 when it lacked none.",
        kind: .distribution, unit: .duration, better: .lower, aliases: ["staleness"],
        labels: [.from, .to])
    case .staleReadRatio:
      scalar(
        "stale reads, of all reads", "Share of all reads that were stale.", .ratio, .lower, [.to])
    case .behindSession:
      scalar(
        "reads behind their session",
        "Reads that found less than the same clients had seen or written.", .count, .lower,
        [.region])
    case .refused:
      scalar(
        "refused", "Objects that a cluster asked for which are not shared with it.", .count,
        .neither)
    case .versionsBehind:
      Entry(
        title: "versions behind", meaning: "Acknowledged versions a read lacked.",
        kind: .distribution, unit: .count, better: .lower, aliases: [], labels: [.from, .to])
    case .convergence:
      scalar(
        "convergence after a cut",
        "From the end of the last fault until what was written before is everywhere, and what is "
          + "new comes within 2 s.",
        .duration, .lower)
    case .federationUnseen:
      scalar(
        "copies missing at the end", "Copies of changes that had not arrived when the run ended.",
        .count,
        .lower, [.from, .to])
    case .federationResyncs:
      scalar(
        "full re-lists", "Times a mirror had to list its source anew.", .count, .lower,
        [.from, .to])
    case .operationsPending:
      scalar(
        "pending", "Offered operations that were in flight, and not overdue, when the run ended.",
        .count, .neither)
    case .downtimeStage:
      scalar(
        "downtime by stage",
        "The parts of client.unserved, by what clients waited for (kind) at which member (to).",
        .duration, .lower, [.cluster, .region, .operation, .kind, .to])
    case .leaseOverdue:
      durations(
        "lease overdue",
        "Time from the end of a lease's TTL until its revocation or the end of "
          + "the run, by cause.", [.cluster, .kind])
    case .leasesPending:
      scalar(
        "expired leases pending", "Expired leases that were not yet revoked when the run ended.",
        .count, .lower, [.cluster])
    case .watchEventsPending:
      scalar(
        "watch events pending", "Events that watchers had not received when the run ended.", .count,
        .neither)
    case .startUp:
      durations(
        "member start-up", "Time that a restarted member needed to open its database.",
        [.cluster, .region])
    case .queueWait:
      durations(
        "queue wait",
        "Wait in the longest queue of each kind, sampled every 100 ms while work "
          + "is queued.", [.kind, .from, .to])
    case .overloadOffered:
      scalar(
        "offered under overload",
        "Requests or changes offered per second while a backlog grew, by bottleneck.", .rate,
        .neither, [.cluster, .kind])
    case .overloadAchieved:
      scalar(
        "achieved under overload", "Requests or changes completed per second during that time.",
        .rate, .higher, [.cluster, .kind])
    case .lagShare:
      scalar(
        "share of replication lag", "Share of all replication lag that each cause accounts for.",
        .ratio, .neither, [.kind])
    case .changesMade:
      scalar(
        "changes made", "Acknowledged changes; the sum of delivered, lost and pending ones.",
        .count, .neither, [.from])
    case .changesDelivered:
      scalar(
        "changes delivered", "Changes that reached every cluster that should have them.", .count,
        .higher, [.from])
    case .changesLost:
      scalar(
        "changes lost",
        "Changes that will never arrive, because their origin was destroyed or a "
          + "mirror dropped them.", .count, .lower, [.from])
    case .changesPending:
      scalar(
        "changes pending", "Changes that were queued or in flight when the run ended.", .count,
        .lower, [.from])
    case .deletionsPending:
      scalar(
        "deletions pending", "Foreground deletions that were unfinished when the run ended.",
        .count, .lower, [])
    case .unfinishedRuns:
      scalar(
        "unfinished runs", "Runs that an interrupted command did not finish; otherwise absent.",
        .count, .lower, [])
    }
  }
}
