import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Carries the lookups of Consul and Nomad from a client agent to a local server, and from there to
/// leaders and other clusters. It hosts the `ServerList` and `ServerConnection`s of each caller.
struct LookupRouter: Sendable {
  /// A request or a response of the lookup in `slot`. It is obsolete if the lookup's token differs.
  struct Message: BitwiseCopyable, Sendable {
    let slot: UInt32
    let token: UInt32
    var isResponse: Bool = false
  }

  enum Event: BitwiseCopyable, Sendable {
    case arrived(Message)
    /// The server has processed the request, or looks for a leader again.
    case ready(Message)
    /// A majority has confirmed the leader for a consistent lookup.
    case confirmed(Message)
    case connectionTimer(route: Int32, server: Int32)
    case rebalance(route: Int32)
  }

  typealias Connection = ServerConnection<Message>

  /// The connections from one caller to the servers of one cluster.
  struct Route: Sendable {
    enum Kind: Sendable {
      /// From the client agent that the loads of a region share.
      case agent
      /// From a load that chooses its server itself, or is outside of the cluster's regions.
      case direct
      /// From a server to the others of its cluster, of which it calls only the leader.
      case local
      case remote
    }

    let kind: Kind
    /// The calling server; nil for clients.
    let owner: MemberIndex?
    let station: Station
    let cluster: ClusterID
    /// The paths and the connections by the position of the server.
    let paths: [RoundTripPath]
    var connections: [Connection]
    var list: ServerList
    var draws: Draws
  }

  let rules: LookupRouting
  var routes: [Route] = []
  /// The index in `routes` for each load or server and each cluster that it calls. Never iterated.
  var loadRoutes: IndexedTable<LoadIndex, [ClusterID: Int]> = IndexedTable()
  var serverRoutes: IndexedTable<MemberIndex, [ClusterID: Int]>
  /// The lookups by slot. One continues after its client has given up, as it does in Consul.
  var lookups: [Lookup] = []
  var freeSlots: [UInt32] = []
  /// The lookups whose result has reached the client, until `ServiceClients` takes them.
  var finished: [Lookup] = []
  var followers: FollowerViews
  /// The time since which each server has been without a majority; nil if it has one.
  private(set) var quorumLostAt: IndexedTable<MemberIndex, SimTime?>
  private var wasUp: IndexedTable<MemberIndex, Bool>

  /// Opens all paths now, because a path that is opened during a partition would not be cut.
  init(
    _ rules: LookupRouting, _ resolvers: IndexedTable<LoadIndex, ServiceResolver>,
    _ context: inout ClientContext
  ) {
    let members = context.engine.members.indices
    self.rules = rules
    serverRoutes = IndexedTable(repeating: [:], count: members.count)
    quorumLostAt = IndexedTable(repeating: nil, count: members.count)
    wasUp = IndexedTable(members.map { context.engine.members[$0].isUp })
    let staleLoads = context.loads.indices.filter { load in
      let plan = context.loads[load].plan
      return plan.mix.contains { plan.consistency(of: $0.operation) == .stale }
    }
    let services = Set(staleLoads.flatMap { resolvers[$0].services }).ordered()
    followers = FollowerViews(services: services, &context)
    for load in context.loads.indices {
      loadRoutes.append([:])
      guard ServiceClients.isUsed(by: context.loads[load].plan) else { continue }
      let homes = Set(context.loads[load].members.map { context.engine.cluster(of: $0) })
      for home in homes.ordered() {
        let route = addRoute(from: load, to: home, &context)
        loadRoutes[load][home] = route
        addServerRoutes(from: home, to: home, &context)
        for service in resolvers[load].services {
          for cluster in context.clustersToAsk(for: ServiceID(service), by: load, beside: home) {
            addServerRoutes(from: home, to: cluster, &context)
            addServerRoutes(from: cluster, to: cluster, &context)
          }
        }
      }
    }
  }

  /// Returns the route of `load` to `cluster`, which it shares with others if it uses an agent.
  private mutating func addRoute(
    from load: LoadIndex, to cluster: ClusterID, _ context: inout ClientContext
  ) -> Int {
    let (clients, members) = (context.loads[load], context.engine.groups[cluster].members)
    let usesAgent =
      clients.plan.member == nil && clients.plan.memberChoice == .nearest
      && members.contains { context.engine.region(of: $0) == clients.plan.region }
    for other in loadRoutes.indices where usesAgent {
      guard let route = loadRoutes[other][cluster], routes[route].kind == .agent else { continue }
      let plan = context.loads[other].plan
      if plan.region == clients.plan.region, plan.isLostWithRegion == clients.plan.isLostWithRegion
      {
        return route
      }
    }
    let paths = members.map { context.clients[load.client][$0].path }
    return addRoute(usesAgent ? .agent : .direct, nil, clients.station, cluster, paths, &context)
  }

  private mutating func addServerRoutes(
    from source: ClusterID, to cluster: ClusterID, _ context: inout ClientContext
  ) {
    let targets = context.engine.groups[cluster].members.map { context.engine.runtimes[$0].station }
    for member in context.engine.groups[source].members where serverRoutes[member][cluster] == nil {
      let own = context.engine.runtimes[member].station
      let paths: [RoundTripPath] = targets.map {
        (
          context.engine.openPath(from: own, to: $0),
          context.engine.openPath(from: $0, to: own)
        )
      }
      let kind: Route.Kind = source == cluster ? .local : .remote
      let route = addRoute(kind, member, own, cluster, paths, &context)
      serverRoutes[member][cluster] = route
    }
  }

  /// Adds a route in its steady state, in which the connections that are in use are open.
  private mutating func addRoute(
    _ kind: Route.Kind, _ owner: MemberIndex?, _ station: Station, _ cluster: ClusterID,
    _ paths: [RoundTripPath], _ context: inout ClientContext
  ) -> Int {
    let (group, index) = (context.engine.groups[cluster], routes.count)
    var draws = Draws(
      seed: context.engine.seed, .federation, station.key,
      randomStreamKey("servers", group.plan.name))
    var list = ServerList(count: paths.count, draws: &draws)
    let rebalances = kind == .agent || kind == .remote && rules.remoteServers == .firstOfList
    for server in paths.indices where group.joinsLater(group.member(at: server)) {
      list.recordLoss(of: server, at: .zero - .seconds(1)) { .zero }
    }
    let first = list.next(keepsFailed: false, at: .zero)
    let connections = paths.indices.map { server in
      Connection(
        isOpen: rebalances ? server == first : !group.joinsLater(group.member(at: server)),
        canIdle: rebalances, pingPhase: draws.duration(below: LookupRouting.pingInterval))
    }
    if rebalances {
      let phase = draws.duration(below: draws.duration(in: LookupRouting.rebalanceInterval))
      schedule(.rebalance(route: Int32(index)), at: context.now + phase, &context)
    }
    routes.append(
      Route(
        kind: kind, owner: owner, station: station, cluster: cluster, paths: paths,
        connections: connections, list: list, draws: draws))
    return index
  }

  func schedule(_ event: Event, at time: SimTime, _ context: inout ClientContext) {
    context.schedule(ServiceClients.Event.lookup(event), for: LoadIndex(0), at: time)
  }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    switch event {
    case .arrived(let message), .ready(let message), .confirmed(let message):
      guard lookups[Int(message.slot)].token == message.token else { return }
      advance(message, after: event, &context)
    case .connectionTimer(let route, let server):
      step(Hop(route: Int(route), server: Int(server)), .wake, &context)
    case .rebalance(let route): rebalance(Int(route), &context)
    }
  }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .memberStepped(let member):
      if !context.engine.output.applied.isEmpty { followers.recordEntries(at: member, &context) }
      guard !wasUp[member], context.engine.members[member].isUp else { return }
      wasUp[member] = true
    case .memberCrashed(let member, _):
      wasUp[member] = false
      handleCrash(of: member, &context)
    case .faultChanged, .regionChanged: break
    default: return
    }
    for member in quorumLostAt.indices {
      quorumLostAt[member] =
        context.engine.reachesQuorum(member) ? nil : quorumLostAt[member] ?? context.now
    }
    for route in routes.indices { updateServers(of: route, &context) }
  }
}

extension ClientContext {
  /// Returns the clusters to which `home` forwards a lookup of `load`, in order: the one that the
  /// load names, or those that have the service, nearest first.
  func clustersToAsk(for service: ServiceID, by load: LoadIndex, beside home: ClusterID)
    -> [ClusterID]
  {
    loads[load].plan.endpointsIn.map { [ClusterID($0)].filter { $0 != home } }
      ?? federation?.directory.clusters(of: engine.resolveAlias(service), beside: home) ?? []
  }
}
