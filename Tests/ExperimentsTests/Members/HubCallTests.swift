import FedsimResults
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// The calls that hubs and their agents make, and what follows from them.
final class HubCallTests: XCTestCase {
  /// Simulates a hub whose member `far` is `roundTrip` milliseconds away. Its clients write `count`
  /// objects once each, `gap` milliseconds apart.
  private func run(
    _ federation: String, roundTrip: Int = 100, count: Int = 1, gap: Int = 2_000,
    load: String = "", exist: Bool = false, seconds: Int = 20, faults: String = "", seed: UInt64 = 1
  ) throws -> Outcome {
    try simulate(
      yaml: """
        duration: \(seconds)s
        warmup: 4s
        regions: [{ name: hub, zones: 1 }, { name: far, zones: 1, rtt: { hub: \(roundTrip)ms } }]
        network: { jitter: none }
        groups: [{ name: l, perRegion: 1, disk: 0s, heartbeat: 400ms, electionTimeout: 2s }]
        federation: { hub: hub, preset: \(federation) }
        load: [{ from: hub, arrivals: { every: \(gap)ms }, \(load)
          during: [5s, \(5_000 + gap * count + gap / 2)ms],
          keys: { count: \(count), choice: sequential, exist: \(exist) } }]
        faults: [\(faults)]
        """, seed: seed)
  }

  func testRoundTripsUntilAMemberHasANewObjectAndAChange() throws {
    try LongRun.require()
    let expected: KeyValuePairs<String, [Double]> = [
      "karmada-push": [0.5, 0.5], "karmada-pull": [1.5, 0.5], "karmada-1.11": [1.5, 0.5],
      "ocm": [1.5, 0.5], "clusternet": [0.5, 0.5], "fleet": [1.5, 1.5], "argocd": [2.5, 2.5],
    ]
    for (preset, trips) in LongRun.sample(expected, every: 3) {
      for (exist, wanted) in zip([false, true], trips) {
        let lags = try [100, 300].map {
          try run(preset, roundTrip: $0, exist: exist).seconds(.syncLag)
        }
        XCTAssertEqual((lags[1] - lags[0]) / 0.2, wanted, accuracy: 0.01, "\(preset), \(exist)")
      }
    }
  }

  func testKarmadaMakesTheSameCallsForAWorkInBothModes() throws {
    // A change, and the calls and the Events for its one Work.
    for (load, exist, calls, events) in [
      ("", false, 4, 4), ("", true, 0, 3), ("operation: delete,", true, 1, 0),
    ] {
      let push = try run("karmada-push", load: load, exist: exist)
      let pull = try run("karmada-pull", load: load, exist: exist)
      XCTAssertEqual(pull.sum(.apiCalls, [.region: "far", .kind: "remote"]), Int64(calls))
      XCTAssertEqual(pull.sum(.apiCalls, [.region: "far", .kind: "event"]), Int64(events))
      XCTAssertEqual(push.sum(.apiCalls, [.kind: "remote"]), 1)
      XCTAssertEqual(
        push.sum(.apiCalls, [.kind: "local"]),
        pull.sum(.apiCalls, [.region: "hub", .kind: "local"]) + Int64(calls))
    }
  }

  func testEventsGetOnlyASmallShareOfASaturatedLimit() throws {
    try LongRun.require()
    let outcome = try run("karmada-push", count: 200, gap: 2, seconds: 35)
    let (calls, events) = (
      outcome.sum(.apiCalls, [.kind: "local"]), outcome.sum(.apiCalls, [.kind: "event"])
    )
    XCTAssertEqual(Double(calls + events), 60 + 40 * 30, accuracy: 25)
    XCTAssertTrue((calls / 25...calls / 4).contains(events), "\(events) Events, \(calls) calls")
  }

  func testTheHubHasAStatusOnlyAfterItHasReturnedFromTheMember() throws {
    for preset in ["karmada-push", "karmada-pull"] {
      let object = try run(preset)
      XCTAssertGreaterThan(object.seconds(.statusLag), object.seconds(.syncLag) + 0.05, preset)
      let workload = try run(preset, load: "resource: Deployment,")
      XCTAssertGreaterThan(workload.seconds(.statusLag), object.seconds(.statusLag) + 0.04, preset)
      XCTAssertLessThan(workload.seconds(.statusLag), 1, preset)
    }
  }

  func testOpenClusterManagementCreatesOneObjectPerRoundTrip() throws {
    try LongRun.require()
    for roundTrip in [80, 240] {
      let outcome = try run("ocm", roundTrip: roundTrip, count: 50, gap: 2)
      XCTAssertEqual(outcome.seconds(.syncLag) * 1_000 / Double(roundTrip), 50, accuracy: 2)
      XCTAssertGreaterThan(outcome.sum(.lagShare, [.kind: "claims"]), 500_000)
    }
  }

  func testADeletionInOpenClusterManagementDoesNotWaitForAPoll() throws {
    let outcome = try run(
      "ocm, controllers: { reportEvery: 60s }", load: "operation: delete,", exist: true)
    XCTAssertEqual(outcome.seconds(.deletion), 0.42, accuracy: 0.05)
  }

  func testAnAgentsLimitCanDifferFromTheHubs() throws {
    try LongRun.require()
    func lag(_ limits: String) throws -> Double {
      try run("ocm, controllers: { \(limits) }", count: 40, gap: 2, exist: true, seconds: 30)
        .seconds(.syncLag)
    }
    // The agent makes two calls for each of the 40 objects, and the hub one before the last Work.
    XCTAssertEqual(try lag("writes: unlimited, agentWrites: 10/s"), 6.4, accuracy: 0.5)
    XCTAssertEqual(try lag("writes: 10/s, agentWrites: unlimited"), 2.5, accuracy: 0.5)
  }

  func testAKarmadaAgentExitsWithoutItsHubAndReturnsLaterTheLongerTheCutWas() throws {
    try LongRun.require()
    func cut(_ seconds: Int, _ keys: String = "") throws -> Outcome {
      try run(
        "karmada-pull" + keys, exist: true, seconds: seconds + 120,
        faults: "{ at: 6s, for: \(seconds)s, kind: partition, isolate: far }")
    }
    XCTAssertEqual(try cut(4).sum(.agentExits), 0)
    // The processes start 11, 51, 101, 171 and 281 s after the cut, and lead 18 to 22 s later.
    for (seconds, exits, start) in [(48, 2, 51.0), (150, 4, 171), (220, 5, 281)] {
      let outcome = try cut(seconds)
      XCTAssertEqual(outcome.sum(.agentExits), Int64(exits))
      XCTAssertEqual(
        outcome.seconds(.convergence, .value), start + 20 - Double(seconds), accuracy: 4)
      XCTAssertGreaterThan(outcome.sum(.lagShare, [.kind: "agentRestart"]), 0)
    }
    let survivor = try cut(150, ", controllers: { electAtHub: false }")
    XCTAssertEqual(survivor.sum(.agentExits), 0)
    XCTAssertLessThan(survivor.seconds(.convergence, .value), 20)
  }

  func testAShortCutOfAHubThatPushesMarksNoMember() throws {
    try LongRun.require()
    for seed in LongRun.sample(UInt64(1)...6, first: 2) {
      for (seconds, marks) in [(60, 0), (100, 1)] {
        let outcome = try run(
          "karmada-push", seconds: 150,
          faults: "{ at: 20s, for: \(seconds)s, kind: partition, isolate: hub }", seed: seed)
        XCTAssertEqual(outcome.histogram(.failover).count, numericCast(marks), "seed \(seed)")
      }
    }
  }

  func testARestartedHubDoesNotPushUnchangedCopies() throws {
    for preset in ["karmada-push", "kubefed", "federation-v1", "argocd"] {
      let outcome = try run(
        preset, count: 5, gap: 100, seconds: 60,
        faults: "{ at: 20s, for: 5s, kind: regionLoss, region: hub }")
      XCTAssertEqual(outcome.sum(.apiCalls, [.kind: "remote"]), preset == "argocd" ? 15 : 5, preset)
    }
  }
}
