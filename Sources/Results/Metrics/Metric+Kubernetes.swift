extension Metric {
  /// The metrics of Kubernetes clusters, in the order of all output.
  static let kubernetesMetrics: [Metric] = [
    .apiWrite, .apiRead, .kubectlApply, .apiEtcdRequests, .apiCommands, .apiFailed, .apiDowntime,
    .apiRejected,
    .apiRestarts, .apiListWait, .apiWatch, .informerLists, .informerListBytes, .informerCatchUp,
    .rolloutTime, .rolloutPods, .rolloutStage, .rolloutThrottled, .rolloutsDisturbed,
    .rolloutsUnfinished, .deployBlocked, .deployPartlyBlocked, .blastRadius, .failedSyncs,
    .podStartup,
    .managerLeaderless, .managerExits, .managerTakeovers, .nodesTotal, .nodesLost, .nodesNotReady,
    .nodesHealthyNotReady,
    .nodesNotReadyAfter, .nodesSilentFor, .nodesTaintDelay, .nodesTaintsRestricted, .nodesUnmanaged,
    .nodesUnmanagedFor, .podsTotal, .podsStopped, .podsStoppedFor, .podsRestartDelay,
    .podsOutOfService,
    .podsHealthyOutOfService, .podsOutOfServiceAfter, .podsDeadInService, .podsEvicted,
    .podsHealthyEvicted, .podsEvictedAfter, .podsTerminatedAfter, .podsStillRunning, .podsReplaced,
    .podsReplacedAfter, .replacementStage,
    .podsAutoscaled, .nodesShort, .nodesAdded, .nodesDeleted, .autoscalerStopped, .podsMissing,
    .apiRecoveredAfter,
    .objectsLost, .objectWriteRate, .objectWrites, .objectBytes, .skippedRenewals,
  ]

  /// Declares the metric "kubernetes.`name`", which has the label `cluster` besides `labels`.
  private static func kubernetes(
    _ kind: Kind, _ name: String, _ title: String, _ unit: Unit, _ labels: [LabelName],
    better: Better = .lower, alias: String? = nil, hasWindows: Bool = true,
    aggregation: Aggregation? = nil, row: Row? = nil, _ meaning: String
  ) -> Metric {
    Metric(
      kind, "kubernetes.\(name)", title, unit, better, [.cluster] + labels,
      aliases: alias.map { [$0] } ?? [], needs: [.kubernetes], hasWindows: hasWindows,
      aggregation: aggregation, row: row, meaning: meaning)
  }

  public static let apiWrite: Metric = kubernetes(
    .distribution, "api.write.latency", "API write latency", .duration, [.region, .operation],
    alias: "apiWrite", row: Row(rank: -90, title: "API write", inSweeps: true),
    "Time of a user's create, patch or delete on an open connection to an API server. The label "
      + "`operation` is the verb.")
  public static let apiRead: Metric = kubernetes(
    .distribution, "api.read.latency", "API read latency", .duration, [.region, .operation],
    alias: "apiRead", row: Row(rank: -80, title: "API read"),
    "Time of a user's get or list on an open connection to an API server. The label `operation` is "
      + "the verb.")
  public static let kubectlApply: Metric = kubernetes(
    .distribution, "kubectl.apply", "kubectl apply", .duration, [.region], alias: "kubectl",
    "Time of `kubectl apply` for one object: two round trips to connect, a get and a patch.")
  public static let apiEtcdRequests: Metric = kubernetes(
    .distribution, "api.etcdRequests", "etcd requests per call", .count, [.operation, .kind],
    "Number of etcd requests that an API server made for one call of a user, by verb and by the "
      + "kind `read` or `write`.")
  public static let apiCommands: Metric = kubernetes(
    .scalar, "api.commands", "kubectl commands", .count, [.region], better: .neither,
    "Number of kubectl commands that succeeded or failed.")

  public static let apiFailed: Metric = kubernetes(
    .scalar, "api.failed", "failed kubectl commands", .count, [.region, .kind],
    "Number of kubectl commands that failed. Each region's user starts two per second. `kind` is "
      + "unreachable, etcd or rejected."
  )
  public static let apiDowntime: Metric = kubernetes(
    .scalar, "api.downtime", "time without API writes", .duration, [.region], alias: "apiDowntime",
    hasWindows: false, aggregation: .maximum, row: Row(rank: -60, inSweeps: true),
    "Total time in which a region's user got no write through, counting gaps of more than 5 s. "
      + "Without a filter, it is that of the worst region.")
  public static let apiRejected: Metric = kubernetes(
    .scalar, "api.rejected", "calls rejected with 429", .count, [.kind],
    "Number of calls that an API server rejected, because no seat became free in time or its watch "
      + "cache was not filled. `kind` is seats or cache.")
  public static let apiRestarts: Metric = kubernetes(
    .scalar, "api.restarts", "API server restarts", .count, [],
    "Number of times that an API server was killed because it failed its liveness probe, or exited "
      + "because it could not read from etcd when it started.")
  public static let apiListWait: Metric = kubernetes(
    .distribution, "api.listWait", "list wait for the cache", .duration, [],
    "Time for which a consistent list waited for the watch cache, after it had read etcd's "
      + "revision."
  )
  public static let apiWatch: Metric = kubernetes(
    .distribution, "watch.latency", "API watch latency", .duration, [.from, .to],
    "Time from a user's create in one region until an API server in another sends the watch event.")
  public static let informerLists: Metric = kubernetes(
    .scalar, "informer.lists", "lists by informers", .count, [],
    "Number of times that a kubelet or manager listed all of its objects instead of resuming its "
      + "watch."
  )
  public static let informerListBytes: Metric = kubernetes(
    .scalar, "informer.listBytes", "bytes listed", .bytes, [],
    "Total size of the lists that API servers sent to kubelets and managers.")
  public static let informerCatchUp: Metric = kubernetes(
    .distribution, "informer.catchUp", "time without a watch", .duration, [],
    "Time from the end of a kubelet's or manager's watch until it was watching again.")

  public static let rolloutTime: Metric = kubernetes(
    .distribution, "rollout.time", "rollout time", .duration, [.operation, .load], alias: "rollout",
    row: Row(rank: -95, title: "rollout", statistics: [.max], inSweeps: true),
    "Time from a change of a Deployment until `kubectl rollout status` would end, or until a "
      + "deleted Deployment's last pod is gone. One that is unfinished at the end of the run "
      + "counts as at least 10 min. `operation` is create, scale, update or delete, and `load` is "
      + "the step's name. For a hub, it ends when the hub shows the pods of all members as ready."
  )
  public static let rolloutPods: Metric = kubernetes(
    .distribution, "rollout.pods", "pods of a rollout", .count, [.operation, .load],
    better: .neither,
    "Number of pods that a change of a Deployment adds, replaces or removes. The pods of a hub's "
      + "change are all counted at the hub, and none at its members.")
  public static let rolloutStage: Metric = kubernetes(
    .distribution, "rollout.stage", "time to a rollout stage", .duration,
    [.operation, .load, .kind],
    "Time from a change of a Deployment until the stage in `kind`. It is fetched from Git, placed "
      + "by a hub and applied to a cluster. Then all of its new pods are created, bound, ready and "
      + "inService.")
  public static let rolloutThrottled: Metric = kubernetes(
    .distribution, "rollout.throttled", "rollout time throttled", .duration, [.operation, .load],
    "Time of a rollout in which a call of the Deployment or ReplicaSet controller, the garbage "
      + "collector or the scheduler waited for its rate limit.")
  public static let rolloutsDisturbed: Metric = kubernetes(
    .scalar, "rollout.disturbed", "rollouts during a fault", .count, [.operation, .load, .kind],
    "Number of rollouts that completed although a fault was in force. `kind` is lostNodes if pods "
      + "of the Deployment were evicted meanwhile, and otherwise fault."
  )
  public static let rolloutsUnfinished: Metric = kubernetes(
    .scalar, "rollout.unfinished", "unfinished rollouts", .count, [.operation, .load, .kind],
    hasWindows: false,
    "Number of rollouts that began and did not complete. `kind` is the reason: lostNodes, "
      + "unscheduled, badVersion, notApplied, unconfirmed (at a hub), fault, runEnded, superseded "
      + "or refused."
  )
  public static let deployBlocked: Metric = Metric(
    .scalar, "kubernetes.deploy.blocked", "time without deployments", .duration, .lower, [],
    aliases: ["deployBlocked"], needs: [.kubernetes], row: Row(rank: -94, inSweeps: true),
    meaning: "Time in which a new change could reach the pods of no cluster, in whole seconds. A "
      + "change needs the cluster's API and both managers, and any hub, agent, GitOps controller, "
      + "repository and network path on its way.")
  public static let deployPartlyBlocked: Metric = Metric(
    .scalar, "kubernetes.deploy.partlyBlocked", "time with a frozen cluster", .duration, .lower, [],
    needs: [.kubernetes],
    meaning:
      "Time in which a new change could not reach at least one cluster, or the running nodes "
      + "of one of a cluster's regions, in whole seconds.")
  public static let blastRadius: Metric = Metric(
    .scalar, "kubernetes.deploy.blastRadius", "blast radius", .ratio, .lower, [.kind],
    aliases: ["blastRadius"], needs: [.kubernetes], aggregation: .maximum,
    meaning: "Highest share of the application, by its replicas at the start, in clusters that no "
      + "change could reach (`kind` is controlPlane) or that had a bad version (rollout).")
  public static let failedSyncs: Metric = kubernetes(
    .scalar, "deploy.failedSyncs", "failed syncs", .count, [.kind], hasWindows: false,
    "Number of a GitOps controller's attempts to apply a commit to a cluster that failed. `kind` "
      + "is retried, or abandoned if Argo CD has used up its retries.")
  public static let podStartup: Metric = kubernetes(
    .distribution, "pods.startup", "pod startup", .duration, [], alias: "podStartup",
    "Time from the creation of a pod until etcd shows it as ready.")

  public static let managerLeaderless: Metric = kubernetes(
    .scalar, "manager.leaderless", "time without a manager", .duration, [.kind],
    alias: "managerless", hasWindows: false, aggregation: .maximum,
    row: Row(rank: -50, inSweeps: true),
    "Total time from the loss of an active manager until the next one held the Lease. `kind` is "
      + "controllerManager or scheduler; without a filter, the longer time counts.")
  public static let managerExits: Metric = kubernetes(
    .scalar, "manager.exits", "managers that exited", .count, [.kind],
    "Number of times that an active manager exited because it could not renew its Lease.")

  public static let managerTakeovers: Metric = kubernetes(
    .scalar, "manager.takeovers", "manager takeovers", .count, [.region, .kind],
    "Number of times that a standby manager took over and started its controllers, by its region.")

  public static let nodesTotal: Metric = kubernetes(
    .scalar, "nodes.total", "nodes", .count, [.region], better: .neither, hasWindows: false,
    "Number of nodes, including the machines of a control plane that is not managed.")
  public static let nodesLost: Metric = kubernetes(
    .scalar, "nodes.lost", "dead nodes", .count, [.region],
    "Number of nodes that lost power at least once, whether or not a controller noticed it.")

  public static let nodesNotReady: Metric = kubernetes(
    .scalar, "nodes.notReady", "nodes NotReady", .count, [.region], alias: "notReady",
    row: Row(rank: -40, inSweeps: true), "Number of nodes that were marked NotReady at least once.")
  public static let nodesHealthyNotReady: Metric = kubernetes(
    .scalar, "nodes.healthyNotReady", "healthy nodes NotReady", .count, [.region],
    row: Row(rank: -39),
    "Number of nodes that were marked NotReady although they and their pods were running.")
  public static let nodesNotReadyAfter: Metric = kubernetes(
    .distribution, "nodes.notReadyAfter", "time until NotReady", .duration, [.region],
    "Time from the fault that silenced a node until it was marked NotReady.")
  public static let nodesSilentFor: Metric = kubernetes(
    .distribution, "nodes.silentFor", "silence until NotReady", .duration, [.region],
    "Time from a node's last heartbeat until it was marked NotReady.")
  public static let nodesTaintDelay: Metric = kubernetes(
    .distribution, "nodes.taintDelay", "NotReady until tainted", .duration, [.region],
    "Time from a node's being marked NotReady until it got the NoExecute taint.")
  public static let nodesTaintsRestricted: Metric = kubernetes(
    .scalar, "nodes.taintsRestricted", "time with taints restricted", .duration, [.kind],
    better: .neither, hasWindows: false, aggregation: .maximum,
    "Time for which a zone rule stopped or slowed taints. `kind` is allZonesDown, "
      + "smallZoneUnhealthy or largeZoneUnhealthy.")
  public static let nodesUnmanaged: Metric = kubernetes(
    .scalar, "nodes.unmanaged", "nodes out of contact", .count, [.region],
    "Number of running nodes that got no heartbeat through for more than 25 s, so that nothing "
      + "could be changed on them.")
  public static let nodesUnmanagedFor: Metric = kubernetes(
    .distribution, "nodes.unmanagedFor", "time out of contact", .duration, [.region],
    "Length of each gap of more than 25 s between the heartbeats of a running node, up to the end "
      + "of the run."
  )

  public static let podsTotal: Metric = kubernetes(
    .scalar, "pods.total", "pods", .count, [.region], better: .neither, hasWindows: false,
    "Number of pods when the run began.")
  public static let podsStopped: Metric = kubernetes(
    .scalar, "pods.stopped", "pods stopped", .count, [.region],
    "Number of running pods that crashed, or whose node lost power.")
  public static let podsStoppedFor: Metric = kubernetes(
    .distribution, "pods.stoppedFor", "time that a pod is down", .duration, [.region],
    "Time from a node's loss of power until its pod's replacement was ready, the node's kubelet "
      + "had reached an API server and started the pod again, or the run ended.")
  public static let podsRestartDelay: Metric = kubernetes(
    .distribution, "pods.restartDelay", "time until a pod restarts", .duration, [.region],
    "The part of kubernetes.pods.stoppedFor after the node got its power back.")

  public static let podsOutOfService: Metric = kubernetes(
    .scalar, "pods.outOfService", "pods out of Services", .count, [.region], row: Row(rank: -30),
    "Number of pods that were removed from their Service's endpoints because of their node.")
  public static let podsHealthyOutOfService: Metric = kubernetes(
    .scalar, "pods.healthyOutOfService", "healthy pods out of Service", .count, [.region],
    "Number of pods that were removed from their Service's endpoints although they were running.")
  public static let podsOutOfServiceAfter: Metric = kubernetes(
    .distribution, "pods.outOfServiceAfter", "time until out of Service", .duration, [.region],
    "Time from the fault that silenced a node until its pod was removed from its Service's "
      + "endpoints."
  )
  public static let podsDeadInService: Metric = kubernetes(
    .scalar, "pods.deadInService", "dead pods left in Services", .count, [.region],
    "Number of stopped pods that were still in their Service's endpoints when they ran again or "
      + "the run ended.")
  public static let podsEvicted: Metric = kubernetes(
    .scalar, "pods.evicted", "pods evicted", .count, [.region], alias: "evicted",
    row: Row(rank: -20, inSweeps: true),
    "Number of pods that were deleted because their node was tainted.")
  public static let podsHealthyEvicted: Metric = kubernetes(
    .scalar, "pods.healthyEvicted", "healthy pods evicted", .count, [.region],
    "Number of pods that were evicted although their node was running.")
  public static let podsEvictedAfter: Metric = kubernetes(
    .distribution, "pods.evictedAfter", "time until eviction", .duration, [.region],
    "Time from the fault that silenced a node until its pod was evicted.")
  public static let podsTerminatedAfter: Metric = kubernetes(
    .distribution, "pods.terminatedAfter", "time until really stopped", .duration, [.region],
    "Time from the fault that silenced a node until a pod that was evicted while running really "
      + "stopped, or the run ended. It stops when its kubelet sees the eviction or loses power, "
      + "and can run beside its replacement until then.")
  public static let podsStillRunning: Metric = kubernetes(
    .scalar, "pods.stillRunning", "evicted pods still running", .count, [.region],
    hasWindows: false,
    "Number of evicted pods that were still running at the end of the run.")
  public static let podsReplaced: Metric = kubernetes(
    .scalar, "pods.replaced", "pods replaced", .count, [.region], better: .neither,
    "Number of evicted pods whose replacement became ready. `region` is that of the evicted pod.")
  public static let podsReplacedAfter: Metric = kubernetes(
    .distribution, "pods.replacedAfter", "time until replaced", .duration, [.region],
    alias: "replacedAfter", row: Row(rank: -10, title: "replaced after", statistics: [.max]),
    "Time from the fault that silenced a node until the replacement of its pod was ready.")
  public static let replacementStage: Metric = kubernetes(
    .scalar, "pods.replacementStage", "stage of last replacement", .duration, [.kind],
    hasWindows: false,
    "The parts of the longest time until a pod was replaced. `kind` is takeover, grace, "
      + "markingQueue, taintQueue, restart, toleration, evictionQueue, nodeDeletion, outOfService "
      + "or startup. Time in which something else held the pod up has a kind of "
      + "client.call.rootCauses.")
  public static let podsAutoscaled: Metric = kubernetes(
    .scalar, "pods.autoscaled", "pods added by autoscaling", .count, [], better: .neither,
    hasWindows: false,
    "Highest number of replicas that horizontal pod autoscalers had added to the declared ones.")
  public static let nodesShort: Metric = kubernetes(
    .scalar, "nodes.short", "nodes short", .count, [], hasWindows: false,
    "Highest number of further nodes that would have been needed to give the replicas of all "
      + "Deployments room on nodes with power.")
  public static let nodesAdded: Metric = kubernetes(
    .scalar, "nodes.added", "nodes added", .count, [.region], better: .neither,
    "Number of nodes that the autoscaler ordered and that joined the cluster.")
  public static let nodesDeleted: Metric = kubernetes(
    .scalar, "nodes.deleted", "nodes deleted", .count, [.region], better: .neither,
    "Number of Nodes that were deleted because the cloud no longer had their machines.")
  public static let autoscalerStopped: Metric = kubernetes(
    .scalar, "autoscaler.stopped", "time without autoscaling", .duration, [],
    "Time for which the autoscaler did nothing, because more than 45% of the nodes, and more than "
      + "three, were not ready.")
  public static let podsMissing: Metric = kubernetes(
    .scalar, "pods.missing", "pods missing at the end", .count, [], hasWindows: false,
    "Number of pods by which the Deployments' ready pods on running nodes differed from their "
      + "replicas at the end of the run.")

  public static let apiRecoveredAfter: Metric = kubernetes(
    .distribution, "recovery.time", "time until API is back", .duration, [.region],
    "Time from the start of a user's outage until that user's first write after `forceNewCluster` "
      + "or `restoreSnapshot`.")
  public static let objectsLost: Metric = kubernetes(
    .scalar, "recovery.lostObjects", "objects taken back", .count, [.kind], hasWindows: false,
    "Number of objects that `forceNewCluster` or `restoreSnapshot` removed, brought back or "
      + "returned to an earlier state. `kind` is Pod or Deployment, of which only the spec counts.")

  public static let objectWriteRate: Metric = kubernetes(
    .scalar, "etcd.writeRate", "object writes per second", .rate, [.kind], better: .neither,
    hasWindows: false,
    "Writes that etcd committed for the cluster per second, by the kind of object, such as Lease "
      + "or Pod."
  )
  public static let objectWrites: Metric = kubernetes(
    .scalar, "etcd.writes", "object writes", .count, [.kind], better: .neither, hasWindows: false,
    "Number of writes and deletions that etcd committed for the cluster, by the kind of object.")
  public static let objectBytes: Metric = kubernetes(
    .scalar, "etcd.bytes", "object bytes written", .bytes, [.kind], better: .neither,
    hasWindows: false,
    "Total size of the objects that etcd committed for the cluster, by the kind of object.")
  public static let skippedRenewals: Metric = kubernetes(
    .scalar, "nodes.skippedRenewals", "skipped Lease renewals", .count, [], better: .neither,
    hasWindows: false,
    "Number of Lease renewals of healthy nodes that were counted without being simulated "
      + "(`skipIdleHeartbeats`).")
}
