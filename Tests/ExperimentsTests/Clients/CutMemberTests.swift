import FedsimResults
import FedsimTestSupport
import XCTest

/// A follower is cut off from its peers, while clients still reach it. With three members, a real
/// etcd 3.4 failed 40 of 120 writes, and lost 5 and 6 of 18 leases.
final class CutMemberTests: XCTestCase {
  private func run(load: String, seed: UInt64 = 1) throws -> Outcome {
    try simulate(
      yaml: """
        duration: 45s
        regions: [dc]
        groups: [{ name: etcd, members: { dc: 3 }, leader: dc-b, electionTimeout: 2s }]
        load: [{ from: dc, \(load) }]
        faults: [{ at: 10s, kind: partition, from: dc-a, to: [dc-b, dc-c] }]
        """, seed: seed)
  }

  func testOnlyRoundRobinKeepsUsingTheMember() throws {
    let writes = "arrivals: { fixed: 3/s }, during: [15s, 35s], timeout: 1s"
    let blind = try run(load: "members: roundRobin, \(writes)")
    XCTAssertEqual(blind.sum(.operationsFailed), 20, accuracy: 1)
    XCTAssertLessThan(try run(load: "members: nearest, \(writes)").sum(.operationsFailed), 5)
  }

  func testTheHoldersAtTheMemberLoseOnlyShortLeases() throws {
    try LongRun.require()
    let holders = "members: roundRobin, operation: lease, clients: 18"
    // A stream has no deadline, so the load's timeout must not move it.
    for timeout in ["1s", "20s"] {
      let losses = try (1...4).map { seed in
        try run(load: "\(holders), lease: { ttl: 5s }, timeout: \(timeout)", seed: seed).sum(
          .leasesLost)
      }
      let total: Int64 = losses.reduce(0, +)
      XCTAssertEqual(Double(total) / 4, 6, accuracy: 2, "\(losses)")
    }
    XCTAssertEqual(try run(load: "\(holders), lease: { ttl: 20s }").sum(.leasesLost), 0)
  }
}
