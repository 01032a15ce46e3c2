import FedsimSimKernel

/// The congestion window of a sender in packets, under CUBIC, which is Linux's default (RFC 9438;
/// net/ipv4/tcp_cubic.c).
///
/// It doubles in each round trip until the first loss, falls to 70% at each loss, and then grows
/// along a cubic curve. It grows only while the sender uses it, and decays otherwise (RFC 2861).
struct CongestionWindow: Sendable {
  /// The initial window, which also applies after an idle period (RFC 6928).
  static let initial: Int = 10
  /// CUBIC's multiplicative decrease, and its growth in packets per second cubed.
  private static let beta: Double = 0.7
  private static let cubicScale: Double = 0.4
  /// The growth in packets per round trip with which CUBIC keeps up with Reno.
  private static let renoIncrease: Double = 3 * (1 - beta) / (1 + beta)

  /// The growth since the latest loss.
  private struct Epoch: Sendable {
    var start: SimTime
    /// The window at which the curve is flat, and the seconds after which it gets there.
    let plateau: Double
    let timeToPlateau: Double
    /// The window that Reno would have.
    var renoWindow: Double
  }

  private(set) var packets: Int = Self.initial
  /// The window at which slow start ends.
  private(set) var threshold: Int = .max
  /// The growth that does not yet amount to a packet.
  private var fraction: Double = 0
  /// The window before the latest loss; zero if there was none since the latest timeout.
  private var lastMaximum: Double = 0
  private var epoch: Epoch?
  /// The most packets in flight in the current period of one timeout, and in the one before.
  private var use: (current: Int, previous: Int) = (0, 0)
  private var periodEnd: SimTime = .zero
  /// The mean and the peak of the packets in flight that are not simulated, and until when they
  /// count.
  private var skipped: (mean: Double, peak: Int, until: SimTime) = (0, 0, .zero)

  var hasMetLoss: Bool { threshold != .max }

  /// The largest window that the sender's recent use justifies.
  private var justified: Int {
    let used = max(use.current, use.previous) + skipped.peak
    return packets < threshold ? 2 * used : used + 1
  }

  @inline(__always) mutating func recordUse(of inFlight: Int) {
    use.current = max(use.current, inFlight)
  }

  /// Adds packets that are not simulated to the window's use. Calls with the same `end` add up.
  mutating func recordSkippedUse(ofMean packetsInFlight: Double, until end: SimTime) {
    let mean = packetsInFlight + (skipped.until == end ? skipped.mean : 0)
    // The window follows the peaks, which are about two standard deviations above a Poisson mean.
    skipped = (mean, Int(mean + 2 * mean.squareRoot()), end)
    packets = max(packets, min(2 * skipped.peak, threshold))
  }

  /// Shrinks a window that has not been used, once for each `timeout` that has passed.
  @inline(__always) mutating func decay(every timeout: SimDuration, at now: SimTime) {
    if now >= periodEnd { endPeriods(of: timeout, at: now) }
  }

  private mutating func endPeriods(of timeout: SimDuration, at now: SimTime) {
    if skipped.until < now { skipped.peak = 0 }
    repeat {
      use = (0, use.current)
      if justified < packets, packets > Self.initial {
        threshold = max(threshold, packets * 3 / 4)
        packets = (packets + max(use.previous + skipped.peak, Self.initial)) / 2
      }
      periodEnd = periodEnd + timeout
    } while now >= periodEnd && packets > Self.initial
    if now >= periodEnd { periodEnd = now + timeout }
  }

  /// Stops the cubic curve for a `time` in which nothing was in flight.
  @inline(__always) mutating func pause(for time: SimDuration, at now: SimTime) {
    if let start = epoch?.start { epoch?.start = min(now, start + time) }
  }

  /// Grows the window, up to `limit`, for the acknowledgment of `count` packets.
  @inline(__always) mutating func grow(
    by count: Int, limit: Int, roundTrip: SimDuration, at now: SimTime
  ) {
    guard packets < min(justified, limit) else { return }
    if packets < threshold {
      packets = min(packets + count, justified, threshold)
    } else {
      avoidCongestion(acknowledged: Double(count), roundTrip: roundTrip, at: now)
    }
    packets = min(packets, limit)
  }

  private mutating func avoidCongestion(
    acknowledged: Double, roundTrip: SimDuration, at now: SimTime
  ) {
    let window = Double(packets)
    var current = epoch ?? newEpoch(at: now)
    current.renoWindow += Self.renoIncrease * acknowledged / window
    epoch = current
    let seconds = Double((now + roundTrip - current.start).nanoseconds) / 1e9
    let time = seconds - current.timeToPlateau
    // Linux calculates in whole packets, and so rounds toward the plateau.
    let cubic = current.plateau + (Self.cubicScale * time * time * time).rounded(.towardZero)
    let target = max(cubic, current.renoWindow.rounded(.down))
    // Linux adds at most half of the window in a round trip, and at least 5% while it knows no
    // earlier maximum.
    let least = lastMaximum == 0 ? 0.05 : 0.01 / window
    fraction += acknowledged * min(0.5, max(least, (target - window) / window))
    packets += Int(fraction)
    fraction -= fraction.rounded(.down)
  }

  private func newEpoch(at now: SimTime) -> Epoch {
    let (window, plateau) = (Double(packets), max(Double(packets), lastMaximum))
    let time = Self.cubeRoot(of: (plateau - window) / Self.cubicScale)
    return Epoch(start: now, plateau: plateau, timeToPlateau: time, renoWindow: window)
  }

  /// Lowers the threshold for a loss. The window follows it at the end of the recovery.
  mutating func recordLoss() {
    let window = Double(packets)
    lastMaximum = window < lastMaximum ? (window * (1 + Self.beta) / 2).rounded(.down) : window
    (threshold, epoch, fraction) = (max(2, packets * 7 / 10), nil, 0)
  }

  mutating func endRecovery() { packets = threshold }

  /// Restarts at one packet after a retransmission timeout.
  mutating func collapse() { (packets, lastMaximum, epoch) = (1, 0, nil) }

  /// Finds the root by bisection, because `cbrt` differs between platforms.
  private static func cubeRoot(of value: Double) -> Double {
    var (low, high) = (0.0, max(1, value.squareRoot()))
    while high - low > 0.001 {
      let middle = (low + high) / 2
      if middle * middle * middle < value { low = middle } else { high = middle }
    }
    return low
  }
}
