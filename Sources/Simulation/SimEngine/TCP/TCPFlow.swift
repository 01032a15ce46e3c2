import FedsimSimKernel

/// One direction of a TCP connection, as Linux runs it: it decides when each byte arrives.
///
/// The sender keeps at most one congestion window in flight. It retransmits a packet when a later
/// one has been acknowledged (RFC 8985), and otherwise after a probe and a timeout that doubles
/// (RFC 6298). A cut is a loss of 100%.
///
/// The flow needs no timer while nothing waits or is lost. Otherwise its caller calls `advance` at
/// `deadline`.
struct TCPFlow: Sendable {
  /// The receiver has all bytes before `end` from `time` on.
  typealias Arrival = (end: Int, time: SimTime)

  private enum State: Sendable {
    case open
    /// A packet is missing, but may only be late. It is lost once three later ones have arrived.
    case suspecting(until: SimTime, laterPackets: Int)
    case recovering(Recovery)
    /// The window has collapsed, and the bytes before `end` have not all been acknowledged.
    case timedOut(end: Int)
  }

  /// Proportional rate reduction, which spreads the decrease over a round trip (RFC 6937).
  private struct Recovery: Sendable {
    /// The recovery ends when the bytes before this one have been acknowledged.
    let end: Int
    var delivered: Int = 0
    var sent: Int = 0
    /// The number of packets that may be in flight until the next acknowledgment.
    var allowed: Int = 0
  }

  /// The path of the data, and that of the acknowledgments.
  let paths: RoundTripPath
  private let timers: KernelTimers
  private(set) var quality: PathQuality
  private var state: State = .open
  private var flight: Flight = Flight()
  private(set) var window: CongestionWindow = CongestionWindow()
  /// The smoothed round-trip time, and its mean deviation.
  private var roundTrip: SimDuration
  private var deviation: SimDuration = .zero
  /// The packets that timeouts have taken out of the flight since the latest acknowledgment.
  private var abandonedPackets: Int = 0

  /// The numbers of bytes that have been written, sent at least once, and acknowledged in order.
  private(set) var written: Int = 0
  private var sent: Int = 0
  private(set) var acknowledged: Int = 0
  /// The time from which the probe or the timeout counts.
  private var timerStart: SimTime = .zero
  /// Whether the timer is that of a tail loss probe, and whether one is unanswered.
  private var isProbeNext: Bool = true
  private var hasProbed: Bool = false
  /// The number of timeouts since the latest acknowledgment.
  private(set) var timeoutCount: Int = 0
  /// The latest time at which an acknowledgment arrived, or the sender began to wait for one.
  private(set) var lastProgress: SimTime = .zero
  /// Whether the latest packet has met a cut, in either direction.
  private(set) var isStalled: Bool = false

  init(over paths: RoundTripPath, timers: KernelTimers, _ network: Network) {
    (self.paths, self.timers, roundTrip) = (paths, timers, network.roundTrip(of: paths.out))
    quality = network.quality(of: paths)
  }

  /// Returns the flow of a new connection between the same hosts.
  func renewed(_ network: Network) -> TCPFlow { TCPFlow(over: paths, timers: timers, network) }

  /// Whether all bytes have been sent, and will be acknowledged without a retransmission.
  var isCalm: Bool { sent == written && flight.isSafe && !isStalled }
  var isAcknowledged: Bool { acknowledged == written }
  /// The number of sent packets that the socket still keeps.
  var packetsInSocket: Int { max(flight.packets, abandonedPackets) }

  /// Whether the sender knows of no loss.
  private var isOpen: Bool { if case .open = state { true } else { false } }
  private var timeout: SimDuration {
    max(KernelTimers.retransmissionTimeout(roundTrip: roundTrip), roundTrip + deviation * 4)
  }

  // MARK: Sending

  /// Sends `bytes` if they fit in the window and lose no packet, and returns when they arrive.
  /// Otherwise nothing is sent, and the caller can `write` them.
  @inline(__always) mutating func sendAtOnce(
    bytes: Int, _ network: inout Network, at now: SimTime
  ) -> SimTime? {
    guard isCalm else { return nil }
    if quality.revision != network.revision { quality = network.quality(of: paths) }
    receiveAcknowledgments(at: now)
    let packets = Packets.count(carrying: bytes)
    guard bytes <= room, quality.isLossless || network.passesAll(packets, on: paths)
    else { return nil }
    recordSending(areNew: true, at: now)
    (written, sent) = (written + bytes, sent + bytes)
    return sendArriving(bytes: bytes, isAcknowledged: true, &network, at: now)
  }

  /// Keeps the window as open as `count` small messages of the last second would have.
  mutating func recordSkipped(_ count: Int, at now: SimTime) {
    let inFlight = Double(count) * Double(roundTrip.nanoseconds) / 1e9
    window.recordSkippedUse(ofMean: inFlight, until: now + .seconds(1))
  }

  /// Adds `bytes` to those that `advance` sends.
  mutating func write(bytes: Int) { written += bytes }

  /// Takes back the bytes from `end` on, as far as they have not been sent.
  mutating func truncate(at end: Int) { written = max(sent, min(written, end)) }

  /// Handles the acknowledgments and the timer that are due, and sends what the window allows.
  mutating func advance(_ network: inout Network, at now: SimTime, arrivals: inout [Arrival]) {
    if quality.revision != network.revision { quality = network.quality(of: paths) }
    receiveAcknowledgments(at: now)
    if case .suspecting(let until, _) = state, until <= now { beginRecovery() }
    if let expiry = timerExpiry, expiry <= now, let bytes = fireTimer(at: now) {
      transmit(bytes, &network, at: now, &arrivals)
      (timerStart, isProbeNext) = (now, false)
    }
    while let bytes = nextBytes() {
      // Linux sends no small packet only to fill the window.
      guard room >= min(bytes.count, Packets.payload) || flight.isEmpty && room > 0 else { break }
      let size = min(room, quality.longestBurst)
      transmit(bytes.prefix(size), &network, at: now, &arrivals)
    }
  }

  /// Returns the bytes that leave next: lost ones before new ones.
  private func nextBytes() -> Range<Int>? {
    if case .suspecting = state { return sent < written ? sent..<written : nil }
    return flight.knownLoss ?? (sent < written ? sent..<written : nil)
  }

  /// The number of bytes that may leave now.
  ///
  /// A real window counts packets, however small. On a healthy path, it soon grows to what the
  /// sender needs, so there small messages count only by their bytes, unless losses have left the
  /// window below its initial size.
  @inline(__always) private var room: Int {
    let advertised = quality.window - flight.bytes
    if quality.isLossless, isOpen, window.packets >= CongestionWindow.initial {
      guard quality.window != .max || window.hasMetLoss else { return .max }
      return min(advertised, window.packets * Packets.payload - flight.bytes)
    }
    let allowed =
      if case .recovering(let recovery) = state { recovery.allowed } else { window.packets }
    return min(advertised, (allowed - flight.packets) * Packets.payload)
  }

  /// Sends `bytes` up to their first packet that is lost, and that packet.
  private mutating func transmit(
    _ bytes: Range<Int>, _ network: inout Network, at now: SimTime,
    _ arrivals: inout [Arrival]
  ) {
    let areNew = bytes.lowerBound >= sent
    recordSending(areNew: areNew, at: now)
    let packetsBefore = flight.packets
    let passing = network.countPassing(of: Packets.count(carrying: bytes.count), on: paths.out)
    let arriving = bytes.prefix(passing * Packets.payload)
    if !arriving.isEmpty {
      if areNew { sent = arriving.upperBound } else { flight.fill(arriving) }
      let isAcknowledged = network.passesAcknowledgment(of: passing, on: paths)
      let time = sendArriving(
        bytes: arriving.count, isAcknowledged: isAcknowledged, &network, at: now)
      arrivals.append((flight.firstMissing ?? sent, time))
      if isAcknowledged { isStalled = false }
    }
    let rest = arriving.upperBound..<bytes.upperBound
    if !rest.isEmpty {
      let lost = network.dropsEverything(paths.out) ? rest : rest.prefix(Packets.payload)
      flight.add(lost: lost, areNew: areNew, at: now)
      sent = max(sent, lost.upperBound)
      window.recordUse(of: flight.packets)
    }
    if quality.isCut { isStalled = true }
    if case .recovering(var recovery) = state {
      recovery.sent += flight.packets - packetsBefore
      state = .recovering(recovery)
    }
  }

  @inline(__always) private mutating func recordSending(areNew: Bool, at now: SimTime) {
    if flight.isEmpty, timeoutCount == 0 {
      window.pause(for: now - timerStart, at: now)
      (timerStart, lastProgress) = (now, now)
    }
    if areNew, isOpen { (timerStart, isProbeNext) = (now, true) }
  }

  /// Puts `bytes` on the path, none of which is lost, and returns when they arrive.
  @inline(__always) private mutating func sendArriving(
    bytes: Int, isAcknowledged: Bool, _ network: inout Network,
    at now: SimTime
  ) -> SimTime {
    let packets = Packets.count(carrying: bytes)
    let arrival = network.carry(bytes: bytes + packets * Packets.header, on: paths.out, at: now)
    let burst = Flight.Burst(
      bytes: bytes, packets: packets, sent: now, isLost: false,
      acknowledgedAt: isAcknowledged ? arrival + quality.delayBack : .distantFuture,
      receivedInOrder: flight.firstMissing ?? sent)
    flight.add(arriving: burst, mayShare: quality.isLossless && quality.longestBurst == .max)
    window.recordUse(of: flight.packets)
    return arrival
  }

  // MARK: Acknowledgments

  @inline(__always) private mutating func receiveAcknowledgments(
    at now: SimTime
  ) {
    while let time = flight.nextAcknowledgment, time <= now {
      window.recordUse(of: flight.packets)
      let report = flight.takeAcknowledgment()
      let hasAdvanced = report.burst.receivedInOrder > acknowledged
      acknowledged = max(acknowledged, report.burst.receivedInOrder)
      measureRoundTrip(time - (hasProbed ? report.burst.sent : report.firstSent))
      (timerStart, lastProgress) = (max(timerStart, time), max(lastProgress, time))
      (timeoutCount, abandonedPackets, isProbeNext, hasProbed) = (0, 0, true, false)
      if !isOpen || report.lossSent != nil, !updateState(report, hasAdvanced, at: time) {
        continue
      }
      let limit = quality.window / Packets.payload + 1
      window.grow(by: report.delivered, limit: limit, roundTrip: roundTrip, at: time)
    }
    if isOpen, !isStalled { window.decay(every: timeout, at: now) }
  }

  /// A lost acknowledgment makes the next sample longer, and so raises the timeout (RFC 6298).
  @inline(__always) private mutating func measureRoundTrip(_ sample: SimDuration) {
    let error = sample - roundTrip
    roundTrip += error / 8
    deviation += (SimDuration(nanoseconds: abs(error.nanoseconds)) - deviation) / 4
  }

  /// Loses the acknowledgments that have not arrived by `now`.
  mutating func loseAcknowledgments(at now: SimTime) {
    receiveAcknowledgments(at: now)
    flight.loseAcknowledgments()
  }

  /// Takes the acknowledgment that data in the other direction brings at `time`. It ends a stall in
  /// which only acknowledgments were lost. In any other, it makes room for new packets, and its
  /// long round trip raises the timeout.
  mutating func expectAcknowledgment(at time: SimTime) {
    guard isStalled, flight.nextAcknowledgment == nil else { return }
    guard flight.firstMissing == nil else { return flight.acknowledgeArrived(at: time) }
    flight.abandon()
    let burst = Flight.Burst(
      bytes: 0, packets: 0, sent: time - roundTrip, isLost: false, acknowledgedAt: time,
      receivedInOrder: sent)
    flight.add(arriving: burst, mayShare: false)
    isStalled = false
  }

  /// Follows a loss to its repair. Returns whether the acknowledgment lets the window grow.
  private mutating func updateState(
    _ report: Flight.Report, _ hasAdvanced: Bool, at now: SimTime
  ) -> Bool {
    switch state {
    case .timedOut(let end):
      guard acknowledged >= end else { return true }
      state = .open
    case .recovering(let recovery) where acknowledged >= recovery.end:
      window.endRecovery()
      state = .open
    case .recovering(let recovery):
      let isGrowing = hasAdvanced && report.lossSent == nil
      reduceRate(of: recovery, delivered: report.delivered, isGrowing: isGrowing)
      return false
    case .suspecting(let until, let laterPackets):
      suspect(until: until, laterPackets: laterPackets + report.delivered, at: now)
      return false
    case .open: break
    }
    guard report.lossSent != nil || flight.knownLoss != nil else { return true }
    // Linux allows a quarter of a round trip for reordering.
    let until = (report.lossSent ?? .zero) + (now - report.burst.sent) * 5 / 4
    suspect(until: until, laterPackets: report.delivered, at: now)
    return false
  }

  private mutating func suspect(until: SimTime, laterPackets: Int, at now: SimTime) {
    guard laterPackets < 3, now < until else { return beginRecovery() }
    state = .suspecting(until: until, laterPackets: laterPackets)
  }

  private mutating func beginRecovery() {
    window.recordLoss()
    reduceRate(of: Recovery(end: sent), delivered: 1, isGrowing: false)
  }

  /// Decides how many packets an acknowledgment releases (tcp_input.c, tcp_cwnd_reduction).
  private mutating func reduceRate(of recovery: Recovery, delivered: Int, isGrowing: Bool) {
    var recovery = recovery
    recovery.delivered += delivered
    let shortfall = window.threshold - flight.packets
    let count: Int
    if shortfall < 0 {
      let share = (window.threshold * recovery.delivered + window.packets - 1) / window.packets
      count = share - recovery.sent
    } else {
      let replaced = max(recovery.delivered - recovery.sent, delivered)
      count = min(shortfall, replaced + (isGrowing ? 1 : 0))
    }
    // The first retransmission always leaves.
    recovery.allowed = flight.packets + max(count, recovery.sent == 0 ? 1 : 0)
    state = .recovering(recovery)
  }

  // MARK: Timers

  /// The time at which `advance` has something to do; nil if everything has been acknowledged.
  var deadline: SimTime? {
    let next = flight.nextAcknowledgment ?? timerExpiry
    guard case .suspecting(let until, _) = state else { return next }
    return min(until, next ?? until)
  }

  /// The time of the probe or the timeout. Neither fires while an acknowledgment is pending,
  /// because Linux undoes a timeout that proves needless (RFC 5682).
  private var timerExpiry: SimTime? {
    guard let oldest = flight.oldestSent, flight.nextAcknowledgment == nil else { return nil }
    guard isProbeNext, isOpen else {
      let wait = min(timeout * (1 << min(timeoutCount, 10)), KernelTimers.longestTimeout)
      return timers.expiry(after: wait, at: timerStart)
    }
    // A single packet may be waiting for a delayed acknowledgment (tcp_schedule_loss_probe).
    var wait = roundTrip * 2 + .milliseconds(flight.packets == 1 ? 200 : 2)
    if oldest + timeout > timerStart { wait = min(wait, oldest + timeout - timerStart) }
    return timers.expiry(after: wait, at: timerStart)
  }

  /// Returns the one packet that a probe or a timeout sends; nil if a probe is unanswered.
  private mutating func fireTimer(at now: SimTime) -> Range<Int>? {
    if isProbeNext, isOpen {
      (timerStart, isProbeNext) = (now, false)
      guard !hasProbed else { return nil }
      hasProbed = true
      return sent < written ? (sent..<written).prefix(Packets.payload) : lastPacket
    }
    switch state {
    case .open, .suspecting: window.recordLoss()
    case .timedOut where timeoutCount == 0: window.recordLoss()
    case .timedOut, .recovering: break
    }
    window.collapse()
    abandonedPackets = packetsInSocket
    flight.abandon()
    (state, timeoutCount) = (.timedOut(end: sent), timeoutCount + 1)
    return flight.knownLoss?.prefix(Packets.payload) ?? lastPacket
  }

  /// The bytes of the latest packet that was sent.
  private var lastPacket: Range<Int> {
    let size = min(max(1, flight.lastBurstBytes), Packets.payload, sent)
    return sent - size..<sent
  }
}
