import ConsensusTesting
import XCTest

/// A crash between a write and the note that describes it is not blamed on the node.
final class CrashAfterWriteTests: XCTestCase {
  func testEveryCrashPointOfALeadersFirstWritesPasses() throws {
    let runner = TrialRunner.of(
      BlockingRaft.self, options: .init(order: .notesAfterWrites), .init())
    for count in 1...3 {
      var crash = Fault.crashAtStep(
        id: 1, .all, .after(.write, count: count), armedAt: .at(.zero + .milliseconds(100)),
        downtime: .milliseconds(1))
      crash.numbers[.power] = 0
      let result = try runner.run(Trial(seed: 1, faults: FaultPlan([crash]), duration: .seconds(4)))
      XCTAssertEqual(result.verdict, .pass, "write \(count)")
      XCTAssertGreaterThan(result.counts.crashesAtSteps, 0)
    }
  }
}
