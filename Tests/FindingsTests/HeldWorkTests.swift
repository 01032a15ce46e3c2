import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The lag of a change whose Work the hub holds back is explained by that hold.
final class HeldWorkTests: XCTestCase {
  private static let second: Int64 = 1_000_000_000

  override func setUpWithError() throws { try LongRun.require() }

  /// Returns a scenario with a hub in the first region. Waves reach the others in their order.
  private func scenario(_ system: String, fault: String?, deletes: Bool) -> String {
    let objects = "from: us-east-1, resource: Deployment, keys: { count: 200, exist: true }"
    let deletions =
      deletes ? ", { \(objects), operation: delete, arrivals: { poisson: 0.5/s } }" : ""
    return """
      duration: 5m
      regions: [us-east-1, us-west-2, eu-west-1, eu-central-1]
      groups: [{ name: local, perRegion: 3 }]
      federation: { hub: us-east-1, \(system) }
      load: [{ \(objects), operation: put, arrivals: { poisson: 1/s } }\(deletions)]
      faults: [\(fault.map { "{ at: 40s, \($0) }" } ?? "")]
      """
  }

  private func report(_ system: String, fault: String? = nil, deletes: Bool = false) throws
    -> PrintedReport
  {
    try PrintedReport.of(scenario(system, fault: fault, deletes: deletes))
  }

  /// Returns the time in the figure of `row` whose cause contains `words`.
  private func time(of words: String, in row: String, _ report: PrintedReport) throws -> Int64 {
    let parts = try XCTUnwrap(report.cause(of: row), report.screen).parts
    return parts.filter { $0.cause.contains(words) }.reduce(0) { $0 + Int64($1.amount) }
  }

  func testTheThirdWaveWaitsForTwoSoakTimesAndNotForTheRateLimit() throws {
    let report = try report("preset: karmada-push, placement: { wave: 1, soak: 20s }")
    // Some changes have not arrived when the run ends, and some are overtaken by the next one.
    let soak = try time(of: "soak time", in: "lagMedian", report)
    XCTAssertEqual(soak, 40 * Self.second, accuracy: 5 * Self.second)
    XCTAssertLessThan(try time(of: "rate limit", in: "lagMedian", report), Self.second)
  }

  func testATraceNamesTheSoakTimeAsTheReportDoes() throws {
    let system = "strategy: hubPull, placement: { wave: 1, soak: 10s }"
    let output = try Programs.fastest().output(
      of: ["trace", "-"], input: scenario(system, fault: nil, deletes: false))
    let words = String(decoding: output, as: UTF8.self).split(whereSeparator: \.isWhitespace)
    let trace = words.joined(separator: " ")
    XCTAssertTrue(trace.contains("eu-central-1 is held up 20 s by the soak time"), trace)
  }

  func testAnEarlierWaveWaitsForTheReportOfALaterOneThatIsCutOff() throws {
    let cut = "for: 90s, kind: partition, isolate: eu-central-1"
    let report = try report("preset: ocm, placement: { wave: 2, soak: 5s }", fault: cut)
    XCTAssertGreaterThan(try time(of: "report", in: "lagAmongOthers", report), 60 * Self.second)
    XCTAssertLessThanOrEqual(try time(of: "soak", in: "lagAmongOthers", report), 5 * Self.second)
  }

  func testALaterWaveIsNotBlamedOnTheWorkersThatCallAnEarlierOne() throws {
    let system = "preset: karmada-push, evictAfter: 45s, placement: { wave: 1 }"
    let report = try report(system, fault: "for: 150s, kind: partition, isolate: us-west-2")
    XCTAssertGreaterThan(try time(of: "report", in: "lagAmongOthers", report), 45 * Self.second)
    XCTAssertLessThan(try time(of: "worker", in: "lagAmongOthers", report), 5 * Self.second)
  }

  func testTheCauseOfLaterWavesIsNotClaimedForTheWaveThatIsCutOff() throws {
    let system = "preset: karmada-push, controllers: { writes: 10000/s }, placement: { wave: 1 }"
    let report = try report(system, fault: "for: 60s, kind: partition, isolate: us-west-2")
    XCTAssertTrue(report.answer.contains("staged rollout"), report.answer)
    XCTAssertFalse(report.answer.contains("every receiving region"), report.answer)
  }

  func testAHealthyMemberIsNotSaidToBeDownWhileTheHubIs() throws {
    let outage = "for: 100s, kind: regionLoss, region: us-east-1"
    let report = try report("strategy: hubPull, placement: { wave: 1, soak: 8s }", fault: outage)
    let answer = report.answer.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    XCTAssertTrue(answer.contains("outage of their source"), answer)
    XCTAssertFalse(answer.contains("an outage of its cluster"), answer)
  }

  func testAnOutageAndTheCrashOfAnAgentAreTwoCauses() throws {
    let loss = "for: 10s, kind: regionLoss, region: eu-west-1"
    let crash = "at: 45s, for: 100s, kind: crash, process: agent, target: eu-west-1"
    let report = try report("preset: ocm", fault: "\(loss) }, { \(crash)")
    XCTAssertLessThan(try time(of: "the outage of", in: "lagLongest", report), 11 * Self.second)
    XCTAssertGreaterThan(try time(of: "controllers", in: "lagLongest", report), 90 * Self.second)
  }

  func testAShortOutageIsNotBlamedForALongSoakTime() throws {
    let outage = "for: 10s, kind: regionLoss, region: eu-central-1"
    let system = "preset: karmada-push, placement: { wave: 1, soak: 30s }"
    let answer = try report(system, fault: outage).answer
    XCTAssertFalse(answer.contains("Changes for"), answer)
  }

  func testAWatchWithNothingToCarryIsNotCalledDead() throws {
    let cut = "for: 60s, kind: partition, isolate: eu-central-1"
    let report = try report("preset: karmada-pull, placement: { wave: 1 }", fault: cut)
    XCTAssertEqual(try time(of: "dead watch", in: "lagAmongOthers", report), 0)
  }

  func testAnObjectThatIsCreatedAgainDoesNotWaitForRoundTrips() throws {
    let cut = "for: 100s, kind: partition, isolate: eu-central-1"
    let report = try report("preset: karmada-push, evictAfter: 10s", fault: cut, deletes: true)
    for words in ["round trips", "not explained"] {
      XCTAssertLessThan(try time(of: words, in: "lagAmongOthers", report), Self.second)
    }
  }

  func testAHealthyClusterDoesNotLackAnObjectThatIsBeingDeleted() throws {
    let placement = "placement: { only: [us-west-2, eu-west-1], deletion: foreground }"
    let report = try report(
      "preset: karmada-pull, \(placement)", fault: "kind: partition, isolate: us-west-2",
      deletes: true)
    XCTAssertNil(report.cause(of: "lagAmongOthers"), report.screen)
  }
}
