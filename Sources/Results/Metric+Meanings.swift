extension Metric.Entry {
  /// The definition of the metric, in sentences that can be read without any other entry.
  public var meaning: String {
    switch metric {
    case .writeLatency:
      "Time from the scheduled start of a write until the client receives the acknowledgement, "
        + "including queueing and retries. Failed writes are not counted."
    case .readLatency:
      "Time from the scheduled start of a linearizable read until the client receives the "
        + "response, including queueing and retries. Failed reads are not counted."
    case .staleReadLatency:
      "Time from the scheduled start of a serializable read until the client receives the "
        + "response. One member serves such a read from its own store, so the result may be stale."
    case .resolveLatency:
      "Time that a client needs to resolve a service's clusterset.local name."
    case .callLatency:
      "Time that a client needs to call a service by name: the lookup, unless its result is "
        + "cached, plus the request and the response."
    case .updateLatency:
      "Time that a read-modify-write update takes: the read, plus every compare-and-swap "
        + "transaction until one succeeds."
    case .keepAliveLatency:
      "Time from the scheduled start of a lease keepalive until the client receives the "
        + "response."
    case .watchDelay:
      "Time from the scheduled start of a write until a watcher receives its event. The label "
        + "`from` is the writer's region, and `to` is the watcher's."
    case .watchCommitDelay:
      "Time from the commit of a write at the leader until a watcher receives its event. The "
        + "label `from` is the writer's region, and `to` is the watcher's."
    case .watchRelistTime:
      "Time from the cancellation of a watch whose revision was compacted until the watcher "
        + "has finished relisting."
    case .operationsOffered:
      "Number of requests that clients started in the measured time. It is the sum of "
        + "client.ok, client.failed and client.pending."
    case .operationsSucceeded:
      "Number of requests that started in the measured time and received a successful "
        + "response."
    case .operationsFailed:
      "Number of requests that started in the measured time and were rejected or timed out. A "
        + "request that is still in flight at the end of the run also counts as failed if it has "
        + "waited at least 1 s and at least three times the typical latency."
    case .operationsPending:
      "Number of requests that were still in flight at the end of the run and had not waited "
        + "long enough to count in client.failed."
    case .errors:
      "Number of failed requests and failed watches. The label `kind` is the error message "
        + "that the client received."
    case .conflicts:
      "Number of compare-and-swap transactions in read-modify-write updates that failed "
        + "because the key had changed since it was read."
    case .okRatio:
      "Share of the offered requests that succeeded. Requests that are pending at the end of "
        + "the run are left out, unless a cluster was overloaded; then they count as unsuccessful."
    case .okRate:
      "Number of requests that completed successfully per second."
    case .writeRate:
      "Number of writes that were acknowledged per second."
    case .outage:
      "Longest single gap in which a region's clients were waiting for reads and none "
        + "succeeded, or were waiting for writes and none succeeded. It is 0 in a run without "
        + "faults, elections, failed requests or downtime. Without a region filter, the worst "
        + "region is reported. For the total of all long gaps, see client.unserved."
    case .unserved:
      "Total time in which a region's clients were sending requests and received no successful "
        + "response. A gap counts only if it lasts at least 1 s and at least three times the "
        + "typical latency. With the label `operation` set to read or write, only those requests "
        + "are considered. Without a region filter, the worst region is reported."
    case .downtimeStage:
      "Downtime (client.unserved), split by what the clients were waiting for. The label "
        + "`kind` is the stage, such as detection, election or clientTimeout, and `to` is the etcd "
        + "member that the clients were using."
    case .absent:
      "Time in which clients sent no requests because they were down with their region. This "
        + "time does not count as downtime."
    case .unavailable:
      "Share of seconds in which more than half of the requests that a region's clients "
        + "started went on to fail. Seconds without requests are not counted."
    case .resolveWrong:
      "Number of service lookups that returned at least one dead endpoint."
    case .resolveWrongFor:
      "Longest time that an endpoint had already been dead when a service lookup returned it."
    case .resolveLocalRatio:
      "Share of service lookups that returned a local endpoint."
    case .callsToDead:
      "Number of service calls that were sent to a dead endpoint."
    case .callsToDeadFor:
      "Longest time that an endpoint had already been dead when a client called it."
    case .leasesGranted:
      "Number of leases that were granted to clients."
    case .leasesLost:
      "Number of leases that expired while their clients were still trying to keep them alive."
    case .leaseKeysExpired:
      "Number of keys that were deleted because their lease was revoked."
    case .leaseExpiry:
      "Time from the last renewal of an expired lease until the lease was revoked and its keys "
        + "were deleted, or until the end of the run."
    case .leaseOverdue:
      "Time from the end of a lease's TTL until the lease was revoked, or until the end of the "
        + "run. The label `kind` is the cause: leaderChange or revocationQueue."
    case .leasesPending:
      "Number of expired leases that had not been revoked by the end of the run."
    case .watchEventsPending:
      "Number of events that watchers had not received by the end of the run."
    case .watchEvents:
      "Number of events that watchers received."
    case .watchRelists:
      "Number of times that a watcher had to relist because the revision it needed had been "
        + "compacted."
    case .watchResumes:
      "Number of times that an interrupted watch was resumed from the last revision that its "
        + "client had received."
    case .watchProgress:
      "Number of progress notifications that watchers received."
    case .commits:
      "Number of log entries that an etcd cluster committed and applied, including those of "
        + "the warm-up."
    case .elections:
      "Number of leader elections that were won in an etcd cluster, not counting its first "
        + "one."
    case .leaderChanges:
      "Number of times that a different member became the leader of an etcd cluster."
    case .leaderless:
      "Total time in which an etcd cluster had no leader that a majority of its voters could "
        + "reach. Without a cluster filter, the times of all clusters are added up."
    case .preVotes:
      "Number of pre-vote rounds that members started."
    case .candidacies:
      "Number of times that a member became a candidate and started an election in a new term."
    case .term:
      "Highest Raft term that a member of an etcd cluster had reached at the end of the run."
    case .led:
      "Total time for which an etcd cluster's leader was in a given region, including the "
        + "warm-up."
    case .catchUp:
      "Time from the start of a member's process, or the end of a partition, until the member "
        + "has caught up or the run ends. It includes the time to open the database."
    case .startUp:
      "Time that a restarted member needed to open its database."
    case .queueWait:
      "Waiting time in the queues of members and links, sampled every 100 ms whenever it is at "
        + "least 1 ms. The label `kind` is the resource, such as processor, diskThroughput or "
        + "bandwidth."
    case .overloadOffered:
      "Requests, or federated changes, that arrived per second during the worst overload, "
        + "which is a period of at least 1 s in which a resource was saturated and the backlog "
        + "grew. The label `kind` is the bottleneck."
    case .overloadAchieved:
      "Requests, or federated changes, that completed per second during the worst overload, "
        + "which is a period of at least 1 s in which a resource was saturated and the backlog "
        + "grew. The label `kind` is the bottleneck."
    case .databaseSize:
      "Size of the largest member database in an etcd cluster at the end of the run."
    case .stepTime:
      "Time from the start of a successful operator step, such as replacing a member, until "
        + "its completion. The label `kind` is the type of step."
    case .stepsFailed:
      "Number of operator steps that were rejected, timed out or had not finished by the end "
        + "of the run. The label `kind` is the type of step."
    case .lostWrites:
      "Number of acknowledged writes that were missing after an etcd cluster was restored from "
        + "a snapshot or restarted with --force-new-cluster."
    case .lostSpan:
      "Time from the oldest lost write to the last write that was acknowledged before an etcd "
        + "cluster was restored from a snapshot or restarted with --force-new-cluster."
    case .downtime:
      "Time from the last acknowledged write before an etcd cluster was restored from a "
        + "snapshot, or restarted with --force-new-cluster, until the first acknowledged write "
        + "afterward. For the downtime that clients see after any fault, use client.downtime."
    case .walFsync:
      "Duration of each fsync of a member's write-ahead log, excluding the time spent waiting "
        + "for the disk."
    case .backendCommit:
      "Duration of each commit of a member's backend database: two fsyncs plus the time to "
        + "write the data."
    case .wanBytes:
      "Bytes sent between regions. The label `kind` is the type of traffic, such as raft, "
        + "client or change."
    case .wanMessages:
      "Number of messages sent between regions. The label `kind` is the type of traffic, such "
        + "as raft, client or change."
    case .syncLag:
      "Time from the commit of a write in its source cluster until the write is visible in "
        + "another cluster. A write that has not arrived by the end of the run counts with its lag "
        + "so far. The label `from` is the source region, and `to` is the destination."
    case .lagShare:
      "Share of the total replication lag that each cause accounts for. The label `kind` is "
        + "the cause, such as transit, outage or retryBackoff."
    case .changesMade:
      "Number of changes to federated objects that were committed in their source cluster. It "
        + "is the sum of the delivered, lost and pending changes."
    case .changesDelivered:
      "Number of changes that reached every cluster that should have them."
    case .changesLost:
      "Number of changes that will never reach all of their destinations, because their source "
        + "cluster was destroyed or a mirror dropped them."
    case .changesPending:
      "Number of changes that were still queued or in flight to another cluster at the end of "
        + "the run."
    case .deletionsPending:
      "Number of foreground deletions that had not finished by the end of the run."
    case .failover:
      "Time from a fault until each stage of a hub's failover. The label `kind` is the stage: "
        + "the hub marks the member cluster NotReady (detected), evicts it (evicted) and creates a "
        + "Work for another cluster (placed); the object arrives there (shown); a pod becomes "
        + "ready (started); other clusters receive the endpoints (published); a lookup returns "
        + "them (found); a call succeeds (reached); the object fails back (returned). The kind "
        + "`mistaken` means that the hub marked a healthy cluster NotReady."
    case .aftermath:
      "Effects of faults on a federation. The label `region` is the region that the fault hit, "
        + "and `kind` is the effect. These kinds give the time from the fault to an event: the "
        + "stages of federation.failover, a failed service call (failedCall), any other failed "
        + "request (failedRequest), a lookup that returns a dead endpoint (wrongAnswer), and the "
        + "deletion of an object's last copy (lastCopyDeleted). These kinds give a duration: a "
        + "service has fewer pods than before the fault (lostRun), an object runs in two clusters "
        + "(doubleRun), and a restarted cluster does not know another cluster's services "
        + "(forgotten). The kind `struck` only counts the faults."
    case .doubleRun:
      "Time for which an object was running both in an evicted member cluster and in the "
        + "cluster that replaced it."
    case .deletion:
      "Time from the request for a foreground deletion until the object and all of its copies "
        + "are gone, or until the end of the run."
    case .backlog:
      "Largest number of objects that were waiting at the hub at the same time, either for a "
        + "controller worker or for the rate limiter on calls to member clusters."
    case .drift:
      "Time from a manual edit of a copy in a member cluster until the copy matches the hub's "
        + "desired state again, or until the end of the run."
    case .sharedUpdates:
      "Number of acknowledged updates to objects that every cluster may write."
    case .lostUpdates:
      "Number of acknowledged updates that were silently overwritten by a concurrent update "
        + "from another cluster."
    case .lostUpdateRatio:
      "Share of the acknowledged updates that were silently overwritten by a concurrent update "
        + "from another cluster."
    case .updateConflicts:
      "Number of updates that were concurrent with an update from another cluster and were "
        + "reported as a conflict."
    case .exportConflicts:
      "Number of services whose ServiceExports conflict with each other at the end of the run, "
        + "as seen from a region."
    case .staleness:
      "For each read, how long the oldest version that the read missed had already been "
        + "acknowledged when the read began; 0 if the read was up to date. The label `from` is the "
        + "region that owns the object, and `to` is the reader's region."
    case .behindSession:
      "Number of reads that found an older version than the same clients had already read or "
        + "written. The load's `session` setting decides whether such a read waits, is forwarded "
        + "to the owner or returns the older version."
    case .refused:
      "Number of objects that a cluster requested and was denied because they are not shared "
        + "with it."
    case .staleReadRatio:
      "Share of all reads that missed at least one acknowledged version. The label `to` is the "
        + "reader's region."
    case .versionsBehind:
      "For each read, the number of acknowledged versions of the object that the read missed."
    case .convergence:
      "Time from the end of the last fault until all earlier writes have reached every cluster "
        + "and the replication lag stays within 2 s."
    case .federationUnseen:
      "Number of changes that had not reached a destination cluster by the end of the run, "
        + "counted once per destination."
    case .federationResyncs:
      "Number of times that a cluster had to relist all objects of another cluster. The "
        + "initial list and periodic polls are not counted."
    case .unfinishedRuns:
      "Number of runs that a command did not finish because it was interrupted. The metric is "
        + "absent otherwise."
    }
  }
}
