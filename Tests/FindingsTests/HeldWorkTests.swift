import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimScorecards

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

  private func analysis(_ system: String, fault: String? = nil, deletes: Bool = false) throws
    -> Analysis
  {
    try Analysis(scenario(system, fault: fault, deletes: deletes))
  }

  func testTheThirdWaveWaitsForTwoSoakTimesAndNotForTheRateLimit() throws {
    let found = try analysis("preset: karmada-push, placement: { wave: 1, soak: 20s }")
    // Some changes have not arrived when the run ends, and some are overtaken by the next one.
    let soak = try found.breakdown(.lagMedian).amount(of: .lag(.soak))
    XCTAssertEqual(soak, 40 * Self.second, accuracy: 5 * Self.second)
    let limits: [LagCause] = [.hubWriteLimit, .callLimit, .copyWriteLimit, .exportLimit]
    let waits = try found.breakdown(.lagMedian)
    XCTAssertLessThan(limits.map { waits.amount(of: .lag($0)) }.reduce(0, +), Self.second)
  }

  func testAnEarlierWaveWaitsForTheReportOfALaterOneThatIsCutOff() throws {
    let cut = "for: 90s, kind: partition, isolate: eu-central-1"
    let found = try analysis("preset: ocm, placement: { wave: 2, soak: 5s }", fault: cut)
    XCTAssertGreaterThan(
      try found.breakdown(.lagAmongOthers).amount(of: .lag(.rollout)), 60 * Self.second)
    XCTAssertLessThanOrEqual(
      try found.breakdown(.lagAmongOthers).amount(of: .lag(.soak)), 5 * Self.second)
  }

  func testALaterWaveIsNotBlamedOnTheWorkersThatCallAnEarlierOne() throws {
    let system = "preset: karmada-push, evictAfter: 45s, placement: { wave: 1 }"
    let found = try analysis(system, fault: "for: 150s, kind: partition, isolate: us-west-2")
    XCTAssertGreaterThan(
      try found.breakdown(.lagAmongOthers).amount(of: .lag(.rollout)), 45 * Self.second)
    XCTAssertLessThan(
      try found.breakdown(.lagAmongOthers).amount(of: .lag(.workers)), 5 * Self.second)
  }

  func testTheCauseOfLaterWavesIsNotClaimedForTheWaveThatIsCutOff() throws {
    let system = "preset: karmada-push, controllers: { writes: 10000/s }, placement: { wave: 1 }"
    let found = try analysis(system, fault: "for: 60s, kind: partition, isolate: us-west-2")
    found.expect(.lag(.rollout))
    let lag = try found.finding(.lagLongest).figure
    XCTAssertTrue(!lag.isEverywhere || lag.isLagWithSeveralCauses(in: found.outcome))
  }

  func testAHealthyMemberIsNotSaidToBeDownWhileTheHubIs() throws {
    let outage = "for: 100s, kind: regionLoss, region: us-east-1"
    let found = try analysis("strategy: hubPull, placement: { wave: 1, soak: 8s }", fault: outage)
    XCTAssertEqual(found.isReceiverDown, false, found.summary)
  }

  func testAnOutageAndTheCrashOfAnAgentAreTwoCauses() throws {
    let loss = "for: 10s, kind: regionLoss, region: eu-west-1"
    let crash = "at: 45s, for: 100s, kind: crash, process: agent, target: eu-west-1"
    let found = try analysis("preset: ocm", fault: "\(loss) }, { \(crash)")
    let parts = try found.breakdown(.lagLongest).parts
    let cluster = ClusterRole.member("eu-west-1")
    XCTAssertLessThan(
      parts.filter { $0.cause.detail == .clusterDown(cluster) }.sum, 11 * Self.second)
    XCTAssertGreaterThan(
      parts.filter { $0.cause.detail == .controllersDown(cluster) }.sum, 90 * Self.second)
  }

  func testAShortOutageIsNotBlamedForALongSoakTime() throws {
    let outage = "for: 10s, kind: regionLoss, region: eu-central-1"
    let system = "preset: karmada-push, placement: { wave: 1, soak: 30s }"
    XCTAssertNil(try analysis(system, fault: outage).isReceiverDown)
  }

  func testAWatchWithNothingToCarryIsNotCalledDead() throws {
    let cut = "for: 60s, kind: partition, isolate: eu-central-1"
    let found = try analysis("preset: karmada-pull, placement: { wave: 1 }", fault: cut)
    XCTAssertEqual(try found.breakdown(.lagAmongOthers).amount(of: .lag(.deadStream)), 0)
  }

  func testAnObjectThatIsCreatedAgainDoesNotWaitForRoundTrips() throws {
    let cut = "for: 100s, kind: partition, isolate: eu-central-1"
    let found = try analysis("preset: karmada-push, evictAfter: 10s", fault: cut, deletes: true)
    for kind: CauseKind in [.lag(.transit), .unexplainedTime] {
      XCTAssertLessThan(try found.breakdown(.lagAmongOthers).amount(of: kind), Self.second)
    }
  }

  func testAHealthyClusterDoesNotLackAnObjectThatIsBeingDeleted() throws {
    let placement = "placement: { only: [us-west-2, eu-west-1], deletion: foreground }"
    let found = try analysis(
      "preset: karmada-pull, \(placement)", fault: "kind: partition, isolate: us-west-2",
      deletes: true)
    XCTAssertFalse(found.card.showsHarm(.lagAmongOthers), found.summary)
  }
}

extension Analysis {
  /// Whether the longest lag is excused by an outage of its receiver, and not of its source; nil if
  /// it is not excused.
  fileprivate var isReceiverDown: Bool? {
    for case .lagToDownCluster(_, let isReceiverDown) in remarks { return isReceiverDown }
    return nil
  }
}
