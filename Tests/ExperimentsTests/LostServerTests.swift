import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// A cluster whose API server is gone while all else there lives.
final class LostServerTests: XCTestCase {
  /// Probes fail at once, and agents say so after 30 s, so that the hub moves the pods; those of
  /// the cluster run on beside them.
  func testAHubNoticesAndPodsRunTwice() throws {
    let text = try Repository.text(of: "scenarios/workload-failover.json")
    let crash = """
      faults=[{ "at": "10s", "for": "80s", "kind": "crash", "target": "aws:eu-west-1" }]
      """
    for (health, seconds) in [("kubefed", Int64(0)...11), ("karmadaPull", 30...45)] {
      let plan = ScenarioReader.read(
        bytes: Array(text.utf8), name: "s.json",
        overrides: [
          "duration=100s", "expect=[]", "groups.0.perRegion=1", crash,
          "load.0.arrivals.poisson=2/s", "load.1.arrivals.poisson=2/s",
          "federation.health=\(health)",
        ]
      ).plan
      let result = try XCTUnwrap(plan).simulated(seed: 1).runs[0]
      XCTAssertEqual(result.violations, [], health)
      let detected = try XCTUnwrap(
        result.histogram(.failover, filter: Labels([.init(.kind, "detected")])), health)
      XCTAssertEqual(detected.count, 1, health)
      XCTAssertTrue(seconds.contains(detected.max / 1_000_000_000), "\(health): \(detected.max)")
      XCTAssertNotNil(result.histogram(.doubleRun), health)
    }
  }
}
