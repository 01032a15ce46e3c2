import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// How clients detect and close a connection that does not respond.
extension ClientContext {
  /// The time after which a client with keepalives closes a connection whose host acknowledges no
  /// data. gRPC makes the ping timeout, 10 s in an API server, the socket's TCP_USER_TIMEOUT
  /// (grpc-go, internal/transport/http2_client.go).
  private static let acknowledgmentTimeout: SimDuration = .seconds(10)
  /// A longer `keepAlive` stands for TCP's own timeout in a client that sends no pings.
  private static let longestKeepAlive: SimDuration = .seconds(60)

  /// Starts or cancels the keepalive timeouts of all connections after a fault has begun or ended.
  public mutating func updateKeepAliveTimeouts() {
    for client in clients.indices where clients[client].keepAlive != nil {
      for member in loads[clients[client].load].members
      where clients[client][member].status != .closed {
        let id = SubchannelID(client, member)
        if engine.runtimes[member].isPaused || isBlocked(id) {
          startPingTimeout(of: id)
        } else {
          clients[id].plannedClose = nil
        }
      }
    }
  }

  /// Returns the silence after which `client` sends a ping; nil if it sends none. It waits for the
  /// response for the rest of its `keepAlive`.
  public func pingInterval(of client: ClientIndex) -> SimDuration? {
    guard let keepAlive = clients[client].keepAlive, keepAlive <= Self.longestKeepAlive else {
      return nil
    }
    return keepAlive - min(Self.acknowledgmentTimeout, keepAlive / 2)
  }

  /// Limits the wait on a connection that is silent from now on. The time counts from the last
  /// response, which on an idle connection was that to a ping.
  public mutating func startPingTimeout(of id: SubchannelID) {
    guard var timeout = clients[id.client].keepAlive else { return }
    if let last = clients[id].lastReceived, let interval = pingInterval(of: id.client) {
      timeout = timeout - SimDuration(nanoseconds: (now - last).nanoseconds % interval.nanoseconds)
    }
    planClose(of: id, after: timeout, isPing: true)
  }

  /// Limits the wait for the acknowledgment of a request that could not be sent.
  public mutating func startAcknowledgmentTimeout(of id: SubchannelID) {
    guard pingInterval(of: id.client) != nil, isBlocked(id) else { return }
    planClose(of: id, after: Self.acknowledgmentTimeout, isPing: false)
  }

  /// Returns whether the member's host acknowledges nothing on the connection.
  private func isBlocked(_ id: SubchannelID) -> Bool {
    engine.isCut(clients[id].path) || hasBrokenConnection(id)
  }

  /// Closes the connection after `timeout`, unless it closes earlier or the member responds again.
  private mutating func planClose(of id: SubchannelID, after timeout: SimDuration, isPing: Bool) {
    guard now + timeout < closingTime(of: id) ?? .distantFuture else { return }
    clients[id].plannedClose = (now + timeout, now, isPing)
    schedule(.keepAliveTimeout(id), of: id, at: now + timeout)
  }

  /// Returns when the connection closes; nil if no timeout has begun since the member last
  /// answered a retransmission.
  private func closingTime(of id: SubchannelID) -> SimTime? {
    guard let close = clients[id].plannedClose else { return nil }
    let hasResumed = engine.lastResumption(of: clients[id].connection) > close.since
    return hasResumed && !engine.runtimes[id.member].isPaused ? nil : close.time
  }

  /// Returns whether the member is unresponsive, but the client's keepalive has not yet timed out.
  func isKeepAlivePending(_ id: SubchannelID) -> Bool {
    closingTime(of: id).map { now < $0 } ?? false
  }

  /// Returns whether the client gives up the connection now, and counts a ping that has timed out.
  public func fireKeepAliveTimeout(of id: SubchannelID) -> Bool {
    guard closingTime(of: id) == now else { return false }
    let load = clients[id.client].load
    if clients[id].plannedClose?.isPing == true, loads[load].plan.keepAlive != nil {
      count(.keepAliveTimeouts, of: load, by: 1)
    }
    return true
  }

  /// Returns whether `operation` has timed out on a connection whose member has died. A client
  /// without `keepAlive` is assumed to detect that with its first timeout.
  public func findsConnectionDead(_ operation: OperationID) -> Bool {
    let id = operations[operation].subchannel
    guard clients[id.client].keepAlive == nil, !operations[operation].kind.namesService else {
      return false
    }
    return clients[id.client].keepsConnections
      ? clients[id].status == .halfOpen : engine.isHalfOpen(clients[id].connection)
  }
}
