import FedsimSimKernel

/// The way to a peer while no stream works: each message is an HTTP request, of which four are in
/// flight and 64 wait (etcd rafthttp/pipeline.go).
struct Pipeline: Sendable {
  static let workerCount: Int = 4
  private static let capacity: Int = 64
  /// The time after which the peer closes an idle connection (rafthttp, ConnReadTimeout).
  private static let idleTimeout: SimDuration = .seconds(5)

  private enum Worker: Sendable {
    /// Its connection is usable until this time.
    case idle(connectedUntil: SimTime)
    case dialing(HeldMessage)
    case sending
  }

  private let ids: [ConnectionID]
  private let dialTimeout: SimDuration
  private var workers: [Worker]
  private var queue: FIFOQueue<HeldMessage> = FIFOQueue()

  init(connections ids: [ConnectionID], dialTimeout: SimDuration) {
    (self.ids, self.dialTimeout) = (ids, dialTimeout)
    workers = ids.map { _ in .idle(connectedUntil: .zero) }
  }

  /// Returns false if the queue is full.
  mutating func enqueue(_ message: HeldMessage, _ table: inout ConnectionTable, at now: SimTime)
    -> Bool
  {
    guard queue.count < Self.capacity else { return false }
    queue.append(message)
    dispatch(&table, at: now)
    return true
  }

  /// Continues the request on the connection `id`, whose dial has succeeded.
  mutating func useConnection(_ id: ConnectionID, _ table: inout ConnectionTable, at now: SimTime) {
    guard let worker = ids.firstIndex(of: id), case .dialing(let message) = workers[worker] else {
      return
    }
    workers[worker] = .sending
    table.hold(message, in: id, at: now)
  }

  /// Ends the request on the connection `id`, and begins the next.
  mutating func endRequest(
    on id: ConnectionID, succeeded: Bool, _ table: inout ConnectionTable, at now: SimTime
  ) {
    guard let worker = ids.firstIndex(of: id) else { preconditionFailure("not of this pipeline") }
    if case .dialing(let message) = workers[worker] {
      table.effects.append((id, .output(.lost(message))))
    }
    workers[worker] = .idle(connectedUntil: succeeded ? now + Self.idleTimeout : .zero)
    dispatch(&table, at: now)
  }

  /// Loses all messages and connections, because one of the two processes has died.
  mutating func end(_ table: inout ConnectionTable, at now: SimTime) {
    for message in queue.removeAll() { table.effects.append((ids[0], .output(.lost(message)))) }
    for id in ids {
      table.update(id, at: now) { $0.reopen($1, &$2) }
      endRequest(on: id, succeeded: false, &table, at: now)
    }
  }

  private mutating func dispatch(_ table: inout ConnectionTable, at now: SimTime) {
    // Workers that have a connection come first, as Go's pool of idle connections would serve any.
    for needsConnection in [true, false] {
      for (worker, id) in ids.enumerated() {
        guard case .idle(let end) = workers[worker], now < end || !needsConnection,
          let message = queue.popFirst()
        else { continue }
        workers[worker] = .dialing(message)
        if now < end {
          useConnection(id, &table, at: now)
        } else {
          table.update(id, at: now) { connection, _, _ in
            connection.dial(timeout: dialTimeout, at: now)
          }
        }
      }
    }
  }
}
