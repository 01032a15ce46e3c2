import FedsimSimKernel
import XCTest

@testable import FedsimSimEngine

/// How soon members can communicate again after a partition heals.
final class RedialTests: XCTestCase {
  private let redial = Redial(attempt: .seconds(2), patience: .seconds(5))

  private func delay(_ length: Double, phase: Double = 0, _ redial: Redial? = nil) -> Double {
    let time = (redial ?? self.redial).delay(
      afterCut: SimDuration(nanoseconds: Int64(length * 1e9)), roundTrip: .milliseconds(100),
      phase: SimDuration(nanoseconds: Int64(phase * 1e9)))
    return Double(time.nanoseconds) / 1e9
  }

  /// A lost segment is retransmitted after 0.3, 0.9, 2.1, 4.5 s and so on, unless the connection is
  /// closed and dialed before that.
  func testAfterAShortPartitionTheNextRetransmissionArrives() {
    for (length, next) in [(0.1, 0.3), (0.5, 0.9), (1, 2.1), (2.9, 4.5), (4.6, 5.15)] {
      XCTAssertEqual(delay(length), next - length, accuracy: 1e-6, "\(length)")
    }
  }

  /// A real etcd 3.5 needed up to 19 s more after a partition of 20 s.
  func testWithoutAReadTimeoutTheWaitGrowsWithThePartition() {
    let redial = Redial(attempt: .seconds(2), patience: .seconds(300))
    XCTAssertEqual(delay(20, redial), 38.1 - 20, accuracy: 1e-6)
    XCTAssertLessThanOrEqual((1..<300).map { delay(Double($0), redial) }.max() ?? 0, 120)
    XCTAssertLessThan(delay(400, redial), 1.2)
  }

  /// A dial of two seconds sends SYNs at 0 s and 1 s, so the mean wait is half a second, plus 1.5
  /// round trips for the handshake.
  func testAfterALongPartitionTheNextDialConnects() {
    let delays = (0..<1_000).map { delay(30, phase: Double($0) / 1_000) - 0.15 }
    XCTAssertEqual(delays.reduce(0, +) / 1_000, 0.5, accuracy: 0.01)
    XCTAssertTrue(delays.allSatisfy { (0...1).contains($0) })
    let patient = Redial(attempt: .seconds(11), patience: .seconds(5))
    let longer = (0..<11_000).map { delay(5 + Double($0) / 1_000, patient) - 0.15 }
    // Gaps of 1, 2, 4 and again 4 s until the next attempt.
    let squaredGaps: Double = 1 + 4 + 16 + 16
    let meanWait: Double = longer.reduce(0, +) / 11_000
    XCTAssertEqual(meanWait, squaredGaps / 2 / 11, accuracy: 0.01)
  }
}
