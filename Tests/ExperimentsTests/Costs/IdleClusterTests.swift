import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Skipping the heartbeats of idle clusters saves events and changes no distribution.
final class IdleClusterTests: XCTestCase {
  private func run(
    skips: Bool, regions: String = #"{ "us-east-1": 3 }"#, _ rest: String = "", minutes: Int = 1
  )
    throws -> Outcome
  {
    try simulate(
      yaml: """
        {
        "regions": ["aws:us-east-1", "aws:us-east-2"], "duration": "\(minutes)m", "warmup": "5s",
        \(rest)
        "groups": [{ "name": "etcd", "members": \(regions), "leader": "us-east-1",
          "skipIdleHeartbeats": \(skips) }],
        "load": [{ "from": "us-east-1", "arrivals": { "poisson": "1/s" }, "members": "roundRobin",
          "mix": { "put": 2, "linearizableGet": 1 } }]
        }
        """)
  }

  func testLatenciesHaveTheSameDistribution() throws {
    try LongRun.require()
    let (skipping, full) = try (run(skips: true, minutes: 8), run(skips: false, minutes: 8))
    XCTAssertLessThan(skipping.runs[0].events * 2, full.runs[0].events)
    for metric in [Metric.writeLatency, .readLatency] {
      XCTAssertEqual(skipping.histogram(metric).count, full.histogram(metric).count)
      for statistic in [Statistic.p50, .p90, .mean] {
        let expected = full.seconds(metric, statistic)
        XCTAssertEqual(
          skipping.seconds(metric, statistic), expected, accuracy: expected * 0.05)
      }
    }
    XCTAssertEqual(skipping.value(.elections, .value), full.value(.elections, .value))
  }

  func testNothingIsSkippedWhereAHeartbeatCouldMatter() throws {
    try LongRun.require()
    let stretched = #"{ "us-east-1": 2, "us-east-2": 1 }"#
    let fault = #""faults": [{ "at": "50s", "for": "5s", "kind": "pause", "target": "leader" }],"#
    let digests = try [true, false].map {
      try [run(skips: $0, regions: stretched), run(skips: $0, fault)].map(\.runs[0].digest)
    }
    XCTAssertEqual(digests[0], digests[1])
  }

  func testAnIdleClusterReplacesACrashedLeaderAfterAnElectionTimeout() throws {
    let outcome = try run(
      skips: true, #""faults": [{ "at": "50s", "kind": "crash", "target": "leader" }],"#)
    XCTAssertEqual(outcome.sum(.elections), 1)
    XCTAssertEqual(outcome.seconds(.leaderless, .value), 1.5, accuracy: 0.6)
  }
}
