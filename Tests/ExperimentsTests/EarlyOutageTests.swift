import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The first requests wait for the first election, which must not make later outages seem normal.
final class EarlyOutageTests: XCTestCase {
  func testAGapOfOverASecondIsDowntimeAlsoAfterFewRequests() throws {
    let yaml = """
      duration: 9s
      regions: [site]
      groups: [{ name: etcd, members: { site: 3 } }]
      load: [{ from: site, arrivals: { fixed: 4/s } }]
      faults: [{ at: 5s, for: 2s, kind: crash, target: leader }]
      """
    var outageCount = 0
    for seed: UInt64 in 1...6 {
      let run = try simulate(yaml: yaml, seed: seed).runs[0]
      let gap = try XCTUnwrap(run.number(.outage))
      guard gap >= 1_000_000_000 else { continue }
      outageCount += 1
      XCTAssertEqual(run.number(.unserved), gap, "seed \(seed)")
    }
    XCTAssertGreaterThan(outageCount, 2)
  }

  /// The first election takes up to 10 s, which leaves time for only a few requests.
  func testAnOutageSoonAfterASlowFirstElectionIsDowntime() throws {
    let yaml = """
      duration: 17s
      regions: [site]
      groups: [{ name: etcd, members: { site: 3 }, heartbeat: 500ms, electionTimeout: 5s }]
      load: [{ from: site, timeout: 20s, arrivals: { fixed: 1/s } }]
      faults: [{ at: 12s, for: 2500ms, kind: pause, target: site }]
      """
    for seed: UInt64 in 1...4 {
      let run = try simulate(yaml: yaml, seed: seed).runs[0]
      XCTAssertGreaterThan(run.number(.unserved) ?? 0, 1_500_000_000, "seed \(seed)")
    }
  }

  /// The pause holds up the second request, or the very first one.
  func testAPauseIsDowntimeBeforeAnyOrdinaryRequestHasEnded() throws {
    for load in ["arrivals: { fixed: 1/s }", "arrivals: { fixed: 2/s }, during: [2500ms, 8s]"] {
      let yaml = """
        duration: 8s
        regions: [site]
        groups: [{ name: etcd, members: { site: 3 } }]
        load: [{ from: site, \(load) }]
        faults: [{ at: 2s, for: 3s, kind: pause, target: site }]
        """
      for seed: UInt64 in 1...10 {
        let run = try simulate(yaml: yaml, seed: seed).runs[0]
        let gap = try XCTUnwrap(run.number(.outage))
        XCTAssertGreaterThan(gap, 1_900_000_000, "\(load), seed \(seed)")
        XCTAssertEqual(run.number(.unserved), gap, "\(load), seed \(seed)")
        XCTAssertEqual(run.number(.kindDowntime), gap, "\(load), seed \(seed)")
      }
    }
  }
}
