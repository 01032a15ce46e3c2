import FedsimResults
import FedsimTestSupport
import XCTest

/// Hubs and agents as processes that hold a Lease.
final class AgentElectionTests: XCTestCase {
  private typealias Small = SmallClusters

  /// Writes from all regions, and the lag of those in the two minutes from 10 s on.
  private let writes: String = """
    load: [{ from: [a, b, c], to: hub, operation: put, arrivals: { poisson: 1/s },
      keys: { exist: true } }]
    expect: [{ metric: federation.syncLag, stat: p50, during: [10s, 130s], below: 5s }]
    """
  private let lightHub: String =
    "{ name: hub, members: { a: 1, b: 1, c: 1 }, heartbeat: 500ms, electionTimeout: 2500ms }"
  /// A member in a region that no test loses.
  private let far: String = """
    regions: [{ name: a, rtt: { b: 40ms, c: 80ms, d: 50ms } },
      { name: b, rtt: { c: 60ms, d: 50ms } }, { name: c, rtt: { d: 50ms } }, d]
    """
  private let member: String = "{ name: one, members: { d: 1 } }"

  private func medianLag(_ outcome: Outcome) -> Double {
    XCTAssertEqual(outcome.runs[0].violations.map(\.text), [])
    let lag = outcome.value(.syncLag, .p50, window: outcome.rules[0].window).merged
    return lag.map { Double($0) / 1e9 } ?? .nan
  }

  func testAHubOverThreeRegionsSurvivesTheLossOrIsolationOfEach() throws {
    try LongRun.require()
    let clusters = [
      "groups: [\(lightHub), \(member)]",
      "groups: [\(member)]\nkubernetes: \(Small.cluster("hub", in: "all", nodes: 0))",
    ]
    let faults = ["a", "b", "c"].map { "regionLoss, region: \($0)" } + ["partition, isolate: a"]
    let cases = clusters.flatMap { hub in faults.map { (hub, $0) } }
    for (hub, fault) in LongRun.sample(LongRun.cases(cases), every: 7) {
      for mode in fault == faults[0] ? LongRun.cases(["pull", "push"]) : ["pull"] {
        let outcome = try simulate(
          yaml: """
            duration: 135s
            \(far)
            \(hub)
            federation: { preset: karmada-\(mode), hub: hub }
            faults: [{ at: 10s, for: 2m, kind: \(fault) }]
            \(writes)
            """)
        XCTAssertLessThan(medianLag(outcome), 0.5, "\(mode) \(fault) \(hub)")
      }
    }
  }

  func testACrashedHubIsReplacedWhenItsLeaseExpiresAndMarksNoMember() throws {
    try LongRun.require()
    for hub in [
      "groups: [\(lightHub), \(member)]",
      "groups: [\(member)]\nkubernetes: \(Small.cluster("hub", in: "all", nodes: 0))",
    ] {
      let outcome = try simulate(
        yaml: """
          duration: 70s
          \(far)
          \(hub)
          federation: { preset: karmada-push, hub: hub, evictAfter: 0s }
          faults: [{ at: 10s, kind: crash, process: agent, target: hub/leader }]
          \(writes)
          """)
      XCTAssertEqual(outcome.seconds(.syncLag), 18, accuracy: 5, hub)
      XCTAssertEqual(outcome.sum(.operationsFailed), 0, hub)
      XCTAssertFalse(outcome.hasData(.failover), hub)
    }
  }

  func testPodsKeepServingWhileTheHubsControllersAreDown() throws {
    let outcome = try Small.run(
      "federation: { preset: karmada-pull, evictAfter: 0s }", for: 95,
      steps: "{ at: 10s, do: updateDeployment }",
      faults: "{ at: 5s, for: 60s, kind: crash, process: agent, target: a }",
      "load: [{ from: [a], operation: call, arrivals: { fixed: 2/s } }]")
    // The restarted candidate waits for the Lease of its predecessor.
    XCTAssertEqual(outcome.seconds(.deployBlocked, .value), 60 + 17, accuracy: 3)
    XCTAssertEqual(outcome.seconds(until: "placed", in: "hub"), 55 + 17, accuracy: 3)
    XCTAssertEqual(outcome.sum(.blastRadius, [.kind: "controlPlane"]), 1_000_000)
    XCTAssertEqual([outcome.sum(.apiDowntime), outcome.sum(.callsFailed)], [0, 0])
    XCTAssertFalse(outcome.hasData(.failover), "the API servers kept storing the heartbeats")
  }

  func testAFaultWakesOnlyTheClustersThatItTouches() throws {
    try LongRun.require()
    func events(_ faults: String) throws -> Double {
      let outcome = try simulate(
        yaml: """
          duration: 40s
          \(Small.regions)
          groups: [{ name: hub, members: { a: 3 } }, { name: m, perRegion: 3, clusters: 25 }]
          federation: { strategy: hubPull, hub: hub, placement: { clusters: 2 } }
          load: [{ from: a, to: hub, operation: put, arrivals: { poisson: 2/s } }]
          faults: [\(faults)]
          """)
      XCTAssertEqual(outcome.runs[0].violations.map(\.text), [])
      XCTAssertEqual(outcome.sum(.federationUnseen), 0, accuracy: 2)
      return Double(outcome.runs[0].events)
    }
    let quiet = try events("")
    for fault in ["regionLoss, region: b", "partition, isolate: b", "zoneLoss, region: c, zone: 0"]
    {
      XCTAssertLessThan(try events("{ at: 5s, for: 10s, kind: \(fault) }"), 2 * quiet, fault)
    }
  }
}
