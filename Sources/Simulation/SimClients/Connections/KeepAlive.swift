import FedsimSimKernel

/// The timeouts after which a gRPC client closes a connection that does not respond.
public struct KeepAlive: Sendable {
  /// The time after which a client with keepalives closes a connection whose host acknowledges no
  /// data. gRPC makes the ping timeout, 10 s in an API server, the socket's TCP_USER_TIMEOUT
  /// (grpc-go, internal/transport/http2_client.go).
  private static let acknowledgmentTimeout: SimDuration = .seconds(10)
  /// gRPC raises a shorter ping interval to this one (grpc-go, dialoptions.go).
  private static let shortestPingInterval: SimDuration = .seconds(10)
  /// A longer `limit` stands for TCP's own timeout in a client that sends no pings.
  private static let longestWithPings: SimDuration = .seconds(60)

  /// The time in which the client detects a dead connection; nil if its first timeout does that.
  let limit: SimDuration?
  /// When the client closes the connection unless the member responds, and since when it waits.
  private(set) var plannedClose: (time: SimTime, since: SimTime, isPing: Bool)?
  /// The time at which a watcher last heard from the member; nil on a connection that is never
  /// idle.
  public var lastReceived: SimTime?

  init(limit: SimDuration?) { self.limit = limit }

  /// The silence after which the client sends a ping; nil if it sends none. It waits for the
  /// response for the rest of `limit`.
  public var pingInterval: SimDuration? {
    guard let limit, limit <= Self.longestWithPings else { return nil }
    return limit - min(Self.acknowledgmentTimeout, limit / 2)
  }

  /// Limits the wait on a connection that is silent from `now` on. The time counts from the last
  /// response, which on an idle connection was that to a ping. Returns the new closing time; nil
  /// if that has not changed. If the member's host still `acknowledges` data, the socket does not
  /// time out, so the client cannot close the connection before it has sent a ping.
  mutating func awaitPing(at now: SimTime, acknowledges: Bool = false) -> SimTime? {
    guard var timeout = limit else { return nil }
    if acknowledges, let interval = pingInterval, interval < Self.shortestPingInterval {
      timeout = timeout - interval + Self.shortestPingInterval
    }
    if let last = lastReceived, let interval = pingInterval {
      timeout = timeout - SimDuration(nanoseconds: (now - last).nanoseconds % interval.nanoseconds)
    }
    return planClose(after: timeout, isPing: true, at: now)
  }

  /// Does the same for the acknowledgment of a request that could not be sent.
  mutating func awaitAcknowledgment(at now: SimTime) -> SimTime? {
    guard pingInterval != nil else { return nil }
    return planClose(after: Self.acknowledgmentTimeout, isPing: false, at: now)
  }

  /// Records that the member has responded at `time`, which ends a wait that began before.
  mutating func recordResponse(at time: SimTime) {
    if let close = plannedClose, time > close.since { plannedClose = nil }
  }

  mutating func cancel() { plannedClose = nil }

  private mutating func planClose(after timeout: SimDuration, isPing: Bool, at now: SimTime)
    -> SimTime?
  {
    guard now + timeout < plannedClose?.time ?? .distantFuture else { return nil }
    plannedClose = (now + timeout, now, isPing)
    return now + timeout
  }
}
