import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments

/// Faults that meet: each ends by itself, and nothing outlasts the last one.
final class OverlappingFaultTests: XCTestCase {
  private func builder(_ faults: [(ScenarioFault.Kind, at: Int64, for: Int64)]) -> PlanBuilder {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 20, 20], [20, 0, 20], [20, 20, 0]])
    builder.duration = .seconds(60)
    builder.groups = [
      PlanBuilder.group(
        regions: [0, 1, 2], disks: Array(repeating: .milliseconds(1), count: 3), leader: 0)
    ]
    builder.loads = [PlanBuilder.load(region: 0, .fixed(gap: .milliseconds(500)))]
    builder.faults = faults.map {
      ScenarioFault(
        kind: $0.0, start: .at(.seconds($0.at)), duration: .seconds($0.for), text: "fault \($0.at)")
    }
    return builder
  }

  private func world(_ builder: PlanBuilder, at second: Int64) throws -> Simulation {
    var world = try Simulation(plan: builder.plan, seed: 1)
    world.start()
    world.run(until: .zero + .seconds(second))
    return world
  }

  func testLinksAreAsTheFaultsInForceHaveThem() throws {
    try LongRun.require()
    let plan = builder([
      (.linkDelay(from: 0, to: 1, oneWay: .milliseconds(200), bothWays: true), 10, 20),
      (.linkLoss(from: 1, to: 0, partsPerMillion: 50_000, bothWays: false), 20, 20),
    ])
    for (second, delay, loss) in [
      (5, 10, 0), (15, 200, 0), (25, 200, 50_000), (35, 10, 50_000), (45, 10, 0),
    ]
      as [(Int64, Int64, Int64)]
    {
      let link = try world(plan, at: second).system.engine.network.links[3]
      XCTAssertEqual(link.oneWay, .milliseconds(delay), "\(second) s")
      XCTAssertEqual(link.lossPartsPerMillion, loss, "\(second) s")
    }
  }

  func testAMemberIsDownOrFrozenUntilTheLastFaultIsOver() throws {
    try LongRun.require()
    let member = ScenarioFault.MemberTarget.member(group: 0, member: 2)
    let rows: [(ScenarioFault.Kind, ScenarioFault.Kind)] = [
      (.crash(member), .regionLoss(region: 2)), (.crash(member), .crash(member)),
      (.pause(member), .pause(member)),
    ]
    for (long, short) in rows {
      let plan = builder([(long, 10, 40), (short, 20, 5)])
      for (second, serves) in [(30, false), (45, false), (55, true)] as [(Int64, Bool)] {
        let world = try world(plan, at: second)
        let m = MemberIndex(2)
        let isRunning =
          world.system.engine.members[m].isUp && !world.system.engine.runtimes[m].isPaused
        XCTAssertEqual(isRunning, serves, "\(long), \(short) at \(second) s")
      }
    }
  }

  /// An operator whose patience ends leaves the member running, or to run after the fault.
  func testARestartThatIsGivenUpLeavesNobodyStopped() throws {
    try LongRun.require()
    for patience in [SimDuration.milliseconds(50), .seconds(3), .seconds(15)] {
      var builder = builder([])
      builder.steps = [
        StepPlan(
          kind: .restart(group: 0, members: [1], down: .seconds(8), StepPlan.MemberChange()),
          start: .event(.at(.seconds(10))), patience: patience, text: "restart")
      ]
      let world = try world(builder, at: 55)
      XCTAssertTrue(world.system.engine.members[MemberIndex(1)].isUp, "\(patience)")
      XCTAssertFalse(world.system.engine.runtimes[MemberIndex(1)].isDraining, "\(patience)")
    }
  }

  func testARegionsReturnStartsNobodyWhoHasNotJoined() throws {
    var builder = builder([(.regionLoss(region: 1), 10, 5)])
    builder.groups[0].members.append(
      MemberPlan(
        name: "late", region: 1, zone: 0, isLearner: false,
        disk: PlanBuilder.disk(.milliseconds(1)),
        joinsLater: true))
    builder.steps = [
      StepPlan(
        kind: .addMember(group: 0, member: 3, isLearner: true), start: .event(.at(.seconds(30))),
        text: "add")
    ]
    XCTAssertFalse(try world(builder, at: 25).system.engine.members[MemberIndex(3)].isUp)
    XCTAssertTrue(try world(builder, at: 50).system.engine.members[MemberIndex(3)].isUp)
  }

  /// People watch from outside of the region that is lost, and go on.
  func testWatchersOutliveTheirRegion() throws {
    try LongRun.require()
    var events: [Int64] = []
    for isLost in [false, true] {
      var builder = builder([(.regionLoss(region: 1), 10, 20)])
      var load = PlanBuilder.load("people", region: 1, .closed(clients: 1, think: .zero), .watch)
      load.ownership = .any
      load.isLostWithRegion = isLost
      builder.loads.append(load)
      let result = try Experiment(plan: builder.plan).run(seed: 1)
      XCTAssertEqual(result.violations, [])
      events.append(
        result.records.reduce(0) { sum, record in
          guard record.metric == .watchEvents, case .scalar(let value) = record.value else {
            return sum
          }
          return sum + value
        })
    }
    XCTAssertGreaterThan(events[0], 110)
    XCTAssertLessThan(events[1], 90)
  }

  /// Neither a store of many gigabytes nor a world without delays stops the simulator.
  func testExtremesComeToAnEnd() throws {
    try LongRun.require()
    XCTAssertEqual(SimDuration(bytes: 40_000_000_000, perSecond: 20_000_000_000), .seconds(2))
    XCTAssertEqual(SimDuration(bytes: .max, perSecond: 1), SimDuration(nanoseconds: .max))
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0]])
    builder.duration = .milliseconds(20)
    builder.groups = [PlanBuilder.group(regions: [0], disks: [.zero], leader: 0)]
    builder.loads = [
      PlanBuilder.load(region: 0, .closed(clients: 1, think: .zero), .serializableGet)
    ]
    _ = try Experiment(plan: builder.plan).run(seed: 1)
  }
}
