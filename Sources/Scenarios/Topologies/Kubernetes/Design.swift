import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// A way to run Kubernetes that people can install, with the placement of its parts.
package struct Design: Sendable {
  /// The kinds, from the simplest to operate. The raw values name the folders of saved scenarios.
  package enum Kind: String, CaseIterable, Sendable {
    case current
    case oneRegion = "one-region"
    case remoteWorkers = "remote-workers"
    case flux
    /// Clusters under Flux without spare capacity, which operators scale up during an outage.
    case standby
    case argoCD = "argocd"
    case stretched
    case karmadaPush = "karmada-push"
    case karmadaPull = "karmada-pull"

    /// Whether each site has a cluster of its own.
    package var hasSeveralClusters: Bool { self == .flux || self == .standby || hasHub }
    package var hasHub: Bool { [.argoCD, .karmadaPush, .karmadaPull].contains(self) }
  }

  /// The workers of one site.
  package struct Pool: Sendable {
    package let site: Site
    /// Their number, including the spare ones.
    package var count: Int
    /// The share of the application that they run, and the highest share of the calls that they get
    /// in an outage. Both are 0 at a site that only completes the quorum of a database.
    var share: Double = 0
    var peak: Double = 0
  }

  package let kind: Kind
  package let workers: [Pool]
  /// The sites of the only control plane, its leader's first, or the site of the hub.
  package let controlSites: [Site]

  /// All sites whose loss can affect the design.
  package var sites: [Site] {
    workers.map(\.site) + controlSites.filter { site in !workers.contains { $0.site == site } }
  }

  /// Returns the designs that are possible with the sites of `request`.
  static func candidates(for request: KubernetesRequest, _ application: PlannedApplication)
    -> [Design]
  {
    let (base, homes) = (request.base, request.workerSites)
    guard let center = request.mostCentral(of: homes) else { return [] }
    var designs = [current(in: request)].compactMap(\.self)
    designs.append(
      Design(kind: .oneRegion, workers: request.pools(at: [center]), controlSites: [center]))
    guard homes.count > 1 else { return designs }
    var witnesses: [Pool] = []
    if base.survives != .zone,
      application.services.contains(where: { $0.replication == .quorum && $0.sites.isEmpty })
    {
      witnesses = (request.voterSites(center: center, homes: homes) ?? []).filter {
        !homes.contains($0)
      }
      .map { Pool(site: $0, count: 3) }
    }
    let workers = request.pools(at: homes) + witnesses
    // A managed control plane takes only nodes of its own region.
    if !request.isManaged || center.cloud == nil {
      designs.append(Design(kind: .remoteWorkers, workers: workers, controlSites: [center]))
    }
    designs.append(Design(kind: .flux, workers: workers, controlSites: []))
    // Without a limit on the pods, a standby would seem to need no growth. A site of one's own has
    // no machines to order.
    if application.hasCapacity, base.survives != .zone, homes.allSatisfy({ $0.cloud != nil }) {
      let small = request.pools(at: homes, hasSpares: false) + witnesses
      designs.append(Design(kind: .standby, workers: small, controlSites: []))
    }
    if let voters = request.voterSites(center: center, homes: homes) {
      designs.append(Design(kind: .stretched, workers: workers, controlSites: voters))
    }
    // A hub can move pods out of a lost region only if it is not lost with it.
    let apart = base.candidates.filter { site in
      base.survives != .zone && !workers.contains { $0.site.isNear(site) }
    }
    let hub = request.nearest(to: center, of: apart) ?? center
    return designs
      + Kind.allCases.filter(\.hasHub).map {
        Design(kind: $0, workers: workers, controlSites: [hub])
      }
  }

  private static func current(in request: KubernetesRequest) -> Design? {
    guard let plan = request.base.current, !plan.kubernetes.isEmpty else { return nil }
    let (sites, counts) = (plan.sites, plan.workersByRegion)
    let members = plan.kubernetes.flatMap { cluster -> [Int] in
      let etcd = plan.groups[cluster.group]
      return [etcd.preferredLeaderRegion ?? etcd.members[0].region] + etcd.members.map(\.region)
    }
    let control = members.reduce(into: [Site]()) {
      if !$0.contains(sites[$1]) { $0.append(sites[$1]) }
    }
    let used = sites.indices.filter { counts[$0] > 0 }
    var pools = request.pools(at: used.map { sites[$0] })
    for (position, region) in used.enumerated() { pools[position].count = counts[region] }
    return Design(kind: .current, workers: pools, controlSites: control)
  }
}

extension Plan {
  /// The number of nodes that run pods in each region.
  package var workersByRegion: [Int] {
    regions.indices.map { region in
      kubernetes.reduce(0) { $0 + workerCount(of: $1, in: region) }
    }
  }

  func workerCount(of cluster: KubernetesPlan, in region: Int) -> Int {
    let etcd = groups[cluster.group]
    let machines =
      cluster.podNodeCount(of: etcd) > cluster.workerCount ? cluster.machines(of: etcd) : []
    return cluster.pools.filter { $0.region == region }.reduce(0) { $0 + $1.count }
      + machines.count { etcd.members[$0].region == region }
  }
}

extension KubernetesRequest {
  /// Returns the workers that `sites` need. With spares, a site can take its peak at once, and one
  /// without users runs the whole application of the site that it stands in for.
  func pools(at sites: [Site], hasSpares: Bool = true) -> [Design.Pool] {
    let (normal, outages) = (shares(of: sites), sharesInOutages(of: sites))
    return sites.indices.map { index in
      let peak = outages.reduce(normal[index]) { max($0, $1.shares[index]) }
      let share = normal[index] > 0 || !hasSpares ? normal[index] : peak
      let count = max(3, ((hasSpares ? peak : share) * Double(nodes)).roundedUp)
      return Design.Pool(
        site: sites[index], count: base.survives == .zone ? (count + 2) / 3 * 3 : count,
        share: share,
        peak: peak)
    }
  }

  /// Returns whether one outage of the kind to survive can hit both sites.
  private func failTogether(_ one: Site, _ other: Site) -> Bool {
    one.isNear(other) || base.survives == .provider && one.provider == other.provider
  }

  /// The candidate nearest to each group of users, and a standby if one outage could hit them all.
  fileprivate var workerSites: [Site] {
    let homes = base.users.compactMap { nearest(to: $0.site, of: base.candidates) }
      .reduce(into: [Site]()) { if !$0.contains($1) { $0.append($1) } }
    guard base.survives != .zone, let first = homes.first,
      homes.allSatisfy({ failTogether(first, $0) })
    else { return homes }
    let others = base.candidates.filter { site in !homes.contains { failTogether($0, site) } }
    return homes + [nearest(to: first, of: others)].compactMap(\.self)
  }

  /// Returns three sites of which no outage hits two, preferring those with workers; nil if there
  /// are not that many.
  fileprivate func voterSites(center: Site, homes: [Site]) -> [Site]? {
    var voters = [center]
    while voters.count < 3 {
      func usable(_ sites: [Site]) -> [Site] {
        sites.filter { site in !voters.contains { failTogether($0, site) } }
      }
      guard
        let next = nearest(to: center, of: usable(homes))
          ?? nearest(to: center, of: usable(base.candidates))
      else { return nil }
      voters.append(next)
    }
    return voters
  }
}

extension Double {
  /// The next whole number, where an error of rounding does not count.
  var roundedUp: Int { Int((self - 1e-6).rounded(.up)) }
}
