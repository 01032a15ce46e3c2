import FedsimSimKernel

/// The congestion window of a sender after a retransmission timeout, under CUBIC, which is Linux's
/// default (RFC 9438, section 4.8; net/ipv4/tcp_cubic.c).
///
/// The window restarts at one segment, and doubles only up to 70% of its earlier size. It then
/// grows slowly, so a connection that was quiet before a cut needs seconds for a large backlog.
struct TimeoutRecovery: Sendable {
  /// CUBIC's multiplicative decrease, and its growth in segments per second cubed.
  private static let beta: Double = 0.7
  private static let cubicScale: Double = 0.4
  /// The growth in segments per round trip with which CUBIC keeps up with Reno.
  private static let renoIncrease: Double = 3 * (1 - beta) / (1 + beta)
  /// The limits of the growth in one round trip while Linux knows no earlier maximum.
  private static let growth: ClosedRange<Double> = 1.05...1.5

  /// The congestion window, the slow-start threshold and the link's TCP window, in segments.
  private var window: Double = 1
  private let threshold: Double
  private let limit: Double
  /// The time at which slow start ended, or its latest round trip began.
  private var epoch: SimTime
  /// The start of the round trip in which the last byte leaves, and the segments that leave in it.
  private var round: SimTime
  private var used: Double = 0

  /// Begins with the retransmission that gets through `now`. Both windows are in bytes.
  init(earlierWindow: Int64, limit: Int64, at now: SimTime) {
    self.limit = max(1, Self.segments(limit))
    threshold = max(2, Self.segments(earlierWindow) * Self.beta)
    (epoch, round) = (now, now)
  }

  /// Returns whether nothing waits, and the window would no longer limit a sender.
  func isOver(at now: SimTime) -> Bool {
    now >= round && max(window, cubicWindow(at: now)) >= limit
  }

  /// Records a message of `bytes` that is sent `now`, and returns how long its last byte waits.
  mutating func wait(bytes: Int, roundTrip: SimDuration, at now: SimTime) -> SimDuration {
    if now >= round + roundTrip { beginRound(at: now, carrying: 0) }
    used += Self.segments(Int64(bytes))
    while used > window { beginRound(at: round + roundTrip, carrying: used - window) }
    return max(.zero, round - now)
  }

  /// Beyond slow start, the window grows only after a round trip that has filled it.
  private mutating func beginRound(at start: SimTime, carrying rest: Double) {
    if window < threshold {
      (window, epoch) = (min(window * 2, threshold), start)
    } else if rest > 0 {
      let least = max(window + Self.renoIncrease, window * Self.growth.lowerBound)
      window = min(max(least, cubicWindow(at: start)), window * Self.growth.upperBound)
    }
    (window, round, used) = (min(window, limit), start, rest)
  }

  private func cubicWindow(at time: SimTime) -> Double {
    let seconds = Double((time - epoch).nanoseconds) / 1e9
    return threshold + Self.cubicScale * seconds * seconds * seconds
  }

  private static func segments(_ bytes: Int64) -> Double {
    Double(bytes) / Double(LossRecovery.segment)
  }
}
