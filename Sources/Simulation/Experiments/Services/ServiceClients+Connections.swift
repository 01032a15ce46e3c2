import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// A connection that users keep to one pod. kube-proxy and load balancers route only new
/// connections.
struct KeptConnection: Sendable {
  struct Route: Sendable {
    let site: Int
    /// The node at which the connection enters the site.
    let entry: Int
    let pod: Int
  }

  /// TCP's retransmissions since the connection fell silent.
  struct Stall: Sendable {
    let since: SimTime
    let failure: CallAttempt.Failure?
    var pause: SimDuration
    var nextTry: SimTime
  }

  /// The route; nil while the connection is closed.
  var route: Route?
  /// Whether it has ever had a response. One that has not is abandoned when its call times out.
  var isEstablished: Bool = false
  var lastUse: SimTime = .zero
  var stall: Stall?
}

extension ServiceClients {
  /// The time after which an idle connection of a pool is closed (Go's DefaultTransport).
  private static let idleTimeout: SimDuration = .seconds(90)
  /// Linux's shortest and longest retransmission timeouts, and the time that tcp_retries2=15
  /// allows.
  private static let pauses: ClosedRange<SimDuration> = .milliseconds(200) ... .seconds(120)
  private static let retransmissionLimit: SimDuration = .milliseconds(924_600)
  /// The silence after which a ping has failed: 30 s until it is sent and 15 s for its answer, as
  /// in client-go.
  private static let pingLimit: SimDuration = .seconds(45)

  /// Returns the index in `connections` of the connection whose turn it is, after closing it if its
  /// protocol has ended it by now. Returns nil if the load keeps none.
  mutating func takeConnection(for call: CallAttempt, _ context: ClientContext) -> Int? {
    let (kind, count) = (
      context.loads[call.load].plan.connection, context.loads[call.load].plan.connectionCount
    )
    guard kind != .new else { return nil }
    let key = [call.load.number, call.service]
    let pool = connectionPools[key] ?? (first: connections.count, next: 0)
    if pool.first == connections.count {
      connections += Array(repeating: KeptConnection(), count: count)
    }
    connectionPools[key] = (pool.first, (pool.next + 1) % count)
    let (index, now) = (pool.first + pool.next, context.now)
    defer { connections[index].lastUse = now }
    guard let route = connections[index].route else { return index }
    var isClosed = kind == .pool && now - connections[index].lastUse > Self.idleTimeout
    let state = state(of: route, for: call, context)
    if var stall = connections[index].stall {
      let isRetried = stall.nextTry <= now
      while stall.nextTry <= now {
        isClosed = isClosed || stall.nextTry - stall.since >= Self.retransmissionLimit
        stall.pause = min(stall.pause * 2, Self.pauses.upperBound)
        stall.nextTry = stall.nextTry + stall.pause
      }
      isClosed = isClosed || kind == .http2Pings && now - stall.since >= Self.pingLimit
      connections[index].stall = isRetried && state != .silent ? nil : stall
    }
    if isClosed || state == .reset && connections[index].stall == nil {
      connections[index] = KeptConnection()
    }
    return index
  }

  private enum RouteState { case open, silent, reset }

  /// Returns what a packet on `route` would meet.
  private func state(
    of route: KeptConnection.Route, for call: CallAttempt, _ context: ClientContext
  )
    -> RouteState
  {
    let entry = context.endpoints.nodes[route.entry]
    if context.engine.isCut(network.paths(of: call.load, to: entry.place))
      || context.endpoints.sites[route.site].runningNodes.isEmpty
    {
      return .silent
    }
    guard entry.runsPods else {
      // A caller in the cluster is replaced with its node. A load balancer resets the connections
      // to a node that has failed its checks.
      let isInUse =
        !context.loads[call.load].plan.isInCluster
        && healthyNodes[call.service][route.site].contains(route.entry)
      return isInUse && !entry.hasPower ? .silent : .reset
    }
    guard context.endpoints.nodes[context.endpoints.pods[route.pod].node].hasPower,
      network.connects(entry.place, context.endpoints.place(ofPod: route.pod), context.engine)
    else { return .silent }
    let leads = replicaGroups[call.service].map { $0.leader == route.pod } ?? true
    return context.endpoints.answers(route.pod, at: context.now) && leads ? .open : .reset
  }

  /// Records that a packet of `call` was lost between its client and its first pod.
  mutating func stallConnection(of call: CallAttempt, _ context: ClientContext) {
    guard let index = call.connection, connections[index].stall == nil else { return }
    guard connections[index].isEstablished, context.loads[call.load].plan.connection != .pool else {
      // While the call waits for its timeout, the next ones open another connection.
      connections[index] = KeptConnection()
      return
    }
    let trip =
      context.engine.network.medianDelay(of: network.paths(of: call.load, to: call.entryPlace).out)
      + context.engine.network.medianDelay(
        of: network.path(from: call.entryPlace, to: call.server.place))
    let pause = Self.pauses.lowerBound + trip * 2
    connections[index].stall = .init(
      since: context.now, failure: call.failure, pause: pause, nextTry: context.now + pause)
  }

  /// Records the end of `call`, whose connection has either had a response or timed out.
  mutating func endUse(by call: CallAttempt, at time: SimTime, _ context: ClientContext) {
    guard let index = call.connection, !call.isConnectionLost else { return }
    if time >= call.deadline, context.loads[call.load].plan.connection == .pool {
      connections[index] = KeptConnection()
    } else if connections[index].route != nil {
      connections[index].isEstablished = true
    }
  }
}
