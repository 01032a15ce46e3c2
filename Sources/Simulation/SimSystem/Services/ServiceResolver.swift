import FedsimFederation
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// What decides how old the DNS answer of one client is.
struct DNSClient: Sendable {
  let ignoresTimeToLive: Bool
  /// A uniformly random number, which selects the client's cache or the age of its answer.
  let draw: UInt32
}

/// The DNS caches with which the clients of one load find services.
struct ServiceResolver: Sendable {
  /// The most DNS caches of different ages that a load's clients are divided among.
  private static let mostCaches: Int64 = 32

  /// The DNS caches. The last is that of the clients that ignore the TTL.
  var names: [NameCache<[SiteEndpoints]>]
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

  init(_ load: Load, _ engine: Engine) {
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
    backends = IndexedTable(
      all.map { $0.route(of: load.plan.request ?? LoadPlan.defaultRequest).map { ServiceID($0) } })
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
