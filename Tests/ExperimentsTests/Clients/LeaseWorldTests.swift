import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimObservers

/// Leases as clients live with them.
final class LeaseWorldTests: XCTestCase {
  /// Three regions 40 ms apart, members in the first three, the holders in `region`.
  private func builder(holders region: Int, ttl: Int64, keys: Int = 2) -> PlanBuilder {
    let far: [Int64] = [0, 40, 40, 40]
    var builder = PlanBuilder(
      roundTripsInMilliseconds: (0..<4).map { a in (0..<4).map { a == $0 ? 0 : far[3] } })
    let disks = Array(repeating: SimDuration.milliseconds(1), count: 3)
    builder.groups = [PlanBuilder.group(regions: [0, 1, 2], disks: disks, leader: 0)]
    var load = PlanBuilder.load(
      "nodes", region: region, .closed(clients: 5, think: .zero), .lease)
    load.shape.ttl = .seconds(ttl)
    load.shape.leaseKeys = keys
    load.keyCount = 5 * keys
    builder.loads = [load]
    return builder
  }

  private func value(_ result: SeedResult, _ metric: Metric) -> Int64? {
    result.records.first { $0.metric == metric }.flatMap {
      if case .scalar(let value) = $0.value { value } else { nil }
    }
  }

  func testAKeepAliveIsAnsweredByTheLeadersLessor() throws {
    for region in [0, 1] {
      let result = try Experiment(plan: builder(holders: region, ttl: 6).plan).run(seed: 3)
      let found = result.histogram(.keepAliveLatency)
      XCTAssertGreaterThan(found.count, 20)
      let expected: Int64 = region == 0 ? 0 : 40_000_000
      XCTAssertEqual([found.min, found.max], [expected, expected], "region \(region)")
      XCTAssertEqual(value(result, .leasesGranted), 5)
      XCTAssertEqual(value(result, .leasesLost), 0)
      let split = try XCTUnwrap(result.attributions.first { $0.operation == .keepAlive })
      XCTAssertEqual(split.meanParts.reduce(0, +), split.meanLatency)
      XCTAssertEqual(split.meanLatency, split.floor.total)
    }
  }

  /// Members close the connection to the leader's lessor after five seconds without a question.
  func testASeldomKeepAliveHasItsMemberConnectAnew() throws {
    for (ttl, least) in [(Int64(12), Int64(40_000_000)), (18, 80_000_000)] {
      var builder = builder(holders: 1, ttl: ttl)
      builder.loads[0].arrivals = .closed(clients: 1, think: .zero)
      builder.duration = .seconds(40)
      let found = try Experiment(plan: builder.plan).run(seed: 3).histogram(.keepAliveLatency)
      XCTAssertGreaterThan(found.count, 3)
      XCTAssertEqual([found.min, found.max], [least, 80_000_000], "\(ttl)")
    }
  }

  func testLeasesOutliveTheLeaderThatCountsTheirTime() throws {
    try LongRun.require()
    for seed in UInt64(1)...4 {
      var builder = builder(holders: 1, ttl: 4)
      builder.duration = .seconds(30)
      builder.faults = [
        ScenarioFault(
          kind: .crash(.leader(group: 0)), start: .at(.seconds(10)), duration: .seconds(8),
          text: "crash")
      ]
      let result = try Experiment(plan: builder.plan).run(seed: seed)
      XCTAssertEqual(result.violations, [])
      XCTAssertEqual(value(result, .leasesGranted), 5, "seed \(seed)")
      XCTAssertEqual(value(result, .leasesLost), 0, "seed \(seed)")
      XCTAssertEqual(value(result, .leaseKeysExpired), 0, "seed \(seed)")
      XCTAssertGreaterThanOrEqual(value(result, .elections) ?? 0, 1)
    }
  }

  /// A lease ends no sooner than its time to live after the last word of its holder, and no later
  /// than that, half a second, and a commit; its keys go with it on every member.
  func testLeasesWithoutHoldersEndInTime() throws {
    let lost = SimDuration.seconds(10)
    for (end, expired) in [(SimDuration.milliseconds(13_900), Int64(0)), (.seconds(17), 10)] {
      var builder = builder(holders: 3, ttl: 6)
      builder.duration = end
      builder.faults = [
        ScenarioFault(
          kind: .regionLoss(region: 3), start: .at(lost), duration: nil, text: "loss")
      ]
      var world = try Simulation(plan: builder.plan, seed: 5)
      world.start()
      world.run()
      let result = world.result(isComplete: true)
      XCTAssertEqual(
        builder.plan.outcome(of: [result]).value(.leaseKeysExpired, .value).merged, expired)
      XCTAssertEqual(result.violations, [])
      for member in world.system.engine.members {
        XCTAssertEqual(Int64(member.store.keyCount), 10 - expired)
        XCTAssertEqual(member.store.leases.all.count, expired == 0 ? 5 : 0)
      }
    }
  }

  /// A leader whose backend stands still renews no lease before it has applied what is committed.
  func testKeepAlivesWaitForWhatIsCommittedToBeApplied() throws {
    try LongRun.require()
    let still = SimDuration.milliseconds(900)
    for region in LongRun.sample([1, 0], first: 1) {
      var builder = builder(holders: region, ttl: 2)
      builder.loads.append(
        PlanBuilder.load("writes", region: 0, .fixed(gap: .milliseconds(10)), .put))
      builder.steps = [
        StepPlan(
          kind: .defragment(group: 0, members: [0], takes: still),
          start: .event(.at(.seconds(10))), text: "defragment")
      ]
      let result = try Experiment(plan: builder.plan).run(seed: 3)
      let (way, found) = (Int64(region) * 40_000_000, result.histogram(.keepAliveLatency))
      XCTAssertEqual(found.min, way)
      // One is due every 500 ms, so the first of each client comes in the first half second.
      XCTAssertGreaterThan(found.max, way + still.nanoseconds - 500_000_000)
      XCTAssertLessThanOrEqual(found.max, way + still.nanoseconds + 20_000_000)
      XCTAssertEqual(value(result, .leasesLost), 0)
    }
  }

  func testTheObserverReportsALeaseThatIsRevokedEarly() throws {
    for (elapsed, expected) in [(4, ["lease.never-early"]), (6, [])] as [(Int64, [String])] {
      var world = try Simulation(plan: builder(holders: 1, ttl: 60).plan, seed: 1)
      var (observer, records) = (LeaseObserver(world.system.context), RunRecords())
      let lease = KeyLeaseID(7)
      observer.consume(.renewed(lease, ttl: .seconds(5)), world.system.engine, into: &records)
      world.start()
      world.run(until: .zero + .seconds(elapsed))
      // The second revocation is of a lease that no longer exists.
      for _ in 0..<2 {
        let revoked = LeaseObservation.revoked(lease, keyCount: 0, MemberIndex(0))
        observer.consume(revoked, world.system.engine, into: &records)
      }
      XCTAssertEqual(records.violations.map(\.invariant), expected)
    }
  }
}
