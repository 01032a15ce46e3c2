import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The input of a plan for Kubernetes.
package struct KubernetesRequest: Sendable {
  package enum Balancer: String, CaseIterable, Sendable { case dns, anycast }

  /// The assumed promotion of a managed database. The planner never recommends a faster one.
  static let quickestRunbook: SimDuration = .seconds(120)

  /// The users, the sites, the outage to survive and the price of traffic between regions.
  @Indirect package private(set) var base: PlanningRequest
  /// The workers that carry the load in normal operation.
  package let nodes: Int
  package var isManaged: Bool = false
  /// The choices that the user has made for the application; nil for the file's, or the default.
  package var balancer: Balancer?
  package var database: ServicePlan.Replication?
  /// The time until somebody promotes a database in another cluster; nil for the file's, or that of
  /// a rehearsed promotion.
  package var promoteAfter: SimDuration?
  package var connection: UserConnection?
  /// The share of the pods' capacity that is used in normal operation, in parts per million.
  package var utilization: Int64?
  /// Whether the users are those of the current scenario, if it has any.
  package var keepsUsers: Bool = true
  package var prices: InfrastructurePrices = InfrastructurePrices()
  package var limits: [DesignLimit] = []
  /// The routing that the planner has given all proposed designs for the RTO; nil for their own.
  package internal(set) var routing: ServicePlan.Routing?
  /// A promotion that the planner assumes in place of any slower one; nil for none.
  package internal(set) var fasterPromotion: SimDuration?

  /// Sorts the users and the sites, so that their order on the command line has no effect.
  package init(_ base: PlanningRequest, nodes: Int) {
    var sorted = base
    sorted.users.sort { (-$0.weight, $0.site.name) < (-$1.weight, $1.site.name) }
    sorted.candidates.sort { $0.name < $1.name }
    (self.base, self.nodes) = (sorted, nodes)
  }

  package var application: PlannedApplication { PlannedApplication(self) }

  /// The length of each outage. By default it is that of the longest one in the current scenario,
  /// within 15 to 20 min, so that evictions, failovers and new nodes can finish. It also outlasts
  /// the promotion of a database.
  package var outage: SimDuration {
    if let given = base.givenOutage { return given }
    let own = base.current?.outages.map { SimDuration(nanoseconds: $0.window.to - $0.window.from) }
      .max()
    let slowest = base.current?.services.first?.globalBalancer.map {
      ($0.check.interval + $0.check.timeout) * Int64($0.check.threshold + 1) + $0.timeToLive * 2
    }
    let usual = min(.seconds(1_200), max(.seconds(900), own ?? .zero, slowest ?? .zero))
    let promotions =
      [promoteAfter] + (promoteAfter == nil ? base.current?.services.map(\.promoteAfter) ?? [] : [])
    let minutes = (promotions.compactMap(\.self).max() ?? .zero).nanoseconds / 48_000_000_000
    return max(usual, .seconds(60 * (minutes + 5)))
  }

  /// Returns whether a control plane at `site` is managed, which only a cloud region's can be.
  package func isManaged(at site: Site) -> Bool { isManaged && site.cloud != nil }

  /// Whether today's control-plane machines also run the pods, as those of a new design then do.
  package var hasSharedMachines: Bool {
    !isManaged && base.current?.kubernetes.isEmpty == false
      && base.current?.kubernetes.allSatisfy { $0.settings.machineRole == .allRoles } == true
  }

  package func limit(on row: ScoreRow) -> DesignLimit? { limits.first { $0.row == row } }

  /// The same request with each routing that avoids dead pods sooner, the least intrusive first.
  /// Kubernetes itself stops using them within a few minutes, so a longer RTO needs none.
  var withCloserRouting: [KubernetesRequest] {
    guard limit(on: .callDowntime)?.value ?? .max < 300_000_000_000, routing != .local else {
      return []
    }
    return (routing == nil ? [ServicePlan.Routing.zone, .local] : [.local]).map {
      var request = self
      request.routing = $0
      return request
    }
  }

  /// The same request with the latest promotion that its limits allow, given their margin and 5 s
  /// for the callers; nil if no assumed promotion is later than that.
  var withFasterPromotion: KubernetesRequest? {
    let limit = [.callDowntime, .clusterFaultDowntime].compactMap { self.limit(on: $0)?.value }
      .min()
    guard let limit, fasterPromotion == nil else { return nil }
    let time = SimDuration.seconds((limit / 1_200_000_000 - 5) / 10 * 10)
    guard time > .zero,
      application.services.contains(where: { $0.isDatabase && promotion(of: $0) ?? .zero > time })
    else { return nil }
    var request = self
    request.fasterPromotion = time
    return request
  }

  /// Returns the time until somebody promotes a replica of `service`; nil if it needs nobody.
  func promotion(of service: PlannedApplication.Service) -> SimDuration? {
    guard let kind = service.replication, kind != .quorum else { return nil }
    let time =
      promoteAfter ?? service.promoteAfter
      ?? (kind == .managed ? Self.quickestRunbook : .seconds(300))
    return min(time, fasterPromotion ?? time)
  }

  /// Returns whether one outage of the kind to survive can hit both sites.
  func failTogether(_ one: Site, _ other: Site) -> Bool {
    base.survives == .provider ? one.provider == other.provider : one.isNear(other)
  }

  /// Returns `sites` with further ones, until no outage hits all of `count` groups among them or no
  /// candidate is left. Those of `preferred` come first, and then those nearest to the first site.
  func extended(_ sites: [Site], toIndependent count: Int, preferring preferred: [Site]) -> [Site] {
    var all = sites
    var independent = sites.reduce(into: [Site]()) { found, site in
      if !found.contains(where: { failTogether($0, site) }) { found.append(site) }
    }
    while independent.count < count {
      let choices = [preferred, base.candidates].map {
        $0.filter { site in !independent.contains { failTogether($0, site) } }
      }
      guard let next = choices.lazy.compactMap({ nearest(to: sites[0], of: $0) }).first else {
        break
      }
      independent.append(next)
      if !all.contains(next) { all.append(next) }
    }
    return all
  }

  /// Returns the round trip in nanoseconds, which is 0 within a site and very long if it is
  /// unknown.
  func distance(_ one: Site, _ other: Site) -> Int64 {
    one == other
      ? 0 : base.map.roundTrip(between: one, and: other)?.time.nanoseconds ?? 1_000_000_000_000
  }

  /// Returns the nearest of `sites`; the first wins a tie.
  func nearest(to site: Site, of sites: [Site]) -> Site? {
    sites.min { distance(site, $0) < distance(site, $1) }
  }

  /// Returns the one of `sites` with the lowest round trip to the users, by their weights.
  func mostCentral(of sites: [Site]) -> Site? {
    func cost(_ site: Site) -> Double {
      base.users.reduce(0) { $0 + Double($1.weight) * Double(distance($1.site, site)) }
    }
    return sites.min { cost($0) < cost($1) }
  }

  /// Returns the highest share of all calls that each of `sites` gets in any one outage.
  func peakShares(of sites: [Site]) -> [Double] {
    // Two of three zones have to carry the calls of a region.
    guard base.survives != .zone else { return shares(of: sites).map { $0 * 1.5 } }
    return sites.reduce(shares(of: sites)) { peaks, site in
      zip(peaks, shares(of: sites, lost: Outage(at: site, base).destroys)).map(max)
    }
  }

  /// Returns the share of all calls that each of `sites` gets while the `lost` ones are down.
  func shares(of sites: [Site], lost: (Site) -> Bool = { _ in false }) -> [Double] {
    let (running, total) = (
      sites.filter { !lost($0) }, Double(base.users.reduce(0) { $0 + $1.weight })
    )
    return sites.map { site in
      Double(
        base.users.filter { nearest(to: $0.site, of: running) == site }.reduce(0) { $0 + $1.weight }
      ) / total
    }
  }
}

/// A requirement: the highest acceptable figure in one row of the scorecard.
package struct DesignLimit: Equatable, Sendable {
  /// The rows that can be limited, with the options that do so.
  package static let options: [(row: ScoreRow, name: String)] = [
    (.callDowntime, "--rto"), (.deployBlocked, "--max-deploy-outage"),
    (.badVersion, "--max-blast-radius"), (.clusterFaultDowntime, "--max-cluster-outage"),
    (.callTail, "--max-call-p99"), (.rollout, "--max-rollout"), (.cost, "--budget"),
    (.dataLoss, "--max-data-loss"),
  ]

  package let row: ScoreRow
  package let value: Int64

  package init(_ row: ScoreRow, _ value: Int64) { (self.row, self.value) = (row, value) }

  package var option: String { Self.options.first { $0.row == row }?.name ?? row.rawValue }

  /// The value as the option and an expectation take it.
  package var valueText: String {
    switch row.unit {
    case .microdollars: "\((value + 999_999) / 1_000_000)"
    case .partsPerMillion: UnitTable.percentage.text(value)
    case _ where value > 0 && value % 3_600_000_000_000 == 0: "\(value / 3_600_000_000_000)h"
    case _ where value > 0 && value % 60_000_000_000 == 0: "\(value / 60_000_000_000)m"
    default: value % 1_000_000_000 == 0 ? "\(value / 1_000_000_000)s" : durationText(value)
    }
  }

  /// Returns the limit with the fewest digits that `value` just meets.
  static func justAbove(_ value: Int64, in row: ScoreRow) -> DesignLimit {
    var unit: Int64 = row == .cost ? 1_000_000 : 1
    while value / unit >= (row == .cost ? 10_000 : 100) { unit *= 10 }
    return DesignLimit(row, (value + unit - 1) / unit * unit)
  }
}
