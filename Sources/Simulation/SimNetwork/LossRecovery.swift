import SimKernel

/// The way in which a TCP connection gets lost segments across (RFC 8985, RFC 6298, as in Linux).
///
/// A sender learns of a loss from the acknowledgements of what it sent afterwards: a busy
/// connection repairs it within about a round trip, a quiet one when its timer ends.
///
/// Approximations: the time until the next message is drawn around the usual one; one repair in
/// ten that is lost again, and each later one, waits for the timer; beyond 16% of loss so little
/// may be under way that nothing follows, and every repair does. `Tests/SimNetworkTests` holds it
/// against measured delays.
struct LossRecovery: Sendable {
  /// Payload of one segment on Ethernet.
  static let segment = 1_448
  /// Loss from which the congestion window, 1.22 / sqrt(loss) segments, is below three.
  static let mostWithFollowers: Int64 = 165_000

  /// The usual time from one message to the next.
  private var gap = SimDuration.seconds(1)
  private var lastSent: SimTime?
  /// Until when the connection waits for a timer; what is sent meanwhile leaves with the repair.
  private var stalledUntil = SimTime.zero

  /// Notes a message of `bytes` that is sent `now`, and returns what losses add to its delay; nil
  /// when the sender gives up.
  mutating func delay(
    bytes: Int, over link: RegionLink, roundTrip: SimDuration, at now: SimTime, _ draws: inout Draws
  ) -> SimDuration? {
    if let lastSent { gap += (min(now - lastSent, .seconds(1)) - gap) / 8 }
    lastSent = now
    if now < stalledUntil { return .zero }
    let segments = 1 + bytes / Self.segment
    var chance = Self.chance(ofAnyOf: segments, link.lossPartsPerMillion)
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
  static func chance(ofAnyOf count: Int, _ loss: Int64) -> Int64 {
    var (kept, base, rest) = (Int64(1_000_000), 1_000_000 - loss, count)
    while rest > 0 {
      if rest & 1 == 1 { kept = kept * base / 1_000_000 }
      base = base * base / 1_000_000
      rest >>= 1
    }
    return 1_000_000 - kept
  }
}
