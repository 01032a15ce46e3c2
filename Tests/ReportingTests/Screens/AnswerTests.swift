import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// The summary at the top of a report names the real cause of a problem, and no false one.
final class AnswerTests: XCTestCase {
  private struct Case {
    var scenario: String
    var says: [String]
    var never: [String] = []
    var line: UInt = #line
  }

  private let cases = [
    // A network delay of 1.3 s is slow, but it is not an outage.
    Case(
      scenario: """
        "duration": "20s", "regions": [{ "name": "a", "rtt": { "far": "2600ms" } }, "far"],
        "groups": [{ "name": "etcd", "members": { "a": 1 } }],
        "load": [{ "from": "far", "to": "etcd", "arrivals": { "fixed": "2/s" },
          "operation": "put", "timeout": "10s" }]
        """, says: ["The average write takes 2.6 s, all of which"],
      never: ["No write succeeds", "outage"]),
    Case(
      scenario: """
        "duration": "20s", "regions": ["a"],
        "groups": [{ "name": "etcd", "members": { "a": 1 }, "quota": "1MB" }],
        "load": [{ "from": "a", "arrivals": { "fixed": "20/s" }, "valueSize": "20kB",
          "mix": { "put": 1, "linearizableGet": 1 } }]
        """, says: ["has reached its quota", "No write succeeds for"], never: ["overloaded"]),
    Case(
      scenario: """
        "duration": "20s", "regions": ["a"],
        "groups": [{ "name": "etcd", "members": { "a": 1 }, "disk": "900ms" }],
        "load": [{ "from": "a", "arrivals": { "fixed": "30/s" }, "operation": "put",
          "timeout": "1s" }]
        """, says: ["89% of the API requests fail", "`groups.disk`"]),
    Case(
      scenario: """
        "duration": "20s", "warmup": "2s", "regions": ["a", "b"],
        "links": [{ "between": ["a", "b"], "rtt": "10ms" }],
        "groups": [{ "name": "etcd", "members": { "a": 3 } }],
        "load": [{ "from": "b", "arrivals": { "fixed": "20/s" }, "operation": "put" }],
        "steps": [{ "at": "10s", "do": "loseForever", "target": "a" }]
        """, says: ["destroy a", "No write succeeds for 10 s"]),
    Case(
      scenario: """
        "duration": "20s", "regions": ["a"],
        "groups": [{ "name": "etcd", "members": { "a": 3 } }],
        "load": [{ "from": "a", "arrivals": { "fixed": "20/s" }, "operation": "put" }],
        "faults": [{ "at": "30s", "for": "5s", "kind": "crash", "target": "leader" }]
        """, says: ["The run ends before the leader crashes."],
      never: ["Before the fault"]),
    // Disarming an alarm must not be reported as its cause.
    Case(
      scenario: """
        "duration": "20s", "regions": ["a"],
        "groups": [{ "name": "etcd", "members": { "a": 1 }, "quota": "1MB" }],
        "load": [{ "from": "a", "arrivals": { "fixed": "20/s" }, "valueSize": "20kB",
          "mix": { "put": 1, "linearizableGet": 1 } }],
        "steps": [{ "at": "10s", "do": "disarmAlarm" }]
        """, says: ["has reached its quota", "No write succeeds for"], never: ["not done"]),
    Case(
      scenario: """
        "duration": "20s", "warmup": "2s",
        "regions": [{ "name": "a", "rtt": { "b": "3s" } }, "b"],
        "groups": [{ "name": "etcd", "members": { "a": 1, "b": 1 } }],
        "load": [{ "from": "a", "arrivals": { "fixed": "5/s" } }],
        "expect": [{ "metric": "raft.leaderless", "atLeast": "17s" }]
        """, says: ["never has a leader that a majority can reach.", "1 of 1 met"]),
    // A rejected action must not be reported as if it had happened.
    Case(
      scenario: """
        "duration": "40s", "warmup": "2s", "regions": ["a"],
        "groups": [{ "name": "etcd", "members": { "a": 3 }, "leader": "a" }],
        "load": [{ "from": "a", "arrivals": { "fixed": "20/s" } }],
        "faults": [{ "at": "10s", "kind": "crash", "target": "etcd/a-b" }],
        "steps": [{ "id": "oops", "at": "20s", "do": "removeMember", "target": "etcd/a-a",
          "patience": "8s" }]
        """,
      says: [
        "a-b crashes.", "No request fails.", "\"oops\" fails (etcdserver: unhealthy cluster)",
      ],
      never: ["a-a is removed"]),
  ]

  func testTheSummaryNamesTheCause() throws {
    try LongRun.require()
    for one in cases {
      let read = ScenarioReader.read(bytes: Array("{ \(one.scenario) }".utf8), name: "answer")
      let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)", line: one.line)
      let outcome = try plan.simulated()
      let screen = ScenarioReport([outcome], [Judgement(outcome)]).rendered(
        as: .terminal, ReportOptions(display: DisplayOptions(width: 120))
      )
      .replacing(/\s+/, with: " ")
      for words in one.says { XCTAssertTrue(screen.contains(words), screen, line: one.line) }
      for words in one.never { XCTAssertFalse(screen.contains(words), screen, line: one.line) }
    }
  }
}
