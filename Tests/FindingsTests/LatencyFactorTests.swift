import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// Who follows the advice of WHY gets what it promises: the part that it names shrinks, and the
/// latency with it.
final class LatencyFactorTests: XCTestCase {
  private struct Case {
    var cause: LatencyFactor
    var operation = Attribution.Operation.write
    var region: String
    /// Of the group `etcd`.
    var group: String
    /// What the advice asks for.
    var remedy: [String]
    var line: UInt = #line
  }

  private let cases = [
    Case(
      cause: .replication, region: "a",
      group: "\"members\": { \"a\": 1, \"b\": 1, \"c\": 1 }, \"leader\": \"a\"",
      remedy: ["groups.0.members={\"a\": 2, \"b\": 1}"]),
    Case(
      cause: .leaderTrip, region: "c",
      group: "\"members\": { \"a\": 2, \"c\": 1 }, \"leader\": \"a\"",
      remedy: ["groups.0.members={\"a\": 1, \"c\": 2}", "groups.0.leader=c"]),
    Case(
      cause: .clientTrip, region: "c", group: "\"members\": { \"a\": 3 }",
      remedy: ["groups.0.members={\"c\": 3}"]),
    Case(
      cause: .leaderDisk, region: "a", group: "\"members\": { \"a\": 1 }, \"disk\": \"40ms\"",
      remedy: ["groups.0.disk=2ms"]),
    Case(
      cause: .followerDisk, region: "a",
      group: """
        "members": { "a": 1, "b": 1, "c": 1 }, "leader": "a",
        "disk": { "default": "200ms", "a": "1ms" }
        """,
      remedy: ["groups.0.disk.default=1ms"]),
    Case(
      cause: .memberDisk, region: "c",
      group: """
        "members": { "a": 2, "c": 1 }, "leader": "a", "disk": { "default": "1ms", "c": "200ms" }
        """,
      remedy: ["groups.0.disk.c=1ms"]),
    Case(
      cause: .memberDisk, operation: .read, region: "c",
      group: """
        "members": { "a": 2, "c": 1 }, "leader": "a", "disk": { "default": "1ms", "c": "200ms" }
        """,
      remedy: ["groups.0.disk.c=1ms"]),
  ]

  func testItsRemedyShortensTheLatency() throws {
    try LongRun.require()
    for one in cases {
      let before = try split(one, [])
      let found = try XCTUnwrap(LatencyFactor.largestFactor(before), line: one.line)
      XCTAssertEqual(found.cause, one.cause, "\(before.mean)", line: one.line)
      let gain = before.meanTotal - (try split(one, one.remedy)).meanTotal
      XCTAssertGreaterThan(gain, found.time / 2, line: one.line)
    }
  }

  private func split(_ one: Case, _ overrides: [String]) throws -> WhySplit {
    let text = """
      { "duration": "5s", "warmup": "2s",
        "regions": [
          { "name": "a", "rtt": { "b": "60ms", "c": "80ms" } },
          { "name": "b", "rtt": { "c": "70ms" } }, "c"
        ],
        "groups": [{ "name": "etcd", \(one.group) }],
        "load": [{ "from": "\(one.region)", "arrivals": { "fixed": "20/s" },
          "mix": { "put": 1, "linearizableGet": 1 } }] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "advice", overrides: overrides)
    let outcome = try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated()
    return try XCTUnwrap(
      WhySplit.all(of: outcome, one.operation).first { $0.region == one.region })
  }
}
