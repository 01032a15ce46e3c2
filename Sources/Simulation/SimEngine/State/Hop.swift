import FedsimSimKernel

/// The delay between a message's arrival at a host and its arrival in the process: the network
/// stack, gRPC or the peer transport, and the switch to a thread. It occupies no processor.
public struct Hop: Sendable {
  /// The messages that a stream wrote at one instant. etcd flushes a stream only when its queue is
  /// empty (rafthttp/stream.go, streamWriter.run), so they cross the hop together.
  private struct Flush: Sendable {
    var sent: SimTime = .distantFuture
    var delay: SimDuration = .zero
  }

  let median: SimDuration
  public let spread: QuantileTable
  private var draws: Draws
  /// Whether messages keep their order, as they do on one connection.
  let keepsOrder: Bool
  private var last = SimTime.zero
  /// The last delivery of log entries, which have a connection of their own.
  private var lastAppend = SimTime.zero
  /// The latest flush of log entries, and that of other Raft messages.
  private var appendFlush: Flush = Flush()
  private var messageFlush: Flush = Flush()
  /// The ends of the receiver's latest reads from those two streams.
  private var appendReadEnd: SimTime = .zero
  private var messageReadEnd: SimTime = .zero

  public init(_ median: SimDuration, _ spread: QuantileTable, _ draws: Draws, keepsOrder: Bool) {
    self.median = median
    self.spread = spread
    self.draws = draws
    self.keepsOrder = keepsOrder
  }

  /// Returns whether a Raft message that is sent at `now` shares the flush of an earlier one.
  /// Otherwise it begins a new flush.
  mutating func joinFlush(isAppend: Bool, at now: SimTime) -> Bool {
    if (isAppend ? appendFlush : messageFlush).sent == now { return true }
    let flush = Flush(sent: now, delay: drawDelay())
    if isAppend { appendFlush = flush } else { messageFlush = flush }
    return false
  }

  /// The time at which the receiver's processor ends its latest read from a stream. The stream is
  /// read through a buffer (rafthttp/stream.go, streamReader.decodeLoop), so the messages that
  /// arrive until then need no system call of their own.
  subscript(readEndOfAppends isAppend: Bool) -> SimTime {
    get { isAppend ? appendReadEnd : messageReadEnd }
    set { if isAppend { appendReadEnd = newValue } else { messageReadEnd = newValue } }
  }

  /// Returns the time at which an append of the latest flush that reached the machine at `arrival`
  /// reaches the process, which needs `work` to decode it.
  mutating func delivery(ofAppend arrival: SimTime, work: SimDuration) -> SimTime {
    lastAppend = max(lastAppend, arrival + appendFlush.delay) + work
    return lastAppend
  }

  /// Returns that time for any other Raft message.
  mutating func delivery(ofRaftMessage arrival: SimTime) -> SimTime {
    last = max(last, arrival + messageFlush.delay)
    return last
  }

  /// Returns the time at which a message that reached the machine at `arrival` reaches the process.
  public mutating func delivery(of arrival: SimTime) -> SimTime {
    let time = arrival + drawDelay()
    guard keepsOrder else { return time }
    last = max(last, time)
    return last
  }

  private mutating func drawDelay() -> SimDuration {
    guard median > .zero else { return .zero }
    let multiplier = spread.constant ?? spread.value(at: draws.next())
    let (high, low) = median.nanoseconds.multipliedFullWidth(by: multiplier)
    let delay = Int64(1_000_000).dividingFullWidth((high, low)).quotient
    return SimDuration(nanoseconds: delay)
  }
}
