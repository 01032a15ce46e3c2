import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// `run --advise` prints changes that help, and each one can be repeated with `--set`.
final class AdviseCommandTests: XCTestCase {
  private static let scenario: String = """
    duration: 25s
    regions: [a]
    groups: [{ name: etcd, members: { a: 3 }, leader: a }]
    load: [{ from: a, arrivals: { poisson: 10/s }, operation: put }]
    faults:
      - { at: 3s, for: 1s, kind: slowDisk, target: a-c, extra: 1ms }
      - { at: 6s, for: 15s, kind: partition, isolate: a-a }
    """

  private func run(_ words: [String]) -> Stage {
    let stage = Stage(input: Self.scenario, simulator: .fastest)
    XCTAssertEqual(stage.runFastest(["run", "-"] + words), .done, stage.complained)
    return stage
  }

  private func document(_ words: [String]) throws -> [String: Any] {
    try XCTUnwrap(
      JSONSerialization.jsonObject(with: Data(run(words + ["--format", "json"]).printed.utf8))
        as? [String: Any])
  }

  func testAdviceIsReproducibleAndItsRunsAreKept() throws {
    try LongRun.require()
    try withFolder { folder in
      let text = run(["--advise", "--keep", folder]).printed.split(whereSeparator: \.isWhitespace)
        .joined(separator: " ")
      XCTAssertTrue(text.contains("--set load.timeout=2s"), text)
      XCTAssertEqual(text.ranges(of: "Without the fault").count, 1, text)
      XCTAssertTrue(run(["--advise", "--keep", folder]).complained.contains(" 0 missing"))
      let advice = try XCTUnwrap(
        try document(["--advise", "--keep", folder])["advice"] as? [String: Any])
      let reruns = try XCTUnwrap(advice["reruns"] as? [[String: Any]])
      XCTAssertLessThanOrEqual(reruns.count, 30)
      for rerun in reruns where rerun["rank"] is Int {
        let options = try XCTUnwrap(rerun["set"] as? [String]).flatMap { ["--set", $0] }
        XCTAssertEqual(
          try document(options)["scorecard"] as? NSArray,
          try XCTUnwrap(rerun["scorecard"] as? NSArray))
      }
    }
  }

  func testItSaysSoIfNothingHelps() {
    let text = run([
      "--advise", "--set", "faults=[]", "--set", "disk=local-nvme", "--set", "duration=5s",
    ]).printed
    XCTAssertTrue(text.contains("Nothing clearly reduces"), text)
  }

  func testItNeedsOneScenario() {
    XCTAssertEqual(
      Stage().run("run", "builtin:three-zones", "builtin:three-regions", "--advise"), .usage)
  }
}
