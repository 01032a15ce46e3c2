import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Each fault has its own period, and each kind of request its own downtime.
final class SeveralFaultTests: XCTestCase {
  private static let stretched: String =
    "groups: [{ name: etcd, members: { osl: 1, waw: 1, lis: 1 }, leader: osl }]"
  private static let federated: String =
    "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }"
  private static let steady: String = "arrivals: { poisson: 20/s }"

  private func report(_ clusters: String = stretched, loads: String..., faults: String...) throws
    -> PrintedReport
  {
    try LongRun.require()
    return try PrintedReport.of(
      """
      duration: 70s
      regions: [osl, waw, lis]
      links:
        - { between: [osl, waw], rtt: 24ms }
        - { between: [osl, lis], rtt: 56ms }
        - { between: [waw, lis], rtt: 64ms }
      \(clusters)
      load: [\(loads.map { "{ \($0) }" }.joined(separator: ", "))]
      faults: [\(faults.map { "{ \($0) }" }.joined(separator: ", "))]
      """)
  }

  private func seconds(_ row: String, in report: PrintedReport) throws -> Double {
    Double(try XCTUnwrap(report[row]?.value, row + report.screen)) / 1e9
  }

  func testOverlappingAndRepeatedFaultsShareAPeriodAndTheirNumberIsBounded() throws {
    var design = TwoFaultDesign(.stretched, seed: 1)
    (design.duration, design.loads) = (30, ["{ from: ams, arrivals: { poisson: 1/s } }"])
    func disk(at start: Int, for length: Int = 1, _ micros: Int) -> TwoFaultDesign.Fault {
      .init(start: start, length: length, keys: "kind: slowDisk, target: ams, extra: \(micros)us")
    }
    let first = [disk(at: 2, for: 2, 1), disk(at: 3, for: 2, 2), disk(at: 5, 3), disk(at: 7, 3)]
    let periods = try design.outcome(first + (10..<25).map { disk(at: $0, $0) }).periods
    XCTAssertEqual(periods.prefix(3).map(\.faults), [[0, 1], [2, 3], [4]])
    XCTAssertEqual(periods.prefix(3).map { $0.length / 1_000_000 }, [3_000, 2_000, 1_000])
    XCTAssertEqual(periods.count, 12)
    XCTAssertEqual(periods.flatMap(\.faults), Array(0..<19))
  }

  func testABlackoutFailsAllRequestsAndItsOutageIsNotThatOfTheNextFault() throws {
    let report = try report(
      loads: "from: lis, timeout: 200ms, members: nearestOnly, \(Self.steady)",
      faults: "at: 10s, for: 16s, kind: partition, isolate: lis",
      "at: 26200ms, for: 1s, kind: slowDisk, target: waw, extra: 10us")
    XCTAssertGreaterThan(try seconds("apiDowntime", in: report), 17.2)
    XCTAssertGreaterThan(report["requestsFailedInFault"]?.value ?? 0, 980_000)
    XCTAssertEqual(report["requestsFailedInFault"]?.worstPeriod?.faults, [0])
    XCTAssertEqual(Set(report.causes.compactMap(\.period?.faults)), [[0]])
  }

  func testAFaultThatProlongsAnOutageTakesItOver() throws {
    let report = try report(
      loads: "from: lis, members: nearestOnly, \(Self.steady)",
      faults: "at: 10s, for: 16s, kind: partition, isolate: lis",
      "at: 27s, for: 30s, kind: pause, target: osl", "at: 27s, for: 30s, kind: pause, target: waw")
    XCTAssertEqual(report.cause(of: "apiDowntime")?.kind, "noQuorum", report.screen)
    XCTAssertEqual(report.cause(of: "apiDowntime")?.period?.faults, [1, 2])
    let blocks = /cut off\n.* 17 s\nDuring the faults from 27 s on\n.* 3\d s\n/
    XCTAssertTrue(report.screen.contains(blocks), report.screen)
  }

  func testEachSlowFaultHasItsBlockItsRateAndItsCause() throws {
    let report = try report(
      loads: "from: lis, clients: 1",
      faults: "at: 10s, for: 20s, kind: linkDelay, between: [osl, lis], rtt: 470ms",
      "at: 40s, for: 20s, kind: slowDisk, target: lis, extra: 100ms")
    // A write takes the slow round trip, the one to waw and the fsyncs, or half a second.
    XCTAssertEqual(try seconds("writeMedianInFault", in: report), 0.5, accuracy: 0.02)
    let rates = /before the fault: 12\n.* at 10 s: 2(\.1)?\n.* is slow: \d/
    XCTAssertTrue(report.screen.contains(rates), report.screen)
    let blocks = /is 470 ms\n +lis +5\d\d ms.*\nWhen the disk of lis is slow\n +lis +2\d\d ms/
    XCTAssertTrue(report.screen.contains(blocks), report.screen)
    let causes = report.causes.filter { $0.row == "writeMedianInFault" }
    XCTAssertEqual(causes.map(\.kind), ["linkDelay", "slowDisk"])
    XCTAssertEqual(causes.map(\.period?.faults), [[0], [1]])
  }

  func testOnlyTheWaitForAClusterThatIsDownIsExcused() throws {
    let (load, crash) = ("from: osl, \(Self.steady)", "at: 8s, for: 25s, kind: crash, target: lis")
    let alone = try report(Self.federated, loads: load, faults: crash)
    XCTAssertEqual(alone.harms, [])
    let both = try report(
      Self.federated, loads: load, faults: crash,
      "at: 45s, for: 8s, kind: partition, isolate: lis",
      "at: 44s, for: 12s, kind: slowDisk, target: waw, extra: 10us")
    XCTAssertEqual(both.cause(of: "lagLongest")?.kind, "partition", both.screen)
    XCTAssertEqual(both.cause(of: "lagLongest")?.period?.faults, [1, 2])
  }

  func testTheLesserLagOfOneFaultDoesNotDisplaceTheLongerLagOfAnother() throws {
    let report = try report(
      Self.federated, loads: "from: everywhere, \(Self.steady)",
      faults: "at: 5s, for: 15s, kind: regionLoss, region: lis",
      "at: 45s, for: 15s, kind: linkDelay, between: [osl, waw], rtt: 2s")
    let words = report.screen.replacing(/\s+/, with: " ")
    XCTAssertTrue(words.contains(/lis is lost, the replication lag reaches 2/), report.screen)
    XCTAssertTrue(words.contains(/45 s, the replication lag reaches 1(\.\d)? s/), report.screen)
    XCTAssertTrue(words.contains("Sync p50 pools all sources."), report.screen)
  }

  /// Copies pile up behind the slow disk, and are then applied in one short transaction.
  func testAWaitForASlowDiskIsNotBlamedOnTheManyKeysThatFollowIt() throws {
    let report = try report(
      Self.federated.replacing("perRegion: 1", with: "perRegion: 3"),
      loads: "from: everywhere, arrivals: { poisson: 10/s }",
      faults: "at: 20s, for: 20s, kind: slowDisk, target: waw, group: waw, extra: 200ms")
    let cause = try XCTUnwrap(report.cause(of: "writeMedianInFault"), report.screen)
    XCTAssertEqual(cause.kind, "slowDisk", report.screen)
    let manyKeys = cause.parts.filter { $0.kind == "apply" }
    XCTAssertLessThan(manyKeys.reduce(0) { $0 + $1.amount }, cause.total / 100, report.screen)
  }

  func testSerializableReadsDoNotHideTheOutageOfLinearizableOnes() throws {
    let report = try report(
      loads: "from: osl, operation: linearizableGet, \(Self.steady)",
      "from: osl, operation: serializableGet, \(Self.steady)",
      faults: "at: 10s, for: 30s, kind: crash, target: waw",
      "at: 10s, for: 30s, kind: crash, target: lis")
    XCTAssertEqual(try seconds("apiDowntime", in: report), 31, accuracy: 2)
    XCTAssertTrue(report.verdict[0].hasPrefix("No linearizable read succeeds"), report.screen)
  }

  func testLeaseHoldersThatAreLostDoNotEndTheOutageOfWriters() throws {
    let report = try report(
      loads: "from: lis, members: nearestOnly, clients: 1",
      "from: lis, operation: lease, clients: 5",
      faults: "at: 10s, for: 6s, kind: regionLoss, region: lis")
    XCTAssertGreaterThan(try seconds("apiDowntime", in: report), 6)
  }

  func testALookupCountsForTheClusterThatItNames() throws {
    let consul = """
      groups: [{ name: dc, perRegion: 1 }]
      federation: { preset: consul-wan, services: [{ name: web, endpoints: { waw: 2, lis: 2 } }] }
      """
    let report = try report(
      consul, loads: "from: osl, operation: resolve, endpointCluster: waw, \(Self.steady)",
      "from: osl, operation: resolve, endpointCluster: lis, \(Self.steady)",
      faults: "at: 20s, for: 20s, kind: crash, target: lis")
    XCTAssertGreaterThanOrEqual(try seconds("apiDowntime", in: report), 19.5)
    XCTAssertTrue(report.verdict[0].contains("in the cluster lis"), report.screen)
  }

  func testClientsOfSeveralClustersAreToldWhichOneIsDown() throws {
    let reads = "from: osl, operation: linearizableGet, \(Self.steady)"
    let report = try report(
      Self.federated, loads: "to: waw, \(reads)", "to: lis, \(reads)",
      faults: "at: 20s, for: 20s, kind: crash, target: lis")
    XCTAssertTrue(report.verdict[0].contains("in the cluster lis"), report.screen)
  }

  func testAShortFaultInsideALongOneGetsAWarning() throws {
    for (length, isDiluted) in [(10, true), (40, false)] {
      let report = try report(
        loads: "from: lis, \(Self.steady)",
        faults: "at: 10s, for: 50s, kind: slowDisk, target: waw, extra: 10us",
        "at: 15s, for: \(length)s, kind: linkDelay, between: [osl, lis], rtt: 400ms")
      let screen = report.screen.replacing(/\s+/, with: " ")
      XCTAssertEqual(screen.contains("10 s of a shared period of 50 s"), isDiluted, screen)
      XCTAssertEqual(screen.contains("shared period"), isDiluted, screen)
    }
  }

  func testSeveralOutagesAreToldByTheirNumberAndTheLongest() throws {
    let report = try report(
      loads: "from: lis, members: nearestOnly, \(Self.steady)",
      faults: "at: 10s, for: 6s, every: 20s, times: 3, kind: pause, target: lis")
    XCTAssertTrue(
      report.verdict[0].contains(/up to 6(\.\d)? s \(3 outages, 18 s in all\)/),
      report.screen)
  }

  func testSlowAnswersAreLatencyEvenAtTheEndOfTheRun() throws {
    for length in ["for: 25s, ", ""] {
      let report = try report(
        loads: "from: lis, clients: 1, members: nearestOnly",
        faults: "at: 15s, \(length)kind: linkDelay, between: [osl, lis], rtt: 3s")
      XCTAssertEqual(report["apiDowntime"]?.value, 0, report.screen)
      XCTAssertEqual(try seconds("writeMedianInFault", in: report), 3.1, accuracy: 0.15)
    }
  }

  func testAPauseBetweenFailedRequestsBelongsToTheirCause() throws {
    let report = try report(
      loads: "from: lis, timeout: 50ms, arrivals: { poisson: 3/s }",
      faults: "at: 20s, for: 2s, kind: slowDisk, target: waw, extra: 10us")
    let cause = try XCTUnwrap(report.cause(of: "apiDowntime"))
    XCTAssertEqual(cause.parts[cause.main].setting, "load.timeout", report.screen)
    XCTAssertNil(cause.period)
  }

  func testAHandoverHasItsOwnCauseAndKeepsItsEffect() throws {
    let report = try report(
      loads: "from: waw, arrivals: { poisson: 60/s }",
      faults: "at: 10s, kind: transferLeader, target: lis",
      "at: 30s, for: 20s, kind: slowDisk, target: waw, extra: 10us")
    XCTAssertEqual(report.cause(of: "requestsFailedInFault")?.kind, "handover", report.screen)
    XCTAssertTrue(report.harms.contains("writeMedianAfter"), report.screen)
    XCTAssertEqual(Set(report.causes.compactMap(\.period?.faults)), [[0]])
  }

  func testClientsThatLoseTheirMemberPayForTheTripToAnother() throws {
    let report = try report(
      loads: "from: waw, \(Self.steady)", faults: "at: 10s, for: 20s, kind: crash, target: waw")
    XCTAssertFalse(
      report.causes.flatMap(\.parts).contains {
        $0.kind == "unexplainedTime" && $0.amount > 5_000_000
      }, report.screen)
    XCTAssertTrue(report.harms.contains("writeMedianInFault"), report.screen)
  }
}
