import Federation
import KeyValue
import RaftCore
import RaftHost
import SimKernel
import SimNetwork
import Workloads

/// The state that a run keeps beside a member: its place, its processor, its open requests.
struct MemberRuntime: Sendable {
  let group: ClusterID
  let station: Station
  let name: String
  /// Paths to the members of its group, by position there.
  var toPeer: [PathID]
  /// The connections beside them that carry the log's entries alone (etcd rafthttp, streamAppV2).
  var appendsToPeer: [PathID]
  /// Delays of its messages at their targets, by position in the group.
  var toPeerHops: [Hop]
  /// Positions of members to which appends did not leave since the last tick.
  var unreached: [Int] = []
  var processor: Processor
  /// The processors that handle the large values of requests and answers, beside everything else.
  var copying: ProcessorPool
  var backend: BackendCommits
  var open = DeadlineQueue<OperationID>()
  /// Reads that wait for a newer version.
  var held: [OperationID] = []
  var hasExpiry = false
  /// Offset of its periodic loops, within half a second.
  let loopPhase: SimDuration
  /// The time at which it last became leader.
  var electedAt: SimTime?
  var retryScheduled: SimTime?
  /// Faults that freeze its process, and those that keep it from running.
  var pauses = 0
  var heldDown = 0
  /// Its process died with its host, so nobody refuses connections in its place.
  var isHostGone = false
  /// It is to start as soon as nothing holds it down.
  var isAwaited = false
  var hasApplied = false
  var passing = PassingTimes()
  /// It was removed from its group, or lost for ever: nothing starts it again.
  var isGone = false
  /// The time at which its process last started; `.never` for one that joins later.
  var upSince = SimTime.beforeRun
  /// The leader that was last reported to the probe.
  var leaderSeen: MemberPlace?
  /// What its group had applied when it started or was joined to it again, and when that was.
  var catchingUp: (to: LogIndex, since: SimTime)?
  /// When its process, which starts, will be ready to take part; and with which options.
  var startsAt: SimTime?
  var startsWith: MemberOptions?
  /// The time at which its process last began to open its database.
  var launchedAt = SimTime.zero
  /// It was told to stop and takes no more requests.
  var isDraining = false
  /// Events that wait until it is no longer paused.
  var deferred: [Event] = []

  var isPaused: Bool { pauses > 0 }
}

extension SimTime {
  /// The start of the members with which a run begins.
  static let beforeRun = SimTime.zero - .seconds(60)
  static let never = SimTime.zero - .seconds(120)
}
