import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// A database on links and disks that are slow instead of dead, and its promotion by hand.
final class SlowDatabaseTests: XCTestCase {
  /// Returns a stretched cluster whose primary and users are in `a`, and whose etcd is slowed for
  /// 90 s by each of `faults`. The users wait long enough for any answer.
  private func scenario(_ faults: [String], replicas: Int, failsafe: Bool = false) -> String {
    let list = faults.map { "{ at: 30s, for: 90s, kind: \($0) }" }.joined(separator: ", ")
    return """
      duration: 200s
      regions:
        - { name: a, zones: 1 }
        - { name: b, zones: 1, rtt: { a: 1ms } }
        - { name: c, zones: 1, rtt: { a: 1ms, b: 1ms } }
      kubernetes:
        controlPlane: { a: 1, b: 1, c: 1 }
        nodes: { a: 1, b: 1, c: 1 }
        podsPerNode: 0
      services:
        - name: db
          replicas: \(replicas)
          replication: lock
          regions: [\(["a", "b", "c"].prefix(replicas).joined(separator: ", "))]
          patroni: { failsafeMode: \(failsafe) }
      load: [{ from: a, operation: call, inCluster: true, arrivals: { fixed: 10/s }, timeout: 5s }]
      faults: [\(list)]
      """
  }

  private func slowLinks(_ milliseconds: Int) -> [String] {
    ["b", "c"].map { "linkDelay, between: [a, \($0)], rtt: \(milliseconds)ms" }
  }

  private func slowDisks(_ milliseconds: Int) -> [String] {
    ["a", "b", "c"].map { "slowDisk, target: \($0), extra: \(milliseconds)ms" }
  }

  func testSlowerLinksAndDisksNeverShortenTheDowntimeAndCostTheLock() throws {
    try LongRun.require()
    let steps =
      LongRun.isSample
      ? [100, 2_500, 24_000] : [10, 100, 400, 1_000, 2_500, 6_000, 12_000, 24_000]
    let cases = [(slowLinks, 1), (slowLinks, 3), (slowDisks, 1), (slowDisks, 3)]
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 1, long: 8)) { draws in
      let seed = draws.next()
      for (slow, replicas) in LongRun.sample(cases, every: 3) {
        var longest = 0.0
        for step in steps {
          let outcome = try simulate(yaml: scenario(slow(step), replicas: replicas), seed: seed)
          let downtime = outcome.seconds(.callDowntime, .value)
          let context = "\(slow(step)[0]), \(replicas) replicas"
          // A lock is lost and regained in whole loops of 10 s.
          XCTAssertGreaterThanOrEqual(downtime, longest - 10, context)
          longest = max(longest, downtime)
          if step <= 100 { XCTAssertEqual(downtime, 0, context) }
          // A gap of `loopWait` and `retryTimeout` holds a whole loop, whatever its phase.
          let gaps = outcome.runs[0].downPeriods(of: .apiDowntime, Labels([.init(.region, "a")]))
          if gaps.contains(where: { $0.to - $0.from > 21_000_000_000 }) {
            XCTAssertGreaterThan(downtime, 0, context)
          }
        }
        XCTAssertGreaterThan(longest, 60)
      }
    }
  }

  func testALockIsRegainedSoonAfterPacketLossEnds() throws {
    try LongRun.require()
    for seed: UInt64 in LongRun.sample(1...4, first: 1) {
      let faults = ["b", "c"].map { "linkLoss, between: [a, \($0)], loss: 95%" }
      let outcome = try simulate(
        yaml: scenario(faults, replicas: 1), [#"kubernetes.controlPlane={ "b": 3 }"#], seed: seed)
      // Some renewals get through, and nothing outlasts the fault by more than a loop.
      XCTAssertGreaterThan(outcome.seconds(.callDowntime, .value), 0)
      XCTAssertLessThan(outcome.seconds(.callDowntime, .value), 100)
      XCTAssertLessThan(outcome.seconds(.apiDowntime, .value), 100)
    }
  }

  func testUsersWhosePacketsAreLostBlameTheLink() throws {
    try LongRun.require()
    let text = scenario(["linkLoss, between: [a, b], loss: 99%"], replicas: 1)
    let outcome = try simulate(
      yaml: text, ["duration=50s", "load.0.inCluster=false", "load.0.from=b"])
    XCTAssertGreaterThan(outcome.sum(.callsFailed), 100)
    XCTAssertEqual(outcome.sum(.callRootCauses, [.kind: "noSite"]), 0)
  }

  func testHarmlessPacketLossIsNotBlamedForALostSite() throws {
    try LongRun.require()
    let faults = ["linkLoss, between: [a, b], loss: 0.1%", "regionLoss, region: a"]
    let outcome = try simulate(
      yaml: scenario(faults, replicas: 1),
      ["duration=40s", "load.0.inCluster=false", "load.0.from=b"])
    XCTAssertGreaterThan(outcome.sum(.callsFailed), 50)
    XCTAssertEqual(outcome.sum(.callRootCauses, [.kind: "packetLoss"]), 0)
  }

  func testFailsafeModeHoldsTheLockOnlyIfTheReplicasAnswerInTime() throws {
    try LongRun.require()
    let held = try simulate(yaml: scenario(slowDisks(12_000), replicas: 3, failsafe: true))
    XCTAssertGreaterThan(held.seconds(.apiDowntime, .value), 60)
    XCTAssertEqual(held.sum(.callsFailed), 0)
    for (roundTrip, isHeld) in [(1_900, true), (2_100, false)] {
      let faults = slowDisks(12_000) + slowLinks(roundTrip)
      let outcome = try simulate(yaml: scenario(faults, replicas: 3, failsafe: true))
      XCTAssertEqual(outcome.sum(.callsFailed) == 0, isHeld, "\(roundTrip) ms")
    }
  }

  private func metro(_ kubernetes: String, _ database: String, rate: Int) -> String {
    """
    duration: 100s
    regions:
      - { name: a, zones: 1 }
      - { name: b, zones: 1, rtt: { a: 2ms } }
      - { name: far, zones: 1, rtt: { a: 150ms, b: 150ms } }
    kubernetes: \(kubernetes)
    services: [{ name: db, replicas: 3, regions: [a, b, far], synchronous: true, \(database) }]
    load: [{ from: far, operation: call, inCluster: true, arrivals: { fixed: \(rate)/s } }]
    faults: [{ at: 10s, kind: regionLoss, region: a }, { at: 10s, kind: regionLoss, region: b }]
    """
  }

  private let stretched: String = "{ controlPlane: { far: 1 }, nodes: { a: 1, b: 1, far: 1 } }"
  private let separate: String =
    "["
    + ["a", "b", "far"].map { "{ name: \($0), controlPlane: { \($0): 1 }, nodes: 1 }" }.joined(
      separator: ", ") + "]"

  /// A write reaches the distant standby 75 ms after it was made, and is acknowledged after 3 ms.
  func testOnlyAPersonPromotesAStandbyThatLacksWrites() throws {
    try LongRun.require()
    let cases = [(separate, "primary"), (stretched, "primary"), (stretched, "lock")]
    for (kubernetes, kind) in LongRun.sample(cases, first: 1) {
      let automatic = try simulate(yaml: metro(kubernetes, "replication: \(kind)", rate: 200))
      XCTAssertGreaterThan(automatic.seconds(.callDowntime, .value), 85, kind)
      let manual = try simulate(
        yaml: metro(kubernetes, "replication: \(kind), promoteAfter: 70s", rate: 200))
      XCTAssertEqual(manual.seconds(.callDowntime, .value), 70, accuracy: 1, kind)
      XCTAssertEqual(manual.sum(.dataLostWrites), 14, accuracy: 2, kind)
    }
    for seed: UInt64 in LongRun.sample(1...4, first: 1) {
      let text = metro(stretched, "replication: primary, promoteAfter: 70s", rate: 1)
      XCTAssertEqual(
        try simulate(yaml: text, seed: seed).seconds(.callDowntime, .value), 70, accuracy: 6)
    }
    let quiet = try simulate(
      yaml: metro(separate, "replication: primary, promoteAfter: 5s", rate: 2))
    XCTAssertEqual(quiet.seconds(.callDowntime, .value), 5, accuracy: 1.5)
    XCTAssertEqual(quiet.seconds(.lagAtPromotion, .value), 0.072, accuracy: 0.002)
  }

  func testADatabaseThatCannotBeBuiltGetsAWarning() {
    let table: [(kubernetes: String, kind: String, isWarned: Bool)] = [
      (separate, "lock", true), (separate, "managed", true), (stretched, "managed", true),
      (stretched, "lock", false), (separate, "primary", false),
    ]
    for (kubernetes, kind, isWarned) in table {
      var text = metro(kubernetes, "replication: \(kind)", rate: 1)
      if kind == "managed" { text = text.replacing("replicas: 3, ", with: "") }
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "a.yaml")
      XCTAssertNotNil(read.plan, "\(read.diagnostics)")
      XCTAssertEqual(read.diagnostics.contains { $0.code == .unavailableDatabase }, isWarned, kind)
    }
  }
}
