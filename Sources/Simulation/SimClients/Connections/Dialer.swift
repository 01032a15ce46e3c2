import FedsimSimKernel

/// Connects a gRPC client to one member, and backs off after each failure (grpc-go, clientconn.go
/// and backoff/backoff.go). Neither clientv3 nor the API server changes gRPC's defaults.
///
/// The caller calls `fireTimer` at `timer`, and says how the member's host would answer then.
struct Dialer: Sendable {
  enum State: Sendable {
    /// The client does not use the member, or is down.
    case idle
    case backingOff, connecting
    /// The member has answered, and the handshakes of TCP and HTTP/2 are under way.
    case handshaking
    /// The connection takes new requests and streams.
    case ready
  }

  enum Answer: Sendable {
    /// Packets do not pass.
    case silence
    /// No process listens.
    case refusal
    /// The kernel accepts the connection, but the process is paused or has not joined its cluster.
    case pending
    case acceptance
  }

  static let firstBackoff: SimDuration = .seconds(1)
  private static let longestBackoff: SimDuration = .seconds(120)
  /// The least time that one attempt gets (minConnectTimeout).
  private static let connectTimeout: SimDuration = .seconds(20)
  /// Linux repeats a SYN after each of the first five seconds, and then doubles the wait
  /// (tcp_syn_linear_timeouts, since 6.5).
  private static let linearSYNs: Int = 5
  /// The precision with which a pending connection finds that the member serves.
  private static let pollPeriod: SimDuration = .milliseconds(50)

  /// Whether the waits grow. A client with a health check is assumed to try every second.
  private let backsOff: Bool
  private var jitter: Draws
  private(set) var state: State
  private(set) var timer: SimTime?
  /// The backoff of the previous attempt without its jitter; nil if no attempt has failed.
  private var nominalBackoff: SimDuration?
  /// The wait that follows the current attempt if that fails.
  private var backoff: SimDuration = .zero
  private var attemptEnds: SimTime = .zero
  private var lostSYNs: Int = 0
  /// The latest period in which the dialer would not have noticed the member's return.
  private(set) var lastWait: Range<SimTime> = SimTime.zero..<SimTime.zero

  init(isReady: Bool, backsOff: Bool, jitter: Draws) {
    (state, self.backsOff, self.jitter) = (isReady ? .ready : .idle, backsOff, jitter)
  }

  /// Begins to connect at once, unless it is doing so or backing off.
  mutating func start(at now: SimTime) {
    guard state == .ready || state == .idle else { return }
    (nominalBackoff, lastWait) = (nil, now..<now)
    backOff(until: now)
  }

  mutating func stop() { (state, timer) = (.idle, nil) }

  mutating func fireTimer(answer: Answer, roundTrip: SimDuration, at now: SimTime) {
    precondition(timer == now, "a dialer's timer fired at the wrong time")
    if state == .backingOff { beginAttempt(at: now) }
    switch answer {
    case .acceptance where state == .handshaking: (state, timer) = (.ready, nil)
    case _ where now >= attemptEnds: backOff(until: now + backoff)
    case .acceptance: (state, timer) = (.handshaking, now + roundTrip * 2)
    case .refusal: backOff(until: now + roundTrip + backoff)
    case .pending: keepConnecting(until: now + Self.pollPeriod)
    case .silence:
      lostSYNs += 1
      let doublings = backsOff ? max(0, lostSYNs - Self.linearSYNs) : 0
      keepConnecting(until: now + .seconds(1 << doublings))
    }
    if let timer, state == .backingOff || answer == .silence { lastWait = now..<timer }
  }

  /// Each backoff is 1.6 times the previous one. All but the first have 20% of jitter.
  private mutating func beginAttempt(at now: SimTime) {
    if backsOff, let previous = nominalBackoff {
      let nominal = min(previous * 8 / 5, Self.longestBackoff)
      (nominalBackoff, backoff) = (
        nominal, nominal * 4 / 5 + jitter.duration(below: nominal * 2 / 5)
      )
    } else {
      (nominalBackoff, backoff) = (Self.firstBackoff, Self.firstBackoff)
    }
    (state, lostSYNs) = (.connecting, 0)
    attemptEnds = backsOff ? now + max(Self.connectTimeout, backoff) : .distantFuture
  }

  private mutating func keepConnecting(until time: SimTime) {
    (state, timer) = (.connecting, min(time, attemptEnds))
  }

  private mutating func backOff(until time: SimTime) { (state, timer) = (.backingOff, time) }
}
