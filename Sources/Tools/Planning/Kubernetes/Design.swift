import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// A way to run Kubernetes that people can install, with the placement of its parts.
package struct Design: Sendable {
  /// The kinds, from the simplest to operate. The raw values name the folders of saved scenarios.
  package enum Kind: String, CaseIterable, Sendable {
    case current
    /// Today's machines with other settings.
    case adjusted = "current-adjusted"
    case oneRegion = "one-region"
    case remoteWorkers = "remote-workers"
    case flux
    /// Clusters under Flux without spare capacity, which operators scale up during an outage.
    case standby
    case argoCD = "argocd"
    case stretched
    case karmadaPush = "karmada-push"
    case karmadaPull = "karmada-pull"

    /// Whether it is a proposed design in which each site has a cluster of its own.
    package var hasSeveralClusters: Bool { self == .flux || self == .standby || hasHub }
    package var hasHub: Bool { [.argoCD, .karmadaPush, .karmadaPull].contains(self) }
    package var usesTodaysMachines: Bool { self == .current || self == .adjusted }
  }

  /// The answers to the question of stretching or federating.
  package enum Topology: String, CaseIterable, Sendable {
    case independent, stretched, remoteWorkers, oneRegion
  }

  package let kind: Kind
  package let topology: Topology
  /// The application as it runs in this design; for a standby, once that has grown.
  package let sizing: ApplicationSizing
  /// The sites of the only control plane, its leader's first, or the site of the hub.
  package let controlSites: [Site]

  /// The regions that have nodes, as they are in normal operation.
  package var workers: [ApplicationSizing.Region] {
    sizing.regions.filter { $0.nodes > 0 }.map { kind == .standby ? $0.asStandby : $0 }
  }

  /// All sites whose loss can affect the design.
  package var sites: [Site] {
    (workers.map(\.site) + controlSites + sizing.regions.map(\.site)).withoutRepeats
  }

  /// Returns the designs that are possible with the sites of `request`.
  static func candidates(for request: KubernetesRequest, _ application: PlannedApplication)
    -> [Design]
  {
    let (base, homes) = (request.base, request.workerSites)
    guard let center = request.mostCentral(of: homes) else { return [] }
    let sizing = ApplicationSizing(application, at: homes, request)
    let only = sizing.primarySites.first ?? center
    var designs = current(application, request)
    designs.append(
      Design(
        kind: .oneRegion, topology: .oneRegion,
        sizing: ApplicationSizing(application, at: [only], request, addsSites: false),
        controlSites: [only]))
    let workers = sizing.regions.filter { $0.nodes > 0 }.map(\.site)
    guard workers.count > 1 else { return designs }
    let federated = ApplicationSizing(application, at: homes, request, isFederated: true)
    func add(_ kind: Kind, _ topology: Topology, control: [Site]) {
      let sizing = topology == .independent ? federated : sizing
      designs.append(Design(kind: kind, topology: topology, sizing: sizing, controlSites: control))
    }
    // A managed control plane takes only nodes of its own region.
    if !request.isManaged || center.cloud == nil {
      add(.remoteWorkers, .remoteWorkers, control: [center])
    }
    add(.flux, .independent, control: [])
    // Without a limit on the pods, a standby would seem to need no growth. A site of one's own has
    // no machines to order.
    if application.hasCapacity, !request.hasSharedMachines, base.survives != .zone,
      homes.allSatisfy({ $0.cloud != nil }),
      sizing.regions.contains(where: { $0.asStandby.nodes < $0.nodes })
    {
      add(.standby, .independent, control: [])
    }
    let voters = request.extended([center], toIndependent: 3, preferring: workers)
    if voters.count == 3 { add(.stretched, .stretched, control: voters) }
    // A hub can move pods out of a lost region only if it is not lost with it.
    let apart = base.candidates.filter { site in
      base.survives != .zone && !workers.contains { $0.isNear(site) }
    }
    let hub = request.nearest(to: center, of: apart) ?? center
    for kind in Kind.allCases where kind.hasHub { add(kind, .independent, control: [hub]) }
    return designs
  }

  /// Returns today's design, and the same with other settings if any could help it.
  private static func current(_ application: PlannedApplication, _ request: KubernetesRequest)
    -> [Design]
  {
    guard let plan = request.base.current, !plan.kubernetes.isEmpty else { return [] }
    let control = plan.kubernetes.flatMap { cluster -> [Site] in
      let etcd = plan.groups[cluster.group]
      return ([etcd.preferredLeaderRegion ?? etcd.members[0].region] + etcd.members.map(\.region))
        .map { plan.sites[$0] }
    }.withoutRepeats

    let hasNodes = plan.kubernetes.filter {
      $0.podNodeCount(of: plan.groups[$0.group]) > 0 && !plan.otherClusters.contains($0)
    }
    let sizing = ApplicationSizing(
      application, asIn: plan, isFederated: hasNodes.count > 1, request)
    let spansRegions = sizing.regions.contains { $0.nodes > 0 && $0.site != control[0] }
    let topology: Topology =
      hasNodes.count > 1
      ? .independent : control.count > 1 ? .stretched : spansRegions ? .remoteWorkers : .oneRegion
    return [Kind.current, .adjusted].map {
      Design(kind: $0, topology: topology, sizing: sizing, controlSites: control)
    }.filter { $0.kind == .current || !DesignWriter($0, request).changes.isEmpty }
  }
}

extension KubernetesRequest {
  /// The round trip up to which today's workers are near enough to a group of users.
  private static let nearby: Int64 = 40_000_000

  /// The sites that serve the users: today's, the candidate nearest to each group that has none
  /// nearby, and a standby if one outage could hit them all.
  fileprivate var workerSites: [Site] {
    let today =
      (base.current.map { zip($0.sites, $0.applicationWorkers).filter { $1 > 0 }.map(\.0) } ?? [])
      .filter(base.candidates.contains)
    let reach = min(Self.nearby, (limit(on: .callTail)?.value ?? .max) / 2)
    let closest = base.users.compactMap { nearest(to: $0.site, of: base.candidates) }
    let homes = zip(base.users, closest).map { users, closest in
      nearest(to: users.site, of: today).flatMap { distance(users.site, $0) <= reach ? $0 : nil }
        ?? closest
    }.withoutRepeats
    guard base.survives != .zone, !homes.isEmpty else { return homes }
    let existing = application.services.filter(\.isDatabase).flatMap(\.sites) + today
    let second = extended(homes, toIndependent: 2, preferring: existing)
    return second.dropFirst(homes.count).allSatisfy(existing.contains)
      ? second : extended(homes, toIndependent: 2, preferring: closest)
  }
}

extension Double {
  /// The next whole number, where an error of rounding does not count.
  var roundedUp: Int { Int((self - 1e-6).rounded(.up)) }
}
