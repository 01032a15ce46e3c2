import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// The verdict of a comparison gives a cause or a price only for the clients that have it.
final class VerdictScopeTests: XCTestCase {
  /// Pauses of the leader, in which no request is answered, and then its crash.
  private static let scenario: String = """
    format: fedsim.scenario/1
    regions: [us-east-1, us-east-2, us-west-2]
    duration: 200s
    groups: [{ name: etcd, members: { us-east-1: 1, us-east-2: 1, us-west-2: 1 } }]
    load:
      - { from: [us-east-1, us-east-2, us-west-2], operation: put, arrivals: { poisson: 10/s } }
      - from: [us-east-1, us-east-2, us-west-2]
        operation: linearizableGet
        arrivals: { poisson: 10/s }
    faults:
      - { at: 20s, every: 20s, times: 5, for: 3s, kind: pause, target: leader }
      - { at: 140s, for: 30s, kind: crash, target: leader }
    """

  func testATripToOneRegionIsNotTheCauseInEveryRegion() throws {
    try LongRun.require()
    let text = """
      format: fedsim.scenario/1
      duration: 10s
      regions: [{ name: a, rtt: { b: 70ms, c: 70ms } }, { name: b, rtt: { c: 70ms } }, c]
      groups: [{ name: local, perRegion: 1 }]
      federation: { preset: clustermesh }
      services: [{ name: shop, endpoints: { a: 2, b: 2, c: 2 } }]
      load: [{ from: [a, b, c], operation: call, service: shop, arrivals: { poisson: 20/s } }]
      """
    let outcomes = try ["all", "localFirst"].map {
      try simulate(yaml: text, ["endpointChoice=" + $0])
    }
    let lead = ReportSummary(outcomes).verdict(isBrief: false).findings[0].text
    let match = lead.firstMatch(of: /in every region .*; in (\w), that is .* trip to shop in (\w)/)
    XCTAssertNotEqual(try XCTUnwrap(match, lead).1, match?.2, lead)
  }

  func testTheTripOfDistantClientsIsNotBlamedOnRaft() throws {
    try LongRun.require()
    func cause(with members: String) throws -> String {
      let outcomes = try ["us-east-1: 3", members].map { layout in
        try simulate(
          yaml: """
            format: fedsim.scenario/1
            duration: 10s
            regions: [us-east-1, us-west-2, eu-west-1, eu-west-2, eu-central-1]
            groups: [{ name: etcd, members: { \(layout) } }]
            load: [{ from: us-east-1, operation: put, arrivals: { poisson: 20/s } }]
            """)
      }
      return ReportSummary(outcomes).verdict(isBrief: false).findings[0].text
    }
    let distant = try cause(with: "eu-west-1: 1, eu-west-2: 1, eu-central-1: 1")
    XCTAssert(
      distant.contains("because of the round trips") && !distant.contains("Raft's"), distant)
    let stretched = try cause(with: "us-east-1: 1, us-west-2: 1, eu-west-1: 1")
    XCTAssert(stretched.contains("Raft's messages cross regions"), stretched)
  }

  func testAPriceHasTheClearlyLowerFigureOfTheRivalAndFollowsTheLeaderChanges() throws {
    try LongRun.require()
    let outcomes = try ["1s", "10s"].map { timeout in
      let read = ScenarioReader.read(
        bytes: Array(Self.scenario.utf8), name: timeout + ".yaml",
        overrides: ["electionTimeout=" + timeout])
      let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
      return plan.outcome(of: try [4, 5, 6].flatMap { try plan.simulated(seed: $0).runs })
    }
    let summary = ReportSummary(outcomes)
    let first = summary.verdict(isBrief: true).findings[0].text
    XCTAssert(first.contains("leader of etcd changes up to 6 times"), first)
    let prices = summary.verdict(isBrief: false).findings.filter(\.isPrice).map(\.text)
    XCTAssertFalse(prices.isEmpty)
    for price in prices {
      let match = try XCTUnwrap(price.firstMatch(of: /takes (\d+) ms .*against (\d+) ms/), price)
      let (own, rival) = (try XCTUnwrap(Int(match.1)), try XCTUnwrap(Int(match.2)))
      XCTAssertGreaterThan(own * 10, rival * 11, price)
    }
  }
}
