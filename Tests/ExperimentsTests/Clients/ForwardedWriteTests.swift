import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import XCTest

/// Operations of several requests, each of which the client's own cluster forwards to a hub.
final class ForwardedWriteTests: XCTestCase {
  func testEveryRequestOfAnOperationGoesThroughTheClientsOwnCluster() throws {
    for (operation, requests) in [(#""operation": "update""#, 1.0), (#""chain": 2"#, 2)] {
      let text = """
        { "duration": "10s", "regions": ["r0", "r1"],
          "links": [{ "between": ["r0", "r1"], "rtt": "100ms", "jitter": "none" }],
          "groups": [{ "name": "local", "perRegion": 1 }], "federation": { "strategy": "hubPull" },
          "load": [{ "from": "r1", "arrivals": { "fixed": "1/s" }, \(operation) }] }
        """
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "forwarded")
      let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
      let outcome = try plan.simulated()
      XCTAssertEqual(outcome.value(.operationsFailed, .value).merged, 0, operation)
      let metric: Metric = operation.contains("update") ? .updateLatency : .writeLatency
      let median = try XCTUnwrap(outcome.value(metric, .p50).merged, operation)
      XCTAssertEqual(
        Double(median), requests * 105e6, accuracy: 10e6, "a round trip to the hub each")
    }
  }
}
