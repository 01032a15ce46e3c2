import FedsimResults

/// What is known of a cause beyond its `CauseKind`. Regions have their short names, and members
/// their labels.
package indirect enum CauseDetail: Equatable, Sendable {
  /// What has made a working leader lose its role, or an election fail.
  package enum ElectionTrigger: Equatable, Sendable {
    case delayedHeartbeats(by: RootCause)
    case slowLink
    case roundTrip(Int64)
  }

  /// The state of the system around a blocker.
  case blocked(Blocker, Blockage)
  /// Several waits at once.
  case overlap([RootCause])

  /// A queue, and the work that fills a processor or an apply loop.
  case queue(QueueKind, WaitPlace)
  case watchEvents(WaitPlace)
  case rangeKeys(WaitPlace)
  case manyKeys(WaitPlace)
  case costlyRequests
  case networkDelay(WaitPlace)
  case slowFsync(WaitPlace)

  /// The parts of a latency that have a particular place or reason.
  case quorumTrip(members: [String], hasNewLeader: Bool)
  case leaderTrip(leader: String, isNew: Bool)
  case ownerTrip, remoteMemberTrip
  case apiServerTrip(region: String)
  case leg(CallLeg, region: String, isToPrimary: Bool)
  case earlierRenewals, sessionVersion, slowWatchers

  case elections(areRepeated: Bool, ElectionTrigger)
  case electionsNeverSucceed, unreplacedLeader

  /// A stage of a downtime in which all clients use the same member.
  case member(DowntimeStage, String)
  case keptConnection, noConnection, heldByTCP
  case limitedCatchUp(by: RootCause)
  case blockedBackend, blockedKeepalives

  /// The stages in which clients wait for the cluster that owns the objects.
  case ownerDown(ClusterRole)
  case ownerUnreachable(ClusterRole)
  case ownerDetection(ClusterRole)

  /// The waits of a change for one cluster.
  case clusterDown(ClusterRole)
  case clusterElection(ClusterRole)
  case clusterDisk(ClusterRole)
  case controllersDown(ClusterRole)
  case alarm(clusters: [String], exitsMirror: Bool)
  case fleetCapacity, backoffAfterAlarm, mirrorGivenUp

  /// The errors of requests and calls.
  case error(String)
  case brokenConnections, noSeats, noEndpointLeft

  /// The ways in which a synchronous database loses writes.
  case laggingStandby
  case noStandby(isPatroni: Bool)

  /// The pods of a rollout wait for nodes, because of a fault.
  case awaitedNodes
}

/// The region of a member, or the two regions of a link. It has none if there are several places.
package struct WaitPlace: Equatable, Sendable {
  package var ends: [String] = []
  package var isBothWays: Bool = false

  package static let several: WaitPlace = WaitPlace()
}

/// One of several clusters, by its role if it has one.
package enum ClusterRole: Equatable, Sendable {
  case hub
  /// The broker or the primary of a federation without a hub.
  case center
  case member(String)
}

extension Outcome {
  /// The role of the cluster through which all changes pass.
  var roleOfCenter: ClusterRole { system?.failover == .noHub ? .center : .hub }

  package func role(ofCluster name: String) -> ClusterRole {
    configuration.hub == name ? roleOfCenter : .member(withoutProvider(name))
  }
}
