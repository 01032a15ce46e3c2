import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// What counts as a normal day, when measuring begins, and who is led.
final class NormalDayTests: XCTestCase {
  private func result(
    _ keys: String, regions: String = "\"a\"", rate: String = "20/s", for duration: String = "40s"
  ) throws -> SeedResult {
    let text = """
      { "duration": "\(duration)", "regions": [\(regions)], \(keys),
        "load": [
          { "from": "everywhere", "arrivals": { "fixed": "\(rate)" }, "operation": "put" }
        ] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "day")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 3).runs[0]
  }

  private func value(_ result: SeedResult, _ metric: Metric, _ phase: RunPhase? = nil) -> Int64 {
    (phase == nil ? result.records : result.phased).filter {
      $0.metric == metric && $0.phase == phase
    }
    .reduce(0) { sum, record in
      if case .scalar(let value) = record.value { sum + value } else { sum }
    }
  }

  private let group = "\"groups\": [{ \"name\": \"etcd\", \"members\": { \"a\": 3 } }]"

  func testTheFirstElectionIsNoServiceUnlessTheScenarioSaysSo() throws {
    try LongRun.require()
    let usual = try result(group, for: "20s")
    let begin = try XCTUnwrap(usual.measuredFrom)
    XCTAssertTrue((100_000_000...8_000_000_000).contains(begin), "\(begin)")
    XCTAssertLessThan(try XCTUnwrap(usual.histogram(.writeLatency)).max, 300_000_000)
    let told = try result("\"warmup\": \"0s\", \(group)", for: "20s")
    XCTAssertNil(told.measuredFrom)
    XCTAssertGreaterThan(try XCTUnwrap(told.histogram(.writeLatency)).max, 500_000_000)
  }

  func testAFaultLastsUntilServiceIsAsBefore() throws {
    try LongRun.require()
    let fault = "\"faults\": [{ \"at\": \"10s\", \"for\": \"5s\", \"kind\": \"pause\", "
    let result = try result("\(group), \(fault) \"target\": \"etcd/leader\" }]")
    let stretch = try XCTUnwrap(result.disturbances.first)
    XCTAssertEqual(result.disturbances.count, 1)
    XCTAssertEqual(stretch.from, 10_000_000_000)
    XCTAssertTrue((15_000_000_000...25_000_000_000).contains(stretch.to), "\(stretch)")
    let counts = RunPhase.allCases.map { value(result, .operationsOffered, $0) }
    XCTAssertEqual(counts.reduce(0, +), value(result, .operationsOffered))
    XCTAssertEqual(value(result, .operationsFailed, .normal), 0)
  }

  /// A leader that is paused, cut off or dead leads nobody, whatever it believes.
  func testWhoeverNoMajorityReachesDoesNotLead() throws {
    try LongRun.require()
    let far = ["b", "c"].map { "\"\($0)\": \"20ms\"" }.joined(separator: ",")
    let regions = """
      { "name": "a", "rtt": { \(far) } }, { "name": "b", "rtt": { "c": "20ms" } }, "c"
      """
    let group = """
      "groups": [{ "name": "etcd", "members": { "a": 1, "b": 1, "c": 1 }, "leader": "a" }]
      """
    for fault in [
      "\"kind\": \"pause\", \"target\": \"etcd/leader\"",
      "\"kind\": \"crash\", \"target\": \"etcd/leader\"",
      "\"kind\": \"partition\", \"isolate\": \"a\"", "\"kind\": \"regionLoss\", \"region\": \"a\"",
    ] {
      let result = try result(
        "\(group), \"faults\": [{ \"at\": \"10s\", \"for\": \"15s\", \(fault) }]", regions: regions,
        rate: "2/s", for: "27s")
      let leaderless = Double(value(result, .leaderless)) / 1e9
      XCTAssertTrue((0.9...5).contains(leaderless), "\(fault): \(leaderless) s")
      let lost = result.timeline.filter { $0.kind == .leaderLost }.map(\.time)
      XCTAssertTrue(lost.contains(10_000_000_000), "\(fault): \(lost)")
    }
  }

  // MARK: - Objects that exist from the beginning

  private let store = """
    "regions": [{ "name": "a", "rtt": { "b": "10ms" } }, "b"],
    "links": [{ "between": ["a", "b"], "rtt": "10ms", "bandwidth": "10Mbit/s" }],
    """

  func testANewMemberFetchesWhatIsThere() throws {
    try LongRun.require()
    let text = """
      { "duration": "60s", \(store)
        "groups": [{ "name": "etcd", "members": { "a": 3 } }],
        "load": [{ "from": "a", "arrivals": { "fixed": "5/s" }, "operation": "put",
          "valueSize": 10000, "keys": { "count": 4000, "exist": true } }],
        "steps": [{ "at": "10s", "do": "addLearner", "region": "b" }] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "new")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
    let result = try Experiment(plan: plan).run(seed: 1)
    XCTAssertGreaterThan(value(result, .wanBytes), 40_000_000, "4,000 objects of 10 kB")
  }

  func testAGroupHoldsTheObjectsOfItsOwnClients() throws {
    func load(_ name: String, _ keys: String) -> String {
      """
      { "name": "\(name)", "from": "a", "to": "\(name)", "arrivals": { "fixed": "5/s" },
        "operation": "put", "namespace": "\(name)", \(keys) }
      """
    }
    let big = load("big", "\"valueSize\": 10000, \"keys\": { \"count\": 3000, \"exist\": true }")
    let text = """
      { "duration": "10s", "warmup": "1s", "regions": ["a"],
        "groups": [
          { "name": "big", "members": { "a": 1 } },
          { "name": "small", "members": { "a": 1 }, "quota": "20MB" }
        ],
        "load": [\(big), \(load("small", "\"valueSize\": 100"))] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "full")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
    XCTAssertEqual(value(try Experiment(plan: plan).run(seed: 1), .operationsFailed), 0)
  }
}
