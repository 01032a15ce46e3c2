import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The layouts that a plan shows, and the one that it recommends.
public struct PlanResult: Sendable {
  @Indirect public private(set) var request: PlanningRequest
  /// The recommended layout first, then those that fail the fewest requirements, the fastest first.
  public let layouts: [Assessment]
  /// The layouts that were simulated but are not shown.
  public let others: [Assessment]

  /// The recommended layout; nil if none meets all requirements.
  public var recommended: Assessment? { layouts.first.flatMap { $0.failures.isEmpty ? $0 : nil } }

  /// The rule by which `best` chooses, for the report.
  public static let rule: String =
    "Of the layouts that meet every requirement, the one with the lowest mean latency wins (40% "
    + "writes, weighted by users, with a tenth for its slowest outage). "
    + "Ties within 1 ms or a tenth are broken by fewer members, then shorter downtime, less data "
    + "loss and lower cost. A layout that no product provides wins only if no other passes."

  /// Returns the best of `layouts`, ignoring the requirements. It compares latency, member count,
  /// downtime, data loss and price in that order, and treats small differences as ties.
  public static func best(of layouts: [Assessment]) -> Assessment? {
    var left = layouts
    func keepLowest(_ value: (Assessment) -> Int64?, within margin: (Int64) -> Int64) {
      guard let least = left.compactMap(value).min() else { return }
      left = left.filter { value($0).map { $0 - least <= margin(least) } ?? false }
    }
    keepLowest({ $0.latency }, within: ScoreRow.writeMedian.margin)
    keepLowest({ Int64($0.memberCount) }, within: { _ in 0 })
    keepLowest({ $0.downtime }, within: { max(1_000_000_000, ScoreRow.apiDowntime.margin(at: $0)) })
    keepLowest({ $0.dataLoss }, within: ScoreRow.dataLossWindow.margin)
    keepLowest({ $0.price }, within: ScoreRow.cost.margin)
    // A change that gains nothing is not worth making.
    return left.first { $0.topology.shape == .current }
      ?? left.min { ($0.latency, $0.price) < ($1.latency, $1.price) }
  }
}

/// Simulates the most promising layouts until it has the best one of each kind that meets the
/// requirements, or knows that there is none.
public struct Planner: Sendable {
  /// The scenarios of one layout, and a function that returns them for the layout at an index.
  public typealias Scenarios = Result<LayoutScenarios, any Error>
  public typealias ScenarioTask = @Sendable (Int) -> Scenarios
  private typealias Kind = TopologySearch.Kind
  private typealias Estimate = TopologySearch.Estimate

  /// The number of times that a kind is searched again after its best layout failed in simulation.
  private static let maximumRetries: Int = 6

  @Indirect private var request: PlanningRequest
  @Indirect private var search: TopologySearch

  /// `request` must have at least one candidate.
  public init(_ request: PlanningRequest) {
    (self.request, search) = (request, TopologySearch(request))
  }

  /// Plans with `simulate`, which returns one outcome for each scenario that it is given. It is
  /// called several times, and its errors are passed on. `map` may run the tasks that write those
  /// scenarios in parallel.
  public func plan(
    map: (_ count: Int, @escaping ScenarioTask) throws -> [Scenarios] = { (0..<$0).map($1) },
    simulate: ([Plan]) throws -> [Outcome]
  ) throws -> PlanResult {
    var assessed: [Assessment] = []
    func assess(_ topologies: [Topology]) throws {
      var new: [Topology] = []
      for topology in topologies where !(assessed.map(\.topology) + new).contains(topology) {
        new.append(topology)
      }
      let scenarios = try map(new.count) { [new] index in
        Result { try self.scenarios(of: new[index]) }
      }.map { try $0.get() }
      var outcomes = try (new.isEmpty ? [] : simulate(scenarios.flatMap(\.plans)))[...]
      assessed += scenarios.map {
        Assessment($0, outcomes: $0.plans.map { _ in outcomes.removeFirst() }, for: request)
      }
    }
    func assessment(_ topology: Topology) -> Assessment? {
      assessed.first { $0.topology == topology }
    }

    // Clients have no need to fail over when only a zone is lost.
    let kinds = Kind.allCases.filter { $0 != .failover || request.survives != .zone }
    var recovering = Estimate.unlimited
    recovering.timeouts = clientTimeoutCount(within: request.longestRecovery)
    var open = kinds.compactMap { kind in
      search.best(kind, within: recovering).map { (kind: kind, best: $0, limits: initialLimits) }
    }
    var tried = open.map { (kind: $0.kind, topology: $0.best.topology) }
    try assess(tried.map(\.topology) + [currentTopology].compactMap(\.self))
    for _ in 0..<Self.maximumRetries {
      open = open.compactMap { kind, best, limits in
        guard let failed = assessment(best.topology),
          let limits = tightenedLimits(limits, after: failed, best.estimate)
        else { return nil }
        return search.best(kind, within: limits).map { (kind, $0, limits) }
      }
      tried += open.map { ($0.kind, $0.best.topology) }
      try assess(open.map(\.best.topology))
    }
    // If nothing passes, the extremes of each kind show how far a requirement has to be relaxed.
    let extremes = (assessed.contains(where: \.failures.isEmpty) ? [] : kinds).flatMap {
      kind -> [(kind: Kind, topology: Topology)] in
      let own = tried.filter { $0.kind == kind }.compactMap { assessment($0.topology) }
      guard own.contains(where: otherSitesCouldFix) else { return [] }
      let failed = own.flatMap(\.failures).filter { $0.limit != 0 }.map(\.requirement)
      return objectives.filter { failed.contains($0.requirement) }.flatMap { _, value in
        // First with the other requirements in force, then without them.
        var others = initialLimits
        others[keyPath: value] = .max
        return [others, recovering].compactMap { limits in
          search.best(kind, within: limits) { $0[keyPath: value] }.map { (kind, $0.topology) }
        }
      }
    }
    try assess(extremes.map(\.topology))
    let groups = kinds.map { kind in
      (tried + extremes).filter { $0.kind == kind }.compactMap { assessment($0.topology) }
    }
    return makePlanResult(groups + [assessed.filter { $0.topology.shape == .current }])
  }

  /// Returns a result that lists the best passing layout of each group. A group without one
  /// contributes its fastest layout, or its closest to passing if no group has one.
  private func makePlanResult(_ groups: [[Assessment]]) -> PlanResult {
    let hasWinner = groups.joined().contains(where: \.failures.isEmpty)
    var shown = groups.compactMap { group in
      PlanResult.best(of: group.filter(\.failures.isEmpty))
        ?? (hasWinner ? group.first : group.min { $0.shortfall < $1.shortfall })
    }
    let passing = shown.filter(\.failures.isEmpty)
    let winner =
      (PlanResult.best(of: passing.filter(\.topology.isProduct)) ?? PlanResult.best(of: passing))?
      .topology
    shown.sort {
      ($0.topology == winner ? -1 : $0.failures.count, $0.latency) < (
        $1.topology == winner ? -1 : $1.failures.count, $1.latency
      )
    }
    return PlanResult(
      request: request, layouts: shown,
      others: groups.joined().filter { layout in !shown.contains { $0.topology == layout.topology }
      })
  }

  private var currentTopology: Topology? {
    request.current.map { plan in
      let used = plan.groups.flatMap(\.members).filter { !$0.joinsLater }.map(\.region)
      return Topology(.current, sites: Set(used).sorted().map { plan.sites[$0] })
    }
  }

  /// Returns the scenarios to simulate for `topology`: first the outage at the site nearest the
  /// largest group of users, then one per other failure domain that holds one of its members, and
  /// finally the loss of each of its failure domains in turn.
  func scenarios(of topology: Topology) throws(PlanningError) -> LayoutScenarios {
    var scenarios: [TopologyScenario] = []
    for site in [search.mainSite].compactMap(\.self) + topology.sites + topology.learners {
      let outage = Outage(at: site, request)
      guard !scenarios.contains(where: { $0.outage == outage }) else { continue }
      scenarios.append(
        try TopologyScenario(
          of: topology, losing: outage, for: request, measuresSteadyState: scenarios.isEmpty))
    }
    return LayoutScenarios(
      single: scenarios, inTurn: try RequirementsScenario(like: scenarios[0], for: request))
  }

  /// The estimates above which a layout is certain to fail a requirement.
  private var initialLimits: Estimate {
    var limits = Estimate.unlimited
    limits.slowestWrite = request.maxWriteP99?.nanoseconds ?? .max
    limits.lag = request.survives == .zone ? .max : request.rpo?.nanoseconds ?? .max
    limits.timeouts = clientTimeoutCount(within: request.downtimeLimit)
    limits.price = request.budget ?? .max
    return limits
  }

  /// Returns how many client timeouts fit into `time`, and at least one.
  private func clientTimeoutCount(within time: SimDuration) -> Int64 {
    max(1, (time.nanoseconds - 1) / request.clientTimeout.nanoseconds)
  }

  /// The estimate to minimize for each requirement that depends on the choice of sites.
  private var objectives:
    [(requirement: Assessment.Requirement, value: any WritableKeyPath<Estimate, Int64> & Sendable)]
  {
    [(.maxWriteP99, \.slowestWrite), (.rpo, \.lag), (.budget, \.price)]
  }

  /// Returns whether other sites could fix the failed requirements of `layout`.
  private func otherSitesCouldFix(_ layout: Assessment) -> Bool {
    !layout.failures.isEmpty && layout.failures.allSatisfy { $0.value != nil }
  }

  /// Returns limits that exclude `failed` and all layouts that would fail in the same way; nil if
  /// it passed, or if no other layout of its kind can do better.
  private func tightenedLimits(_ limits: Estimate, after failed: Assessment, _ estimate: Estimate)
    -> Estimate?
  {
    guard otherSitesCouldFix(failed) else { return nil }
    var limits = limits
    for failure in failed.failures {
      // Go only half of the way, as part of the excess may be noise that another layout lacks.
      let step = max(1, ((failure.value ?? 0) - (failure.limit ?? 0)) / 2)
      switch failure.requirement {
      case .maxWriteP99:
        limits.slowestWrite = min(limits.slowestWrite, estimate.slowestWrite - step)
      case .rpo: limits.lag = min(limits.lag, estimate.lag - step)
      case .budget: limits.members = min(limits.members, estimate.members - 1)
      case .rto where estimate.timeouts > 1:
        limits.timeouts = min(limits.timeouts, estimate.timeouts - 1)
      case .rto:
        // Only a shorter election timeout helps, and only if clients give up in time.
        let heartbeat = Topology.heartbeat(forRoundTrip: estimate.span)
        guard failed.topology.shape == .stretched, heartbeat > .milliseconds(100),
          request.clientTimeout.nanoseconds < failure.limit ?? 0
        else { return nil }
        limits.span = min(limits.span, max(100_000_000, estimate.span - max(10_000_000, step / 10)))
      case .survive, .reads, .capacity: return nil
      }
    }
    return limits
  }
}

extension Assessment {
  /// How far the layout is from passing: the number of failed requirements, and the sum of the
  /// factors by which it exceeds their limits.
  public var shortfall: (count: Int, factor: Double) {
    let factors = failures.map { failure -> Double in
      guard let value = failure.value, let limit = failure.limit else { return 1e12 }
      return Double(value) / Double(max(limit, 1_000_000))
    }
    return (factors.count, factors.reduce(0, +))
  }
}
