import Plans

/// Nanoseconds from "1ms" written in code.
private func ns(_ text: String) -> Int64 { (try? UnitTable.duration.reading(text).get()) ?? 0 }

/// Ranges of durations that several keys share.
enum DurationRange {
  static let roundTrip = 0...ns("60s")
  static let cost = 0...ns("1s")
  static let disk = 0...ns("60s")
  static let wait = ns("1ms")...ns("24h")
  static let run = ns("1ms")...ns("1000h")
  static let instant = 0...ns("1000h")
}

extension ScenarioSchema {
  static let region = SchemaType.reference("a region")

  static let regionItem = SchemaType.either([.name, .object(regionObject)])

  static let regionObject = SchemaObject(
    "region", "a region",
    "A cloud region from the built-in catalog, or a custom region that is defined by a nearby "
      + "region, by coordinates or by its round-trip times.",
    [
      SchemaField(
        "name", .name, required: true,
        "The name of a region in the catalog, such as \"aws:us-east-1\", or a name for a custom "
          + "region."
      ),
      SchemaField(
        "near", region,
        "A region that this custom region is close to. Its round-trip time to any other region is "
          + "that of the nearby region plus `rtt`."
      ),
      SchemaField(
        "rtt", .either([.duration(DurationRange.roundTrip), .map(keys: "regions", roundTrip)]),
        "The round-trip time to the region named in `near`, or an object that maps other regions "
          + "to their round-trip times from this one."
      ),
      SchemaField(
        "latitude", .decimal(-90_000_000...90_000_000),
        "The latitude of a custom region in degrees north. With `longitude`, it is used to "
          + "estimate round-trip times from distance."
      ),
      SchemaField(
        "longitude", .decimal(-180_000_000...180_000_000),
        "The longitude of a custom region in degrees east. Requires `latitude`."),
      SchemaField(
        "zones", .integer(1...26), fallback: "3",
        "The number of availability zones in the region. A cluster's members are spread evenly "
          + "across them."
      ),
      SchemaField(
        "interZone", roundTrip, fallback: "from the catalog, or \"1ms\" for a custom region",
        "The round-trip time between two zones of the region."),
      SchemaField(
        "intraZone", roundTrip, fallback: "from the catalog, or \"0.2ms\" for a custom region",
        "The round-trip time within one zone of the region."),
    ])

  static let roundTrip = SchemaType.duration(DurationRange.roundTrip)

  static let jitter = SchemaType.either([
    .choice(["none"] + JitterNames.all),
    .list(.pair(probability, .decimal(0...100_000_000)), 2...64),
  ])

  /// Keys that say how a link behaves, whatever its delay.
  private static let quality: [SchemaField] = [
    SchemaField(
      "jitter", jitter, fallback: "\"cloud-wan\"",
      "The variation in packet delay: \"none\", a profile from `fedsim list jitters`, or a list of "
        + "[cumulative probability, multiple of the median delay] points."
    ),
    SchemaField(
      "loss", .percentage, fallback: "\"0%\"", "The percentage of packets that are lost."),
    SchemaField(
      "bandwidth", .bandwidth, fallback: "unlimited", "The bandwidth of a link in each direction."),
    SchemaField(
      "window", .size(1_024...1_000_000_000_000), fallback: "\"4MiB\"",
      "The TCP window: the maximum number of bytes in flight on one connection, and so the most "
        + "that it transfers per round trip."
    ),
    SchemaField(
      "mode", .choice(["tcp", "datagram"]), fallback: "\"tcp\"",
      "The transport. With `tcp`, messages arrive in order and packet loss delays them. With "
        + "`datagram`, messages can be reordered or lost."
    ),
  ]

  static let network = SchemaObject(
    "network", "the network settings", plural: "networks",
    "The default properties of all network links.", quality)

  /// The keys with which a link, or a fault on a link, names its regions.
  static let linkEnds: [SchemaField] = [
    SchemaField(
      "between", .list(region, 2...2),
      "The two regions of a link, for both directions. Use either this or `from` and `to`."),
    SchemaField("from", region, "The sending region, for one direction of a link. Requires `to`."),
    SchemaField(
      "to", region, "The receiving region, for one direction of a link. Requires `from`."),
  ]

  static let link = SchemaObject(
    "link", "a link", "The network properties between two regions.",
    linkEnds + [
      SchemaField(
        "rtt", roundTrip, fallback: "from the regions, the matrix or the catalog",
        "The median round-trip time of the link. The one-way delay is half of it."),
      SchemaField(
        "oneWay", .duration(DurationRange.roundTrip), fallback: "half the round-trip time",
        "The median one-way delay of the link, as an alternative to `rtt`."),
    ] + quality.map { $0.optional(fallback: "the value of `network.\($0.key)`") })

  static let probability = SchemaType.either([.decimal(0...1_000_000), .percentage])

  private static let diskOfOne: [SchemaType] = [
    .choice(DiskNames.all), .duration(DurationRange.disk),
    .list(.pair(probability, .duration(DurationRange.disk)), 2...64),
  ]
  static let disk = SchemaType.either(
    diskOfOne + [.map(keys: "regions", .either(diskOfOne))])

  static let group = SchemaObject(
    "group", "a cluster", plural: "clusters",
    "An etcd cluster, or with `perRegion` a set of identical clusters.",
    refusals: [
      "voters": "set the number of voters in \"members\"",
      "snapshotCount": "etcd's --snapshot-count is called \"snapshotEvery\" here",
      "zones": "set \"zones\" on a region, in \"regions\"",
    ],
    [
      SchemaField(
        "name", .name, required: true,
        "The unique name of the cluster. Clusters created by `perRegion` are named after their "
          + "regions instead."
      ),
      SchemaField(
        "members",
        .either([
          .map(keys: "regions", .integer(1...51)),
          .list(.either([region, .object(member)]), 1...51),
        ]),
        "The voting members: an object that maps regions to member counts, or a list with one "
          + "region or object per member. Either this or `perRegion` is required."
      ),
      SchemaField(
        "perRegion", .integer(1...51),
        "Creates a separate cluster with this many voters in each region, named after the region. "
          + "Use it instead of `members`."
      ),
      SchemaField(
        "clusters", .integer(1...10_000), fallback: "1",
        "The number of clusters that `perRegion` creates in each region. They are named REGION-1, "
          + "REGION-2 and so on."
      ),
      SchemaField(
        "regions", .list(region, 1...256), fallback: "all regions",
        "The regions in which `perRegion` creates clusters."),
      SchemaField(
        "labels", .map(keys: "names", .text),
        "Labels by which `federation.placement.labels` can select the cluster, such as { \"tier\": "
          + "\"production\" }."
      ),
      SchemaField(
        "learners",
        .either([.map(keys: "regions", .integer(1...51)), .list(region, 1...51)]),
        "The learners (non-voting members): an object that maps regions to counts, or a list with "
          + "one region per learner."
      ),
      SchemaField(
        "leader", region, fallback: "decided by the first election",
        "The region of the initial leader. Leadership can still move later in the run."),
      SchemaField(
        "preset", .choice(GroupPreset.all.map(\.name)), fallback: "\"etcd-3.6\"",
        "A set of defaults for the cluster's etcd version, timeouts and processing times. "
          + GroupPreset.all.map { "`\($0.name)` is \($0.summary)." }.joined(separator: " ")),
      SchemaField(
        "version", .text, fallback: fromPreset,
        "The etcd release that the members run, which determines defaults and known bugs. Write a "
          + "full version from 3.4.0 on, such as \"3.5.12\", or \"3.5\" for the latest known patch "
          + "release."
      ),
      SchemaField(
        "heartbeat", .duration(1_000_000...10_000_000_000), fallback: orPreset("\"100ms\""),
        flag: "etcd --heartbeat-interval",
        "The interval between the leader's heartbeats, which is also one Raft tick."),
      SchemaField(
        "electionTimeout", .duration(2_000_000...100_000_000_000), fallback: orPreset("\"1s\""),
        flag: "etcd --election-timeout",
        "The minimum time without a message from the leader before a follower starts an election. "
          + "It is rounded down to a multiple of `heartbeat`."
      ),
      SchemaField(
        "preVote", .boolean, fallback: "true, or false for etcd 3.4", flag: "etcd --pre-vote",
        "Whether a member checks that it could win an election before it increments its term (Raft "
          + "pre-vote)."
      ),
      SchemaField(
        "readRetryReusesContext", .boolean,
        fallback: "true for etcd releases before 3.4.42, 3.5.28 and 3.6.9, otherwise false",
        "Whether a ReadIndex request that is retried after 500 ms reuses its request ID, as in "
          + "older etcd releases. A response to the first attempt can then confirm a linearizable "
          + "read too early."
      ),
      SchemaField(
        "checkQuorum", .boolean, fallback: "true",
        "Whether a leader steps down when it has had no contact with a quorum for an election "
          + "timeout."
      ),
      SchemaField(
        "disk", disk, fallback: "\"cloud-ssd-fleet\"",
        "The latency of a WAL fsync: a profile from `fedsim list disks`, a fixed duration, or a "
          + "list of [cumulative probability, duration] points. An object maps regions, or "
          + "\"default\", to any of these."
      ),
      SchemaField(
        "diskThroughput", .bandwidth,
        fallback: "\"200MB/s\", or \"1GB/s\" for the \"local-nvme\" disk",
        "The write throughput of each member's disk, which the WAL, the backend database and "
          + "snapshots share."
      ),
      SchemaField(
        "dedicatedWalDisk", .boolean, fallback: "false", flag: "etcd --wal-dir",
        formerly: ["logDisk"],
        "Whether each member writes its WAL to a separate disk, where the backend database and "
          + "snapshots cannot delay it."
      ),
      SchemaField(
        "processing", .object(processing), fallback: fromPreset,
        "The time that a member spends on requests and messages, apart from network delay and "
          + "fsync."
      ),
      SchemaField(
        "sharedProcessors", .integer(1...1_024), fallback: "each member has its own machine",
        "The number of CPU cores that all members of the cluster share, to model a cluster that "
          + "runs on one machine."
      ),
      SchemaField(
        "snapshotEvery", .integer(1...100_000_000),
        fallback: "10000, or 100000 before etcd 3.6", flag: "etcd --snapshot-count",
        "The number of log entries that a member applies between two Raft snapshots."),
      SchemaField(
        "snapshotCatchUpEntries", .integer(0...100_000_000), fallback: "5000",
        flag: "etcd --snapshot-catchup-entries", formerly: ["snapshotKeep"],
        "The number of log entries that a member retains when it truncates its log, so that a slow "
          + "follower can catch up without a snapshot."
      ),
      SchemaField(
        "compactEvery", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: "\"5m\"", flag: "kube-apiserver --etcd-compaction-interval",
        "The interval between compactions, which discard old revisions of keys."),
      SchemaField(
        "quota", .size(1...1_000_000_000_000), fallback: "\"2GiB\"",
        flag: "etcd --quota-backend-bytes",
        "The size of a member's backend database above which the cluster raises the NOSPACE alarm "
          + "and rejects writes."
      ),
      SchemaField(
        "requestTimeout", .duration(DurationRange.wait),
        fallback: "5 s plus twice the election timeout",
        "The server-side timeout after which a member fails a client request."),
    ])

  /// The default of a key that the object's preset always sets.
  static let fromPreset: String = "set by the preset"

  /// Returns the default of a key that some presets change from `value`.
  static func orPreset(_ value: String) -> String { "\(value), unless the preset changes it" }

  static let member = SchemaObject(
    "member", "a member", "One voting member of an etcd cluster.",
    [
      SchemaField("region", region, required: true, "The region in which the member runs."),
      SchemaField(
        "zone", .integer(0...25), fallback: "assigned round robin",
        "The availability zone in which the member runs, numbered from 0."),
      SchemaField(
        "electionTimeout", .duration(2_000_000...100_000_000_000),
        fallback: "the cluster's election timeout", flag: "etcd --election-timeout",
        "The election timeout of this member alone. A longer timeout makes the member less likely "
          + "to become leader."
      ),
    ])

  static let processing = SchemaObject(
    "processing", "the processing times", plural: "processing times",
    "The time that a member spends on requests and messages, apart from network delay and fsync.",
    [
      cost("request", "The CPU time that a member spends on each client request."),
      cost("message", "The CPU time that a member spends on each message from a peer."),
      cost(
        "clientHop",
        "The median delay that gRPC and the network stack add to each message between a client and "
          + "a member."
      ),
      cost(
        "peerHop",
        "The median delay that the transport and the network stack add to each message between "
          + "members."
      ),
      SchemaField(
        "hopSpread", .list(.pair(probability, .decimal(0...100_000_000)), 2...64),
        fallback: fromPreset,
        "The variation of `clientHop` and `peerHop`, as a list of [cumulative probability, "
          + "multiple of the median] points."
      ),
      cost("walWrite", "The time to write a batch of entries to the WAL, excluding the fsync."),
      cost("wakeUp", "The time that a CPU needs to wake up after being idle for `idleAfter`."),
      cost(
        "idleAfter",
        "The idle time after which a CPU sleeps, so that its next task is delayed by `wakeUp`."),
      cost(
        "backendCommit",
        "The time for which each commit of the backend database blocks writes from being applied. "
          + "etcd commits every 100 ms or 10,000 writes."
      ),
      cost("apply", "The time to apply one committed entry. It does not delay other CPU work."),
      cost(
        "requestMegabyte", fallback: "\"8ms\"",
        "The additional time per megabyte of values in a client request or response."),
      cost(
        "messageMegabyte", fallback: "\"2ms\"",
        "The additional time per megabyte of values in a message from a peer."),
    ])

  private static func cost(
    _ key: String, fallback: String = fromPreset, _ summary: String
  ) -> SchemaField {
    SchemaField(key, .duration(DurationRange.cost), fallback: fallback, summary)
  }
}
