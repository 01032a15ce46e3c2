import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// The output and the exit code of `fedsim calibrate` for a file with known misses.
final class KnownMissTests: XCTestCase {
  /// Returns a stage whose input claims five writes of a pod, where the simulation makes three.
  private func stage(recorded: Int?, row: String = "writes of pods: create 1") -> Stage {
    let miss = recorded.map {
      #"{ "row": "\#(row)", "simulated": \#($0), "reason": "A webhook." }"#
    }
    return Stage(
      input: """
        { "kubernetes_version": "v1.34.3", "members": ["x", "y", "z"], "leader": "x",
          "rtt_ms": [[0, 9, 9], [9, 0, 9], [9, 9, 0]], "known_misses": [\(miss ?? "")],
          "chains": { "nodes": 3, "trials": [
            { "kind": "create", "replicas": 1, "managers_in": "x", "cpu_limited": true,
              "stages_ms": { "all_pods_ready": 1 }, "etcd_writes": { "pods": { "puts": 5 } } } ] } }
        """)
  }

  func testAKnownMissIsMarkedAndCountedButExitsWithZero() throws {
    try LongRun.require()
    let known = stage(recorded: 3)
    XCTAssertEqual(known.runFastest("calibrate", "-"), .done, known.printed + known.complained)
    XCTAssertTrue(known.printed.contains(" *\n      Known miss: A webhook.\n"), known.printed)
    XCTAssertTrue(
      known.printed.hasSuffix(
        "kubernetes: 1 of 1 rows outside tolerance (1 known) | not judged: 1\n"), known.printed)
    let json = stage(recorded: 3)
    XCTAssertEqual(json.runFastest("calibrate", "-", "--format", "json"), .done)
    for text in [#""outside": true"#, #""knownMiss": "A webhook.""#] {
      XCTAssertTrue(json.printed.contains(text), json.printed)
    }
  }

  func testAnUpdateRecordsTheValueOfAMissThatHasMoved() throws {
    try LongRun.require()
    let moved = stage(recorded: 4)
    XCTAssertEqual(moved.runFastest("calibrate", "-", "--format", "json"), .expectationFailed)
    let text = String(decoding: moved.input, as: UTF8.self)
    let updated = Stage(input: try KnownMisses.updated(text, from: moved.printed))
    XCTAssertEqual(
      updated.runFastest("calibrate", "-"), .done, updated.printed + updated.complained)
  }

  func testAMissFailsIfItIsUnknownOrHasMoved() throws {
    try LongRun.require()
    let (moved, misnamed) = (stage(recorded: 4), stage(recorded: 3, row: "pods"))
    for stage in [stage(recorded: nil), moved, misnamed] {
      XCTAssertEqual(stage.runFastest("calibrate", "-"), .expectationFailed, stage.complained)
      XCTAssertTrue(
        stage.printed.hasSuffix("1 of 1 rows outside tolerance | not judged: 1\n"), stage.printed)
    }
    XCTAssertTrue(moved.printed.contains("moved from its recorded value (4)"), moved.printed)
    XCTAssertTrue(misnamed.complained.contains("'pods' matches no row"), misnamed.complained)
  }
}
