import FedsimSimEngine
import FedsimSimKernel
import XCTest

final class OutlierDetectionTests: XCTestCase {
  private let now = SimTime.zero + .seconds(100)

  private func fail(_ host: Int, _ times: Int, _ detection: inout OutlierDetection) {
    for _ in 0..<times { detection.failed(host, at: now) }
  }

  func testFiveFailuresInARowEjectAHostForLongerEachTime() {
    var detection = OutlierDetection()
    fail(1, 4, &detection)
    detection.succeeded(1)
    fail(1, 4, &detection)
    XCTAssertFalse(detection.isEjected(1, at: now))
    fail(1, 1, &detection)
    XCTAssertTrue(detection.isEjected(1, at: now + .milliseconds(29_999)))
    XCTAssertFalse(detection.isEjected(1, at: now + .seconds(30)))

    detection = OutlierDetection()
    fail(0, 5, &detection)
    let back = now + .seconds(30)
    for _ in 0..<5 { detection.failed(0, at: back) }
    XCTAssertTrue(detection.isEjected(0, at: back + .seconds(59)))
    XCTAssertFalse(detection.isEjected(0, at: back + .seconds(60)))
  }

  func testEveryHostCanBeEjected() {
    var detection = OutlierDetection()
    for host in 0..<5 { fail(host, 5, &detection) }
    XCTAssertEqual((0..<5).count { detection.isEjected($0, at: now) }, 5)
  }

  func testEjectionsGrowToFiveMinutesAndShrinkWhileTheHostIsHealthy() {
    var (detection, time) = (OutlierDetection(), now)
    func eject(after pause: Int64) -> Int64 {
      time = time + .seconds(pause)
      for _ in 0..<5 { detection.failed(0, at: time) }
      let length = (1...).first { !detection.isEjected(0, at: time + .seconds($0)) } ?? 0
      time = time + .seconds(length)
      return length
    }
    XCTAssertEqual((1...12).map { _ in eject(after: 1) }.suffix(4), [270, 300, 300, 300])
    XCTAssertEqual(eject(after: 50), 180)
    XCTAssertEqual(eject(after: 100), 30)
  }
}
