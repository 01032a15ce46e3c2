import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// The estimate of retransmissions on a path that has no simulated connection.
final class LossRecoveryTests: XCTestCase {
  private func delays(
    oneWay: SimDuration, loss: Int64, gap: SimDuration, bytes: Int = 100, count: Int = 60_000
  ) throws -> [Double] {
    let link = RegionLink(oneWay: oneWay, lossPartsPerMillion: loss)
    var network = Network(
      links: Array(repeating: link, count: 4), withinZone: [.zero, .zero], seed: 7)
    let path = network.open(
      from: Station(region: 0, zone: 0, key: 1), to: Station(region: 1, zone: 0, key: 2))
    var delays: [Double] = []
    for n in 0..<count {
      let now = SimTime.zero + gap * Int64(n)
      guard case .arrives(let time) = network.send(on: path, bytes: bytes, at: now) else {
        continue
      }
      delays.append(Double((time - now).nanoseconds) / 1e6)
    }
    return delays.sorted()
  }

  private func quantile(_ sorted: [Double], _ share: Double) -> Double {
    sorted[Int(share * Double(sorted.count))]
  }

  /// Compares with one-way delays in ms measured over Linux TCP (6.x, CUBIC) with netem's random
  /// loss. The p99 at 1% loss on a LAN is omitted, because it falls between lost and unaffected
  /// messages.
  func testDelaysMatchMeasurements() throws {
    let rows:
      [(
        oneWay: SimDuration, loss: Int64, perSecond: Int64, p50: Double, p90: Double, p99: Double?,
        line: UInt
      )] = [
        (.microseconds(200), 10_000, 60, 0.2, 0.2, nil, #line),
        (.microseconds(200), 100_000, 60, 0.2, 15, 205, #line),
        (.milliseconds(35), 10_000, 60, 35, 41, 126, #line),
        (.milliseconds(35), 10_000, 500, 35, 93, 114, #line),
      ]
    for row in rows {
      let found = try delays(
        oneWay: row.oneWay, loss: row.loss,
        gap: SimDuration(nanoseconds: 1_000_000_000 / row.perSecond))
      for (share, measured) in [(0.5, row.p50), (0.9, row.p90), (0.99, row.p99)] {
        guard let measured else { continue }
        XCTAssertEqual(
          quantile(found, share), measured, accuracy: max(2, measured * 0.3), "p\(share)",
          line: row.line)
      }
    }
    // At higher loss only the order of magnitude is checked: 207, 2,761 and 6,230 ms were measured
    // at 25%.
    let heavy = try delays(
      oneWay: .microseconds(200), loss: 250_000, gap: .milliseconds(17), count: 200_000)
    XCTAssertTrue(70...700 ~= quantile(heavy, 0.5), "\(quantile(heavy, 0.5))")
    XCTAssertTrue(900...9_000 ~= quantile(heavy, 0.9), "\(quantile(heavy, 0.9))")
  }

  func testLargeMessagesAndIdleConnectionsRecoverFromLoss() throws {
    // In a large message, later segments trigger a fast retransmit, so a loss costs one round trip.
    let found = try delays(
      oneWay: .milliseconds(40), loss: 1_000, gap: .seconds(5), bytes: 1 << 20, count: 4_000)
    let isLate = found.filter { $0 > 41 }
    // 725 segments, each lost once in a thousand.
    let expectedShare: Double = 1 - pow(0.999, 725)
    XCTAssertEqual(Double(isLate.count) / 4_000, expectedShare, accuracy: 0.03)
    XCTAssertEqual(quantile(isLate, 0.5), 120, accuracy: 1)

    // An idle connection waits for the retransmission timeout.
    do {
      let found = try delays(
        oneWay: .milliseconds(10), loss: 100_000, gap: .seconds(30), count: 4_000)
      let isLate = found.filter { $0 > 11 }
      XCTAssertEqual(Double(isLate.count) / 4_000, 0.1, accuracy: 0.02)
      XCTAssertEqual(quantile(isLate, 0.5), 210, accuracy: 1)
    }
  }
}
