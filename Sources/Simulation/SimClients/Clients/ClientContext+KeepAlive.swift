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
    for load in loads.indices {
      guard let timeout = loads[load].plan.keepAlive else { continue }
      for member in loads[load].members {
        if engine.runtimes[member].isPaused || isBlocked(load, member) {
          closeConnection(of: load, to: member, within: timeout)
        } else {
          loads[load].connectionCloses[member] = nil
        }
      }
    }
  }

  /// Limits the wait for the acknowledgment of a request that could not be sent.
  mutating func startAcknowledgmentTimeout(of load: LoadIndex, at member: MemberIndex) {
    guard let keepAlive = loads[load].plan.keepAlive, keepAlive <= Self.longestKeepAlive,
      isBlocked(load, member)
    else { return }
    closeConnection(of: load, to: member, within: Self.acknowledgmentTimeout)
  }

  /// Returns whether the host of `member` acknowledges nothing that `load` sends.
  private func isBlocked(_ load: LoadIndex, _ member: MemberIndex) -> Bool {
    engine.isCut(loads[load].path(to: member))
      || !engine.isFlowing(loads[load].connection(to: member))
  }

  /// Closes the connection from `load` to `member` after `timeout`, unless it closes earlier or the
  /// member responds again.
  private mutating func closeConnection(
    of load: LoadIndex, to member: MemberIndex, within timeout: SimDuration
  ) {
    guard now + timeout < plannedClose(load, member)?.time ?? .distantFuture else { return }
    loads[load].connectionCloses[member] = (now + timeout, timeout)
    schedule(RequestEvent.keepAliveTimeout(load, member), for: load, at: now + timeout)
  }

  /// Returns when the connection closes; nil if no timeout has begun since the member last
  /// answered a retransmission.
  private func plannedClose(_ load: LoadIndex, _ member: MemberIndex)
    -> (time: SimTime, timeout: SimDuration)?
  {
    guard let close = loads[load].connectionCloses[member] else { return nil }
    let resumed = engine.lastResumption(of: loads[load].connection(to: member))
    let hasResponded = resumed > close.time - close.timeout && !engine.runtimes[member].isPaused
    return hasResponded ? nil : close
  }

  /// Returns whether `member` is unresponsive, but the keepalive of `load` has not yet timed out.
  func isKeepAlivePending(_ load: LoadIndex, _ member: MemberIndex) -> Bool {
    plannedClose(load, member).map { now < $0.time } ?? false
  }

  /// Closes the connection from `load` to `member` if its keepalive has timed out. Returns the
  /// operations that were waiting on it, oldest first.
  public mutating func closeIfUnresponsive(_ load: LoadIndex, _ member: MemberIndex)
    -> [OperationID]
  {
    guard let close = plannedClose(load, member), close.time == now else { return [] }
    if close.timeout == loads[load].plan.keepAlive {
      let labels = engine.plan.labels(region: loads[load].plan.region)
      engine.emit(.count(.keepAliveTimeouts, labels, 1))
    }
    engine.close(loads[load].connection(to: member))
    loads[load].endpoints.failed(member, at: engine.now)
    return loads[load].deadlines.all.filter {
      operations.member(serving: $0) == member && !operations[$0].kind.namesService
    }
  }

  /// Closes the connection on which `id` has timed out if the member's process has died. A load
  /// without `keepAlive` is assumed to detect that with its first timeout.
  public mutating func closeIfDead(connectionOf id: OperationID) {
    let load = operations[id].load
    guard loads[load].plan.keepAlive == nil, !operations[id].kind.namesService else { return }
    let connection = loads[load].connection(to: operations[id].contactedMember)
    if engine.isHalfOpen(connection) { engine.close(connection) }
  }
}
