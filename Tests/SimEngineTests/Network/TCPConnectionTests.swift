import FedsimSimKernel
import XCTest

@testable import FedsimSimEngine

/// The state machine of a connection, driven through cuts without a network.
final class TCPConnectionTests: XCTestCase {
  /// A connection with a round trip of 100 ms, which carries numbered messages.
  private struct Driver {
    var tcp: TCPConnection<Int>
    var now: SimTime = .zero
    var accepted: [Int] = []
    /// What the connection has delivered or lost, in that order.
    var fates: [(message: Int, isDelivered: Bool, at: SimTime)] = []

    init(_ settings: TCPConnection<Int>.Settings = .init()) {
      tcp = TCPConnection(settings, timers: KernelTimers(uptime: .zero))
    }

    var lastTime: Double { Double(fates.last?.at.nanoseconds ?? -1) / 1e9 }

    mutating func send(_ message: Int, bytes: Int = 100) {
      if tcp.isFlowing {
        record([message], isDelivered: true)
      } else if !tcp.hold(message, bytes: bytes, roundTrip: .milliseconds(100), at: now) {
        return
      }
      accepted.append(message)
    }

    mutating func wait(_ time: SimDuration) {
      let end = now + time
      while let deadline = tcp.deadline, deadline <= end {
        XCTAssertGreaterThanOrEqual(deadline, now)
        now = deadline
        switch tcp.fireTimer(roundTrip: .milliseconds(100), at: now) {
        case .deliver(let messages, _): record(messages, isDelivered: true)
        case .lose(let messages): record(messages, isDelivered: false)
        case nil: break
        }
      }
      now = end
    }

    /// Sends one message into the current cut, which ends after `length`, and waits for its fate.
    mutating func sendAndHeal(after length: SimDuration, bytes: Int = 100) {
      send(0, bytes: bytes)
      wait(length)
      tcp.endCut()
      wait(.seconds(200))
    }

    mutating func record(_ messages: [Int], isDelivered: Bool) {
      XCTAssertFalse(isDelivered && tcp.isCut, "A message crossed a cut.")
      fates += messages.map { ($0, isDelivered, now) }
    }
  }

  private func cutConnection(_ settings: TCPConnection<Int>.Settings = .init()) -> Driver {
    var driver = Driver(settings)
    driver.tcp.beginCut(at: .zero)
    return driver
  }

  /// Runs 300 random inputs, and then lets the connection recover.
  private func randomHistory(seed: UInt64, canEnd: Bool) -> Driver {
    var draws = Draws(seed: seed, .networkLoss, 0)
    let capacity = 1 + Int(draws.below(30))
    let mortal = TCPConnection<Int>.Settings(
      capacity: capacity, timeout: .seconds(8), dialTimeout: seed % 2 == 0 ? .seconds(2) : nil,
      writeTimeout: .seconds(5))
    var driver = Driver(canEnd ? mortal : .init(capacity: capacity, timeout: .seconds(100_000)))
    for number in 0..<300 {
      let now = driver.now
      switch draws.below(20) {
      case 0..<2 where driver.tcp.isCut: driver.tcp.endCut()
      case 0: driver.tcp.beginCut(at: now)
      case 1: driver.tcp.beginCut(at: now, nextHeartbeat: now + draws.duration(below: .seconds(2)))
      case 2 where canEnd: driver.record(driver.tcp.close(at: now), isDelivered: false)
      case 3 where canEnd: driver.tcp.loseRemoteEnd()
      case 4..<10: driver.wait(.milliseconds(1 << Int64(draws.below(15))))
      default: driver.send(number, bytes: Int(draws.below(40_000)))
      }
      XCTAssertLessThanOrEqual(driver.accepted.count - driver.fates.count, capacity, "seed \(seed)")
    }
    if driver.tcp.isCut { driver.tcp.endCut() }
    driver.wait(.seconds(140))
    XCTAssertTrue(driver.tcp.isFlowing, "seed \(seed)")
    return driver
  }

  func testALivingConnectionDeliversEachAcceptedMessageOnceAndInOrder() {
    for seed: UInt64 in 1...200 {
      let history = randomHistory(seed: seed, canEnd: false)
      let delivered = history.fates.filter(\.isDelivered).map(\.message)
      XCTAssertFalse(delivered.isEmpty, "seed \(seed)")
      XCTAssertEqual(delivered, history.accepted, "seed \(seed)")
    }
  }

  func testAConnectionThatEndsAccountsForEachAcceptedMessage() {
    var lost = 0
    for seed: UInt64 in 1...200 {
      let history = randomHistory(seed: seed, canEnd: true)
      XCTAssertEqual(history.fates.map(\.message), history.accepted, "seed \(seed)")
      lost += history.fates.count { !$0.isDelivered }
    }
    XCTAssertGreaterThan(lost, 200)
  }

  /// The timeout is 300 ms, so attempts are due after 0.3, 0.6, 1.2, 2.4 s and so on. The kernel
  /// delays each by up to an eighth.
  func testTheWaitDoublesUpToTwoMinutes() {
    let cases: [(cut: Int64, due: Double)] = [
      (100, 0.3), (500, 0.6), (1_000, 1.2), (3_000, 4.8), (22_000, 38.4), (320_000, 393.6),
    ]
    for (cut, due) in cases {
      var driver = cutConnection()
      driver.sendAndHeal(after: .milliseconds(cut))
      XCTAssertTrue((due...due * 1.125).contains(driver.lastTime), "\(cut): \(driver.lastTime)")
    }
  }

  func testAnIdleConnectionNoticesACutOnlyThroughItsHeartbeat() {
    for (cut, isFlowing) in [(SimDuration.milliseconds(900), true), (.seconds(3), false)] {
      var driver = Driver()
      driver.tcp.beginCut(at: .zero, nextHeartbeat: .zero + .seconds(1))
      driver.wait(cut)
      driver.tcp.endCut()
      XCTAssertEqual(driver.tcp.isFlowing, isFlowing)
    }
  }

  /// SYNs leave after 0, 1 and 3 s, and the data follows a round trip later.
  func testAClosedConnectionIsDialedAgain() {
    var driver = cutConnection(.init(dialTimeout: .seconds(11)))
    XCTAssertEqual(driver.tcp.close(at: .zero), [])
    driver.sendAndHeal(after: .seconds(2))
    XCTAssertEqual(driver.fates.map(\.isDelivered), [true])
    XCTAssertEqual(driver.lastTime, 3.15, accuracy: 0.05)
  }

  func testARestartedHostResetsTheConnectionAtTheNextRetransmission() {
    var driver = cutConnection()
    driver.tcp.loseRemoteEnd()
    driver.sendAndHeal(after: .seconds(3))
    XCTAssertEqual(driver.fates.map(\.isDelivered), [false])
    XCTAssertEqual(driver.lastTime, 5, accuracy: 0.2)
  }

  func testOnlyAWriteToAFullSocketTimesOut() {
    for (bytes, isDelivered) in [(1_000, true), (1_000_000, false)] {
      var driver = cutConnection(.init(writeTimeout: .seconds(5)))
      driver.sendAndHeal(after: .seconds(8), bytes: bytes)
      XCTAssertEqual(driver.fates.map(\.isDelivered), [isDelivered])
    }
  }

  func testTheWindowRestartsAtOneSegmentAfterATimeout() {
    func roundTrips(forSegments count: Int) -> Int64 {
      var recovery = TimeoutRecovery(earlierWindow: 14_480, limit: 4 << 20, at: .zero)
      let wait = recovery.wait(bytes: count * 1_448, roundTrip: .milliseconds(10), at: .zero)
      return wait.nanoseconds / 10_000_000
    }
    // The first round trips carry 1, 2, 4 and 7 segments.
    XCTAssertEqual([1, 3, 7, 13, 15].map(roundTrips), [0, 1, 2, 3, 4])
    // With 5% more in each, n further round trips carry 140 * (1.05^n - 1) segments.
    XCTAssertEqual(roundTrips(forSegments: 5_000), 77, accuracy: 3)
  }
}
