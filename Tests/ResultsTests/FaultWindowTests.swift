import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// The searches in the windows of a repeated fault agree with counting each nanosecond.
final class FaultWindowTests: XCTestCase {
  func testOverlapAndCoverAgreeWithCounting() {
    for seed in Seeds.range(50) {
      var draws = Draws(seed: seed, .operations, 0)
      let edges = (0..<2 * draws.int(in: 0...6)).map { _ in Int64(draws.int(in: 0...30)) }.sorted()
      let windows = stride(from: 0, to: edges.count, by: 2).map {
        ExpectRule.Window(from: edges[$0], to: edges[$0 + 1])
      }
      let covered = (Int64(0)...31).filter { time in windows.contains { $0.contains(time) } }
      XCTAssertEqual((Int64(0)...31).filter(windows.covers), covered, "\(windows)")
      let from = Int64(draws.int(in: 0...30))
      let other = ExpectRule.Window(from: from, to: from + Int64(draws.int(in: 0...15)))
      XCTAssertEqual(
        windows.overlap(with: other), Int64(covered.count(where: other.contains)), "\(windows)")
    }
  }

  func testPeriodsCorrespondIfTheyShareAnyFaultOrStep() {
    func period(faults: [Int], steps: [Int] = []) -> FaultPeriod {
      var period = FaultPeriod()
      (period.faults, period.steps) = (faults, steps)
      return period
    }
    XCTAssertTrue(period(faults: [4, 0, 2]).corresponds(to: period(faults: [1, 2])))
    XCTAssertTrue(period(faults: [0], steps: [1]).corresponds(to: period(faults: [], steps: [1])))
    XCTAssertFalse(period(faults: [0, 2]).corresponds(to: period(faults: [1, 3], steps: [0])))
    XCTAssertFalse(period(faults: []).corresponds(to: period(faults: [])))
  }
}
