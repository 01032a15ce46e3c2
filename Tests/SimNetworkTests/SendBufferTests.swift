import SimKernel
import SimNetwork
import XCTest

/// A connection between members holds 4,096 messages, and drops what comes beyond.
final class SendBufferTests: XCTestCase {
  func testWhatFindsNoRoomIsDroppedUntilOthersHaveLeft() {
    let link = RegionLink(oneWay: .milliseconds(10), bytesPerSecond: 1_000_000)
    var network = Network(links: [link, link, link, link], withinZone: [.zero, .zero], seed: 1)
    let ends = (Station(region: 0, zone: 0, key: 1), Station(region: 1, zone: 0, key: 2))
    let peers = network.open(from: ends.0, to: ends.1, redialling: .seconds(1))
    func accepted(_ count: Int, at now: SimTime) -> Int {
      (0..<count).count { _ in network.send(on: peers, bytes: 1_000, at: now) != .lost }
    }
    XCTAssertEqual(accepted(5_000, at: .zero), 4_096)
    // One leaves each millisecond.
    XCTAssertEqual(accepted(5_000, at: .zero + .milliseconds(100)), 100)
    XCTAssertEqual(accepted(5_000, at: .zero + .seconds(60)), 4_096)
  }
}
