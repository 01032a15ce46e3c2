import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The watch streams of one member, and the loops that serve them.
struct WatchServerState: Sendable {
  /// The clients that have a stream at the member, in the order in which they connected.
  var clients: [Int] = []
  /// Whether the next round of each loop is scheduled.
  var isSyncingWatchers: Bool = false
  var isSyncingVictims: Bool = false
  var isCheckingLeader: Bool = false
  /// The number of checks in a row at which the member knew no leader.
  var leaderlessChecks: Int = 0
}

// The members' side of watches.
extension WatchClients {
  /// Handles an event of one client's current attempt that happens at its member.
  mutating func handleAtMember(_ event: Event, _ context: inout ClientContext) {
    let client = Int(event.index)
    guard let member = clients[client].member else { preconditionFailure("a watch has no member") }
    switch (event.kind, clients[client].attempt.stream) {
    case (.heldResponseArrived, _): receiveHeldResponse(client, from: member, &context)
    case (.windowOpened, nil), (.progress, nil): break
    case _ where context.engine.deferIfPaused(member, event): break
    case (.progress, let stream?):
      context.engine.withMember(member) { $0.reportWatchProgress(on: stream) }
      sendPendingResponses(to: client, from: member, &context)
      scheduleProgress(of: client, at: member, &context)
    case (.windowOpened, _):
      clients[client].attempt.isWaitingForWindow = false
      sendPendingResponses(to: client, from: member, &context)
      scheduleSyncLoops(at: member, &context.engine)
    default: openStream(of: client, at: member, &context)
    }
  }

  private mutating func openStream(
    of client: Int, at member: MemberIndex, _ context: inout ClientContext
  ) {
    guard context.acceptsMessage(on: clients[client].subchannel) else { return }
    guard !context.engine.members[member].node.isLearner else {
      return closeFromServer(client, .refused, &context)
    }
    let shape = context.loads[clients[client].load].plan.shape
    if shape.requiresLeader, context.engine.members[member].knownLeader == .none {
      context.emit(.watchRefused(clients[client].load))
      return closeFromServer(client, .refused, &context)
    }
    var request = WatchRequest(clients[client].range, from: clients[client].nextRevision)
    request.wantsPrevious = shape.wantsPrevious
    request.wantsProgress = shape.progressEvery != nil
    request.allowsFragments = true
    clients[client].attempt.stream = context.engine.withMember(member) {
      let stream = $0.openWatchStream()
      $0.watch(request, on: stream)
      return stream
    }
    servers[member].clients.append(client)
    scheduleProgress(of: client, at: member, isFirst: !clients[client].hasReceived, &context)
    scheduleLeaderCheck(at: member, &context.engine)
    sendPendingResponses(to: client, from: member, &context)
    scheduleSyncLoops(at: member, &context.engine)
  }

  mutating func closeStream(of client: Int, _ engine: inout Engine) {
    guard let member = clients[client].member, let stream = clients[client].attempt.stream.take()
    else { return }
    engine.withMember(member) { $0.closeWatchStream(stream) }
    servers[member].clients.removeAll { $0 == client }
  }

  /// Ends a stream from the member's side, and tells its client with an event of `kind`.
  private mutating func closeFromServer(
    _ client: Int, _ kind: Event.Kind, _ context: inout ClientContext
  ) {
    closeStream(of: client, &context.engine)
    guard let arrival = transmit(Engine.frameBytes, .back, of: client, ifHeld: kind, &context)
    else { return }
    context.schedule(event(kind, of: client), for: clients[client].load, at: arrival)
  }

  /// Drops the streams of `member`, which has crashed. Only their connections tell the clients.
  mutating func dropStreams(at member: MemberIndex) {
    for client in servers[member].clients {
      (clients[client].attempt.stream, clients[client].attempt.held) = (nil, FIFOQueue())
    }
    servers[member] = WatchServerState()
  }

  // MARK: Sending

  mutating func sendPendingResponses(from member: MemberIndex, _ context: inout ClientContext) {
    for client in servers[member].clients {
      sendPendingResponses(to: client, from: member, &context)
    }
    scheduleSyncLoops(at: member, &context.engine)
  }

  /// Sends the responses in the stream of `client` until its flow-control window is full.
  private mutating func sendPendingResponses(
    to client: Int, from member: MemberIndex, _ context: inout ClientContext
  ) {
    while let stream = clients[client].attempt.stream,
      context.engine.members[member].watches.pendingCount(in: stream) > 0
    {
      clients[client].attempt.acknowledge(at: context.now)
      if clients[client].attempt.unacknowledgedBytes >= WatchClient.window {
        // If the connection holds the whole window, the next arrival resumes the stream.
        guard !clients[client].attempt.isWaitingForWindow,
          let opens = clients[client].attempt.unacknowledged.first?.until
        else { return }
        clients[client].attempt.isWaitingForWindow = true
        return context.schedule(event(.windowOpened, of: client), for: member, at: opens)
      }
      let next = context.engine.withMember(member) { $0.takeWatchResponses(from: stream, limit: 1) }
      for response in next {
        send(response, to: client, from: member, &context)
        if response.isCanceled { closeStream(of: client, &context.engine) }
      }
    }
  }

  /// Sends one response. While the connection holds an earlier one, it holds this one too, so that
  /// they keep their order.
  private mutating func send(
    _ response: WatchResponse, to client: Int, from member: MemberIndex,
    _ context: inout ClientContext
  ) {
    let (bytes, now) = (size(of: response, from: member, context), context.now)
    clients[client].attempt.unacknowledgedBytes += bytes
    guard let arrival = transmit(bytes, .back, of: client, ifHeld: .heldResponseArrived, &context)
    else { return clients[client].attempt.held.append((response, bytes, now)) }
    deliver(response, bytes: bytes, to: client, from: member, times: (now, arrival), &context)
  }

  private func size(of response: WatchResponse, from member: MemberIndex, _ context: ClientContext)
    -> Int
  {
    response.sizeInBytes(context.engine.members[member].store.options) + Engine.frameBytes
  }

  /// Schedules the client's reading of a response, given when it is sent and reaches its host.
  private mutating func deliver(
    _ response: WatchResponse, bytes: Int, to client: Int, from member: MemberIndex,
    times: (sent: SimTime, arrival: SimTime), _ context: inout ClientContext
  ) {
    let (load, now) = (clients[client].load, context.now)
    let path = context.clients[clients[client].subchannel].path
    let machine = context.engine.groups[context.engine.cluster(of: member)].plan.machine
    let work =
      machine.watchEvent * Int64(response.events.count) + machine.watchMegabyte * Int64(bytes)
      / 1_000_000
    let start = max(now, context.engine.members[member].changesDoneAt)
    let sent = context.queueValueCopy(0, after: work, at: member, from: start)
    let read = clients[client].responseHop.delivery(of: times.arrival + (sent - now))
    let acknowledged = read + context.engine.network.medianDelay(of: path.out)
    clients[client].attempt.unacknowledged.append((bytes, acknowledged))
    let slot = responses.insert((client, clients[client].attempt.number, response, times.sent))
    let event = Event(kind: .responseArrived, index: Int32(slot), generation: 0)
    context.schedule(event, for: load, at: read)
  }

  /// Passes on the oldest response that the connection has held.
  private mutating func receiveHeldResponse(
    _ client: Int, from member: MemberIndex, _ context: inout ClientContext
  ) {
    guard let (response, bytes, sent) = clients[client].attempt.held.popFirst() else { return }
    deliver(response, bytes: bytes, to: client, from: member, times: (sent, context.now), &context)
    let connection = context.clients[clients[client].subchannel].connection
    let wait = context.engine.connections[connection].timeStalled(from: sent, to: context.now)
    if wait > .zero { context.emitRetransmissionWait(wait, of: clients[client].load) }
    guard !clients[client].attempt.isWaitingForWindow else { return }
    handleAtMember(event(.windowOpened, of: client), &context)
  }

  /// Schedules the next progress notification, if the load asks for them. The interval has up to
  /// 10% of jitter (etcd v3rpc/watch.go, GetProgressReportInterval). The first notification of a
  /// client's first watch comes at a random phase.
  private func scheduleProgress(
    of client: Int, at member: MemberIndex, isFirst: Bool = false, _ context: inout ClientContext
  ) {
    let load = clients[client].load
    guard let interval = context.loads[load].plan.shape.progressEvery else { return }
    let jitter = Int64(mixed(context.loads[load].salt &+ UInt64(client)) % 1_000)
    let period = interval + interval / 10_000 * jitter
    let time = context.now + (isFirst ? clients[client].progressPhase(below: period) : period)
    context.engine.schedule(event(.progress, of: client), at: time, .timer, actor: ActorID(member))
  }

  // MARK: The loops of a member

  mutating func runMemberLoop(_ event: Event, _ context: inout ClientContext) {
    let member = MemberIndex(Int(event.index))
    guard context.engine.isUp(member, incarnation: event.generation),
      !context.engine.deferIfPaused(member, event)
    else { return }
    switch event.kind {
    case .syncWatchers:
      servers[member].isSyncingWatchers = false
      let before = context.engine.members[member].watches.unsyncedCount
      let left = context.engine.withMember(member) { $0.catchUpWatches() }
      sendPendingResponses(from: member, &context)
      // After a round that made progress, etcd waits as long as the round took (assumed: 1 ms).
      guard left > 0, left < before, !servers[member].isSyncingWatchers else { return }
      servers[member].isSyncingWatchers = true
      schedule(loop: .syncWatchers, at: member, context.now + .milliseconds(1), &context.engine)
    case .syncVictims:
      servers[member].isSyncingVictims = false
      context.engine.withMember(member) { $0.retryWatchVictims() }
      sendPendingResponses(from: member, &context)
    default: checkLeader(at: member, &context)
    }
  }

  private func schedule(
    loop kind: Event.Kind, at member: MemberIndex, _ time: SimTime, _ engine: inout Engine
  ) {
    let event = Event(
      kind: kind, index: Int32(member.number), generation: engine.members[member].incarnation)
    engine.schedule(event, at: time, .timer, actor: ActorID(member))
  }

  /// Schedules the loops that catch up unsynced watchers and retry those whose stream was full.
  private mutating func scheduleSyncLoops(at member: MemberIndex, _ engine: inout Engine) {
    let (options, now) = (engine.members[member].watches.options, engine.now)
    if engine.members[member].watches.unsyncedCount > 0, !servers[member].isSyncingWatchers {
      servers[member].isSyncingWatchers = true
      let time = engine.runtimes[member].nextRound(
        after: now, ofLoopWithPeriod: options.catchUpEvery)
      schedule(loop: .syncWatchers, at: member, time, &engine)
    }
    if engine.members[member].watches.hasVictims, !servers[member].isSyncingVictims {
      servers[member].isSyncingVictims = true
      schedule(
        loop: .syncVictims, at: member, now + SimDuration(nanoseconds: options.retryEvery), &engine)
    }
  }

  private mutating func scheduleLeaderCheck(at member: MemberIndex, _ engine: inout Engine) {
    guard !servers[member].isCheckingLeader else { return }
    servers[member].isCheckingLeader = true
    let timeout = engine.groups[engine.cluster(of: member)].plan.electionTimeout
    schedule(loop: .leaderCheck, at: member, engine.now + timeout, &engine)
  }

  /// Ends the watches that require a leader when `member` has known none for three election
  /// timeouts (etcd v3rpc/interceptor.go, monitorLeader).
  private mutating func checkLeader(at member: MemberIndex, _ context: inout ClientContext) {
    servers[member].isCheckingLeader = false
    let hasLeader = context.engine.members[member].knownLeader != .none
    servers[member].leaderlessChecks = hasLeader ? 0 : servers[member].leaderlessChecks + 1
    for client in servers[member].clients
    where servers[member].leaderlessChecks >= 3
      && context.loads[clients[client].load].plan.shape.requiresLeader
    {
      context.emit(.watchRefused(clients[client].load))
      closeFromServer(client, .closed, &context)
    }
    if !servers[member].clients.isEmpty { scheduleLeaderCheck(at: member, &context.engine) }
  }
}
