import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// How connections and lists of servers follow the state of the network and of the servers.
extension LookupRouter {
  /// One connection: the index of a route, and the position of the server in its cluster.
  struct Hop: Equatable, Sendable {
    let route: Int
    let server: Int
  }

  func server(of hop: Hop, _ engine: Engine) -> MemberIndex {
    engine.groups[routes[hop.route].cluster].member(at: hop.server)
  }

  private func peer(of hop: Hop, _ engine: Engine) -> Connection.Peer {
    let member = server(of: hop, engine)
    if engine.isCut(routes[hop.route].paths[hop.server]) {
      let (from, to) = (routes[hop.route].station, engine.runtimes[member].station)
      return engine.refusesConnection(from: from, to: to) ? .refusing : .silent
    }
    guard engine.members[member].isUp else {
      return engine.runtimes[member].isHostDown ? .silent : .refusing
    }
    return engine.runtimes[member].isPaused ? .frozen : .answering
  }

  /// Passes `input` to the connection of `hop`, and carries out the effects.
  mutating func step(_ hop: Hop, _ input: Connection.Input, _ context: inout ClientContext) {
    let (path, peer) = (routes[hop.route].paths[hop.server], peer(of: hop, context.engine))
    let effects = routes[hop.route].connections[hop.server].step(
      input, peer: peer, roundTrip: context.engine.roundTrip(of: path), at: context.now)
    for effect in effects {
      switch effect {
      case .transmit(let message): transmit(message, over: hop, &context)
      case .reject(let message, let failure):
        guard lookups[Int(message.slot)].token == message.token else { continue }
        abort(Int(message.slot), at: hop, failure, &context)
      case .closed:
        for slot in lookups.indices { abort(slot, at: hop, .connectionClosed, &context) }
      case .wake(let time):
        let event = Event.connectionTimer(route: Int32(hop.route), server: Int32(hop.server))
        schedule(event, at: time, &context)
      }
    }
  }

  private mutating func transmit(_ message: Message, over hop: Hop, _ context: inout ClientContext)
  {
    let (slot, path) = (Int(message.slot), routes[hop.route].paths[hop.server])
    guard lookups[slot].token == message.token else { return }
    let (load, isClient) = (lookups[slot].load, routes[hop.route].owner == nil)
    guard
      var arrival = context.engine.send(
        bytes: Engine.requestBytes, on: message.isResponse ? path.back : path.out,
        as: isClient ? .client : .forward)
    else { return step(hop, .lost(message), &context) }
    if isClient {
      arrival =
        message.isResponse
        ? context.loads[load].responseHop.delivery(of: arrival)
        : context.loads[load].requestHop.delivery(of: arrival)
    }
    schedule(.arrived(message), at: arrival, &context)
  }

  /// Makes the caller of `hop` see `failure`, if the lookup in `slot` has a request there.
  private mutating func abort(
    _ slot: Int, at hop: Hop, _ failure: RequestFailure, _ context: inout ClientContext
  ) {
    guard let depth = lookups[slot].calls.firstIndex(where: { $0.hop == hop }) else { return }
    lookups[slot].discardCalls(after: depth)
    lookups[slot].failure = failure
    schedule(.arrived(message(slot, isResponse: true)), at: context.now, &context)
  }

  /// Drops the work and the connections of `member`. Its callers find out through their own.
  mutating func handleCrash(of member: MemberIndex, _ context: inout ClientContext) {
    let (cluster, position) = (
      context.engine.cluster(of: member), context.engine.position(of: member)
    )
    for slot in lookups.indices {
      let depth = lookups[slot].calls.firstIndex { server(of: $0.hop, context.engine) == member }
      // A request that still waits for its connection, or has failed already, is not affected.
      guard let depth, case let hop = lookups[slot].calls[depth].hop,
        routes[hop.route].connections[hop.server].isOpen
      else { continue }
      lookups[slot].discardCalls(after: depth)
    }
    for route in routes.indices {
      for server in routes[route].connections.indices where routes[route].owner == member {
        routes[route].connections[server].reset()
      }
      guard routes[route].cluster == cluster else { continue }
      step(Hop(route: route, server: position), .serverCrashed, &context)
    }
  }

  /// Tells the connections and the list of `route` which of its servers respond.
  mutating func updateServers(of route: Int, _ context: inout ClientContext) {
    let hops = routes[route].paths.indices.map { Hop(route: route, server: $0) }
    for hop in hops { step(hop, .peerChanged, &context) }
    let (kind, now) = (routes[route].kind, context.now)
    guard kind == .remote || kind == .agent && rules.agentsGossip else { return }
    let responds = hops.map { peer(of: $0, context.engine) == .answering }
    // The LAN pool has the cluster's servers and the agent, and the WAN pool has all servers.
    let (rule, size): (SwimRule, Int) =
      kind == .agent ? (.lan, hops.count + 1) : (.wan, context.engine.members.count)
    let live = size - responds.count { !$0 }
    let hasOwnerStarted = routes[route].owner.map { context.engine.runtimes[$0].upSince == now }
    for hop in hops {
      let runtime = context.engine.runtimes[server(of: hop, context.engine)]
      // Gossip spreads a verdict quickly, so all callers draw the same delay. The first contact
      // after a partition brings back all servers.
      var draws = Draws(
        seed: context.engine.seed, .federation,
        responds[hop.server] ? randomStreamKey("reconnect") : runtime.station.key,
        UInt64(now.nanoseconds))
      guard responds[hop.server] else {
        routes[route].list.recordLoss(of: hop.server, at: now) {
          rule.detectionTime(size: size, live: live, draws: &draws)
        }
        continue
      }
      // A server that has just started joins the pool by itself.
      let joins = runtime.upSince == now || hasOwnerStarted == true
      routes[route].list.recordReturn(of: hop.server, at: now) {
        joins ? .zero : draws.earliest(of: size, below: LookupRouting.reconnectInterval)
      }
    }
  }

  /// Pings the next server of a rebalance, and schedules the next ping or the next rebalance.
  mutating func rebalance(_ route: Int, _ context: inout ClientContext) {
    var draws = routes[route].draws
    defer { routes[route].draws = draws }
    var wait = draws.duration(in: LookupRouting.rebalanceInterval)
    if routes[route].owner.map({ context.engine.isRunning($0) }) != false,
      let server = routes[route].list.nextToPing(draws: &draws)
    {
      let hop = Hop(route: route, server: server)
      switch peer(of: hop, context.engine) {
      case .answering:
        routes[route].list.finishRebalance(with: server)
        step(hop, .used, &context)
      case .refusing: wait = context.engine.roundTrip(of: routes[route].paths[server])
      case .silent, .frozen: wait = LookupRouting.dialTimeout
      }
    }
    schedule(.rebalance(route: Int32(route)), at: context.now + wait, &context)
  }
}

extension Engine {
  /// Returns the median round-trip time of `path`.
  func roundTrip(of path: RoundTripPath) -> SimDuration {
    network.medianDelay(of: path.out) + network.medianDelay(of: path.back)
  }
}
