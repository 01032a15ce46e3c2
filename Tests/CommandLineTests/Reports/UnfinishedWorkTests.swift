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
    XCTAssertEqual(Judgement(try ResultFile.decode(ResultFile.encode(run))).exitCode, .undecided)
    // An earlier release did not record what it had cut short.
    run.runs[0].cutShort = []
    XCTAssertEqual(Judgement(run).exitCode, .done)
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
