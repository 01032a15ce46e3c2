import RaftCore
import SimKernel

/// The cost of a cluster's recovery: acknowledged writes that it lacks, and the time until it
/// acknowledged the next.
struct RecoveryMeter: Sendable {
  private struct Ack: Sendable {
    var index: LogIndex
    var time: SimTime
  }
  /// Kept only for groups that a step may let begin anew.
  let isWatched: Bool
  private var acks: [Ack] = []
  private var lastAck: SimTime?
  private var isOpen = false
  private(set) var happened = false
  private(set) var lostWrites = 0
  /// From the oldest lost acknowledgement to the last one before the new beginning.
  private(set) var lostSpan = SimDuration.zero
  /// From the last acknowledged write before it to the first one after it.
  private(set) var downtime = SimDuration.zero

  init(isWatched: Bool) { self.isWatched = isWatched }

  mutating func acknowledged(_ index: LogIndex, at now: SimTime) {
    guard isWatched, index > 0 else { return }
    if isOpen {
      isOpen = false
      if let lastAck { downtime += now - lastAck }
    }
    acks.append(Ack(index: index, time: now))
    lastAck = now
  }

  /// The cluster goes on with what was applied up to `kept`.
  mutating func begin(anewFrom kept: LogIndex) {
    happened = true
    isOpen = true
    let lost = acks.filter { $0.index > kept }
    lostWrites += lost.count
    if let first = lost.first, let last = acks.last { lostSpan += last.time - first.time }
    acks.removeAll()
  }

  mutating func finish(at end: SimTime) {
    if isOpen, let lastAck { downtime += end - lastAck }
    isOpen = false
  }
}
