import Federation
import Plans
import SimKernel
import SimNetwork
import Workloads

extension Simulation {
  /// Creates the state that the clients of `load`, who stand at `station`, need to call services.
  static func serviceClient(
    of load: LoadPlan, at station: Station, _ groups: PlaceTable<ClusterID, Group>,
    _ runtimes: PlaceTable<MemberPlace, MemberRuntime>, _ plan: Plan, _ network: inout Network,
    seed: UInt64
  ) -> ServiceClient {
    let federation = plan.federation
    let services = federation?.services ?? []
    let behind = services.map { $0.route(of: load.request ?? "/").map { ServiceID($0) } }
    let calls = load.mix.contains { $0.operation == .call }
    let places = calls ? servicePlaces(groups, runtimes, plan) : []
    func paths(from station: Station) -> [ServicePath] {
      places.map { (network.open(from: station, to: $0), network.open(from: $0, to: station)) }
    }
    let ways = paths(from: station)
    let isBehind = behind.contains { $0 != nil }
    return ServiceClient(
      services: load.service.map { $0..<$0 + 1 } ?? 0..<max(1, services.count),
      names: NameCache(count: services.count, timeToLive: federation?.nameTTL ?? .zero),
      behind: PlaceTable(behind), affinities: PlaceTable(services.map(\.affinity)),
      addressCount: load.addressCount, paths: ways,
      distances: places.map { plan.delay(from: station, to: $0) },
      ingressPaths: isBehind ? places.prefix(groups.count).map(paths) : [],
      hasProxy: federation?.endpointChoice == .ambassador,
      draws: Draws(seed: seed, .operations, station.key, 1),
      addressDraws: Draws(seed: seed, .operations, station.key, 2))
  }

  /// Returns the places of services: one in each cluster, and one outside of all clusters in each
  /// region.
  private static func servicePlaces(
    _ groups: PlaceTable<ClusterID, Group>, _ runtimes: PlaceTable<MemberPlace, MemberRuntime>,
    _ plan: Plan
  ) -> [Station] {
    let inClusters = groups.map { group in
      let first = runtimes[group.firstMember].station
      return Station(
        region: first.region, zone: first.zone, key: nameKey("services", group.plan.name))
    }
    return inClusters
      + plan.regions.enumerated().map { i, region in
        Station(region: i, zone: 0, key: nameKey("outside", region.name))
      }
  }
}
