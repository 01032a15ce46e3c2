import FedsimFederation
import FedsimSimClients
import FedsimSimKernel

/// The pooled connection from an agent or a server to one server, as a state machine without I/O.
///
/// All lookups share it. If the server falls silent, they hang until a retransmission gets through
/// or a keepalive ping times out. After that, they wait together for one attempt to connect.
struct ServerConnection<Message: Sendable>: Sendable {
  /// What packets to the server meet at present.
  enum Peer: Sendable {
    case answering
    /// The host acknowledges packets, but the process is paused.
    case frozen
    /// The host or a firewall rejects packets.
    case refusing
    case silent
  }

  enum Input: Sendable {
    case send(Message)
    /// The network has dropped a message that was transmitted.
    case lost(Message)
    /// The caller has reached the server for a purpose of its own, which opens the connection.
    case used
    case peerChanged
    case serverCrashed
    case wake
  }

  enum Effect: Sendable {
    case transmit(Message)
    /// The message was not sent, because the attempt to connect has failed.
    case reject(Message, RequestFailure)
    /// The connection has ended, so every request that has no response yet fails.
    case closed
    case wake(at: SimTime)
  }

  private enum State: Equatable, Sendable {
    case closed
    /// `isAnswered` says whether a response to the latest SYN is on its way.
    case dialing(since: SimTime, isAnswered: Bool)
    case open
    /// The server's process has ended, and the caller has not noticed yet.
    case orphaned
  }

  private var state: State
  /// The messages that wait for the attempt to connect, or behind a lost one.
  private var waiting: [Message] = []
  /// The time of the next step of the attempt to connect, or of the next retransmission.
  private var retryAt: SimTime = .distantFuture
  private var retryDelay: SimDuration = .zero
  private var closesAt: SimTime = .distantFuture
  /// The time of some keepalive ping that is not in the future.
  private var pingedAt: SimTime
  /// The time of the last use; nil if other traffic keeps the connection from becoming idle.
  private var usedAt: SimTime?

  init(isOpen: Bool, canIdle: Bool, pingPhase: SimDuration) {
    (state, pingedAt, usedAt) = (isOpen ? .open : .closed, .zero - pingPhase, canIdle ? .zero : nil)
  }

  var isOpen: Bool { state == .open }

  /// Forgets everything, because the caller's process has ended.
  mutating func reset() {
    (state, waiting, retryAt, closesAt) = (.closed, [], .distantFuture, .distantFuture)
  }

  /// Handles `input`, and returns what the caller's host has to do.
  mutating func step(_ input: Input, peer: Peer, roundTrip: SimDuration, at now: SimTime)
    -> [Effect]
  {
    let timers = (retryAt, closesAt)
    var effects: [Effect] = []
    switch input {
    case .send(let message): effects = send(message, peer, roundTrip, at: now)
    case .lost(let message):
      if waiting.isEmpty {
        // Linux adds at least 200 ms to the round trip (TCP_RTO_MIN).
        retryDelay = .milliseconds(200) + roundTrip
        retryAt = now + retryDelay
      }
      waiting.append(message)
    case .used:
      if state == .closed { (state, pingedAt) = (.open, now) }
      usedAt = usedAt.map { _ in now }
    case .peerChanged: break
    case .serverCrashed:
      guard state == .open else { break }
      (state, waiting, retryAt) = (.orphaned, [], .distantFuture)
      if peer == .refusing { closesAt = min(closesAt, now + roundTrip / 2) }
    case .wake: effects = fireTimers(peer, roundTrip, at: now)
    }
    updateKeepalive(peer, at: now)
    if retryAt != timers.0, retryAt != .distantFuture { effects.append(.wake(at: retryAt)) }
    if closesAt != timers.1, closesAt != .distantFuture { effects.append(.wake(at: closesAt)) }
    return effects
  }

  private mutating func send(
    _ message: Message, _ peer: Peer, _ roundTrip: SimDuration, at now: SimTime
  ) -> [Effect] {
    if state == .open, let usedAt, now - usedAt > LookupRouting.idleTimeout { reset() }
    usedAt = usedAt.map { _ in now }
    switch state {
    case .open where waiting.isEmpty: return [.transmit(message)]
    case .open, .dialing: waiting.append(message)
    case .orphaned: if peer != .silent { closesAt = min(closesAt, now + roundTrip) }
    case .closed:
      waiting = [message]
      retryDelay = .seconds(1)
      sendSYN(since: now, peer, roundTrip, at: now)
    }
    return []
  }

  /// Sends a SYN. An unanswered one is repeated 1, 3 and 7 s after the first.
  private mutating func sendSYN(
    since start: SimTime, _ peer: Peer, _ roundTrip: SimDuration, at now: SimTime
  ) {
    state = .dialing(since: start, isAnswered: peer != .silent)
    let wait = peer == .silent ? retryDelay : max(roundTrip, .microseconds(1))
    retryAt = min(now + wait, start + LookupRouting.dialTimeout)
    if peer == .silent { retryDelay = retryDelay * 2 }
  }

  private mutating func fireTimers(_ peer: Peer, _ roundTrip: SimDuration, at now: SimTime)
    -> [Effect]
  {
    if now >= closesAt {
      reset()
      return [.closed]
    }
    guard now >= retryAt else { return [] }
    if case .dialing(let start, let isAnswered) = state {
      let isOverdue = now >= start + LookupRouting.dialTimeout
      if isOverdue || isAnswered && peer == .refusing {
        defer { reset() }
        return waiting.map { .reject($0, isOverdue ? .dialTimeout : .refused) }
      }
      guard isAnswered, peer != .silent else {
        sendSYN(since: start, peer, roundTrip, at: now)
        return []
      }
      (state, pingedAt) = (.open, now)
    } else if peer == .silent {
      retryDelay = retryDelay * 2
      retryAt = now + retryDelay
      return []
    }
    defer { (waiting, retryAt) = ([], .distantFuture) }
    return waiting.map { .transmit($0) }
  }

  /// Starts or cancels the timeout of the first ping that will get no answer.
  private mutating func updateKeepalive(_ peer: Peer, at now: SimTime) {
    guard state == .open || state == .orphaned else { return }
    if state == .open, peer == .answering, waiting.isEmpty {
      closesAt = .distantFuture
    } else if closesAt == .distantFuture {
      let interval = LookupRouting.pingInterval
      let pings = (now - pingedAt).nanoseconds / interval.nanoseconds + 1
      closesAt = pingedAt + interval * pings + LookupRouting.pingTimeout
    }
  }
}
