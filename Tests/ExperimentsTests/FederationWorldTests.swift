import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Local clusters over real Raft groups: what is copied, what a cut does, who answers a name.
final class FederationWorldTests: XCTestCase {
  private let rtt: [[Int64]] = [[0, 80, 100], [80, 0, 60], [100, 60, 0]]

  private func builder(_ services: [ServicePlan] = []) -> PlanBuilder {
    var builder = PlanBuilder(roundTripsInMilliseconds: rtt)
    builder.duration = .seconds(30)
    let fsync = SimDuration.milliseconds(1)
    builder.groups = rtt.indices.map {
      PlanBuilder.group("c\($0)", regions: [$0, $0, $0], disks: [fsync, fsync, fsync], leader: $0)
    }
    builder.loads = rtt.indices.map {
      PlanBuilder.load("writes", region: $0, group: $0, .fixed(gap: .milliseconds(250)))
    }
    builder.federation = FederationPlan(strategy: .peerWatch, services: services)
    return builder
  }

  private func scalar(_ result: SeedResult, _ metric: Metric, to name: LabelName, _ value: String)
    -> Int64
  {
    result.records.filter { $0.metric == metric && $0.labels[name] == value }.reduce(0) {
      if case .scalar(let value) = $1.value { return $0 + value }
      return $0
    }
  }

  private func convergence(_ result: SeedResult) throws -> Int64 {
    let record = try XCTUnwrap(result.records.first { $0.metric == .convergence })
    guard case .scalar(let value) = record.value else { return -1 }
    return value
  }

  func testCutHealsWithoutAListAndEveryCopyArrives() throws {
    try LongRun.require()
    var builder = builder()
    builder.faults = [
      ScenarioFault(
        kind: .partition(from: [.region(1)], to: [.region(0), .region(2)], bothWays: true),
        start: .at(.seconds(8)), duration: .seconds(8), text: "cut r1")
    ]
    let result = try Experiment(plan: builder.plan).run(seed: 4)
    // The writers of every region go on: their clusters are whole.
    XCTAssertEqual(result.records.filter { $0.metric == .operationsFailed }.count, 3)
    for region in ["r0", "r1", "r2"] {
      XCTAssertEqual(scalar(result, .operationsFailed, to: .region, region), 0)
      // In flight at the end: about a tenth of a second of four writes a second from two origins.
      XCTAssertLessThanOrEqual(scalar(result, .federationUnseen, to: .to, region), 8, region)
      XCTAssertEqual(scalar(result, .federationResyncs, to: .to, region), 0, region)
    }
    let healed = try convergence(result)
    XCTAssertTrue((1...10_000_000_000).contains(healed), "\(healed)")
    let lag = try XCTUnwrap(
      result.histogram(.syncLag, filter: Labels([.init(.from, "r0"), .init(.to, "r1")])))
    XCTAssertGreaterThan(lag.max, 8_000_000_000)
    let other = try XCTUnwrap(
      result.histogram(.syncLag, filter: Labels([.init(.from, "r0"), .init(.to, "r2")])))
    XCTAssertLessThan(other.max, 1_000_000_000)
  }

  func testLostRegionComesBackAndCatchesUp() throws {
    try LongRun.require()
    var builder = builder()
    builder.duration = .seconds(42)
    builder.faults = [
      ScenarioFault(
        kind: .regionLoss(region: 2), start: .at(.seconds(4)), duration: .seconds(12),
        text: "lose r2")
    ]
    let result = try Experiment(plan: builder.plan).run(seed: 5)
    XCTAssertEqual(result.violations, [])
    for region in ["r0", "r1", "r2"] {
      XCTAssertLessThanOrEqual(scalar(result, .federationUnseen, to: .to, region), 8, region)
    }
    XCTAssertLessThan(try convergence(result), 25_000_000_000)
  }

  func testOnlyTheOriginsClientsMayWriteAnObject() throws {
    var builder = builder()
    builder.duration = .seconds(7)
    var foreign = PlanBuilder.load(
      "foreign", region: 0, group: 0, .fixed(gap: .milliseconds(100)))
    foreign.ownership = .others
    builder.loads.append(foreign)
    let result = try Experiment(plan: builder.plan).run(seed: 6)
    XCTAssertGreaterThan(scalar(result, .operationsFailed, to: .region, "r0"), 40)
    XCTAssertEqual(scalar(result, .operationsFailed, to: .region, "r1"), 0)
  }

  func testNameIsAnsweredLocallyThenFromAfarWhenTheLocalEndpointsAreGone() throws {
    try LongRun.require()
    var service = ServicePlan(
      name: "api", namespace: "shop",
      backends: [.init(group: 0, endpoints: 3), .init(group: 1, endpoints: 3)])
    service.isHeadless = true
    var builder = builder([service])
    builder.federation?.headlessChoice = .nearest
    builder.loads = [0, 2].map { region in
      PlanBuilder.load(
        "lookups", region: region, group: region, .fixed(gap: .milliseconds(20)), .resolve)
    }
    builder.faults = [
      ScenarioFault(
        kind: .endpoints(service: 0, group: 0, ready: 0), start: .at(.seconds(15)),
        duration: nil, text: "r0 endpoints gone"),
      // The nearest backend of r2 is r1's.
      ScenarioFault(
        kind: .endpoints(service: 0, group: 1, ready: 0), start: .at(.seconds(22)),
        duration: nil, text: "r1 endpoints gone"),
    ]
    // r2 hears of it one way (30 ms) and one local commit later: one or two lookups are wrong, and
    // all others for as long as clients keep an answer.
    for (keeping, wrongs) in [(SimDuration.zero, Int64(1)...4), (.seconds(5), 5...255)] {
      builder.federation?.nameTTL = keeping
      let result = try Experiment(plan: builder.plan).run(seed: 7)
      let local = Double(scalar(result, .resolveLocalRatio, to: .region, "r0")) / 1_000_000
      let most = (14 + Double(keeping.nanoseconds) / 1_000_000_000) / 29
      XCTAssertTrue((14.0 / 29 - 0.02...most + 0.02).contains(local), "\(keeping): \(local)")
      XCTAssertEqual(scalar(result, .resolveLocalRatio, to: .region, "r2"), 0)
      let wrong = scalar(result, .resolveWrong, to: .region, "r2")
      XCTAssertTrue(wrongs.contains(wrong), "\(keeping): \(wrong)")
    }
  }
  /// r2 has no endpoints of its own and calls those of r1, the nearest, which are lost. The answer
  /// to its last lookup is used as long as it may be; if nobody withdraws them, so are the next.
  func testCallsGoToTheLostUntilTheyAreWithdrawn() throws {
    try LongRun.require()
    var service = ServicePlan(
      name: "api", namespace: "shop",
      backends: [.init(group: 0, endpoints: 3), .init(group: 1, endpoints: 3)])
    service.isHeadless = true
    for (stale, longest) in [(FederationPlan.StaleEndpoints.withdraw, 20...52), (.keep, 58...60)] {
      var builder = builder([service])
      builder.duration = .seconds(90)
      builder.federation?.staleEndpoints = stale
      builder.federation?.headlessChoice = .nearest
      var load = PlanBuilder.load(
        "calls", region: 2, group: 2, .fixed(gap: .milliseconds(100)), .call)
      load.timeout = .seconds(1)
      builder.loads = [load]
      builder.faults = [
        ScenarioFault(
          kind: .regionLoss(region: 1), start: .at(.seconds(20)), duration: .seconds(60),
          text: "lose r1")
      ]
      let result = try Experiment(plan: builder.plan).run(seed: 8)
      let time = scalar(result, .callsToDeadFor, to: .region, "r2") / 1_000_000_000
      XCTAssertTrue(longest.contains(Int(time)), "\(stale): \(time) s")
      let dead = scalar(result, .callsToDead, to: .region, "r2")
      XCTAssertEqual(Double(dead), Double(time) * 10, accuracy: 20, "ten a second")
      XCTAssertEqual(dead, scalar(result, .operationsFailed, to: .region, "r2"))
      let latency = try XCTUnwrap(result.histogram(.callLatency))
      XCTAssertEqual(Double(latency.min) / 1e6, 60, accuracy: 3, "one round trip, without a lookup")
    }
  }
}
