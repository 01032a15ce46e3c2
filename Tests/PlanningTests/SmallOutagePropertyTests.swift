import FedsimControlPlane
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// The winner of a plan meets its RTO also in small outages and with seeds that it has not had.
final class SmallOutagePropertyTests: XCTestCase {
  func testAWinnerMeetsItsRTOWithoutAnyZoneOrNode() throws {
    var winners = 0
    _ = try Programs.release()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 100, long: 5)) {
      var draws = Draws(seed: seed, .operations, 0)
      let regions = Set((0..<2).map { _ in draws.pick(["us-east-1", "us-west-2", "eu-west-1"]) })
        .sorted()
      let (rto, application): (Int64, String) = draws.pick([
        (35, "--balancer anycast"), (60, "--balancer anycast"), (60, "--survive zone"),
        (120, "--utilization 80%"),
        (120, "--database quorum"), (180, "--database managed"),
        (180, "--database primary --promote-after 2m"),
        (150, "--database lock --survive zone"),
      ])
      // CI's sample searches the seeds for one winner of a request that needs only one region.
      let isSmall = regions.count == 1 && application.contains("--survive zone")
      if LongRun.isSample, winners > 0 || !isSmall { continue }
      let options =
        "--users \(regions.map { "\($0)=\(draws.int(in: 1...3))" }.joined(separator: ",")) "
        + "--nodes \(draws.int(in: 3...9)) --control-plane \(draws.pick(["managed", "self-run"])) "
        + "--rto \(rto)s --outage 7m \(application)"
      try withFolder { folder in
        guard let winner = try PrintedPlan(options, in: folder).winner else { return }
        winners += 1
        for kind in ["zoneLoss", "nodeLoss", "zoneLoss", "nodeLoss"] {
          let (downtime, fault) = try downtime(
            of: read("\(folder)/plan/\(winner)/normal.json"), after: kind, &draws)
          XCTAssertLessThanOrEqual(downtime, rto * 1_000_000_000, "\(options): \(winner), \(fault)")
        }
      }
    }
    XCTAssertGreaterThan(winners, 0)
  }

  func testTheWinnerForAnApplicationWithSinglePodsMeetsItsRTOWithoutEachZone() throws {
    var winners = 0
    _ = try Programs.release()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 1, long: 8)) {
      var draws = Draws(seed: seed, .operations, 1)
      let replicas = (0..<3).map { _ in draws.pick([1, 1, 2, 3, 4]) }
      let today = """
        kubernetes:
          { controlPlane: "managed:aws:us-east-1", nodes: \(draws.int(in: 3...9)), podsPerNode: 0 }
        services:
          - { name: web, replicas: \(replicas[0]), dependsOn: [api, auth] }
          - { name: api, replicas: \(replicas[1]) }
          - { name: auth, replicas: \(replicas[2]) }
        load: [{ from: "aws:us-east-1", operation: call, service: web, arrivals: { poisson: 4/s } }]
        """
      try withFolder { folder in
        try today.write(toFile: "\(folder)/today.yaml", atomically: true, encoding: .utf8)
        let plan = try PrintedPlan(
          "--current today.yaml --survive zone --rto 2m --outage 7m --seeds 1", in: folder)
        guard let winner = plan.winner else { return }
        winners += 1
        XCTAssertEqual(plan.verdict.contains("raise"), replicas.contains(1), today + plan.verdict)
        for zone in 0...2 {
          let (downtime, fault) = try downtime(
            of: read("\(folder)/plan/\(winner)/normal.json"), after: "zoneLoss", in: zone, &draws)
          XCTAssertLessThanOrEqual(downtime, 120_000_000_000, "\(today)\n\(winner), \(fault)")
        }
      }
    }
    XCTAssertGreaterThan(winners, 0)
  }

  /// Returns the users' downtime after a fault of `kind` at a random time, in `zone` or any other.
  private func downtime(
    of scenario: String, after kind: String, in zone: Int? = nil, _ draws: inout Draws
  ) throws -> (
    time: Int64, fault: String
  ) {
    func plan(_ overrides: [String]) throws -> Plan {
      let read = ScenarioReader.read(
        bytes: Array(scenario.utf8), name: "a.json", overrides: overrides)
      return try XCTUnwrap(read.plan, "\(read.diagnostics)")
    }
    let normal = try plan([])
    let region = normal.regions[
      draws.pick(normal.kubernetes.flatMap(\.pools).filter { $0.count > 0 }).region
    ].name
    let fault =
      #"{"at": "\#(draws.int(in: 15...30))s", "for": "7m", "kind": "\#(kind)", "#
      + #""region": "\#(region)", "zone": \#(zone ?? draws.int(in: 0...2))"#
      + (kind == "nodeLoss" ? #", "count": 1}"# : "}")
    let seed = UInt64(draws.int(in: 100...9_999))
    let outcome = try plan(["faults=[\(fault)]", "steps=[]", "expect=[]", "duration=10m"])
      .simulated(seed: seed)
    return (try XCTUnwrap(Scorecard(outcome)[.callDowntime]?.value), "\(fault), seed \(seed)")
  }
}
