import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Clients that each hold a lease, attach keys to it and keep it alive (etcd clientv3/lease.go).
struct LeaseClients: ClientKind {
  enum Event: EventPayload {
    /// The keepalive loop of the holder with this index runs.
    case holderLoop(Int)
    /// A stage of a renewal has ended, or the time for forwarding it has.
    case renewal(KeepAliveServers.RenewalID, step: UInt32)
    case forwardingTimeout(KeepAliveServers.RenewalID)
    /// The lessor of a member checks for expired leases.
    case expiryCheck(MemberIndex, incarnation: UInt32)

    var digestCode: UInt8 {
      switch self {
      case .holderLoop: 23
      case .renewal: 24
      case .expiryCheck: 25
      case .forwardingTimeout: 36
      }
    }
  }

  /// A request of one holder.
  private struct Request: Sendable {
    enum Kind: Sendable {
      case grant
      case attach(keyNumber: Int)
      case keepAlive
    }

    var kind: Kind
    var holder: Int
    var generation: UInt32
    var lease: KeyLeaseID
    /// The response to a keepalive: the TTL in seconds, or 0 if the lease no longer exists.
    var ttl: Int64 = 0
    /// For a keepalive, the number of its stream and whether it opens that stream.
    var stream: (number: UInt32, isNew: Bool)?
  }

  static let operations: [LoadPlan.Operation] = [.lease]
  /// The period of a client's loop, and its pause after a stream has failed (retryConnWait).
  private static let loopPeriod: SimDuration = .milliseconds(500)
  /// The time that a client allows for its first keepalive (clientv3, firstKeepAliveTimeout).
  private static let firstKeepAliveTimeout: SimDuration = .seconds(5)
  /// The number of holders of one load from which on they share clients, to save memory.
  private static let maxClients: Int = 100

  private var holders: [LeaseHolder] = []
  /// The number of leases that each load has asked for.
  private var grantCounts: IndexedTable<LoadIndex, UInt64>
  /// The requests in flight. Never iterated.
  private var requests: [OperationID: Request] = [:]
  private var lessors: Lessors
  private var servers: KeepAliveServers
  /// The holders that use each client. Never iterated.
  private var holdersByClient: [ClientIndex: [Int]] = [:]

  init(_ context: inout ClientContext) {
    grantCounts = IndexedTable(repeating: 0, count: context.loads.count)
    servers = KeepAliveServers(memberCount: context.engine.members.count)
    lessors = Lessors(memberCount: context.engine.members.count)
  }

  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool
  {
    var draws = Draws(seed: context.engine.seed, .think, context.loads[load].salt, 1)
    // The holders of a load have one health check in common.
    let clientCount = context.loads[load].plan.hasHealthCheck ? 1 : min(count, Self.maxClients)
    let clients = (0..<clientCount).map { context.makeClient($0, of: load) }
    for number in 0..<count {
      let client = clients[number % clientCount]
      holdersByClient[client, default: []].append(holders.count)
      let offset = draws.duration(below: context.loads[load].plan.shape.ttl / 3)
      context.schedule(Event.holderLoop(holders.count), for: load, at: context.now + offset)
      holders.append(
        LeaseHolder(load: load, client: client, number: number, nextRound: context.now + offset))
    }
    for metric in [Metric.leasesGranted, .leasesLost] { context.count(metric, of: load, by: 0) }
    return true
  }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    switch event {
    case .holderLoop(let holder): runKeepAliveRound(of: holder, &context)
    case .renewal(let id, let step): servers.advance(id, step: step, &context)
    case .forwardingTimeout(let id): servers.timeOut(id, &context)
    case .expiryCheck(let member, let incarnation):
      lessors.revokeExpiredLeases(at: member, incarnation: incarnation, &context)
    }
    respondToKeepAlives(&context)
  }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .kubernetesFault, .siteDestroyed, .clusterRebuilt, .rolloutDue, .requestDue,
      .clusterRequestsQueued, .operatorActs, .runEnded:
      break
    case .memberStepped(let member):
      if context.engine.output.leasesChanged { lessors.handleLeaseChanges(at: member, &context) }
      servers.handleStep(of: member, &context)
    case .memberCrashed(let member, _):
      lessors.handleCrash(of: member)
      servers.handleCrash(of: member, &context.engine)
    case .connectionChanged(let client):
      for holder in holdersByClient[client] ?? [] {
        if let stream = holders[holder].stream, !context.clients.isOpen(stream) {
          failStream(of: holder, &context)
        }
      }
    case .memberResponded, .faultChanged, .regionChanged: break
    }
    respondToKeepAlives(&context)
  }

  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool {
    guard let request = requests[id] else { return false }
    let holder = holders[request.holder]
    switch (stage, request.kind) {
    case (.admitted(let member), _): serve(id, at: member, &context)
    case (.started, .keepAlive):
      if holder.generation == request.generation { sendKeepAlive(id, of: request.holder, &context) }
    case (.givingUp, .keepAlive):
      // A stream has no deadline, so the holder waits for as long as the response would help.
      return holder.generation == request.generation
        && holder.lastAnswered < context.operations[id].intended
    default: return false
    }
    return true
  }

  private mutating func serve(
    _ id: OperationID, at member: MemberIndex, _ context: inout ClientContext
  ) {
    // The member chooses the ID, so a repeated grant creates another lease.
    if case .grant? = requests[id]?.kind, context.operations[id].attempts > 1 {
      let lease = makeLeaseID(for: context.operations[id].load, context)
      requests[id]?.lease = lease
    }
    guard let request = requests[id] else { preconditionFailure("a holder's request has ended") }
    if let command = command(for: request, context.operations[id], context) {
      context.propose(command, for: id, at: member)
    } else if let stream = request.stream {
      servers.receive(
        .init(operation: id, lease: request.lease),
        on: .init(holder: request.holder, number: stream.number),
        isNew: stream.isNew, at: member, &context)
    }
  }

  private mutating func makeLeaseID(for load: LoadIndex, _ context: ClientContext) -> KeyLeaseID {
    grantCounts[load] += 1
    return KeyLeaseID(Int64(mixed(context.loads[load].salt ^ mixed(grantCounts[load])) >> 1 | 1))
  }

  /// Returns what a member proposes for `request`; nil for a keepalive.
  private func command(for request: Request, _ operation: Operation, _ context: ClientContext)
    -> Command?
  {
    switch request.kind {
    case .grant:
      let ttl = context.loads[operation.load].plan.shape.ttl.nanoseconds / 1_000_000_000
      return .leaseGrant(request.lease, ttl: ttl)
    case .attach: return .put(PutRequest(operation.key, operation.value, lease: request.lease))
    case .keepAlive: return nil
    }
  }

  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext
  ) {
    let request = requests.take(id)
    if outcome != .succeeded, let command = command(for: request, operation, context) {
      context.heldWrites[id]?.command = command
    }
    let (holder, now) = (request.holder, context.now)
    if request.stream?.number == holders[holder].streamNumber, outcome == .failed,
      operation.failure != .deadline
    {
      failStream(of: holder, &context)
    }
    guard outcome != .abandoned, holders[holder].generation == request.generation else { return }
    switch (request.kind, outcome) {
    case (.grant, .succeeded):
      context.count(.leasesGranted, of: operation.load, by: 1)
      holders[holder].deadline = now + Self.firstKeepAliveTimeout
      (holders[holder].lease, holders[holder].nextKeepAlive) = (request.lease, now)
      (holders[holder].isLeaseNew, holders[holder].obstacles) = (true, [])
      attachKey(0, of: holder, &context)
    case (.grant, _): holders[holder].stage = .idle
    case (.attach(let number), _) where holders[holder].stage == .attaching:
      attachKey(outcome == .succeeded ? number + 1 : number, of: holder, &context)
    case (.keepAlive, .succeeded):
      holders[holder].isLeaseNew = false
      guard request.ttl > 0 else { return loseLease(of: holder, &context) }
      holders[holder].deadline = now + .seconds(request.ttl)
      holders[holder].nextKeepAlive = now + .seconds(request.ttl) / 3
      (holders[holder].lastAnswered, holders[holder].obstacles) = (operation.intended, [])
    default: break
    }
  }

  /// Runs one round of a holder's loop: it asks for a lease, renews it, or finds it lost.
  private mutating func runKeepAliveRound(of holder: Int, _ context: inout ClientContext) {
    let (load, now) = (holders[holder].load, context.now)
    guard holders[holder].nextRound == now else { return }
    if let end = context.loads[load].plan.shape.abandonedAt, now >= .zero + end {
      holders[holder].generation += 1
      holders[holder].abandonLease(&context)
      return holders[holder].closeStream(&context)
    }
    scheduleRound(of: holder, &context)
    let isDown = context.areClientsDownWithRegion(load)
    context.recordDueRequest(of: load, isSent: !isDown)
    switch holders[holder].stage {
    case _ where isDown: holders[holder].abandonLease(&context)
    case .idle:
      let lease = makeLeaseID(for: load, context)
      holders[holder].generation += 1
      (holders[holder].lease, holders[holder].stage) = (lease, .granting)
      send(.grant, from: holder, &context)
    case .granting: break
    case .attaching, .holding:
      if holders[holder].checkDeadline(at: now) { return loseLease(of: holder, &context) }
      if now >= holders[holder].nextKeepAlive {
        send(.keepAlive, from: holder, &context)
        let obstacle = obstacle(of: holder, context)
        holders[holder].obstacles.append(obstacle)
        context.emit(.lease(.obstructed(load, obstacle)))
      } else if holders[holder].stream == nil {
        holders[holder].stream = context.openStream(of: holders[holder].client)
      }
    }
  }

  private mutating func scheduleRound(of holder: Int, _ context: inout ClientContext) {
    holders[holder].nextRound = context.now + Self.loopPeriod
    context.schedule(
      Event.holderLoop(holder), for: holders[holder].load, at: holders[holder].nextRound)
  }

  /// Ends the holder's stream. Its loop pauses before it opens the next.
  private mutating func failStream(of holder: Int, _ context: inout ClientContext) {
    holders[holder].closeStream(&context)
    scheduleRound(of: holder, &context)
  }

  /// Returns what keeps the keepalives of a holder from being answered now.
  private func obstacle(of index: Int, _ context: ClientContext) -> RenewalObstacle {
    let holder = holders[index]
    let cluster = context.loads[holder.load].cluster
    if context.engine.groups[cluster].reachableLeader == nil,
      context.engine.obstacleToElection(in: cluster) == .noQuorum
    {
      return .noQuorum
    }
    guard let stream = holder.stream else {
      return context.isBackingOff(holder.client) ? .clientBackoff : .noConnection
    }
    guard context.engine.isRunning(stream.member) else { return .silentMember }
    if context.hasBrokenConnection(stream.subchannel) { return .clientCutOff }
    let hasLeader = context.engine.members[stream.member].knownLeader != .none
    return servers.obstacle(of: .init(holder: index, number: holder.streamNumber), context.engine)
      ?? (hasLeader ? .slowResponse : .noLeader)
  }

  /// Attaches the holder's key with this `number` to its lease, unless all keys are attached.
  private mutating func attachKey(_ number: Int, of holder: Int, _ context: inout ClientContext) {
    let isDone = number >= context.loads[holders[holder].load].plan.shape.leaseKeys
    holders[holder].stage = isDone ? .holding : .attaching
    if !isDone { send(.attach(keyNumber: number), from: holder, &context) }
  }

  /// Counts the holder's lease as lost. The next round of its loop asks for a new one.
  private mutating func loseLease(of holder: Int, _ context: inout ClientContext) {
    context.count(.leasesLost, of: holders[holder].load, by: 1)
    let labels = context.engine.plan.labels(
      region: context.loads[holders[holder].load].plan.region,
      kind: holders[holder].causeOfLoss(at: context.now).rawValue)
    context.engine.emit(.count(.leasesLostBy, labels, 1))
    if holders[holder].isLeaseNew { context.engine.emit(.count(.leasesGivenUpBy, labels, 1)) }
    context.engine.trace(.leaseLost(in: context.loads[holders[holder].load].cluster))
    holders[holder].stage = .idle
    holders[holder].generation += 1
  }

  private mutating func send(_ kind: Request.Kind, from index: Int, _ context: inout ClientContext)
  {
    let (holder, load) = (holders[index], holders[index].load)
    var number = holder.number * context.loads[load].plan.shape.leaseKeys
    if case .attach(let offset) = kind { number += offset }
    let key = context.engine.keys.key(
      number, block: context.loads[load].keyBlock, region: context.loads[load].plan.region)
    let operation: LoadPlan.Operation = if case .keepAlive = kind { .lease } else { .txn }
    let value = context.loads[load].nextValue()
    let id = context.begin(operation, of: load, key: key, value: value, owner: self.id)
    requests[id] = Request(
      kind: kind, holder: index, generation: holder.generation, lease: holder.lease)
    context.operations[id].client = holder.client
    if case .grant = kind { context.operations[id].isRepeatableWrite = true }
    if case .keepAlive = kind { sendKeepAlive(id, of: index, &context) } else { context.send(id) }
  }

  /// Sends a keepalive on the holder's stream, which it opens if necessary.
  private mutating func sendKeepAlive(
    _ id: OperationID, of holder: Int, _ context: inout ClientContext
  ) {
    if let stream = holders[holder].stream,
      !context.clients.isOpen(stream) || context.shouldMove(stream)
    {
      holders[holder].closeStream(&context)
    }
    guard let stream = holders[holder].stream ?? context.openStream(of: holders[holder].client)
    else {
      return context.waitForConnection(id)
    }
    requests[id]?.stream = (holders[holder].streamNumber, holders[holder].isStreamNew)
    (holders[holder].stream, holders[holder].isStreamNew) = (stream, false)
    context.send(id, to: stream.member)
  }

  /// Responds to the keepalives for which the lessors have a result.
  private mutating func respondToKeepAlives(_ context: inout ClientContext) {
    while !servers.results.isEmpty {
      let (id, member, ttl) = servers.results.removeFirst()
      requests[id]?.ttl = ttl
      context.respond(to: id, from: member)
    }
  }
}
