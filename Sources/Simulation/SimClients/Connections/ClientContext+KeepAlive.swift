import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// How clients detect and close a connection that does not respond.
extension ClientContext {
  /// Starts or cancels the keepalive timeouts of all connections after a fault has begun or ended.
  public mutating func updateKeepAliveTimeouts() {
    for client in clients.indices {
      for member in loads[clients[client].load].members
      where clients[client][member].status != .closed {
        let id = SubchannelID(client, member)
        if engine.runtimes[member].isPaused || isBlocked(id) {
          startPingTimeout(of: id)
        } else {
          clients[id].keepAlive.cancel()
        }
      }
    }
  }

  /// Limits the wait on a connection that is silent from now on.
  public mutating func startPingTimeout(of id: SubchannelID) {
    recordResumption(of: id)
    let acknowledges = engine.runtimes[id.member].isPaused && !isBlocked(id)
    let time = clients[id].keepAlive.awaitPing(at: engine.now, acknowledges: acknowledges)
    if let time { schedule(.keepAliveTimeout(id), of: id, at: time) }
  }

  /// Limits the wait for the acknowledgment of a request that could not be sent.
  public mutating func startAcknowledgmentTimeout(of id: SubchannelID) {
    guard isBlocked(id) else { return }
    recordResumption(of: id)
    guard let time = clients[id].keepAlive.awaitAcknowledgment(at: engine.now) else { return }
    schedule(.keepAliveTimeout(id), of: id, at: time)
  }

  /// Returns whether the member's host acknowledges nothing on the connection.
  private func isBlocked(_ id: SubchannelID) -> Bool {
    engine.isCut(clients[id].path) || hasBrokenConnection(id)
  }

  /// Ends the timeouts that began before the member last answered a retransmission.
  private mutating func recordResumption(of id: SubchannelID) {
    guard !engine.runtimes[id.member].isPaused else { return }
    let time = engine.connections[clients[id].connection].lastResumption
    clients[id].keepAlive.recordResponse(at: time)
  }

  /// Returns whether the member is unresponsive, but the client's keepalive has not yet timed out.
  mutating func isKeepAlivePending(_ id: SubchannelID) -> Bool {
    recordResumption(of: id)
    return clients[id].keepAlive.plannedClose.map { now < $0.time } ?? false
  }

  /// Returns whether the client gives up the connection now, and counts a ping that has timed out.
  public mutating func fireKeepAliveTimeout(of id: SubchannelID) -> Bool {
    recordResumption(of: id)
    guard let close = clients[id].keepAlive.plannedClose, close.time == now else { return false }
    let load = clients[id.client].load
    if close.isPing, loads[load].plan.keepAlive != nil {
      count(.keepAliveTimeouts, of: load, by: 1)
    }
    return true
  }

  /// Returns whether `operation` has timed out on a connection whose member has died. A client
  /// without `keepAlive` is assumed to detect that with its first timeout.
  public func findsConnectionDead(_ operation: OperationID) -> Bool {
    let id = operations[operation].subchannel
    guard clients[id].keepAlive.limit == nil, !operations[operation].kind.namesService else {
      return false
    }
    return clients[id.client].keepsConnections
      ? clients[id].status == .halfOpen : engine.connections[clients[id].connection].isHalfOpen
  }
}
