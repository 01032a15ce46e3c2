import FedsimPlans
import FedsimSimKernel
import XCTest

@testable import FedsimSimEngine

/// Two members, 100 ms apart. The expected times follow from the constants of etcd's rafthttp.
final class PeerTransportTests: XCTestCase {
  private let (writer, reader) = (MemberIndex(0), MemberIndex(1))

  private func makeDriver(version: String = "3.6.14") throws -> ConnectionDriver {
    var driver = ConnectionDriver()
    let paths = (0..<8).map { number in
      driver.table.network.open(
        from: ConnectionDriver.station(number / 4), to: ConnectionDriver.station(number / 2 % 2))
    }
    var peers = PeerTransport()
    peers.addCluster(
      isUp: [true, true], version: try XCTUnwrap(EtcdVersion(version)), dialTimeout: .seconds(2),
      &driver.table
    ) { writer, reader, ofAppends in paths[writer * 4 + reader * 2 + (ofAppends ? 1 : 0)] }
    driver.peers = peers
    return driver
  }

  private func stream(_ driver: ConnectionDriver) throws -> ConnectionID {
    try XCTUnwrap(driver.peers).pick(from: writer, to: reader, isAppend: true, in: driver.table)
  }

  private func isActive(_ driver: ConnectionDriver) -> Bool {
    driver.peers?.activeSince(of: reader, at: writer) != nil
  }

  /// Fills and closes both streams of the writer, which takes 12 s.
  private func closeBothStreams(_ driver: inout ConnectionDriver) throws {
    driver.setCut(true)
    for ofAppends in [true, false] {
      let expected = driver.peers?.stream(from: writer, to: reader, ofAppends: ofAppends)
      XCTAssertEqual(try stream(driver), expected)
      driver.send(bytes: 100_000, over: try stream(driver))
      driver.wait(.seconds(6))
    }
    XCTAssertFalse(driver.table[try stream(driver)].isOpen)
  }

  func testAppendsFallBackToTheGeneralStreamAndThenToThePipeline() throws {
    var driver = try makeDriver()
    try closeBothStreams(&driver)
    XCTAssertFalse(isActive(driver))
    driver.setCut(false)
    for _ in 0..<100 { driver.send(over: try stream(driver)) }
    driver.wait(.seconds(3))
    // Four requests leave after a handshake, and four more in each further round trip.
    let expected = (0..<68).map { (number: Int) -> Int in 150 + number / 4 * 100 }
    XCTAssertEqual(driver.delays, expected.map(Double.init))
    XCTAssertTrue(isActive(driver))
    // The sockets retransmit after about 20 s, and the reader then dials again.
    driver.wait(.seconds(20))
    XCTAssertEqual(
      try stream(driver), driver.peers?.stream(from: writer, to: reader, ofAppends: true))
  }

  func testThePipelineLosesAMessageWhoseDialTimesOut() throws {
    var driver = try makeDriver()
    try closeBothStreams(&driver)
    let earlier = driver.fates.count
    for _ in 0..<6 { driver.send(over: try stream(driver)) }
    for lost in [0, 4, 6] {
      driver.wait(.milliseconds(1_500))
      XCTAssertEqual(driver.fates.count - earlier, lost)
    }
  }

  func testASilentPeerCountsAsConnectedUntilItsVersionEndsTheStream() throws {
    let limits = [("3.4.16", 5), ("3.5.18", 300), ("3.5.19", 165), ("3.6.14", 165)]
    for (version, seconds) in limits {
      var driver = try makeDriver(version: version)
      driver.setCut(true)
      driver.wait(.seconds(Int64(seconds)) - .milliseconds(1))
      XCTAssertTrue(isActive(driver), version)
      driver.wait(.milliseconds(2))
      XCTAssertFalse(isActive(driver), version)
      driver.setCut(false)
      driver.wait(.milliseconds(1_200))
      XCTAssertTrue(isActive(driver), version)
      XCTAssertTrue(driver.table[try stream(driver)].isFlowing, version)
    }
  }

  func testOnlyACrashWithoutACutIsNoticedAtOnce() throws {
    for isCut in [false, true] {
      var driver = try makeDriver()
      if isCut { driver.setCut(true) }
      driver.peers?.stop(reader, &driver.table, at: .zero)
      driver.wait(.seconds(10))
      XCTAssertEqual(isActive(driver), isCut)
    }
  }

  /// The reader's first keepalive probe, after 30 s, is answered with a reset.
  func testAMemberThatRestartsUnnoticedHasNoStreamUntilItsPeerProbes() throws {
    var driver = try makeDriver()
    driver.setCut(true)
    driver.peers?.stop(writer, &driver.table, at: .zero)
    driver.wait(.seconds(8))
    driver.setCut(false)
    driver.peers?.start(writer, &driver.table, at: driver.now)
    driver.wait(.seconds(21))
    XCTAssertFalse(driver.table[try stream(driver)].isOpen)
    driver.wait(.seconds(2))
    XCTAssertTrue(driver.table[try stream(driver)].isFlowing)
  }
}
