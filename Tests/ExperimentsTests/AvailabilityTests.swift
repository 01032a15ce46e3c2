import FedsimSimKernel
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimObservers

final class AvailabilityTests: XCTestCase {
  /// By second, how many operations succeed, and fail half a minute later.
  func testSecondsWithoutService() {
    let rows: [(seconds: [(succeeded: Int, failed: Int)], share: Int64?)] = [
      ([], nil), ([(0, 0)], nil), ([(1, 0)], 0), ([(0, 1)], 1_000_000),
      ([(1, 1), (1, 2), (0, 0), (9, 1)], 333_333),
      (Array(repeating: (1, 0), count: 900) + Array(repeating: (0, 1), count: 100), 100_000),
    ]
    for (number, row) in rows.enumerated() {
      var meter = AvailabilityMeter()
      for now in 0..<row.seconds.count + 30 {
        for (second, succeeded) in [(now, true), (now - 30, false)]
        where row.seconds.indices.contains(second) {
          let counts = row.seconds[second]
          for _ in 0..<(succeeded ? counts.succeeded : counts.failed) {
            meter.finished(.zero + .seconds(Int64(second)), succeeded: succeeded)
          }
        }
      }
      XCTAssertEqual(meter.unservedShare, row.share, "row \(number)")
    }
  }
}
