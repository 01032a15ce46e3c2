import KeyValue
import Plans
import SimKernel

extension Leases {
  mutating func startHolders(
    _ l: LoadPlace, _ count: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    clients.loads[l].holders = Array(repeating: LeaseHolder(), count: count)
    var draws = Draws(seed: engine.seed, .think, clients.loads[l].salt, 1)
    let spread = UInt64(clients.loads[l].plan.shape.ttl.nanoseconds / 3)
    for h in 0..<count {
      engine.agenda.schedule(
        .holder(load: l, Int32(h)),
        at: engine.now + SimDuration(nanoseconds: Int64(draws.below(spread))), .client,
        actor: engine.actors.clients(of: l))
    }
  }

  /// A holder's loop comes round: it asks for a lease, keeps it alive, or finds it lost.
  mutating func stepHolder(
    _ l: LoadPlace, _ h: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    engine.agenda.schedule(
      .holder(load: l, Int32(h)), at: engine.now + LeaseHolder.loopEvery, .client,
      actor: engine.actors.clients(of: l))
    guard !clients.areGone(l, &engine) else {
      clients.loads[l].holders[h].stage = .idle
      return
    }
    switch clients.loads[l].holders[h].stage {
    case .idle: grantLease(l, h, &clients, &engine)
    case .granting: break
    case .attaching, .holding:
      if engine.now >= clients.loads[l].holders[h].deadline {
        return loseLease(l, h, &clients, &engine)
      }
      if engine.now >= clients.loads[l].holders[h].nextKeepAlive {
        request(.keepAlive, l, h, &clients, &engine)
      }
    }
  }

  private mutating func grantLease(
    _ l: LoadPlace, _ h: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    clients.loads[l].leasesAsked += 1
    let id = mixed(clients.loads[l].salt ^ mixed(clients.loads[l].leasesAsked)) >> 1 | 1
    clients.loads[l].holders[h].life += 1
    clients.loads[l].holders[h].lease = KeyLeaseID(Int64(id))
    clients.loads[l].holders[h].stage = .granting
    request(.grant, l, h, &clients, &engine)
  }

  private mutating func request(
    _ kind: LeaseRequest.Kind, _ l: LoadPlace, _ h: Int, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let holder = clients.loads[l].holders[h]
    var operation = LoadPlan.Operation.txn
    var number = 0
    switch kind {
    case .grant: break
    case .attach(let i): number = i
    case .keepAlive: operation = .lease
    }
    let shape = clients.loads[l].plan.shape
    let key = engine.keys.key(
      h * shape.leaseKeys + number, block: clients.loads[l].keyBlock,
      region: clients.loads[l].plan.region)
    let id = clients.begin(operation, l, key, clients.loads[l].nextValue(), for: .lease, &engine)
    requests[id] = LeaseRequest(
      kind: kind, holder: Int32(h), life: holder.life, lease: holder.lease)
    clients.attempt(id, l, at: clients.endpoint(of: l, &engine), &engine)
  }

  /// An operation of a holder ended.
  mutating func finishLeaseRequest(
    _ request: LeaseRequest, _ l: LoadPlace, succeeded: Bool, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let h = Int(request.holder)
    guard clients.loads[l].holders[h].life == request.life else { return }
    switch request.kind {
    case .grant:
      guard succeeded else {
        clients.loads[l].holders[h].stage = .idle
        return
      }
      engine.recorder.leases[l].granted += 1
      clients.loads[l].holders[h].deadline = engine.now + LeaseHolder.firstPatience
      clients.loads[l].holders[h].nextKeepAlive = engine.now
      attach(0, l, h, &clients, &engine)
    case .attach(let number):
      guard case .attaching = clients.loads[l].holders[h].stage else { return }
      attach(succeeded ? number + 1 : number, l, h, &clients, &engine)
    case .keepAlive:
      guard succeeded else { return }
      if request.ttl == 0 { return loseLease(l, h, &clients, &engine) }
      let ttl = SimDuration.seconds(request.ttl)
      clients.loads[l].holders[h].deadline = engine.now + ttl
      clients.loads[l].holders[h].nextKeepAlive =
        engine.now + SimDuration(nanoseconds: ttl.nanoseconds / 3)
    }
  }

  private mutating func attach(
    _ number: Int, _ l: LoadPlace, _ h: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    guard number < clients.loads[l].plan.shape.leaseKeys else {
      clients.loads[l].holders[h].stage = .holding
      return
    }
    clients.loads[l].holders[h].stage = .attaching(number)
    request(.attach(number), l, h, &clients, &engine)
  }

  /// The lease ended while it was held: expired at the leader, or given up by the client. Another
  /// is asked for when the loop comes round.
  private mutating func loseLease(
    _ l: LoadPlace, _ h: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    engine.recorder.leases[l].lost += 1
    clients.loads[l].holders[h].stage = .idle
    clients.loads[l].holders[h].life += 1
  }
}
