import FedsimScorecards

/// Something that has led to a harm or followed from it, beside the main cause of each figure.
/// Times are in nanoseconds, and counts are those of the worst seed.
package enum Remark {
  case breakdown(Breakdown)
  case overload(Overload)

  /// An operator's step by its text, with the reason that the simulator has recorded.
  case failedStep(String, reason: String)
  case unfinishedStep(String)
  case unfinishedRollout(Diagnosis)
  /// The scenario's own warning that its timers make healthy nodes NotReady.
  case timersMustFail(warning: String)

  /// A NOSPACE alarm that was never disarmed, and one that was disarmed without freeing space.
  case remainingAlarm, returningAlarm
  case lateConnections(LateConnections)
  /// An fsync that exceeds the election timeout.
  case diskStall(Int64, RootCause)
  case neverALeader
  /// The member that completes the quorum only during a fault.
  case newQuorum(member: String, insteadOf: String, Occasion)
  case restarts(elections: Int64, apiServers: Int64, managers: Int64)

  /// The longest lag, most of which is an outage of the receiving or of the sending cluster.
  case lagToDownCluster(ScoreFigure, isReceiverDown: Bool)
  case fencedCluster, lastCopyDeleted, orphanedPods, unrevertedEdit
  /// The time that a restarted cluster needs to find the remote services.
  case forgottenServices(Int64)
  /// The hub marks a healthy cluster NotReady, or does so because of its clock.
  case mistakenHealthCheck
  case skewedCluster(region: String, RootCause)

  case failoverOff
  case fewPodsReplaced(Int64, of: Int64)
  case missingNodes(Int64)
  case neededReplicas(service: String, needed: Int64)
  case lowReplicaLimit(service: String, needed: Int64, limit: Int64)
  /// The databases whose failover to another region needs a standby there.
  case assumedStandby(services: [String])
}

/// Why clients had no connection although their member ran.
package struct LateConnections {
  /// The nanoseconds by which open streams have delayed etcd's shutdown, and by which gRPC's
  /// backoff has delayed a connection. At least one of them is not nil.
  package let shutdownDelay: Int64?
  package let backoff: Int64?
  package let areOfAPIServers: Bool
  /// Whether an API server could not move to another member during that shutdown.
  package let isPinned: Bool
}
