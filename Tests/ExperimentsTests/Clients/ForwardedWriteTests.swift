import ScenarioTesting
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
      let result = try Scenario(yaml: text).run()
      try result.expect("client.failed = 0")
      let kind = operation.contains("update") ? "update" : "write"
      let median = try result.duration("client.\(kind).latency p50") / .milliseconds(1)
      XCTAssertEqual(median, requests * 105, accuracy: 10, "a round trip to the hub each")
    }
  }
}
