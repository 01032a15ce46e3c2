import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

// How servers answer, hold or forward a lookup (Consul's agent/consul/rpc.go and
// prepared_query_endpoint.go).
extension LookupRouter {
  struct Lookup: Sendable {
    let operation: OperationID
    let load: LoadIndex
    let service: ServiceID
    let consistency: LoadPlan.Consistency
    var token: UInt32 = 0
    /// The nested requests that have no response yet, outermost first. Each has the time until
    /// which its server waits for a leader.
    var calls: [(hop: Hop, heldUntil: SimTime)] = []
    /// The number of other clusters that a failover query has tried.
    var clustersAsked: Int = 0
    var hasSkippedCluster: Bool = false
    var endpoints: [SiteEndpoints] = []
    var failure: RequestFailure?

    /// Forgets the requests that the server of call `depth` has made, and all pending events.
    mutating func discardCalls(after depth: Int) {
      calls.removeSubrange((depth + 1)...)
      token &+= 1
    }
  }

  /// The longest chain of requests. Servers that name each other as leader would exceed it.
  private static let deepestCall: Int = 6

  /// Sends the lookup of the operation `id` to its agent's server, or to `member` if it has none.
  mutating func begin(
    _ id: OperationID, of service: ServiceID, at member: MemberIndex, _ context: inout ClientContext
  ) {
    let (load, now) = (context.operations[id].load, context.now)
    guard let route = loadRoutes[load][context.engine.cluster(of: member)],
      let consistency = context.loads[load].plan.consistency(of: context.operations[id].kind)
    else { preconditionFailure("a load without lookups has begun one") }
    var lookup = Lookup(operation: id, load: load, service: service, consistency: consistency)
    let slot = freeSlots.popLast().map(Int.init) ?? lookups.count
    if slot == lookups.count { lookups.append(lookup) }
    lookup.token = lookups[slot].token &+ 1
    lookups[slot] = lookup
    let position =
      routes[route].kind == .direct
      ? context.engine.position(of: member) : routes[route].list.next(keepsFailed: false, at: now)
    let hop = position.map { Hop(route: route, server: $0) }
    context.operations[id].beginAttempt(
      at: hop.map { server(of: $0, context.engine) } ?? member, now)
    guard let hop else {
      lookups[slot].failure = .noServers
      return finish(slot)
    }
    call(slot, over: hop, &context)
  }

  func message(_ slot: Int, isResponse: Bool = false) -> Message {
    Message(slot: UInt32(slot), token: lookups[slot].token, isResponse: isResponse)
  }

  private mutating func call(_ slot: Int, over hop: Hop, _ context: inout ClientContext) {
    lookups[slot].calls.append((hop, .zero))
    step(hop, .send(message(slot)), &context)
  }

  private mutating func respond(
    _ slot: Int, failure: RequestFailure? = nil, _ context: inout ClientContext
  ) {
    guard let hop = lookups[slot].calls.last?.hop else { return finish(slot) }
    lookups[slot].failure = failure
    step(hop, .send(message(slot, isResponse: true)), &context)
  }

  private mutating func finish(_ slot: Int) {
    finished.append(lookups[slot])
    lookups[slot].token &+= 1
    freeSlots.append(UInt32(slot))
  }

  /// Handles `event`, which concerns the innermost request of a lookup or its response.
  mutating func advance(_ message: Message, after event: Event, _ context: inout ClientContext) {
    let slot = Int(message.slot)
    guard let hop = lookups[slot].calls.last?.hop else { return }
    let server = server(of: hop, context.engine)
    if let actor = message.isResponse ? routes[hop.route].owner : server,
      context.engine.deferIfPaused(actor, ServiceClients.Event.lookup(event))
    {
      return
    }
    switch event {
    case .arrived where message.isResponse: receiveResponse(slot, over: hop, &context)
    case .arrived where !context.engine.isServing(server):
      respond(slot, failure: .refused, &context)
    case .arrived:
      let depth = lookups[slot].calls.count - 1
      lookups[slot].calls[depth].heldUntil = context.now + rules.holdTimeout
      let work = context.engine.groups[routes[hop.route].cluster].plan.machine.request
      schedule(.ready(message), at: context.engine.process(work, at: server), &context)
    case .ready: serve(slot, at: server, &context)
    default: answer(slot, at: server, &context)
    }
  }

  private mutating func receiveResponse(_ slot: Int, over hop: Hop, _ context: inout ClientContext)
  {
    let failure = lookups[slot].failure
    lookups[slot].calls.removeLast()
    // Any error makes the caller change servers, even one that the server has only passed on.
    if failure != nil { routes[hop.route].list.rotate(after: hop.server) }
    if routes[hop.route].kind == .remote, let caller = routes[hop.route].owner,
      context.loads[lookups[slot].load].plan.endpointsIn == nil,
      failure != nil || lookups[slot].endpoints.isEmpty
    {
      if failure != nil { lookups[slot].hasSkippedCluster = true }
      return forward(slot, from: caller, &context)
    }
    respond(slot, failure: failure, &context)
  }

  /// Forwards a lookup to the cluster that it names or to the leader, holds it, or answers it.
  private mutating func serve(_ slot: Int, at server: MemberIndex, _ context: inout ClientContext) {
    let (cluster, now) = (context.engine.cluster(of: server), context.now)
    if context.loads[lookups[slot].load].plan.endpointsIn ?? cluster.number != cluster.number {
      return forward(slot, from: server, &context)
    }
    let (consistency, leader) = (lookups[slot].consistency, leader(knownTo: server, context.engine))
    if consistency == .stale || consistency == .default && leader == server {
      return answer(slot, at: server, &context)
    }
    guard let route = serverRoutes[server][cluster] else {
      preconditionFailure("a lookup has reached a cluster without routes")
    }
    if leader == server, let delay = confirmationTime(of: server, route, context.engine) {
      schedule(.confirmed(message(slot)), at: now + delay, &context)
    } else if let leader, leader != server, lookups[slot].calls.count < Self.deepestCall {
      call(slot, over: Hop(route: route, server: context.engine.position(of: leader)), &context)
    } else if now < lookups[slot].calls.last?.heldUntil ?? now {
      let pause = routes[route].draws.duration(below: rules.holdTimeout / 16)
      schedule(.ready(message(slot)), at: now + pause, &context)
    } else {
      respond(slot, failure: .noClusterLeader, &context)
    }
  }

  /// Returns the leader to which `server` would send a request.
  ///
  /// The cluster's election timeout stands for about two heartbeat timeouts of hashicorp/raft. A
  /// leader without a majority steps down after half of one (LeaderLeaseTimeout). A follower
  /// forgets a silent leader after one and a half, or after the 5 s that the LAN pool needs.
  private func leader(knownTo server: MemberIndex, _ engine: Engine) -> MemberIndex? {
    let (cluster, id) = (engine.cluster(of: server), engine.members[server].knownLeader)
    guard id != .none else { return nil }
    let leader = engine.groups[cluster].member(of: id)
    let timeout = engine.groups[cluster].plan.electionTimeout
    if leader == server {
      return engine.now - (quorumLostAt[server] ?? engine.now) < timeout / 4 ? server : nil
    }
    let ticks = Int64(engine.members[server].node.electionElapsed)
    let silence = engine.groups[cluster].plan.heartbeat * ticks
    return silence < min(.seconds(5), timeout * 3 / 4) || engine.reaches(leader, from: server)
      ? leader : nil
  }

  /// Returns the round trip from `leader` to a majority of the voters; nil if it reaches none.
  private func confirmationTime(of leader: MemberIndex, _ route: Int, _ engine: Engine)
    -> SimDuration?
  {
    guard engine.reachesQuorum(leader) else { return nil }
    let group = engine.groups[routes[route].cluster]
    let voters = group.members.filter {
      engine.runtimes[$0].hasEverRun && !engine.runtimes[$0].isRetired
        && !engine.members[$0].node.isLearner
    }
    let times = voters.filter { engine.reaches($0, from: leader) }.map {
      $0 == leader ? .zero : engine.roundTrip(of: routes[route].paths[engine.position(of: $0)])
    }
    return times.ordered().prefix(voters.count / 2 + 1).last
  }

  /// Answers from the store of `server`. A failover query that finds nothing at home moves on.
  private mutating func answer(_ slot: Int, at server: MemberIndex, _ context: inout ClientContext)
  {
    let (service, cluster) = (lookups[slot].service, context.engine.cluster(of: server))
    let isStale = lookups[slot].consistency == .stale
    lookups[slot].endpoints =
      (isStale ? followers.outdatedEndpoints(of: service, at: server, context.now) : nil)
      ?? context.knownEndpoints(of: service, at: server, in: cluster)
    let isAtHome = routes[lookups[slot].calls[0].hop.route].cluster == cluster
    guard isAtHome, lookups[slot].endpoints.isEmpty else { return respond(slot, &context) }
    forward(slot, from: server, &context)
  }

  /// Sends a lookup to the next of its clusters that is not known to be unreachable. If none is
  /// left and one could not be asked, the lookup fails instead of returning no endpoints.
  private mutating func forward(
    _ slot: Int, from caller: MemberIndex, _ context: inout ClientContext
  ) {
    let (id, home) = (lookups[slot].operation, context.engine.cluster(of: caller))
    let clusters = context.clustersToAsk(
      for: lookups[slot].service, by: lookups[slot].load, beside: home)
    lookups[slot].endpoints = []
    for cluster in clusters.dropFirst(lookups[slot].clustersAsked) {
      guard let route = serverRoutes[caller][cluster] else { continue }
      lookups[slot].clustersAsked += 1
      let position = chooseRemoteServer(on: route, context)
      if context.operations.contains(id) {
        context.operations[id].forwarder = server(of: lookups[slot].calls[0].hop, context.engine)
        context.operations[id].member = context.engine.groups[cluster].member(at: position ?? 0)
      }
      if let position { return call(slot, over: Hop(route: route, server: position), &context) }
      lookups[slot].hasSkippedCluster = true
    }
    respond(slot, failure: lookups[slot].hasSkippedCluster ? .clusterUnreachable : nil, &context)
  }

  /// Returns the position of a server in another cluster; nil if that cluster is offline.
  private mutating func chooseRemoteServer(on route: Int, _ context: ClientContext)
    -> Int?
  {
    var position: Int?
    if rules.remoteServers == .firstOfList {
      position = routes[route].list.next(keepsFailed: true, at: context.now)
    } else if case let live = routes[route].list.liveServers(at: context.now), !live.isEmpty {
      position = live[Int(routes[route].draws.below(UInt64(live.count)))]
    }
    let keepsTrying = context.engine.plan.federation?.staleEndpoints == .keep
    return position ?? (keepsTrying ? routes[route].list.order[0] : nil)
  }
}
