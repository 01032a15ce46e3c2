import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimCommands

/// What the README's commands leave on a terminal of 80 by 24.
final class LowTerminalTests: XCTestCase {
  private static let designs: [String] = ["builtin:etcd-stretched", "builtin:etcd-federated"]

  /// Returns the output of a command in a terminal of `rows`, as one line.
  private func screen(_ words: [String], rows: Int = 24) throws -> String {
    let stage = Stage(output: .init(isTerminal: true, columns: 80, rows: rows))
    XCTAssertEqual(stage.run(words + ["--color", "never"]), .done, stage.complained)
    XCTAssertLessThan(stage.printed.count { $0 == "\n" }, rows, stage.printed)
    return stage.printed.replacing(/\s+/, with: " ")
  }

  /// Runs `command` on both designs with the release build, and passes its folder to `body`.
  private func withResult(of command: String, _ body: (String) throws -> Void) throws {
    let programs = try Programs.release()
    try withFolder { folder in
      let designs = Self.designs.joined(separator: " ")
      let result = try programs.run("fedsim \(command) \(designs) --seeds 1..2", in: folder)
      XCTAssertEqual(result.status, 0, result.output)
      try body(folder)
    }
  }

  func testTheComparisonKeepsItsLatencyChartItsRowsAndItsVerdict() throws {
    try withResult(of: "compare --save .") { folder in
      let files = ["stretched", "federated"].map { "\(folder)/etcd-\($0).result.json" }
      let text = try screen(["compare"] + files)
      for part in [
        "Write latency before the fault", "p50 p99 p50 p50 max downtime", "stretched us-east-1",
        "federated us-east-1", "Federated does better: stretched serves no ",
        "because Raft's messages cross regions",
        "The price is that federated takes", "More: taller window",
      ] {
        XCTAssertTrue(text.contains(part), "\(part)\n\(text)")
      }
      XCTAssertTrue(try screen(["compare"] + files, rows: 50).contains("Why stretched is slow"))
    }
  }

  func testAShortenedScreenKeepsTheQuestionOfItsStepsAndNamesItsWarnings() throws {
    let programs = try Programs.release()
    try withFolder { folder in
      let command = "fedsim run builtin:6-synchronization --set heartbeat=500ms"
      XCTAssertEqual(try programs.run("\(command) --export json=run.json", in: folder).status, 0)
      let text = try screen(["report", "\(folder)/run.json"])
      for part in ["What does Seattle read", "stale", "Scenario warnings: W204 and W207"] {
        XCTAssertTrue(text.contains(part), "\(part)\n\(text)")
      }
    }
  }

  func testASweepKeepsItsChartAndItsVerdict() throws {
    try withResult(of: "sweep --vary rtt=2ms..200ms --format json --output sweep.json") { folder in
      let text = try screen(["report", "\(folder)/sweep.json"])
      for part in ["Median latency in the worst region", "two round trips", "shows the table"] {
        XCTAssertTrue(text.contains(part), "\(part)\n\(text)")
      }
    }
  }

  func testTheProgramWithoutArgumentsFitsOneScreen() {
    let stage = Stage()
    XCTAssertEqual(stage.run([]), .done)
    XCTAssertLessThanOrEqual(stage.printed.count { $0 == "\n" }, 22)
    XCTAssertEqual(Invocation.specs.count { stage.printed.contains("\n  \($0.name) ") }, 10)
  }

  func testATerminalGetsWarningsBrokenBetweenWords() throws {
    let stages = [Stage(), Stage(error: .init(isTerminal: true, columns: 50))]
    for stage in stages { try stage.context().warn(String(repeating: "timeout ", count: 20)) }
    let words = stages.map { $0.complained.split(whereSeparator: \.isWhitespace) }
    XCTAssertEqual(words[0], words[1])
    XCTAssertEqual(stages.map { $0.complained.split(separator: "\n").count }, [1, 4])
  }
}
