import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The connections that users keep, each to one pod. kube-proxy and load balancers route only new
/// connections. A connection takes memory from its first call on.
struct ConnectionPools: Sendable {
  /// One connection of one load to one service.
  struct ID: Sendable {
    fileprivate let pool: Int
    fileprivate let number: Int
  }

  struct Route: Sendable {
    let site: SiteIndex
    /// The node at which the connection enters the site.
    let entry: NodeIndex
    let pod: PodIndex
  }

  /// What a packet on a route would meet.
  enum RouteState: Sendable { case open, silent, reset }

  /// TCP's retransmissions since a connection fell silent.
  struct Stall: Sendable {
    let since: SimTime
    let failure: AttemptFailure?
    var pause: SimDuration
    var nextTry: SimTime
  }

  /// A stalled connection is established, and an established connection has a route.
  struct Connection: Sendable {
    /// The route; nil while the connection is closed.
    var route: Route?
    var openedAt: SimTime = .zero
    /// Whether it has ever had a response. One that has not is abandoned when its call times out.
    var isEstablished: Bool = false
    var lastUse: SimTime = .zero
    var stall: Stall?
  }

  private struct Key: Hashable, Sendable {
    let load: LoadIndex
    let service: Int
  }

  /// The connections of one load to one service, which its calls use in turn.
  private struct Pool: Sendable {
    let kind: UserConnection
    /// The connections that have been used. There are at most `connectionCount`.
    var connections: [Connection] = []
    var next: Int = 0
  }

  /// The time after which an idle connection of a pool is closed (Go's DefaultTransport).
  private static let idleTimeout: SimDuration = .seconds(90)
  /// Linux's shortest and longest retransmission timeouts, and the time that tcp_retries2=15
  /// allows.
  private static let pauses: ClosedRange<SimDuration> = .milliseconds(200) ... .seconds(120)
  private static let retransmissionLimit: SimDuration = .milliseconds(924_600)
  /// The silence after which a ping has failed: 30 s until it is sent and 15 s for its answer, as
  /// in client-go.
  private static let pingLimit: SimDuration = .seconds(45)

  private var pools: [Pool] = []
  /// The index in `pools` of each load's and service's pool. Never iterated.
  private var poolIndexes: [Key: Int] = [:]

  private(set) subscript(id: ID) -> Connection {
    get { pools[id.pool].connections[id.number] }
    _modify { yield &pools[id.pool].connections[id.number] }
  }

  /// Returns the connections from `load` to `service` that have been used, and have not been closed
  /// for being idle.
  func all(of load: LoadIndex, to service: Int, at now: SimTime) -> [Connection] {
    guard let index = poolIndexes[Key(load: load, service: service)] else { return [] }
    guard pools[index].kind == .pool else { return pools[index].connections }
    return pools[index].connections.filter { now - $0.lastUse <= Self.idleTimeout }
  }

  /// Returns the connection whose turn it is, of the `count` that `load` keeps to `service`.
  mutating func next(of load: LoadIndex, to service: Int, kind: UserConnection, count: Int)
    -> ID
  {
    precondition(kind != .new && count > 0, "a load without kept connections asked for one")
    let key = Key(load: load, service: service)
    let index = poolIndexes[key] ?? pools.count
    if index == pools.count {
      poolIndexes[key] = index
      pools.append(Pool(kind: kind))
    }
    let number = pools[index].next
    if number == pools[index].connections.count { pools[index].connections.append(Connection()) }
    pools[index].next = (number + 1) % count
    return ID(pool: index, number: number)
  }

  /// Prepares the connection `id` for a call, and closes it if its protocol has ended it by `now`.
  /// `state` is that of its route; nil if it has none.
  mutating func beginCall(on id: ID, state: RouteState?, at now: SimTime) {
    precondition((state == nil) == (self[id].route == nil), "a route has exactly one state")
    defer { self[id].lastUse = now }
    guard let state else { return }
    let kind = pools[id.pool].kind
    var isClosed = kind == .pool && now - self[id].lastUse > Self.idleTimeout
    if var stall = self[id].stall {
      let isRetried = stall.nextTry <= now
      while stall.nextTry <= now {
        isClosed = isClosed || stall.nextTry - stall.since >= Self.retransmissionLimit
        stall.pause = min(stall.pause * 2, Self.pauses.upperBound)
        stall.nextTry = stall.nextTry + stall.pause
      }
      isClosed = isClosed || kind == .http2Pings && now - stall.since >= Self.pingLimit
      self[id].stall = isRetried && state != .silent ? nil : stall
    }
    if isClosed || state == .reset && self[id].stall == nil { self[id] = Connection() }
  }

  mutating func open(_ id: ID, on route: Route, at now: SimTime) {
    precondition(self[id].route == nil, "an open connection cannot move to another pod")
    self[id].route = route
    self[id].openedAt = now
  }

  /// Records that a packet was lost between the client and its pod, which are `roundTrip` apart.
  mutating func recordLoss(
    on id: ID, _ failure: AttemptFailure?, roundTrip: SimDuration, at now: SimTime
  ) {
    guard self[id].stall == nil else { return }
    guard self[id].isEstablished, pools[id.pool].kind != .pool else {
      // While the call waits for its timeout, the next ones open another connection.
      self[id] = Connection()
      return
    }
    let pause = Self.pauses.lowerBound + roundTrip
    self[id].stall = Stall(since: now, failure: failure, pause: pause, nextTry: now + pause)
  }

  /// Records the end of a call that lost no packet on the connection `id`.
  mutating func endCall(on id: ID, hasTimedOut: Bool) {
    if hasTimedOut, pools[id.pool].kind == .pool {
      self[id] = Connection()
    } else if self[id].route != nil {
      self[id].isEstablished = true
    }
  }
}
