import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Clients that watch a range of keys, reconnect after failures and relist after compactions.
struct WatchClients: ClientKind {
  struct Event: EventPayload {
    /// What happens. The raw values are added to the run's digest.
    enum Kind: UInt8, BitwiseCopyable, Sendable {
      /// A client connects, its request reaches the member, or a response reaches the client.
      case connect = 1
      case requestArrived, responseArrived
      /// A client finds its connection dead.
      case connectionLost
      /// The flow-control window of a client has room again.
      case windowOpened
      /// The response that TCP has held reaches the client's host.
      case stalledResponseArrived
      /// A member's loops run (etcd watchable_store.go, syncWatchersLoop and syncVictimsLoop).
      case syncWatchers, syncVictims
      /// The member sends a progress notification to a client.
      case progress
      /// A member checks whether it has a leader.
      case leaderCheck
      /// A client retries its list.
      case relist
      /// A client learns that its stalled connection has been closed or reset.
      case closed
    }

    var kind: Kind
    /// The client, member or response slot that the event concerns, depending on `kind`.
    var index: Int32
    /// The number of the client's connection, or the member's incarnation, when it was scheduled.
    var generation: UInt32

    var digestCode: UInt8 { 28 }
  }

  static let operations: [LoadPlan.Operation] = [.watch]

  var clients: [WatchClient] = []
  var servers: IndexedTable<MemberIndex, WatchServerState>
  /// The responses in flight, with the time at which each left its member.
  var responses: Slab<(client: Int, connection: UInt32, response: WatchResponse, sent: SimTime)> =
    Slab()
  /// The client and connection of each list in flight. Never iterated.
  private var lists: [OperationID: (client: Int, connection: UInt32)] = [:]

  init(_ context: inout ClientContext) {
    servers = IndexedTable(repeating: WatchServerState(), count: context.engine.members.count)
  }

  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool
  {
    var draws = Draws(seed: context.engine.seed, .think, context.loads[load].salt, 2)
    for number in 0..<count {
      let client = clients.count
      clients.append(WatchClient(number, of: load, &context))
      context.emit(.watch(client, .created(load, clients[client].range)))
      schedule(.connect, for: client, after: draws.duration(below: .milliseconds(100)), &context)
    }
    return true
  }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    let index = Int(event.index)
    context.engine.addToDigest(UInt64(event.kind.rawValue) << 32 | UInt64(index))
    switch event.kind {
    case .responseArrived: receiveResponse(UInt32(index), &context)
    case .syncWatchers, .syncVictims, .leaderCheck: runMemberLoop(event, &context)
    case _ where clients[index].connection.number != event.generation: break
    case .connect: connect(index, &context)
    case .connectionLost: reconnect(index, &context)
    case .relist: relist(index, &context)
    case .closed: scheduleConnectionLoss(of: index, at: context.now, &context)
    case .requestArrived, .windowOpened, .stalledResponseArrived, .progress:
      handleAtMember(event, &context)
    }
  }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .kubernetesFault, .siteDestroyed, .rolloutDue, .requestDue,
      .clusterRequestsQueued, .operatorActs, .runEnded:
      break
    case .clusterRebuilt(let cluster, let founders):
      context.emit(.storeRestored(founders[0]))
      for client in clients.indices where context.loads[clients[client].load].cluster == cluster {
        relistAfterRestore(client, &context)
      }
    case .memberStepped(let member): emitChanges(appliedBy: member, &context)
    case .memberResponded(let member):
      if context.engine.output.hasWatchNews
        || context.engine.members[member].watches.slowCount > 0 && !servers[member].clients.isEmpty
      {
        sendPendingResponses(from: member, &context)
      }
    case .memberCrashed(let member, let hostSurvives):
      dropStreams(at: member, hostSurvives: hostSurvives, &context)
    case .faultChanged: for client in clients.indices { updatePingTimeout(of: client, &context) }
    case .regionChanged(let region, let isLost):
      for client in clients.indices where context.loads[clients[client].load].isLost(with: region) {
        guard isLost else {
          schedule(.connect, for: client, after: .zero, &context)
          continue
        }
        discardConnection(client, &context.engine)
        (clients[client].nextRevision, clients[client].relistingSince) = (Revision(0), nil)
        context.emit(.watch(client, .stopped))
      }
    }
  }

  /// Resumes the watch after a list, or retries a failed list (client-go reflector's backoff).
  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext
  ) {
    let (client, connection) = lists.take(id)
    guard outcome != .abandoned, clients[client].connection.number == connection else { return }
    guard outcome == .succeeded else {
      return schedule(.relist, for: client, after: .milliseconds(800), &context)
    }
    if let since = clients[client].relistingSince {
      context.emit(.watch(client, .relisted(took: context.now - since)))
    }
    restartWatch(client, after: operation.revision, &context)
    connect(client, &context)
  }

  /// Returns an event of `kind` for the current connection of `client`.
  func event(_ kind: Event.Kind, of client: Int) -> Event {
    Event(kind: kind, index: Int32(client), generation: clients[client].connection.number)
  }

  private func schedule(
    _ kind: Event.Kind, for client: Int, after delay: SimDuration, _ context: inout ClientContext
  ) {
    context.schedule(event(kind, of: client), for: clients[client].load, at: context.now + delay)
  }

  private mutating func connect(_ client: Int, _ context: inout ClientContext) {
    guard !context.areClientsDownWithRegion(clients[client].load) else { return }
    let member = clients[client].endpoints.next(at: context.now)
    clients[client].member = member
    guard
      let arrival = transmit(
        Engine.requestBytes, .out, of: client, ifHeld: .requestArrived, &context)
    else {
      return scheduleConnectionLoss(of: client, at: context.now + WatchClient.dialTimeout, &context)
    }
    let delivery = clients[client].requestHop.delivery(of: arrival)
    context.schedule(event(.requestArrived, of: client), for: member, at: delivery)
  }

  /// Sends `bytes` on the connection of `client`, and returns when they arrive. Returns nil if TCP
  /// has to hold them, in which case an event of `kind` reports their arrival.
  func transmit(
    _ bytes: Int, _ direction: ConnectionDirection, of client: Int, ifHeld kind: Event.Kind,
    _ context: inout ClientContext
  ) -> SimTime? {
    guard let member = clients[client].member else { preconditionFailure("a watch has no member") }
    let socket = clients[client].sockets[context.engine.position(of: member)]
    if let arrival = context.engine.send(bytes: bytes, over: socket, direction) { return arrival }
    context.engine.hold(
      bytes: bytes, in: socket, direction, for: context.engine.clientActor(clients[client].load),
      arrival: event(kind, of: client), loss: event(.closed, of: client))
    return nil
  }

  /// Makes `client` find its connection dead at `time`, unless it does so earlier.
  mutating func scheduleConnectionLoss(
    of client: Int, at time: SimTime, _ context: inout ClientContext
  ) {
    if let planned = clients[client].connection.closesAt, planned <= time { return }
    clients[client].connection.closesAt = time
    schedule(.connectionLost, for: client, after: time - context.now, &context)
  }

  /// Closes a dead connection and schedules the next, which resumes at `nextRevision`.
  private mutating func reconnect(_ client: Int, _ context: inout ClientContext) {
    guard let due = clients[client].connection.closesAt, due <= context.now else { return }
    let keepsMember = 1...WatchClient.maxRefusals ~= clients[client].refusals
    if !keepsMember, let member = clients[client].member {
      clients[client].endpoints.failed(member, at: context.now)
      clients[client].refusals = 0
    }
    discardConnection(client, &context.engine)
    clients[client].failures += 1
    // When every endpoint has failed, the client backs off (clientv3/watch.go, openWatchClient).
    let hasTriedAll = clients[client].failures > clients[client].endpoints.members.count
    let pause = keepsMember ? WatchClient.refusalPause : hasTriedAll ? .milliseconds(100) : .zero
    schedule(.connect, for: client, after: pause, &context)
  }

  /// Discards the connection of `client` on both sides.
  private mutating func discardConnection(_ client: Int, _ engine: inout Engine) {
    closeStream(of: client, &engine)
    if let member = clients[client].member {
      engine.close(clients[client].sockets[engine.position(of: member)])
    }
    let next = clients[client].connection.number + 1
    clients[client].connection = WatchClient.Connection(number: next)
  }

  /// Starts or cancels the timeout of the client's pings after a fault has begun or ended.
  mutating func updatePingTimeout(of client: Int, _ context: inout ClientContext) {
    let connection = clients[client].connection
    guard let member = clients[client].member, connection.stream != nil else { return }
    let socket = clients[client].sockets[context.engine.position(of: member)]
    if !context.engine.runtimes[member].isPaused, context.engine.isFlowing(socket) {
      if connection.closesAt == connection.pingTimeoutAt {
        clients[client].connection.closesAt = nil
      }
      clients[client].connection.pingTimeoutAt = nil
    } else if connection.pingTimeoutAt == nil {
      let timeout = clients[client].pingTimeout(ofSilenceSince: context.now)
      clients[client].connection.pingTimeoutAt = timeout
      scheduleConnectionLoss(of: client, at: timeout, &context)
    }
  }

  private mutating func receiveResponse(_ slot: UInt32, _ context: inout ClientContext) {
    guard let (client, connection, response, sent) = responses.remove(slot) else {
      preconditionFailure("a watch response arrived twice")
    }
    guard clients[client].connection.number == connection, let member = clients[client].member,
      !context.areClientsDownWithRegion(clients[client].load)
    else { return }
    context.engine.addToDigest(UInt64(bitPattern: response.revision.rawValue))
    context.engine.addToDigest(UInt64(response.events.count))
    clients[client].endpoints.answered(member)
    clients[client].failures = 0
    clients[client].recordResponse(at: context.now)
    if response.isCreated {
      if clients[client].nextRevision == Revision(0) {
        restartWatch(client, after: response.revision, &context)
      } else if clients[client].relistingSince == nil {
        clients[client].isResuming = true
      }
      clients[client].relistingSince = nil
      return context.emit(.watch(client, .connected))
    }
    if response.isCanceled {
      guard response.compactRevision > Revision(0) else { return }
      context.emit(.watch(client, .compacted(response.compactRevision)))
      discardConnection(client, &context.engine)
      (clients[client].isResuming, clients[client].relistingSince) = (false, context.now)
      return relist(client, &context)
    }
    if clients[client].isResuming { context.emit(.watch(client, .resumed)) }
    clients[client].isResuming = false
    if response.isProgressNotice {
      clients[client].nextRevision = max(clients[client].nextRevision, response.revision.next)
      return context.emit(.watch(client, .progress(response.revision)))
    }
    clients[client].connection.fragments += response.events
    if response.isFragment { return }
    let events = clients[client].connection.fragments
    clients[client].connection.fragments = []
    if let last = events.last { clients[client].nextRevision = last.revision.next }
    context.emit(.watch(client, .received(events, from: member, sent: sent)))
  }

  /// Makes `client` start afresh with the changes after `revision`.
  private mutating func restartWatch(
    _ client: Int, after revision: Revision, _ context: inout ClientContext
  ) {
    clients[client].nextRevision = revision.next
    context.emit(.watch(client, .started(from: revision.next)))
  }

  /// Makes `client` list again, because the restored cluster may reuse revisions that it has seen.
  /// A real operator forces that with `--mark-compacted`, or by restarting the watchers.
  private mutating func relistAfterRestore(_ client: Int, _ context: inout ClientContext) {
    guard !context.areClientsDownWithRegion(clients[client].load) else { return }
    context.emit(.watch(client, .invalidated))
    discardConnection(client, &context.engine)
    (clients[client].isResuming, clients[client].relistingSince) = (false, context.now)
    schedule(.relist, for: client, after: .zero, &context)
  }

  private mutating func relist(_ client: Int, _ context: inout ClientContext) {
    let (load, key) = (clients[client].load, clients[client].key)
    let value = context.loads[load].nextValue()
    let id = context.begin(.linearizableRange, of: load, key: key, value: value, owner: self.id)
    lists[id] = (client, clients[client].connection.number)
    context.send(id)
  }

  /// Emits the changes in the output of `member`, against which the watchers' events are checked.
  private func emitChanges(appliedBy member: MemberIndex, _ context: inout ClientContext) {
    let cluster = context.engine.cluster(of: member)
    for entry in context.engine.output.applied {
      if case .compacted? = entry.result?.effect { context.emit(.storeCompacted(member)) }
      guard entry.changed else { continue }
      if context.engine.isFirstToApply(entry.index) {
        let commit = context.engine.groups[cluster].traces.commits.trace(of: entry.index)
        var origin = ChangeLog.Origin(revision: entry.revision, commit: commit ?? CommitTrace())
        let request = MemberRequestID(entry.data.word(at: 0, count: 8))
        if case .client(let id) = RequestOwner(request),
          let server = context.operations.member(serving: id),
          context.engine.cluster(of: server) == cluster
        {
          origin.writer = (context.operations[id].load, server)
          origin.intended = context.updates[id]?.since ?? context.operations[id].intended
          origin.times = context.operations[id].times
          // The write had to wait until its member knew a leader.
          if origin.times.proposed == .zero { origin.times.proposed = origin.commit.proposed }
        }
        context.emit(.revisionCommitted(member, origin))
      }
      context.emit(.revisionApplied(member, entry.revision))
    }
  }
}
