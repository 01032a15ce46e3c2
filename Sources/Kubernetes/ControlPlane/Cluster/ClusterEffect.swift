import FedsimKeyValue
import FedsimSimKernel

/// Something that a cluster asks its surroundings to do.
public enum ClusterEffect: Sendable {
  case send(APIMessage)
  case etcd(EtcdRequest)
  /// Call `KubernetesCluster.wake` at this time.
  case wake(ProcessID, at: SimTime)
  case report(ClusterReport)
  case addOn(AddOnEvent)
}

/// Something that happened in a cluster, for those who measure it.
public enum ClusterReport: Sendable {
  /// etcd has committed a change.
  case committed(ObjectChange)
  /// These renewals of quiet nodes count as committed.
  case renewalsSkipped([SkippedRenewal])
  /// A recovery of etcd has taken these objects back to an earlier version.
  case restored([ObjectChange])
  case nodePower(node: Int, isOn: Bool)
  /// After a loss of power, a kubelet has learned its pods from an API server and started them.
  case podsRestarted(node: Int)
  /// The containers of a pod have crashed, or may start again.
  case podCrashed(ObjectID, Bool)
  /// A kubelet has seen that a pod is evicted, and has stopped it.
  case evictedPodStopped(ObjectID)
  /// The kube-proxy of a node now routes to the pods that were ready at the revision `asOf`.
  case routesChanged(node: Int, deployment: ObjectID, asOf: Revision)
  /// The API write of the Patroni of a service on a node has got this far.
  case lockWrite(service: Int, node: Int, LockClient.Progress)
  /// The autoscaler has skipped a scan, because too many nodes are not ready.
  case scanSkipped

  /// A user has sent the request that creates a ConfigMap, and an API server has passed the event
  /// to its watchers.
  case createSent(user: Int, ObjectID)
  case createObserved(server: Int, ObjectID)
  case callEnded(user: Int, UserAction, began: SimTime, APIResponse)
  case commandEnded(user: Int, isApply: Bool, began: SimTime, failure: CommandFailureKind?)
  /// These calls of a command have no answer, because it has failed or the run has ended.
  case callsUnanswered(
    user: Int, [UserAction], isApply: Bool, began: SimTime, hasFailed: Bool)

  /// A server has answered 429, for lack of seats or because its watch cache is not filled.
  case callRejected(lacksSeats: Bool)
  /// An API server has failed its liveness probe, or has given up its start for lack of etcd.
  case serverExited
  /// A consistent list waited this long for the watch cache, after it had read the revision.
  case listWaited(SimDuration)
  /// An informer has listed this many bytes, or watches again after an interruption.
  case listServed(bytes: Int)
  case watchRestored(after: SimDuration)

  /// A manager has taken over its Lease, has renewed it, or has lost it and exits.
  case leaseAcquired(ManagerKind)
  case leaseRenewed(ManagerKind)
  case leaseLost(ManagerKind)
  /// A new leader has filled its cache, and its controllers begin to work.
  case controllersStarted(ManagerKind, machine: Int)
  /// The node controller now holds back taints for these reasons.
  case taintsRestricted([TaintRestriction])
  /// A controller's call has to wait for its client-side rate limit until this time.
  case throttled(Caller, until: SimTime)

  /// The rollout with the given number has begun, reached a stage, or ended.
  case rolloutBegan(Int, DeploymentChange.Action, deployment: ObjectID, pods: Int)
  case rolloutReached(Int, RolloutStage)
  case rolloutEnded(Int, succeeded: Bool)
  /// The rollout, which has just begun, waits for a controller to apply it to this cluster.
  case rolloutExpected(Int)
  /// The rollout no longer concerns this cluster.
  case rolloutDropped(Int)
}

/// Why a user's command failed.
public enum CommandFailureKind: String, CaseIterable, Sendable {
  /// No connection could be opened, or it broke.
  case unreachable
  /// The API server got an error or no answer from etcd.
  case etcd
  case rejected
}

/// A rule of the node controller that slows or stops the NoExecute taints of a zone.
public enum TaintRestriction: String, CaseIterable, Sendable {
  /// No node of any zone is ready: no taints.
  case allZonesDown
  /// At least 55% of a zone are not ready: no taints in a small zone, and a tenth of
  /// the usual rate in a larger one.
  case smallZoneUnhealthy, largeZoneUnhealthy
}

/// The stages of a rollout, in their usual order.
public enum RolloutStage: String, CaseIterable, Sendable {
  /// A GitOps controller has fetched the commit, or a hub has written the Work for a cluster.
  case fetched, placed
  /// The cluster's Deployment has the new spec.
  case applied
  /// Each of these applies to all pods that the rollout adds.
  case created, bound, ready, inService
  /// The Deployment's status shows success or, after a deletion, its last pod is gone.
  case complete
}
