import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimStatistics

/// The simulated figures of one layout, and its verdict on each requirement. All times are in
/// nanoseconds. Figures that a requirement limits are those of the worst seed.
public struct Assessment: Sendable {
  /// The effect of one outage. Its downtime is the longer of those in a run of its own and in the
  /// run that has all outages in turn, where earlier outages may have moved the leader. Both
  /// include any downtime that follows the return of the lost members.
  public struct Impact: Sendable {
    /// The scenario and the outcome of the run with only this outage.
    public let scenario: TopologyScenario
    @Indirect public private(set) var outcome: Outcome
    /// The time without reads or without writes, for each entry of the request's users.
    public let downtimes: [Int64]
    /// The longest downtime of any user with each seed.
    public let downtimeBySeed: [Int64]
    /// Whether `outcome` has most of the longest downtime, so that it can name the cause.
    public let isExplainedByOutcome: Bool

    public var outage: Outage { scenario.outage }

    /// The replication lag before the outage; empty for a single cluster.
    public var steadyLag: Histogram { outcome.histogram(.syncLag, window: scenario.steadyState) }
  }

  public enum Requirement: String, CaseIterable, Sendable {
    case survive, reads, rto, rpo, maxWriteP99, budget, capacity
  }

  public struct Verdict: Sendable {
    public let requirement: Requirement
    /// The limit and the layout's value where the requirement is a number. A nil value is
    /// unbounded.
    public let limit: Int64?
    public let value: Int64?
    public let isMet: Bool
  }

  public let topology: Topology
  /// The effects of the outages that affect the layout. The first outage is the same for all
  /// layouts, and its run gives the steady state.
  public let impacts: [Impact]
  /// The median latencies for each entry of the request's users; nil if no request succeeded.
  public let writes: [Int64?]
  public let reads: [Int64?]
  /// The p99 write latency of the slowest region.
  public let writeP99: Int64?
  /// The bytes between regions in 30 days, and the monthly price in millionths of a dollar.
  public let traffic: Int64
  public let price: Int64
  /// The run that has all outages in turn.
  @Indirect private(set) var inTurn: (scenario: RequirementsScenario, outcome: Outcome)
  @Indirect private var request: PlanningRequest

  /// `outcomes` holds one outcome for each of `scenarios.plans`.
  init(_ scenarios: LayoutScenarios, outcomes: [Outcome], for request: PlanningRequest) {
    let (scenario, outcome) = (scenarios.single[0], outcomes[0])
    let inTurn = (scenario: scenarios.inTurn, outcome: outcomes[scenarios.single.count])
    let regions = request.users.map { Labels([.init(.region, $0.site.name)]) }
    func steadyValuesPerUserSite(_ metric: Metric, _ statistic: Statistic) -> [MetricValues] {
      regions.map { outcome.value(metric, statistic, filter: $0, window: scenario.steadyState) }
    }
    (topology, self.request) = (scenario.topology, request)
    writes = steadyValuesPerUserSite(.writeLatency, .p50).map(\.merged)
    reads = steadyValuesPerUserSite(
      request.needsLinearizableReads ? .readLatency : .staleReadLatency, .p50
    ).map(
      \.merged)
    let tails = [outcome, inTurn.outcome].flatMap { outcome in
      regions.flatMap {
        outcome.value(.writeLatency, .p99, filter: $0, window: scenario.steadyState).present
      }
    }
    writeP99 = writes.contains(nil) ? nil : tails.max()
    impacts = zip(scenarios.single, outcomes).map {
      Impact($0, outcome: $1, inTurn: inTurn, users: regions)
    }
    self.inTurn = inTurn
    let bytes = Int128(outcome.value(.wanBytes, .value).merged ?? 0)
    traffic = Int64(
      clamping: bytes * 2_592_000_000_000_000 / Int128(outcome.duration - outcome.warmup))
    let groups = scenario.plan.groups
    let members = groups.reduce(0) { $0 + $1.members.count }
    let trafficPrice = Int128(traffic) * Int128(request.prices.gigabyte) / 1_000_000_000
    let memberPrice = Int128(request.prices.member) * Int128(members)
    let clusterPrice = Int128(request.prices.cluster) * Int128(groups.count)
    price = Int64(clamping: trafficPrice + memberPrice + clusterPrice)
  }

  public var name: String { topology.name }
  public var plan: Plan { impacts[0].scenario.plan }
  public var memberCount: Int { plan.groups.reduce(0) { $0 + $1.members.count } }

  /// The mean of all users' median latencies, weighted by their shares and by the mix of requests.
  /// The outage in which it is highest counts for a tenth.
  public var latency: Int64 {
    let timeout = request.clientTimeout.nanoseconds
    func mean(_ writes: [Int64?], _ reads: [Int64?]) -> Int64 {
      request.weightedMean(
        zip(writes, reads).map {
          PlanningRequest.meanLatency(write: $0 ?? timeout, read: $1 ?? timeout)
        })
    }
    let inOutage = impacts.map { impact in
      // Users who are not served during the outage count in the downtime instead.
      func medians(_ metric: Metric, or usual: [Int64?]) -> [Int64?] {
        zip(request.users, usual).map { users, usual in
          let filter = Labels([.init(.region, users.site.name)])
          return downtime(in: impact) == nil
            ? usual
            : impact.outcome.value(metric, .p50, filter: filter, phase: .fault).merged ?? usual
        }
      }
      return mean(
        medians(.writeLatency, or: writes),
        medians(request.needsLinearizableReads ? .readLatency : .staleReadLatency, or: reads))
    }
    return PlanningRequest.rankedLatency(normal: mean(writes, reads), inOutage: inOutage.max() ?? 0)
  }

  /// Returns the longest downtime in `impact`, optionally without the users of the lost regions;
  /// nil if someone was not served again during the outage, or if no user is left to count.
  public func downtime(in impact: Impact, ignoringLostUsers: Bool = false) -> Int64? {
    let counted = zip(request.users, impact.downtimes).filter {
      !ignoringLostUsers || !impact.outage.destroys($0.0.site)
    }
    guard let longest = counted.map(\.1).max() else { return nil }
    return longest <= request.longestRecovery.nanoseconds ? longest : nil
  }

  /// Returns whether all users are served again during every outage.
  public func survives(ignoringLostUsers: Bool = false) -> Bool {
    impacts.allSatisfy { downtime(in: $0, ignoringLostUsers: ignoringLostUsers) != nil }
  }

  /// The outage with the longest downtime among the users that the requirements cover.
  public var worstImpact: Impact {
    impacts.dropFirst().reduce(impacts[0]) { worst, next in
      let times = [worst, next].map {
        downtime(in: $0, ignoringLostUsers: request.excusesLostUsers) ?? .max
      }
      return times[1] > times[0] ? next : worst
    }
  }

  /// The recovery time (RTO); nil if the layout does not recover.
  public var downtime: Int64? {
    downtime(in: worstImpact, ignoringLostUsers: request.excusesLostUsers)
  }

  /// The recovery point (RPO); nil if an outage can lose everything since the last backup.
  public var dataLoss: Int64? {
    let lostClusters = inTurn.outcome.value(.outageLostClusters, .value).present.max()
    return lostClusters == 0 ? inTurn.outcome.value(.outageDataLoss, .value).present.max() : nil
  }

  /// The largest number of acknowledged updates that conflicts overwrote in any one run.
  public var lostUpdates: Int64 {
    impacts.flatMap { $0.outcome.value(.lostUpdates, .value).present }.max() ?? 0
  }

  /// The verdict on each requirement of the request.
  public var verdicts: [Verdict] {
    func booleanVerdict(_ requirement: Requirement, _ isMet: Bool) -> Verdict {
      Verdict(requirement: requirement, limit: nil, value: nil, isMet: isMet)
    }
    func limitVerdict(_ requirement: Requirement, _ value: Int64?, _ limit: Int64?) -> Verdict? {
      limit.map { limit in
        Verdict(
          requirement: requirement, limit: limit, value: value,
          isMet: value.map { $0 <= limit } ?? false)
      }
    }
    let isOverloaded = impacts[0].outcome.hasData(.overloadOffered)
    return [
      booleanVerdict(.survive, downtime != nil),
      request.needsLinearizableReads ? booleanVerdict(.reads, plan.groups.count == 1) : nil,
      limitVerdict(.rto, downtime, request.rto?.nanoseconds),
      limitVerdict(.rpo, dataLoss, request.rpo?.nanoseconds),
      limitVerdict(.maxWriteP99, writeP99, request.maxWriteP99?.nanoseconds),
      limitVerdict(.budget, price, request.budget),
      isOverloaded ? booleanVerdict(.capacity, false) : nil,
    ].compactMap(\.self)
  }

  public var failures: [Verdict] { verdicts.filter { !$0.isMet } }
}

extension Assessment.Impact {
  /// `users` holds the label of each region with users.
  fileprivate init(
    _ scenario: TopologyScenario, outcome: Outcome,
    inTurn: (scenario: RequirementsScenario, outcome: Outcome), users: [Labels]
  ) {
    let requests = users.map { region in ["write", "read"].map { region.adding(.operation, $0) } }
    let alone = requests.map { kinds in
      kinds.map { outcome.value(.unserved, .value, filter: $0).perSeed.map { $0.value ?? 0 } }
    }
    let turns = inTurn.scenario.turns(of: scenario.outage)
    func timesBySeed(of kind: Labels) -> [Int64] {
      inTurn.outcome.runs.map { run in
        let gaps = run.downPeriods(of: .unserved, kind)
        return turns.map(gaps.overlap).max() ?? 0
      }
    }
    let times = zip(requests, alone).map { kinds, alone in alone + kinds.map(timesBySeed) }
    let longest = times.map { $0.joined().max() ?? 0 }
    (self.scenario, self.outcome, downtimes) = (scenario, outcome, longest)
    downtimeBySeed = outcome.runs.indices.map { seed in times.joined().map { $0[seed] }.max() ?? 0 }
    isExplainedByOutcome = 3 * (alone.joined().joined().max() ?? 0) >= 2 * (longest.max() ?? 0)
  }
}
