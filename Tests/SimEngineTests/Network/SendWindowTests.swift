import FedsimSimEngine
import FedsimSimKernel
import XCTest

/// The estimate of a window on a path that has no simulated connection.
final class SendWindowTests: XCTestCase {
  private func network(window: Int64?, oneWay: SimDuration) -> Network {
    Network(
      links: Array(repeating: RegionLink(oneWay: oneWay, window: window), count: 4),
      withinZone: [.zero, .zero], seed: 1)
  }

  private func station(_ region: Int, _ key: UInt64) -> Station {
    Station(region: region, zone: 0, key: key)
  }

  private func arrival(_ verdict: SendOutcome) -> SimTime {
    if case .arrives(let time) = verdict { time } else { .distantFuture }
  }

  func testLargeMessagesTakeOneRoundTripForEachWindow() {
    for (size, count) in [(1 << 20, 400), (100_000, 4_000), (40_000_000, 10)] {
      var network = network(window: 4 << 20, oneWay: .milliseconds(90))
      let path = network.open(from: station(0, 1), to: station(1, 2))
      var last = SimTime.zero
      for _ in 0..<count { last = arrival(network.send(on: path, bytes: size, at: .zero)) }
      let windows = Double(size * count) / Double(4 << 20)
      XCTAssertEqual(last.inSeconds, 0.09 + 0.18 * windows, accuracy: 0.18)
    }
  }

  /// The window follows Mathis's formula, 1.22 / sqrt(loss) segments, or at low loss CUBIC's, 1.054
  /// * (round trip / loss)^(3/4).
  func testLossShrinksTheWindow() {
    for (loss, rate) in [(10_000, 88_000.0), (100, 2_280_000)] as [(Int64, Double)] {
      let link = RegionLink(oneWay: .milliseconds(100), lossPartsPerMillion: loss, window: 4 << 20)
      var network = Network(links: [link, link, link, link], withinZone: [.zero, .zero], seed: 1)
      let path = network.open(from: station(0, 1), to: station(1, 2))
      let time = arrival(network.sendBulk(on: path, bytes: 1 << 30, at: .zero)) - SimTime.zero
      XCTAssertEqual(
        Double(1 << 30) / Double(time.nanoseconds) * 1e9 / rate, 1,
        accuracy: 0.02)
    }
  }

  func testNothingArrivesAtTotalLoss() {
    let link = RegionLink(oneWay: .milliseconds(10), lossPartsPerMillion: 1_000_000)
    var network = Network(links: [link, link, link, link], withinZone: [.zero, .zero], seed: 1)
    let path = network.open(from: station(0, 1), to: station(1, 2))
    for second in 0..<1_000 {
      let now = SimTime.zero + .seconds(Int64(second))
      XCTAssertEqual(network.send(on: path, bytes: 100, at: now), .lost)
    }
    XCTAssertEqual(network.sendBulk(on: path, bytes: 1 << 20, at: .zero), .lost)
  }

  func testLossAffectsOnlyItsOwnEndpoints() {
    var network = network(window: nil, oneWay: .milliseconds(10))
    let paths = [(1, 2), (3, 2)].map { network.open(from: station(0, $0.0), to: station(1, $0.1)) }
    func late(from start: Int64) -> [Int] {
      paths.map { path in
        (0..<500).count { i in
          let now = SimTime.zero + .seconds(start + Int64(i))
          return arrival(network.send(on: path, bytes: 100, at: now)) - now > .milliseconds(10)
        }
      }
    }
    network.setLosses { source, _ in source.key == 1 ? 200_000 : nil }
    let found = late(from: 0)
    XCTAssertTrue((60...140).contains(found[0]), "\(found)")
    XCTAssertEqual(found[1], 0)
    network.setLosses { _, _ in nil }
    XCTAssertEqual(late(from: 1_000), [0, 0])
  }
}
