import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimResults
import FedsimSimKernel

/// Something that happened above Raft in a traced run. Regions, loads, services and steps are
/// indexes into the plan's.
public enum SystemEvent: Sendable {
  /// The observers have taken their samples, which they do about ten times a second.
  case sampled
  /// A counter has grown by this amount, or a distribution has got this value.
  case measured(Metric, Labels, Int64)
  /// A connection to a member, between these regions, has begun to send the messages that it held.
  case retransmitted(between: [Int], in: ClusterID)
  case leaseLost(in: ClusterID)
  case alarmRaised(in: ClusterID)
  /// A member has begun to stop gracefully.
  case draining(MemberIndex)
  /// A client of this load had no connection, and has opened one after a backoff.
  case reconnected(load: Int, in: ClusterID)

  /// Something happened to the followed object in a cluster.
  case object(ObjectEvent, in: ClusterID)
  /// A version of any object has reached a cluster, or is still missing there when the run ends.
  case replicated(LagSample, dueAt: SimTime)
  /// A client in `region` has read an outdated version of any object.
  case staleRead(KeyID, Staleness, in: ClusterID, region: Int)
  /// Something happened to the watch that one cluster has on another.
  case watch(MirrorObservation, of: ClusterID, in: ClusterID)
  /// The failure detector of a hub or a peer has changed its verdict on a cluster.
  case judged(ClusterID, isHealthy: Bool, by: ClusterID)
  /// The hub has begun to move the workloads out of a cluster.
  case evicted(ClusterID)
  /// A cluster that cannot reach the hub has stopped its pods.
  case fenced(ClusterID)

  /// A cluster has begun to export a service, or the number of its ready endpoints may differ.
  case endpointsChanged(service: Int, in: ClusterID)
  /// A caller has got the endpoints of a service from a cluster, or from its own cache. The load is
  /// nil for a pod or an ingress.
  case lookedUp(service: Int, [SiteEndpoints], in: ClusterID, load: Int?, ignoresTTL: Bool)
  /// A caller has sent a call to a site that it has discovered through a cluster.
  case siteCalled(Int, service: Int, from: ClusterID)
  /// A call has failed some time ago. `cause` is the name of a `Blocker` or a `CallFailure`.
  case callFailed(load: Int, began: SimTime, cause: String, service: Int)
  /// A global balancer has changed its verdict on a site in `region`, and now sends the users of
  /// `load` to the regions `targets`.
  case siteChecked(region: Int, isHealthy: Bool, load: Int, targets: [Int])
  /// The load balancer of a site has stopped using the node with this number.
  case nodeFailedCheck(Int, region: Int)
  case database(service: Int, was: DatabaseStatus, now: DatabaseStatus)

  /// The state of a Kubernetes cluster, once a second; nil if its control plane works.
  case controlPlane(Blocker?, in: ClusterID)
  /// A report of a Kubernetes cluster about its rollouts, its taints or its Deployments.
  case kubernetes(ClusterReport, in: ClusterID)
  /// A change could not have reached the cluster in this second.
  case deliveryBlocked(Blocker, in: ClusterID)
  /// A step has made the commit `revision`, or the pipeline has let a cluster have it.
  case gitCommitted(revision: Int, step: Int)
  case gitReleased(revision: Int, to: ClusterID)
  /// The GitOps controller of a cluster has begun a fetch that ends then; nil if it times out.
  case gitFetch(for: ClusterID, endsAt: SimTime?)
}

/// What the callers of a database depend on.
public struct DatabaseStatus: Equatable, Sendable {
  /// The number and the region of the replica that is the primary or leader.
  package let primary: Int
  package let region: Int
  package let isUp: Bool
  package let isWritable: Bool
  package let isFailingOver: Bool
  /// Whether a synchronous primary has stopped waiting for a standby.
  package let isAlone: Bool
  package let hasTwoPrimaries: Bool
  package let manualPromotions: Int64

  package init(
    primary: Int, region: Int, isUp: Bool, isWritable: Bool, isFailingOver: Bool, isAlone: Bool,
    hasTwoPrimaries: Bool, manualPromotions: Int64
  ) {
    self.primary = primary
    self.region = region
    self.isUp = isUp
    self.isWritable = isWritable
    self.isFailingOver = isFailingOver
    self.isAlone = isAlone
    self.hasTwoPrimaries = hasTwoPrimaries
    self.manualPromotions = manualPromotions
  }
}

extension Engine {
  /// Emits `event` if the run is traced.
  @inline(__always) public func trace(_ event: @autoclosure () -> SystemEvent) {
    if tracesSystem { emit(.custom(event())) }
  }

  /// Emits an event of the followed object in `cluster`.
  public func trace(_ event: ObjectEvent, in cluster: ClusterID) {
    trace(.object(event, in: cluster))
  }
}
