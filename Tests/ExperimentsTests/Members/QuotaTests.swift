import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// The quota limits every writer of a cluster, including the agents of a federation.
final class QuotaTests: XCTestCase {
  private static let strategies: [String] = [
    "peerWatch", "broker", "hubPush", "hubPull", "gossip", "snapshotDiff", "naiveMirror",
  ]

  /// Writes 60 values in the cluster `a`, which is also the hub or the broker.
  private func run(
    _ strategy: String, quotas: [Int], valueSize: Int = 40_000, members: Int = 1,
    duration: String = "70s", steps: String = "", seed: UInt64 = 1
  ) throws -> Outcome {
    try simulate(
      yaml: """
        duration: \(duration)
        regions: [us-east-1, us-east-2]
        groups:
          - { name: a, members: { us-east-1: 1 }, quota: \(quotas[0])B, compactEvery: 40s }
          - { name: b, members: { us-east-2: \(members) }, quota: \(quotas[1])B, compactEvery: 40s }
        federation: { strategy: \(strategy) }
        load: [{ from: us-east-1, valueSize: \(valueSize)B, keys: { count: 3 },
                 arrivals: { fixed: 2/s }, during: [5s, 35s] }]
        steps: [\(steps)]
        """, seed: seed)
  }

  func testNoStorePassesItsQuotaWithoutAnAlarm() throws {
    try LongRun.require()
    for strategy in Self.strategies {
      try forEverySeed(count: LongRun.choose(quick: 1, sample: 2, long: 40)) { draws in
        let quotas = [draws.int(in: 500_000...9_000_000), draws.int(in: 300_000...2_000_000)]
        let size = draws.int(in: 20_000...80_000)
        let outcome = try run(
          strategy, quotas: quotas, valueSize: size, members: draws.pick([1, 3]), seed: draws.next()
        )
        for (cluster, quota) in zip(["a", "b"], quotas) {
          let excess = Int(outcome.sum(.databaseSize, [.cluster: cluster])) - quota
          if outcome.sum(.alarms, [.cluster: cluster]) == 0 {
            // etcd's estimate of a write leaves out the rounding to pages.
            XCTAssertLessThan(excess, 3 * 4_096, "\(strategy), \(cluster)")
          } else {
            // Only the three keys can be in flight together.
            XCTAssertLessThan(abs(excess), 4 * size, "\(strategy), \(cluster)")
          }
        }
      }
    }
  }

  func testAMirrorExitsWhenItsDestinationIsFull() throws {
    let outcome = try run("naiveMirror", quotas: [9_000_000, 500_000], duration: "20s")
    XCTAssertEqual(outcome.sum(.alarms, [.cluster: "b"]), 1)
    XCTAssertEqual(outcome.sum(.agentExits), 1)
    XCTAssertGreaterThan(outcome.sum(.changesLost), 0)
    XCTAssertGreaterThan(outcome.sum(.lagShare, [.kind: "quota"]), 900_000)
  }

  func testAPollDoesNotRewriteUnchangedObjects() throws {
    try LongRun.require()
    let outcome = try run("snapshotDiff, listEvery: 100ms", quotas: [3_000_000, 3_000_000])
    XCTAssertEqual(outcome.sum(.alarms), 0)
  }

  func testTheOtherStrategiesCatchUpOnceTheAlarmIsDisarmed() throws {
    try LongRun.require()
    let repair = "{ at: 125s, do: defragment, group: b }, { at: 130s, do: disarmAlarm, group: b }"
    for strategy in Self.strategies.dropLast() {
      let outcome = try run(strategy, quotas: [9_000_000, 900_000], duration: "5m", steps: repair)
      XCTAssertEqual(outcome.sum(.alarms), 1, strategy)
      XCTAssertEqual(outcome.sum(.changesDelivered), outcome.sum(.changesMade), strategy)
    }
  }
}
