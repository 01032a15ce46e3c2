import FedsimResults
import XCTest

/// Procedures that fail on etcd 3.5.30, each beside the one that works.
final class FailingProcedureTests: XCTestCase {
  func testOnlyAVoterCanBeForcedToFormANewCluster() throws {
    let add = "at: 6s, do: addLearner, region: dc, startsAfter: 100ms"
    let rows: [(cluster: String, steps: [String], failures: Int64)] = [
      ("learners: { dc: 1 }", [], 1), ("preVote: true", [add], 1),
      ("preVote: true", [add, "at: 7s, do: promoteMember, target: dc-d"], 0),
    ]
    for (cluster, steps, failures) in rows {
      let outcome = try ClientScenario(
        seconds: 14, cluster: cluster, loads: ["operation: put, arrivals: { fixed: 2/s }"],
        steps: steps + ["at: 10s, do: forceNewCluster, target: dc-d, takes: 1s"]
      ).run()
      XCTAssertEqual(outcome.sum(.stepsFailed), failures, "\(steps)")
      let namesRestore = outcome.runs[0].timeline.contains { $0.text.contains("snapshot restore") }
      XCTAssertEqual(namesRestore, failures > 0)
    }
  }

  func testTheAlarmReturnsUnlessTheDatabaseIsDefragmented() throws {
    for size in ["5kB", "20kB", "90kB"] {
      for (steps, alarms) in [([], 2), (["at: 11s, do: defragment"], 1)] {
        let outcome = try ClientScenario(
          seconds: 13, cluster: "quota: 1MB, compactEvery: 4s",
          loads: [
            "operation: put, valueSize: \(size), keys: { count: 2 }, clients: 1, "
              + "think: 1ms, during: [0s, 2s]",
            "operation: put, valueSize: 10B, arrivals: { fixed: 4/s }",
          ], steps: steps + ["at: 12s, do: disarmAlarm"]
        ).run()
        XCTAssertEqual(outcome.sum(.alarms), Int64(alarms), "\(size), \(steps)")
      }
    }
  }
}
