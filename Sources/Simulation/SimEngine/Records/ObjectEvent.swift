import FedsimFederation
import FedsimSimKernel

/// Something that happened in one cluster to the object of a federation that a trace follows.
public enum ObjectEvent: Equatable, Sendable {
  /// A version that the object's own cluster has committed.
  public struct Write: Equatable, Sendable {
    /// The identity of the value; nil for a deletion that leaves none.
    package let identity: UInt64?
    package let isDeletion: Bool
    package let bytes: Int
    /// The ready endpoints that the cluster now publishes; nil unless it is an EndpointSlice.
    package let endpoints: Int?
    /// The time at which etcd's leader appended it to the Raft log.
    package let proposedAt: SimTime

    public init(
      identity: UInt64?, isDeletion: Bool, bytes: Int, endpoints: Int?, proposedAt: SimTime
    ) {
      self.identity = identity
      self.isDeletion = isDeletion
      self.bytes = bytes
      self.endpoints = endpoints
      self.proposedAt = proposedAt
    }
  }

  public enum Carrier: String, Sendable { case watch, list, push, gossip }

  case written(Write)
  /// A message with this version left for another cluster at the given time. `arrival` is nil if it
  /// is lost.
  case sent(identity: UInt64?, Carrier, to: ClusterID, at: SimTime, arrival: SimTime?)
  /// Such a message waits in its connection. `sent` follows when it arrives or is lost.
  case held(identity: UInt64?, to: ClusterID)
  /// The cluster serves these versions, or a successor of them, from now on; oldest first.
  case copied([LagSample], proposedAt: SimTime)
  /// What the conflict rule does with the version that the cluster is about to report as `copied`.
  case merged(SharedObjects.Fate)
  /// The cluster has stored this version, but does not serve it while its timestamp is ahead.
  case deferred(identity: UInt64)
  /// Every cluster that is to have the object has its newest version.
  case converged
  /// A client has asked to delete the object, which stays until its copies are gone.
  case terminating
  /// The hub has created the object's binding, or has chosen its clusters.
  case bound, scheduled
  /// The hub has written the Work for a cluster, or has deleted it.
  case ordered(ClusterID, identity: UInt64?)
  case withdrawn(ClusterID)
  /// A cluster has told the hub that it has the copy, or that it has deleted it.
  case reported(ClusterID)
  case removed(ClusterID)
  /// Somebody has edited the copy by hand, or the agent has reverted that.
  case drifted
  case corrected(after: SimDuration)
  /// The hub has marked a cluster NotReady, or has evicted it.
  case missed(ClusterID)
  case givenUp(ClusterID)
  /// An operator has drained a cluster, has uncordoned it, or has changed the placement policy.
  case drained(ClusterID)
  case uncordoned(ClusterID)
  case rearranged
  case running(pods: Int)
  /// The cluster is lost with its region or is back, or it is cut off or reachable again.
  case lost, back, cut, joined
  /// The cluster has stopped its pods, because it cannot reach the hub.
  case stopped
  /// A lookup has included or omitted the followed endpoints.
  case lookup(omitsObject: Bool)
  /// The cluster has learned of the pods that a failover has started in another.
  case published(ClusterID)
  /// A client in a region has looked up those pods, or has got an answer from them.
  case found(region: Int)
  case reached(region: Int)
}
