/// Something that the system was waiting for, according to the state of the simulation at that
/// time. These are `kind` labels of the metrics that give the root causes of a harm.
public enum Blocker: String, CaseIterable, BitwiseCopyable, Sendable {
  /// One of several clusters has lost its control plane and all of its nodes, or is still starting
  /// after that.
  case clusterLost
  /// No etcd member of the cluster runs.
  case controlPlaneDown
  /// Some members run, but no majority of them is connected.
  case noQuorum
  /// A quorum needs a disk that a fault has slowed to half of the election timeout or more.
  case slowDisk
  case etcdElection
  /// etcd has a leader, but no API server is ready.
  case apiServers
  /// No controller manager, or no scheduler, runs its controllers.
  case manager, scheduler

  case partition, packetLoss, linkDelay
  /// The cluster works, but the running nodes of a region reach no API server that has a quorum.
  case regionCutOff

  /// The hub of a federation, a member's agent or a GitOps controller does not run.
  case hub, agent, gitOpsController
  /// The only pod of a GitOps controller is lost, or all of Flux's workers wait for health checks.
  case gitOpsPod, healthChecks
  /// The Git repository is down or cannot be reached.
  case repository
  /// A wave of a rollout waits for a lost cluster of an earlier wave.
  case earlierWave
  /// A controller's calls wait for its client-side rate limit.
  case rateLimit
  /// The hub has moved a service's pods out of a cluster that still runs.
  case evictedByHub

  /// The callers' cluster keeps the endpoints of a lost cluster, or has yet to notice the loss by
  /// the timeout of its watch or by its probes.
  case keptEndpoints, watchTimeout, peerProbes
  /// A change of a cluster's endpoints has not reached the callers' cluster.
  case endpointSync
  /// It cannot, because the control plane of that cluster is down.
  case frozenRoutes
  /// The callers' cluster has withdrawn the endpoints of a cluster whose pods still answer.
  case withdrawnEndpoints
  /// The caller has an older DNS answer, which has not expired or whose TTL it ignores.
  case nameCache, ignoredTTL
  /// An endpoint outside of the clusters is down, and nothing checks it.
  case staticEndpoints
  /// The caller's proxy has yet to eject a failing cluster.
  case ejection
  /// A federated service has no running pod in any cluster, or none until its hub has moved some.
  case noPods, hubFailover

  /// A dead node is not marked NotReady yet, or its pods are not.
  case grace, markingQueue
  /// The pods of a dead node have not been evicted yet.
  case toleration
  /// Pods run, but have left their Service because their nodes are marked NotReady.
  case markedNodes
  /// Running pods were evicted while their nodes were out of contact, and have been shut down.
  case evicted
  /// A pod's containers have crashed.
  case podCrash
  /// A kept connection leads to a pod or a site that no longer answers.
  case keptConnection
  /// Kept connections overload their pods, while pods that started later have room.
  case unevenConnections
  /// A horizontal pod autoscaler has yet to add pods, or has reached its limit.
  case podAutoscaler, replicaLimit
  /// The lock of a lost primary has not expired yet.
  case lockExpiry
  /// A primary is read-only, because its API writes fail or take too long.
  case lockRenewal
  /// The same, although failsafe mode is on, because a replica has not answered in time.
  case failsafeTimeout
  /// A volume is still attached to a dead node.
  case volumeDetach
  /// A pod is marked as not ready, but a kube-proxy still routes to it.
  case endpoints
  /// A node has no power, and returns before Kubernetes would replace its pods.
  case noPower
  /// A node has power again, but has not started its pods.
  case podRestart
  /// A replicated service is promoting a new leader or primary.
  case failover
  /// Only a replica in another cluster could take over, and somebody has yet to promote it, or
  /// nobody will.
  case promotion, noPromotion
  /// No replica of a database runs, or no majority of a quorum's replicas is connected.
  case noReplica, noMajority
  /// Replicas run, but all of them lack writes without which they must not be promoted.
  case staleReplicas
  /// A synchronous write waits, because no replica that could confirm it is connected.
  case noStandby
  /// A partition separates the caller from the primary or leader.
  case primaryCutOff
  /// The node controller slows or stops its taints, because much of a zone is down.
  case taintsRestricted
  /// No node of the cluster that could run pods has power.
  case noNodes
  /// A StatefulSet waits until the object of its old pod is gone.
  case oldPod
  /// The only replica of a service has its volume in a zone without a running node.
  case onlyReplica
  /// A Pending pod waits for the autoscaler, for room on any node, for a node that its spread
  /// constraint allows, or for a node in the zone of its volume.
  case newNode, noRoom, spread, volumeZone
  /// A Pending pod may run only in regions that have no ready node.
  case pinnedRegion
  /// A Pending pod waits for a node, but the autoscaler has added as many as it may.
  case nodeLimit
  /// The callers' cluster has the address of a pod that the exporting cluster no longer lists.
  case stalePods
  /// No cluster in which the service runs has exported it yet.
  case notExported
  /// As the stages of `DowntimeStage` with these names.
  case reconnecting, oldLog
  /// etcd works again, but no API server has dialed it yet.
  case etcdBackoff
  /// Every cluster that has endpoints exports another port than the oldest export (KEP-1645).
  case portConflict
  /// The federation does not copy the service's exports to the callers' cluster.
  case notShared
  /// Lookups ask for the endpoints of one cluster, which exports none.
  case emptyCluster

  /// Whether the callers' cluster has an outdated view of the service's endpoints.
  package var isStaleDiscovery: Bool {
    switch self {
    case .keptEndpoints, .watchTimeout, .peerProbes, .endpointSync, .frozenRoutes,
      .withdrawnEndpoints, .stalePods:
      true
    default: false
    }
  }

  /// Whether one change ends this wait for all services that have it.
  package var isCommonToServices: Bool {
    switch self {
    case .podAutoscaler, .replicaLimit, .lockExpiry, .failover, .promotion, .noPromotion,
      .noReplica,
      .noMajority, .staleReplicas, .noStandby, .onlyReplica, .spread:
      false
    default: true
    }
  }

  /// Whether a pod has no node to go to, so that no earlier eviction would bring it back sooner.
  package var strandsPods: Bool {
    [.noRoom, .spread, .volumeZone, .pinnedRegion, .nodeLimit].contains(self)
  }

  /// Whether the cluster's API takes no writes.
  public var stopsAPI: Bool {
    awaitsLeader
      || [.clusterLost, .controlPlaneDown, .noQuorum, .slowDisk, .apiServers, .etcdBackoff]
        .contains(self)
  }

  /// Whether etcd has no leader, although a majority of its members runs and is not cut off.
  package var awaitsLeader: Bool { [.etcdElection, .reconnecting, .oldLog].contains(self) }
}
