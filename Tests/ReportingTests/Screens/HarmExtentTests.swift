import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// Rows, sentences and charts give a harm its true extent, and no latency hides an outage.
final class HarmExtentTests: XCTestCase {
  private func outcome(_ yaml: String) throws -> Outcome {
    let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "harm.yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 1)
  }

  /// Returns a scenario of 30 s with one etcd cluster, and `events` as its faults or steps.
  private func etcd(members: String = "a: 1, b: 1, c: 1", load: String = "", _ events: String)
    -> String
  {
    """
    duration: 30s
    regions: [{ name: a, rtt: { b: 20ms, c: 80ms } }, { name: b, rtt: { c: 70ms } }, c]
    groups: [{ name: etcd, members: { \(members) }, leader: a }]
    load: [{ from: everywhere, operation: put, arrivals: { poisson: 5/s }\(load) }]
    \(events)
    """
  }

  private func verdict(_ outcome: Outcome) -> String {
    ReportSummary([outcome]).verdict().sentences.joined(separator: " ")
  }

  func testARegionWithoutAnswersHasNoLatency() throws {
    try LongRun.require()
    let isolated = try outcome(etcd("faults: [{ at: 5s, for: 15s, kind: partition, isolate: c }]"))
    let card = Scorecard(isolated)
    for row in [ScoreRow.of(.write, .fault), .of(.write, .fault, isTail: true)] {
      XCTAssertEqual(row.texts(ofFigures: [card[row]]), ["no answer"])
      XCTAssertEqual(card[row]?.region, "c")
      XCTAssertFalse(card.showsHarm(row))
    }
    XCTAssertNotNil(card[.writeMedian]?.value)
    XCTAssertNotNil(Scorecard(isolated, region: "a")[.of(.write, .fault)]?.value)
  }

  func testWritesThatWaitedForALostQuorumHaveNoLatencyAndNoSuccessInTheChart() throws {
    let lost = try outcome(
      etcd(
        members: "a: 2, b: 1", load: ", members: nearestOnly",
        "faults: [{ at: 5s, for: 10s, kind: regionLoss, region: a }]"))
    XCTAssertEqual(Scorecard(lost)[.of(.write, .fault)]?.isUnanswered, true)
    XCTAssertTrue(verdict(lost).contains("in any region"), verdict(lost))
    let shares = StoryChart.successes(in: lost.runs[0], ofCalls: false)
    XCTAssertEqual(shares.count, 3)
    for share in shares { XCTAssertEqual(Set(share.values[6..<15]), [0]) }
    let latency = try XCTUnwrap(lost.runs[0].chartedSeries(of: .writeLatency, .p50, .none))
    XCTAssertEqual(Set(latency.values[7..<15]), [nil])
  }

  func testAnElectionLeavesTheLatencyOfTheRestOfTheFault() throws {
    try LongRun.require()
    let card = try Scorecard(outcome(etcd("faults: [{ at: 5s, kind: crash, target: leader }]")))
    XCTAssertNotNil(card[.of(.write, .fault)]?.value)
    XCTAssertNotNil(card[.of(.write, .fault, isTail: true)]?.value)
  }

  func testSlowAnswersInBurstsHaveALatency() throws {
    let slow = "faults: [{ at: 5s, for: 20s, kind: slowDisk, target: a, extra: 1200ms }]"
    let card = try Scorecard(outcome(etcd(members: "a: 1", slow)))
    XCTAssertEqual(card[.apiDowntime]?.value, 0)
    XCTAssertGreaterThan(card[.of(.write, .fault)]?.value ?? 0, 1_200_000_000)
  }

  func testAnOutageEndsWhenItsLoadStops() throws {
    let card = try Scorecard(
      outcome(
        etcd(
          members: "a: 2, b: 1", load: ", during: [0s, 10s]",
          "faults: [{ at: 5s, kind: regionLoss, region: a }]")))
    let downtime = try XCTUnwrap(card[.apiDowntime])
    XCTAssertFalse(downtime.isUnrecovered)
    XCTAssertEqual(Double(downtime.value ?? 0), 5e9, accuracy: 0.6e9)
    XCTAssertEqual(card[.of(.write, .fault)]?.isUnanswered, true)
  }

  func testAnOverloadOfCallsEndsWhenItsLoadStops() throws {
    try LongRun.require()
    let card = try Scorecard(
      outcome(
        """
        duration: 30s
        kubernetes: { controlPlane: "managed:aws:eu-west-1", nodes: 2, podsPerNode: 0 }
        services: [{ name: cart, replicas: 1, podRate: 15/s }]
        load:
          - { from: eu-west-1, operation: call, arrivals: { poisson: 40/s }, during: [2s, 20s] }
        """))
    XCTAssertTrue(card.showsHarm(.callDowntime))
    XCTAssertFalse(card.isUnended(.callDowntime))
  }

  func testRegionsThatFailInTurnAreNotDownAtOnce() throws {
    try LongRun.require()
    let text = try verdict(
      outcome(
        etcd(load: ", members: nearestOnly", "steps: [{ at: 3s, do: defragment, takes: 7s }]")
          .replacing("poisson: 5/s", with: "fixed: 20/s")))
    XCTAssertTrue(text.contains("in each region, at different times"), text)
  }

  func testABacklogRisesUntilItIsCleared() {
    func ages(_ lags: [Int64?]) -> [Int64?] {
      SeriesRecord(metric: .syncLag, labels: .none, statistic: .max, step: 10, values: lags)
        .asAgeOfBacklog.values
    }
    // The changes of the last four steps are pending at the end, with their ages then.
    XCTAssertEqual(ages([1, 40, 30, 20, 10]), [1, 10, 20, 30, 40])
    XCTAssertEqual(ages([1, 15, 5, 1, 1, 2]), [1, 10, 15, 15, 1, 2])
  }

  func testARegionThatIsCutOffFromItsControlPlaneCannotDeploy() throws {
    try LongRun.require()
    func card(nodes: String, kind: String) throws -> Scorecard {
      try Scorecard(
        outcome(
          """
          duration: 20s
          regions: [aws:us-east-1, aws:eu-west-1]
          kubernetes: { controlPlane: "managed:aws:us-east-1", nodes: { \(nodes) }, podsPerNode: 0 }
          faults: [{ at: 5s, for: 10s, kind: \(kind): eu-west-1 }]
          """))
    }
    let partly = try card(nodes: "us-east-1: 1, eu-west-1: 1", kind: "partition, isolate")
    XCTAssertEqual(partly[.deployPartlyBlocked]?.value, 10_000_000_000)
    XCTAssertEqual(partly[.deployBlocked]?.value, 0)
    let wholly = try card(nodes: "eu-west-1: 1", kind: "partition, isolate")
    XCTAssertEqual(wholly[.deployBlocked]?.value, 10_000_000_000)
    // A region that is lost needs no new version, as a lost cluster needs none.
    let lost = try card(nodes: "us-east-1: 1, eu-west-1: 1", kind: "regionLoss, region")
    XCTAssertEqual(lost[.deployPartlyBlocked]?.value, 0)
  }

  func testARestoreUsesTheBackupFromBeforeItBegan() throws {
    try LongRun.require()
    let steps = """
      steps:
        - { at: 12s, do: destroy, target: a }
        - { at: 15s, do: restoreSnapshot, members: { b: 3 }, savedEvery: 9s, takes: 5s }
      """
    let card = try Scorecard(outcome(etcd(members: "a: 2, b: 1", steps)))
    XCTAssertEqual(Double(card[.dataLossWindow]?.value ?? 0), 3e9, accuracy: 0.5e9)
  }
}
