import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// The price in the verdict of a comparison sets the same clients in two designs side by side.
final class PriceTests: XCTestCase {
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
