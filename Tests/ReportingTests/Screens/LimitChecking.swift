import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import XCTest

/// Helpers for tests that simulate a short scenario and check the verdicts of its limits.
protocol LimitChecking {}

extension LimitChecking {
  /// Simulates a complete scenario.
  func simulate(_ yaml: String, seed: UInt64 = 1) throws -> Outcome {
    let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "a.yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: seed)
  }

  /// Simulates the design in `yaml` in the regions a and b, which are 20 ms apart.
  func outcome(_ yaml: String, lasting duration: String = "16s", expecting rules: [String]) throws
    -> Outcome
  {
    let world = "duration: \(duration)\nregions: [{ name: a, rtt: { b: 20ms } }, b]\n"
    let expect = "expect: [\(rules.map { "{ metric: \($0) }" }.joined(separator: ", "))]"
    return try simulate(world + yaml + expect)
  }

  /// Checks that each limit in `table` gets its verdict for the design in `yaml`.
  func check(
    _ yaml: String, lasting duration: String = "16s",
    _ table: KeyValuePairs<String, Judgement.Verdict>, file: StaticString = #filePath,
    line: UInt = #line
  ) throws {
    let items = Judgement(try outcome(yaml, lasting: duration, expecting: table.map(\.key))).items
    XCTAssertEqual(items.count, table.count, file: file, line: line)
    for (item, (rule, verdict)) in zip(items, table) {
      XCTAssertEqual(item.verdict, verdict, "\(rule): \(item.actual ?? -1)", file: file, line: line)
    }
  }
}
