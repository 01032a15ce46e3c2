import FedsimKeyValue
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// One client that holds a watch: its progress and its stream (etcd clientv3/watch.go).
struct WatchClient: Sendable {
  /// The flow-control window in bytes (assumed: gRPC's, once it has grown on a fast path).
  static let window: Int = 1 << 20
  /// The application's pause before it repeats a watch that a member has refused (assumed).
  static let refusalPause: SimDuration = .milliseconds(500)

  /// The state of one gRPC stream, which is discarded when it ends.
  struct Attempt: Sendable {
    /// The number of the attempt. Events of earlier ones are ignored.
    var number: UInt32 = 0
    /// The client's end of the stream; nil until it has been opened.
    var clientStream: ClientStream?
    var isWaitingForConnection: Bool = false
    /// The watch stream at the member; nil until the member has accepted the watch.
    var stream: WatchStreamID?
    /// The events of a fragmented response whose last fragment has not arrived.
    var fragments: [KeyEvent] = []
    /// The responses that count against the window, and when the member learns of their arrival.
    var unacknowledged: [(bytes: Int, until: SimTime)] = []
    var unacknowledgedBytes: Int = 0
    var isWaitingForWindow: Bool = false
    /// The responses that the connection holds, which count against the window too.
    var held: FIFOQueue<(response: WatchResponse, bytes: Int, sent: SimTime)> = FIFOQueue()

    /// Frees the window of the responses that are acknowledged by `now`.
    mutating func acknowledge(at now: SimTime) {
      let read = unacknowledged.prefix { $0.until <= now }.count
      for i in 0..<read { unacknowledgedBytes -= unacknowledged[i].bytes }
      if read > 0 { unacknowledged.removeFirst(read) }
    }
  }

  let load: LoadIndex
  let client: ClientIndex
  let key: KeyID
  let range: KeyRange
  /// The source of the phases of the timers of the first watch.
  private let phases: Draws
  var requestHop: Hop
  var responseHop: Hop

  var attempt: Attempt = Attempt()
  /// The member of the current or last attempt; nil before the first.
  var member: MemberIndex?
  /// The first revision that the client has not received; 0 if it has no state yet.
  var nextRevision: Revision = Revision(0)
  /// Whether the client has reconnected and has received nothing since.
  var isResuming: Bool = false
  /// The time at which the client learned that `nextRevision` was compacted; nil unless it relists.
  var relistingSince: SimTime?
  /// Whether a response has ever arrived. The first watch stands for one that was opened before the
  /// run, so its timers begin at random phases.
  private(set) var hasReceived: Bool = false
  /// What has arrived and when the application reads it. clientv3 buffers without a limit, so a
  /// slow application never holds up the member (watch.go, serveSubstream).
  var unread: DeadlineQueue<WatchObservation> = DeadlineQueue()
  /// The time at which the application will have processed all of that.
  var busyUntil: SimTime = .zero

  /// Creates the watcher with this `number` in its load, and its etcd client.
  init(_ number: Int, of index: LoadIndex, _ context: inout ClientContext) {
    key = context.loads[index].nextKey(in: context.engine.keys)
    client = context.makeClient(number, of: index)
    // A new client watches on the first connection that is ready, which is one to the nearest
    // region.
    let regions = context.clients[client].endpoints.members.map { context.engine.region(of: $0) }
    context.clients[client].endpoints.skip(number % regions.prefix { $0 == regions[0] }.count)
    let (load, seed) = (context.loads[index], context.engine.seed)
    let stationKey = mixed(load.station.key &+ UInt64(number))
    let delay = context.engine.plan.groups[load.cluster].machine.clientHop
    func hop(_ direction: UInt64) -> Hop {
      let draws = Draws(seed: seed, .machineHop, stationKey, direction)
      return Hop(delay, load.responseHop.spread, draws, keepsOrder: true)
    }
    (self.load, range) = (index, load.range(from: key, in: context.engine.keys))
    phases = Draws(seed: seed, .tickPhase, stationKey)
    (requestHop, responseHop) = (hop(1), hop(2))
  }

  /// The subchannel of the current attempt, which must have opened its stream.
  var subchannel: SubchannelID {
    guard let stream = attempt.clientStream else { preconditionFailure("a watch has no stream") }
    return stream.subchannel
  }

  /// Records that a response has arrived, which postpones the next keepalive ping.
  mutating func recordResponse(_ context: inout ClientContext) {
    var time = context.now
    if !hasReceived, let interval = context.clients[subchannel].keepAlive.pingInterval {
      time = time - phases.phase(ofTimer: 0, below: interval)
    }
    (context.clients[subchannel].keepAlive.lastReceived, hasReceived) = (time, true)
  }

  /// Returns the time until the first progress notification of the first watch.
  func progressPhase(below interval: SimDuration) -> SimDuration {
    phases.phase(ofTimer: 1, below: interval)
  }
}
