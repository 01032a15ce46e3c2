import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// The figure and the cause that are found for well-understood failures.
final class ReportedCauseTests: XCTestCase {
  private let regions: String =
    "regions: [{ name: a, rtt: { b: 10ms, c: 10ms } }, { name: b, rtt: { c: 10ms } }, c]"
  private let timers: String =
    "nodeGrace: 20s, toleration: 10s, rollout: false, "
    + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms }"
  private let users: String =
    "load: [{ from: [a, b], operation: call, arrivals: { poisson: 4/s } }]"

  private func analysis(_ seconds: Int, _ cluster: String, _ rest: String...) throws -> Analysis {
    try Analysis(
      """
      duration: \(seconds)s
      \(regions)
      kubernetes: { \(cluster), \(timers) }
      \(rest.joined(separator: "\n"))
      """)
  }

  func testALostQuorumIsNamedAndNeverCountsAsRecovered() throws {
    try LongRun.require()
    let found = try analysis(
      70, "controlPlane: { a: 2, b: 1 }, nodes: { a: 1, b: 1 }, podsPerNode: 0",
      "services: [{ name: shop, replicas: 4, globalBalancer: anycast }]", users,
      "faults: [{ at: 10s, kind: regionLoss, region: a }]")
    for row: ScoreRow in [.callDowntime, .apiDowntime, .deployBlocked, .podsMissingFor] {
      XCTAssertEqual(found.card[row]?.isUnrecovered, true, row.rawValue)
    }
    XCTAssertEqual(try found.finding().cause?.kind, .blocker(.noQuorum))
    XCTAssertFalse(found.keys.contains("kubernetes.nodeGrace"), found.summary)
  }

  func testPodsOfADeletedNodeAreMissingUntilTheAutoscalerHasAddedOne() throws {
    try LongRun.require()
    let found = try analysis(
      200,
      "controlPlane: { a: 1 }, nodes: { b: 2 }, podsPerNode: 2, maxPods: 2, "
        + "deleteLostNodesAfter: 5s, autoscaler: { nodeStart: 70s }",
      "faults: [{ at: 5s, kind: nodeLoss, count: 1 }]")
    XCTAssertEqual(found.card[.podsMissingFor]?.isUnrecovered, false, found.summary)
    XCTAssertGreaterThan(found.card[.podsMissingFor]?.value ?? 0, 100_000_000_000, found.summary)
    XCTAssertEqual(try found.finding().cause?.kind, .blocker(.newNode))
  }

  func testPodsBehindAPartitionAndARollingUpdateAreNotMissing() throws {
    let found = try analysis(
      40, "controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, podsPerNode: 0",
      "services: [{ name: shop, replicas: 8, routing: region }]", users,
      "steps: [{ at: 1s, do: updateDeployment }]",
      "faults: [{ at: 20s, for: 10s, kind: partition, isolate: b }]")
    XCTAssertEqual(found.card[.podsMissingFor]?.value, 0, found.summary)
    XCTAssertEqual(found.card[.podsDown]?.value, 0, found.summary)
  }

  func testAHardSpreadIsNamedForPendingPods() throws {
    try LongRun.require()
    let found = try analysis(
      70, "controlPlane: { b: 1 }, nodes: { a: 3 }, podsPerNode: 0",
      "services: [{ name: shop, replicas: 3, spread: hard }]",
      "steps: [{ at: 50s, do: scaleDeployment, replicas: 9 }]",
      "faults: [{ at: 2s, kind: nodeLoss, region: a, zone: 0 }]")
    found.expect(.blocker(.spread))
  }
}
