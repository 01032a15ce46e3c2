import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments

/// What a leader learns of a member whose process is gone.
final class DeadPeerTests: XCTestCase {
  /// How a leader 20 ms away, which writes every 10 ms, sees the member in region 1 at `instants`
  /// after `fault` struck it.
  private func states(
    after fault: ScenarioFault.Kind, _ instants: [SimDuration]
  ) throws -> [ReplicationState?] {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 40, 40], [40, 0, 40], [40, 40, 0]])
    let disks = Array(repeating: SimDuration.milliseconds(1), count: 3)
    builder.groups = [PlanBuilder.group(regions: [0, 1, 2], disks: disks, leader: 0)]
    builder.loads = [PlanBuilder.load(region: 0, .fixed(gap: .milliseconds(10)), .put)]
    builder.faults = [
      ScenarioFault(kind: fault, start: .at(.seconds(5)), duration: .seconds(10), text: "fault")
    ]
    var world = try Simulation(plan: builder.plan, seed: 3)
    world.start()
    let struck = SimTime.zero + .seconds(5)
    return instants.map { instant in
      world.run(until: struck + instant)
      return world.system.engine.members[MemberIndex(0)].node.progress(of: MemberID(2))?.state
    }
  }

  /// Its host refuses the first append that comes, which takes at most the 10 ms between two writes
  /// and one round trip to be heard.
  func testTheHostOfADeadProcessRefusesAppends() throws {
    try LongRun.require()
    let target = ScenarioFault.MemberTarget.member(group: 0, member: 1)
    let found = try states(
      after: .crash(target), [.milliseconds(19), .milliseconds(60), .seconds(9)])
    XCTAssertEqual(found, [.replicate, .probe, .probe])
  }

  /// Nobody answers for a host that is gone: the stream breaks 5 s after its socket has filled.
  func testALostRegionIsSilent() throws {
    let instants = [SimDuration.milliseconds(60), .seconds(5), .seconds(8)]
    let found = try states(after: .regionLoss(region: 1), instants)
    XCTAssertEqual(found, [.replicate, .replicate, .probe])
  }
}
