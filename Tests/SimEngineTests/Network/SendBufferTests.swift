import FedsimSimEngine
import FedsimSimKernel
import XCTest

/// A connection between members buffers 4,096 messages and drops any more.
final class SendBufferTests: XCTestCase {
  func testMessagesAreDroppedWhileTheBufferIsFull() {
    let link = RegionLink(oneWay: .milliseconds(10), bytesPerSecond: 1_000_000)
    var network = Network(links: [link, link, link, link], withinZone: [.zero, .zero], seed: 1)
    let ends = (Station(region: 0, zone: 0, key: 1), Station(region: 1, zone: 0, key: 2))
    let peers = network.open(from: ends.0, to: ends.1, hasSendBuffer: true)
    func accepted(_ count: Int, at now: SimTime) -> Int {
      (0..<count).count { _ in network.send(on: peers, bytes: 1_000, at: now) != .lost }
    }
    XCTAssertEqual(accepted(5_000, at: .zero), 4_096)
    // One message is sent each millisecond.
    XCTAssertEqual(accepted(5_000, at: .zero + .milliseconds(100)), 100)
    XCTAssertEqual(accepted(5_000, at: .zero + .seconds(60)), 4_096)
  }
}
