import FedsimKeyValue
import FedsimPlans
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
    /// The keepalive in `slot` reached a member, or is due to be retried.
    case renewal(slot: UInt32)
    /// The connection that held that keepalive has ended.
    case renewalLost(slot: UInt32)
    /// A renewal may have waited too long for the leader to apply its committed entries.
    case applyTimeout(slot: UInt32, generation: UInt32)
    /// The lessor of a member checks for expired leases.
    case expiryCheck(MemberIndex, incarnation: UInt32)

    var digestCode: UInt8 {
      switch self {
      case .holderLoop: 23
      case .renewal: 24
      case .expiryCheck: 25
      case .applyTimeout: 36
      case .renewalLost: 45
      }
    }
  }

  /// One client and the lease that it holds or is asking for.
  private struct Holder: Sendable {
    enum Stage: Sendable { case idle, granting, attaching, holding }

    let load: LoadIndex
    /// The number of the holder within its load.
    let number: Int
    var stage: Stage = .idle
    /// A counter that changes with each lease, so that responses about earlier ones are ignored.
    var generation: UInt32 = 0
    var lease: KeyLeaseID = .none
    var nextKeepAlive: SimTime = .zero
    /// The time at which the client considers the lease lost unless a keepalive succeeds.
    var deadline: SimTime = .zero
    var stream: KeepAliveStream = KeepAliveStream()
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
  /// The period of a client's loop (clientv3/lease.go, sendKeepAliveLoop and deadlineLoop).
  private static let loopPeriod: SimDuration = .milliseconds(500)
  /// The time that a client allows for its first keepalive (clientv3, firstKeepAliveTimeout).
  private static let firstKeepAliveTimeout: SimDuration = .seconds(5)

  private var holders: [Holder] = []
  /// The number of leases that each load has asked for.
  private var grantCounts: IndexedTable<LoadIndex, UInt64>
  /// The requests in flight. Never iterated.
  private var requests: [OperationID: Request] = [:]
  private var lessors: Lessors

  init(_ context: inout ClientContext) {
    grantCounts = IndexedTable(repeating: 0, count: context.loads.count)
    lessors = Lessors(memberCount: context.engine.members.count)
  }

  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool
  {
    var draws = Draws(seed: context.engine.seed, .think, context.loads[load].salt, 1)
    for number in 0..<count {
      let offset = draws.duration(below: context.loads[load].plan.shape.ttl / 3)
      context.schedule(Event.holderLoop(holders.count), for: load, at: context.now + offset)
      holders.append(Holder(load: load, number: number))
    }
    for metric in [Metric.leasesGranted, .leasesLost] { context.count(metric, of: load, by: 0) }
    return true
  }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    switch event {
    case .holderLoop(let holder): runKeepAliveRound(of: holder, &context)
    case .renewal(let slot): lessors.advanceRenewal(slot, &context)
    case .renewalLost(let slot): lessors.dropRenewal(slot)
    case .applyTimeout(let slot, let generation):
      lessors.stopWaitingForApply(slot, generation: generation, &context)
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
      lessors.recordKnownLeader(of: member, &context.engine)
      if context.engine.output.leasesChanged { lessors.handleLeaseChanges(at: member, &context) }
      respondToKeepAlives(&context)
      lessors.resumeRenewalsAfterApply(at: member, &context)
    case .memberCrashed(let member, let hostSurvives):
      lessors.handleCrash(of: member, hostSurvives: hostSurvives, &context)
    case .memberResponded, .faultChanged, .regionChanged: break
    }
    respondToKeepAlives(&context)
  }

  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool {
    guard case .admitted(let member) = stage, let request = requests[id] else { return false }
    if let command = command(for: request, context.operations[id], context) {
      context.propose(command, for: id, at: member)
    } else if lessors.servesStream(
      isNew: request.stream?.isNew == true, at: member, &context.engine)
    {
      lessors.beginRenewal(of: request.lease, for: id, at: member, &context)
      respondToKeepAlives(&context)
    } else {
      context.fail(id, from: member, .noLeader)
    }
    return true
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
    if let stream = request.stream {
      holders[holder].stream.complete(operation, outcome, on: stream.number)
    }
    guard outcome != .abandoned, holders[holder].generation == request.generation else { return }
    switch (request.kind, outcome) {
    case (.grant, .succeeded):
      context.count(.leasesGranted, of: operation.load, by: 1)
      holders[holder].deadline = now + Self.firstKeepAliveTimeout
      holders[holder].nextKeepAlive = now
      attachKey(0, of: holder, &context)
    case (.grant, _): holders[holder].stage = .idle
    case (.attach(let number), _) where holders[holder].stage == .attaching:
      attachKey(outcome == .succeeded ? number + 1 : number, of: holder, &context)
    case (.keepAlive, .succeeded) where request.ttl == 0: loseLease(of: holder, &context)
    case (.keepAlive, .succeeded):
      holders[holder].deadline = now + .seconds(request.ttl)
      holders[holder].nextKeepAlive = now + .seconds(request.ttl) / 3
    default: break
    }
  }

  /// Runs one round of a holder's loop: it asks for a lease, renews it, or finds it lost.
  private mutating func runKeepAliveRound(of holder: Int, _ context: inout ClientContext) {
    let (load, now) = (holders[holder].load, context.now)
    if let end = context.loads[load].plan.shape.abandonedAt, now >= .zero + end {
      holders[holder].generation += 1
      return
    }
    context.schedule(Event.holderLoop(holder), for: load, at: now + Self.loopPeriod)
    switch holders[holder].stage {
    case _ where context.areClientsDownWithRegion(load): holders[holder].stage = .idle
    case .idle:
      grantCounts[load] += 1
      let id = mixed(context.loads[load].salt ^ mixed(grantCounts[load])) >> 1 | 1
      holders[holder].generation += 1
      (holders[holder].lease, holders[holder].stage) = (KeyLeaseID(Int64(id)), .granting)
      send(.grant, from: holder, &context)
    case .granting: break
    case _ where now >= holders[holder].deadline: loseLease(of: holder, &context)
    case .attaching, .holding:
      if now >= holders[holder].nextKeepAlive { send(.keepAlive, from: holder, &context) }
    }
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
    guard case .keepAlive = kind else { return context.send(id) }
    let (member, isNew) = holders[index].stream.route(of: load, &context)
    requests[id]?.stream = (holders[index].stream.number, isNew)
    context.send(id, to: member)
  }

  /// Responds to the keepalives for which the lessors have a result.
  private mutating func respondToKeepAlives(_ context: inout ClientContext) {
    while !lessors.results.isEmpty {
      let (id, member, ttl) = lessors.results.removeFirst()
      requests[id]?.ttl = ttl
      context.respond(to: id, from: member)
    }
  }
}
