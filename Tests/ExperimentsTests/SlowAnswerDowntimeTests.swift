import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// A slow answer is latency, but a gap that outlasts the requests' timeout is downtime.
final class SlowAnswerDowntimeTests: XCTestCase {
  /// A write takes over a second here, whereas most requests are reads that need no disk.
  private let slowCluster: String = """
    duration: 90s
    regions: [site]
    groups:
      - { name: etcd, members: { site: 3 }, disk: 600ms, heartbeat: 500ms, electionTimeout: 5s }
    load: [{ from: site, mix: { put: 1, serializableGet: 3 }, arrivals: { poisson: 1/s } }]

    """

  func testSlowWritesAmongFastReadsAreNoDowntime() throws {
    for seed: UInt64 in 1...6 {
      let run = try simulate(yaml: slowCluster, seed: seed).runs[0]
      XCTAssertEqual(run.number(.operationsFailed), 0, "seed \(seed)")
      XCTAssertEqual(run.number(.unserved), 0, "seed \(seed)")
    }
  }

  /// Several writes of the last second and a half are always in flight.
  func testASlowWriteIsPendingWhenTheRunEnds() throws {
    let busy = slowCluster.replacing("poisson: 1/s", with: "fixed: 40/s")
    let run = try simulate(yaml: busy, seed: 1).runs[0]
    XCTAssertGreaterThan(run.histogram(.inFlight)?.max ?? 0, 1_000_000_000)
    XCTAssertEqual(run.number(.operationsFailed), 0)
  }

  /// The pause is shorter than three writes, so only the reads can show it.
  func testAnOutageOfTheFastReadsStillCounts() throws {
    let busy = slowCluster.replacing("poisson: 1/s", with: "fixed: 20/s")
    let yaml = busy + "faults: [{ at: 60s, for: 1500ms, kind: pause, target: site }]"
    let downtime = try XCTUnwrap(simulate(yaml: yaml, seed: 1).runs[0].number(.unserved))
    XCTAssertEqual(Double(downtime), 1.5e9, accuracy: 0.1e9)
  }

  /// The disks can write 200 values per second. The batches grow until every request times out.
  func testAnOverloadThatAnswersNothingAnyMoreIsDowntime() throws {
    for start in ["0s", "4s"] {
      let yaml = """
        duration: 20s
        warmup: 1s
        regions: [site]
        groups: [{ name: etcd, members: { site: 3 }, leader: site, diskThroughput: 2MB/s }]
        load:
          - { from: site, valueSize: 10000, arrivals: { fixed: 500/s }, during: [\(start), 20s] }
        """
      let run = try simulate(yaml: yaml, seed: 1).runs[0]
      let longestGap = try XCTUnwrap(run.number(.outage))
      XCTAssertGreaterThan(run.number(.operationsFailed) ?? 0, 0, start)
      XCTAssertGreaterThan(longestGap, 2_000_000_000, start)
      XCTAssertGreaterThanOrEqual(run.number(.kindDowntime) ?? 0, longestGap, start)
    }
  }
}
