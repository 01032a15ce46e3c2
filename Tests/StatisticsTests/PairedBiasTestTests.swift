import FedsimTestSupport
import XCTest

final class PairedBiasTestTests: XCTestCase {
  private var random: SplitMix = SplitMix(state: 1)

  /// Returns a noisy time, a count with a rare outcome, a rare outage and a constant.
  private func figures() -> [Double] {
    [
      Double(90 + random.below(21)), random.below(20) == 0 ? 12 : 11,
      random.below(5) == 0 ? 60 : 0, 7,
    ]
  }

  func testChanceRaisesNoMoreAlarmsThanStated() {
    let count: Int = LongRun.choose(quick: 100, long: 5_000)
    let alarms = (0..<count).count { _ in
      !PairedBiasTest.biasedFigures(tolerance: 0) { _ in (figures(), figures()) }.isEmpty
    }
    XCTAssertLessThanOrEqual(Double(alarms), Double(count) * PairedBiasTest.falseAlarmRate)
  }

  func testABiasBeyondTheToleranceIsFoundInEitherDirection() {
    for (factor, expected) in [(1.15, [0, 1, 3]), (0.85, [0, 1, 3]), (1.02, [])] {
      let found = PairedBiasTest.biasedFigures(tolerance: 0.03) { _ in
        (figures().map { $0 * factor }, figures())
      }
      XCTAssertEqual(found, expected, "\(factor)")
    }
  }

  func testAnOutcomeThatOnlyTheApproximationHasIsFound() {
    let found = PairedBiasTest.biasedFigures(tolerance: 0.03) { ([Double($0 % 2)], [0]) }
    XCTAssertEqual(found, [0])
  }
}
