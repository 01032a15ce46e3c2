import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Tests the presets of Argo CD and Fleet against their call counts and a published benchmark.
final class GitOpsPresetTests: XCTestCase {
  /// Updates `objects` objects between 3 s and 4 s. The hub is `rtt` away from its member clusters.
  private func run(
    _ federation: String, objects: Int, clusters: Int = 3, rtt: String = "1ms", seconds: Int,
    faults: String = ""
  ) throws -> Outcome {
    try simulate(
      yaml: """
        {
        "regions": [{ "name": "center", "rtt": { "edge": "\(rtt)" } }, "edge"],
        "duration": "\(seconds)s", "warmup": "2s", "faults": [\(faults)],
        "groups": [
          { "name": "hub", "members": { "center": 1 } },
          { "name": "member", "perRegion": 1, "regions": ["edge"], "clusters": \(clusters) }],
        "federation": { "hub": "hub", \(federation) },
        "load": [{ "from": "center", "to": "hub", "arrivals": { "fixed": "\(objects + 1)/s" },
          "during": ["3s", "3999ms"], "valueSize": "2kB",
          "keys": { "count": \(objects), "exist": true, "choice": "sequential" } }]
        }
        """)
  }

  private func longestLag(_ outcome: Outcome) -> Double {
    outcome.seconds(.syncLag, .max)
  }

  /// CNOE synced 15,000 Applications to three clusters in 61.5 min at 50 calls per second, and in
  /// 29.5 min at 100 (cnoe.io/blog/argo-cd-application-scalability, experiment 1). This test has a
  /// twenty-fifth of the Applications.
  func testArgoCDIsWithinAFactorOfTwoOfCNOEsBenchmark() throws {
    try LongRun.require()
    for (controllers, minutes) in [("", 61.5), (#""calls": "100/s""#, 29.5)] {
      let outcome = try run(
        #""preset": "argocd", "placement": { "clusters": 1 }, "controllers": { \#(controllers) }"#,
        objects: 600, seconds: 300)
      let published = minutes * 60 / 25
      XCTAssertGreaterThan(longestLag(outcome), published / 2, controllers)
      XCTAssertLessThan(longestLag(outcome), published * 2, controllers)
    }
  }

  func testArgoCDSpendsOneLimitOnAllClustersWhicheverKeySetsIt() throws {
    try LongRun.require()
    let (calls, writes) = (#""calls": "100/s""#, #""writes": "100/s""#)
    for (keys, clusters) in [(calls, 2), (calls, 20), (writes, 20), ("\(calls), \(writes)", 20)] {
      let outcome = try run(
        #""preset": "argocd", "controllers": { \#(keys) }"#, objects: 200 / clusters,
        clusters: clusters, seconds: 20)
      // There are 200 Applications, the burst is 150, and the updates arrive over one second.
      let throttledCalls: Double = 200 * 8 - 150
      XCTAssertEqual(longestLag(outcome), throttledCalls / 100 - 1, accuracy: 0.5, keys)
    }
  }

  /// `simulate` fails if the status write at the end counts as one without a cause.
  func testALongRolloutUnderArgoCDViolatesNoInvariant() throws {
    try LongRun.require()
    let outcome = try run(
      #""preset": "argocd", "controllers": { "calls": "10/s" }"#, objects: 1, clusters: 100,
      seconds: 100)
    // Each of the ten workers still has three calls to make after its last copy.
    XCTAssertEqual(longestLag(outcome), (800.0 - 30 - 15) / 10, accuracy: 0.5)
  }

  func testAnArgoCDWorkerIsBusyForThreeRoundTrips() throws {
    let outcome = try run(
      #""preset": "argocd", "controllers": { "workers": 1 }"#, objects: 2, clusters: 10,
      rtt: "200ms", seconds: 20)
    // The worker also makes eight calls of 7 ms to the hub.
    XCTAssertEqual(longestLag(outcome), 20 * (0.6 + 0.056) - 0.5, accuracy: 0.5)
  }

  /// Six attempts time out after 30 s each, and the five delays between them add up to 310 s.
  func testArgoCDDropsASyncAfterFiveRetries() throws {
    try LongRun.require()
    func delivered(afterPartitionOf seconds: Int) throws -> Int64 {
      try run(
        #""preset": "argocd""#, objects: 2, clusters: 1, seconds: 1_000,
        faults: #"{ "kind": "partition", "isolate": "edge", "at": "2s", "for": "\#(seconds)s" }"#
      ).value(.changesDelivered, .value).merged ?? 0
    }
    XCTAssertGreaterThan(try delivered(afterPartitionOf: 440), 0)
    XCTAssertEqual(try delivered(afterPartitionOf: 500), 0)
  }

  /// If the restart repeated the 600 earlier syncs, the update would wait for over a minute.
  func testARestartOfArgoCDDoesNotRepeatSyncs() throws {
    let outcome = try simulate(
      yaml: """
        {
        "regions": ["aws:us-east-1", "aws:us-east-2"], "duration": "40s", "warmup": "2s",
        "groups": [{ "name": "c", "perRegion": 1 }], "federation": { "preset": "argocd" },
        "faults": [{ "kind": "regionLoss", "region": "aws:us-east-1", "at": "3s", "for": "2s" }],
        "load": [{ "from": "aws:us-east-1", "arrivals": { "fixed": "5/s" },
          "during": ["15s", "20s"], "keys": { "count": 600, "exist": true } }]
        }
        """)
    XCTAssertLessThan(longestLag(outcome), 1)
  }

  func testAnArgoCDHubRecoversFromALongLossOfItsQuorum() throws {
    try LongRun.require()
    let outcome = try simulate(
      yaml: """
        {
        "regions": ["aws:us-east-1", "aws:us-east-2"], "duration": "760s",
        "groups": [{ "name": "hub", "members": { "aws:us-east-1": 1, "aws:us-east-2": 1 } },
          { "name": "member", "members": { "aws:us-east-1": 1 } }],
        "federation": { "preset": "argocd" },
        "faults": [{ "kind": "regionLoss", "region": "aws:us-east-2", "at": "5s", "for": "700s" },
          { "kind": "regionLoss", "region": "aws:us-east-1", "at": "6s", "for": "2s" }],
        "load": [{ "from": "aws:us-east-1", "to": "hub", "arrivals": { "fixed": "1/s" },
          "during": ["750s", "755s"], "keys": { "count": 5, "exist": true } }]
        }
        """)
    XCTAssertLessThan(longestLag(outcome), 1)
  }

  func testFleetLimitsEachAgentButNotTheHub() throws {
    try LongRun.require()
    for clusters in [1, 10] {
      let outcome = try run(#""preset": "fleet""#, objects: 60, clusters: clusters, seconds: 20)
      XCTAssertEqual(longestLag(outcome), (60 - 10) / 5 - 1, accuracy: 0.5)
    }
  }
}
