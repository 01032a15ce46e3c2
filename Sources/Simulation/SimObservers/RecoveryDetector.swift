/// Tells a recovery between two outages from a chance pause between the failed calls of one.
struct RecoveryDetector: Sendable {
  /// One second in which calls failed.
  private struct Entry: Sendable {
    /// The successful calls of the whole seconds since the previous entry.
    let pause: Int64
    let calls: Int64
    let failed: Int64
  }

  /// The number of failures from which their rate is estimated, and the fewest that will do.
  private static let window: Int64 = 8
  private static let leastFailures: Int64 = 3
  /// A pause is a recovery if this many calls would have failed in it at that rate. At a constant
  /// rate, three pauses in 10,000 are that long.
  private static let missedFailures: Int64 = 14

  /// The latest entries, oldest first. Without the first, they have fewer than `window` failures.
  private var entries: [Entry] = []
  private var pause: Int64 = 0

  /// Records the next second. If it has failures and ends a recovery, returns the number of calls
  /// in that recovery.
  mutating func record(calls: Int64, failed: Int64) -> Int64? {
    guard failed > 0 else {
      pause += calls
      return nil
    }
    let recent = entries.reduce(0) { $0 + $1.failed }
    let spanned = entries.reduce(0) { $0 + $1.pause + $1.calls } - (entries.first?.pause ?? 0)
    let isRecovery = recent >= Self.leastFailures && pause * recent > Self.missedFailures * spanned
    entries.append(Entry(pause: pause, calls: calls, failed: failed))
    while entries.dropFirst().reduce(0, { $0 + $1.failed }) >= Self.window { entries.removeFirst() }
    defer { pause = 0 }
    return isRecovery ? pause : nil
  }
}
