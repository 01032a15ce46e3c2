import FedsimSimKernel
import XCTest

@testable import FedsimSimEngine

/// A connection between clusters, with a round trip of 100 ms.
final class RemoteConnectionTests: XCTestCase {
  /// Linux repeats a SYN after 1, 2, 3, 4, 5, 7, 11 and 19 s.
  func testARequestDialsAClosedConnectionAndWaitsForTheNextSYN() {
    for (cut, syn): (Int64, Double) in [(0, 0), (4_500, 5), (5_500, 7), (12_000, 19)] {
      var driver = ConnectionDriver()
      let id = driver.openRemote()
      driver.table.close(id, at: .zero)
      driver.setCut(true, from: cut > 0 ? [0, 1] : [])
      driver.send(over: id)
      driver.wait(.milliseconds(cut))
      driver.setCut(false, from: cut > 0 ? [0, 1] : [])
      driver.wait(.seconds(30))
      XCTAssertEqual(driver.delays, [syn * 1_000 + 150])
    }
  }

  func testARequestOutlivesItsTimeoutInTheSocketButNotBeforeTheDial() {
    for isOpen in [true, false] {
      var driver = ConnectionDriver()
      let id = driver.openRemote()
      if !isOpen { driver.table.close(id, at: .zero) }
      driver.setCut(true)
      driver.send(over: id, expiresAt: .zero + .seconds(1))
      driver.wait(.seconds(3))
      driver.setCut(false)
      driver.wait(.seconds(10))
      XCTAssertEqual(driver.fates.map { $0.arrival != nil }, [isOpen])
    }
  }

  /// The pings leave at 30, 60 and 90 s, so a cut at 70 s is noticed 15 s after the third.
  func testAnUnansweredPingEndsTheConnection() {
    for (length, failures): (Int64, [Double]) in [(10, []), (60, [105])] {
      var driver = ConnectionDriver()
      let pings = PingTimer(interval: .seconds(30), timeout: .seconds(15), lastFrame: .zero)
      let id = driver.openRemote(pings: pings)
      driver.wait(.seconds(70))
      driver.setCut(true)
      driver.wait(.seconds(length))
      driver.setCut(false)
      driver.wait(.seconds(100))
      XCTAssertEqual(driver.failures.map(\.seconds), failures)
      XCTAssertEqual(driver.table[id].isOpen, failures.isEmpty)
    }
  }

  /// With the longer round trip, the limit passes before the first retransmission timeout.
  func testTheUserTimeoutEndsAConnectionWhoseDataIsNotAcknowledged() {
    for (roundTrip, expected): (Int64, ClosedRange<Double>) in [(100, 6...6), (4_000, 6...10)] {
      var driver = ConnectionDriver(roundTrip: .milliseconds(roundTrip))
      let id = driver.openRemote(userTimeout: .seconds(6))
      driver.setCut(true)
      driver.send(over: id)
      driver.wait(.seconds(60))
      XCTAssertEqual(driver.failures.map { expected.contains($0.seconds) }, [true])
      XCTAssertEqual(driver.fates.map(\.arrival), [nil])
    }
  }
}
