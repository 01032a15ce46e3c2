import FedsimSimEngine
import FedsimSimKernel
import XCTest

final class EndpointsTests: XCTestCase {
  private let start = SimTime(nanoseconds: 1_000)
  private var rested: SimTime { start + .seconds(10) }
  private var almost: SimTime { rested - SimDuration(nanoseconds: 1) }

  func testTheNearestServesUntilItFailsAndAfterItsRest() {
    var endpoints = Endpoints(nearestFirst: [4, 2, 7])
    XCTAssertEqual(endpoints.next(at: start), 4)
    endpoints.avoid(4, until: rested)
    XCTAssertEqual(endpoints.next(at: start), 2)
    endpoints.avoid(2, until: rested)
    XCTAssertEqual(endpoints.next(at: almost), 7)

    endpoints = Endpoints(nearestFirst: [4, 2])
    endpoints.avoid(4, until: rested)
    XCTAssertEqual(endpoints.next(at: almost), 2)
    XCTAssertEqual(endpoints.next(at: rested), 4)

    // A new failure begins a new rest.
    endpoints = Endpoints(nearestFirst: [4, 2])
    endpoints.avoid(4, until: rested)
    endpoints.avoid(4, until: almost + .seconds(10))
    XCTAssertEqual(endpoints.next(at: rested), 2)
    XCTAssertEqual(endpoints.next(at: almost + .seconds(10)), 4)

    // An answer ends a rest.
    for member in [4, 2] {
      var endpoints = Endpoints(nearestFirst: [4, 2, 7])
      endpoints.avoid(4, until: rested)
      endpoints.avoid(2, until: rested)
      endpoints.answered(member)
      XCTAssertEqual(endpoints.next(at: start), member)
    }
  }

  func testWhenAllRestTheOneThatRestedLongestIsAsked() {
    var endpoints = Endpoints(nearestFirst: [4, 2])
    endpoints.avoid(2, until: rested)
    endpoints.avoid(4, until: rested)
    XCTAssertEqual(endpoints.next(at: start), 4)

    for isInTurn in [false, true] {
      var endpoints = Endpoints(nearestFirst: [4, 2], inTurn: isInTurn)
      endpoints.avoid(2, until: rested)
      endpoints.avoid(4, until: almost + .seconds(10))
      XCTAssertEqual(endpoints.next(at: almost), 2)
    }
  }

  func testRetriesAndTurnsGoToTheNextThatDoesNotRest() {
    // A retry goes to the next that does not rest.
    var endpoints = Endpoints(nearestFirst: [4, 2, 7, 1])
    XCTAssertEqual(endpoints.next(after: 4, at: start), 2)
    endpoints.avoid(2, until: rested)
    XCTAssertEqual(endpoints.next(after: 4, at: start), 7)
    XCTAssertEqual(endpoints.next(after: 7, at: start), 1)
    XCTAssertNil(endpoints.next(after: 1, at: start), "it does not go around")
    XCTAssertNil(endpoints.next(after: 99, at: start), "nobody it knows")

    // In turn, all are asked alike.
    endpoints = Endpoints(nearestFirst: [4, 2, 7], inTurn: true)
    XCTAssertEqual((0..<6).map { _ in endpoints.next(at: start) }, [4, 2, 7, 4, 2, 7])
    endpoints.avoid(2, until: rested)
    XCTAssertEqual((0..<4).map { _ in endpoints.next(at: start) }, [4, 7, 4, 7])
    XCTAssertEqual(endpoints.next(after: 7, at: start), 4, "a retry goes around")
    endpoints.skip(1)
    XCTAssertEqual(endpoints.next(at: rested), 2)

    // Members it does not know change nothing.
    endpoints = Endpoints(nearestFirst: [4, 2])
    endpoints.avoid(99, until: rested)
    endpoints.answered(99)
    XCTAssertEqual(endpoints.next(at: start), 4)
    XCTAssertEqual(endpoints.members, [4, 2])
  }
}
