import FedsimSimKernel

/// Models a TCP window with slow start. A connection sends at most one window per round trip, which
/// limits its throughput regardless of the link's bandwidth.
struct TCPWindow: Sendable {
  /// The size in bytes below which a message never waits for the window unless others are queued. A
  /// real etcd needs no extra round trip for the small writes that pile up during an election
  /// (f-300ms-default-timeouts in Benchmarks/measurements).
  static let smallest = 1 << 16

  /// The initial congestion window in bytes, which also applies after an idle period (RFC 6928;
  /// Linux, tcp_slow_start_after_idle).
  static let first: Int64 = 14_480

  /// The congestion window in bytes. It doubles after each round trip that fills it.
  private(set) var reached = Self.first
  /// The start of the round trip in which the last byte leaves, and the bytes that leave in it.
  private var round = SimTime.zero
  private var used: Int64 = 0
  private var lastUsed = SimTime.zero
  /// Whether slow start is disabled, so that the full window is always available.
  private let isAlwaysOpen: Bool

  init(isAlwaysOpen: Bool = false) {
    self.isAlwaysOpen = isAlwaysOpen
    if isAlwaysOpen { reached = 1 << 40 }
  }

  /// Returns whether the congestion window is still smaller than `window`.
  func isInSlowStart(below window: Int64) -> Bool { reached < window }

  /// Records a message of `bytes` that is sent `now`, and returns how long its last byte waits for
  /// the window. `loss` is in parts per million.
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
    let window = Self.windowUnderLoss(of: window, loss: loss, roundTrip: roundTrip)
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

  /// Returns the average congestion window in bytes under `loss` parts per million, at most
  /// `window` (Mathis and others 1997; CUBIC for low loss and long round trips, RFC 8312 section
  /// 5.1).
  static func windowUnderLoss(of window: Int64, loss: Int64, roundTrip: SimDuration) -> Int64 {
    guard loss > 0 else { return window }
    let share = Double(loss) / 1_000_000
    let ratio = Double(roundTrip.nanoseconds) / 1e9 / share
    let segments = max(1.22 / share.squareRoot(), 1.054 * (ratio * ratio.squareRoot()).squareRoot())
    return min(window, Int64(max(2, segments) * Double(LossRecovery.segment)))
  }

  /// Returns the time to send `bytes` at one `window` per round trip.
  static func transferTime(of bytes: Int, window: Int64, roundTrip: SimDuration) -> SimDuration {
    let product = UInt64(max(0, bytes)).multipliedFullWidth(by: UInt64(roundTrip.nanoseconds))
    let divisor = UInt64(max(1, window))
    guard product.high < divisor else { return .seconds(1 << 32) }
    let time = divisor.dividingFullWidth(product).quotient
    return SimDuration(nanoseconds: Int64(min(time, 1 << 62)))
  }
}
