import FedsimSimKernel
import XCTest

@testable import FedsimSimClients

/// An API server's client pings after 30 s of silence, and waits 10 s for the response.
final class KeepAliveTests: XCTestCase {
  private func time(_ seconds: Int64) -> SimTime { .zero + .seconds(seconds) }

  func testASilentConnectionClosesTenSecondsAfterItsNextPing() {
    for (silentFrom, closes) in [(100, 140), (129, 140), (131, 170)] as [(Int64, Int64)] {
      var keepAlive = KeepAlive(limit: .seconds(40))
      keepAlive.lastReceived = time(100)
      XCTAssertEqual(keepAlive.awaitPing(at: time(silentFrom)), time(closes))
    }
  }

  func testTheEarliestTimeoutHoldsUntilTheMemberResponds() {
    var keepAlive = KeepAlive(limit: .seconds(40))
    XCTAssertEqual(keepAlive.awaitPing(at: time(1)), time(41))
    XCTAssertEqual(keepAlive.awaitAcknowledgment(at: time(2)), time(12))
    XCTAssertNil(keepAlive.awaitAcknowledgment(at: time(3)))
    keepAlive.recordResponse(at: time(4))
    XCTAssertEqual(keepAlive.awaitAcknowledgment(at: time(5)), time(15))
  }

  func testAClientWithoutPingsDoesNotLimitUnacknowledgedData() {
    for limit in [nil, SimDuration.seconds(900)] {
      var keepAlive = KeepAlive(limit: limit)
      XCTAssertNil(keepAlive.awaitAcknowledgment(at: .zero))
    }
  }
}
