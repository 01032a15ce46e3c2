import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimPlanning

final class PlannerTests: XCTestCase {
  private static let regions: [String] = [
    "aws:us-east-1", "aws:us-east-2", "aws:us-west-2", "aws:eu-west-1", "aws:eu-central-1",
    "aws:ap-southeast-1", "aws:sa-east-1", "gcp:europe-west1", "gcp:us-central1", "azure:eastus",
    "azure:westeurope",
  ]

  /// Returns a request with up to three user regions, `count` candidates and random requirements.
  private func request(candidates count: Int, _ draws: inout Draws) -> PlanningRequest {
    var pool = Self.regions
    let sites = (0...count).map { _ in
      Site(named: pool.remove(at: draws.int(in: 0...pool.count - 1)))
    }
    var request = PlanningRequest(
      users: sites.prefix(draws.int(in: 1...3)).map {
        .init(site: $0, weight: draws.int(in: 1...4))
      },
      candidates: Array(draws.oneIn(3) ? sites.suffix(count) : sites.prefix(count)))
    request.survives = draws.pick([.region, .region, .zone, .provider])
    request.needsLinearizableReads = draws.oneIn(2)
    request.allowsWaiting = draws.oneIn(5)
    request.rpo = draws.pick([nil, nil, .zero, .milliseconds(300)])
    request.rto = draws.pick([nil, .seconds(7)])
    request.maxWriteP99 = draws.pick([nil, nil, .milliseconds(400)])
    // Short outages keep the simulations small.
    (request.clientTimeout, request.givenOutage) = (.seconds(2), .seconds(10))
    return request
  }

  private func simulate(_ plans: [Plan]) throws -> [Outcome] {
    try plans.map { try $0.simulated() }
  }

  /// The saved scenario is read again, and the single outages are checked on their raw metrics.
  func testTheRecommendedLayoutMeetsTheRequirementsWhenItsScenariosAreRun() throws {
    try LongRun.require()
    var recommendations = 0
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 1, long: 4)) { draws in
      let request = request(candidates: 6, &draws)
      guard let best = try Planner(request).plan(simulate: simulate).recommended else { return }
      recommendations += 1
      let saved = ScenarioReader.read(bytes: Array(best.requirementsDocument.utf8), name: "a.json")
      XCTAssertEqual(saved.diagnostics.map(\.message), [])
      let judgement = Judgement(try simulate([try XCTUnwrap(saved.plan)])[0])
      XCTAssertEqual(judgement.exitCode, .done, best.requirementsDocument)
      for impact in best.impacts {
        for users in request.users
        where !request.excusesLostUsers || !impact.outage.destroys(users.site) {
          let region = Labels([.init(.region, users.site.name)])
          let downtime = impact.outcome.value(.unserved, .value, filter: region).merged ?? 0
          XCTAssertLessThan(downtime, (request.rto ?? request.outage).nanoseconds, best.name)
          XCTAssertGreaterThan(impact.outcome.histogram(.writeLatency, filter: region).count, 0)
        }
      }
    }
    XCTAssertGreaterThan(recommendations, 0)
  }

  func testNoLayoutOfABruteForceSearchDominatesTheRecommendedOne() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 1, long: 3)) { draws in
      let request = request(candidates: 3, &draws)
      let (planner, sites) = (Planner(request), request.candidates)
      let sets = sites.map { left in sites.filter { $0 != left } } + [sites]
      let all =
        sites.map { Topology(.zones, sites: [$0]) }
        + sites.map { leader in
          Topology(.stretched, sites: [leader] + sites.filter { $0 != leader })
        }
        + sets.flatMap { [Topology(.federated, sites: $0), Topology(.failover, sites: $0)] }
      let best = try planner.plan(simulate: simulate).recommended
      for topology in all {
        let scenarios = try planner.scenarios(of: topology)
        let other = Assessment(scenarios, outcomes: try simulate(scenarios.plans), for: request)
        guard other.failures.isEmpty else { continue }
        let best = try XCTUnwrap(best, "\(topology) meets the requirements")
        XCTAssertTrue(best.topology.isProduct || !topology.isProduct, "\(topology) can be built")
        guard topology.isProduct == best.topology.isProduct else { continue }
        XCTAssertFalse(other.dominates(best), "\(topology) beats \(best.topology)")
        XCTAssertLessThan(best.latency, other.latency * 11 / 10 + 2_000_000, "\(topology)")
      }
    }
  }

  /// The member in us-east-1 returns when Singapore leads. Until the leader notices that its old
  /// streams are dead, 30 s after the loss, the pipeline cannot carry that member's messages.
  func testTheDowntimeAfterARegionsReturnCountsForItsOutage() throws {
    try LongRun.require()
    let sites = ["gcp:us-central1", "aws:us-east-1", "aws:ap-southeast-1"].map { Site(named: $0) }
    let users = [Site(named: "aws:us-east-2"), sites[0], sites[2]]
    var request = PlanningRequest(
      users: users.map { .init(site: $0, weight: 1) }, candidates: sites)
    (request.clientTimeout, request.givenOutage) = (.seconds(2), .seconds(10))
    request.allowsWaiting = true
    let scenarios = try Planner(request).scenarios(of: Topology(.stretched, sites: sites))
    let outcomes = try simulate(scenarios.plans)
    let layout = Assessment(scenarios, outcomes: outcomes, for: request)
    let gaps = try XCTUnwrap(outcomes.last).value(.outage, .value).merged ?? 0
    XCTAssertGreaterThan(gaps, request.outage.nanoseconds, "no downtime outlasts an outage")
    XCTAssertGreaterThanOrEqual(layout.impacts.flatMap(\.downtimes).max() ?? 0, gaps * 9 / 10)
  }

  func testFewerCandidatesNeverGiveAFasterLayout() {
    forEverySeed(count: LongRun.choose(quick: 20, long: 100)) { draws in
      let wide = request(candidates: 8, &draws)
      var narrow = wide
      narrow.candidates = wide.candidates.filter { _ in !draws.oneIn(3) }
      // A cluster of three is an extended cluster's rival, so the two kinds are judged together.
      let families: [[TopologySearch.Kind]] = [[.zones], [.stretched, .extended], [.failover]]
      for kinds in families {
        let latencies = [wide, narrow].map { request in
          kinds.compactMap { TopologySearch(request).best($0)?.estimate.latency }.min()
        }
        guard let narrowed = latencies[1] else { continue }
        XCTAssertLessThanOrEqual(
          latencies[0] ?? .max, narrowed + PlanningRequest.tieMargin(at: narrowed), "\(kinds)")
      }
    }
  }

  func testSeveralLearnersAreOfferedOnlyIfTheCurrentEtcdAllowsThem() throws {
    let sites = Self.regions.prefix(7).map { Site(named: $0) }
    var request = PlanningRequest(
      users: sites.map { .init(site: $0, weight: 1) }, candidates: sites)
    for (version, allowsSeveral) in [("3.5", false), ("3.6", true)] {
      let today = """
        { "duration": "10s", "regions": ["aws:us-east-1"],
          "groups": [{ "name": "etcd", "perRegion": 3, "version": "\(version)" }] }
        """
      request.current = try XCTUnwrap(
        ScenarioReader.read(bytes: Array(today.utf8), name: "a.json").plan)
      let learners = TopologySearch(request).best(.extended)?.topology.learners ?? []
      XCTAssertEqual(learners.count > 1, allowsSeveral, version)
    }
  }

  func testALayoutSurvivesOnlyIfTheUsersOfTheLostRegionAreServedAgain() throws {
    try LongRun.require()
    let sites = ["aws:us-east-1", "aws:us-east-2"].map { Site(named: $0) }
    var request = PlanningRequest(
      users: sites.map { .init(site: $0, weight: 1) }, candidates: sites)
    (request.clientTimeout, request.givenOutage) = (.seconds(2), .seconds(10))
    let strict = try Planner(request).plan(simulate: simulate)
    XCTAssertEqual(strict.recommended?.topology.shape, .failover)
    XCTAssertGreaterThan(strict.recommended?.dataLoss ?? 0, 0)
    let peers = try XCTUnwrap(strict.layouts.first { $0.topology.shape == .federated })
    XCTAssertFalse(peers.survives())
    XCTAssertTrue(peers.survives(ignoringLostUsers: true))
    XCTAssertEqual(Set(strict.layouts.map { $0.impacts[0].outage }).count, 1)

    request.rpo = .zero
    XCTAssertNil(try Planner(request).plan(simulate: simulate).recommended)
  }
}

extension Assessment {
  /// Returns whether this layout is at least as good as `other` on every measure, and better on
  /// one.
  fileprivate func dominates(_ other: Assessment) -> Bool {
    func measures(_ layout: Assessment) -> [Int64] {
      let rest: [Int64?] = [
        layout.writeP99, layout.downtime, layout.dataLoss, layout.price, Int64(layout.memberCount),
      ]
      return [layout.writes, layout.reads, rest].joined().map { $0 ?? .max }
    }
    let (own, others) = (measures(self), measures(other))
    return own != others && zip(own, others).allSatisfy { $0 <= $1 }
  }
}
