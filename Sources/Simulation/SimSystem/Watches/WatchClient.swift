import FedsimKeyValue
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// One client that holds a watch: its progress and its connection (etcd clientv3/watch.go).
struct WatchClient: Sendable {
  /// The time that a client tries to connect (Kubernetes storagebackend/factory, dialTimeout).
  static let dialTimeout: SimDuration = .seconds(20)
  /// The flow-control window in bytes (assumed: gRPC's, once it has grown on a fast path).
  static let window: Int = 1 << 20
  /// The pause after a member without a leader has refused the watch, and the number of refusals
  /// after which the client tries another member (assumed: long enough to outlast an election).
  static let refusalPause: SimDuration = .milliseconds(500)
  static let maxRefusals: Int = 5

  /// The state of one connection, which is discarded when it closes.
  struct Connection: Sendable {
    /// The number of the connection. Events of earlier connections are ignored.
    var number: UInt32 = 0
    /// The watch stream at the member; nil until the member has accepted the watch.
    var stream: WatchStreamID?
    /// The events of a fragmented response whose last fragment has not arrived.
    var fragments: [KeyEvent] = []
    /// The time at which the client will close the connection, unless it recovers first.
    var closesAt: SimTime?
    /// The time at which a keepalive ping will time out; nil while the member is responsive.
    var pingTimeoutAt: SimTime?
    /// The responses that count against the window, and when the member learns that each was read.
    var unacknowledged: [(bytes: Int, until: SimTime)] = []
    var unacknowledgedBytes: Int = 0
    var isWaitingForWindow: Bool = false
    /// The response that TCP holds, and when it was sent. Later ones wait in the stream.
    var stalled: (response: WatchResponse, sent: SimTime)?

    /// Frees the window of the responses that are acknowledged by `now`.
    mutating func acknowledge(at now: SimTime) {
      let read = unacknowledged.prefix { $0.until <= now }.count
      for i in 0..<read { unacknowledgedBytes -= unacknowledged[i].bytes }
      if read > 0 { unacknowledged.removeFirst(read) }
    }
  }

  let load: LoadIndex
  let key: KeyID
  let range: KeyRange
  /// The time in which the client detects a dead connection. The default is a ping after 30 s and
  /// a timeout of 10 s (Kubernetes storagebackend/factory, keepaliveTime and keepaliveTimeout).
  let keepAlive: SimDuration
  /// The source of the phases of the timers of the first watch.
  private let phases: Draws
  /// The paths to the members of the load's cluster, by position.
  let paths: [RoundTripPath]
  /// The TCP connections over those paths.
  let sockets: [ConnectionID]
  var endpoints: Endpoints<MemberIndex>
  var requestHop: Hop
  var responseHop: Hop

  var connection: Connection = Connection()
  /// The member of the current or last connection; nil before the first.
  var member: MemberIndex?
  /// The first revision that the client has not received; 0 if it has no state yet.
  var nextRevision: Revision = Revision(0)
  /// Whether the client has reconnected and has received nothing since.
  var isResuming: Bool = false
  /// The time at which the client learned that `nextRevision` was compacted; nil unless it relists.
  var relistingSince: SimTime?
  /// The number of connections in a row on which nothing arrived.
  var failures: Int = 0
  /// The number of times in a row that a member without a leader refused the watch.
  var refusals: Int = 0
  /// Whether a response has ever arrived. The first watch stands for one that was opened before the
  /// run, so its timers begin at random phases.
  private(set) var hasReceived: Bool = false
  private var lastReceived: SimTime = .zero
  /// The time at which the client will have processed everything that was sent to it.
  var busyUntil: SimTime = .zero

  /// Creates the watcher with this `number` in its load, and opens its paths.
  init(_ number: Int, of index: LoadIndex, _ context: inout ClientContext) {
    key = context.loads[index].nextKey(in: context.engine.keys)
    let (load, seed) = (context.loads[index], context.engine.seed)
    let stationKey = mixed(load.station.key &+ UInt64(number))
    let station = Station(region: load.plan.region, zone: 0, key: stationKey)
    if !load.plan.isLostWithRegion { context.survivingStations.insert(stationKey) }
    let delay = context.engine.plan.groups[load.cluster].machine.clientHop
    func hop(_ direction: UInt64) -> Hop {
      let draws = Draws(seed: seed, .machineHop, stationKey, direction)
      return Hop(delay, load.responseHop.spread, draws, keepsOrder: true)
    }
    (self.load, range) = (index, load.range(from: key, in: context.engine.keys))
    keepAlive = load.plan.keepAlive ?? .seconds(40)
    phases = Draws(seed: seed, .tickPhase, stationKey)
    paths = context.engine.groups[load.cluster].members.map {
      context.engine.openPaths(between: station, and: context.engine.runtimes[$0].station)
    }
    sockets = zip(paths, context.engine.groups[load.cluster].members).map {
      context.engine.openConnection(over: $0, to: $1, isAlwaysReliable: true)
    }
    (requestHop, responseHop, endpoints) = (hop(1), hop(2), load.endpoints)
    endpoints.skip(number)
  }

  /// The silence after which the client sends a keepalive ping.
  private var pingInterval: SimDuration {
    SimDuration(nanoseconds: max(1, keepAlive.nanoseconds / 4 * 3))
  }

  /// Records that a response has arrived, which postpones the next keepalive ping.
  mutating func recordResponse(at now: SimTime) {
    lastReceived = hasReceived ? now : now - phases.phase(ofTimer: 0, below: pingInterval)
    hasReceived = true
  }

  /// Returns the time until the first progress notification of the first watch.
  func progressPhase(below interval: SimDuration) -> SimDuration {
    phases.phase(ofTimer: 1, below: interval)
  }

  /// Returns when the client detects a connection that has been silent since `cut`. It pings after
  /// three quarters of `keepAlive` without a response, and waits for the remaining quarter.
  func pingTimeout(ofSilenceSince cut: SimTime) -> SimTime {
    let interval = pingInterval.nanoseconds
    let pings = (cut - min(lastReceived, cut)).nanoseconds / interval + 1
    return lastReceived + SimDuration(nanoseconds: pings * interval) + keepAlive / 4
  }
}
