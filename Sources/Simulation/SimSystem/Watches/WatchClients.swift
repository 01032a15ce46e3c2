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
      /// A slow application reads its next response.
      case read
      /// The flow-control window of a client has room again.
      case windowOpened
      /// The response that TCP has held reaches the client's host.
      case heldResponseArrived
      /// A member's loops run (etcd watchable_store.go, syncWatchersLoop and syncVictimsLoop).
      case syncWatchers, syncVictims
      /// The member sends a progress notification to a client.
      case progress
      /// A member checks whether it has a leader.
      case leaderCheck
      /// A client retries its list.
      case relist
      /// A client learns that its member has ended the stream, or has refused it.
      case closed, refused
    }

    var kind: Kind
    /// The client, member or response slot that the event concerns, depending on `kind`.
    var index: Int32
    /// The number of the client's attempt, or the member's incarnation, when it was scheduled.
    var generation: UInt32

    var digestCode: UInt8 { 28 }
  }

  static let operations: [LoadPlan.Operation] = [.watch]

  var clients: [WatchClient] = []
  var servers: IndexedTable<MemberIndex, WatchServerState>
  /// The responses in flight, with the time at which each left its member.
  var responses: Slab<(client: Int, attempt: UInt32, response: WatchResponse, sent: SimTime)> =
    Slab()
  /// The client and attempt of each list in flight. Never iterated.
  private var lists: [OperationID: (client: Int, attempt: UInt32)] = [:]
  /// The watcher that uses each etcd client. Never iterated.
  private var watchers: [ClientIndex: Int] = [:]

  init(_ context: inout ClientContext) {
    servers = IndexedTable(repeating: WatchServerState(), count: context.engine.members.count)
  }

  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool
  {
    var draws = Draws(seed: context.engine.seed, .think, context.loads[load].salt, 2)
    for number in 0..<count {
      let client = clients.count
      clients.append(WatchClient(number, of: load, &context))
      watchers[clients[client].client] = client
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
    case .read: readResponses(of: index, &context)
    case _ where clients[index].attempt.number != event.generation: break
    case .connect: connect(index, &context)
    case .relist: relist(index, &context)
    case .closed: reopen(index, after: .zero, &context)
    case .refused: reopen(index, after: WatchClient.refusalPause, &context)
    case .requestArrived, .windowOpened, .heldResponseArrived, .progress:
      handleAtMember(event, &context)
    }
  }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .kubernetesFault, .siteDestroyed, .rolloutDue, .requestDue,
      .clusterRequestsQueued, .operatorActs, .faultChanged, .runEnded:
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
    case .memberCrashed(let member, _): dropStreams(at: member)
    case .connectionChanged(let etcdClient):
      guard let client = watchers[etcdClient] else { return }
      let hasEnded =
        clients[client].attempt.clientStream.map { !context.clients.isOpen($0) } ?? false
      guard hasEnded || clients[client].attempt.isWaitingForConnection else { return }
      endAttempt(of: client, &context)
      connect(client, &context)
    case .regionChanged(let region, let isLost):
      for client in clients.indices where context.loads[clients[client].load].isLost(with: region) {
        guard isLost else {
          schedule(.connect, for: client, after: .zero, &context)
          continue
        }
        context.recordDueRequest(of: clients[client].load, isSent: false)
        endAttempt(of: client, &context)
        discardUnread(of: client, at: context.now)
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
    let (client, attempt) = lists.take(id)
    guard outcome != .abandoned, clients[client].attempt.number == attempt else { return }
    guard outcome == .succeeded else {
      return schedule(.relist, for: client, after: .milliseconds(800), &context)
    }
    if let since = clients[client].relistingSince {
      context.emit(.watch(client, .relisted(took: context.now - since)))
    }
    restartWatch(client, after: operation.revision, &context)
    connect(client, &context)
  }

  /// Returns an event of `kind` for the current attempt of `client`.
  func event(_ kind: Event.Kind, of client: Int) -> Event {
    Event(kind: kind, index: Int32(client), generation: clients[client].attempt.number)
  }

  private func schedule(
    _ kind: Event.Kind, for client: Int, after delay: SimDuration, _ context: inout ClientContext
  ) {
    context.schedule(event(kind, of: client), for: clients[client].load, at: context.now + delay)
  }

  /// Replaces a stream that its member has ended.
  private mutating func reopen(
    _ client: Int, after pause: SimDuration, _ context: inout ClientContext
  ) {
    let subchannel = clients[client].subchannel
    if clients[client].hasReceived || context.engine.disruptions.hasOccurred {
      context.avoidIfUnusable(subchannel.member, for: subchannel.client)
    } else {
      // The first watch stands for one from before the run, so the first election does not move it.
      context.clients[subchannel.client].endpoints.repeatTurn()
    }
    endAttempt(of: client, &context)
    schedule(.connect, for: client, after: pause, &context)
  }

  /// Opens a stream that resumes at `nextRevision`, or waits for a connection.
  private mutating func connect(_ client: Int, _ context: inout ClientContext) {
    guard !context.areClientsDownWithRegion(clients[client].load) else { return }
    context.recordDueRequest(of: clients[client].load, isSent: true)
    guard let stream = context.openStream(of: clients[client].client) else {
      clients[client].attempt.isWaitingForConnection = true
      return
    }
    (clients[client].member, clients[client].attempt.clientStream) = (stream.member, stream)
    guard
      let arrival = transmit(
        Engine.etcdRequestBytes, .out, of: client, ifHeld: .requestArrived, &context)
    else { return context.startAcknowledgmentTimeout(of: stream.subchannel) }
    let delivery = clients[client].requestHop.delivery(of: arrival)
    context.schedule(event(.requestArrived, of: client), for: stream.member, at: delivery)
  }

  /// Sends `bytes` on the connection of `client`, and returns when they arrive. Returns nil if TCP
  /// has to hold them, in which case an event of `kind` reports their arrival.
  func transmit(
    _ bytes: Int, _ direction: ConnectionDirection, of client: Int, ifHeld kind: Event.Kind,
    _ context: inout ClientContext
  ) -> SimTime? {
    let socket = context.clients[clients[client].subchannel].connection
    if clients[client].attempt.held.isEmpty,
      let arrival = context.engine.send(bytes: bytes, over: socket, direction)
    {
      return arrival
    }
    context.engine.hold(
      bytes: bytes, in: socket, direction, for: context.engine.clientActor(clients[client].load),
      arrival: event(kind, of: client))
    if context.hasBrokenConnection(clients[client].subchannel) {
      context.startPingTimeout(of: clients[client].subchannel)
    }
    return nil
  }

  /// Discards the stream of `client` on both sides.
  private mutating func endAttempt(of client: Int, _ context: inout ClientContext) {
    closeStream(of: client, &context.engine)
    if let stream = clients[client].attempt.clientStream { context.clients.close(stream) }
    clients[client].attempt = WatchClient.Attempt(number: clients[client].attempt.number + 1)
  }

  private mutating func receiveResponse(_ slot: UInt32, _ context: inout ClientContext) {
    guard let (client, attempt, response, sent) = responses.remove(slot) else {
      preconditionFailure("a watch response arrived twice")
    }
    guard clients[client].attempt.number == attempt, let member = clients[client].member,
      !context.areClientsDownWithRegion(clients[client].load)
    else { return }
    context.engine.addToDigest(UInt64(bitPattern: response.revision.rawValue))
    context.engine.addToDigest(UInt64(response.events.count))
    clients[client].recordResponse(&context)
    if response.isCreated {
      if clients[client].nextRevision == Revision(0) {
        restartWatch(client, after: response.revision, &context)
      } else if clients[client].relistingSince == nil {
        clients[client].isResuming = true
      }
      clients[client].relistingSince = nil
      return pass(.connected(member), to: client, &context)
    }
    if response.isCanceled {
      guard response.compactRevision > Revision(0) else { return }
      pass(.compacted(response.compactRevision), to: client, &context)
      endAttempt(of: client, &context)
      let noticed = max(context.now, clients[client].busyUntil)
      (clients[client].isResuming, clients[client].relistingSince) = (false, noticed)
      return schedule(.relist, for: client, after: noticed - context.now, &context)
    }
    if clients[client].isResuming { context.emit(.watch(client, .resumed)) }
    clients[client].isResuming = false
    if response.isProgressNotice {
      clients[client].nextRevision = max(clients[client].nextRevision, response.revision.next)
      return pass(.progress(response.revision), to: client, &context)
    }
    clients[client].attempt.fragments += response.events
    if response.isFragment { return }
    let events = clients[client].attempt.fragments
    clients[client].attempt.fragments = []
    if let last = events.last { clients[client].nextRevision = last.revision.next }
    // The wait in the client's buffer counts with that in the member's queue, and not as travel.
    let buffered = max(.zero, clients[client].busyUntil - context.now)
    pass(.received(events, from: member, sent: sent + buffered), to: client, &context)
    let work = context.loads[clients[client].load].plan.shape.processing * Int64(events.count)
    clients[client].busyUntil = max(clients[client].busyUntil, context.now) + work
  }

  /// Passes what has arrived to the application of `client`, as soon as that is free.
  private mutating func pass(
    _ observation: WatchObservation, to client: Int, _ context: inout ClientContext
  ) {
    let wait = clients[client].busyUntil - context.now
    if wait > .zero {
      clients[client].unread.append(observation, deadline: context.now + wait)
      schedule(.read, for: client, after: wait, &context)
    } else {
      readResponses(of: client, &context)
      context.emit(.watch(client, observation))
    }
  }

  private mutating func readResponses(of client: Int, _ context: inout ClientContext) {
    while let observation = clients[client].unread.popFirst(at: context.now, unless: { _ in true })
    {
      context.emit(.watch(client, observation))
    }
  }

  private mutating func discardUnread(of client: Int, at now: SimTime) {
    (clients[client].unread, clients[client].busyUntil) = (DeadlineQueue(), now)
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
    endAttempt(of: client, &context)
    discardUnread(of: client, at: context.now)
    (clients[client].isResuming, clients[client].relistingSince) = (false, context.now)
    schedule(.relist, for: client, after: .zero, &context)
  }

  private mutating func relist(_ client: Int, _ context: inout ClientContext) {
    let (load, key) = (clients[client].load, clients[client].key)
    let value = context.loads[load].nextValue()
    let id = context.begin(.linearizableRange, of: load, key: key, value: value, owner: self.id)
    lists[id] = (client, clients[client].attempt.number)
    context.operations[id].client = clients[client].client
    context.send(id)
  }

  /// Returns the write `id`, which has just been committed, even if its client has given up.
  private func committedWrite(_ id: OperationID, _ context: inout ClientContext) -> Operation? {
    let now = context.now
    let givenUp = context.uncertainWrites?.recordCommit(of: id, at: now)
    return context.operations.contains(id) ? context.operations[id] : givenUp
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
        if case .client(let id) = RequestOwner(request), let write = committedWrite(id, &context),
          context.engine.cluster(of: write.member) == cluster
        {
          origin.writer = (write.load, write.member)
          origin.intended = context.updates[id]?.since ?? write.intended
          origin.times = write.times
          // The write had to wait until its member knew a leader.
          if origin.times.proposed == .zero { origin.times.proposed = origin.commit.proposed }
        }
        context.emit(.revisionCommitted(member, origin))
      }
      context.emit(.revisionApplied(member, entry.revision))
    }
  }
}
