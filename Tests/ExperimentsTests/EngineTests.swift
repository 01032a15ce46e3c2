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
