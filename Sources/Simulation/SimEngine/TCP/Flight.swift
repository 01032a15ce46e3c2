import FedsimSimKernel

/// The packets that a sender has sent and has not yet heard of, and the bytes that the receiver
/// lacks because of them.
///
/// The fate of a packet is drawn when it leaves. The sender learns it only from an acknowledgment:
/// a path keeps its order, so each one also tells the fate of all earlier packets (RFC 8985).
struct Flight: Sendable {
  /// Packets that leave together, and either all arrive or are all lost.
  struct Burst: Sendable {
    var bytes: Int
    var packets: Int
    let sent: SimTime
    let isLost: Bool
    /// The time at which its acknowledgment reaches the sender; the distant future if none does.
    var acknowledgedAt: SimTime
    /// The number of bytes that the receiver has in order once the burst has arrived.
    var receivedInOrder: Int

    var isAcknowledged: Bool { acknowledgedAt != .distantFuture }
  }

  /// What one acknowledgment tells the sender.
  struct Report: Sendable {
    /// The burst that it answers.
    let burst: Burst
    /// The number of packets that have arrived since the previous acknowledgment.
    let delivered: Int
    /// The time at which the first of them was sent.
    let firstSent: SimTime
    /// The time at which the first of the lost ones was sent; nil if none was lost.
    let lossSent: SimTime?
  }

  /// Bytes that the receiver lacks, and the position of the burst that last carried them.
  private struct Gap: Sendable {
    var bytes: Range<Int>
    let burst: Int
  }

  private var bursts: FIFOQueue<Burst> = FIFOQueue()
  /// In the order of their bytes.
  private var gaps: [Gap] = []
  private var acknowledgmentCount: Int = 0
  private(set) var bytes: Int = 0
  private(set) var packets: Int = 0

  var isEmpty: Bool { bursts.isEmpty }
  var oldestSent: SimTime? { bursts.first?.sent }
  var lastBurstBytes: Int { isEmpty ? 0 : bursts[bursts.endPosition - 1].bytes }
  /// The first byte that the receiver lacks although it has been sent.
  var firstMissing: Int? { gaps.first?.bytes.lowerBound }

  /// Whether everything that was sent arrives and will be acknowledged.
  var isSafe: Bool { gaps.isEmpty && (isEmpty || bursts[bursts.endPosition - 1].isAcknowledged) }

  /// The time at which the next acknowledgment reaches the sender; nil if none is pending.
  @inline(__always) var nextAcknowledgment: SimTime? {
    guard acknowledgmentCount > 0 else { return nil }
    var position = bursts.startPosition
    while !bursts[position].isAcknowledged { position += 1 }
    return bursts[position].acknowledgedAt
  }

  /// The first bytes of which the sender knows that they are lost.
  var knownLoss: Range<Int>? {
    var known = gaps.lazy.filter { $0.burst < bursts.startPosition }.makeIterator()
    guard var loss = known.next()?.bytes else { return nil }
    while let next = known.next()?.bytes, next.lowerBound == loss.upperBound {
      loss = loss.lowerBound..<next.upperBound
    }
    return loss
  }

  /// Adds a burst that arrives. If it `mayShare` packets, it joins one that left at the same time.
  @inline(__always) mutating func add(arriving burst: Burst, mayShare: Bool) {
    let last = bursts.endPosition - 1
    guard mayShare, !isEmpty, bursts[last].sent == burst.sent, bursts[last].isAcknowledged else {
      return append(burst)
    }
    var joined = burst
    joined.bytes += bursts[last].bytes
    joined.packets = Packets.count(carrying: joined.bytes)
    (bytes, packets) = (bytes + burst.bytes, packets + joined.packets - bursts[last].packets)
    bursts[last] = joined
  }

  /// Adds a burst with the bytes in `range` that is lost. If they `areNew`, they leave a gap.
  mutating func add(lost range: Range<Int>, areNew: Bool, at now: SimTime) {
    let missing = areNew ? [range] : fill(range)
    let index = gaps.firstIndex { $0.bytes.lowerBound > range.lowerBound } ?? gaps.count
    gaps.insert(contentsOf: missing.map { Gap(bytes: $0, burst: bursts.endPosition) }, at: index)
    append(
      Burst(
        bytes: range.count, packets: Packets.count(carrying: range.count), sent: now, isLost: true,
        acknowledgedAt: .distantFuture, receivedInOrder: 0))
  }

  /// Removes `range` from the gaps, and returns the parts of it that were missing.
  @discardableResult mutating func fill(_ range: Range<Int>) -> [Range<Int>] {
    guard let first = gaps.firstIndex(where: { $0.bytes.overlaps(range) }) else { return [] }
    let touched = gaps[first...].prefix { $0.bytes.overlaps(range) }
    let filled = touched.map { $0.bytes.clamped(to: range) }
    let rest = touched.flatMap { gap in
      [0..<range.lowerBound, range.upperBound..<Int.max].map {
        Gap(bytes: gap.bytes.clamped(to: $0), burst: gap.burst)
      }
    }
    gaps.replaceSubrange(touched.indices, with: rest.filter { !$0.bytes.isEmpty })
    return filled
  }

  /// Removes the bursts that the next acknowledgment covers. One must be pending.
  @inline(__always) mutating func takeAcknowledgment() -> Report {
    var (delivered, firstSent, lossSent) = (0, SimTime.zero, SimTime?.none)
    while let burst = bursts.popFirst() {
      (bytes, packets) = (bytes - burst.bytes, packets - burst.packets)
      if delivered == 0 { firstSent = burst.sent }
      if burst.isLost { lossSent = lossSent ?? burst.sent } else { delivered += burst.packets }
      guard burst.isAcknowledged else { continue }
      acknowledgmentCount -= 1
      return Report(burst: burst, delivered: delivered, firstSent: firstSent, lossSent: lossSent)
    }
    preconditionFailure("no acknowledgment is pending")
  }

  /// Lets an acknowledgment for the bursts that have arrived reach the sender at `time`.
  mutating func acknowledgeArrived(at time: SimTime) {
    precondition(acknowledgmentCount == 0, "an acknowledgment overtook another")
    let positions = bursts.startPosition..<bursts.endPosition
    guard let last = positions.last(where: { !bursts[$0].isLost }) else { return }
    (bursts[last].acknowledgedAt, acknowledgmentCount) = (time, 1)
  }

  mutating func loseAcknowledgments() {
    for position in bursts.startPosition..<bursts.endPosition {
      bursts[position].acknowledgedAt = .distantFuture
    }
    acknowledgmentCount = 0
  }

  /// Gives up all bursts after a timeout, which makes every gap a known loss.
  mutating func abandon() {
    precondition(acknowledgmentCount == 0, "a sender timed out before an acknowledgment")
    _ = bursts.removeAll()
    (bytes, packets) = (0, 0)
  }

  @inline(__always) private mutating func append(_ burst: Burst) {
    bursts.append(burst)
    (bytes, packets) = (bytes + burst.bytes, packets + burst.packets)
    if burst.isAcknowledged { acknowledgmentCount += 1 }
  }
}
