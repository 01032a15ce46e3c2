import FedsimFederation
import FedsimSimEngine
import FedsimSimKernel

/// The source address of a call, which is all that a service with session affinity knows of it.
enum ServiceCaller: Hashable, Sendable {
  case client(Int)
  /// An ingress or a pod.
  case server
}

/// Chooses the site of each call that the callers at one location make: by session affinity, by
/// their proxy's outlier detection, or at random in proportion to the endpoints.
struct SiteChooser: Sendable {
  private struct AffinityKey: Hashable {
    var service: Int
    var caller: ServiceCaller
  }

  /// The distance to each site; nil unless a proxy prefers near sites and ejects failing ones.
  private let distances: [Int64]?
  /// The ejected sites of each service. Never iterated.
  private var outliers: [Int: OutlierDetection] = [:]
  private var draws: Draws
  /// The site to which each caller of a service is pinned, and until when. Never iterated.
  private var sessions: [AffinityKey: (site: Int, until: SimTime)] = [:]

  init(distances: [Int64]?, draws: Draws) {
    self.distances = distances
    self.draws = draws
  }

  /// Returns those of `sites` that are neither ejected nor `tried`. A condition that would leave no
  /// site is dropped.
  private func eligible(
    _ sites: [SiteEndpoints], of service: Int, tried: [Int], at now: SimTime
  ) -> [SiteEndpoints] {
    var eligible = sites
    if let outliers = outliers[service] {
      let healthy = sites.filter { !outliers.isEjected($0.site, at: now) }
      if !healthy.isEmpty { eligible = healthy }
    }
    guard !tried.isEmpty else { return eligible }
    let untried = eligible.filter { !tried.contains($0.site) }
    return untried.isEmpty ? eligible : untried
  }

  /// Returns the nearest of `sites`; nil if the choice is random.
  private func nearest(of sites: [SiteEndpoints]) -> Int? {
    distances.flatMap { distances in
      sites.map(\.site).min { (distances[$0], $0) < (distances[$1], $1) }
    }
  }

  /// Returns the one of `sites` at which `caller` calls `service` after it has `tried` others. With
  /// `affinity`, the caller stays at that site for that long.
  mutating func choose(
    _ service: Int, for caller: ServiceCaller, among sites: [SiteEndpoints], tried: [Int] = [],
    affinity: SimDuration?, at now: SimTime
  ) -> Int {
    precondition(!sites.isEmpty, "a site was chosen for a service without endpoints")
    let sites = eligible(sites, of: service, tried: tried, at: now)
    let session = AffinityKey(service: service, caller: caller)
    var chosen = sites[0].site
    if let (site, until) = sessions[session], now < until,
      sites.contains(where: { $0.site == site })
    {
      chosen = site
    } else if let site = nearest(of: sites) {
      chosen = site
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

  /// Returns the expected result of `choose` for each of `count` tries, as the share of each site.
  func shares(of service: Int, among sites: [SiteEndpoints], count: Int, at now: SimTime)
    -> [[(site: Int, share: Double)]]
  {
    var tried: [Int] = []
    let total = Double(sites.reduce(0) { $0 + $1.count })
    return (0..<count).map { _ in
      guard let site = nearest(of: eligible(sites, of: service, tried: tried, at: now)) else {
        return sites.map { ($0.site, Double($0.count) / total) }
      }
      tried.append(site)
      return [(site, 1)]
    }
  }

  mutating func recordSuccess(of service: Int, at site: Int) { outliers[service]?.succeeded(site) }

  mutating func recordFailure(of service: Int, at site: Int, _ now: SimTime) {
    guard distances != nil else { return }
    outliers[service, default: OutlierDetection()].failed(site, at: now)
  }
}
