import FedsimSimKernel
import XCTest

@testable import FedsimControlPlane

/// Quiet nodes behave as if they had renewed their Leases.
final class SkippedRenewalTests: XCTestCase {
  /// Runs `cluster` with a caller that sees no fault, and returns the number of skipped renewals.
  @discardableResult private func runQuietly(
    _ cluster: inout InstantCluster, seconds: Int, limit: Int = 1_000
  ) -> Int {
    (0..<seconds).reduce(0) { sum, _ in
      cluster.run(for: .seconds(1))
      let counts = cluster.model.takeSkippedRenewals(at: cluster.now)
      _ = cluster.model.updateQuietNodes(limit: limit) { _, _ in true }
      return counts.reduce(sum, +)
    }
  }

  private func markings(in cluster: InstantCluster) -> [Double] {
    cluster.times {
      if case .committed(let change) = $0 {
        change.version.object?.node?.isReady == false
      } else {
        false
      }
    }
  }

  func testNodesResumeAtTheirOwnPhasesAndLostOnesAreMarkedOnTime() {
    for (workers, seconds) in [(12, 23), (20, 61), (30, 97), (17, 135)] {
      var (skipping, full) = (InstantCluster(workers: workers), InstantCluster(workers: workers))
      XCTAssertGreaterThan(runQuietly(&skipping, seconds: seconds), workers * seconds / 20)
      skipping.model.resumeAllRenewals(at: skipping.now)
      full.run(for: .seconds(Int64(seconds)))
      let times = [skipping, full].map { cluster -> [Double] in
        var cluster = cluster
        for node in 1...4 { cluster.inject(.powerLoss, into: cluster.model.kubelet(of: node)) }
        cluster.run(for: .seconds(60))
        XCTAssertGreaterThanOrEqual(markings(in: cluster).count, 4)
        // A ping, or a read after a conflict, would show up here as an extra call.
        let calls = cluster.requestTimes { $0.caller == .heartbeat || $0.caller == .informer }
        return markings(in: cluster) + calls.filter { $0 > Double(seconds) }
      }
      XCTAssertEqual(times[0].count, times[1].count)
      for (own, expected) in zip(times[0], times[1]) {
        XCTAssertEqual(own, expected, accuracy: 0.05)
      }
    }
  }

  func testTheSampleNoticesAStallThatTheCallerMisses() {
    var cluster = InstantCluster(workers: 30) {
      $0.election = KubernetesSettings.Election(lease: 150, deadline: 100, retry: 20)
    }
    XCTAssertGreaterThan(runQuietly(&cluster, seconds: 20), 0)
    cluster.isEtcdStalled = true
    runQuietly(&cluster, seconds: 13)
    XCTAssertEqual(runQuietly(&cluster, seconds: 20), 0)
    cluster.isEtcdStalled = false
    XCTAssertGreaterThan(runQuietly(&cluster, seconds: 30), 0)
  }

  func testRenewalsBeyondTheLimitAreSimulated() {
    var cluster = InstantCluster(workers: 200)
    XCTAssertEqual(runQuietly(&cluster, seconds: 25, limit: 5), 0)
  }
}
