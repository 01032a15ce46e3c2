import FedsimPlanning
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

// Reads the files that the options name, and resolves the names of sites.
extension PlanningOptions {
  /// The limit on candidate sites. The search time grows with the cube of their number.
  static let maxCandidates: Int = 200

  func planningRequest(in context: CommandContext) throws(CommandFailure) -> PlanningRequest {
    var request = requirements
    if let currentPath { request.current = try ScenarioSource(currentPath).plan(in: context) }
    request.map = SiteMap(
      scenario: request.current,
      matrix: try readRoundTripMatrix(beside: request.current, in: context))
    if let current = request.current { request.adoptLoad(of: current) }
    if let users {
      let sites = try sites(named: users.map(\.name), for: "--users", in: request.map)
      request.users = zip(sites, users).map { .init(site: $0, weight: $1.weight) }
    }
    guard (1...Self.maxUserRegions).contains(request.users.count) else {
      throw CommandFailure(
        .usage,
        "The --current scenario must have clients in 1 to \(Self.maxUserRegions) regions. "
          + "Otherwise, specify the users' regions with --users.")
    }
    request.needsLinearizableReads =
      reads.map { $0 == .linearizable || $0 == .fresh } ?? request.needsLinearizableReads
    (request.rate, request.clientTimeout) = (
      rate ?? request.rate, clientTimeout ?? request.clientTimeout
    )
    guard request.outage >= request.clientTimeout * 2 else {
      throw CommandFailure(
        .usage,
        "--outage must be at least twice the client timeout, or no client could recover during it.")
    }
    request.candidates = try candidateSites(for: request)
    return request
  }

  private func readRoundTripMatrix(beside current: Plan?, in context: CommandContext)
    throws(CommandFailure) -> RoundTripMatrix?
  {
    guard let matrixPath else { return nil }
    let named =
      (users?.map(\.name) ?? []) + (candidates ?? []) + (current?.regions.map(\.name) ?? [])
    return try RoundTripMatrix.read(matrixPath, for: named, in: context)
  }

  /// Returns the candidate sites for etcd members: those with known round-trip times to the users
  /// and to the sites of the current layout.
  private func candidateSites(for request: PlanningRequest) throws(CommandFailure) -> [Site] {
    let fixed = request.users.map(\.site) + (request.current?.sites ?? [])
    func siteWithoutRoundTrip(to site: Site) -> Site? {
      fixed.first { $0 != site && request.map.roundTrip(between: site, and: $0) == nil }
    }
    var found = request.map.sites
    if let candidates {
      found = try sites(named: candidates, for: "--regions", in: request.map)
    } else if matrixPath == nil {
      let providers = fixed.map(\.cloud?.provider)
      let published = RegionCatalogue.builtIn.regions.filter {
        request.survives == .provider || providers.contains($0.provider)
      }
      found += published.map(Site.init).filter { !found.contains($0) }
    }
    for site in fixed + (candidates == nil ? [] : found) {
      guard let other = siteWithoutRoundTrip(to: site) else { continue }
      throw CommandFailure(
        .badInput,
        "The round-trip time between '\(site.name)' and '\(other.name)' is unknown. Give it in a "
          + "--matrix file."
      )
    }
    found.removeAll { siteWithoutRoundTrip(to: $0) != nil }
    guard (1...Self.maxCandidates).contains(found.count) else {
      throw CommandFailure(
        .usage,
        "There are \(found.count) candidate sites. Select 1 to \(Self.maxCandidates) with "
          + "--regions."
      )
    }
    return found
  }

  private func sites(named names: [String], for option: String, in map: SiteMap)
    throws(CommandFailure) -> [Site]
  {
    var sites: [Site] = []
    for name in names {
      do throws(BadValue) {
        let site = try Self.site(
          named: name, in: map, ownSites: "give their round-trip times with --matrix <file>")
        if sites.contains(site) { throw BadValue("This region is listed twice.") }
        sites.append(site)
      } catch {
        throw CommandFailure(.usage, "'\(name)' is not valid in \(option). \(error.reason)")
      }
    }
    return sites
  }

  /// Returns the user's own site called `name`, or else the cloud region of that name. `ownSites`
  /// says how the command takes sites that are not cloud regions.
  static func site(named name: String, in map: SiteMap, ownSites: String) throws(BadValue) -> Site {
    if let site = map.site(named: name) { return site }
    let own = map.sites
    let catalogue = RegionCatalogue.builtIn
    switch catalogue.meaning(of: name) {
    case .region(let region): return Site(region)
    case .unclear(let regions):
      let declared = regions.map(Site.init).filter(own.contains)
      if declared.count == 1 { return declared[0] }
      let prefixed = regions.map { "\($0.provider.rawValue):\(name)" }.first {
        if case .region = catalogue.meaning(of: $0) { true } else { false }
      }
      throw BadValue(
        "It matches more than one region: "
          + "\(regions.prefix(6).map(\.description).joined(separator: ", "))."
          + (prefixed.map { " Add the provider, as in '\($0)'." } ?? ""))
    case .unknown:
      let guess = nearestName(
        to: name, among: own.map(\.name) + catalogue.regions.flatMap { [$0.description, $0.name] })
      throw BadValue(
        (guess.map { "Did you mean '\($0)'? " } ?? "")
          + "See 'fedsim list regions' for the cloud regions. For your own sites, \(ownSites)."
      )
    }
  }
}

extension PlanningRequest {
  /// Takes the users, the request rate, the read consistency and the client timeout from `plan`.
  fileprivate mutating func adoptLoad(of plan: Plan) {
    // The requests of API servers have no rate of their own.
    let loads = plan.loads.filter { $0.apiServerZone == nil && !plan.isEndUsers($0) }
    let rates = plan.regions.indices.map { region in
      loads.filter { $0.region == region }.reduce(0.0) {
        $0 + $1.arrivals.perSecond
      }
    }
    let total = rates.reduce(0, +)
    users = zip(plan.sites, rates).filter { $1 > 0 }.map {
      Users(site: $0, weight: max(1, Int(($1 / total * 100).rounded())))
    }
    if users.isEmpty {
      users = Set(plan.kubernetes.flatMap(\.userRegions)).sorted().map {
        Users(site: plan.sites[$0], weight: 1)
      }
    }
    if total > 0 { rate = max(1, Int(min(total.rounded(), Double(PlanningOptions.maxRate)))) }
    needsLinearizableReads = plan.loads.contains {
      $0.mix.contains(where: \.operation.isLinearizableRead)
    }
    clientTimeout =
      loads.compactMap(\.timeout).max().map { min($0, .seconds(600)) } ?? clientTimeout
  }
}
