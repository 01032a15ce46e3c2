import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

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
      let report = try PrintedReport.of(text, ["load.lease.ttl=\(ttl)"])
      let parts = try XCTUnwrap(report.cause(of: "leasesLost")).parts
      XCTAssertEqual(parts.contains { $0.setting == "load.lease.ttl" }, canExpire, report.screen)
      XCTAssertTrue(canExpire || parts.allSatisfy { $0.cause.contains("given up") }, report.screen)
      XCTAssertFalse(report.screen.contains("expire"), report.screen)
    }
  }

  func testAnElectionThatTakesOneRoundIsNotBlamedOnItsTimeout() throws {
    // The isolated leader keeps asking for pre-votes, which does not delay the others.
    let report = try PrintedReport.of(
      Self.threeRegions + """
        load: { from: us-west-2, operation: put, arrivals: { poisson: 20/s } }
        faults: [{ at: 10s, for: 20s, kind: partition, isolate: us-east-1 }]
        """)
    let parts = try XCTUnwrap(report.cause(of: "apiDowntime")).parts
    let election = try XCTUnwrap(parts.first { $0.cause == "the election of a new leader" })
    // The pre-vote and the vote each take a round trip of 116 ms.
    XCTAssertEqual(Double(election.amount), 232e6, accuracy: 110e6)
    XCTAssertNil(election.setting)
  }

  func testAMedianThatMovesToAFartherMemberIsBlamedOnTheSlowDisk() throws {
    for seed in ["1", "2", "3"] {
      let found = try printedVerdict(
        Self.threeRegions + """
          load: { from: us-west-2, members: roundRobin, arrivals: { poisson: 5/s } }
          faults: [{ at: 20s, for: 23s, kind: slowDisk, target: us-west-2, extra: 300ms }]
          """, "run", "--seed", seed)
      XCTAssertTrue(found.contains(/median write[^.]*slowed-down disk/), found)
      XCTAssertFalse(found.contains("nearest"), found)
    }
  }

  func testOnlyClientsThatStayWithTheirMemberWaitForTheirTimeout() throws {
    for (policy, waits) in [("nearest", true), ("leader", false), ("roundRobin", false)] {
      let found = try printedVerdict(
        Self.threeRegions + """
          load: { from: us-east-1, members: \(policy), arrivals: { poisson: 20/s } }
          faults: [{ at: 20s, for: 30s, kind: pause, target: leader }]
          """)
      XCTAssertEqual(found.contains("until they time out"), waits, found)
      // A shorter election would not end the wait for that timeout.
      XCTAssertEqual(found.contains("groups.electionTimeout"), !waits, found)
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
        let waits = try XCTUnwrap(PrintedReport.of(text, seed: seed).cause(of: "apiDowntime"))
        let shorter = try PrintedReport.of(text, ["\(key)=\(change)"], seed: seed)
        let helps = try XCTUnwrap(shorter.cause(of: "apiDowntime")).total < waits.total / 10 * 9
        let settings = waits.parts.compactMap(\.setting)
        XCTAssertEqual(settings, [helps ? key : "groups.electionTimeout"], "seed \(seed)")
        named.formUnion(settings)
      }
      XCTAssertEqual(named, [key, "groups.electionTimeout"])
    }
    let pinned = try printedVerdict(
      Self.threeRegions + """
        load: { from: us-west-2, member: us-east-1a, arrivals: { poisson: 20/s } }
        faults: [{ at: 20s, for: 10s, kind: crash, target: leader }]
        """)
    XCTAssertTrue(pinned.contains("the followers' wait for the election timeout"), pinned)
    XCTAssertFalse(pinned.contains("groups.electionTimeout"), pinned)
  }

  func testASerializableReadThatLeavesItsRegionWaitsForTheRoundTrip() throws {
    func text(fault: String) -> String {
      Self.threeRegions + """
        load: { from: eu-west-1, operation: serializableGet, arrivals: { poisson: 20/s } }
        faults: [{ at: 20s, for: 30s, \(fault) }]
        """
    }
    let crash = try printedVerdict(text(fault: "kind: crash, target: eu-west-1"))
    XCTAssertTrue(crash.contains("because of the round trip to a member in another"), crash)
    // Reads that are always remote are not slowed down by their usual round trip.
    let delay = text(fault: "kind: linkDelay, between: [us-east-1, eu-west-1], rtt: 120ms")
    let slow = try printedVerdict(delay, "run", "--set", "load.member=us-east-1a")
    XCTAssertTrue(slow.contains("because of the delay that the fault adds"), slow)
  }

  func testARepeatedReadWaitsForWhatHasFailedItsFirstAttempt() throws {
    let report = try PrintedReport.of(
      Self.threeRegions + """
        load:
          - { from: us-east-1, operation: linearizableGet, members: roundRobin,
              arrivals: { poisson: 20/s } }
          - { from: us-east-1, members: roundRobin, arrivals: { poisson: 20/s } }
        steps: [{ at: 20s, do: defragment, takes: 8s }]
        """)
    let waits = try XCTUnwrap(report.cause(of: "readTailInFault"), report.screen)
    let blocked = try XCTUnwrap(waits.parts.first { $0.cause.contains("defragmentation") })
    XCTAssertGreaterThan(blocked.amount, waits.total / 10 * 9)
  }

  func testAKeepaliveThatNeedsANewConnectionWaitsOneMoreRoundTrip() throws {
    // The member closes its idle connection after 5 s, and the holder renews every 10 s.
    let report = try PrintedReport.of(
      Self.threeRegions
        + "load: { from: eu-west-1, operation: lease, clients: 1, lease: { ttl: 30s } }")
    let parts = try XCTUnwrap(report.cause(of: "keepAliveMedian"), report.screen).parts
    let handshake = try XCTUnwrap(parts.first { $0.cause.contains("the connection that a member") })
    XCTAssertEqual(Double(handshake.amount), 68e6, accuracy: 7e6)
  }

  func testEvenAFewFailedRequestsHaveACause() throws {
    let found = try printedVerdict(
      Self.threeRegions + """
        load: { from: us-west-2, clients: 4 }
        faults: [{ at: 20s, for: 30s, kind: crash, target: us-west-2 }]
        """)
    XCTAssertTrue(found.contains(/0\.\d+% of the API requests fail, because/), found)
  }

  func testAQueueTowardALostRegionDoesNotExplainTheDowntime() throws {
    let found = try printedVerdict(
      """
      duration: 40s
      regions: [us-east-1, us-east-2, us-west-2]
      groups:
        - { name: etcd, members: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, leader: us-east-1 }
      load: { from: us-east-2, members: leader, arrivals: { poisson: 30/s } }
      faults: [{ at: 20s, kind: regionLoss, region: us-east-1 }]
      """)
    XCTAssertTrue(found.contains("the election of a new leader"), found)
    XCTAssertFalse(found.contains("to us-east-1"), found)
  }

  func testRequestsThatFailOutsideTheDowntimeAreOnTheFirstScreen() throws {
    // Behind such a disk, some writes succeed all the time, so the downtime is short.
    let found = try printedVerdict(
      Self.threeRegions + """
        load: { from: everywhere, arrivals: { poisson: 20/s } }
        faults: [{ at: 10s, for: 50s, kind: slowDisk, target: leader, extra: 3s }]
        """)
    XCTAssertTrue(found.contains(/\d\d% of the API requests sent from us-east-1 fail/), found)
  }
}
