import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Skipping the Lease renewals of quiet nodes saves events, and changes no answer.
final class QuietNodeTests: XCTestCase {
  private let inFull: [String] = ["skipIdleHeartbeats=false"]
  private let stretched: String = """
    duration: 40s
    kubernetes:
      controlPlane: {"aws:us-east-1": 1, "aws:us-west-2": 1, "aws:eu-west-1": 1}
      nodes: {"aws:us-east-1": 200, "aws:us-west-2": 100, "aws:eu-west-1": 100}
      podsPerNode: 0

    """

  /// A cluster with just enough nodes for skipping, which loses one of them.
  private let smallestQuietCluster: String = """
    duration: 100s
    kubernetes: {controlPlane: aws:us-east-1, nodes: 105, podsPerNode: 1, toleration: 5s,
      rollout: false}
    faults: [{at: 25s, kind: nodeLoss, count: 1}]
    """

  // `FEDSIM_RUNS=50` makes these two parts try 100 scenarios.
  func testRandomScenariosAgreeWithTheFullSimulationPart1() throws { try checkScenarios(part: 0) }
  func testRandomScenariosAgreeWithTheFullSimulationPart2() throws {
    try LongRun.requireFull()
    try checkScenarios(part: 1)
  }

  private func checkScenarios(part: UInt64) throws {
    try LongRun.require()
    for number in Seeds.range(LongRun.choose(quick: 1, sample: 1, long: 5)) {
      var draws = Draws(seed: number, .operations, part)
      let text = LongRun.isSample ? smallestQuietCluster : RandomLargeCluster(&draws).text
      XCTAssertEqual(try biasedRows(in: text), [:], "\nFEDSIM_SEED=\(number) repeats it.\n\(text)")
    }
  }

  /// If the node controller missed a quiet node's last renewal, it would mark the node 10 s early.
  /// A shorter grace period on the skipping side has that effect.
  func testTheComparisonFailsIfSkippingIsBiased() throws {
    try LongRun.requireFull()
    let text = smallestQuietCluster
    XCTAssertEqual(try biasedRows(in: text), [:])
    XCTAssertNotNil(try biasedRows(in: text, bias: ["nodeGrace=40s"])["podsMissingFor"])
  }

  /// Returns the scorecard rows that skipping changes by significantly more than 3%, with their
  /// figures. The overrides in `bias` apply only to the runs that skip.
  private func biasedRows(in text: String, bias: [String] = []) throws -> [String: String] {
    func figures(of outcome: Outcome) -> [Double] {
      let card = Scorecard(outcome)
      // A figure without a bound, such as a rollout that never ends, counts as the whole run.
      return ScoreRow.allCases.map { row in
        Double(card[row].map { $0.value ?? RandomLargeCluster.duration } ?? 0)
      }
    }
    var pairs: [PairedBiasTest.Pair] = []
    let biased = try PairedBiasTest.biasedFigures(tolerance: 0.03) { seed in
      let skipping = try simulate(yaml: text, bias, seed: seed)
      XCTAssertEqual(skipping.runs[0].violations, [], text)
      XCTAssertGreaterThan(skipping.sum(.skippedRenewals), 0, text)
      let pair = (figures(of: skipping), figures(of: try simulate(yaml: text, inFull, seed: seed)))
      pairs.append(pair)
      return pair
    }
    return biased.reduce(into: [:]) { rows, index in
      rows[ScoreRow.allCases[index].rawValue] =
        "\(pairs.map { $0.approximate[index] }) against \(pairs.map { $0.exact[index] })"
    }
  }

  func testSkippedRenewalsStillCount() throws {
    try LongRun.require()
    let variants = [[], ["etcdServers=all"], ["compactEvery=10s"], ["warmup=15s"]]
    for overrides in LongRun.sample(LongRun.cases(variants), first: 1) {
      let skipping = try simulate(yaml: stretched, overrides)
      let full = try simulate(yaml: stretched, overrides + inFull)
      XCTAssertLessThan(skipping.runs[0].events * 3, full.runs[0].events * 2)
      XCTAssertEqual(full.sum(.skippedRenewals), 0)
      let metrics: [Metric] = [
        .wanBytes, .wanMessages, .zoneBytes, .databaseSize, .commits, .objectWrites, .objectBytes,
        .operationsSucceeded,
      ]
      for metric in metrics {
        let ratio = Double(skipping.sum(metric)) / Double(full.sum(metric))
        XCTAssertEqual(ratio, 1, accuracy: 0.03, "\(metric) with \(overrides)")
      }
    }
  }

  func testSkippedRenewalsStillDelayOtherCallsAtTheDisks() throws {
    try LongRun.require()
    let text =
      "duration: 90s\nkubernetes: {controlPlane: aws:us-east-1, nodes: 5000, podsPerNode: 0}"
    let runs = try [[], inFull, ["nodes=10"]].map { try simulate(yaml: text, $0) }
    let means = runs.map { $0.seconds(.apiWrite, .mean) }
    XCTAssertLessThan(runs[0].runs[0].events * 5, runs[1].runs[0].events)
    XCTAssertEqual(means[0], means[1], accuracy: (means[1] - means[2]) / 3)
  }

  func testRenewalsAreSimulatedWhereTheyCouldMatter() throws {
    let short = ["duration=5s"]
    XCTAssertGreaterThan(try simulate(yaml: stretched, short).sum(.skippedRenewals), 0)
    let reasons = [
      #"nodes={"aws:us-east-1": 100}"#, "disk=40ms", "bandwidth=5Mbit/s", "loss=0.1%",
      "nodeGrace=11s", "seats=6",
      "quota=14MB",
      #"expect=[{"metric": "client.write.latency", "stat": "p50", "below": "1s"}]"#,
      #"faults=[{"when": {"commitReached": 5000}, "kind": "crash", "target": "leader"}]"#,
    ]
    for reason in LongRun.cases(reasons) {
      XCTAssertEqual(
        try simulate(yaml: stretched, short + [reason]).sum(.skippedRenewals), 0, reason)
    }
  }

  func testRenewalsAreSkippedOnlyWhileTheOtherLoadLeavesRoom() throws {
    try LongRun.require()
    let text = """
      duration: 8s
      kubernetes: { controlPlane: { "aws:us-east-1": 1 }, nodes: 120, podsPerNode: 0,
        rollout: false, etcd: { processing: { apply: 7ms } } }
      load: [{ from: "aws:us-east-1", operation: put, arrivals: { fixed: 10/s } }]
      """
    XCTAssertGreaterThan(try simulate(yaml: text).sum(.skippedRenewals), 0)
    XCTAssertEqual(try simulate(yaml: text, ["load.arrivals.fixed=90/s"]).sum(.skippedRenewals), 0)
  }

  func testTheSwitchAlsoWorksForSmallAndManagedClusters() throws {
    try LongRun.require()
    let text =
      "duration: 15s\nkubernetes: {controlPlane: managed:aws:us-east-1, nodes: 60, podsPerNode: 0}"
    for isOn in [true, false] {
      let outcome = try simulate(yaml: text, ["skipIdleHeartbeats=\(isOn)"])
      XCTAssertEqual(outcome.sum(.skippedRenewals) > 0, isOn)
    }
  }

  func testSkippingResumesInAnOutageOnceTheLostMemberNeedsASnapshot() throws {
    try LongRun.require()
    let text = stretched + "faults: [{at: 1s, kind: regionLoss, region: aws:eu-west-1}]"
    XCTAssertEqual(try simulate(yaml: text, ["duration=20s"]).sum(.skippedRenewals), 0)
    let truncating = try simulate(yaml: text, ["duration=20s", "snapshotCatchUpEntries=100"])
    XCTAssertGreaterThan(truncating.sum(.skippedRenewals), 200)
  }
}
