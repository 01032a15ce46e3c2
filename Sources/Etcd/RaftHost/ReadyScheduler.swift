import FedsimSimKernel

/// Decides when the Raft loop of a member gets the processor for its next Ready.
///
/// etcd's loop is one goroutine among those that handle requests and messages, and a Ready holds
/// everything that Raft has stepped since the previous one (etcdserver/raft.go, start). When the
/// previous Ready is done, the loop therefore queues behind the work that has arrived meanwhile,
/// which joins its next Ready. A member whose driver reports no work never waits.
public struct ReadyScheduler: Sendable {
  /// The longest wait, so that an overload stops neither heartbeats nor pipelining. It is assumed
  /// to be one time slice of Go's scheduler (runtime/proc.go, forcePreemptNS).
  private static var longestWait: SimDuration { .milliseconds(10) }

  /// The time at which the processor will have done all of its queued work.
  public var busyUntil: SimTime = .zero
  /// The time at which it will have sent the messages and written the entries of the latest Ready.
  public var readyDoneAt: SimTime = .zero
  /// The end of the latest fsync whose write had to queue for the processor, including that wait.
  private var syncDoneAt: SimTime = .zero
  /// The time for which the loop waited for the processor before its latest turn, and the time of
  /// that turn. A turn can take several Readies that need no fsync.
  public private(set) var lastWait: SimDuration = .zero
  private var lastTurn: SimTime = .zero
  /// The wait of the next Ready as far as it is scheduled; nil if no Ready waits.
  private var wait: Range<SimTime>?
  /// Whether the loop is in the processor's queue, so that `wait` is final.
  private var isQueued: Bool = false

  /// Records a Ready's fsync. It cannot overlap the wait of its own write for the processor, so the
  /// next Ready follows only after both.
  @inline(__always) mutating func recordSync(_ duration: SimDuration, at now: SimTime) {
    if busyUntil > now { syncDoneAt = busyUntil + duration }
  }

  /// Returns whether the loop may take a Ready now. Otherwise `output` says when to ask again,
  /// unless an earlier call has done so.
  @inline(__always) mutating func admitsReady(at now: SimTime, output: inout MemberOutput) -> Bool {
    if let wait, now < wait.upperBound { return false }
    if max(busyUntil, syncDoneAt) > now, !isQueued {
      let start = wait?.lowerBound ?? now
      let previousDoneAt = max(readyDoneAt, syncDoneAt)
      isQueued = previousDoneAt <= now
      let end = min(isQueued ? busyUntil : previousDoneAt, start + Self.longestWait)
      if end > now {
        (wait, output.resumeAt) = (start..<end, end)
        return false
      }
    }
    lastWait = wait.map { $0.upperBound - $0.lowerBound } ?? (now == lastTurn ? lastWait : .zero)
    (wait, isQueued, lastTurn) = (nil, false, now)
    return true
  }
}
