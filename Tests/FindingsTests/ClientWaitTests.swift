import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// The waits of etcd's clients depend on their policy and on the kind of their requests.
final class ClientWaitTests: XCTestCase {
  private static let threeRegions: String = """
    duration: 70s
    regions: [us-east-1, us-west-2, eu-west-1]
    groups:
      - { name: etcd, members: { us-east-1: 1, us-west-2: 1, eu-west-1: 1 }, leader: us-east-1 }

    """

  override func setUpWithError() throws { try LongRun.require() }

  func testANewLeaseThatIsGivenUpIsNotBlamedOnItsTTL() throws {
    let text =
      Self.threeRegions + """
        load: { from: us-east-1, members: roundRobin, operation: lease, clients: 30,
          lease: { ttl: 15s } }
        faults: [{ at: 20s, for: 25s, kind: partition, isolate: us-west-2 }]
        """
    // No lease of two minutes can expire in this run, but half of the holders start in the cut.
    for (ttl, canExpire) in [("15s", true), ("2m", false)] {
      let parts = try Analysis(text, ["load.lease.ttl=\(ttl)"]).breakdown(.leasesLost).parts
      XCTAssertEqual(parts.contains { $0.cause.setting == .leaseTTL }, canExpire, ttl)
      XCTAssertTrue(canExpire || parts.allSatisfy { $0.cause.effect == .newLeaseGivenUp })
    }
  }

  func testAnElectionThatTakesOneRoundIsNotBlamedOnItsTimeout() throws {
    // The isolated leader keeps asking for pre-votes, which does not delay the others.
    let found = try Analysis(
      Self.threeRegions + """
        load: { from: us-west-2, operation: put, arrivals: { poisson: 20/s } }
        faults: [{ at: 10s, for: 20s, kind: partition, isolate: us-east-1 }]
        """)
    let parts = try found.breakdown(.apiDowntime).parts
    let election = try XCTUnwrap(parts.first { $0.cause.kind == .stage(.election) })
    // The pre-vote and the vote each take a round trip of 116 ms.
    XCTAssertEqual(Double(election.amount), 232e6, accuracy: 110e6)
    XCTAssertNil(election.cause.setting)
  }

  func testAMedianThatMovesToAFartherMemberIsBlamedOnTheSlowDisk() throws {
    for seed in UInt64(1)...3 {
      let found = try Analysis(
        Self.threeRegions + """
          load: { from: us-west-2, members: roundRobin, arrivals: { poisson: 5/s } }
          faults: [{ at: 20s, for: 23s, kind: slowDisk, target: us-west-2, extra: 300ms }]
          """, seed: seed)
      let cause = try found.finding(.of(.write, .fault)).cause
      XCTAssertEqual(cause?.kind, .queue(.slowDisk), found.summary)
    }
  }

  func testOnlyClientsThatStayWithTheirMemberWaitForTheirTimeout() throws {
    for (policy, waits) in [("nearest", true), ("leader", false), ("roundRobin", false)] {
      let found = try Analysis(
        Self.threeRegions + """
          load: { from: us-east-1, members: \(policy), arrivals: { poisson: 20/s } }
          faults: [{ at: 20s, for: 30s, kind: pause, target: leader }]
          """)
      XCTAssertEqual(found.names(.stage(.clientTimeout)), waits, found.summary)
      // A shorter election would not end the wait for that timeout.
      XCTAssertEqual(found.keys.contains("groups.electionTimeout"), !waits, found.summary)
    }
  }

  func testAWaitWithAFixedEndIsNotBlamedOnTheElectionBeforeIt() throws {
    let rows: [(load: String, key: String, change: String)] = [
      ("clients: 2, timeout: 5s", "load.timeout", "4s"),
      ("clients: 2", "groups.requestTimeout", "4s"),
    ]
    for (load, key, change) in rows {
      let text =
        Self.threeRegions + """
          load: { from: us-west-2, operation: put, \(load) }
          faults: [{ at: 20s, for: 30s, kind: regionLoss, region: us-east-1 }]
          """
      var named: Set<String> = []
      // With some seeds, the new leader commits a write that was in flight, which frees its client.
      for seed in UInt64(1)...2 {
        let waits = try Analysis(text, seed: seed).breakdown(.apiDowntime)
        let shorter = try Analysis(text, ["\(key)=\(change)"], seed: seed)
        let helps = try shorter.breakdown(.apiDowntime).total < waits.total / 10 * 9
        let settings = waits.parts.compactMap(\.cause.setting?.rawValue)
        XCTAssertEqual(settings, [helps ? key : "groups.electionTimeout"], "seed \(seed)")
        named.formUnion(settings)
      }
      XCTAssertEqual(named, [key, "groups.electionTimeout"])
    }
    let pinned = try Analysis(
      Self.threeRegions + """
        load: { from: us-west-2, member: us-east-1a, arrivals: { poisson: 20/s } }
        faults: [{ at: 20s, for: 10s, kind: crash, target: leader }]
        """)
    pinned.expect(.stage(.detection))
    XCTAssertFalse(pinned.keys.contains("groups.electionTimeout"))
  }

  func testASerializableReadThatLeavesItsRegionWaitsForTheRoundTrip() throws {
    func text(fault: String) -> String {
      Self.threeRegions + """
        load: { from: eu-west-1, operation: serializableGet, arrivals: { poisson: 20/s } }
        faults: [{ at: 20s, for: 30s, \(fault) }]
        """
    }
    let crash = try Analysis(text(fault: "kind: crash, target: eu-west-1"))
    XCTAssertTrue(crash.blamed.contains { $0.detail == .remoteMemberTrip }, crash.summary)
    // Reads that are always remote are not slowed down by their usual round trip.
    let delay = text(fault: "kind: linkDelay, between: [us-east-1, eu-west-1], rtt: 120ms")
    let slow = try Analysis(delay, ["load.member=us-east-1a"])
    XCTAssertEqual(try slow.finding().cause?.kind, .blocker(.linkDelay), slow.summary)
  }

  func testARepeatedReadWaitsForWhatHasFailedItsFirstAttempt() throws {
    let found = try Analysis(
      Self.threeRegions + """
        load:
          - { from: us-east-1, operation: linearizableGet, members: roundRobin,
              arrivals: { poisson: 20/s } }
          - { from: us-east-1, members: roundRobin, arrivals: { poisson: 20/s } }
        steps: [{ at: 20s, do: defragment, takes: 8s }]
        """)
    let waits = try found.breakdown(.of(.read, .fault, isTail: true))
    let blocked = try XCTUnwrap(waits.parts.first { $0.cause.detail == .blockedBackend })
    XCTAssertGreaterThan(blocked.amount, waits.total / 10 * 9)
  }

  func testAKeepaliveThatNeedsANewConnectionWaitsOneMoreRoundTrip() throws {
    // The member closes its idle connection after 5 s, and the holder renews every 10 s.
    let found = try Analysis(
      Self.threeRegions
        + "load: { from: eu-west-1, operation: lease, clients: 1, lease: { ttl: 30s } }")
    let handshake = try found.breakdown(.of(.keepAlive, .normal)).amount(of: .newConnection)
    XCTAssertEqual(Double(handshake), 68e6, accuracy: 7e6)
  }

  func testEvenAFewFailedRequestsHaveACause() throws {
    let found = try Analysis(
      Self.threeRegions + """
        load: { from: us-west-2, clients: 4 }
        faults: [{ at: 20s, for: 30s, kind: crash, target: us-west-2 }]
        """)
    let failed = try found.finding(.requestsFailedInFault)
    XCTAssertLessThan(try XCTUnwrap(failed.figure.value), 10_000)
    XCTAssertNotNil(failed.cause)
  }

  func testAQueueTowardALostRegionDoesNotExplainTheDowntime() throws {
    let found = try Analysis(
      """
      duration: 40s
      regions: [us-east-1, us-east-2, us-west-2]
      groups:
        - { name: etcd, members: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, leader: us-east-1 }
      load: { from: us-east-2, members: leader, arrivals: { poisson: 30/s } }
      faults: [{ at: 20s, kind: regionLoss, region: us-east-1 }]
      """)
    found.expect(.stage(.election))
    for case .queue(_, let place) in found.named.compactMap(\.detail) {
      XCTAssertFalse(place.ends.contains("us-east-1"), found.summary)
    }
  }
}
