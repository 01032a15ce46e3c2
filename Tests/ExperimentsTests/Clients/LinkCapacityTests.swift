import FedsimResults
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// What a cluster can do over a link with a round trip of 80 ms.
final class LinkCapacityTests: XCTestCase {
  private func run(_ members: String, link: String = "", _ rest: String) throws -> Outcome {
    try simulate(
      yaml: """
        duration: 20s
        warmup: 0s
        regions: [home, far]
        network: { jitter: none }
        links: [{ between: [home, far], rtt: 80ms\(link) }]
        groups: [{ name: etcd, members: { \(members) }, leader: home }]
        \(rest)
        """, seed: 1)
  }

  /// At 3% loss, Linux carries about 100 kB/s over this link.
  func testLossLimitsTheByteRateWhateverTheSizeOfTheValues() throws {
    for (size, rate, fits) in [(2, 15, true), (30, 1, true), (5, 60, false), (75, 4, false)] {
      let load = "from: home, arrivals: { fixed: \(rate)/s }, valueSize: \(size)kB, timeout: 3s"
      let outcome = try run("home: 1, far: 2", link: ", loss: 3%", "load: [{ \(load) }]")
      let (failed, succeeded) = (outcome.sum(.operationsFailed), outcome.sum(.operationsSucceeded))
      XCTAssertTrue(fits ? failed == 0 : failed > 2 * succeeded, "\(size) kB: \(failed) failed")
    }
  }

  /// A put of 100 bytes needs under 300 on the link, so 2 Mbit/s carry over 800 per second.
  func testANarrowLinkCarriesSmallPuts() throws {
    let load = "from: far, valueSize: 100B, arrivals: { fixed: 800/s }, during: [2s, 6s]"
    let outcome = try run("home: 1", link: ", bandwidth: 2Mbit/s", "load: [{ \(load) }]")
    XCTAssertEqual(outcome.sum(.operationsFailed), 0)
    XCTAssertLessThan(outcome.seconds(.writeLatency), 0.3)
  }

  /// Lists of 2.2 MB need 11 s each at 200 kB/s, so eight clients do not get eight in 20 s.
  func testLargeResponsesShareTheirConnection() throws {
    let keys = "keys: { count: 220, exist: true }, valueSize: 10kB"
    let load = "from: far, operation: serializableRange, \(keys), clients: 8, timeout: 200s"
    let outcome = try run("home: 1", link: ", loss: 1%", "load: [{ \(load) }]")
    XCTAssertEqual(outcome.sum(.operationsSucceeded), 1)
  }

  func testABacklogIsBlamedOnTheLossThatBuiltIt() throws {
    let outcome = try run(
      "home: 1, far: 2",
      """
      load: [{ from: home, arrivals: { fixed: 40/s }, valueSize: 10kB }]
      faults: [{ at: 3s, for: 6s, kind: linkLoss, between: [home, far], loss: 3% }]
      """)
    func longestWait(_ kind: QueueKind) -> Int64 {
      outcome.histogram(.queueWait, filter: Labels([.init(.kind, kind.rawValue)])).max
    }
    XCTAssertGreaterThan(longestWait(.packetLoss), 3_000_000_000)
    XCTAssertLessThan(longestWait(.slowStart), 1_000_000_000)
  }

  /// One response in each round trip would fall behind by many seconds.
  func testAWatchKeepsUpOverALossyLink() throws {
    let outcome = try run(
      "home: 1", link: ", loss: 3%",
      """
      load:
        - { name: writes, from: home, arrivals: { fixed: 60/s }, during: [2s, 17s] }
        - { name: watch, from: far, operation: watch, clients: 1, objects: any }
      """)
    XCTAssertEqual(outcome.sum(.watchEvents), 900, accuracy: 1)
    XCTAssertLessThan(outcome.seconds(.watchDelay), 1.5)
  }
}
