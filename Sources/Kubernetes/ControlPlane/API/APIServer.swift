import FedsimKeyValue
import FedsimSimKernel

/// One kube-apiserver: its process, its calls in flight and its watch cache.
struct APIServer: Sendable {
  /// A call that the server has accepted and not yet answered.
  struct Call: Sendable {
    enum Stage: Sendable {
      case queued, reading, writing
      /// The last write of a deletion is in flight.
      case removing
      /// A consistent list has waited since this time for the cache to reach its revision.
      case awaitingCache(Revision, since: SimTime)
      /// A watch waits for the cache to be filled.
      case awaitingFill
      /// A processor is encoding this many bytes.
      case encoding(bytes: Int)
    }

    /// The connection to respond on; nil for the server's own calls.
    let connection: APIMessage.Connection?
    let number: Int
    let request: APIRequest
    let arrived: SimTime
    /// The time at which the call is rejected if it is still queued, and otherwise times out.
    var deadline: SimTime
    var stage: Stage = .queued
    /// The seats that the call holds or waits for; nil if it needs none.
    var seats: (level: Int, count: Int)?
    /// The time at which `stage` next needs attention.
    var resumesAt: SimTime = .distantFuture
    /// The response so far: the object as last read or written, and the count of etcd requests.
    var response: APIResponse = APIResponse(status: .ok)

    var seatCount: Int? { seats?.count }

    /// Counts a request to etcd that begins `stage`, and returns its object and its deadline.
    mutating func enter(_ stage: Stage, asking operation: EtcdRequest.Operation) -> (
      id: ObjectID, deadline: SimTime
    ) {
      self.stage = stage
      if case .read = operation { response.etcdReads += 1 } else { response.etcdWrites += 1 }
      return (request.id, deadline)
    }
  }

  let index: Int
  /// The time at which the process begins to accept connections; nil while it is down.
  private(set) var servesFrom: SimTime? = .zero
  var cache: WatchCache
  var calls: Slab<Call> = Slab()
  /// Whether each slot of `calls` has a call. After a burst, most slots stay empty.
  var isSlotUsed: [Bool] = []
  var levels: [PriorityLevel]
  var processors: ProcessorPool = ProcessorPool(count: APIServerCosts.processors)
  /// The earliest time at which a call may time out or resume.
  var nextSweep: SimTime = .distantFuture

  private var draws: Draws
  private var nextRead: SimTime
  private var nextWrite: SimTime
  private var nextProbe: SimTime
  var nextFill: SimTime = .distantFuture
  /// Whether the latest probe reached etcd within its timeout.
  private var passesProbe: Bool = true
  /// The number of probes, counted from a random phase. Every tenth is also a liveness probe.
  private var probeCount: Int
  private var livenessFailures: Int = 0
  /// Whether the process has started and has not read from etcd since.
  var isStarting: Bool = false
  /// Whether an etcd member has accepted a connection of the starting process.
  var hasReachedEtcd: Bool = false

  /// The measured time between the writes of a server's identity and endpoint.
  private static let writeInterval: SimDuration = .seconds(5)

  init(_ index: Int, objects: ObjectCache, _ context: ClusterContext) {
    self.index = index
    cache = WatchCache(objects, nodeCount: context.layout.nodes.count)
    levels = PriorityLevel.all(sharing: context.settings.seats)
    draws = context.draws(for: ProcessID(.server, index), .background)
    nextRead = .zero + draws.duration(below: context.settings.idleReadInterval)
    nextWrite = .zero + draws.duration(below: Self.writeInterval)
    nextProbe =
      context.settings.hasProbes ? .zero + draws.duration(below: .seconds(1)) : .distantFuture
    probeCount = Int(draws.phase(below: .seconds(10)).nanoseconds / 1_000_000_000)
  }

  func isServing(at now: SimTime) -> Bool { servesFrom.map { $0 <= now } ?? false }

  /// Returns whether the server passes a load balancer's health check.
  func isReady(at now: SimTime) -> Bool { isServing(at: now) && passesProbe && cache.isFilled }

  /// Returns whether the process ends now for lack of etcd.
  ///
  /// The kubelet kills a running server that keeps failing its liveness probe. A starting server
  /// exits after 20 s if it cannot connect (apiserver, storagebackend/factory/etcd3.go), and after
  /// the request timeout if a start-up hook gets no answer (server/hooks.go).
  func mustExit(_ context: ClusterContext) -> Bool {
    guard let servesFrom else { return false }
    guard isStarting else { return livenessFailures >= context.settings.livenessThreshold ?? .max }
    guard context.settings.supervisor == .kubelet else { return false }
    return context.now >= servesFrom + .seconds(hasReachedEtcd ? 60 : 20)
  }

  var nextDeadline: SimTime {
    guard let servesFrom else { return .distantFuture }
    return max(servesFrom, min(min(nextSweep, nextFill, nextProbe), nextRead, nextWrite))
  }

  /// Kills the process, which loses its calls, its watchers and its cache.
  mutating func stop(_ context: ClusterContext) {
    for slot in isSlotUsed.indices {
      _ = calls.remove(UInt32(slot))
      isSlotUsed[slot] = false
    }
    (servesFrom, livenessFailures, nextSweep) = (nil, 0, .distantFuture)
    levels = PriorityLevel.all(sharing: context.settings.seats)
    processors.reset()
    _ = cache.discard()
  }

  mutating func start(at now: SimTime) {
    (servesFrom, nextFill, passesProbe) = (now + APIServerCosts.start, now, true)
    (isStarting, hasReachedEtcd) = (true, false)
  }

  mutating func advance(_ etcd: inout CommittedObjects, _ context: inout ClusterContext) {
    let now = context.now
    guard isServing(at: now) else { return }
    if now >= nextSweep { sweep(&etcd, &context) }
    var own: [APIRequest] = []
    if now >= nextFill {
      nextFill = .distantFuture
      own.append(APIRequest(.get, KubernetesLayout.eventID, by: .cacheFill))
    }
    if now >= nextRead {
      nextRead = now + draws.exponential(mean: context.settings.idleReadInterval)
      own.append(APIRequest(.get, KubernetesLayout.serverRecordID, by: .background))
    }
    if now >= nextWrite {
      nextWrite = now + Self.writeInterval
      own.append(APIRequest(.put(.serverRecord), KubernetesLayout.serverRecordID, by: .background))
    }
    if now >= nextProbe {
      (nextProbe, probeCount) = (now + .seconds(1), probeCount + 1)
      if probeCount % 10 == 0 {
        livenessFailures = passesProbe || isStarting ? 0 : livenessFailures + 1
      }
      own.append(
        APIRequest(.get, KubernetesLayout.serverRecordID, by: .probe, timeout: .seconds(2)))
    }
    for request in own { accept(request, number: 0, on: nil, &etcd, &context) }
  }

  /// Handles the end of a call that the server made itself.
  mutating func completeOwnCall(by caller: Caller, succeeded: Bool, at now: SimTime) {
    if caller == .probe { passesProbe = succeeded }
    guard caller == .cacheFill else { return }
    if succeeded { cache.finishFill(at: now) } else { nextFill = now + .seconds(1) }
  }

  /// Closes all watches and fills the cache again, as after it has lost its watch of etcd.
  mutating func refillCache(_ context: inout ClusterContext) {
    guard cache.isFilled else { return }
    for connection in cache.discard() { context.send(.watchClosed, on: connection) }
    nextFill = context.now
  }
}

/// One priority level of API Priority and Fairness, as a single first-come queue.
///
/// Real levels lend idle seats to each other, so this errs on the side of queueing.
struct PriorityLevel: Sendable {
  let seats: Int
  var freeSeats: Int
  /// The calls that wait for seats, some of which may have been rejected since.
  var waiting: FIFOQueue<(slot: UInt32, generation: UInt32)> = FIFOQueue()

  /// Returns the levels leader-election, node-high, system, workload-high and global-default, with
  /// their shares of `total` seats (apiserver, apis/flowcontrol/bootstrap/default.go).
  static func all(sharing total: Int) -> [PriorityLevel] {
    [10, 40, 30, 40, 20].map { share in
      let seats = (total * share + 244) / 245
      return PriorityLevel(seats: seats, freeSeats: seats)
    }
  }

  /// Returns the index in `all` of the level that serves a call.
  static func index(for caller: Caller, of client: ProcessID) -> Int {
    switch (caller, client.kind) {
    case (.election, _): 0
    case (.heartbeat, _), (.nodeStatus, _): 1
    case (_, .kubelet): 2
    case (_, .manager): 3
    default: 4
    }
  }
}
