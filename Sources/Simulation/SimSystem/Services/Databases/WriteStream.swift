import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The log as it travels from the primary to one replica. The replica always has a prefix of it, so
/// the stream holds only the acknowledged writes that it lacks.
struct WriteStream: Sendable {
  /// Linux's shortest retransmission timeout, to which TCP adds the round trip.
  private static let shortestRetransmission: SimDuration = .milliseconds(200)
  /// PostgreSQL's wal_receiver_timeout and wal_retrieve_retry_interval.
  private static let receiverTimeout: SimDuration = .seconds(60)
  private static let retryInterval: SimDuration = .seconds(5)

  private(set) var roundTrip: SimDuration = .zero
  /// The time that a write needs to reach the replica.
  private(set) var delay: SimDuration = .zero
  /// The time from which the primary sends; nil while the stream is broken.
  private(set) var sendsFrom: SimTime? = .zero
  /// The start of the partition that has broken it; nil if none has.
  private(set) var cutAt: SimTime?
  /// The delay at the last break; zero if the primary took no writes then.
  private(set) var lagAtBreak: SimDuration = .zero
  /// The writes that it has missed since a break; nil once it has caught up.
  private(set) var missed: LostWrites?
  /// Whether the replica's data is no prefix of the primary's, until it is rewound or copied.
  var hasDiverged: Bool = false
  /// The times at which the writes on their way were made, oldest first.
  private var inFlight: DeadlineQueue<SimTime> = DeadlineQueue()
  private var inFlightCount: Int64 = 0

  /// Returns the stream to a replica that has yet to copy the primary's data.
  static func ofEmptyReplica(at now: SimTime) -> WriteStream {
    var stream = WriteStream()
    stream.interrupt(byPartition: false, wasWritable: false, at: now)
    stream.hasDiverged = true
    return stream
  }

  /// The number of acknowledged writes that the replica lacked at the last call of `receive`.
  var missingCount: Int64 { (missed?.count ?? 0) + inFlightCount }

  func isFlowing(at now: SimTime) -> Bool { sendsFrom ?? .distantFuture <= now }

  /// Returns when the replica's confirmation of a write from `time` reaches the primary; nil while
  /// the stream is broken.
  func confirmation(ofWriteAt time: SimTime) -> SimTime? {
    sendsFrom.map { max(time, $0) + roundTrip }
  }

  /// Delivers the writes that have arrived by `now`.
  mutating func receive(at now: SimTime) {
    guard let sendsFrom, sendsFrom + delay <= now else { return }
    missed = nil
    hasDiverged = false
    while inFlight.popFirst(at: now - delay, unless: { _ in true }) != nil { inFlightCount -= 1 }
  }

  /// Adds a write that was made at `time` and is acknowledged `now`. `cause` replaces the stream's
  /// own reason for missing it.
  mutating func append(writeAt time: SimTime, cause: WriteLoss?, at now: SimTime) {
    receive(at: now)
    guard let sendsFrom, sendsFrom <= now else {
      missed?.add(time, because: cause ?? (cutAt == nil ? .replicaDown : .partition))
      return
    }
    guard max(time, sendsFrom) + delay > now else { return }
    inFlight.append(time, deadline: time)
    inFlightCount += 1
  }

  /// Breaks the stream, which loses the writes on their way.
  mutating func interrupt(byPartition isCut: Bool, wasWritable: Bool, at now: SimTime) {
    receive(at: now)
    cutAt = isCut ? cutAt ?? now : nil
    guard sendsFrom != nil else { return }
    if isCut { cutAt = now }
    var lost = missed ?? LostWrites(since: now)
    for time in inFlight.removeAll() { lost.add(time, because: .lag) }
    missed = lost
    inFlightCount = 0
    sendsFrom = nil
    lagAtBreak = wasWritable ? delay : .zero
  }

  /// Lets the stream flow. A connection that `backsOff` resumes after a partition only with TCP's
  /// next retransmission, or with a new connection if PostgreSQL has given up the old one.
  mutating func connect(roundTrip: SimDuration, delay: SimDuration, backsOff: Bool, at now: SimTime)
  {
    receive(at: now)
    self.roundTrip = roundTrip
    self.delay = delay
    guard sendsFrom == nil else { return }
    guard backsOff, let cutAt else {
      sendsFrom = now
      return
    }
    var pause = Self.shortestRetransmission + roundTrip
    var retransmission = cutAt + pause
    while retransmission < now {
      pause = pause * 2
      retransmission = retransmission + pause
    }
    sendsFrom = min(retransmission, max(now, cutAt + Self.receiverTimeout) + Self.retryInterval)
  }

  /// Makes this a broken stream from a new primary, which lacks the writes in `lost`.
  mutating func follow(primaryWithout lost: LostWrites, at now: SimTime) {
    interrupt(byPartition: false, wasWritable: false, at: now)
    hasDiverged = hasDiverged || missingCount < lost.count
    missed?.remove(lost)
    if missingCount == 0 { missed = LostWrites(since: now) }
  }
}
