import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimSimKernel

extension GroupPlan: ScenarioSection {
  static let defaults = GroupPreset.all[0].plan(version: GroupPreset.all[0].version)
}

extension MemberPlan: ScenarioSection {
  static let defaults = MemberPlan(
    name: "", region: 0, zone: 0, isLearner: false, disk: .profile(DiskProfile.cloudSSDFleet))
}

extension MachinePlan: ScenarioSection {
  static let defaults = GroupPlan.defaults.machine
}

extension ScenarioSchema {
  private static let diskTypes: [SchemaType] = [
    .choice(DiskProfile.all.map(\.name)), .duration(.disk), .points(.duration(.disk)),
  ]

  /// The default of `diskThroughput`, which depends on the disk profile.
  private static var defaultThroughput: String {
    let literal = ValueFormat<Int64>.bandwidth.literal
    return DiskProfile.all.reduce(literal(MemberPlan.defaultDiskThroughput)) { text, disk in
      text + (disk.throughput.map { ", or \(literal($0)) for the \(quoted(disk.name)) disk" } ?? "")
    }
  }

  static let groupKeys: KeyTable<GroupPlan> = KeyTable(
    "group", "a cluster", plural: "clusters",
    "An etcd cluster, or with `perRegion` a set of identical clusters.",
    refusals: [
      "voters": "set the number of voters in \"members\"",
      "snapshotCount": "etcd's --snapshot-count is called \"snapshotEvery\" here",
      "zones": "set \"zones\" on a region, in \"regions\"",
    ],
    [
      Key.manual(
        "name", .name, required: true,
        "The unique name of the cluster. Clusters created by `perRegion` are named after their "
          + "regions instead."),
      Key.manual(
        "members",
        .either([
          .map(keys: "regions", .memberCount),
          .list(.either([.region, .object(memberKeys.object)]), 1...51),
        ]),
        "The voting members: an object that maps regions to member counts, or a list with one "
          + "region or object per member. Either this or `perRegion` is required. In `--set` "
          + "and `--vary`, a number spreads that many members over the same regions."),
      Key.manual(
        "perRegion", .memberCount,
        "Creates a separate cluster with this many voters in each region, named after the region. "
          + "Use it instead of `members`."),
      Key.manual(
        "clusters", .integer(1...10_000), fallback: "1",
        "The number of clusters that `perRegion` creates in each region. They are named REGION-1, "
          + "REGION-2 and so on."),
      Key.manual(
        "regions", .list(.region, 1...256), fallback: "all regions",
        "The regions in which `perRegion` creates clusters."),
      Key.manual(
        "labels", .map(keys: "names", .text),
        "Labels by which `federation.placement.labels` can select the cluster, such as { \"tier\": "
          + "\"production\" }."),
      Key.manual(
        "learners", .either([.map(keys: "regions", .memberCount), .list(.region, 1...51)]),
        "The learners (non-voting members): an object that maps regions to counts, or a list with "
          + "one region per learner. More than one needs etcd 3.6 and its flag --max-learners."),
      Key.manual(
        "leader", .reference("a region or a member"), fallback: "decided by the first election",
        "The initial leader: a member such as \"us-east-1b\", or a region for its first member. "
          + "Leadership can still move later in the run."
      ),
      Key.manual(
        "preset", .choice(GroupPreset.all.map(\.name)), fallback: quoted(GroupPlan.defaults.preset),
        "A set of defaults for the cluster's etcd version, timeouts and processing times. "
          + GroupPreset.all.map { "`\($0.name)` is \($0.summary)." }.joined(separator: " ")),
      Key.manual(
        "version", .text, fallback: fromPreset,
        "The etcd release that the members run, which determines defaults and known bugs. Write a "
          + "full version from 3.4.0 on, such as \"3.5.12\", or \"3.5\" for the latest known patch "
          + "release."),
      Key.stored(
        "heartbeat", \.heartbeat, .duration(.between("1ms", "10s")),
        fallback: defaultTextUnlessPreset(),
        flag: "etcd --heartbeat-interval",
        "The interval between the leader's heartbeats, which is also one Raft tick."),
      Key.manual(
        "electionTimeout", .duration(.electionTimeout),
        fallback: defaultTextUnlessPreset(GroupPlan.defaults.electionTimeout),
        flag: "etcd --election-timeout",
        "The minimum time without a message from the leader before a follower starts an election. "
          + "It is rounded down to a multiple of `heartbeat`. The federation presets for Consul "
          + "change the default to 11s, and the one for Nomad to 2.2s, which is 2.2s times "
          + "`raft_multiplier`. That does not change the default of `requestTimeout`."
      )
      .tuned("1s", "500ms", for: .api, risk: "A slow disk or link then causes elections.")
      .tuned("5s", times: 4, for: .api, .elections, risk: lateFailover)
      .tuned("10s", times: 10, for: .elections, risk: lateFailover),
      Key.stored(
        "preVote", \.preVote, .boolean, fallback: "{default}, or false for etcd 3.4",
        flag: "etcd --pre-vote",
        "Whether a member checks that it could win an election before it increments its term (Raft "
          + "pre-vote)."
      )
      .tuned("true", for: .api, .elections),
      Key.stored(
        "readRetryReusesContext", \.readRetryReusesContext, .boolean,
        fallback: "true for etcd releases before 3.4.42, 3.5.28 and 3.6.9, otherwise false",
        "Whether a ReadIndex request that is retried after 500 ms reuses its request ID, as in "
          + "older etcd releases. A response to the first attempt can then confirm a linearizable "
          + "read too early."),
      Key.stored(
        "checkQuorum", \.checkQuorum, .boolean,
        "Whether a leader steps down when it has had no contact with a quorum for an election "
          + "timeout."),
      Key.manual(
        "disk", .either(diskTypes + [.map(keys: "regions", .either(diskTypes))]),
        fallback: quoted(MemberPlan.defaults.disk.name),
        "The latency of a WAL fsync: a profile from `fedsim list disks`, a fixed duration, or a "
          + "list of [cumulative probability, duration] points. An object maps regions, or "
          + "\"default\", to any of these."
      )
      .tuned(
        "local-nvme", for: .latency, .api, as: "a local NVMe disk for etcd",
        risk: "A local disk is lost with its machine."),
      Key.manual(
        "diskThroughput", .bandwidth, fallback: defaultThroughput,
        "The write throughput of each member's disk, which the WAL, the backend database and "
          + "snapshots share. Only the part of a backend commit above 1 MiB delays the WAL, so a "
          + "disk of less than about 20 MB/s carries more than it should."
      )
      .tuned("1GB/s", for: .latency, as: "the provisioned throughput of etcd's volume"),
      Key.manual(
        "dedicatedWalDisk", .boolean, fallback: "\(MemberPlan.defaults.hasLogDisk)",
        flag: "etcd --wal-dir", formerly: ["logDisk"],
        "Whether each member writes its WAL to a separate disk, where the backend database and "
          + "snapshots cannot delay it."),
      Key.nested(
        "processing", \.machine, processingKeys, fallback: fromPreset,
        "The time that a member spends on requests and messages, apart from network delay and "
          + "fsync."),
      Key.stored(
        "sharedProcessors", \.sharedProcessors, .optional(.integer(1...1_024)),
        fallback: "each member has its own machine",
        "The number of CPU cores that all members of the cluster share, to model a cluster that "
          + "runs on one machine."),
      Key.stored(
        "skipIdleHeartbeats", \.skipsIdleHeartbeats, .optional(.boolean),
        fallback: "true in a scenario of more than 64 clusters; for Lease renewals, true above "
          + "\(Plan.quietNodesAbove) workers",
        "Whether to save time by not simulating the heartbeats of an idle cluster. It applies only "
          + "to a cluster within one region that has no leases and no packet loss, and whose "
          + "heartbeats no fault or step can delay. Under `kubernetes.etcd`, it also skips most "
          + "Lease renewals of healthy nodes while the control plane is steady. If a hub sets it "
          + "to false, the Lease renewals of its agents are also simulated between faults."),
      Key.stored(
        "snapshotEvery", \.snapshotEvery, .integer(1...100_000_000),
        fallback: "{default}, or \(EtcdVersion(minor: 5, patch: 0).snapshotEvery) before etcd 3.6",
        flag: "etcd --snapshot-count",
        "The number of log entries that a member applies between two Raft snapshots."),
      Key.stored(
        "snapshotCatchUpEntries", \.snapshotKeep, .integer(0...100_000_000),
        flag: "etcd --snapshot-catchup-entries", formerly: ["snapshotKeep"],
        "The number of log entries that a member retains when it truncates its log, so that a slow "
          + "follower can catch up without a snapshot."),
      Key.stored(
        "compactEvery", \.compactEvery, .either(.duration(.wait), or: "never"),
        flag: "kube-apiserver --etcd-compaction-interval",
        "The interval between compactions. Each discards the revisions that were already "
          + "superseded at the previous one, so freeing space takes up to two intervals."),
      Key.stored(
        "quota", \.quota, .size(1...1_000_000_000_000), flag: "etcd --quota-backend-bytes",
        "The size of a member's backend database above which the cluster raises the NOSPACE alarm "
          + "and rejects writes."
      )
      .tuned("8GiB"),
      Key.stored(
        "requestTimeout", \.requestTimeout, .duration(.wait),
        fallback: "\(EtcdTiming.baseRequestTimeout.text) plus twice the election timeout",
        "The server-side timeout after which a member fails a client request."),
    ],
    resolvedOrder: [
      "name", "preset", "version", "leader", "heartbeat", "electionTimeout", "preVote",
      "checkQuorum", "snapshotEvery", "snapshotKeep", "compactEvery", "quota",
      "readRetryReusesContext", "processing", "sharedProcessors", "requestTimeout",
    ],
    derived: { group, resolved in
      [
        "name": .string(group.name), "preset": .string(group.preset),
        "version": .string("\(group.version)"), "electionTimeout": .duration(group.electionTimeout),
        "leader": group.preferredLeader.map { .string(group.members[$0].name) }
          ?? group.preferredLeaderRegion.map(resolved.region) ?? .null,
        "members": .array(group.members.map { resolved.write($0, of: group) }),
      ]
    })

  static let memberKeys: KeyTable<MemberPlan> = KeyTable(
    "member", "a member", "One voting member of an etcd cluster.",
    [
      Key.manual("region", .region, required: true, "The region in which the member runs."),
      Key.manual(
        "zone", .integer(0...25), fallback: "assigned round robin",
        "The availability zone in which the member runs, numbered from 0."),
      Key.manual(
        "electionTimeout", .duration(.electionTimeout), fallback: "the cluster's election timeout",
        flag: "etcd --election-timeout",
        "The election timeout of this member alone. A longer timeout makes the member less likely "
          + "to become leader."),
    ])

  static let processingKeys: KeyTable<MachinePlan> = KeyTable(
    "processing", "the processing times", plural: "processing times",
    "The time that a member spends on requests and messages, apart from network delay and fsync.",
    [
      processingTimeKey(
        "request", \.request, "The CPU time that a member spends on each client request."),
      processingTimeKey(
        "message", \.message,
        "The CPU time that a member spends on sending or receiving a peer message. Each further "
          + "message in the same flush costs \(MachinePlan.bufferedMessagePercent)% of it."),
      processingTimeKey(
        "clientHop", \.clientHop,
        "The median delay that gRPC and the network stack add to each message between a client and "
          + "a member."),
      processingTimeKey(
        "peerHop", \.peerHop,
        "The median delay that the transport and the network stack add to each message between "
          + "members."),
      Key.stored(
        "hopSpread", \.hopSpread, .multipliers, fallback: fromPreset,
        "The variation of `clientHop` and `peerHop`, as a list of [cumulative probability, "
          + "multiple of the median] points."),
      processingTimeKey(
        "walWrite", \.walWrite,
        "The CPU time to write a batch of entries to the WAL, excluding the fsync."),
      processingTimeKey(
        "wakeUp", \.wakeUp, "The time that a CPU needs to wake up after being idle for `idleAfter`."
      ),
      processingTimeKey(
        "idleAfter", \.idleAfter,
        "The idle time after which a CPU sleeps, so that its next task is delayed by `wakeUp`."),
      processingTimeKey(
        "backendCommit", \.backendCommit,
        "The time for which each commit of the backend database blocks writes from being applied. "
          + "etcd commits every 100 ms or 10,000 writes."),
      processingTimeKey(
        "apply", \.apply, "The time to apply one committed entry. It does not delay other CPU work."
      ),
      processingTimeKey(
        "requestMegabyte", \.requestMegabyte, fallback: "{default}",
        "The additional time per megabyte of values in a client request or response."),
      processingTimeKey(
        "messageMegabyte", \.messageMegabyte, fallback: "{default}",
        "The additional time per megabyte of values in a message from a peer."),
      processingTimeKey(
        "keyWalk", \.keyWalk, fallback: "{default}",
        "The CPU time of a range read for each key in its range, including those beyond its "
          + "limit."),
      processingTimeKey(
        "keyRead", \.keyRead, fallback: "{default}",
        "The CPU time of a range read for each key that it returns."),
      processingTimeKey(
        "keyWrite", \.keyWrite, fallback: "{default}",
        "The time for which each key of a large transaction, a range deletion or a revoked lease "
          + "blocks other writes."
      ),
      processingTimeKey(
        "watchEvent", \.watchEvent, fallback: "{default}",
        "The CPU time to send one event to one watcher."),
      processingTimeKey(
        "watchMegabyte", \.watchMegabyte, fallback: "{default}",
        "The additional CPU time per megabyte of watch events."),
    ],
    resolvedOrder: [
      "request", "message", "clientHop", "peerHop", "walWrite", "wakeUp", "idleAfter",
      "backendCommit", "apply", "requestMegabyte", "messageMegabyte", "hopSpread",
    ],
    derived: { machine, _ in ["hopSpreadPoints": machine.hopSpread.customPoints] })

  private static func processingTimeKey(
    _ key: String, _ path: Key<MachinePlan>.Path<SimDuration>,
    fallback: String = fromPreset, _ summary: String
  ) -> Key<MachinePlan> {
    Key.stored(key, path, .duration(.cost), fallback: fallback, summary)
  }
}

extension ResolvedPlan {
  /// Returns a member as an object, including the values that it inherits from its `group`.
  fileprivate func write(_ member: MemberPlan, of group: GroupPlan) -> JSONNode {
    let ticks = member.electionTicks ?? group.electionTicks
    let values: JSONNode = [
      "name": .string(member.name), "region": region(member.region), "zone": .number(member.zone),
      "learner": .bool(member.isLearner), "joinsLater": .bool(member.joinsLater),
      "electionTimeout": .duration(group.heartbeat * Int64(ticks)),
      "disk": .string(member.disk.name), "diskPoints": member.disk.customPoints,
      "diskThroughput": .number(member.diskThroughput), "logDisk": .bool(member.hasLogDisk),
    ]
    return values + write(ScenarioSchema.memberKeys, member)
  }
}
