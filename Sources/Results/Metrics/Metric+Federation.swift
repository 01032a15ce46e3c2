extension Metric {
  /// The metrics of federations, in the order of all output.
  static let federationMetrics: [Metric] = [
    .syncLag, .endpointChanges, .discoveryLag, .statusLag, .apiCalls, .agentExits, .lagShare,
    .changesMade, .changesDelivered,
    .changesLost, .changesNotCopied, .changesDestroyed, .changesPending,
    .deletionsPending, .failover, .evictedCopies, .aftermath, .doubleRun, .deletion, .backlog,
    .drift,
    .sharedUpdates, .lostUpdates, .lostUpdateRatio, .updateConflicts, .exportConflicts, .staleness,
    .behindSession, .refused, .staleReadRatio, .versionsBehind, .convergence, .federationUnseen,
    .federationResyncs,
  ]

  public static let syncLag = Metric(
    .distribution, "federation.syncLag", "replication lag", .duration, .lower, [.from, .to],
    aliases: ["syncLag", "federation.replicationLag", "replicationLag", "sync"],
    needs: [.federation],
    hasWindows: true, row: Row(rank: 220, statistics: [.p99]),
    meaning: "Time from the commit of a write in its source cluster until the write is visible in "
      + "another cluster. A write that has not arrived by the end of the run counts with its lag "
      + "so far. The label `from` is the source region, and `to` is the destination.")
  public static let endpointChanges: Metric = Metric(
    .scalar, "federation.endpointChanges", "changes of endpoints", .count, .neither, [],
    needs: [.federation],
    meaning: "Number of changes to the EndpointSlices of exported services. The metric is absent "
      + "if no service is exported.")
  public static let discoveryLag: Metric = Metric(
    .distribution, "federation.discoveryLag", "discovery lag", .duration, .lower, [.to],
    needs: [.federation],
    meaning:
      "The federation.syncLag of the changes to EndpointSlices. It begins with their export, "
      + "and so omits the time for which an exporter is down. Callers that cache DNS answers "
      + "notice such a change later.")
  public static let statusLag: Metric = Metric(
    .distribution, "federation.statusLag", "status lag", .duration, .lower,
    [], aliases: ["statusLag"], needs: [.federation],
    meaning: "Time from the commit of a change at a hub until the hub knows that all chosen "
      + "clusters have it, and that the pods of a workload are ready. Changes of one object that "
      + "get their status together count once, from the first. A change without a status at the "
      + "end of the run counts with its time so far.")
  public static let apiCalls: Metric = Metric(
    .scalar, "federation.apiCalls", "federation API calls", .count, .lower,
    [.region, .kind],
    aliases: ["apiCalls"], needs: [.federation],
    meaning: "Number of API calls that a hub and its agents made for objects, without watches and "
      + "heartbeats. The label `region` is the caller's. The label `kind` is local (to its own API "
      + "server), remote (to another cluster), event (Events, which share the limit on calls to "
      + "the hub) or other (by clients without a simulated limit, such as the scheduler).")
  public static let agentExits: Metric = Metric(
    .scalar, "federation.agentExits", "exits of agents", .count, .lower, [.region],
    aliases: ["agentExits"], needs: [.federation],
    meaning: "Number of times that an agent exited because it could not reach its Lease at the "
      + "hub, or that a make-mirror exited with an error. The label `region` is that of the member "
      + "cluster, or of the mirror's destination.")
  public static let lagShare = Metric(
    .scalar, "federation.lagShare", "share of replication lag", .ratio, .neither, [.kind],
    aliases: ["lagShare"], needs: [.federation],
    meaning: "Share of the total replication lag that each cause accounts for. The label `kind` is "
      + "the cause, such as transit, outage or retryBackoff.")
  public static let changesMade = Metric(
    .scalar, "federation.changes", "changes made", .count, .neither, [.from], aliases: ["changes"],
    needs: [.federation],
    meaning: "Number of changes to federated objects that were committed in their source cluster. "
      + "It is the sum of the delivered, lost and pending changes.")
  public static let changesDelivered = Metric(
    .scalar, "federation.changes.delivered", "changes delivered", .count, .higher, [.from],
    aliases: ["delivered"], needs: [.federation],
    meaning: "Number of changes that reached every cluster that should have them.")
  public static let changesLost = Metric(
    .scalar, "federation.changes.lost", "changes lost", .count, .lower, [.from],
    needs: [.federation],
    meaning: "Number of changes that will never reach all of their destinations, because their "
      + "source cluster was destroyed, a mirror dropped them, or a hub evicted a healthy cluster.")
  public static let changesNotCopied: Metric = Metric(
    .scalar, "federation.changes.notCopied", "changes not copied", .count, .lower, [.to, .kind],
    needs: [.federation],
    meaning: "The changes of federation.changes.lost, counted once per destination. The label "
      + "`kind` is the cause.")
  public static let changesDestroyed: Metric = Metric(
    .scalar, "federation.changes.destroyed", "changes destroyed", .count, .lower, [.from],
    needs: [.federation],
    meaning: "Number of changes whose source cluster was destroyed before any other had a copy.")
  public static let changesPending = Metric(
    .scalar, "federation.changes.pending", "changes pending", .count, .lower, [.from],
    needs: [.federation],
    meaning: "Number of changes that were still queued or in flight to another cluster at the end "
      + "of the run.")
  public static let deletionsPending = Metric(
    .scalar, "federation.deletion.pending", "deletions pending", .count, .lower, [],
    needs: [.federation],
    meaning: "Number of foreground deletions that had not finished by the end of the run.")
  public static let failover = Metric(
    .distribution, "federation.failover", "failover time", .duration, .lower, [.kind],
    aliases: ["failover"], needs: [.federation], row: Row(rank: 230, title: "failover"),
    meaning: "Time from a fault until each stage of a hub's failover. The label `kind` is the "
      + "stage: the hub marks the member cluster NotReady (detected), evicts it (evicted) and "
      + "creates a Work for another cluster (placed); the object arrives there (shown); a pod "
      + "becomes ready (started); other clusters receive the endpoints (published); a lookup "
      + "returns them (found); a call succeeds (reached); the object fails back (returned). The "
      + "kind `mistaken` means that the hub marked a healthy cluster NotReady.")
  public static let evictedCopies: Metric = Metric(
    .scalar, "federation.evictedCopies", "copies evicted", .count, .neither, [.cluster],
    needs: [.federation],
    meaning: "Number of times that a hub took an object away from a cluster that it had evicted. "
      + "The object has no replication lag there until the hub assigns it again.")
  public static let aftermath = Metric(
    .distribution, "federation.aftermath", "fault impact", .duration, .lower, [.region, .kind],
    aliases: ["federation.faultImpact"],
    meaning: "Effects of faults on a federation. The label `region` is the region that the fault "
      + "hit, and `kind` is the effect. These kinds give the time from the fault to an event: the "
      + "stages of federation.failover, a failed service call (failedCall), any other failed "
      + "request (failedRequest), a lookup that returns a dead endpoint (wrongAnswer), a cluster "
      + "that fences itself (fenced), and the "
      + "deletion of an object's last copy (lastCopyDeleted). These kinds give a duration: a "
      + "service has fewer pods than before the fault (lostRun), an object runs in two clusters "
      + "(doubleRun), and a restarted cluster does not know another cluster's services "
      + "(forgotten). The kind `struck` only counts the faults.")
  public static let doubleRun = Metric(
    .distribution, "federation.doubleRun", "duplicate run time", .duration, .lower, [],
    aliases: ["doubleRun", "federation.duplicateRunTime"], needs: [.federation],
    meaning: "Time for which an object was running both in an evicted member cluster and in the "
      + "cluster that replaced it.")
  public static let deletion = Metric(
    .distribution, "federation.deletion", "deletion time", .duration, .lower, [],
    aliases: ["deletion"], needs: [.federation],
    meaning: "Time from the request for a foreground deletion until the object and all of its "
      + "copies are gone, or until the end of the run.")
  public static let backlog = Metric(
    .scalar, "federation.backlog", "peak hub backlog", .count, .lower, [], aliases: ["backlog"],
    needs: [.federation],
    meaning: "Largest number of objects that were waiting at the hub at the same time, either for "
      + "a controller worker or for the rate limiter on calls to member clusters.")
  public static let drift = Metric(
    .distribution, "federation.drift", "drift duration", .duration, .lower, [.region],
    aliases: ["drift"], needs: [.manualEdits],
    meaning: "Time from a manual edit of a copy in a member cluster until the copy matches the "
      + "hub's desired state again, or until the end of the run.")
  public static let sharedUpdates = Metric(
    .scalar, "federation.updates", "shared updates", .count, .neither, [.region],
    aliases: ["updates"],
    meaning: "Number of acknowledged updates to objects that every cluster may write.")
  public static let lostUpdates = Metric(
    .scalar, "federation.lostUpdates", "lost updates", .count, .lower, [.region],
    aliases: ["lostUpdates"], row: Row(rank: 240),
    meaning: "Number of acknowledged updates that were silently overwritten by a concurrent update "
      + "from another cluster.")
  public static let lostUpdateRatio = Metric(
    .scalar, "federation.lostUpdateRatio", "share of updates lost", .ratio, .lower, [.region],
    aliases: ["lostUpdateRatio"], aggregation: .mean(weight: .sharedUpdates),
    meaning: "Share of the acknowledged updates that were silently overwritten by a concurrent "
      + "update from another cluster.")
  public static let updateConflicts = Metric(
    .scalar, "federation.conflicts", "conflicts reported", .count, .lower, [.region],
    row: Row(rank: 250),
    meaning: "Number of updates that were concurrent with an update from another cluster and were "
      + "reported as a conflict.")
  public static let exportConflicts = Metric(
    .scalar, "federation.exportConflicts", "export conflicts", .count, .lower, [.region],
    aliases: ["exportConflicts"], aggregation: .maximum, row: Row(rank: 320),
    meaning: "Number of services whose ServiceExports conflict with each other at the end of the "
      + "run, as seen from a region.")
  public static let staleness = Metric(
    .distribution, "federation.staleness", "staleness", .duration, .lower, [.from, .to],
    aliases: ["staleness"], needs: [.readsOrFederation],
    row: Row(rank: 190, title: "read staleness"),
    meaning: "For each read, how long the oldest version that the read missed had already been "
      + "acknowledged when the read began; 0 if the read was up to date. The label `from` is the "
      + "region that owns the object, and `to` is the reader's region.")
  public static let behindSession = Metric(
    .scalar, "federation.behindSession", "stale reads in a session", .count, .lower, [.region],
    aliases: ["behindSession", "federation.sessionStaleReads"], needs: [.sessions],
    row: Row(rank: 210, title: "non-monotonic reads"),
    meaning: "Number of reads that found an older version than the same clients had already read "
      + "or written. The load's `session` setting decides whether such a read waits, is forwarded "
      + "to the owner or returns the older version.")
  public static let refused = Metric(
    .scalar, "federation.refused", "denied object requests", .count, .neither, [.region],
    aliases: ["refused", "federation.deniedObjects"],
    meaning: "Number of objects that a cluster requested and was denied because they are not "
      + "shared with it.")
  public static let staleReadRatio = Metric(
    .scalar, "federation.staleReadRatio", "share of stale reads", .ratio, .lower, [.to],
    aliases: ["staleReadRatio"], needs: [.readsOrFederation],
    aggregation: .mean(weight: .staleness), row: Row(rank: 200, title: "stale reads, of all reads"),
    meaning: "Share of all reads that missed at least one acknowledged version. The label `to` is "
      + "the reader's region.")
  public static let versionsBehind = Metric(
    .distribution, "federation.versionsBehind", "versions behind", .count, .lower, [.from, .to],
    needs: [.readsOrFederation],
    meaning: "For each read, the number of acknowledged versions of the object that the read "
      + "missed.")
  public static let convergence = Metric(
    .scalar, "federation.convergence", "convergence time", .duration, .lower, [.region],
    aliases: ["convergence"], needs: [.federation, .faults], aggregation: .maximum,
    row: Row(rank: 260, title: "time to converge"),
    meaning: "Time from the end of the last fault until all earlier writes have reached every "
      + "cluster and the replication lag stays within 2 s.")
  public static let federationUnseen = Metric(
    .scalar, "federation.unseen", "copies missing at the end", .count, .lower, [.from, .to],
    aliases: ["unseen", "federation.missingCopies"], needs: [.federation], row: Row(rank: 270),
    meaning: "Number of changes that had not reached a destination cluster by the end of the run, "
      + "counted once per destination.")
  public static let federationResyncs = Metric(
    .scalar, "federation.resyncs", "full relists", .count, .lower, [.from, .to],
    aliases: ["resyncs", "federation.relists"], needs: [.federation], row: Row(rank: 280),
    meaning: "Number of times that a cluster had to relist all objects of another cluster. The "
      + "initial list and periodic polls are not counted.")
}
