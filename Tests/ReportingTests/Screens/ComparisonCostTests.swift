import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting
@testable import FedsimScorecards

/// What a comparison says that Kubernetes clusters cost.
final class ComparisonCostTests: XCTestCase {
  private func outcome(_ cluster: String) throws -> Outcome {
    try simulate(yaml: "duration: 2s\nkubernetes: { podsPerNode: 0, rollout: false, \(cluster) }")
  }

  func testEachMachineIsPricedOnceAlsoInASavedResult() throws {
    try LongRun.require()
    let clusters = [
      "controlPlane: aws:us-east-1, nodes: 4", "controlPlane: managed:aws:us-east-1, nodes: 4",
      "controlPlane: aws:us-east-1, nodes: 1, podsOnControlPlane: true",
    ]
    let outcomes = try clusters.map { try ResultFile.decode(ResultFile.encode(outcome($0))) }
    var prices = InfrastructurePrices()
    prices.node = 100
    prices.managedControlPlane = 7
    prices.zoneGigabyte = 0
    XCTAssertEqual(
      ScorecardTable(outcomes, prices: prices).cards.map { $0[.cost]?.value }, [700, 407, 400])
  }

  func testTheVerdictCallsTheCheaperDesignCheaperAndGivesThePricesThatCount() throws {
    var outcomes = try ["managed:", ""].map {
      try outcome("controlPlane: \($0)aws:us-east-1, nodes: 60")
    }
    (outcomes[0].name, outcomes[1].name) = ("managed", "own")
    var prices = InfrastructurePrices()
    prices.node = 1_200_500_000
    let summary = ReportSummary(outcomes, prices: prices)
    let cost = try XCTUnwrap(summary.verdict().findings.first { $0.row == .cost }).brief
    XCTAssertTrue(cost.contains(/^Managed does better\. Own costs \$[\d,]+ more a month/), cost)
    let notes = summary.assumptions.joined()
    for words in ["$1,200.50 a month", "control plane $72 ("] {
      XCTAssertTrue(notes.contains(words), notes)
    }
  }

  func testMachinesArePricedOnlyIfAllScenariosHaveThem() throws {
    let small = try outcome("controlPlane: aws:us-east-1, nodes: 3")
    var older = small
    older.machines = nil
    XCTAssertTrue(ReportSummary([small, small]).assumptions.joined().contains("$138.24 a month"))
    let mixed = ReportSummary([small, older])
    XCTAssertEqual(mixed.table.cards.map { $0[.cost]?.value }, [nil, nil])
    XCTAssertTrue(mixed.assumptions.joined().contains("Machines are not priced"))
  }
}
