import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// The host and process of one member: its location, connections, processor and life cycle.
public struct MemberRuntime: Sendable {
  public let cluster: ClusterID
  /// The position of the member in its cluster, from 0.
  public let position: Int
  public let station: Station
  public let name: String
  /// The offset of the member's periodic loops, below half a second.
  let loopPhase: SimDuration
  /// The path to each member of the cluster, by position.
  public let toPeer: [PathID]
  /// The separate connections that carry only log entries (etcd rafthttp, streamAppV2).
  let appendsToPeer: [PathID]
  /// The delay that each peer's host adds to messages from this member.
  var toPeerHops: [Hop]
  /// The peers to which a message could not be sent since the last tick.
  var unreachablePeers: [MemberID] = []
  public internal(set) var processor: Processor
  public internal(set) var forwarding: ForwardingTimes = ForwardingTimes()

  /// The time at which the process last joined its cluster; `.never` if it has not run yet.
  public internal(set) var upSince: SimTime
  /// The time at which the process will have opened its database; nil unless it is starting.
  public internal(set) var startsAt: SimTime?
  /// The time at which the member last became leader.
  public internal(set) var electedAt: SimTime?
  /// The index that the member must apply to have caught up after a restart or partition, and the
  /// time at which it began; nil if it is not catching up.
  public internal(set) var catchUp: (target: LogIndex, since: SimTime)?
  /// Whether the member was removed or destroyed, so that nothing restarts it.
  public internal(set) var isRetired: Bool = false
  /// Whether the member is shutting down and accepts no more requests.
  public internal(set) var isDraining: Bool = false
  /// The number of faults that currently freeze the process.
  public internal(set) var pauseCount: Int = 0
  /// The number of faults that currently keep the process from starting.
  var holdCount: Int = 0
  /// Whether a start was requested while the member was held down.
  var isWaitingToStart: Bool = false
  /// Whether the host died with the process, so that connections time out and are not refused.
  public internal(set) var isHostDown: Bool = false
  /// Whether its host is gone, so that clients get neither responses nor resets.
  public internal(set) var isDestroyed: Bool = false
  /// The time at which the process last began to open its database.
  var launchedAt: SimTime = .zero
  /// The options for the next start; nil to keep the current ones.
  var nextOptions: MemberOptions?
  /// The events that are held back until the process resumes.
  var deferred: [QueuedEvent] = []
  /// The same for the writes of clients.
  var deferredWrites: [OwnerEvent] = []
  /// The time of the tick from which on an idle cluster has skipped them; nil if it does not.
  var firstSkippedTick: SimTime?
  var hasReadRetry: Bool = false
  var hasApplied: Bool = false
  var lastEmittedLeader: MemberID = .none

  @inlinable public var isPaused: Bool { pauseCount > 0 }
  public var hasEverRun: Bool { upSince != .never }

  /// Returns the first time after `time` at which a loop with `period` nanoseconds runs.
  public func nextRound(after time: SimTime, ofLoopWithPeriod period: Int64) -> SimTime {
    let elapsed = time.nanoseconds - loopPhase.nanoseconds
    let rounds = elapsed < 0 ? 0 : elapsed / period + 1
    return SimTime(nanoseconds: loopPhase.nanoseconds + rounds * period)
  }

  /// Creates the runtime of the member at `position` and opens its paths to all `stations`.
  init(
    _ position: Int, of group: GroupPlan, _ cluster: ClusterID, _ stations: [Station],
    network: inout Network, seed: UInt64
  ) throws(SetupError) {
    let (own, machine) = (stations[position], group.machine)
    let spread = try QuantileTable(machine.hopSpread)
    (self.cluster, self.position, station) = (cluster, position, own)
    name = group.members[position].name
    var phase = Draws(seed: seed, .tickPhase, own.key, 2)
    loopPhase = phase.duration(below: .milliseconds(500))
    toPeer = stations.map { network.open(from: own, to: $0) }
    appendsToPeer = toPeer.map { network.open(beside: $0) }
    toPeerHops = stations.map {
      let draws = Draws(seed: seed, .machineHop, own.key, $0.key)
      return Hop(machine.peerHop, spread, draws, keepsOrder: true)
    }
    processor = Processor(wakeUp: machine.wakeUp, idleAfter: machine.idleAfter)
    upSince = group.members[position].joinsLater ? .never : .beforeRun
  }
}

extension SimTime {
  /// The time at which the initial members are taken to have started.
  static let beforeRun: SimTime = .zero - .seconds(60)
  /// The start time of a member that has not run yet.
  fileprivate static let never: SimTime = .zero - .seconds(120)
}
