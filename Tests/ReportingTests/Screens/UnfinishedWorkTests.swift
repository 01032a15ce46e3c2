import FedsimFindings
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// What the end of a run cuts short meets no upper limit, unless it is ordinarily in flight.
final class UnfinishedWorkTests: XCTestCase {
  private static let world: String = """
    duration: 16s
    regions: [{ name: a, rtt: { b: 20ms } }, b]

    """
  private static let federated: String = """
    groups: [{ name: local, perRegion: 1 }]
    load: [{ from: a, arrivals: { fixed: 10/s } }]

    """
  private static let behind: String = """
    links: [{ between: [a, b], rtt: 20ms, bandwidth: 2Mbit/s }]
    groups: [{ name: etcd, members: { a: 2, b: 1 }, leader: a }]
    load: [{ from: a, valueSize: 20kB, arrivals: { fixed: 10/s } }]
    faults: [{ at: 3s, for: 10s, kind: crash, target: b }]

    """

  private func outcome(_ yaml: String, expecting rules: [String]) throws -> Outcome {
    let expect = "expect: [\(rules.map { "{ metric: \($0) }" }.joined(separator: ", "))]"
    let read = ScenarioReader.read(bytes: Array((Self.world + yaml + expect).utf8), name: "a.yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 1)
  }

  private func check(
    _ yaml: String, _ table: KeyValuePairs<String, Judgement.Verdict>, line: UInt = #line
  ) throws {
    let items = Judgement(try outcome(yaml, expecting: table.map(\.key))).items
    XCTAssertEqual(items.count, table.count, line: line)
    for (item, (rule, verdict)) in zip(items, table) {
      XCTAssertEqual(item.verdict, verdict, "\(rule): \(item.actual ?? -1)", line: line)
    }
  }

  func testAMemberThatIsStillBehindIsAHarmAndKeepsItsVerdictOnceSaved() throws {
    var run = try outcome(Self.behind, expecting: ["raft.catchUp, stat: max, below: 30s"])
    XCTAssertTrue(Scorecard(run).isUnended(.catchUp))
    let screen = try ScreenRules.check([run])
    XCTAssertTrue(screen.contains(/ongoing +< 30 s +OPEN/), screen)
    XCTAssertTrue(screen.contains(/keep up in b\n +\|#{10,15}[=-]?\.{50,}\n/), screen)
    XCTAssertTrue(screen.contains("An etcd member in b spends 3 s catching up"), screen)
    XCTAssertTrue(screen.contains("0 of 1 met, 1 open"), screen)
    XCTAssertEqual(Judgement(try ResultFile.decode(ResultFile.encode(run))).exitCode, .undecided)
    // An earlier release did not record what it had cut short.
    run.runs[0].cutShort = []
    XCTAssertEqual(Judgement(run).exitCode, .done)
  }

  /// Almost nothing is delivered, so half of the changes of the first 10 s wait for about 10 s.
  func testTheBacklogOfAnOverloadCountsForTheLagBeforeAFault() throws {
    try LongRun.require()
    for strategy in LongRun.sample(["peerWatch", "hubPush, hub: a"], first: 1) {
      try checkOverload(of: strategy)
    }
    try checkOverloadBeforeTwoFaults()
    try checkCausesOfOverloads()
    try checkOverloadDuringAnotherClustersOutage()
    try checkOverloadThatReturnsAtTheEnd()
    if LongRun.isFull { try checkOverloadsOfGossip() }
  }

  /// A full exchange delivers everything once a minute, so no overload lasts longer.
  private func checkOverloadsOfGossip() throws {
    let text = """
      duration: 130s
      regions: [{ name: a, rtt: { b: 20ms } }, b]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: gossip }
      load: [{ from: a, arrivals: { fixed: 20/s }, keys: { count: 100000, exist: false } }]
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "a.yaml")
    let run = try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 1)
    let seconds = Double(run.value(.overloadDuration, .value).merged ?? 0) / 1e9
    XCTAssertEqual(seconds, 55, accuracy: 5.5)
  }

  /// The backlog towards b grows by 7 changes per second from start to end, whatever happens to c.
  private func checkOverloadDuringAnotherClustersOutage() throws {
    let text = """
      duration: 12s
      warmup: 0s
      regions: [{ name: a, rtt: { b: 20ms, c: 20ms } }, { name: b, rtt: { c: 20ms } }, c]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: peerWatch, controllers: { writes: 3/s } }
      load: [{ from: a, arrivals: { fixed: 10/s }, keys: { count: 5000 } }]

      """
    let faults = ["partition, isolate: c", "regionLoss, region: c"]
    for fault in LongRun.sample(faults, first: 1) {
      let scenario = text + "faults: [{ at: 4s, for: 4s, kind: \(fault) }]"
      let read = ScenarioReader.read(bytes: Array(scenario.utf8), name: "a.yaml")
      for seed: UInt64 in LongRun.sample(1...4, first: 1) {
        let run = try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: seed)
        let duration = run.value(.overloadDuration, .value).merged ?? 0
        XCTAssertGreaterThan(duration, 10_000_000_000, "\(fault), seed \(seed)")
        let delivered = run.value(.overloadAchieved, .value).merged ?? 0
        // The bucket's burst adds 0.4 per second, and so does that of an agent which restarts.
        XCTAssertEqual(Double(delivered), 3_400, accuracy: 450, "\(fault), seed \(seed)")
      }
    }
  }

  /// A burst of 6 s is worked off by 12 s, and a later one leaves changes that have waited less.
  private func checkOverloadThatReturnsAtTheEnd() throws {
    func scenario(bursts: [String]) -> String {
      let loads = bursts.map {
        "{ from: a, during: \($0), arrivals: { fixed: 20/s }, keys: { count: 5000 } }"
      }
      return """
        warmup: 0s
        groups: [{ name: local, perRegion: 1 }]
        federation: { strategy: peerWatch, controllers: { writes: 9/s } }
        load: [\(loads.joined(separator: ", "))]

        """
    }
    let warm = scenario(bursts: ["[7s, 16s]"]).replacing("warmup: 0s", with: "warmup: 2s")
    let late = try outcome(warm, expecting: ["overload.duration, below: 1m"])
    XCTAssertEqual(Overload(ofChangesIn: late)?.includesWarmUpBacklog, false)
    XCTAssertTrue(try ScreenRules.check([late]).contains("the run ended before the backlog"))
    let (lag, duration) = ("federation.syncLag, stat: max", "overload.duration")
    try check(scenario(bursts: ["[1s, 1500ms]"]), ["\(duration), below: 1s": .met])
    try check(
      scenario(bursts: ["[0s, 6s]"]), ["\(lag), below: 1m": .met, "\(duration), below: 1m": .met])
    let periodic = ["[0s, 3s]", "[6s, 9s]", "[13500ms, 16s]"]
    try check(scenario(bursts: periodic), ["\(duration), below: 1m": .met])
    try check(
      scenario(bursts: ["[0s, 6s]", "[13s, 16s]"]),
      ["\(lag), below: 1m": .undecided, "\(duration), below: 1m": .undecided])
  }

  /// A quarter of the changes are delivered, so none that is made after 4 s ever arrives.
  private func checkOverloadBeforeTwoFaults() throws {
    let text = """
      warmup: 0s
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: peerWatch, controllers: { writes: 5/s } }
      load: [{ from: a, arrivals: { fixed: 20/s }, keys: { count: 5000 } }]
      faults:
        - { at: 8s, for: 1s, kind: partition, isolate: b }
        - { at: 12s, for: 1s, kind: partition, isolate: a }

      """
    let lateWindow = "federation.syncLag, stat: p50, during: [15s, 16s], below: 1m"
    let run = try outcome(text, expecting: [lateWindow])
    XCTAssertEqual(Judgement(run).exitCode, .undecided)
    XCTAssertEqual(run.runs[0].periods.count, 2)
    for period in run.runs[0].periods {
      XCTAssertTrue(run.limited(to: period.period).isOngoing(.syncLag))
    }
    XCTAssertTrue(try ScreenRules.check([run]).contains("made before the fault takes"))
  }

  /// At these rates, the samples of the lag usually find a write in progress.
  private func checkCausesOfOverloads() throws {
    func scenario(_ strategy: String, limit: Int, load: Int) -> String {
      """
      warmup: 10s
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: \(strategy), controllers: { writes: \(limit)/s } }
      load: [{ from: a, arrivals: { poisson: \(load)/s }, keys: { count: 100000 } }]

      """
    }
    let share = "federation.lagShare, where: { kind: copyWriteLimit }"
    let lastsToTheEnd = "overload.duration, above: 4s"
    let overloads: [(String, Int)] = [
      ("peerWatch", 10), ("peerWatch", 100), ("naiveMirror, mirrorBeside: source", 10),
    ]
    for (strategy, limit) in LongRun.sample(overloads, first: 1) {
      try check(
        scenario(strategy, limit: limit, load: limit + 50),
        ["\(share), above: 90%": .met, lastsToTheEnd: .met])
    }
    try check(scenario("snapshotDiff, listEvery: 1s", limit: 30, load: 60), [lastsToTheEnd: .met])
    // The bucket overflows during each slow commit, so the limit is not the bottleneck.
    let slowDisk = "faults: [{ at: 2s, kind: slowDisk, target: b, extra: 3s }]\n"
    let slowed = scenario("peerWatch", limit: 30, load: 20).replacing(
      "warmup: 10s", with: "warmup: 1s")
    let run = try outcome(slowed + slowDisk, expecting: [])
    XCTAssertFalse(try ScreenRules.check([run]).contains("rate limit"))
  }

  private func checkOverload(of strategy: String) throws {
    let overloaded = """
      warmup: 1s
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: \(strategy), controllers: { writes: 1/s } }
      load: [{ from: a, arrivals: { fixed: 20/s }, keys: { count: 5000 } }]

      """
    let fault = "faults: [{ at: 10s, for: 1s, kind: partition, isolate: b }]\n"
    for (text, leastSeconds) in [(overloaded, 6), (overloaded + fault, 9)] {
      let run = try outcome(text, expecting: ["federation.syncLag, stat: max, below: 1m"])
      XCTAssertEqual(Judgement(run).exitCode, .undecided, text)
      let screen = try ScreenRules.check([run])
      XCTAssertTrue(screen.contains("with no recovery"), screen)
      let lag = try XCTUnwrap(Scorecard(run)[.lagMedian])
      XCTAssertGreaterThan(lag.value ?? 0, Int64(leastSeconds) * 1_000_000_000, text)
      XCTAssertTrue(lag.isUnrecovered, text)
    }
  }

  func testTheDowntimeOfAnOutageIsOpenOnlyWhileThatOutageLasts() throws {
    let cluster = """
      groups: [{ name: etcd, members: { a: 1 } }]
      load: [{ from: b, arrivals: { fixed: 10/s } }]

      """
    let loss = "{ at: 6s, kind: regionLoss, region: a"
    try check(cluster + "faults: [\(loss) }]\n", ["outage.downtime, atMost: 1m": .undecided])
    let crash = "{ at: 13s, kind: crash, target: a }"
    try check(
      cluster + "faults: [\(loss), for: 2s }, \(crash)]\n",
      ["outage.downtime, atMost: 3s": .met, "client.unserved, atMost: 1m": .undecided])
  }

  func testAnOutageThatHasNotEndedMeetsOnlyLowerLimits() throws {
    try LongRun.require()
    let design = """
      groups: [{ name: etcd, members: { a: 2, b: 1 }, leader: a }]
      load: [{ from: everywhere, timeout: 1s, arrivals: { fixed: 10/s } }]
      faults: [{ at: 8s, kind: partition, isolate: b }]

      """
    try check(
      design,
      [
        "client.unserved, below: 1m": .undecided, "client.outage, below: 1m": .undecided,
        "client.unserved, below: 2s": .failed, "client.unserved, above: 2s": .met,
        "client.unserved, where: { region: a }, below: 1m": .met,
      ])
    try check(design.replacing("8s,", with: "8s, for: 2s,"), ["client.unserved, below: 1m": .met])
  }

  func testStalledCopiesCountOnlyForTheStatisticsThatTheyCouldChange() throws {
    try LongRun.require()
    let cut = "faults: [{ at: 13s, kind: partition, isolate: b }]\n"
    try check(
      Self.federated + "federation: { strategy: peerWatch }\n" + cut,
      [
        "federation.syncLag, stat: max, below: 1m": .undecided,
        "federation.syncLag, stat: p99, below: 1m": .undecided,
        "federation.syncLag, stat: mean, below: 1m": .undecided,
        "federation.syncLag, stat: p50, below: 1s": .met,
        "federation.syncLag, stat: max, during: [4s, 10s], below: 1s": .met,
      ])
    try check(
      Self.federated + "federation: { strategy: snapshotDiff, listEvery: 5s }\n",
      ["federation.syncLag, stat: max, below: 1m": .met])
  }

  func testTheMedianLagInAPartitionIsALowerBoundUntilTheChangesArrive() throws {
    for (length, hasEnded) in [("", false), (", for: 5s", true)] {
      let rest = """
        federation: { strategy: peerWatch }
        faults: [{ at: 4s\(length), kind: partition, isolate: b }]

        """
      let card = Scorecard(try outcome(Self.federated + rest, expecting: []))
      XCTAssertTrue(card.showsHarm(.of(.lag, .fault)))
      XCTAssertEqual(card[.of(.lag, .fault)]?.isUnrecovered, !hasEnded)
      XCTAssertEqual(card[.lagMedian]?.isUnrecovered, false)
    }
  }

  func testChangesThatFlowSteadilyOverASlowLinkAreNotStalled() throws {
    try LongRun.require()
    let design = Self.federated + "federation: { strategy: peerWatch }\n"
    let slow = "{ at: 4s, kind: linkDelay, between: [a, b], rtt: 3s }"
    let cut = "{ at: 13500ms, kind: partition, isolate: b }"
    let rule = "federation.syncLag, stat: max, below: 1m"
    for (faults, isStalled) in [(slow, false), ("\(slow), \(cut)", true)] {
      let run = try outcome(design + "faults: [\(faults)]\n", expecting: [rule])
      XCTAssertEqual(Judgement(run).exitCode, isStalled ? .undecided : .done, faults)
      XCTAssertEqual(Scorecard(run).isUnended(.lagLongest), isStalled, faults)
    }
  }

  func testAWatcherThatKeepsFallingBehindMeetsNoLimit() throws {
    try LongRun.require()
    let design = """
      groups: [{ name: etcd, members: { a: 1 } }]
      load:
        - { from: a, arrivals: { fixed: 20/s } }
        - { from: b, operation: watch, clients: 1, objects: any, watch: { processing: 60ms } }

      """
    let rule = "client.watch.delay, stat: max, below: 1m"
    try check(design, [rule: .undecided])
    try check(design.replacing("60ms", with: "40ms"), [rule: .met])
  }

  func testChangesThatWaitForTheNextListLeaveConvergenceDecided() throws {
    try LongRun.require()
    let fault = "faults: [{ at: 8s, for: 1s, kind: slowDisk, target: b, extra: 5ms }]\n"
    for interval in ["1700ms", "1900ms", "3s"] {
      let federation = "federation: { strategy: snapshotDiff, listEvery: \(interval) }\n"
      try check(Self.federated + federation + fault, ["federation.convergence, below: 1m": .met])
    }
  }

  func testALimitOnAllRequestsDoesNotHideTheDowntimeOfWrites() throws {
    try LongRun.require()
    let design = """
      groups: [{ name: etcd, members: { a: 2, b: 1 }, leader: a }]
      load: [{ from: b, mix: { put: 1, serializableGet: 4 }, arrivals: { fixed: 40/s } }]
      faults: [{ at: 6s, kind: regionLoss, region: a }]

      """
    let screen = try ScreenRules.check([outcome(design, expecting: ["client.unserved, below: 1m"])])
    XCTAssertTrue(screen.contains(/\nb .* [\d.]+ s, ongoing/), screen)
    XCTAssertTrue(screen.contains(/downtime of all requests +none +< 60 s +ok/), screen)
    try check(design, ["client.unserved, where: { operation: write }, below: 1m": .undecided])
  }

  func testRequestsThatAreAllPendingAreAHarm() {
    var run = Outcome.made("backlog", metric: .operationsOffered, values: [100])
    for (metric, count) in [(Metric.operationsFailed, 0), (.operationsPending, 100)] {
      run.runs[0].records.append(
        MetricRecord(metric: metric, labels: .none, value: .scalar(Int64(count))))
    }
    XCTAssertEqual(Scorecard(run).harms, [.requestsPending])
    XCTAssertFalse(ReportSummary([run]).verdict().sentences.joined().contains("No request fails"))
  }
}
