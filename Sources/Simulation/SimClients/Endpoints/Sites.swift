import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

extension Engine {
  /// The network location of each site of a federation, in the order of `SiteEndpoints`.
  public var siteStations: [Station] {
    groups.map { group in
      let first = runtimes[group.firstMember].station
      return Station(
        region: first.region, zone: first.zone, key: randomStreamKey("services", group.plan.name))
    }
      + plan.regions.enumerated().map {
        Station(region: $0, zone: 0, key: randomStreamKey("outside", $1.name))
      }
  }

  public func region(ofSite site: Int) -> Int {
    site < groups.count ? region(of: ClusterID(site)) : site - groups.count
  }
}

/// A service as the nodes of one cluster call it, in `only` one cluster or in all.
struct DiscoveredRoute: Hashable, Sendable {
  let service: ServiceID
  let from: ClusterID
  let only: ClusterID?
}

extension ClientContext {
  /// Returns how many endpoints of `service` are really serving at `site`.
  public func readyEndpoints(of service: ServiceID, at site: Int) -> Int {
    if engine.lostRegions[engine.region(ofSite: site)] { return 0 }
    guard site < engine.groups.count else { return 1 }
    return federation?.ready[engine.resolveAlias(service)][ClusterID(site)] ?? 0
  }

  /// Returns the sites at which `service` really has a ready endpoint.
  public func servingSites(of service: ServiceID) -> [Int] {
    let outside = engine.plan.federation?.services[engine.resolveAlias(service)].outside ?? []
    let sites = Array(0..<engine.groups.count) + outside.map { engine.groups.count + $0 }
    return sites.filter { readyEndpoints(of: service, at: $0) > 0 }
  }

  /// Returns for how long `service` has had no ready endpoint at `site`; nil if it has one.
  public func timeWithoutEndpoints(of service: ServiceID, at site: Int) -> SimDuration? {
    guard readyEndpoints(of: service, at: site) == 0 else { return nil }
    let since =
      site < engine.groups.count
      ? federation?.pods.emptySince[engine.resolveAlias(service)][ClusterID(site)] : nil
    return now - (since ?? engine.disruptions.faultStart[engine.region(ofSite: site)] ?? now)
  }

  /// Returns the endpoints to which the nodes beside `member` route `service`, in one `cluster` or
  /// in all. While it is down they keep their last routes; nil if they have had none.
  public mutating func routes(to service: ServiceID, at member: MemberIndex, in cluster: ClusterID?)
    -> [SiteEndpoints]?
  {
    let key = DiscoveredRoute(service: service, from: engine.cluster(of: member), only: cluster)
    guard engine.members[member].isUp else { return lastRoutes[key] }
    let endpoints = knownEndpoints(of: service, at: member, in: cluster)
    lastRoutes[key] = endpoints
    return endpoints
  }

  /// Returns the endpoints of `service` as `member` knows them, in one `cluster` or in all.
  public mutating func knownEndpoints(
    of service: ServiceID, at member: MemberIndex, in cluster: ClusterID?
  ) -> [SiteEndpoints] {
    guard let services = engine.plan.federation?.services, service.number < services.count else {
      return []
    }
    let outside = services[engine.resolveAlias(service)].outside
    guard outside.isEmpty else {
      return outside.map { SiteEndpoints(site: engine.groups.count + $0, count: 1) }
    }
    let answer = federation?.endpoints(of: service, at: member, in: cluster, engine)
    return (answer?.backends ?? []).map {
      SiteEndpoints(site: $0.cluster.number, count: $0.readyEndpoints, podsAsOf: $0.podsAsOf)
    }
  }
}
