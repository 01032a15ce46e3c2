import FedsimSimKernel

/// The fsyncs that a member's log would need for writes that a run skips.
///
/// The writes arrive as a Poisson process, and all that wait share the next fsync. Those fsyncs
/// have no events. They are worked out when a simulated Ready has to know whether the disk is busy.
public struct SkippedSyncs: Sendable {
  /// The mean time between two skipped writes; nil while none are skipped.
  private(set) var interval: SimDuration?
  /// The arrival of the oldest write that no fsync has covered.
  private var nextWrite: SimTime = .distantFuture
  private var busyUntil: SimTime = .zero
  private var count: Int = 0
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

  /// Returns the number of fsyncs since the last call that only skipped writes have needed.
  public mutating func takeCount(at now: SimTime) -> Int {
    advance(to: now)
    defer { count = 0 }
    return count
  }

  /// Returns the rest of the fsync that is in progress at `now`; nil if the disk is free.
  mutating func remainder(at now: SimTime) -> SimDuration? {
    advance(to: now)
    return busyUntil > now ? busyUntil - now : nil
  }

  /// Returns whether a Ready that is taken at `now` would contain a skipped write.
  func hasWaitingWrite(at now: SimTime) -> Bool { nextWrite <= now }

  /// Records a simulated fsync, which covers the writes that wait. It `isExtra` if it has no other.
  mutating func recordSync(_ duration: SimDuration, isExtra: Bool, at now: SimTime) {
    busyUntil = now + duration
    guard hasWaitingWrite(at: now) else { return }
    if isExtra { count += 1 }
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
