import FedsimSimKernel

/// The share of a region's seconds in which it was not served: less than half of what its clients
/// began then succeeded. Seconds without operations do not count.
struct AvailabilityMeter: Sendable {
  private struct Second: Sendable {
    var succeeded = 0
    var failed = 0
  }

  /// Operations end in another order than they began, but no client waits for longer than this.
  private static let span = 512
  private var recent = Array(repeating: Second(), count: span)
  /// The first second in `recent`, since the start of the run.
  private var first: Int64 = 0
  private var (served, unserved): (Int64, Int64) = (0, 0)

  mutating func finished(_ intended: SimTime, succeeded: Bool) {
    let second = max(first, intended.nanoseconds / 1_000_000_000)
    while second - first >= Int64(Self.span) { close() }
    let place = Int(second) % Self.span
    if succeeded { recent[place].succeeded += 1 } else { recent[place].failed += 1 }
  }

  private mutating func close() {
    let place = Int(first) % Self.span
    judge(recent[place])
    recent[place] = Second()
    first += 1
  }

  private mutating func judge(_ second: Second) {
    guard second.succeeded + second.failed > 0 else { return }
    if second.succeeded < second.failed { unserved += 1 } else { served += 1 }
  }

  /// In parts per million, with what is still open; nil without any operation.
  var unservedShare: Int64? {
    var whole = self
    for second in recent { whole.judge(second) }
    let all = whole.served + whole.unserved
    return all == 0 ? nil : whole.unserved * 1_000_000 / all
  }
}
