import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Clients that are not to see less than they have seen.
final class SessionTests: XCTestCase {
  private func run(_ changes: [String]) throws -> SeedResult {
    let text = try Repository.text(of: "scenarios/read-your-writes.json")
    let result = ScenarioReader.read(
      bytes: Array(text.utf8), name: "s.json",
      overrides: [
        "duration=14s", "groups.0.perRegion=1", "expect=[]", "load.0.arrivals.poisson=20/s",
        "load.0.keys.count=2",
      ] + changes)
    return try XCTUnwrap(result.plan, "\(result.diagnostics)").simulated(seed: 1).runs[0]
  }

  private func behind(_ result: SeedResult) -> Int64 {
    result.records.reduce(0) { sum, record in
      guard record.metric == .behindSession, case .scalar(let value) = record.value else {
        return sum
      }
      return sum + value
    }
  }

  private func slowestRead(_ result: SeedResult) throws -> Int64 {
    try XCTUnwrap(result.histogram(.staleReadLatency)?.max)
  }

  func testReadsGoBackWhereNobodyMinds() throws {
    let result = try run(["load.0.session=accept"])
    XCTAssertEqual(result.violations, [])
    XCTAssertGreaterThan(behind(result), 3)
    XCTAssertLessThan(try slowestRead(result), 1_000_000)
  }

  /// The copy comes within the way from the hub; to ask the hub takes the way there and back.
  func testReadsWaitOrAskTheOwner() throws {
    try LongRun.require()
    let waiting = try run(["load.0.session=wait"])
    let asking = try run(["load.0.session=askOwner"])
    for result in [waiting, asking] {
      XCTAssertEqual(result.violations, [])
      XCTAssertGreaterThan(behind(result), 3)
    }
    XCTAssertGreaterThan(try slowestRead(waiting), 5_000_000)
    XCTAssertLessThan(try slowestRead(waiting), 100_000_000)
    XCTAssertGreaterThan(try slowestRead(asking), 140_000_000)
  }

  /// The copy does not come while the way is cut, so that those who wait get no answer in time.
  func testACutIsFeltByThoseWhoWait() throws {
    try LongRun.require()
    let cut = """
      faults=[{ "at": "8s", "for": "4s", "kind": "regionLoss", "region": "aws:us-east-1" }]
      """
    let accepting = try run(["load.0.session=accept", cut])
    let waiting = try run(["load.0.session=wait", cut])
    XCTAssertEqual(waiting.violations, [])
    XCTAssertGreaterThan(try slowestRead(waiting), try slowestRead(accepting))
  }

  func testMistakes() {
    for (load, says) in [
      (#""operation": "put", "session": "wait""#, "has no get operations"),
      (#""operation": "serializableGet", "session": "never""#, "askOwner"),
    ] {
      let text = """
        { "format": "fedsim.scenario/1", "duration": "10s", "regions": ["aws:us-east-1"],
          "groups": [{ "name": "a", "perRegion": 3 }],
          "load": [{ "from": "aws:us-east-1", "arrivals": { "poisson": "1/s" }, \(load) }] }
        """
      let result = ScenarioReader.read(bytes: Array(text.utf8), name: "s.json", overrides: [])
      XCTAssertTrue("\(result.diagnostics)".contains(says), "\(result.diagnostics)")
    }
  }
}
