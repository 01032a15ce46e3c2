import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

// A trial's network loses, repeats and reorders messages, whereas an agent expects its streams to
// keep their order, as TCP does. This layer stands between them. Calls get no such help, and so
// show that each strategy survives one that is lost or late.
extension FederationUnderTest {
  /// The first and the longest wait before a message of a stream is repeated.
  static let resendTimeouts: ClosedRange<SimDuration> = .milliseconds(200) ... .seconds(1)

  /// The first number of the timers of `senders` and of `receivers`, which follow the agent's.
  private static let senderTimers: Int = 12 << 16
  private static let receiverTimers: Int = 13 << 16

  private var timeouts: ClosedRange<SimDuration> {
    options.mutant == .lateResends ? .seconds(2) ... .seconds(2) : Self.resendTimeouts
  }

  /// Sends a message of the agent, and prepares to repeat it.
  mutating func send(_ message: FederationMessage, to peer: ClusterID, _ io: inout NodeIO<Payload>)
  {
    let (i, stream) = (Int(peer.index), message.stream)
    switch message {
    case .events(_, let frame), .bookmark(_, let frame):
      // A frame that covers no revisions is a heartbeat, and is not repeated.
      guard frame.after < frame.through else { break }
      if senders[i]?.stream != stream { senders[i] = FrameSender(of: stream, timeouts: timeouts) }
      senders[i]?.record(frame, at: io.now)
    case .open(_, let request):
      receivers[i] = FrameReceiver(of: stream, timeouts: timeouts)
      if case .watch(let revision) = request.start { receivers[i]?.acknowledged = revision }
      receivers[i]?.record(request: message, at: io.now)
    // A poll is repeated for as long as it waits, which makes its pings needless.
    case .ping where receivers[i]?.request != nil: return
    case .nextPage, .ping: receivers[i]?.record(request: message, at: io.now)
    case .acknowledge(_, let revision): receivers[i]?.acknowledged = revision
    case .opened, .page, .gone, .pong, .closed: break
    }
    transmit(message, to: peer, isRepeated: false, &io)
    startStreamTimers(of: peer, &io)
  }

  private mutating func transmit(
    _ message: FederationMessage, to peer: ClusterID, isRepeated: Bool, _ io: inout NodeIO<Payload>
  ) {
    let i = Int(peer.index)
    var payload = AgentPayload(message: .stream(message))
    if case .acknowledge = message, receivers[i]?.hasGap == true {
      payload.reportsGap = true
      io.recordCoverage(.frameMissing)
    }
    if case .pong(let stream) = message, let sender = senders[i], sender.stream == stream {
      payload.follows = sender.sentThrough
    }
    checkOutgoing(payload.message, to: peer, isRepeated: isRepeated, &io)
    io.send(payload, to: NodeID(i))
  }

  /// Passes `message`, which is the content of `payload`, to the agent once it is in order.
  mutating func receive(
    _ message: FederationMessage, _ payload: AgentPayload, from peer: ClusterID,
    _ io: inout NodeIO<Payload>
  ) {
    let (i, stream) = (Int(peer.index), message.stream)
    defer { startStreamTimers(of: peer, &io) }
    if case .acknowledge(_, let revision) = message, senders[i]?.stream == stream,
      agent.watch(of: peer) == stream
    {
      let frames = senders[i]?.acknowledge(
        through: revision, hasGap: payload.reportsGap, at: io.now)
      for frame in frames ?? [] {
        transmit(.init(frame, of: stream), to: peer, isRepeated: true, &io)
      }
    }
    guard !message.isForServer, agent.stream(from: peer)?.id == stream else {
      return stepAgent(.message(payload.message, from: peer), &io)
    }
    if let frame = message.frame, received(from: peer, on: stream) == nil {
      // A frame shows that the watch has been granted, although that message is missing.
      deliver(.opened(stream, at: frame.after), from: peer, &io)
    }
    if let received = received(from: peer, on: stream),
      message.frame?.after ?? payload.follows > received
    {
      guard let frame = message.frame, let revision = receivers[i]?.acknowledged else { return }
      receivers[i]?.keep(early: frame)
      return transmit(.acknowledge(stream, through: revision), to: peer, isRepeated: false, &io)
    }
    let limit = setup.watches.batchLimit
    let joined = message.frame.flatMap { receivers[i]?.joiningKeptFrames(to: $0, limit: limit) }
    deliver(joined.map { FederationMessage($0, of: stream) } ?? message, from: peer, &io)
    while let received = received(from: peer, on: stream),
      let frame = receivers[i]?.takeFrame(following: received)
    {
      deliver(FederationMessage(frame, of: stream), from: peer, &io)
    }
  }

  /// Returns the last revision that has arrived in order; nil unless `stream` is a running watch.
  private func received(from peer: ClusterID, on stream: StreamID) -> Revision? {
    agent.stream(from: peer).flatMap { $0.id == stream ? $0.received : nil }
  }

  private mutating func deliver(
    _ message: FederationMessage, from peer: ClusterID, _ io: inout NodeIO<Payload>
  ) {
    stepAgent(.message(.stream(message), from: peer), &io)
    if received(from: peer, on: message.stream) != nil { receivers[Int(peer.index)]?.request = nil }
  }

  /// Repeats the message that is overdue. Returns false if `key` is not a timer of this layer.
  mutating func fireStreamTimer(_ key: TimerKey, _ io: inout NodeIO<Payload>) -> Bool {
    let i = key.number & 0xFFFF
    switch key.number - i {
    case Self.senderTimers:
      if senders[i]?.stream != agent.watch(of: ClusterID(i)) { senders[i] = nil }
      guard let stream = senders[i]?.stream, let frame = senders[i]?.fireTimer(at: io.now) else {
        return true
      }
      transmit(FederationMessage(frame, of: stream), to: ClusterID(i), isRepeated: true, &io)
    case Self.receiverTimers:
      if !agent.isLeader || receivers[i]?.stream != agent.stream(from: ClusterID(i))?.id {
        receivers[i] = nil
      }
      guard let request = receivers[i]?.fireTimer(at: io.now) else { return true }
      transmit(request, to: ClusterID(i), isRepeated: true, &io)
    default: return false
    }
    startStreamTimers(of: ClusterID(i), &io)
    return true
  }

  private func startStreamTimers(of peer: ClusterID, _ io: inout NodeIO<Payload>) {
    let i = Int(peer.index)
    let timers = [
      (Self.senderTimers, senders[i]?.deadline),
      (Self.receiverTimers, receivers[i]?.request?.deadline),
    ]
    for (first, deadline) in timers {
      if let deadline {
        io.setTimer(TimerKey(first + i), after: max(.zero, deadline - io.now))
      } else {
        io.cancelTimer(TimerKey(first + i))
      }
    }
  }
}
