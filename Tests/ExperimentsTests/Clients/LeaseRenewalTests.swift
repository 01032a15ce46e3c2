import FedsimResults
import XCTest

/// Which leases survive. The outcomes are those of etcd 3.5.30, or follow from `LeaseRenew` in the
/// source of the other releases.
final class LeaseRenewalTests: XCTestCase {
  private func holders(at member: String, ttl: Int = 10, count: Int = 12) -> String {
    "member: \(member), operation: lease, clients: \(count), lease: { ttl: \(ttl)s, keys: 0 }"
  }

  /// Returns the number of lost leases, all of which must have `cause`.
  private func losses(_ scenario: ClientScenario, to cause: RenewalObstacle, line: UInt = #line)
    throws -> Int64
  {
    let outcome = try scenario.run()
    XCTAssertEqual(
      outcome.sum(.leasesLostBy, [.kind: cause.rawValue]), outcome.sum(.leasesLost), line: line)
    return outcome.sum(.leasesLost)
  }

  /// A renewal is sent after a third of the TTL, and blocks its stream for 7 s.
  func testASilentLeaderBlocksTheStreamsAtItsFollowers() throws {
    for (kind, ttl, isLost) in [("pause", 10, true), ("pause", 13, false), ("crash", 10, false)] {
      let scenario = ClientScenario(
        seconds: 20, loads: [holders(at: "dc-b", ttl: ttl)],
        faults: ["at: 6s, kind: \(kind), target: dc-a"])
      XCTAssertEqual(try losses(scenario, to: .silentLeader) > 0, isLost, "\(kind), \(ttl) s")
    }
  }

  /// Of the renewals for a lost host, only the first finds an idle connection. The others give up
  /// dialing after 2 s.
  func testOnlyAnEstablishedConnectionBlocksForTheRequestTimeout() throws {
    let scenario = ClientScenario(
      seconds: 20, loads: [holders(at: "dc-b")], steps: ["at: 6s, do: destroy, target: dc-a"])
    XCTAssertEqual(try losses(scenario, to: .silentLeader), 1)
  }

  func testADefragmentationBlocksTheKeepalivesOfItsMember() throws {
    for (member, ttl, lost) in [("dc-b", 10, 12), ("dc-c", 10, 0), ("dc-b", 20, 0)] {
      let scenario = ClientScenario(
        seconds: 24, loads: [holders(at: member, ttl: ttl)],
        steps: ["at: 8s, do: defragment, target: dc-b, takes: 12s"])
      XCTAssertEqual(try losses(scenario, to: .backendBlocked), Int64(lost), "\(member), \(ttl) s")
    }
  }

  func testAStalledLeaderConfirmsItsLeadershipSince3513() throws {
    for (version, isLost) in [("3.5.12", false), ("3.5.13", true)] {
      let scenario = ClientScenario(
        seconds: 40, cluster: "version: \(version)",
        loads: [holders(at: "dc-a", count: 3), "operation: put, arrivals: { fixed: 5/s }"],
        faults: ["dc-a", "dc-b"].map { "at: 5s, kind: slowDisk, target: \($0), extra: 7s" })
      XCTAssertEqual(try losses(scenario, to: .leadershipCheck) > 0, isLost, version)
    }
  }

  func testOnlyTheLeadersOwnClientsCanSkipItsBacklog() throws {
    let rows = [
      ("3.5.2", "dc-a", false), ("3.6", "dc-a", true), ("3.7", "dc-a", false),
      ("3.7", "dc-b", true),
    ]
    for (version, member, isLost) in rows {
      let scenario = ClientScenario(
        seconds: 12, cluster: "version: '\(version)', processing: { apply: 50ms }",
        loads: [
          holders(at: member, ttl: 5, count: 2),
          "operation: put, arrivals: { fixed: 60/s }, during: [3s, 12s]",
        ])
      XCTAssertEqual(try losses(scenario, to: .applyBacklog) > 0, isLost, "\(version), \(member)")
    }
  }

  func testOpenStreamsDelayAGracefulStopAndAreServedMeanwhile() throws {
    let puts = "member: dc-b, operation: put, arrivals: { fixed: 5/s }"
    var scenario = ClientScenario(
      seconds: 24, loads: [puts], steps: ["at: 3s, do: restart, target: dc-b"])
    let withoutStreams = try scenario.run().seconds(.stepTime)
    scenario.loads.append(holders(at: "dc-b", ttl: 3))
    let outcome = try scenario.run()
    XCTAssertEqual(outcome.seconds(.stepTime) - withoutStreams, 7, accuracy: 0.1)
    XCTAssertGreaterThan(outcome.sum(.unserved, [.operation: "write"]), 10_000_000_000)
    scenario.seconds = 10
    XCTAssertEqual(try scenario.run().sum(.leasesLost), 0)
  }
}
