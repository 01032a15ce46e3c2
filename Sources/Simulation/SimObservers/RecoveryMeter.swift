import FedsimRaftCore
import FedsimSimKernel

/// Measures the cost of rebuilding a cluster after quorum loss: the acknowledged writes that were
/// lost, and the time without acknowledged writes.
struct RecoveryMeter: Sendable {
  private struct Ack: Sendable {
    var index: LogIndex
    var time: SimTime
  }
  /// Whether an operator's step may rebuild the cluster. If not, nothing is recorded.
  let isWatched: Bool
  private var acks: [Ack] = []
  private var lastAck: SimTime?
  private var isOpen = false
  private(set) var happened = false
  private(set) var lostWrites = 0
  /// The time from the oldest lost write's acknowledgement to the last one before the rebuild.
  private(set) var lostSpan = SimDuration.zero
  /// The time from the last acknowledged write before a rebuild to the first one after it.
  private(set) var downtime = SimDuration.zero

  init(isWatched: Bool) { self.isWatched = isWatched }

  mutating func recordAcknowledgedWrite(index: LogIndex, at now: SimTime) {
    guard isWatched, index > 0 else { return }
    if isOpen {
      isOpen = false
      if let lastAck { downtime += now - lastAck }
    }
    acks.append(Ack(index: index, time: now))
    lastAck = now
  }

  /// Records a rebuild that keeps the entries up to `kept`, and counts later writes as lost.
  mutating func recordRebuild(keepingUpTo kept: LogIndex) {
    happened = true
    isOpen = true
    let lost = acks.filter { $0.index > kept }
    lostWrites += lost.count
    if let first = lost.first, let last = acks.last { lostSpan += last.time - first.time }
    acks.removeAll()
  }

  /// Returns the downtime of a rebuild after which no write has been acknowledged; otherwise nil.
  mutating func finish(at end: SimTime) -> SimDuration? {
    defer { isOpen = false }
    guard isOpen, let lastAck else { return nil }
    downtime += end - lastAck
    return end - lastAck
  }
}
