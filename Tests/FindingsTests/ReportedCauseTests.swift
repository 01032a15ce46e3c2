import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The figure and the cause that a report gives for well-understood failures.
final class ReportedCauseTests: XCTestCase {
  private let regions: String =
    "regions: [{ name: a, rtt: { b: 10ms, c: 10ms } }, { name: b, rtt: { c: 10ms } }, c]"
  private let timers: String =
    "nodeGrace: 20s, toleration: 10s, rollout: false, "
    + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms }"
  private let users: String =
    "load: [{ from: [a, b], operation: call, arrivals: { poisson: 4/s } }]"

  private func report(_ seconds: Int, _ cluster: String, _ rest: String...) throws -> PrintedReport
  {
    try PrintedReport.of(
      """
      duration: \(seconds)s
      \(regions)
      kubernetes: { \(cluster), \(timers) }
      \(rest.joined(separator: "\n"))
      """)
  }

  func testALostQuorumIsNamedAndNeverCountsAsRecovered() throws {
    try LongRun.require()
    let report = try report(
      70, "controlPlane: { a: 2, b: 1 }, nodes: { a: 1, b: 1 }, podsPerNode: 0",
      "services: [{ name: shop, replicas: 4, globalBalancer: anycast }]", users,
      "faults: [{ at: 10s, kind: regionLoss, region: a }]")
    for row in ["callDowntime", "apiDowntime", "deployBlocked", "podsMissingFor"] {
      XCTAssertEqual(report[row]?.status, "notRecovered", row)
    }
    XCTAssertTrue(
      report.verdict[0].hasSuffix("because of the loss of etcd's quorum."), report.screen)
    XCTAssertTrue(report.screen.contains(" s, ongoing"), report.screen)
    XCTAssertFalse(report.screen.contains("nodeGrace"), report.screen)
  }

  func testPodsOfADeletedNodeAreMissingUntilTheAutoscalerHasAddedOne() throws {
    try LongRun.require()
    let report = try report(
      200,
      "controlPlane: { a: 1 }, nodes: { b: 2 }, podsPerNode: 2, maxPods: 2, "
        + "deleteLostNodesAfter: 5s, autoscaler: { nodeStart: 70s }",
      "faults: [{ at: 5s, kind: nodeLoss, count: 1 }]")
    XCTAssertEqual(report["podsMissingFor"]?.status, "measured", report.screen)
    XCTAssertGreaterThan(report["podsMissingFor"]?.value ?? 0, 100_000_000_000, report.screen)
    XCTAssertTrue(report.verdict[0].contains("autoscaler"), report.screen)
  }

  func testPodsBehindAPartitionAndARollingUpdateAreNotMissing() throws {
    let report = try report(
      40, "controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, podsPerNode: 0",
      "services: [{ name: shop, replicas: 8, routing: region }]", users,
      "steps: [{ at: 1s, do: updateDeployment }]",
      "faults: [{ at: 20s, for: 10s, kind: partition, isolate: b }]")
    XCTAssertEqual(report["podsMissingFor"]?.value, 0, report.screen)
    XCTAssertEqual(report["podsDown"]?.value, 0, report.screen)
  }

  func testAHardSpreadIsNamedForPendingPods() throws {
    try LongRun.require()
    let report = try report(
      70, "controlPlane: { b: 1 }, nodes: { a: 3 }, podsPerNode: 0",
      "services: [{ name: shop, replicas: 3, spread: hard }]",
      "steps: [{ at: 50s, do: scaleDeployment, replicas: 9 }]",
      "faults: [{ at: 2s, kind: nodeLoss, region: a, zone: 0 }]")
    XCTAssertTrue(
      report.screen.replacing("\n", with: " ").contains("spread constraint"), report.screen)
  }
}
