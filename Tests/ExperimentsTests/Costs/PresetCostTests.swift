import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// A preset spends its rate limits on the calls that its card lists.
final class PresetCostTests: XCTestCase {
  private func run(
    _ federation: String, load: String, seconds: Int, clusters: Int = 1,
    from: String = "aws:us-east-1"
  ) throws
    -> Outcome
  {
    try simulate(
      yaml: """
        {
        "regions": ["aws:us-east-1", "aws:us-east-2"], "duration": "\(seconds)s", "warmup": "2s",
        "groups": [{ "name": "local", "perRegion": 1, "clusters": \(clusters),
          "heartbeat": "500ms", "electionTimeout": "5s" }],
        "federation": { \(federation) }, "load": [{ "from": "\(from)", \(load) }]
        }
        """)
  }

  /// Returns the changes that arrive per second under overload, from two runs of different length.
  private func ceiling(_ federation: String) throws -> Double {
    let load =
      #""arrivals": { "fixed": "60/s" }, "during": ["2s", "20s"], "#
      + #""keys": { "count": 2000, "exist": true, "choice": "sequential" }"#
    let delivered = try [20, 40].map { seconds in
      try run(federation, load: load, seconds: seconds).value(.changesDelivered, .value).merged ?? 0
    }
    return Double(delivered[1] - delivered[0]) / 20
  }

  func testAnExporterDeliversItsLimitDividedByItsCalls() throws {
    try LongRun.require()
    XCTAssertEqual(try ceiling(#""preset": "lighthouse""#), 5.0 / 4, accuracy: 0.1)
    XCTAssertEqual(try ceiling(#""preset": "linkerd""#), 5.0 / 2, accuracy: 0.1)
    XCTAssertEqual(try ceiling(#""preset": "clustermesh""#), 20, accuracy: 0.5)
    let mirror = #""preset": "make-mirror", "controllers": { "exports": "3/s" }"#
    XCTAssertEqual(try ceiling(mirror), 3, accuracy: 0.1)
  }

  func testRaisingTheExportLimitLeavesThatOfTheImporter() throws {
    try LongRun.require()
    let raised = #""preset": "lighthouse", "controllers": { "exports": "unlimited" }"#
    XCTAssertEqual(try ceiling(raised), 5.0 / 2, accuracy: 0.1)
  }

  func testTheStatusOfAWorkloadSpendsTheLimitOfAKarmadaHub() throws {
    try LongRun.require()
    func lag(_ resource: String) throws -> Double {
      try run(
        #""preset": "karmada-push""#,
        load: #""arrivals": { "fixed": "8/s" }, "resource": "\#(resource)", "#
          + #""keys": { "count": 400, "exist": true, "choice": "sequential" }"#, seconds: 40
      ).seconds(.syncLag, .max)
    }
    XCTAssertLessThan(try lag("ConfigMap"), 0.5)
    XCTAssertGreaterThan(try lag("Deployment"), 2)
  }

  func testAHubWritesTheWorksOfAnObjectOneAfterTheOther() throws {
    func lag(clusters: Int) throws -> Double {
      try run(
        #""preset": "karmada-pull""#, load: #""arrivals": { "every": "4s" }"#, seconds: 20,
        clusters: clusters
      ).seconds(.syncLag, .max)
    }
    XCTAssertGreaterThan(try lag(clusters: 10) - lag(clusters: 2), 16 * 0.005)
  }

  /// `simulate` fails for a violation.
  func testEveryKindOfWriteIsReplicatedWithoutAViolation() throws {
    try LongRun.require()
    let loads = [
      #""mix": { "put": 1, "update": 1 }"#, #""mix": { "put": 1, "txn": 1 }, "txn": { "puts": 3 }"#,
      #""mix": { "put": 3, "deleteRange": 1 }, "range": { "keys": 3 }"#,
    ].map { $0 + #", "arrivals": { "poisson": "3/s" }, "keys": { "count": 20 }"# }
    let lease = #""operation": "lease", "clients": 1, "lease": { "ttl": "8s", "abandonAt": "5s" }"#
    for federation in [#""strategy": "peerWatch""#, #""preset": "karmada-pull""#] {
      for load in loads + [lease] {
        let outcome = try run(federation, load: load, seconds: 20, from: "everywhere")
        XCTAssertGreaterThan(outcome.histogram(.syncLag).count, 0, load)
      }
    }
  }

  func testAPeriodicPassDelaysChangesByItsCalls() throws {
    try LongRun.require()
    let load =
      #""arrivals": { "fixed": "1/s" }, "resource": "Service", "#
      + #""keys": { "count": 110, "exist": true }"#
    for federation in [#""preset": "linkerd""#, #""preset": "lighthouse", "compareEvery": "1m""#] {
      let lag = try run(federation, load: load, seconds: 110).seconds(.syncLag, .max)
      XCTAssertEqual(lag, 21, accuracy: 6, federation)
    }
  }
}
