import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import FedsimValidation
import Synchronization
import XCTest

/// Which rows are judged, and how known misses count.
final class ComparisonTests: XCTestCase {
  /// Returns a measurement of three members that are 4 ms apart, with further keys.
  private func file(_ keys: String) -> String {
    """
    { "kubernetes_version": "v1.34.3", "members": ["x", "y", "z"], "leader": "x",
      "data_dir": "tmpfs", "rtt_ms": [[0, 4, 4], [4, 0, 4], [4, 4, 0]], \(keys) }
    """
  }

  /// Returns a file with a trial of creating one pod for each time and its further keys.
  private func rollouts(_ trials: [(time: Double, keys: String)]) -> String {
    let list = trials.map {
      """
      { \($0.keys) "kind": "create", "replicas": 1, "managers_in": "x",
        "stages_ms": { "all_pods_ready": \($0.time) }, "etcd_writes": { "pods": { "puts": 3 } } }
      """
    }
    return file(#""chains": { "nodes": 3, "trials": [\#(list.joined(separator: ","))] }"#)
  }

  /// The first simulation of a rollout. How a row is judged does not depend on its result, so that
  /// result stands for all others.
  private static let saved: Mutex<SeedResult?> = Mutex(nil)

  private func rows(_ text: String) throws -> [ComparisonRow] {
    let machine = try XCTUnwrap(MachinePlan.preset("etcd-3.5-small"))
    let cluster = MeasuredCluster(try Measurements.read(text), machine: machine)
    var trials = try XCTUnwrap(KubernetesTrials(cluster))
    let simulate = trials.simulator
    trials.simulator = { (plan, seed) throws(ExperimentError) in
      if let result = Self.saved.withLock({ $0 }) { return result }
      let result = try simulate(plan, seed)
      Self.saved.withLock { $0 = result }
      return result
    }
    return try trials.batches.flatMap { try trials.run($0, seed: 1) }
  }

  private func table(simulated: Double?, tolerance: Double = 10, _ misses: [KnownMiss])
    -> ComparedFile
  {
    let row = ComparisonRow(
      section: "time", title: "get", measured: 80, simulated: simulated, tolerance: tolerance,
      exemption: nil)
    return ComparedFile(name: "file", rows: [row], knownMisses: misses)
  }

  func testOnlyAMarkExemptsARowWhetherItAgreesOrNot() throws {
    let marks: [(keys: String, isJudged: [Bool])] = [
      ("", [true, true]), (#""cpu_limited": false,"#, [true, true]),
      (#""median_write_in_managers_region_ms": 900, "alone": false,"#, [true, true]),
      (#""cpu_limited": true,"#, [false, true]), (#""not_judged": "noise","#, [false, false]),
    ]
    let simulated = try XCTUnwrap(try rows(rollouts([(1, "")])).first?.simulated)
    for mark in marks {
      for time in [simulated, simulated * 10] {
        let rows = try rows(rollouts([(time, mark.keys)]))
        XCTAssertEqual(rows.map(\.isJudged), mark.isJudged, mark.keys)
        XCTAssertEqual(rows[0].simulated, simulated)
        XCTAssertEqual(rows[0].isOutside, mark.isJudged[0] && time != simulated, mark.keys)
      }
    }
  }

  func testARolloutIsComparedWithTheMedianOfItsUnmarkedTrials() throws {
    try LongRun.requireFull()
    let trials: [(Double, String)] = [
      (100, #""alone": true,"#), (200, ""), (900, ""), (5_000, #""cpu_limited": true,"#),
    ]
    let row = try XCTUnwrap(try rows(rollouts(trials)).first)
    XCTAssertEqual(row.measured, 200)
    XCTAssertTrue(row.isJudged)
  }

  func testEveryRowOfAFileWithoutMarksIsJudged() throws {
    XCTAssertEqual(try rows(rollouts([(1, "")])).map(\.isJudged), [true, true])
    let rows = try rows(
      file(
        """
        "verbs": { "ops": { "configmap_get_rv0": { "by_region": { "x": {
          "latency_ms": { "count": 3, "mean": 50, "p50": 50, "p90": 70 } } } } } },
        "chains": { "nodes": 3 },
        "quorum_loss": { "trials": [
          { "how": "freeze", "seconds": 5, "writes": { "x": { "first_write_ok_s": 7 } } } ] }
        """))
    XCTAssertEqual(rows.map(\.isJudged), Array(repeating: true, count: 5))
    XCTAssertEqual(rows.prefix(2).map(\.isOutside), [true, true])
  }

  func testAKnownMissCountsAsOutsideAndFailsWhenItMoves() {
    let miss = KnownMiss(row: "time: get", simulated: 113, reason: "A second round.")
    XCTAssertFalse(table(simulated: 113, []).holds)
    for (simulated, holds) in [(113, true), (118, true), (120, false), (100, false), (nil, false)]
      as [(Double?, Bool)]
    {
      let table = table(simulated: simulated, [miss])
      XCTAssertEqual(table.rows.map(\.isOutside), [true])
      XCTAssertEqual(table.holds, holds, "\(String(describing: simulated))")
      XCTAssertEqual(table.warnings, [])
    }
    // A row that must be exact cannot move at all.
    XCTAssertFalse(table(simulated: 114, tolerance: 0, [miss]).holds)
    let never = KnownMiss(row: "time: get", simulated: nil, reason: "It is not modeled.")
    XCTAssertTrue(table(simulated: nil, [never]).holds)
    XCTAssertFalse(table(simulated: 113, [never]).holds)
  }

  func testAKnownMissThatPassesOrMatchesNoRowGivesAWarning() {
    let misses = ["time: get", "time: put"].map { KnownMiss(row: $0, simulated: 85, reason: "-") }
    let table = table(simulated: 85, misses)
    XCTAssertTrue(table.holds)
    XCTAssertEqual(table.rows.map(\.isKnownMiss), [false])
    XCTAssertEqual(
      table.warnings,
      [
        "file: the known miss 'time: get' is now within its tolerance",
        "file: the known miss 'time: put' matches no row",
      ])
  }

  func testAMalformedMarkOrKnownMissIsAnError() {
    let texts =
      [#""cpu_limited": "yes","#, #""not_judged": true,"#, #""not_judged": " ","#].map {
        rollouts([(100, $0)])
      }
      + [
        #""known_misses": {}"#, #""known_misses": [{ "row": "a: b", "simulated": 1 }]"#,
        #""known_misses": [{ "row": "a: b", "simulated": "1", "reason": "c" }]"#,
        #""leader_transfer": { "ms": 100, "from": "x" }"#,
      ].map(file)
    for text in texts {
      XCTAssertNil(MeasurementReader.read(bytes: Array(text.utf8), name: "m").measurement, text)
    }
  }

  /// A transfer from `near` takes one poll, and a transfer from either far member takes several.
  func testALeaderTransferDoesNotDependOnTheMeasuredTime() throws {
    try LongRun.requireFull()
    func simulated(_ keys: String) throws -> Double {
      let text = """
        { "members": ["x", "near", "far", "other"], "leader": "x", "data_dir": "tmpfs",
          "rtt_ms": [[0, 2, 20, 20], [2, 0, 20, 20], [20, 20, 0, 20], [20, 20, 20, 0]],
          "heartbeat_ms": 30, "leader_transfer": { \(keys) } }
        """
      let report = try Measurements.report(Measurements.read(text), trials: 1)
      return try XCTUnwrap(report.elections.last).simulated
    }
    let (near, median) = try (simulated(#""ms": 1, "from": "near""#), simulated(#""ms": 1"#))
    XCTAssertLessThan(near, median)
    XCTAssertEqual(try simulated(#""ms": 1000"#), median)
  }
}
