import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// A member that is short of processor time batches its work, as it does while it waits for a disk.
final class BatchingTests: XCTestCase {
  private static let scenario: String = """
    duration: 160ms
    warmup: 100ms
    regions: [{ name: a, zones: 3, interZone: 200us }]
    groups: [{ name: etcd, members: { a: 3 }, leader: a, disk: 1us, quota: 100GB }]
    load: [{ from: a, clients: 64, operation: put }]
    """

  func testNeitherAFasterDiskNorMoreClientsLowerTheThroughput() throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 1, long: 30)) {
      var draws = Draws(seed: seed, .operations, 0)
      let members = draws.pick([1, 3, 3, 5])
      let follower = members > 1 ? ["load.member=a-b"] : []
      let cluster = [
        "duration=4s", "warmup=1s", "groups.members.a=\(members)",
        "groups.preset=\(draws.pick(["etcd-3.6", "etcd-3.5-small", "cloud"]))",
        "regions.a.interZone=\(draws.pick(["200us", "1ms", "5ms"]))",
        draws.pick(["load.members=leader", "load.members=roundRobin"] + follower),
      ]
      let shared = draws.oneIn(3) ? ["groups.sharedProcessors=2"] : []
      let disks = [1...100, 101...500, 501...3_000].map { draws.int(in: $0) }
      let clients = [4...24, 25...100, 101...400, 401...1_500].map { draws.int(in: $0) }
      let rates = try clients.map { count in
        try disks.map { disk in
          let overrides = cluster + shared + ["clients=\(count)", "disk=\(disk)us"]
          // A count of the successful requests would be short by one for each client.
          return try simulate(yaml: Self.scenario, overrides).sum(of: .okRate)
        }
      }
      let context = "FEDSIM_SEED=\(seed): \(cluster + shared), \(disks) us, \(clients): \(rates)"
      for (row, byDisk) in rates.enumerated() {
        for (column, rate) in byDisk.enumerated() {
          for faster in byDisk[..<column] { XCTAssertLessThan(rate * 100, faster * 105, context) }
          for fewer in rates[..<row] {
            XCTAssertGreaterThan(rate * 100, fewer[column] * 95, context)
          }
        }
      }
    }
  }

  /// A sample of the random clusters rarely has these bottlenecks.
  func testASlowerDiskDoesNotRelieveAProcessor() throws {
    try LongRun.require()
    let small = "groups.preset=etcd-3.5-small"
    let cases: [(bottleneck: String, overrides: [String], disks: [Int])] = [
      (
        "a leader that reads many small flushes",
        [small, "groups.members.a=5", "load.members=roundRobin", "clients=362"], [10, 1_982]
      ),
      (
        "a write to the log that queues behind requests",
        ["groups.preset=cloud", "groups.members.a=1", "clients=30"], [10, 100]
      ),
      (
        "shared processors",
        [small, "groups.sharedProcessors=2", "load.members=leader", "clients=87"], [36, 1_260]
      ),
      (
        "a full window of appends",
        ["groups.members.a=5", "groups.sharedProcessors=2", "load.members=leader", "clients=1292"],
        [24, 122, 1_961]
      ),
    ]
    for (bottleneck, overrides, disks) in LongRun.sample(cases, first: 2) {
      let rates = try disks.map { disk in
        let common = ["duration=4s", "warmup=1s", "regions.a.interZone=1ms", "disk=\(disk)us"]
        return try simulate(yaml: Self.scenario, common + overrides).sum(of: .operationsSucceeded)
      }
      for rate in rates.dropFirst() { XCTAssertLessThan(rate * 100, rates[0] * 105, bottleneck) }
    }
  }

  func testBatchesGrowWithTheClientsOnAFastDisk() throws {
    try LongRun.require()
    let sizes = try [1, 16, 64].map { clients in
      let outcome = try simulate(yaml: Self.scenario, ["clients=\(clients)"])
      return Double(3 * outcome.sum(of: .operationsSucceeded))
        / Double(outcome.histogram(.walFsync).count)
    }
    XCTAssertEqual(sizes[0], 1, accuracy: 0.1)
    XCTAssertGreaterThan(sizes[1], 1.5)
    XCTAssertGreaterThan(sizes[2], sizes[1] * 1.5)
  }

  func testTheWaitForTheProcessorIsNotAttributedToADisk() throws {
    try LongRun.require()
    let outcome = try simulate(yaml: Self.scenario, ["load.members=roundRobin"])
    let split = try XCTUnwrap(outcome.runs[0].attributions.first)
    let disks: [LatencyPart] = [.memberDisk, .leaderQueueAndDisk, .followerDisk]
    XCTAssertLessThan(disks.reduce(0) { $0 + split.meanParts[$1.rawValue] }, split.meanLatency / 20)
  }

  func testALongQueueAtTheLeaderDoesNotStopItsHeartbeats() throws {
    let outcome = try simulate(
      yaml: Self.scenario, ["duration=10s", "groups.processing.request=50ms", "checkQuorum=false"])
    XCTAssertGreaterThan(outcome.histogram(.queueWait).max, 2_000_000_000)
    XCTAssertEqual(outcome.sum(of: .leaderChanges), 0)
  }
}

extension Outcome {
  fileprivate func sum(of metric: Metric) -> Int64 { value(metric, .value).merged ?? 0 }
}
