import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimCommands

/// The output and the exit code of `fedsim calibrate` for measurements of federations.
final class CalibrateFederationTests: XCTestCase {
  private func mirror(lag: Int, _ keys: String = "") -> String {
    """
    { "setup": { "system": "etcdctl" }, "trials": [{ "kind": "upgrade" },
      { "kind": "steady", "place": "destination", "rtt_ms": 100, "rate": 2, "seconds": 2,
        "summary": { "lag_ms": { "p50": \(lag) } }\(keys) }] }
    """
  }

  func testAFolderIsComparedWithoutItsEarlierResults() throws {
    try withFolder { folder in
      try write(mirror(lag: 52), to: folder + "/lag.json")
      try write(#"{ "rows": [] }"#, to: folder + "/comparison.json")
      let stage = Stage()
      XCTAssertEqual(stage.run("calibrate", folder), .done, stage.complained)
      XCTAssertTrue(
        stage.printed.hasSuffix("make-mirror: 0 of 1 rows outside tolerance | not judged: 0\n"),
        stage.printed)
      for note in ["comparison.json, which", "lag: not compared: trials of the kind upgrade"] {
        XCTAssertTrue(stage.complained.contains(note), stage.complained)
      }
    }
  }

  func testAMissFailsAndAFileWithoutJudgedRowsIsUndecided() throws {
    try LongRun.require()
    let miss = Stage(input: mirror(lag: 500))
    XCTAssertEqual(miss.run("calibrate", "-", "--format", "json"), .expectationFailed)
    for text in [#""make-mirror": ["#, #""outside": true"#, #""floorsHold": false"#] {
      XCTAssertTrue(miss.printed.contains(text), miss.printed)
    }
    let marked = Stage(input: mirror(lag: 500, #", "not_judged": "A draft.""#))
    XCTAssertEqual(marked.run("calibrate", "-"), .undecided, marked.complained)
  }

  func testOtherUsesOfTheFileAreRefused() {
    let cases: [(words: [String], lag: Int, message: String)] = [
      (["calibrate", "-", "--fit"], 52, "not of a federation"),
      (["calibrate", "-"], -1, "<stdin>:3:37"), (["run", "-"], 52, "fedsim calibrate"),
    ]
    for (words, lag, message) in cases {
      let stage = Stage(input: mirror(lag: lag))
      XCTAssertEqual(stage.run(words), .badInput)
      XCTAssertTrue(stage.complained.contains(message), stage.complained)
    }
  }
}
