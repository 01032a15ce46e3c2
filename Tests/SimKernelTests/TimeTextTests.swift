import FedsimSimKernel
import XCTest

final class TimeTextTests: XCTestCase {
  func testAFailedAssertionPrintsTimesAsPeopleWriteThem() {
    XCTAssertEqual(String(describing: SimDuration.milliseconds(130)), "130 ms")
    XCTAssertEqual("\([SimTime.zero + .milliseconds(2_500)])", "[2.5 s]")
  }
}
