import FedsimResults
import FedsimSimKernel
import XCTest

@testable import ScenarioTesting

/// No valid scenario violates an invariant, so this test adds a violation to a result.
final class ViolatedInvariantTests: XCTestCase {
  func testTheLibraryThrowsForAViolation() throws {
    let scenario = try Scenario(template: "three-zones", set: ["duration=11s", "rate=1/s"])
    var outcome = try scenario.simulate(4...4)
    outcome.wrappedValue.runs[0].violations = [
      SafetyViolation(invariant: "watch.ordered", time: 2_000_000_000, text: "an event came late")
    ]
    let result = ScenarioResult(scenario: scenario, seeds: 4...4, outcome: outcome)
    XCTAssertThrowsError(try result.judge([], replay: Replay(input: scenario.input, seeds: 4...4)))
    {
      XCTAssertEqual(($0 as? ScenarioError)?.kind, .violation)
      XCTAssertTrue("\($0)".contains("watch.ordered is violated after 2 s in seed 4"), "\($0)")
    }
  }
}
