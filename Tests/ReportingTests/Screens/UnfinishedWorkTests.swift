import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// What the end of a run cuts short meets no upper limit, unless it is ordinarily in flight.
final class UnfinishedWorkTests: XCTestCase, LimitChecking {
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
