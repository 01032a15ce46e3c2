extension Metric {
  /// The metrics that clients observe, in the order of all output.
  static let clientMetrics: [Metric] = [
    .writeLatency, .readLatency, .staleReadLatency, .resolveLatency, .callLatency, .updateLatency,
    .keepAliveLatency, .watchDelay, .watchCommitDelay, .watchRelistTime, .operationsOffered,
    .operationsSucceeded, .operationsFailed, .operationsPending, .errors, .conflicts, .okRatio,
    .okRate, .writeRate, .outage, .regionDowntime, .unserved, .downtimeStage, .absent,
    .unavailable, .resolveWrong,
    .resolveWrongFor, .resolveEmpty, .resolveMissed,
    .resolveLocalRatio, .callsToDead, .callsToDeadFor, .leasesGranted,
    .leasesLost, .leaseKeysExpired, .leaseExpiry, .leaseOverdue, .leaseAbandoned,
    .abandonedLeaseWait, .leasesPending,
    .watchEventsPending, .watchEvents, .watchRelists, .watchResumes, .watchProgress,
  ]

  public static let writeLatency = Metric(
    .distribution, "client.write.latency", "write latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["write"], needs: [.writes], hasWindows: true,
    row: Row(rank: 10, title: "write", statistics: [.p50, .p90, .p99, .p999], inSweeps: true),
    meaning: "Time from the scheduled start of a write until the client receives the "
      + "acknowledgement, including queueing and retries. Failed writes are not counted.")
  public static let readLatency = Metric(
    .distribution, "client.read.latency", "read latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["read"], needs: [.linearizableReads], hasWindows: true,
    row: Row(rank: 20, title: "read", inSweeps: true),
    meaning: "Time from the scheduled start of a linearizable read until the client receives the "
      + "response, including queueing and retries. Failed reads are not counted.")
  public static let staleReadLatency = Metric(
    .distribution, "client.staleRead.latency", "serializable read latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["staleRead", "client.serializableRead.latency"],
    needs: [.serializableReads], hasWindows: true, row: Row(rank: 30, title: "serializable read"),
    meaning: "Time from the scheduled start of a serializable read until the client receives the "
      + "response. One member serves such a read from its own store, so the result may be stale.")
  public static let resolveLatency = Metric(
    .distribution, "client.resolve.latency", "service lookup latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["resolve"], needs: [.lookups], hasWindows: true,
    row: Row(rank: 40, title: "lookup"),
    meaning: "Time that a client needs to resolve a service's clusterset.local name.")
  public static let callLatency = Metric(
    .distribution, "client.call.latency", "service call latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["call"], needs: [.calls], hasWindows: true,
    row: Row(rank: 50, title: "call"),
    meaning: "Time that a client needs to call a service by name: the lookup, unless its result is "
      + "cached, plus the request and the response.")
  public static let updateLatency = Metric(
    .distribution, "client.update.latency", "update latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["update"], needs: [.updates], hasWindows: true,
    row: Row(rank: 60, title: "update"),
    meaning:
      "Time that a read-modify-write update takes: every compare-and-swap transaction until one "
      + "succeeds."
  )
  public static let keepAliveLatency = Metric(
    .distribution, "client.keepAlive.latency", "keepalive latency", .duration, .lower,
    [.cluster, .load, .region], aliases: ["keepAlive"], needs: [.leases], hasWindows: true,
    row: Row(rank: 70, title: "keepalive"),
    meaning: "Time from the scheduled start of a lease keepalive until the client receives the "
      + "response.")
  public static let watchDelay = Metric(
    .distribution, "client.watch.delay", "watch delay", .duration, .lower,
    [.cluster, .from, .to, .load],
    aliases: ["watch"], needs: [.watches], hasWindows: true, row: Row(rank: 80),
    meaning: "Time from the scheduled start of a write until a watcher receives its event. The "
      + "label `from` is the writer's region, and `to` is the watcher's. The label `load`, the "
      + "watcher's, is recorded if an expectation uses it. A change from another cluster counts "
      + "from its commit there, until the watcher gets it or a later one."
  )
  public static let watchCommitDelay = Metric(
    .distribution, "client.watch.commitDelay", "watch delay after commit", .duration, .lower,
    [.cluster, .from, .to, .load], aliases: ["watchCommit"], needs: [.watches], hasWindows: true,
    meaning: "Time from the commit of a write at the leader until a watcher receives its event. "
      + "The label `from` is the writer's region, and `to` is the watcher's. The label `load`, the "
      + "watcher's, is recorded if an expectation uses it."
  )
  public static let watchRelistTime = Metric(
    .distribution, "client.watch.relistTime", "watch relist time", .duration, .lower,
    [.cluster, .region], aliases: ["relistTime"], needs: [.watches],
    meaning: "Time from the cancellation of a watch whose revision was compacted until the watcher "
      + "has finished relisting.")
  public static let operationsOffered = Metric(
    .scalar, "client.offered", "requests offered", .count, .neither, [.region, .load],
    aliases: ["offered"], needs: [.load], hasWindows: true,
    meaning: "Number of requests that clients started in the measured time. It is the sum of "
      + "client.ok, client.failed and client.pending.")
  public static let operationsSucceeded = Metric(
    .scalar, "client.ok", "successful requests", .count, .higher, [.region, .load], aliases: ["ok"],
    needs: [.load], hasWindows: true,
    meaning: "Number of requests that started in the measured time and received a successful "
      + "response.")
  public static let operationsFailed = Metric(
    .scalar, "client.failed", "failed requests", .count, .lower, [.region, .load],
    aliases: ["failed"],
    needs: [.load], hasWindows: true, row: Row(rank: 130),
    meaning: "Number of requests that started in the measured time and were rejected or timed out. "
      + "A request that is still in flight at the end of the run also counts as failed if it has "
      + "waited at least 1 s and at least three times the typical latency.")
  public static let operationsPending = Metric(
    .scalar, "client.pending", "pending requests", .count, .neither, [.region, .load],
    aliases: ["pending"], needs: [.load], hasWindows: true,
    meaning: "Number of requests that were still in flight at the end of the run and had not "
      + "waited long enough to count in client.failed.")
  public static let errors = Metric(
    .scalar, "client.errors", "errors", .count, .lower, [.region, .kind], aliases: ["errors"],
    needs: [.load], hasWindows: true,
    meaning: "Number of failed requests and failed watches. The label `kind` is the error message "
      + "that the client received.")
  public static let conflicts = Metric(
    .scalar, "client.conflicts", "update conflicts", .count, .lower, [.region],
    aliases: ["conflicts"], needs: [.updates], hasWindows: true,
    meaning: "Number of compare-and-swap transactions in read-modify-write updates that failed "
      + "because the key had changed since it was read.")
  public static let okRatio = Metric(
    .scalar, "client.okRatio", "success rate", .ratio, .higher, [.region, .load],
    aliases: ["okRatio"],
    needs: [.load], hasWindows: true, aggregation: .successRate,
    row: Row(rank: 120, title: "success ratio", inSweeps: true),
    meaning: "Share of the offered requests that succeeded. Requests that are pending at the end "
      + "of the run are left out, unless a cluster was overloaded and one has waited over 1 s; "
      + "then they count as unsuccessful. The label `load` of this and of the counts of requests "
      + "is recorded if an expectation uses it."
  )
  public static let okRate = Metric(
    .scalar, "client.okRate", "throughput", .rate, .higher, [.region], aliases: ["okRate"],
    needs: [.load], hasWindows: true, row: Row(rank: 110),
    meaning: "Number of requests that completed successfully per second.")
  public static let writeRate = Metric(
    .scalar, "client.write.rate", "write throughput", .rate, .higher, [.region], aliases: ["rate"],
    needs: [.writes], hasWindows: true,
    meaning: "Number of writes that were acknowledged per second.")
  public static let outage = Metric(
    .scalar, "client.outage", "longest gap", .duration, .lower, [.cluster, .region],
    aliases: ["outage", "client.longestGap"], needs: [.load], aggregation: .maximum,
    row: Row(rank: 140, inSweeps: true),
    meaning: "Longest single gap in which a region's clients were waiting for reads and none "
      + "succeeded, or were waiting for writes and none succeeded. It is 0 in a run without "
      + "faults, elections, failed requests or downtime. Without a region filter, the worst region "
      + "is reported. For the total of all long gaps, see client.unserved.")
  public static let regionDowntime: Metric = Metric(
    .scalar, "region.downtime", "worst downtime", .duration, .lower,
    [.cluster, .region, .operation], needs: [.load], hasWindows: true, aggregation: .maximum,
    meaning: "The column `downtime` of the table by region, which is also its short name unless "
      + "the scenario has a recovery step. It is the worse of client.worstDowntime and "
      + "client.call.downtime. With Kubernetes, it is client.call.downtime, or without end users "
      + "kubernetes.api.downtime. Without a filter, the worst region is reported. With `during`, "
      + "only the downtime within that interval counts. A gap of under a second is no downtime "
      + "for etcd's clients; client.outage has it.")
  public static let unserved = Metric(
    .scalar, "client.unserved", "downtime", .duration, .lower, [.cluster, .region, .operation],
    aliases: ["unserved", "client.downtime"], needs: [.load], aggregation: .maximum,
    meaning: "Total time in which a region's clients were sending requests and received no "
      + "successful response. A gap counts only if it lasts at least 1 s, and either three times "
      + "the typical latency or a request's whole timeout. With the label `operation` set to read "
      + "or write, only those requests are considered, and a keepalive is neither. Without a "
      + "region filter, the worst region is reported.")
  public static let downtimeStage = Metric(
    .scalar, "client.unservedStage", "downtime by stage", .duration, .lower,
    [.cluster, .region, .operation, .kind, .to],
    aliases: ["unservedStage", "client.downtimeStage"],
    needs: [.load],
    meaning: "Downtime (client.unserved), split by what the clients were waiting for. The label "
      + "`kind` is the stage, such as detection, election or clientTimeout, and `to` is the etcd "
      + "member that the clients were using.")
  public static let absent = Metric(
    .scalar, "client.absent", "time clients were offline", .duration, .lower, [.region],
    aliases: ["absent", "client.offlineTime"], needs: [.load], aggregation: .maximum,
    meaning: "Time in which clients sent no requests because they were down with their region. "
      + "This time does not count as downtime.")
  public static let unavailable = Metric(
    .scalar, "client.unavailable", "degraded seconds", .ratio, .lower, [.region],
    aliases: ["unavailable", "client.degradedRatio"], needs: [.load], row: Row(rank: 150),
    meaning: "Share of seconds in which more than half of the requests that a region's clients "
      + "started went on to fail. Seconds without requests are not counted.")
  public static let resolveWrong = Metric(
    .scalar, "client.resolve.wrong", "lookups with dead endpoints", .count, .lower, [.region],
    aliases: ["wrong", "client.resolve.deadEndpoints"], needs: [.lookups],
    row: Row(rank: 290, title: "stale lookups"),
    meaning: "Number of service lookups that returned at least one dead endpoint.")
  public static let resolveWrongFor = Metric(
    .scalar, "client.resolve.wrongFor", "dead endpoint returned for", .duration, .lower, [.region],
    aliases: ["wrongFor", "client.resolve.deadEndpointAge"], needs: [.load], aggregation: .maximum,
    row: Row(rank: 300, title: "stale lookups last for"),
    meaning: "Longest time that an endpoint had already been dead when a service lookup returned "
      + "it.")
  public static let resolveEmpty: Metric = Metric(
    .scalar, "client.resolve.empty", "empty lookups", .count, .lower, [.load, .region],
    needs: [.lookups], hasWindows: true, row: Row(rank: 305),
    meaning: "Number of service lookups that returned no endpoint. They count as successes, except "
      + "under strictLimits.")
  public static let resolveMissed: Metric = Metric(
    .scalar, "client.resolve.emptyAfterExport", "empty lookups after export", .count, .lower,
    [.region, .service, .kind], needs: [.lookups],
    meaning: "Number of lookups that returned no endpoint of a service that had been exported. The "
      + "label kind gives the cause.")
  public static let resolveLocalRatio = Metric(
    .scalar, "client.resolve.localRatio", "lookups with local endpoint", .ratio, .higher, [.region],
    aliases: ["localRatio"], needs: [.lookups], aggregation: .mean(weight: .resolveLatency),
    row: Row(rank: 310, title: "local lookup results"),
    meaning: "Share of service lookups that returned a local endpoint.")
  public static let callsToDead = Metric(
    .scalar, "client.call.dead", "calls to dead endpoints", .count, .lower, [.region],
    aliases: ["dead", "client.call.deadEndpoints"], needs: [.calls], row: Row(rank: 330),
    meaning: "Number of service calls that were sent to a dead endpoint.")
  public static let callsToDeadFor = Metric(
    .scalar, "client.call.deadFor", "dead endpoint called for", .duration, .lower, [.region],
    aliases: ["deadFor", "client.call.deadEndpointAge"], needs: [.calls], aggregation: .maximum,
    row: Row(rank: 340, title: "dead endpoints called for"),
    meaning: "Longest time that an endpoint had already been dead when a client called it.")
  public static let leasesGranted = Metric(
    .scalar, "client.lease.granted", "leases granted", .count, .neither, [.region],
    aliases: ["granted"], needs: [.leases],
    meaning: "Number of leases that were granted to clients.")
  public static let leasesLost = Metric(
    .scalar, "client.lease.lost", "leases lost", .count, .lower, [.region], aliases: ["lost"],
    needs: [.leases], row: Row(rank: 100),
    meaning: "Number of leases that expired while their clients were still trying to keep them "
      + "alive, or that the clients gave up for lack of an answer.")
  public static let leaseKeysExpired = Metric(
    .scalar, "client.lease.expiredKeys", "keys expired", .count, .lower, [.cluster],
    aliases: ["expiredKeys"], needs: [.leases],
    meaning: "Number of keys that were deleted because their lease was revoked.")
  public static let leaseExpiry = Metric(
    .distribution, "client.lease.expiry", "lease expiry time", .duration, .neither, [.cluster],
    aliases: ["expiry"], needs: [.leases],
    meaning: "Time from the last renewal of an expired lease until the lease was revoked and its "
      + "keys were deleted, or until the end of the run.")
  public static let leaseOverdue = Metric(
    .distribution, "client.lease.overdue", "lease revocation delay", .duration, .lower,
    [.cluster, .kind], needs: [.leases],
    meaning: "Time from the end of a lease's TTL until the lease was revoked, or until the end of "
      + "the run. The label `kind` is the cause: leaderChange or revocationQueue.")
  public static let leaseAbandoned: Metric = Metric(
    .distribution, "client.lease.abandoned", "dead holder's lease", .duration, .lower,
    [.cluster], needs: [.leases],
    meaning: "The client.lease.expiry of the leases whose holders have died.")
  public static let abandonedLeaseWait: Metric = Metric(
    .scalar, "client.lease.abandonedWait", "waits of that lease", .duration, .lower, [.kind],
    needs: [.leases],
    meaning: "The parts of the longest client.lease.abandoned. `kind` is one of "
      + LeaseWait.allCases.map(\.rawValue).joined(separator: ", ") + ".")
  public static let leasesPending = Metric(
    .scalar, "client.lease.pending", "expired leases pending", .count, .lower, [.cluster],
    needs: [.leases],
    meaning: "Number of expired leases that had not been revoked by the end of the run.")
  public static let watchEventsPending = Metric(
    .scalar, "client.watch.pending", "watch events pending", .count, .neither, [.region],
    needs: [.watches],
    meaning: "Number of events that watchers had not received by the end of the run.")
  public static let watchEvents = Metric(
    .scalar, "client.watch.events", "watch events", .count, .neither, [.region],
    aliases: ["events"], needs: [.watches],
    meaning: "Number of events that watchers received.")
  public static let watchRelists = Metric(
    .scalar, "client.watch.relists", "watch relists", .count, .lower, [.region],
    aliases: ["relists"], needs: [.watches], row: Row(rank: 90),
    meaning: "Number of times that a watcher had to relist because the revision it needed had been "
      + "compacted.")
  public static let watchResumes = Metric(
    .scalar, "client.watch.resumes", "resumed watches", .count, .lower, [.region],
    aliases: ["resumes"], needs: [.watches],
    meaning: "Number of times that an interrupted watch was resumed from the last revision that "
      + "its client had received.")
  public static let watchProgress = Metric(
    .scalar, "client.watch.progress", "watch progress notices", .count, .neither, [.region],
    aliases: ["progress"], needs: [.watches],
    meaning: "Number of progress notifications that watchers received.")
}
