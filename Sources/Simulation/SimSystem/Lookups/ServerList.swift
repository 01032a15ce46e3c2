import FedsimFederation
import FedsimSimKernel

/// What an agent or a server knows of the servers of one cluster, which are identified by their
/// positions. It is a state machine without I/O, after Consul's agent/router/manager.go.
struct ServerList: Sendable {
  /// The period in which the gossip pool takes a server for failed.
  private struct Absence: Sendable {
    /// The time at which the server stopped responding.
    let lostAt: SimTime
    let start: SimTime
    /// The time at which the server rejoins; nil while it does not respond.
    var end: SimTime?
  }

  /// The servers in the order in which they are used.
  private(set) var order: [Int]
  /// Whether the last rebalance found no server, and none has rejoined the pool since.
  private var isOffline: Bool = false
  private var absences: [Absence?]
  /// The servers that the current rebalance has yet to ping; nil between rebalances.
  private var candidates: [Int]?

  init(count: Int, draws: inout Draws) {
    (order, absences) = (Self.randomOrder(count, &draws), Array(repeating: nil, count: count))
  }

  private static func randomOrder(_ count: Int, _ draws: inout Draws) -> [Int] {
    var order = Array(0..<count)
    for index in order.indices.dropFirst() {
      order.swapAt(index, Int(draws.below(UInt64(index + 1))))
    }
    return order
  }

  /// Returns the servers that the gossip pool has not marked failed, in the order of use.
  func liveServers(at now: SimTime) -> [Int] {
    order.filter { server in
      absences[server].map { now < $0.start || now >= $0.end ?? .distantFuture } ?? true
    }
  }

  /// Returns the server that gets the next request. If `keepsFailed`, as between Consul's
  /// datacenters, failed servers are still tried until a rebalance finds none that answers.
  mutating func next(keepsFailed: Bool, at now: SimTime) -> Int? {
    guard let live = liveServers(at: now).first else {
      return keepsFailed && !isOffline ? order[0] : nil
    }
    while order[0] != live { rotate(after: order[0]) }
    return live
  }

  /// Moves `server`, which has returned an error, to the end of the list if it is the first.
  mutating func rotate(after server: Int) {
    if order[0] == server { order.append(order.removeFirst()) }
  }

  /// Records that `server` does not respond. The pool will mark it failed after `delay`, which is
  /// revised if more servers are lost at the same time, because they cannot confirm a suspicion.
  mutating func recordLoss(of server: Int, at now: SimTime, delay: () -> SimDuration) {
    if absences[server]?.end ?? .distantFuture <= now {
      (absences[server], isOffline) = (nil, false)
    }
    absences[server]?.end = nil
    guard absences[server]?.lostAt ?? now == now else { return }
    absences[server] = Absence(lostAt: now, start: now + delay())
  }

  /// Records that `server` responds. If it is marked failed, it will rejoin after `delay`.
  mutating func recordReturn(of server: Int, at now: SimTime, delay: () -> SimDuration) {
    guard let absence = absences[server], absence.end == nil else { return }
    if now < absence.start { absences[server] = nil } else { absences[server]?.end = now + delay() }
  }

  /// Returns the next server that the rebalance pings, and begins one if none is in progress.
  /// Returns nil if all have been tried, which takes the cluster offline.
  mutating func nextToPing(draws: inout Draws) -> Int? {
    if candidates == nil { candidates = Self.randomOrder(order.count, &draws) }
    if let server = candidates?.popLast() { return server }
    (candidates, isOffline) = (nil, true)
    return nil
  }

  /// Ends the rebalance with `server`, which has answered its ping.
  mutating func finishRebalance(with server: Int) {
    let untried = candidates ?? []
    order = [server] + untried + order.filter { $0 != server && !untried.contains($0) }
    (candidates, isOffline) = (nil, false)
  }
}

extension SwimRule {
  /// Returns the time that a pool of `size` members takes to mark a silent one failed, if `live` of
  /// them still respond: the wait for the first probe, that probe, and the suspicion.
  func detectionTime(size: Int, live: Int, draws: inout Draws) -> SimDuration {
    draws.earliest(of: live, below: probeInterval * Int64(max(1, size - 1))) + probeInterval
      + suspicion(confirmations: max(0, live - 1), members: size)
  }
}

extension Draws {
  /// Returns the wait for the first of `count` timers with this `period` and random phases.
  mutating func earliest(of count: Int, below period: SimDuration) -> SimDuration {
    (0..<max(1, count)).reduce(period) { earliest, _ in min(earliest, duration(below: period)) }
  }
}
