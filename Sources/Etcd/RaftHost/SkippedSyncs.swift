import FedsimSimKernel

/// The fsyncs that a member's log would need for writes that a run skips.
///
/// The writes arrive as a Poisson process, and all that wait share the next fsync. Those fsyncs
/// have no events. They are worked out when a simulated Ready has to know whether the disk is busy.
public struct SkippedSyncs: Sendable {
  /// What skipped writes have added to the work of a member.
  public struct Counts: Sendable {
    /// The fsyncs that only skipped writes needed, and those of them that found the disk idle.
    public var syncs: Int = 0
    public var syncsOnIdleDisk: Int = 0
    /// At a leader, the heartbeat responses of followers that had all simulated entries.
    public var idleHeartbeats: Int = 0
  }

  /// The mean time between two skipped writes; nil while none are skipped.
  public private(set) var interval: SimDuration?
  /// The arrival of the oldest write that no fsync has covered.
  private var nextWrite: SimTime = .distantFuture
  private var busyUntil: SimTime = .zero
  var counts: Counts = Counts()
  private var draws: Draws
  private let durations: QuantileTable

  /// Creates an idle process whose writes and fsyncs together take `durations`.
  init(durations: QuantileTable, draws: Draws) { (self.durations, self.draws) = (durations, draws) }

  /// The mean duration of an fsync, estimated from a thousand of its quantiles.
  public var meanDuration: SimDuration {
    let sum = stride(from: 500, to: 1_000_000, by: 1_000).reduce(0) {
      $0 + durations.quantile(partsPerMillion: $1)
    }
    return SimDuration(nanoseconds: sum / 1_000)
  }

  /// Sets the number of skipped writes per second from `now` on.
  public mutating func setRate(_ perSecond: Int, at now: SimTime) {
    advance(to: now)
    interval = perSecond > 0 ? .seconds(1) / Int64(perSecond) : nil
    if nextWrite > now || interval == nil { drawWrite(after: now) }
  }

  /// Returns the counts since the last call.
  public mutating func takeCounts(at now: SimTime) -> Counts {
    advance(to: now)
    defer { counts = Counts() }
    return counts
  }

  /// Returns the rest of the fsync that is in progress at `now`; nil if the disk is free.
  mutating func remainder(at now: SimTime) -> SimDuration? {
    advance(to: now)
    return busyUntil > now ? busyUntil - now : nil
  }

  /// Returns whether a Ready that is taken at `now` would contain a skipped write.
  func hasWaitingWrite(at now: SimTime) -> Bool { nextWrite <= now }

  /// Records a simulated fsync, which covers the writes that wait. It `isExtra` if it has no other.
  @inline(__always)
  mutating func recordSync(_ duration: SimDuration, isExtra: Bool, at now: SimTime) {
    defer { busyUntil = now + duration }
    guard hasWaitingWrite(at: now) else { return }
    if isExtra { counts.syncs += 1 }
    if isExtra, nextWrite > busyUntil { counts.syncsOnIdleDisk += 1 }
    drawWrite(after: now)
  }

  /// Carries out the fsyncs that begin before `now`.
  private mutating func advance(to now: SimTime) {
    while max(nextWrite, busyUntil) < now {
      let duration = SimDuration(nanoseconds: durations.value(at: draws.next()))
      recordSync(duration, isExtra: true, at: max(nextWrite, busyUntil))
    }
  }

  private mutating func drawWrite(after time: SimTime) {
    nextWrite = interval.map { time + draws.exponential(mean: $0) } ?? .distantFuture
  }
}
