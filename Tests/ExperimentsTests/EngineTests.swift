import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimClients

/// The engine's interface, as an owner that the engine has never heard of uses it.
final class EngineTests: XCTestCase {
  private enum Ping: EventPayload, Equatable {
    case sent(Int, Int)
    case received(UInt32, isLate: Bool)

    var digestCode: UInt8 { 200 }
  }

  func testAnEventKeepsItsPayloadAndItsType() {
    for ping in [Ping.sent(.min, .max), .received(.max, isLate: true), .received(0, isLate: false)]
    {
      let event = OwnerEvent(ping)
      XCTAssertEqual(event.payload(as: Ping.self), ping)
      XCTAssertEqual(event.owner, OwnerID(Ping.self))
      XCTAssertNil(event.payload(as: RequestEvent.self))
    }
  }

  func testAPathIsNotClearUntilItsConnectionHasRetransmitted() throws {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 100], [100, 0]])
    builder.groups = [PlanBuilder.group(regions: [0], disks: [.milliseconds(1)], leader: 0)]
    var engine = try Engine(plan: builder.plan, seed: 1, ownerActors: 1, objectOwner: nil)
    let (member, client) = (MemberIndex(0), Station(region: 1, zone: 0, key: 1))
    let paths = engine.openPaths(between: client, and: engine.runtimes[member].station)
    let connection = engine.openConnection(
      over: paths, to: member, isAlwaysReliable: false, onReset: Ping.sent(0, 0),
      for: ActorID(member))
    engine.setRegion(1, isLost: true, survivors: [])
    let ping = Ping.sent(1, 2)
    engine.hold(bytes: 200, in: connection, .out, for: ActorID(member), arrival: ping)
    engine.setRegion(1, isLost: false, survivors: [])
    XCTAssertFalse(engine.isClear(paths.out) || engine.isClear(paths.back))
    var arrived: [Ping?] = []
    while let delivery = engine.advance(until: .zero + .seconds(1)) {
      if case .owner(let event) = delivery { arrived.append(event.payload(as: Ping.self)) }
    }
    XCTAssertEqual(arrived, [ping])
    XCTAssertTrue(engine.isClear(paths.out) && engine.isClear(paths.back))
  }

  func testRequestIDsIdentifyTheirOwners() {
    let owners: [RequestOwner] = [
      .client(OperationID(slot: 0, generation: 0)), .nobody, .operatorStep(0, token: 0),
      .client(OperationID(slot: .max, generation: 0x3FFF_FFFF)), .operatorStep(9, token: .max),
      .federation(CommitNumber(slot: 0, generation: 0)),
      .federation(CommitNumber(slot: 7, generation: 3)),
    ]
    for owner in owners { XCTAssertEqual("\(RequestOwner(owner.request))", "\(owner)") }
  }
}
