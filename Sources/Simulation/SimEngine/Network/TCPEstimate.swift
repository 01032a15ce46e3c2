import FedsimSimKernel

/// Estimates what TCP adds to a message on a path that has no simulated connection, and may stand
/// for many: those of kubelets and users.
///
/// A sender detects a loss from the acknowledgments of later packets, so a busy path retransmits
/// within about a round trip, and a quiet one after its retransmission timeout. The time to the
/// next message is random around its average. A second loss waits for the timeout one time in ten,
/// and later losses always do. `Tests/SimEngineTests` compares this with measured delays.
struct TCPEstimate: Sendable {
  /// The size in bytes below which a message waits for the window only behind a larger one, because
  /// small messages are spread over the path's connections.
  private static let smallest: Int = 1 << 16
  /// The highest loss rate, in parts per million, at which fast retransmit works. Above it, the
  /// congestion window of 1.22 / sqrt(loss) segments is below three.
  static let mostWithFollowers: Int64 = 165_000

  /// The moving average of the time between messages.
  private var gap = SimDuration.seconds(1)
  private var lastSent: SimTime?
  /// The end of the current retransmission timeout. Messages sent before it leave at that time.
  private var stalledUntil = SimTime.zero
  /// The start of the round trip in which the last byte leaves, and the bytes that leave in it.
  private var round: SimTime = .zero
  private var used: Int64 = 0

  /// Records a message of `bytes` that is sent `now`, and returns how long its last byte waits for
  /// the window. `loss` is in parts per million.
  mutating func waitForWindow(
    bytes: Int, window: Int64, loss: Int64, roundTrip: SimDuration, at now: SimTime
  ) -> SimDuration {
    if now >= round + roundTrip { (round, used) = (now, 0) }
    if bytes < Self.smallest, round <= now {
      used = used + Int64(bytes) > window ? 0 : used + Int64(bytes)
      return .zero
    }
    let window = Self.windowUnderLoss(of: window, loss: loss, roundTrip: roundTrip)
    let (trips, left) = (used + Int64(bytes) - 1).quotientAndRemainder(dividingBy: window)
    (round, used) = (round + roundTrip * trips, left + 1)
    return max(.zero, round - now)
  }

  /// Lets the next message meet losses as the first of a new connection does.
  mutating func forgetLosses() { (gap, lastSent, stalledUntil) = (.seconds(1), nil, .zero) }

  /// Records a message of `bytes` that is sent `now`, and returns the delay that retransmissions
  /// add to it; nil if it exceeds the retransmission limit.
  mutating func retransmissionDelay(
    bytes: Int, over link: RegionLink, roundTrip: SimDuration, at now: SimTime, _ draws: inout Draws
  ) -> SimDuration? {
    if let lastSent { gap += (min(now - lastSent, .seconds(1)) - gap) / 8 }
    lastSent = now
    if now < stalledUntil { return .zero }
    let segments = 1 + bytes / Packets.payload
    var chance = Self.lossChance(ofAnyOf: segments, link.lossPartsPerMillion)
    var (delay, timeout) = (SimDuration.zero, link.retransmissionTimeout)
    var losses = 0
    while draws.chance(partsPerMillion: chance) {
      if losses == RegionLink.retransmissions {
        stalledUntil = .zero
        return nil
      }
      let hasFollowers =
        link.lossPartsPerMillion <= Self.mostWithFollowers
        && (losses == 0 || losses == 1 && draws.below(10) > 0)
      if hasFollowers {
        let wait = segments > 1 ? 0 : draws.below(UInt64(2 * gap.nanoseconds + 1))
        delay += min(SimDuration(nanoseconds: Int64(wait)) + roundTrip, timeout)
      } else {
        delay += timeout
        timeout = min(timeout * 2, .seconds(120))
        stalledUntil = now + delay
      }
      losses += 1
      chance = link.lossPartsPerMillion
    }
    return delay
  }

  /// The chance, in parts per million, that one of `count` segments is lost.
  static func lossChance(ofAnyOf count: Int, _ loss: Int64) -> Int64 {
    var (kept, base, rest) = (Int64(1_000_000), 1_000_000 - loss, count)
    while rest > 0 {
      if rest & 1 == 1 { kept = kept * base / 1_000_000 }
      base = base * base / 1_000_000
      rest >>= 1
    }
    return 1_000_000 - kept
  }

  /// Returns the average congestion window in bytes under `loss` parts per million, at most
  /// `window` (Mathis and others 1997; CUBIC for low loss and long round trips, RFC 8312 section
  /// 5.1).
  static func windowUnderLoss(of window: Int64, loss: Int64, roundTrip: SimDuration) -> Int64 {
    guard loss > 0 else { return window }
    let share = Double(loss) / 1_000_000
    let ratio = Double(roundTrip.nanoseconds) / 1e9 / share
    let segments = max(1.22 / share.squareRoot(), 1.054 * (ratio * ratio.squareRoot()).squareRoot())
    return min(window, Int64(max(2, segments) * Double(Packets.payload)))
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
