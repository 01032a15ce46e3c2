import FedsimSimKernel
import XCTest

@testable import FedsimRaftHost

/// The time that a member's disk takes for the WAL and for the backend.
final class DiskTests: XCTestCase {
  private func disk(_ table: QuantileTable) -> Disk {
    Disk(durations: table, throughput: 100_000_000, seed: 1, key: 1)
  }

  /// A WAL of 640 MB spans ten segment files, and creating each takes two extra fsyncs.
  func testEachWALSegmentTakesTwoExtraFsyncs() {
    var disk = disk(QuantileTable(constant: 1_000_000))
    let extra = (0..<10_000).reduce(SimDuration.zero) { sum, i in
      sum + disk.nextSync(bytes: 64_000, at: .zero + .seconds(Int64(i))) - .milliseconds(1)
    }
    XCTAssertEqual(extra, .milliseconds(20))
  }

  func testNoBatchIsWrittenFasterThanTheThroughputAllows() {
    let fsync = QuantileTable(constant: 1_000_000)
    var disk = Disk(durations: fsync, throughput: 2_000_000, seed: 1, key: 1)
    XCTAssertEqual(disk.nextSync(bytes: 1_000, at: .zero), .milliseconds(1))
    XCTAssertEqual(disk.nextSync(bytes: 50_000, at: .zero + .seconds(1)), .milliseconds(25))
    XCTAssertEqual(disk.nextSync(bytes: 200_000, at: .zero + .seconds(2)), .milliseconds(100))
    disk.extra = .milliseconds(10)
    XCTAssertEqual(disk.nextSync(bytes: 50_000, at: .zero + .seconds(3)), .milliseconds(35))
  }

  func testABackendCommitTakesTwoFsyncsPlusItsWriteTime() {
    var disk = disk(QuantileTable(constant: 1_000_000))
    XCTAssertEqual(disk.nextCommit(bytes: 500_000), .milliseconds(7))
    disk.extra = .milliseconds(10)
    XCTAssertEqual(disk.nextCommit(bytes: 0), .milliseconds(22))
  }
}
