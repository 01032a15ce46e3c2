import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// The story a report tells is caused by the world, not painted on.
final class CausalityTests: XCTestCase {
  private let rtt: [[Int64]] = [[0, 70, 160], [70, 0, 120], [160, 120, 0]]

  private func write(
    _ disks: [SimDuration], from region: Int = 0
  ) throws -> Attribution {
    var builder = PlanBuilder(roundTripsInMilliseconds: rtt)
    builder.duration = .seconds(8)
    builder.groups = [PlanBuilder.group(regions: [0, 1, 2], disks: disks, leader: 0)]
    builder.loads = [PlanBuilder.load(region: region)]
    let result = try Experiment(plan: builder.plan).run(seed: 5)
    return try XCTUnwrap(result.attributions.first { $0.operation == .write })
  }

  func testPartsEqualTheFloorAndASlowerDecidingDiskMovesItsPartAlone() throws {
    let fsync = SimDuration.milliseconds(2)
    for region in 0..<3 {
      let before = try write([fsync, fsync, fsync], from: region)
      XCTAssertEqual(before.meanLatency, before.floor.total, "region \(region)")
      XCTAssertEqual(before.floor.decider, "etcd-1")
      XCTAssertEqual(before.floor.leader, "etcd-0")
      XCTAssertEqual(before.meanParts.reduce(0, +), before.meanLatency)
      let after = try write([fsync, fsync + .milliseconds(7), fsync], from: region)
      XCTAssertEqual(before.deciders.map(\.member), ["etcd-1"])
      for part in LatencyPart.allCases {
        let moved = after.meanParts[part.rawValue] - before.meanParts[part.rawValue]
        let expected: Int64 = part == .followerDisk ? 7_000_000 : 0
        XCTAssertEqual(moved, expected, "\(part) seen from region \(region)")
      }
    }
  }

  func testLeadersOwnDiskDecidesWhenItIsSlowest() throws {
    let fast = SimDuration.milliseconds(1)
    let seen = try write([.milliseconds(300), fast, fast])
    XCTAssertEqual(seen.deciders.map(\.member), ["etcd-2"])
    let slow = try write([.milliseconds(90), .milliseconds(1), .milliseconds(1)])
    XCTAssertEqual(slow.deciders.map(\.member), ["etcd-0"])
    XCTAssertEqual(slow.meanParts[LatencyPart.leaderQueueAndDisk.rawValue], 90_000_000)
    XCTAssertEqual(slow.meanParts[LatencyPart.replication.rawValue], 0)
  }

  /// Two clusters: what readers in the second see of what the first one's clients write.
  private func copies(_ roundTrip: Int64) throws -> (lag: Histogram, staleness: Histogram) {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, roundTrip], [roundTrip, 0]])
    builder.duration = .seconds(14)
    builder.warmup = .seconds(3)
    let fsync = SimDuration.milliseconds(1)
    builder.groups = (0..<2).map {
      PlanBuilder.group("c\($0)", regions: [$0], disks: [fsync], leader: $0)
    }
    builder.loads = [
      PlanBuilder.load("writes", region: 0, .fixed(gap: .milliseconds(20))),
      PlanBuilder.load(
        "reads", region: 1, group: 1, .poisson(meanGap: .milliseconds(25)), .serializableGet),
    ]
    builder.loads[1].ownership = .others
    for i in builder.loads.indices { builder.loads[i].keyCount = 1 }
    builder.federation = FederationPlan(strategy: .peerWatch)
    let result = try Experiment(plan: builder.plan).run(seed: 3)
    func histogram(_ metric: Metric) throws -> Histogram {
      try XCTUnwrap(
        result.histogram(metric, filter: Labels([.init(.from, "r0"), .init(.to, "r1")])))
    }
    return (try histogram(.syncLag), try histogram(.staleness))
  }

  /// A change meets on a quiet path the way and the importer's own commit. Writes come faster than
  /// they cross, so a reader always lacks one: the median age of the oldest is the lag less half
  /// the gap between writes.
  func testLagIsTheOneWayTimeAndTheLocalCommitAndStalenessRisesWithIt() throws {
    try LongRun.require()
    let (near, far) = (try copies(80), try copies(160))
    XCTAssertGreaterThan(near.lag.count, 500)
    XCTAssertEqual(near.lag.quantile(partsPerMillion: 500_000), 41_000_000, accuracy: 100_000)
    let (low, high) = (
      near.staleness.quantile(partsPerMillion: 500_000),
      far.staleness.quantile(partsPerMillion: 500_000)
    )
    XCTAssertEqual(low, 31_000_000, accuracy: 1_000_000)
    XCTAssertEqual(high - low, 40_000_000, accuracy: 1_000_000)
  }
}
