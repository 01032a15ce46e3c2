import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimObservers

/// Promotions and lost writes in whole runs.
final class DatabaseTests: XCTestCase {
  private func scenario(
    _ database: String, for seconds: Int = 30, regions: [String] = ["a", "b"], rtt: Int = 70,
    faults: String
  ) -> String {
    let clusters = regions.map {
      "{ name: \($0), controlPlane: { \($0): 1 }, nodes: 2, podsPerNode: 0, rollout: false }"
    }
    return """
      duration: \(seconds)s
      warmup: 0s
      regions: [a, { name: b, rtt: { a: \(rtt)ms } }, { name: c, rtt: { a: 150ms, b: 100ms } }]
      kubernetes: [\(clusters.joined(separator: ", "))]
      services: [{ name: db, \(database) }]
      load: [{ from: [a, b], operation: call, inCluster: true, timeout: 1s,
        arrivals: { poisson: 20/s } }]
      faults: [\(faults)]
      """
  }

  private func downtime(_ outcome: Outcome, in region: String = "b") -> Double {
    Double(outcome.sum(.callDowntime, [.region: region])) / 1e9
  }

  private func mainCause(_ outcome: Outcome, in region: String = "b") -> Blocker? {
    Blocker.allCases.first {
      outcome.sum(.callRootCauses, [.kind: $0.rawValue, .region: region]) * 2
        > outcome.sum(.callsFailed, [.region: region])
    }
  }

  private let lostRegion: String = "{ at: 5s, kind: regionLoss, region: a }"

  func testNobodyPromotesAReplicaInAnotherClusterUnlessTheScenarioSaysSo() throws {
    try LongRun.require()
    for kind in ["primary", "lock"] {
      let yaml = scenario("replicas: 2, replication: \(kind)", for: 20, faults: lostRegion)
      let stuck = try simulate(yaml: yaml)
      XCTAssertEqual(mainCause(stuck), .noPromotion)
      XCTAssertEqual(stuck.sum(.lossUnknown), 1)
      XCTAssertEqual(stuck.value(.dataLoss, .value).present, [])
      let promoted = try simulate(yaml: yaml, ["services.0.promoteAfter=8s"])
      XCTAssertEqual(downtime(promoted), 8, accuracy: 0.5)
      XCTAssertEqual(mainCause(promoted), .promotion)
    }
  }

  func testPreferredDurabilityWaitsOnlyUntilTheStandbyIsNotReady() throws {
    try LongRun.require()
    let yaml = """
      duration: 100s
      regions: [{ name: a, zones: 2 }]
      kubernetes: { controlPlane: { a: 1 }, nodes: 2, podsPerNode: 0, rollout: false }
      services: [{ name: db, replicas: 2, replication: primary, synchronous: true }]
      load: [{ from: a, operation: call, timeout: 1s, arrivals: { poisson: 5/s } }]
      faults: [{ at: 10s, kind: zoneLoss, region: a, zone: 1 }]
      """
    XCTAssertGreaterThan(downtime(try simulate(yaml: yaml), in: "a"), 85)
    let preferred = try simulate(yaml: yaml, ["services.0.dataDurability=preferred"])
    XCTAssertEqual(downtime(preferred, in: "a"), 50, accuracy: 15)
  }

  func testTheReportedLossIsThatOfTheCallsWhichTheOldPrimaryAnswered() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 3, sample: 4, long: 20)) { draws in
      let (rtt, lag) = (draws.int(in: 2...200), draws.pick([0, 300, 2_000]))
      let kind = draws.pick(["replicas: 2, replication: primary", "replication: managed"])
      let fault = draws.pick([lostRegion, "{ at: 5s, for: 10s, kind: partition, isolate: a }"])
      let yaml = scenario(
        "\(kind), replicationLag: \(lag)ms, promoteAfter: \(draws.int(in: 1...8))s", for: 20,
        rtt: rtt, faults: fault)
      let plan = try XCTUnwrap(ScenarioReader.read(bytes: Array(yaml.utf8), name: "a.yaml").plan)
      var simulation = try Simulation(plan: plan, seed: draws.below(1_000))
      simulation.observers.probe = Probe(loadCount: 0)
      simulation.start()
      simulation.run()
      let outcome = plan.outcome(of: [simulation.result(isComplete: true)])
      let table = simulation.system.context.endpoints
      // A write is made between the start and the end of its call. Those after `limit` are lost.
      let limit =
        SimTime.zero + .seconds(5) - .milliseconds(Int64(lag)) - .microseconds(Int64(rtt) * 500)
      let calls = (simulation.observers.probe?.calls ?? []).filter {
        guard case .answered(let pod?) = $0.outcome else { return false }
        return table.places[table.place(ofPod: pod)].region == 0 && $0.ended > limit
      }
      let sure = calls.filter { $0.began > limit }
      // The callers in a lost region do not report the answers that were on their way.
      XCTAssertTrue(
        (sure.count...calls.count + 1).contains(Int(outcome.sum(.dataLostWrites))), yaml)
      guard let first = sure.map(\.ended).min(), let last = sure.map(\.began).max() else { return }
      XCTAssertEqual(
        outcome.seconds(.dataLoss, .value),
        Double((max(last, .zero + .seconds(5)) - first).nanoseconds) / 1e9,
        accuracy: Double(rtt) / 500 + 0.1, yaml)
    }
  }

  func testAConfirmedWriteSurvivesRandomFaults() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 3, long: 12)) { draws in
      let kind = draws.pick([
        "replicas: 3, replication: quorum, failoverTime: 2s",
        "replicas: 4, replication: primary, synchronous: true, promoteAfter: 3s",
        "replication: managed, synchronous: true, promoteAfter: 3s, failoverTime: 2s",
      ])
      let faults = (0..<4).map { index in
        let region = index == 0 ? "a" : draws.pick(["a", "b", "c"])
        let fault = draws.pick(["regionLoss, region: \(region)", "partition, isolate: \(region)"])
        return "{ at: \(3 + 5 * index)s, for: \(draws.int(in: 4...9))s, kind: \(fault) }"
      }
      let yaml = scenario(
        kind, for: 45, regions: ["a", "b", "c"], faults: faults.joined(separator: ", "))
      let outcome = try simulate(yaml: yaml, seed: draws.below(1_000))
      XCTAssertEqual(outcome.value(.dataLostWrites, .value).present, [0], yaml)
      XCTAssertGreaterThan(outcome.sum(.promotions), 0, yaml)
    }
  }

  func testAManagedDatabaseSurvivesAZoneAndItsClustersWithoutALoss() throws {
    try LongRun.require()
    let database = "replication: managed, failoverTime: 6s, promoteAfter: 2s"
    let zone = try simulate(
      yaml: scenario(database, for: 15, faults: "{ at: 5s, kind: zoneLoss, region: a, zone: 0 }"))
    XCTAssertEqual(downtime(zone), 6, accuracy: 0.5)
    XCTAssertEqual(zone.value(.dataLoss, .value).present, [0])
    let cluster = try simulate(
      yaml: scenario(database, for: 15, faults: "{ at: 5s, kind: nodeLoss, group: a }"))
    XCTAssertEqual(downtime(cluster), 0)
  }

  func testNobodyLeavesAWorkingPrimaryForARegionThatIsCutOff() throws {
    let outcome = try simulate(
      yaml: scenario(
        "replicas: 2, replication: primary, promoteAfter: 2s", for: 15,
        faults: "{ at: 5s, kind: partition, isolate: b }"))
    XCTAssertEqual(outcome.sum(.promotions), 0)
    XCTAssertEqual(mainCause(outcome), .primaryCutOff)
    // A kept run of the same cut between two sides must not stand in for this one.
    let digests = ["isolate: b", "from: b, to: [a, c]"].map { sides in
      let yaml = scenario(
        "replicas: 2, replication: primary", faults: "{ at: 5s, kind: partition, \(sides) }")
      return ScenarioReader.read(bytes: Array(yaml.utf8), name: "a.yaml").plan?.scenarioDigest
    }
    XCTAssertEqual(Set(digests.compactMap(\.self)).count, 2)
  }

  func testASynchronousWriteWaitsForItsStandbyButAPromotedReplicaDoesNot() throws {
    let database = "replicas: 2, replication: primary, synchronous: true, promoteAfter: 4s"
    let stalled = try simulate(
      yaml: scenario(database, for: 15, faults: "{ at: 5s, kind: regionLoss, region: b }"))
    XCTAssertEqual(mainCause(stalled, in: "a"), .noStandby)
    XCTAssertTrue(
      stalled.hasData(.unrecovered, filter: Labels.none.with(kind: Metric.callDowntime.rawValue)))
    let promoted = try simulate(yaml: scenario(database, for: 15, faults: lostRegion))
    XCTAssertEqual(downtime(promoted), 4, accuracy: 0.5)
    XCTAssertEqual(promoted.value(.dataLoss, .value).present, [0])
  }

  func testALinkThatPassesNothingLeadsToAPromotionHoweverItIsWritten() throws {
    try LongRun.require()
    let faults = [
      "partition, from: a, to: b", "partition, from: b, to: a",
      "linkLoss, between: [a, b], loss: 100%",
    ]
    for fault in faults {
      let outcome = try simulate(
        yaml: scenario(
          "replicas: 2, replication: primary, promoteAfter: 2s", for: 12,
          faults: "{ at: 5s, kind: \(fault) }"))
      XCTAssertEqual(outcome.seconds(.dataLoss, .value), 7, accuracy: 0.5, fault)
    }
  }

  func testAPrimaryThatAStepRemovesIsReplaced() throws {
    try LongRun.require()
    let yaml = scenario("replicas: 2, replication: primary, promoteAfter: 3s", for: 42, faults: "")
    let outcome = try simulate(
      yaml: yaml + "\nsteps: [{ at: 2s, do: scaleDeployment, group: a, replicas: 0 }]")
    XCTAssertEqual(downtime(outcome), 3, accuracy: 0.5)
  }

  func testTheLossOfAllReplicasIsNotBlamedOnTheControlPlane() throws {
    let cases: KeyValuePairs<String, Blocker> = [
      "endpoints: { a: 2 }, replication: primary": .noReplica,
      "endpoints: { a: 2, b: 1 }, replication: quorum": .noMajority,
    ]
    for (database, cause) in cases {
      XCTAssertEqual(
        mainCause(try simulate(yaml: scenario(database, for: 10, faults: lostRegion))), cause)
    }
  }

  func testSettingsThatCannotWorkAreRefused() {
    let cases: KeyValuePairs<String, String> = [
      "replicas: 3, replication: quorum, promoteAfter: 1m": "cannot be used with \"quorum\"",
      "replicas: 2, replication: managed": "which has no pods",
      "replicas: 1, replication: primary, synchronous: true": "needs a second replica",
      "replication: managed, regions: [a], synchronous: true": "needs a second region",
      "replicas: 2, replication: lock, patroni: { ttl: 25s }": "of at least 30s",
    ]
    for (database, message) in cases {
      let yaml = scenario(database, faults: lostRegion)
      let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "a.yaml")
      XCTAssertNil(read.plan, database)
      XCTAssertTrue(read.diagnostics.contains { $0.message.contains(message) }, database)
    }
  }
}
