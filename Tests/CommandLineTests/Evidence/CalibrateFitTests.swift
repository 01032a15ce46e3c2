import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// `fedsim calibrate` as a command.
final class CalibrateFitTests: XCTestCase {
  static let measurement = """
    { "members": ["x", "y", "z"], "leader": "x", "data_dir": "tmpfs",
      "rtt_ms": [[0, 9, 9], [9, 0, 9], [9, 9, 0]],
      "latency_ms": { "x": { "put": { "p50": 11, "p90": 12, "p99": 13 } } } }
    """

  func testAFileWithNothingToCompareDoesNotPass() {
    let stage = Stage(
      input: #"{ "members": ["a", "b"], "rtt_ms": [[0, 9], [9, 0]], "leader": "a" }"#)
    XCTAssertEqual(stage.run("calibrate", "-"), .undecided)
    XCTAssertTrue(stage.complained.contains("nothing to compare"), stage.complained)
  }

  /// Clients that wait for a 100 ms round trip write about 10 times a second each, not 5.
  func testAKnownDeviationExcusesOnlyTheErrorThatItRecords() throws {
    try LongRun.require()
    for (error, expected) in [
      (nil, ExitCode.expectationFailed), (0.96, .done), (0.5, .expectationFailed),
    ] {
      let known = error.map {
        #""known_deviation": { "error": \#($0), "reason": "A slow client." },"#
      }
      let stage = Stage(
        input: """
          { "members": ["x", "y", "z"], "leader": "x", "data_dir": "tmpfs",
            "rtt_ms": [[0, 100, 100], [100, 0, 100], [100, 100, 0]],
            "throughput": [{ \(known ?? "") "client_region": "x", "op": "put", "clients": 64,
              "ops_per_s": 320, "p50": 102, "p90": 103, "p99": 104 }] }
          """)
      XCTAssertEqual(stage.runFastest("calibrate", "-"), expected, stage.printed + stage.complained)
      XCTAssertEqual(stage.printed.contains("A slow client."), expected == .done)
      let total = expected == .done ? "1 of 1 (1 known)" : "1 of 1"
      XCTAssertTrue(stage.printed.contains("| throughput: \(total) |"), stage.printed)
    }
  }

  func testItPrintsAProcessingToPasteAndSaysHowGoodItIs() throws {
    try LongRun.require()
    let first = Stage(input: Self.measurement)
    let second = Stage(input: Self.measurement)
    XCTAssertEqual(first.runFastest("calibrate", "-", "--fit", "--evaluations", "2"), .done)
    XCTAssertEqual(
      second.runFastest("calibrate", "-", "--fit", "--evaluations", "2", "--threads", "1"), .done)
    XCTAssertEqual(first.printed, second.printed)
    XCTAssertTrue(first.complained.contains("after 2 evaluations"), first.complained)
    let document = try JSONSerialization.jsonObject(with: Data(first.printed.utf8))
    let times = (document as? [String: Any])?["processing"] as? [String: String]
    XCTAssertEqual(times?["backendCommit"], "1000us")
    // A scenario takes what was printed.
    let part = first.printed.dropFirst(2).dropLast(2)
    let scenario = Stage(
      input: """
        { "format": "fedsim.scenario/1", "title": "T", "question": "Q?", "duration": "10s",
          "regions": ["aws:us-east-1"],
          "groups": [{ "name": "g", "members": { "aws:us-east-1": 3 }, \(part) }] }
        """)
    XCTAssertEqual(scenario.run("validate", "-"), .done, scenario.complained + scenario.printed)
  }
}
