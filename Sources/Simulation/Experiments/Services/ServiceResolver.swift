import FedsimFederation
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// The endpoints that a service has at one site. The sites are the clusters, followed by one for
/// each region that stands for servers outside of all clusters.
struct SiteEndpoints: Sendable {
  var site: Int
  var count: Int
}

/// The source address of a call, which is all that a service with session affinity knows of it.
enum ServiceCaller: Hashable, Sendable {
  case client(Int)
  case ingress(site: Int)
}

/// What decides how old the DNS answer of one client is.
struct DNSClient: Sendable {
  let ignoresTimeToLive: Bool
  /// A uniformly random number, which selects the client's cache or the age of its answer.
  let draw: UInt32
}

/// Chooses the site for each call: by session affinity, by a proxy's outlier detection, or at
/// random.
struct SiteChooser: Sendable {
  private struct AffinityKey: Hashable {
    var service: ServiceID
    var caller: ServiceCaller
  }

  /// The health of each site as the load's proxy sees it; nil if there is no proxy.
  var outliers: OutlierDetection?
  /// The one-way delay to each site in nanoseconds.
  private let distances: [Int64]
  private var draws: Draws
  /// The site to which each caller of a service is pinned, and until when. Never iterated.
  private var sessions: [AffinityKey: (site: Int, until: SimTime)] = [:]

  init(distances: [Int64], hasProxy: Bool, draws: Draws) {
    (self.distances, self.draws) = (distances, draws)
    outliers = hasProxy ? OutlierDetection(count: distances.count) : nil
  }

  /// Returns the site at which `caller` calls `service`, or nil if none of `sites` has an endpoint.
  /// With `affinity`, the caller stays at that site for that long.
  mutating func choose(
    _ service: ServiceID, for caller: ServiceCaller, among sites: [SiteEndpoints],
    affinity: SimDuration?, at now: SimTime
  ) -> Int? {
    let sites = sites.filter { $0.count > 0 }
    guard var chosen = sites.first?.site else { return nil }
    let session = AffinityKey(service: service, caller: caller)
    if let (site, until) = sessions[session], now < until,
      sites.contains(where: { $0.site == site })
    {
      chosen = site
    } else if let outliers {
      let healthy = sites.filter { !outliers.isEjected($0.site, at: now) }
      chosen =
        (healthy.isEmpty ? sites : healthy).map(\.site)
        .min { (distances[$0], $0) < (distances[$1], $1) } ?? chosen
    } else {
      var number = Int(draws.below(UInt64(sites.reduce(0) { $0 + $1.count })))
      for endpoints in sites where number >= 0 {
        chosen = endpoints.site
        number -= endpoints.count
      }
    }
    if let affinity { sessions[session] = (chosen, now + affinity) }
    return chosen
  }
}

/// The DNS caches and the choices with which the clients of one load find services.
struct ServiceResolver: Sendable {
  /// The most DNS caches of different ages that a load's clients are divided among.
  private static let mostCaches: Int64 = 32

  /// The DNS caches. The last is that of the clients that ignore the TTL.
  var names: [NameCache<[SiteEndpoints]>]
  /// The routes to each ClusterIP that the nodes last got from an API server.
  var lastRoutes: [[SiteEndpoints]?]
  var chooser: SiteChooser
  /// The service to which each ingress routes the load's requests; nil for other services.
  let backends: IndexedTable<ServiceID, ServiceID?>
  /// The services that the load uses in turn.
  let services: [Int]
  private var lookupCount: Int = 0
  /// The number of source addresses that the load's calls come from.
  private let addressCount: Int
  private var addresses: Draws
  private let ignoresTimeToLive: Int64
  private var clients: Draws

  /// Creates the state of `load`, whose calls can go to `places`.
  init(_ load: Load, places: [Station], _ engine: Engine) {
    let (plan, station) = (engine.plan, load.station)
    let (all, used) = (plan.services, plan.services(of: load.plan))
    services = used.isEmpty ? [0] : used
    let ttl = plan.federation?.nameTTL ?? .zero
    var phases = Draws(seed: engine.seed, .tickPhase, station.key, 7)
    names =
      (0..<Self.cacheCount(of: load.plan, timeToLive: ttl)).map { _ in
        let phase = ttl > .zero ? phases.duration(below: ttl) : .zero
        return NameCache(count: all.count, timeToLive: ttl, phase: phase)
      } + [NameCache(count: all.count, timeToLive: nil)]
    lastRoutes = all.map { _ in nil }
    backends = IndexedTable(
      all.map { $0.route(of: load.plan.request ?? LoadPlan.defaultRequest).map { ServiceID($0) } })
    chooser = SiteChooser(
      distances: places.map { plan.delay(from: station, to: $0) },
      hasProxy: plan.federation?.endpointChoice == .ambassador,
      draws: Draws(seed: engine.seed, .operations, station.key, 1))
    addressCount = all.contains { $0.affinity != nil } ? load.plan.addressCount : 1
    addresses = Draws(seed: engine.seed, .operations, station.key, 2)
    ignoresTimeToLive = load.plan.ignoresTimeToLive
    clients = Draws(seed: engine.seed, .operations, station.key, 3)
  }

  /// Returns the number of caches among which the clients of `load` are divided. Each gets at least
  /// ten operations in a TTL, because it would otherwise hardly act as a cache.
  private static func cacheCount(of load: LoadPlan, timeToLive: SimDuration) -> Int {
    guard load.mix.contains(where: \.operation.namesService) else { return 1 }
    let count: Int64 =
      switch load.arrivals {
      case .poisson(let gap), .fixed(let gap): timeToLive.nanoseconds / gap.nanoseconds / 10
      case .closed: timeToLive > .zero ? mostCaches : 1
      }
    return Int(max(1, min(count, mostCaches, Int64(load.addressCount))))
  }

  /// The retries of the `ambassador` proxy, which never tries a site twice.
  static let ambassador: ProxyRetries = ProxyRetries(
    connectTimeout: .seconds(1), retries: 1)

  /// Returns the retries of the load's clients, or else those of their proxy; nil for none.
  func retries(of load: LoadIndex, _ context: ClientContext) -> ProxyRetries? {
    let count = context.loads[load].plan.retries
    if count > 0 {
      return ProxyRetries(connectTimeout: context.loads[load].attemptTimeout, retries: count)
    }
    return chooser.outliers == nil
      ? context.engine.plan.federation?.system.proxy : Self.ambassador
  }

  mutating func nextService() -> ServiceID {
    lookupCount += 1
    return ServiceID(services[lookupCount % services.count])
  }

  /// Returns the DNS state of the client that makes the next call.
  mutating func nextClient() -> DNSClient {
    DNSClient(
      ignoresTimeToLive: ignoresTimeToLive > 0
        && clients.chance(partsPerMillion: ignoresTimeToLive),
      draw: UInt32(truncatingIfNeeded: clients.next()))
  }

  /// Returns the index in `names` of the cache that `client` uses.
  func cache(of client: DNSClient) -> Int {
    client.ignoresTimeToLive ? names.count - 1 : Int(client.draw) % (names.count - 1)
  }

  /// Returns the source of the next call. All addresses are equally likely.
  mutating func nextCaller() -> ServiceCaller {
    .client(addressCount == 1 ? 0 : Int(addresses.below(UInt64(addressCount))))
  }
}
