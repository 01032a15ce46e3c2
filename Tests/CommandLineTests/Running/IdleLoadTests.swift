import FedsimResults
import FedsimRunner
import FedsimTestSupport
import XCTest

/// A load that sends nothing gets a warning, and cannot make a strict limit pass.
final class IdleLoadTests: XCTestCase {
  /// Returns a scenario with steady reads and writes, and the load `extra` with the given keys.
  private func scenario(_ keys: String) -> String {
    """
    duration: 6s
    regions: [us-east-1, us-east-2]
    groups: [{ name: etcd, members: { us-east-1: 1 } }]
    load:
      - { name: steady, from: us-east-1, mix: { put: 1, linearizableGet: 1 },
          arrivals: { every: 100ms } }
      - { name: extra, from: us-east-2, \(keys) }

    """
  }

  private func run(_ scenario: String, _ words: String...) -> (
    code: ExitCode, printed: String, complained: String
  ) {
    let stage = Stage(input: scenario, simulator: .experiments)
    let code = stage.runFastest([words[0], "-"] + words.dropFirst())
    let flat = [stage.printed, stage.complained].map {
      $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    return (code, flat[0], flat[1])
  }

  func testTheReaderFindsALoadThatIsNeverDue() {
    let rows: [(keys: String, isWarned: Bool)] = [
      ("arrivals: { every: 2s }, during: [3s, 5s]", true),
      ("arrivals: { every: 1999ms }, during: [3s, 5s]", false),
      ("arrivals: { every: 6s }", true), ("arrivals: { fixed: 1/m }, during: [1s, 5m]", true),
      ("arrivals: { poisson: 9/s }, during: [6s, 9s]", true),
      ("clients: 1, during: [7s, 9s]", true), ("arrivals: { poisson: 1/h }", false),
    ]
    for (keys, isWarned) in rows {
      let result = run(scenario(keys), "validate", "--strict")
      XCTAssertEqual(result.code == .done, !isWarned, keys)
      XCTAssertEqual(result.complained.contains("[W219]"), isWarned, keys)
    }
  }

  func testTheAdvisedArrivalsSendOneRequestFromEachRegion() throws {
    try LongRun.require()
    for isSplit in [false, true] {
      let idle =
        scenario("split: \(isSplit), arrivals: { every: 1m }, during: [0s, 5s]")
        .replacing("from: us-east-2", with: "from: everywhere") + "warmup: 3s\n"
      let advice = try XCTUnwrap(
        run(idle, "validate").complained.firstMatch(of: /request at 4s, write (arrivals: \{.*?\})/))
      let limit = "{ metric: client.offered, where: { load: extra }"
      let advised =
        idle.replacing("arrivals: { every: 1m }", with: advice.output.1)
        + "expect: [\(limit), atLeast: 2 }, \(limit), atMost: 2 }]"
      let result = run(advised, "run", "--seeds", "1")
      XCTAssertEqual(result.code, .done, result.printed)
      XCTAssertFalse(result.complained.contains("W219"), result.complained)
    }
  }

  func testARunSaysOnceWhyALoadSentNothing() throws {
    try LongRun.require()
    let outage = "faults: [{ at: 0s, kind: regionLoss, region: us-east-2 }]"
    let rows: [(scenario: String, remedy: String)] = [
      (scenario("arrivals: { every: 1m }"), "write arrivals"),
      (scenario("arrivals: { poisson: 1/h }"), "raise its rate"),
      (scenario("arrivals: { every: 1s }, during: [0s, 3s]") + "warmup: 4s", "shorten \"warmup\""),
      (scenario("clients: 1, think: 1h"), "shorten \"think\""),
      (scenario("operation: lease, clients: 1, lease: { ttl: 1h }"), "shorten \"lease.ttl\""),
      (scenario("lostWithRegion: true, arrivals: { every: 1s }") + outage, "before the fault"),
      (scenario("operation: watch, clients: 1, objects: any") + outage, "before the fault"),
    ]
    for (scenario, remedy) in rows {
      let result = run(scenario, "run", "--seeds", "1", "--format", "json")
      XCTAssertEqual(result.code, .done, scenario)
      XCTAssertEqual(result.complained.ranges(of: "[W219]").count, 1, result.complained)
      XCTAssertTrue(result.complained.contains(remedy), result.complained)
      XCTAssertTrue(result.printed.contains("\"W219\""), scenario)
      let suppressed = run(scenario + "\nsuppressWarnings: [W219]", "run", "--seeds", "1")
      XCTAssertFalse(suppressed.complained.contains("W219"), scenario)
    }
  }

  func testOnlyAStrictLimitThatCoversTheLoadIsUndecided() throws {
    try LongRun.require()
    let idle = scenario("operation: deleteRange, arrivals: { poisson: 1/h }")
    let write = "{ metric: client.write.latency, stat: p99, below: 1s, where: "
    let rows: [(limit: String, code: ExitCode)] = [
      ("write p99 < 1s", .undecided), ("okRatio >= 99%", .undecided),
      ("client.downtime < 1s", .undecided), ("write p99 < 1us", .expectationFailed),
      ("read p99 < 1s", .done), ("write count >= 1", .done), (write + "{ load: steady } }", .done),
      (write + "{ region: us-east-1 } }", .done),
      ("{ metric: client.downtime, below: 1s, where: { operation: read } }", .done),
    ]
    for (limit, code) in rows {
      let scenario = idle + "expect: [\(limit)]\n"
      let strict = run(scenario + "strictLimits: true", "run", "--seeds", "1")
      XCTAssertEqual(strict.code, code, limit)
      XCTAssertEqual(strict.printed.contains("\"extra\" sent nothing"), code == .undecided, limit)
      let lenient = run(scenario, "run", "--seeds", "1")
      XCTAssertEqual(lenient.code, code == .undecided ? .done : code, limit)
      XCTAssertEqual(lenient.complained.contains("[W216]"), code == .undecided, limit)
    }
  }

  func testTheLagCoversWritesThatWereNeverSentButNotThoseOfTheWarmup() throws {
    try LongRun.require()
    let federated = """
      duration: 8s
      warmup: 4s
      strictLimits: true
      regions: [us-east-1, us-east-2]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: peerWatch }
      expect: [federation.syncLag max < 5s]
      load:
        - { from: us-east-1, arrivals: { every: 200ms } }

      """
    let rows: [(keys: String, code: ExitCode)] = [
      ("operation: put, arrivals: { every: 1m }", .undecided),
      ("operation: serializableGet, arrivals: { every: 1m }", .done),
      ("operation: put, arrivals: { every: 1s }, during: [0s, 3s]", .done),
    ]
    for (keys, code) in rows {
      let result = run(federated + "  - { from: us-east-2, \(keys) }", "run", "--seeds", "1")
      XCTAssertEqual(result.code, code, keys)
      XCTAssertTrue(result.complained.contains("[W219]"), keys)
    }
  }

  func testComparisonsAndSweepsWarnToo() throws {
    try LongRun.require()
    let idle = scenario("arrivals: { poisson: 1/h }") + "strictLimits: true"
    let vary = "load.0.valueSize=100,101"
    let gate = run(
      idle, "compare", "--vary", vary, "--seeds", "1", "--fail-on", "write.p50 worse 90%")
    XCTAssertEqual(gate.code, .undecided, gate.complained)
    XCTAssertTrue(gate.complained.contains("[W219]"), gate.complained)
    let sweep = run(idle, "sweep", "--vary", vary, "--seeds", "1")
    XCTAssertEqual(sweep.complained.ranges(of: "[W219]").count, 1, sweep.complained)
  }
}
