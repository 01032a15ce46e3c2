import FedsimResults
import FedsimRunner
import FedsimTestSupport
import XCTest

/// A report says where its figures rest on a shortcut or on too few calls.
final class MeasurementNoteTests: XCTestCase {
  private func report(nodes: Int, _ rest: String, _ options: String...) -> String {
    let stage = Stage(
      input: """
        kubernetes: { controlPlane: { "aws:us-east-1": 1 }, nodes: \(nodes), podsPerNode: 0,
          rollout: false }
        \(rest)
        """, simulator: .fastest)
    XCTAssertEqual(stage.run(["run", "-", "--seeds", "1"] + options), .done, stage.complained)
    return stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  func testSkippedRenewalsAreNamedWithTheCauses() {
    for (nodes, isSkipped) in [(120, true), (3, false)] {
      let text = report(nodes: nodes, "duration: 5s", "--chart", "why")
      XCTAssertEqual(text.contains("--set skipIdleHeartbeats=false"), isSkipped, text)
    }
  }

  func testTooFewConnectionsForAFaultOfOnePodAreNamed() {
    for (count, areTooFew) in [(5, true), (6, false)] {
      let text = report(
        nodes: 3,
        """
        duration: 10s
        services: [{ name: shop, replicas: 3 }]
        load: [{ from: "aws:us-east-1", operation: call, connection: http2,
          connectionCount: \(count), arrivals: { fixed: 20/s } }]
        faults: [{ at: 5s, kind: nodeLoss, count: 1 }]
        """)
      XCTAssertEqual(text.contains("so few connections"), areTooFew, text)
    }
  }

  func testARateThatIsTooLowToMeasureTheDowntimeIsNamed() throws {
    try LongRun.require()
    for (rate, isTooLow) in [("10/m", true), ("20/s", false)] {
      let text = report(
        nodes: 3,
        """
        duration: 30s
        services: [{ name: shop, replicas: 1 }]
        load: [{ from: "aws:us-east-1", operation: call, arrivals: { fixed: \(rate) } }]
        faults: [{ at: 5s, for: 15s, kind: podCrash, service: shop }]
        """)
      XCTAssertEqual(text.contains("too few calls"), isTooLow, text)
    }
  }
}
