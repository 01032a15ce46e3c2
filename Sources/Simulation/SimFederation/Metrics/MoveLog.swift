import FedsimFederation
import FedsimResults
import FedsimSimKernel

/// Remembers why and when a hub has assigned an object to another cluster, until it arrives.
struct MoveLog: Sendable {
  private struct Move: Sendable {
    let cause: LagCause
    /// The time of the event that made the hub choose other clusters.
    let decidedAt: SimTime
    /// The time at which the object left the eviction queue; nil if it has not been in it.
    var dequeuedAt: SimTime?
  }

  private var latest: Move?
  /// Never iterated.
  private var moves: [ReplicationMonitor.Copy: Move] = [:]

  /// Records that the hub chooses other clusters for its objects from `now` on.
  mutating func recordRescheduling(_ cause: LagCause, at now: SimTime) {
    latest = Move(cause: cause, decidedAt: now)
  }

  /// Records that the latest rescheduling has ordered `copy`.
  mutating func recordMove(of copy: ReplicationMonitor.Copy, queuedUntil time: SimTime?) {
    moves[copy] = latest
    moves[copy]?.dequeuedAt = time
  }

  mutating func forget(_ copy: ReplicationMonitor.Copy) {
    if !moves.isEmpty { moves[copy] = nil }
  }

  /// Returns how long the change of `sample`, which arrives at `end`, waited for its object to be
  /// moved; nil if that was not moved.
  func unassignedTime(of sample: LagSample, arrivingAt end: SimTime) -> UnassignedTime? {
    guard !moves.isEmpty, let move = moves[.init(object: sample.key, cluster: sample.replica)]
    else { return nil }
    let start = end - sample.lag
    let decided = max(start, move.decidedAt)
    let dequeued = max(decided, move.dequeuedAt ?? decided)
    return UnassignedTime(cause: move.cause, length: decided - start, queued: dequeued - decided)
  }
}
