import FedsimSimKernel

/// What both directions of a TCP connection do while packets cannot pass.
///
/// Data needs acknowledgments, so a cut of either direction stalls both. The connection then holds
/// what is sent on it, until a retransmission finds the path open. It returns every held message
/// exactly once and in order: to be delivered, or as lost if the connection ends first.
///
/// The connection knows only whether it is cut now. Its caller calls `fireTimer` at `deadline`.
struct TCPConnection<Message: Sendable>: Sendable {
  struct Settings: Sendable {
    /// The number of messages that it holds at most (etcd rafthttp/peer.go, streamBufSize).
    var capacity: Int = SendBuffer.capacity
    /// The time without progress after which it ends. The default is Linux's (tcp_retries2).
    var timeout: SimDuration = .seconds(925)
    /// The time for which a message tries to open a closed connection; nil if it is lost at once.
    var dialTimeout: SimDuration?
    /// The time after which it ends once a write has blocked on a full socket; nil for no limit.
    var writeTimeout: SimDuration?
  }

  /// The bytes that a new socket takes (net/ipv4/tcp_input.c, tcp_sndbuf_expand).
  static var socketBuffer: Int { 87_040 }

  /// The messages that the connection has stopped holding, oldest first.
  enum Release: Sendable {
    /// They leave on the connection that has timed out, or on one that `isNew`.
    case deliver([Message], isNew: Bool)
    case lose([Message])
  }

  private enum Phase: Sendable {
    /// Nothing waits for an acknowledgment. During a cut, the timer is that of the next heartbeat.
    case open
    /// Data is unacknowledged, or the SYN of a new connection is.
    case retransmitting, dialing
    /// The SYN has got through, and the data follows when it has been answered.
    case connecting
    /// The connection has ended during the current cut.
    case closed
  }

  private let settings: Settings
  private let timers: KernelTimers
  private var phase: Phase = .open
  private var held: [Message] = []
  private var heldBytes: Int = 0
  /// The wait that follows the next retransmission if that fails.
  private var backoff: SimDuration = .zero
  /// The time at which the connection ends unless it makes progress.
  private var givesUpAt: SimTime = .distantFuture
  private(set) var isCut: Bool = false
  /// Whether the process at the other end has died unnoticed. Its host answers with a reset.
  private(set) var isHalfOpen: Bool = false
  /// The time at which the timer fires; nil if it does not run.
  private(set) var deadline: SimTime?
  /// The latest period in which the connection was stalled. A current one has no end.
  private(set) var lastStall: Range<SimTime> = SimTime.zero..<SimTime.zero
  /// The latest time at which a stall ended on a path that was not cut.
  private(set) var lastResumption: SimTime = .zero

  init(_ settings: Settings, timers: KernelTimers) {
    (self.settings, self.timers) = (settings, timers)
  }

  /// Whether a message can leave at once.
  var isFlowing: Bool { phase == .open && !isCut }
  /// Whether the connection waits for a retransmission.
  var isStalled: Bool { phase != .open && phase != .closed }

  /// Begins a cut. If the application sends heartbeats, the next of them stalls even an idle
  /// connection, and the timeout counts from now.
  mutating func beginCut(at now: SimTime, nextHeartbeat: SimTime? = nil) {
    precondition(!isCut, "a connection was cut twice")
    isCut = true
    guard phase == .open, let nextHeartbeat else { return }
    (deadline, givesUpAt) = (nextHeartbeat, now + settings.timeout)
  }

  /// Ends the cut. A stalled connection does not notice that before its next retransmission.
  mutating func endCut() {
    precondition(isCut, "a connection healed without a cut")
    isCut = false
    if !isStalled { reset() }
  }

  /// Takes a message that cannot leave now. Returns false if the connection is full or closed.
  mutating func hold(_ message: Message, bytes: Int, roundTrip: SimDuration, at now: SimTime)
    -> Bool
  {
    if phase == .open {
      stall(roundTrip: roundTrip, at: now)
    } else if phase == .closed, let timeout = settings.dialTimeout {
      dial(for: timeout, at: now)
    }
    guard isStalled, held.count < settings.capacity else { return false }
    held.append(message)
    heldBytes += bytes
    if heldBytes > Self.socketBuffer, let timeout = settings.writeTimeout {
      givesUpAt = min(givesUpAt, now + timeout)
      deadline = deadline.map { min($0, now + timeout) }
    }
    return true
  }

  /// Retransmits, or gives up. Returns nil if the connection keeps its messages.
  mutating func fireTimer(roundTrip: SimDuration, at now: SimTime) -> Release? {
    precondition(deadline == now, "a connection's timer fired at the wrong time")
    if phase == .open {
      stall(roundTrip: roundTrip, at: now)
    } else if phase == .dialing, !isCut {
      (phase, deadline) = (.connecting, now + roundTrip)
      givesUpAt = now + roundTrip + settings.timeout
      backoff = KernelTimers.retransmissionTimeout(roundTrip: roundTrip)
    } else if now >= givesUpAt || isHalfOpen && !isCut {
      return .lose(close(at: now))
    } else if isCut {
      startTimer(backoff, at: now)
      backoff = min(backoff * 2, KernelTimers.longestTimeout)
    } else {
      let isNew = phase == .connecting
      return .deliver(endStall(at: now), isNew: isNew)
    }
    return nil
  }

  /// Records that the process at the other end has died. A flowing connection learns that at once.
  mutating func loseRemoteEnd() { isHalfOpen = !isFlowing }

  /// Ends the connection, and returns the messages that are lost with it. A new connection takes
  /// its place as soon as the path is not cut.
  mutating func close(at now: SimTime) -> [Message] {
    let lost = endStall(at: now)
    if isCut { phase = .closed }
    return lost
  }

  /// The first retransmission is a tail loss probe, which does not double the timeout (RFC 8985).
  private mutating func stall(roundTrip: SimDuration, at now: SimTime) {
    (phase, lastStall) = (.retransmitting, now..<SimTime.distantFuture)
    givesUpAt = min(givesUpAt, now + settings.timeout)
    backoff = KernelTimers.retransmissionTimeout(roundTrip: roundTrip)
    startTimer(backoff, at: now)
  }

  private mutating func dial(for timeout: SimDuration, at now: SimTime) {
    (phase, lastStall) = (.dialing, now..<SimTime.distantFuture)
    (givesUpAt, backoff) = (now + timeout, KernelTimers.synTimeout * 2)
    startTimer(KernelTimers.synTimeout, at: now)
  }

  private mutating func startTimer(_ wait: SimDuration, at now: SimTime) {
    deadline = max(now, min(timers.expiry(after: wait, at: now), givesUpAt))
  }

  private mutating func endStall(at now: SimTime) -> [Message] {
    if isStalled { lastStall = lastStall.lowerBound..<now }
    if isStalled, !isCut { lastResumption = now }
    let messages = held
    (held, heldBytes) = ([], 0)
    reset()
    return messages
  }

  private mutating func reset() {
    precondition(held.isEmpty, "a connection forgot its messages")
    (phase, deadline, givesUpAt, isHalfOpen) = (.open, nil, .distantFuture, false)
  }
}
