import FedsimSimKernel

/// A TCP connection, and each that replaces it. It decides when each of its messages arrives, and
/// when it ends.
///
/// A message that neither waits nor loses a packet is sent at once, and costs no timer. The
/// connection holds any other, and reports it exactly once: with its arrival, or as lost. The
/// caller calls `advance` after each other input, and at `deadline`.
public struct Connection: Sendable {
  enum Role: Sendable {
    /// A client's connection carries both directions. `onReset` tells it that TCP has ended it.
    case client(onReset: OwnerEvent, actor: ActorID)
    /// A connection between clusters is like that of a client. But it outlives a member, and a
    /// request dials it when it is closed.
    case remote(onReset: OwnerEvent, actor: ActorID)
    /// A stream between members is dialed by its reader, and carries no data back.
    case stream(writer: MemberIndex)
    /// A connection of the pipeline carries one message at a time.
    case pipeline(writer: MemberIndex)
  }

  enum Output: Sendable {
    case arrives(HeldMessage, at: SimTime)
    case lost(HeldMessage)
    /// A packet has got through after a cut had stalled its direction.
    case resumed(heldMessages: Bool)
    /// One end has found that the connection is dead, or has closed it.
    case writerFailed, readerFailed
    case dialEnded(Handshake.Outcome)
    /// The message on a pipeline's connection has been answered.
    case answered
  }

  /// The time after which Linux stops repeating a SYN (tcp_syn_retries).
  private static let longestDial: SimDuration = .seconds(131)

  let role: Role
  public let paths: RoundTripPath
  /// The member at the end of `paths.out`, or a member of the cluster there.
  let member: MemberIndex
  /// Whether lost messages are sent again. On a link in `datagram` mode, only a watch does that.
  let isReliable: Bool
  /// One for each direction that carries data.
  private var senders: ContiguousArray<TCPSender<HeldMessage>>

  /// Whether the writer takes new messages.
  private(set) var isOpen: Bool = true
  /// Whether the writer's host, and the reader's, still have a socket for it.
  private var hasWriter: Bool = true
  private(set) var hasReader: Bool = true
  private(set) var isCut: Bool = false
  private var awaitsAnswer: Bool = false
  private var handshake: Handshake?
  private var silence: SilenceTimer?
  private var pings: PingTimer?
  /// The time of the heartbeat with which an idle stream will meet the current cut.
  private var nextHeartbeat: SimTime?
  /// The latest period in which the connection was stalled. A current one ends in the distant
  /// future.
  public private(set) var lastStall: Range<SimTime> = SimTime.zero..<SimTime.zero
  /// The latest time at which a direction began to flow after a stall; zero for never.
  public private(set) var lastResumption: SimTime = .zero
  /// Why a message has last had to wait, and until when; nil if none has.
  public private(set) var lastWait: (cause: Congestion.DelayCause, until: SimTime)?

  init(
    _ role: Role, over paths: RoundTripPath, to member: MemberIndex, isReliable: Bool,
    writeTimeout: SimDuration? = nil, userTimeout: SimDuration? = nil, silence: SilenceTimer? = nil,
    pings: PingTimer? = nil,
    _ network: Network
  ) {
    (self.role, self.paths, self.member) = (role, paths, member)
    (self.isReliable, self.silence, self.pings) = (isReliable, silence, pings)
    let directions =
      switch role {
      case .client, .remote: [paths, (out: paths.back, back: paths.out)]
      case .stream, .pipeline: [paths]
      }
    senders = ContiguousArray(
      directions.map {
        let host = Draws(seed: network.seed, .tickPhase, network.source(of: $0.out).key, 4)
        let timers = KernelTimers(uptime: host.phase(below: .seconds(3_600)))
        return TCPSender(
          TCPFlow(over: $0, timers: timers, network), writeTimeout: writeTimeout,
          userTimeout: $0 == paths ? userTimeout : nil)
      })
  }

  // MARK: State

  /// The member that writes to it; nil for the connection of a client.
  var writer: MemberIndex? {
    switch role {
    case .client, .remote: nil
    case .stream(let writer), .pipeline(let writer): writer
    }
  }

  var isOfClient: Bool { if case .client = role { true } else { false } }
  var isRemote: Bool { if case .remote = role { true } else { false } }

  /// Whether the client waits for an answer to its SYN.
  public var isDialing: Bool { handshake?.isAnswered == false }

  /// The time of the next retransmission in a stalled direction; nil if there is none.
  public var nextRetransmission: SimTime? {
    senders.filter(\.flow.isStalled).compactMap(\.flow.deadline).min()
  }

  /// The latest time at which the client gets a part of a response that is still incomplete.
  public var lastPartialResponse: SimTime {
    senders[ConnectionDirection.back.rawValue].partialArrival.time
  }

  /// Whether it is open, and no cut keeps its messages from leaving.
  public var isFlowing: Bool { isOpen && !isCut && !isStalled }

  /// Whether a cut has left it waiting for a retransmission.
  public var isStalled: Bool { lastStall.upperBound == .distantFuture }

  /// Whether it still waits although packets could pass again.
  public var isBackingOff: Bool { isStalled && !isCut }

  /// Whether the member has lost its end without the writer's knowledge.
  public var isHalfOpen: Bool { !hasReader && hasWriter }

  /// The number of messages that wait for room in the writer's socket.
  var waitingCount: Int { senders[0].waitingCount }

  /// Returns how much of the latest stall lies between `start` and `end`.
  public func timeStalled(from start: SimTime, to end: SimTime) -> SimDuration {
    max(.zero, min(lastStall.upperBound, end) - max(lastStall.lowerBound, start))
  }

  func path(_ direction: ConnectionDirection) -> PathID {
    direction == .out ? paths.out : paths.back
  }

  var deadline: SimTime? {
    var next = min(handshake?.deadline ?? .distantFuture, silence?.deadline ?? .distantFuture)
    next = min(next, nextHeartbeat ?? next, pings?.deadline ?? next)
    for i in senders.indices where !senders[i].isCalm || senders[i].isClosed || awaitsAnswer {
      next = min(next, senders[i].deadline ?? next)
    }
    return next == .distantFuture ? nil : next
  }

  // MARK: Inputs

  /// Sends `bytes` if their arrival is known now, and returns that with their path.
  @inline(__always) mutating func sendAtOnce(
    bytes: Int, _ direction: ConnectionDirection, _ network: inout Network, at now: SimTime
  ) -> (arrival: SimTime, path: PathID)? {
    guard isOpen, isReliable, !isStalled else { return nil }
    let (payload, path) = (bytes - Packets.header, direction == .out ? paths.out : paths.back)
    return senders[direction.rawValue].sendAtOnce(bytes: payload, &network, at: now).map {
      ($0, path)
    }
  }

  mutating func recordSkipped(_ count: Int, on path: PathID, at now: SimTime) {
    for index in senders.indices where senders[index].flow.paths.out == path {
      senders[index].recordSkipped(count, at: now)
    }
  }

  func canHold(_ direction: ConnectionDirection) -> Bool {
    isReliable && (isOpen || isRemote && direction == .out)
  }

  mutating func hold(_ message: HeldMessage, at now: SimTime) {
    precondition(canHold(message.direction), "a connection cannot hold a message")
    // Go dials for each request, and gives the first connection that it gets to all of them.
    if !isOpen, handshake?.isAnswered != true {
      handshake = Handshake(timeout: Self.longestDial, at: now)
    }
    if case .pipeline = role { awaitsAnswer = true }
    senders[message.direction.rawValue].enqueue(
      message, bytes: message.bytes - Packets.header, expiresAt: message.expiresAt, at: now)
  }

  /// Records that a cut begins or ends. A stalled connection notices its end only when it
  /// retransmits, and an idle stream notices its start only with its next `heartbeat`.
  mutating func setCut(_ isCut: Bool, heartbeat: SimTime?, _ network: Network, at now: SimTime) {
    for i in senders.indices where network.dropsEverything(senders[i].flow.paths.back) {
      senders[i].loseAcknowledgments(at: now)
    }
    (self.isCut, nextHeartbeat) = (isCut, isCut ? heartbeat : nil)
    // A client's own state says whether it uses a connection, and whether that is half-open.
    if !isCut, !isStalled, isOfClient { (isOpen, hasWriter, hasReader) = (true, true, true) }
  }

  /// Begins to dial a connection that will replace this one.
  mutating func dial(timeout: SimDuration?, at now: SimTime) {
    handshake = handshake ?? Handshake(timeout: timeout, at: now)
  }

  /// Ends the connection and any dial, and loses what it holds. That of a client is replaced at
  /// once, unless a cut prevents that.
  mutating func close(_ network: Network, _ outputs: inout [Output]) {
    guard isRemote || isCut else { return reopen(network, &outputs) }
    endWriter(network, &outputs)
    handshake = nil
  }

  /// Replaces the connection by a new one at once, and loses what it holds.
  mutating func reopen(_ network: Network, _ outputs: inout [Output]) {
    // The requests that wait for a dial have not been written yet.
    if !isRemote { endWriter(network, &outputs) }
    (isOpen, hasWriter, hasReader, handshake) = (true, true, true, nil)
  }

  /// Removes the writer's socket with all that it holds. The reader is not told.
  mutating func endWriter(_ network: Network, _ outputs: inout [Output]) {
    for i in senders.indices { outputs += senders[i].renew(network).map(Output.lost) }
    (isOpen, hasWriter, awaitsAnswer) = (false, false, false)
  }

  /// Removes the reader's socket, and ends its dial. The writer's next packet that gets through is
  /// answered with a reset.
  mutating func endReader() { (hasReader, handshake) = (false, nil) }

  // MARK: Advancing

  /// Does whatever is due `now`.
  mutating func advance(_ network: inout Network, at now: SimTime, _ outputs: inout [Output]) {
    if handshake?.deadline == now, let outcome = handshake?.advance(over: paths, &network, at: now)
    {
      handshake = nil
      if outcome == .connected { reopen(network, &outputs) }
      outputs.append(.dialEnded(outcome))
    }
    if nextHeartbeat == now {
      nextHeartbeat = nil
      if isOpen { hold(HeldMessage(content: .linkHeartbeat, bytes: Engine.frameBytes), at: now) }
    }
    for i in senders.indices where hasWriter { advanceSender(i, &network, at: now, &outputs) }
    if isRemote {
      advanceRemoteClient(at: now, &outputs)
    } else {
      advanceReader(network, at: now, &outputs)
    }
    recordState(in: &network, at: now)
  }

  private mutating func advanceSender(
    _ i: Int, _ network: inout Network, at now: SimTime, _ outputs: inout [Output]
  ) {
    let (wasStalled, heldMessages) = (senders[i].flow.isStalled, senders[i].oldestQueued != nil)
    var (hasArrival, hasEnded) = (false, false)
    for output in senders[i].advance(&network, at: now) {
      switch output {
      case .arrives(let message, let time) where hasReader:
        outputs.append(.arrives(message, at: time))
        hasArrival = true
      case .arrives(let message, _):
        outputs.append(.lost(message))
        hasEnded = hasEnded || !isCut
      case .lost(let message): outputs.append(.lost(message))
      case .writeTimedOut: failWriter(&outputs)
      case .gaveUp: hasEnded = true
      }
    }
    let hasResumed = wasStalled && !senders[i].flow.isStalled
    if hasResumed { lastResumption = now }
    if hasEnded || hasResumed && !hasReader {
      failWriter(&outputs)
      endWriter(network, &outputs)
    } else if hasResumed {
      outputs.append(.resumed(heldMessages: heldMessages))
    }
    // Data also carries the acknowledgments of the other direction.
    guard hasResumed || hasArrival, !isCut, senders.count == 2, senders[1 - i].flow.isStalled else {
      return
    }
    senders[1 - i].expectAcknowledgment(
      at: now + network.medianDelay(of: senders[i].flow.paths.out))
    if !senders[1 - i].flow.isStalled { lastResumption = now }
  }

  private mutating func failWriter(_ outputs: inout [Output]) {
    if isOpen { outputs.append(.writerFailed) }
    isOpen = false
  }

  /// Lets the client cancel the requests that have waited too long for a dial, or find that its
  /// ping has got no answer.
  private mutating func advanceRemoteClient(at now: SimTime, _ outputs: inout [Output]) {
    if !hasWriter { outputs += senders[0].removeExpired(at: now).map(Output.lost) }
    let isSilent = isCut || senders.contains { $0.flow.isStalled || $0.flow.timeoutCount > 0 }
    pings?.recordFrame(at: senders[1].flow.lastProgress)
    if pings?.deadline == now, isSilent { failWriter(&outputs) }
    pings?.setSilent(isOpen && isSilent, at: now)
  }

  /// Lets the reader answer a pipeline's message, or find that its stream has ended.
  private mutating func advanceReader(
    _ network: Network, at now: SimTime, _ outputs: inout [Output]
  ) {
    if awaitsAnswer, senders[0].flow.isAcknowledged {
      awaitsAnswer = false
      outputs.append(.answered)
    }
    var hasEnded = senders[0].isClosed && senders[0].flow.isAcknowledged
    if hasEnded { endWriter(network, &outputs) }
    let isSilent =
      isCut || !hasWriter || senders[0].flow.isStalled || senders[0].flow.timeoutCount > 0
    silence?.setSilent(hasReader && isSilent, at: now)
    if silence?.deadline == now {
      let answer: SilenceTimer.Answer = isCut ? .nothing : hasWriter ? .acknowledgment : .reset
      hasEnded = silence?.fire(answer: answer, at: now) == true || hasEnded
    }
    guard hasEnded, hasReader else { return }
    hasReader = false
    silence?.setSilent(false, at: now)
    outputs.append(.readerFailed)
  }

  /// Records the stall, and tells the network's observers of the waits.
  private mutating func recordState(in network: inout Network, at now: SimTime) {
    let stalls = isOpen && senders.contains { $0.flow.isStalled }
    if stalls != isStalled {
      lastStall = stalls ? now..<SimTime.distantFuture : lastStall.lowerBound..<now
      if !stalls { network.recordStall(on: paths, since: lastStall.lowerBound, at: now) }
    }
    for i in senders.indices {
      let (paths, since) = (senders[i].flow.paths, senders[i].oldestQueued)
      network.setBlocked(!isFlowing || now - (since ?? now) > Engine.queueLimit, paths.out)
      guard let since, let end = senders[i].deadline, !isBackingOff || !senders[i].flow.isStalled,
        var cause = network.causeOfWait(
          on: paths, windowPackets: senders[i].flow.window.packets, at: now)
      else { continue }
      // A backlog that loss has built drains through the window that the loss has left.
      if cause == .slowStart, let lastWait, lastWait.cause == .loss, now <= lastWait.until {
        cause = .loss
      }
      network.recordWait(on: paths.out, since: since, until: end, by: cause, at: now)
      lastWait = (cause, end)
    }
  }
}
