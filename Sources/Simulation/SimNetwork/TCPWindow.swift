import SimKernel

/// The bytes that a TCP connection has under way: at most its window in each round trip, so that a
/// far receiver gets no more than window / round trip a second, whatever the link carries.
struct TCPWindow: Sendable {
  /// Smaller messages pass at once unless others wait, and open the window for larger ones: what
  /// gathers while there is no leader costs a real etcd no round trip more
  /// (f-300ms-default-timeouts in Benchmarks/measurements).
  static let smallest = 1 << 16

  /// Bytes under way at first, and again after a pause (RFC 6928; Linux,
  /// tcp_slow_start_after_idle).
  static let first: Int64 = 14_480

  /// The bytes that may be under way by now: twice as many after each round trip that needed them.
  private var reached = Self.first
  /// The start of the round trip in which the last byte leaves, and the bytes that leave in it.
  private var round = SimTime.zero
  private var used: Int64 = 0
  private var lastUsed = SimTime.zero
  /// Whether the whole window is there from the start and after pauses.
  private let isAlwaysOpen: Bool

  init(isAlwaysOpen: Bool = false) {
    self.isAlwaysOpen = isAlwaysOpen
    if isAlwaysOpen { reached = 1 << 40 }
  }

  /// Notes a message of `bytes` handed over `now`, and returns how long its last byte waits. `loss`
  /// is in parts per million.
  mutating func wait(
    bytes: Int, window: Int64, loss: Int64 = 0, roundTrip: SimDuration, at now: SimTime
  ) -> SimDuration {
    defer { lastUsed = now }
    let hasRested = now - max(lastUsed, round) > max(.milliseconds(200), roundTrip)
    if hasRested, !isAlwaysOpen { reached = Self.first }
    if now >= round + roundTrip { (round, used) = (now, 0) }
    if bytes < Self.smallest, round <= now {
      used += Int64(bytes)
      if used > reached { (used, reached) = (0, min(reached * 2, window)) }
      return .zero
    }
    let window = Self.kept(of: window, loss: loss, roundTrip: roundTrip)
    reached = isAlwaysOpen ? window : min(reached, window)
    var rest = Int64(bytes)
    while rest > max(0, reached - used), reached < window {
      rest -= max(0, reached - used)
      (used, reached) = (0, min(reached * 2, window))
      round = round + roundTrip
    }
    let (trips, left) = (used + rest - 1).quotientAndRemainder(dividingBy: reached)
    round = round + roundTrip * trips
    used = left + 1
    return max(.zero, round - now)
  }

  /// What losses leave of a window: a sender halves it at each, and is back after a while (Mathis
  /// and others 1997; for few losses on long ways CUBIC, RFC 8312 section 5.1).
  static func kept(of window: Int64, loss: Int64, roundTrip: SimDuration) -> Int64 {
    guard loss > 0 else { return window }
    let share = Double(loss) / 1_000_000
    let ratio = Double(roundTrip.nanoseconds) / 1e9 / share
    let segments = max(1.22 / share.squareRoot(), 1.054 * (ratio * ratio.squareRoot()).squareRoot())
    return min(window, Int64(max(2, segments) * Double(LossRecovery.segment)))
  }

  /// The time that `bytes` take at a window in each round trip.
  static func time(of bytes: Int, window: Int64, roundTrip: SimDuration) -> SimDuration {
    let product = UInt64(max(0, bytes)).multipliedFullWidth(by: UInt64(roundTrip.nanoseconds))
    let divisor = UInt64(max(1, window))
    guard product.high < divisor else { return .seconds(1 << 32) }
    let time = divisor.dividingFullWidth(product).quotient
    return SimDuration(nanoseconds: Int64(min(time, 1 << 62)))
  }
}
