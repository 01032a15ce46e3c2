import FedsimResults
import FedsimRunner
import FedsimTestSupport
import XCTest

/// A limit that hides something passes with a warning, and fails under `strictLimits`.
final class StrictLimitCommandTests: XCTestCase {
  private static let sites: String = """
    regions: [osl, waw, lis]
    links:
      - { between: [osl, waw], rtt: 24ms }
      - { between: [osl, lis], rtt: 56ms }
      - { between: [waw, lis], rtt: 64ms }

    """
  private static let etcd: String =
    sites
    + "duration: 20s\ngroups: [{ name: etcd, members: { osl: 1, waw: 1, lis: 1 }, leader: osl }]\n"
  private static let peers: String =
    sites
    + "duration: 20s\ngroups: [{ name: local, perRegion: 1 }]\n"
    + "federation: { strategy: peerWatch }\n"
    + "load: [{ from: osl, operation: put, arrivals: { poisson: 10/s } }]\n"
  private static let kubernetes: String =
    sites + "kubernetes: { controlPlane: { osl: 3 }, nodes: { osl: 2 }, podsPerNode: 0 }\n"
    + "services: [{ name: web, replicas: 2 }]\nduration: 30s\n"
    + "load: [{ from: osl, operation: call, arrivals: { poisson: 10/s } }]\n"
  private static let hasty: String =
    etcd + "faults: [{ at: 5s, for: 10s, kind: linkDelay, between: [osl, lis], rtt: 600ms }]\n"
    + "load: [{ from: lis, members: nearestOnly, timeout: 200ms, arrivals: { poisson: 10/s } }]\n"
  private static let smallRegion: String =
    etcd + "load: [{ name: main, from: osl, arrivals: { poisson: 60/s } }, "
    + "{ name: branch, from: lis, arrivals: { poisson: 1/s } }]\n"
  private static let mixed: String =
    etcd + "load: [{ from: osl, mix: { put: 1, serializableGet: 9 }, members: nearestOnly, "
    + "timeout: 1s, arrivals: { poisson: 40/s } }]\n"

  private func run(_ scenario: String, _ words: String..., isStrict: Bool = false) -> (
    code: ExitCode, printed: String, complained: String
  ) {
    let stage = Stage(
      input: scenario + (isStrict ? "\nstrictLimits: true" : ""), simulator: .experiments)
    let code = stage.runFastest([words[0], "-"] + words.dropFirst())
    let flat = [stage.printed, stage.complained].map {
      $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    return (code, flat[0], flat[1])
  }

  func testEachKindOfHiddenFigureWarnsAndFailsOnlyWithTheKey() throws {
    try LongRun.require()
    let cut = "faults: [{ at: 5s, for: 8s, kind: partition, isolate: osl }]"
    let noQuorum = "faults: [{ at: 10s, kind: partition, isolate: osl }]"
    let twoLoads = """
      faults: [{ at: 5s, for: 10s, kind: crash, target: lis }]
      load:
        - { name: mobile, from: lis, timeout: 1s, arrivals: { poisson: 10/s } }
        - { name: pinned, from: lis, members: nearestOnly, arrivals: { poisson: 10/s } }
      """
    let rows: [(scenario: String, limit: String, hidden: String)] = [
      (Self.hasty, "client.write.latency p99 < 250ms", "got no answer"),
      (Self.smallRegion, "client.write.latency p95 < 60ms", "in lis"),
      (Self.mixed + cut, "client.downtime < 5s", "for writes"),
      (Self.etcd + twoLoads, "client.outage < 5s", "for the load pinned"),
      (Self.mixed + cut, "client.okRatio >= 85%", "for writes"),
      (
        Self.peers + "faults: [{ at: 5s, kind: partition, isolate: lis }]", "syncLag p50 < 1s",
        "to lis"
      ),
      (
        Self.etcd + "load: [{ from: osl, members: nearestOnly, timeout: 1m, clients: 2 }]\n"
          + noQuorum,
        "client.write.latency max < 5s", "ok, but"
      ),
      (
        Self.kubernetes + "faults: [{ at: 10s, kind: regionLoss, region: osl }]",
        "client.call.latency p90 < 1s", "got no answer"
      ),
      (
        Self.kubernetes + "faults: [{ at: 10s, kind: regionLoss, region: osl }]",
        "kubernetes.api.write.latency p90 < 1s", "ok, but"
      ),
    ]
    for (scenario, limit, hidden) in rows {
      let lenient = run(scenario, "run", "--expect", limit)
      XCTAssertEqual(lenient.code, .done, limit + lenient.complained)
      XCTAssertTrue(lenient.printed.contains("ok, but"), lenient.printed)
      XCTAssertTrue(lenient.printed.contains(hidden), lenient.printed)
      XCTAssertTrue(lenient.complained.contains("[W216]"), limit)
      let strict = run(scenario, "run", "--expect", limit, isStrict: true)
      XCTAssertEqual(strict.code, .expectationFailed, strict.printed)
    }
  }

  func testHealthyRunsMeetStrictLimitsDespiteTheirWorkInFlight() throws {
    try LongRun.require()
    let rows: [(scenario: String, limits: [String])] = [
      (Self.smallRegion, ["write max < 500ms", "client.errors <= 0", "lostUpdates <= 0"]),
      (Self.peers, ["syncLag max < 500ms", "client.okRatio >= 100%", "client.downtime < 1s"]),
      (Self.kubernetes, ["call max < 500ms", "apiWrite max < 500ms", "kubectl max < 1s"]),
    ]
    for (scenario, limits) in rows {
      let result = run(
        scenario, "run", "--expect", limits[0], "--expect", limits[1], "--expect", limits[2],
        isStrict: true)
      XCTAssertEqual(result.code, .done, result.printed + result.complained)
    }
  }

  func testALostChangeIsSlowerThanAnyLimit() throws {
    try LongRun.require()
    let scenario =
      Self.peers + "faults: [{ at: 10s, kind: partition, isolate: osl }]\n"
      + "steps: [{ at: 15s, do: destroy, target: osl-a }]"
    XCTAssertEqual(run(scenario, "run", "--expect", "syncLag p99 < 1h").code, .undecided)
    let strict = run(scenario, "run", "--expect", "syncLag p99 < 1h", isStrict: true)
    XCTAssertEqual(strict.code, .expectationFailed, strict.complained)
    XCTAssertTrue(strict.printed.contains("never arrive"), strict.printed)
  }

  func testTheWarningIsInTheResultAndCanBeSuppressed() throws {
    try LongRun.require()
    let scenario = Self.hasty + "expect: [{ metric: write, stat: p99, below: 250ms }]\n"
    let result = run(scenario, "run", "--format", "json").printed
    XCTAssertTrue(result.contains(#""W216""#) && result.contains(#""unansweredPpm""#))
    XCTAssertTrue(run(scenario, "run", "--format", "junit").printed.contains("warning: met, but"))
    let quiet = run(scenario + "suppressWarnings: [W216]", "run")
    XCTAssertFalse(quiet.complained.contains("W216"))
    XCTAssertTrue(quiet.printed.contains("ok, but"))
  }

  func testASearchNeverHoldsEverywhereAcrossFailures() throws {
    try LongRun.require()
    func search(isStrict: Bool) -> String {
      run(
        Self.hasty, "sweep", "--vary", "faults.0.rtt=60ms..900ms", "--find", "write p99 < 250ms",
        "--seeds", "1..1", isStrict: isStrict
      ).printed
    }
    let lenient = search(isStrict: false)
    XCTAssertFalse(lenient.contains("everywhere"), lenient)
    XCTAssertTrue(lenient.contains("but the design fails at"), lenient)
    // A write needs this round trip and that for the quorum, 24 ms, within its timeout of 200 ms.
    let strict = search(isStrict: true)
    XCTAssertTrue(strict.contains(/holds up to faults.0.rtt=1[4-7]\d/), strict)
  }

  func testARuleSeesTheFailuresOfAShorterTimeout() throws {
    try LongRun.require()
    func compare(_ timeouts: String = "9s,200ms", isStrict: Bool) -> (
      code: ExitCode, printed: String, complained: String
    ) {
      run(
        Self.hasty, "compare", "--vary", "load.timeout=" + timeouts, "--seeds", "1..2", "--fail-on",
        "write.p99 worse 20%", isStrict: isStrict)
    }
    let lenient = compare(isStrict: false)
    XCTAssertEqual(lenient.code, .done)
    XCTAssertTrue(lenient.printed.contains("got no answer"), lenient.printed)
    XCTAssertTrue(lenient.complained.contains("[W216]"), lenient.complained)
    XCTAssertEqual(compare(isStrict: true).code, .expectationFailed)
    XCTAssertEqual(compare("200ms,9s", isStrict: true).code, .done)
  }
}
