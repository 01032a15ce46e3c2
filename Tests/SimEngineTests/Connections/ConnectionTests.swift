import FedsimSimKernel
import XCTest

@testable import FedsimSimEngine

/// A connection with a round trip of 100 ms, driven through cuts.
final class ConnectionTests: XCTestCase {
  /// Runs 300 random inputs, and then lets the connection recover.
  private func randomHistory(seed: UInt64, canEnd: Bool) -> ConnectionDriver {
    var draws = Draws(seed: seed, .think, 0)
    var driver = ConnectionDriver(
      window: [nil, 1_024, 4 << 20][Int(seed % 3)], bytesPerSecond: seed % 5 == 0 ? 1 << 20 : nil,
      seed: seed)
    let silence = SilenceTimer(idleTime: .seconds(3), probes: (2, .seconds(2)))
    let id = canEnd ? driver.open(writeTimeout: .seconds(5), silence: silence) : driver.open()
    var cut: [Int] = []
    for _ in 0..<300 {
      let now = driver.now
      switch draws.below(24) {
      case 0..<3:
        driver.setCut(false, from: cut)
        cut = [[], [], [], [0], [1], [0, 1]][Int(draws.below(6))]
        driver.setCut(true, from: cut)
      case 3:
        let loss: Int64 = [0, 20_000, 300_000][Int(draws.below(3))]
        driver.table.network.setLosses { _, _ in loss }
      case 4 where canEnd:
        driver.table.update(id, at: now) { stream, _, _ in stream.dial(timeout: nil, at: now) }
      case 5 where canEnd: driver.table.update(id, at: now) { stream, _, _ in stream.endReader() }
      case 6..<12: driver.wait(.milliseconds(1 << Int64(draws.below(13))))
      default:
        if driver.table[id].isOpen { driver.send(bytes: 1 << Int(draws.below(15)), over: id) }
      }
    }
    driver.table.network.setLosses { _, _ in 0 }
    driver.setCut(false, from: cut)
    driver.wait(.seconds(400))
    return driver
  }

  func testALivingConnectionDeliversEachMessageOnceAndInOrder() {
    for seed: UInt64 in 1...60 {
      let history = randomHistory(seed: seed, canEnd: false)
      let arrivals = history.fates.compactMap(\.arrival)
      XCTAssertEqual(history.fates.map(\.message), Array(history.sendTimes.indices), "seed \(seed)")
      XCTAssertEqual(arrivals.count, history.sendTimes.count, "seed \(seed)")
      XCTAssertEqual(arrivals, arrivals.sorted(), "seed \(seed)")
      XCTAssertGreaterThanOrEqual(history.delays.min() ?? 0, 50, "seed \(seed)")
    }
  }

  func testAConnectionThatEndsAccountsForEachMessage() {
    var lost = 0
    for seed: UInt64 in 1...60 {
      let history = randomHistory(seed: seed, canEnd: true)
      XCTAssertEqual(
        history.fates.map(\.message).sorted(), Array(history.sendTimes.indices), "seed \(seed)")
      lost += history.fates.count { $0.arrival == nil }
    }
    XCTAssertGreaterThan(lost, 60)
  }

  /// Sends `sizes` into a cut of `length`, and waits for their fates.
  private func sendIntoCut(
    _ driver: inout ConnectionDriver, _ id: ConnectionID, sizes: [Int] = [100], length: SimDuration
  ) {
    driver.setCut(true)
    for size in sizes { driver.send(bytes: size, over: id) }
    driver.wait(length)
    driver.setCut(false)
    driver.wait(.seconds(200))
  }

  /// The timeout is 300 ms, so attempts are due after 0.3, 0.6, 1.2, 2.4 s and so on. The kernel
  /// delays each by up to an eighth.
  func testTheWaitDoublesUpToTwoMinutes() throws {
    let cases: [(cut: Int64, due: Double)] = [
      (100, 300), (500, 600), (1_000, 1_200), (3_000, 4_800), (22_000, 38_400), (320_000, 393_600),
    ]
    for (cut, due) in cases {
      var driver = ConnectionDriver()
      sendIntoCut(&driver, driver.open(), length: .milliseconds(cut))
      let wait = try XCTUnwrap(driver.delays.first) - 50
      XCTAssertTrue((due...due * 1.125).contains(wait), "\(cut): \(wait)")
    }
  }

  func testTCPGivesUpAfterAQuarterOfAnHour() {
    var driver = ConnectionDriver()
    sendIntoCut(&driver, driver.open(), length: .seconds(1_000))
    XCTAssertEqual(driver.failures.map(\.seconds), [925])
    XCTAssertEqual(driver.fates.map(\.arrival), [nil])
  }

  /// After a timeout, round trips carry 1, 2, 4 and 7 packets, and then 5% more each.
  func testTheWindowRestartsAtOnePacketAfterATimeout() {
    var driver = ConnectionDriver()
    let sizes = Array(repeating: Packets.payload, count: 15)
    sendIntoCut(&driver, driver.open(), sizes: sizes, length: .seconds(3))
    let roundTrips = driver.delays.map { Int(($0 - driver.delays[0]) / 100 + 0.5) }
    XCTAssertEqual(roundTrips, [0, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4])
  }

  func testACutOfTheAcknowledgmentsLetsOneWindowThrough() {
    var driver = ConnectionDriver()
    let id = driver.open()
    driver.setCut(true, from: [1])
    for _ in 0..<30 { driver.send(bytes: Packets.payload, over: id) }
    driver.wait(.seconds(10))
    // The probe carries one more packet.
    XCTAssertEqual(driver.fates.count, CongestionWindow.initial + 1)
    XCTAssertTrue(driver.table[id].isStalled)
  }

  func testARestartedHostResetsTheConnectionAtTheNextRetransmission() throws {
    var driver = ConnectionDriver()
    let id = driver.open()
    driver.table.update(id, at: .zero) { stream, _, _ in stream.endReader() }
    sendIntoCut(&driver, id, length: .seconds(3))
    XCTAssertEqual(driver.fates.map(\.arrival), [nil])
    XCTAssertEqual(try XCTUnwrap(driver.failures.first).seconds, 5, accuracy: 0.2)
  }

  /// A new socket has 46,080 bytes, of which a window of packets needs 9,000 as overhead. The
  /// reader learns of its end from the last retransmission.
  func testAWriteToAFullSocketTimesOutAndTheSocketStillDelivers() {
    for (count, delivered) in [(3, 3), (9, 3)] {
      var driver = ConnectionDriver()
      let sizes = Array(repeating: 10_000, count: count)
      sendIntoCut(
        &driver, driver.open(writeTimeout: .seconds(5)), sizes: sizes, length: .seconds(8))
      XCTAssertEqual(driver.delays.count, delivered)
      XCTAssertEqual(driver.failures.map(\.isWriter), count == delivered ? [] : [true, false])
      XCTAssertEqual(driver.failures.first?.seconds ?? 5, 5)
    }
  }

  func testAnExpiredMessageIsSentOnlyIfTheSocketHasTakenIt() {
    var driver = ConnectionDriver()
    let id = driver.open()
    driver.setCut(true)
    for _ in 0..<9 { driver.send(bytes: 10_000, over: id, expiresAt: .zero + .seconds(1)) }
    driver.wait(.seconds(3))
    driver.setCut(false)
    driver.wait(.seconds(10))
    XCTAssertEqual(driver.fates.filter { $0.arrival != nil }.map(\.message), [0, 1, 2, 3])
    XCTAssertEqual(driver.fates.count, 9)
  }
}
