import FedsimSimKernel

/// The sending end of one direction of a connection: the messages that its process has queued, its
/// socket, and the flow that carries the socket's bytes.
///
/// Each message that it takes is reported exactly once: with its time of arrival, in order, or as
/// lost. The caller calls `advance` after each `enqueue`, and at `deadline`.
struct TCPSender<Message: Sendable>: Sendable {
  enum Output: Sendable {
    case arrives(Message, at: SimTime)
    case lost(Message)
    /// A write has been blocked for too long, so the process has closed the socket.
    case writeTimedOut
    /// TCP has stopped retransmitting. The caller ends the connection.
    case gaveUp
  }

  private struct Entry: Sendable {
    let message: Message
    let bytes: Int
    let queuedAt: SimTime
    /// The time after which the process no longer writes the message.
    let expiresAt: SimTime
    /// The position in the flow after the message's last byte, once it has been written.
    var end: Int = 0
  }

  /// The time without progress after which Linux gives up a socket that its process has closed
  /// (tcp_orphan_retries).
  private static var orphanLimit: SimDuration { .seconds(102) }

  private(set) var flow: TCPFlow
  private var buffer: SocketBuffer = SocketBuffer()
  /// The time for which a write may block; nil for no limit.
  private let writeTimeout: SimDuration?
  /// The time without progress after which Linux gives up: TCP_USER_TIMEOUT, or else tcp_retries2.
  private let retransmissionLimit: SimDuration
  /// The messages that wait for room in the socket, and the written ones that have not arrived.
  private var waiting: FIFOQueue<Entry> = FIFOQueue()
  private var written: FIFOQueue<Entry> = FIFOQueue()
  /// Since when a write has been blocked, and how many bytes had been acknowledged by then.
  private var blocked: (since: SimTime, acknowledged: Int)?
  /// Whether the process has closed the socket, which still delivers what it holds.
  private(set) var isClosed: Bool = false
  /// The latest arrival of new bytes that has left a message incomplete.
  private(set) var partialArrival: TCPFlow.Arrival = (0, .zero)

  init(_ flow: TCPFlow, writeTimeout: SimDuration?, userTimeout: SimDuration? = nil) {
    (self.flow, self.writeTimeout) = (flow, writeTimeout)
    retransmissionLimit = userTimeout ?? .seconds(925)
  }

  /// The number of messages that wait for room in the socket.
  var waitingCount: Int { waiting.count }
  /// The time at which the oldest message whose arrival is still open was queued.
  var oldestQueued: SimTime? { (written.first ?? waiting.first)?.queuedAt }

  /// Whether all messages have left, and nothing will have to be retransmitted.
  var isCalm: Bool { waiting.isEmpty && flow.isCalm }

  /// The position in the flow up to which the socket takes bytes.
  @inline(__always) private var socketEnd: Int {
    flow.acknowledged + buffer.capacity(packets: flow.packetsInSocket, writes: written.count)
  }

  private var isBlocked: Bool { flow.written > socketEnd || !waiting.isEmpty }

  /// The time at which the sender has to act, even if only to receive an acknowledgment.
  var deadline: SimTime? {
    guard let next = flow.deadline else { return nil }
    let writeEnd = blocked.flatMap { blocked in writeTimeout.map { blocked.since + $0 } }
    let canGiveUp = !isClosed && flow.timeoutCount > 0
    return min(next, writeEnd ?? next, canGiveUp ? flow.lastProgress + retransmissionLimit : next)
  }

  /// Sends a message of `bytes` that neither waits nor loses a packet, and returns when it arrives.
  /// Returns nil for any other.
  @inline(__always) mutating func sendAtOnce(
    bytes: Int, _ network: inout Network, at now: SimTime
  ) -> SimTime? {
    guard waiting.isEmpty, !isClosed else { return nil }
    guard let arrival = flow.sendAtOnce(bytes: bytes, &network, at: now) else { return nil }
    if flow.written > socketEnd { buffer.expand(for: flow.window) }
    return arrival
  }

  mutating func recordSkipped(_ count: Int, at now: SimTime) { flow.recordSkipped(count, at: now) }

  mutating func enqueue(
    _ message: Message, bytes: Int, expiresAt: SimTime = .distantFuture, at now: SimTime
  ) {
    precondition(!isClosed && bytes > 0, "a closed socket or an empty message was written")
    waiting.append(Entry(message: message, bytes: bytes, queuedAt: now, expiresAt: expiresAt))
  }

  /// Loses the acknowledgments that are in flight, because their path is cut `now`.
  mutating func loseAcknowledgments(at now: SimTime) { flow.loseAcknowledgments(at: now) }

  /// Takes the acknowledgment that data in the other direction brings at `time`.
  mutating func expectAcknowledgment(at time: SimTime) { flow.expectAcknowledgment(at: time) }

  /// Writes and sends whatever is due `now`.
  mutating func advance(_ network: inout Network, at now: SimTime) -> [Output] {
    let limit = isClosed ? Self.orphanLimit : retransmissionLimit
    if flow.timeoutCount > 0, now >= flow.lastProgress + limit { return [.gaveUp] }
    var (outputs, arrivals) = ([Output](), [TCPFlow.Arrival]())
    repeat {
      fillSocket(at: now, &outputs)
      let (wasBlocked, acknowledged) = (isBlocked, flow.acknowledged)
      flow.advance(&network, at: now, arrivals: &arrivals)
      if wasBlocked, flow.acknowledged > acknowledged { buffer.expand(for: flow.window) }
      for (end, time) in arrivals {
        while let entry = written.first, entry.end <= end {
          _ = written.popFirst()
          outputs.append(.arrives(entry.message, at: time))
        }
        if let next = written.first, end > max(partialArrival.end, next.end - next.bytes) {
          partialArrival = (end, time)
        }
      }
      arrivals.removeAll()
    } while !waiting.isEmpty && flow.written < socketEnd
    if hasWriteTimedOut(at: now) {
      outputs += closeSocket().map(Output.lost) + [.writeTimedOut]
    }
    return outputs
  }

  /// Removes and returns the first messages that have expired before the socket could take them.
  mutating func removeExpired(at now: SimTime) -> [Message] {
    var expired: [Message] = []
    while let entry = waiting.first, entry.expiresAt < now {
      _ = waiting.popFirst()
      expired.append(entry.message)
    }
    return expired
  }

  private mutating func fillSocket(at now: SimTime, _ outputs: inout [Output]) {
    while var entry = waiting.first, entry.expiresAt < now || flow.written < socketEnd {
      _ = waiting.popFirst()
      guard now <= entry.expiresAt else {
        outputs.append(.lost(entry.message))
        continue
      }
      flow.write(bytes: entry.bytes)
      entry.end = flow.written
      written.append(entry)
    }
  }

  /// Linux wakes a blocked writer when a third of the buffer is free. Without loss, any progress
  /// counts, because a simulated link queues far more than a real one.
  private mutating func hasWriteTimedOut(at now: SimTime) -> Bool {
    guard let writeTimeout, !isClosed, isBlocked else {
      blocked = nil
      return false
    }
    let isLossless = flow.quality.isLossless
    let needed = isLossless ? 1 : buffer.size / 3
    let isHealthy = isLossless && flow.timeoutCount == 0 && !flow.isStalled
    guard let blocked, !isHealthy, flow.acknowledged < blocked.acknowledged + needed else {
      blocked = (now, flow.acknowledged)
      return false
    }
    return now >= blocked.since + writeTimeout
  }

  /// Closes the socket, and returns the messages that it has not taken whole.
  private mutating func closeSocket() -> [Message] {
    flow.truncate(at: socketEnd)
    (isClosed, blocked) = (true, nil)
    var lost: [Entry] = []
    for entry in written.removeAll() {
      if entry.end <= flow.written { written.append(entry) } else { lost.append(entry) }
    }
    return (lost + waiting.removeAll()).map(\.message)
  }

  /// Replaces the socket by that of a new connection, and returns the messages that are lost.
  mutating func renew(_ network: Network) -> [Message] {
    let lost = (written.removeAll() + waiting.removeAll()).map(\.message)
    self = TCPSender(
      flow.renewed(network), writeTimeout: writeTimeout, userTimeout: retransmissionLimit)
    return lost
  }
}
