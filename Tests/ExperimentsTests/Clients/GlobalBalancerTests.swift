import FedsimResults
import FedsimTestSupport
import XCTest

/// Users in `edge` call a service in the near region `a`, which is lost, and in the far region `b`.
final class GlobalBalancerTests: XCTestCase {
  /// Probes that detect a silent site after 3 to 5 s.
  private let probes: String = "preset: trafficManager, interval: 2s, timeout: 1s, threshold: 2"

  private func scenario(lostAt start: Int, load: String = "", _ clusters: String) -> String {
    """
    duration: \(start + 22)s
    warmup: 5s
    regions: [{ name: a, rtt: { b: 40ms, edge: 4ms } }, { name: b, rtt: { edge: 30ms } }, edge]
    \(clusters)
    load: [{ from: edge, operation: call, timeout: 200ms, arrivals: { poisson: 30/s }\(load) }]
    faults: [{ at: \(start)s, kind: regionLoss, region: a }]
    """
  }

  private func federation(_ keys: String) -> String {
    """
    groups: [{ name: site, perRegion: 1, regions: [a, b],
      heartbeat: 500ms, electionTimeout: 2500ms }]
    federation: { strategy: peerWatch, nameTTL: 10s }
    services: [{ name: shop, endpoints: { a: 2, b: 2 }\(keys) }]
    """
  }

  private func kubernetes(_ keys: String) -> String {
    let clusters = ["a", "b"].map {
      "{ controlPlane: { \($0): 1 }, nodes: 2, podsPerNode: 0, probes: false, "
        + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms } }"
    }
    return """
      kubernetes: [\(clusters.joined(separator: ", "))]
      services: [{ name: shop, replicas: 4\(keys) }]
      """
  }

  func testDowntimeIsTheDetectionTimeAndAtMostTheTTLWheneverTheFaultStarts() throws {
    try LongRun.require()
    let keys = ", globalBalancer: { \(probes), ttl: 10s }"
    for clusters in [federation(keys), kubernetes(keys)] {
      for start in [10, 11, 15, 19] {
        let outcome = try simulate(yaml: scenario(lostAt: start, clusters), seed: UInt64(start))
        let detection = outcome.seconds(.callDetection)
        XCTAssertEqual(detection, 4, accuracy: 1.1)
        XCTAssertEqual(outcome.seconds(.callDowntime, .value) - detection, 9, accuracy: 1.2)
        // On average, an old answer lasts for half of the TTL.
        XCTAssertEqual(Double(outcome.sum(.callFailures, [.kind: "staleDNS"])), 150, accuracy: 40)
      }
    }
  }

  func testAnAnycastProxyMovesAllUsersAtOnce() throws {
    let outcome = try simulate(yaml: scenario(lostAt: 10, kubernetes(", globalBalancer: anycast")))
    XCTAssertEqual(outcome.seconds(.callDetection), 12.5, accuracy: 2.6)
    XCTAssertEqual(
      outcome.seconds(.callDowntime, .value), outcome.seconds(.callDetection), accuracy: 0.3)
  }

  func testUsersStayWithALostSiteIfTheyIgnoreTheTTLOrHaveNoBalancer() throws {
    try LongRun.require()
    let balanced = kubernetes(", globalBalancer: { \(probes), ttl: 1s }")
    for yaml in [
      scenario(lostAt: 10, load: ", ignoreTTL: 20%", balanced),
      scenario(lostAt: 10, kubernetes("")),
    ] {
      XCTAssertGreaterThan(try simulate(yaml: yaml).seconds(.callDowntime, .value), 20)
    }
  }

  func testTheCachesOfAFederationsClientsHaveDifferentAges() throws {
    try LongRun.require()
    for start in [10, 11, 15, 19] {
      let outcomes = try (UInt64(1)...3).map {
        try simulate(yaml: scenario(lostAt: start, federation("")), seed: $0)
      }
      let failed = outcomes.reduce(0) { $0 + $1.sum(.callsFailed) }
      XCTAssertEqual(Double(failed) / 3, 150, accuracy: 45, "at \(start) s")
      for outcome in outcomes { XCTAssertGreaterThan(outcome.seconds(.callsToDeadFor, .value), 7) }
    }
  }
}
