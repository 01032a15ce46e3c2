import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// An overload of replication lasts until its backlog is worked off, which a run may not see.
final class UnfinishedOverloadTests: XCTestCase, LimitChecking {
  private static let lagLimit: String = "federation.syncLag, stat: max, below: 1m"
  private static let durationLimit: String = "overload.duration, below: 1m"

  /// Almost nothing is delivered, so half of the changes of the first 10 s wait for about 10 s.
  func testTheBacklogOfAnOverloadCountsForTheLagBeforeAFault() throws {
    try LongRun.require()
    for strategy in LongRun.sample(["peerWatch", "hubPush, hub: a"], first: 1) {
      try checkOverload(of: strategy)
    }
  }

  /// A full exchange delivers everything once a minute, so no overload lasts longer.
  func testAFullExchangeOfGossipEndsAnOverload() throws {
    try LongRun.require()
    let text = """
      duration: 130s
      regions: [{ name: a, rtt: { b: 20ms } }, b]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: gossip }
      load: [{ from: a, arrivals: { fixed: 20/s }, keys: { count: 100000, exist: false } }]
      """
    let run = try simulate(text)
    let seconds = Double(run.value(.overloadDuration, .value).merged ?? 0) / 1e9
    XCTAssertEqual(seconds, 55, accuracy: 5.5)
  }

  /// The backlog towards b grows by 7 changes per second from start to end, whatever happens to c.
  func testAnOverloadOutlastsTheOutageOfAnotherCluster() throws {
    try LongRun.require()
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
      for seed: UInt64 in LongRun.sample(1...4, first: 1) {
        let run = try simulate(scenario, seed: seed)
        let duration = run.value(.overloadDuration, .value).merged ?? 0
        XCTAssertGreaterThan(duration, 10_000_000_000, "\(fault), seed \(seed)")
        let delivered = run.value(.overloadAchieved, .value).merged ?? 0
        // The bucket's burst adds 0.4 per second, and so does that of an agent which restarts.
        XCTAssertEqual(Double(delivered), 3_400, accuracy: 450, "\(fault), seed \(seed)")
      }
    }
  }

  /// Returns a design that gets 20 changes per second during `bursts`, and can copy 9.
  private func design(bursts: [String]) -> String {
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

  func testAnOverloadAfterTheWarmUpHasNoBacklogFromIt() throws {
    try LongRun.require()
    let text = design(bursts: ["[7s, 16s]"]).replacing("warmup: 0s", with: "warmup: 2s")
    let run = try outcome(text, expecting: [Self.durationLimit])
    XCTAssertEqual(Overload(ofChangesIn: run)?.includesWarmUpBacklog, false)
    XCTAssertTrue(try ScreenRules.check([run]).contains("the run ended before the backlog"))
  }

  func testNoOverloadMeetsALimitUnlessTheReleaseCouldNotDetectOne() throws {
    try LongRun.require()
    var run = try outcome(design(bursts: ["[1s, 1500ms]"]), expecting: [Self.durationLimit])
    XCTAssertEqual(Judgement(run).exitCode, .done)
    XCTAssertEqual(Judgement(try ResultFile.decode(ResultFile.encode(run))).exitCode, .done)
    run.savedBy.version = "0.1.0"
    XCTAssertEqual(Judgement(try ResultFile.decode(ResultFile.encode(run))).exitCode, .undecided)
  }

  /// A burst of 6 s is worked off by 12 s, and a later one leaves changes that have waited less.
  func testAnOverloadThatReturnsAtTheEndLeavesLimitsUndecided() throws {
    try LongRun.require()
    try check(design(bursts: ["[0s, 6s]"]), [Self.lagLimit: .met, Self.durationLimit: .met])
    let returning = design(bursts: ["[0s, 6s]", "[13s, 16s]"])
    let run = try outcome(returning, expecting: [Self.lagLimit, Self.durationLimit])
    XCTAssertEqual(Judgement(run).items.map(\.verdict), [.undecided, .undecided])
    let screen = try ScreenRules.check([run])
    XCTAssertTrue(screen.contains(/\d s so far +< 60 s +OPEN/), screen)
    XCTAssertTrue(screen.contains("changes were still waiting"), screen)
    // One earlier overload does not make this one periodic, however long ago it was.
    let muchLater = design(bursts: ["[0s, 6s]", "[36s, 40s]"])
    try check(
      muchLater, lasting: "40s", [Self.lagLimit: .undecided, Self.durationLimit: .undecided])
  }

  /// The worst burst of the second run ends after 90 s, and is worked off before the last begins.
  func testPeriodicOverloadsMeetLimitsWheneverTheWorstOneHappens() throws {
    try LongRun.require()
    let worstFirst = design(bursts: ["[0s, 3s]", "[6s, 9s]", "[13500ms, 16s]"])
    try check(worstFirst, [Self.durationLimit: .met])
    let worstLate = design(bursts: ["[0s, 3s]", "[86s, 90500ms]", "[96500ms, 100s]"])
    try check(worstLate, lasting: "100s", [Self.lagLimit: .met, Self.durationLimit: .met])
  }

  /// A quarter of the changes are delivered, so none that is made after 4 s ever arrives.
  func testABacklogFromBeforeTwoFaultsLeavesBothUnfinished() throws {
    try LongRun.require()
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
  func testARateLimitIsTheCauseOnlyIfItIsTheBottleneck() throws {
    try LongRun.require()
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

  /// The cluster in a waits longer in all, but that in b falls further behind.
  func testAnOverloadIsBlamedOnTheMembersOfItsOwnCluster() throws {
    try LongRun.require()
    let text = """
      groups: [{ name: local, perRegion: 1, processing: { apply: 20ms } }]
      load:
        - { from: a, arrivals: { fixed: 65/s }, during: [3s, 14s] }
        - { from: b, arrivals: { fixed: 300/s }, during: [14s, 16s] }

      """
    let overload = try XCTUnwrap(Overload(ofRequestsIn: try outcome(text, expecting: [])))
    XCTAssertEqual(overload.subject, .requests(cluster: "b"))
    guard case .queue(.apply, let place) = overload.cause.detail else {
      return XCTFail("The cause is \(overload.cause)")
    }
    XCTAssertEqual(place.ends, ["b"])
    // A burst of 1.2 s leaves a smaller backlog than a's, although its rate is higher.
    let brief = text.replacing("300/s }, during: [14s, 16s]", with: "120/s }, during: [6s, 7200ms]")
    let other = try outcome(brief, expecting: [])
    XCTAssertEqual(other.labelValues(.cluster, of: .overloadOffered).count, 2)
    XCTAssertEqual(Overload(ofRequestsIn: other)?.subject, .requests(cluster: "a"))
  }
}
