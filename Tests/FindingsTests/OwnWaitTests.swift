import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// A figure is explained by what it has waited for. In each case, another cause is plausible.
final class OwnWaitTests: XCTestCase {
  private static let twoSites: String = """
    duration: 80s
    regions: [{ name: east, rtt: { west: 24ms } }, west]
    groups: [{ name: etcd, members: { east: 3, west: 2 }, leader: east }]

    """

  override func setUpWithError() throws { try LongRun.require() }

  private func federation(_ system: String, rate: String, fault: String) -> String {
    """
    duration: 120s
    regions: [{ name: a, rtt: { b: 50ms, c: 60ms } }, { name: b, rtt: { c: 70ms } }, c]
    groups: [{ name: local, perRegion: 3 }]
    federation: { \(system) }
    load: { from: a, operation: put, arrivals: { fixed: \(rate) } }
    faults: [{ at: 20s, \(fault) }]
    """
  }

  func testALagIsBlamedOnTheWaitsOfItsOwnChanges() throws {
    let cut = "kind: partition, isolate: c"
    let disk = "for: 30s, kind: slowDisk, group: c, target: c, extra: 200ms"
    let loss = "for: 30s, kind: linkLoss, between: [a, c], loss: 20%"
    let rows: [(system: String, rate: String, fault: String, right: String, wrong: String)] = [
      ("strategy: snapshotDiff", "5/s", "for: 15s, \(cut)", "the partition", "because of the int"),
      ("preset: karmada-pull", "3/s", "for: 40s, \(cut)", "lost its Lease", "because of the rate"),
      ("preset: karmada-pull", "0.5/s", disk, "disk of the cluster c", "because of the round"),
      ("preset: karmada-push", "0.5/s", disk, "disk of the cluster c", "because of the rate"),
      ("preset: ocm", "2/s", loss, "lost packets", "because of the round"),
      (
        "strategy: hubPush", "10/s", "for: 8s, kind: crash, group: c, target: leader",
        "lost in an election", "a lost call"
      ),
      (
        "strategy: hubPush", "1/s", "for: 30s, kind: pause, group: c, target: leader",
        "an etcd member that does not answer", "a lost call"
      ),
    ]
    for row in rows {
      let text = try printedVerdict(federation(row.system, rate: row.rate, fault: row.fault))
      XCTAssertTrue(text.contains(row.right), "\(row): \(text)")
      XCTAssertFalse(text.contains(row.wrong), "\(row): \(text)")
    }
  }

  func testACopyWhoseCommitIsLostWaitsForEtcdsTimeoutAndOneBackoff() throws {
    // The backoff of Argo CD begins at 10 s, and the others' adds at most a second.
    for (preset, backoff) in [("argocd", 10e9), ("karmada-push", 0), ("karmada-pull", 0.5e9)] {
      for length in ["3s", "20s"] {
        let pause = "for: \(length), kind: pause, group: c, target: leader"
        let report = try PrintedReport.of(
          federation("preset: \(preset)", rate: "1/s", fault: pause))
        let waits = try XCTUnwrap(report.cause(of: "lagLongest"), report.screen)
        XCTAssertLessThan(Double(waits.total), 8e9 + backoff, report.screen)
        // A member that resumes soon can still commit the copy.
        if length == "20s" { XCTAssertGreaterThan(Double(waits.total), 6e9 + backoff) }
        let trips = waits.parts.filter { $0.setting == "rtt" }.map(\.amount)
        XCTAssertLessThan(trips.reduce(0, +), 1_000_000_000, report.screen)
        XCTAssertFalse(report.screen.contains("retry.max"), report.screen)
      }
    }
  }

  func testAHubThatWaitsForAMemberIsNotBlamedOnItsOwnSettings() throws {
    // KubeFed probes every 10 s, and no backoff of at most 1 s lasts that long.
    let system = "preset: kubefed, controllers: { retry: { min: 100ms, max: 1s } }"
    let crash = "for: 30s, kind: crash, group: c, target: c"
    let report = try PrintedReport.of(federation(system, rate: "1/s", fault: crash))
    let parts = try XCTUnwrap(report.cause(of: "lagLongest"), report.screen).parts
    XCTAssertTrue(parts.contains { $0.cause.contains("Ready again") }, report.screen)
    XCTAssertFalse(parts.contains { $0.cause.contains("backoff") && $0.amount > 1_200_000_000 })

    let disk = "for: 30s, kind: slowDisk, group: c, target: c, extra: 3s"
    let slow = try printedVerdict(federation("preset: argocd", rate: "2/s", fault: disk))
    XCTAssertTrue(slow.contains("disk of the cluster c"), slow)
    XCTAssertFalse(slow.contains("because of the hub's worker pool"), slow)
  }

  func testTheLagSaysThatItLeavesOutAnEvictedCluster() throws {
    let crash = "for: 60s, kind: crash, group: c, target: c"
    for (preset, evicts) in [("ocm", true), ("karmada-pull", false)] {
      let found = try printedVerdict(federation("preset: \(preset)", rate: "3/s", fault: crash))
      XCTAssertEqual(found.contains("evicts objects from the cluster c,"), evicts, found)
    }
    // KubeFed's only worker waits for the lost cluster, so the eviction removes nothing in time.
    let loss = "for: 95s, kind: regionLoss, region: c"
    let report = try PrintedReport.of(
      federation("preset: kubefed", rate: "1/s", fault: loss), ["duration=300s"])
    XCTAssertTrue(report.screen.contains("the outage of the"), report.screen)
    XCTAssertFalse(report.screen.contains("evicts objects"), report.screen)
  }

  func testAChangeThatFollowsItsObjectToAnotherClusterWaitsForTheEviction() throws {
    let text = """
      duration: 200s
      regions: [us-east-1, us-west-2, eu-west-1]
      groups: [{ name: local, perRegion: 3 }]
      federation:
        { hub: us-east-1, preset: karmada-pull, placement: { clusters: 1, prefer: [eu-west-1] } }
      load: { from: us-east-1, operation: put, keys: { count: 2, exist: true },
        arrivals: { fixed: 5/s } }
      faults: [{ at: 30s, for: 160s, kind: partition, isolate: eu-west-1 }]
      """
    let totals = try [20, 60].map { (wait: Int) in
      let report = try PrintedReport.of(text, ["federation.evictAfter=\(wait)s"])
      let waits = try XCTUnwrap(
        report.cause(of: "lagAmongOthers") ?? report.cause(of: "lagLongest"), report.screen)
      let eviction = try XCTUnwrap(waits.parts.first { $0.setting == "federation.evictAfter" })
      XCTAssertEqual(Double(eviction.amount) / 1e9, Double(wait), accuracy: 0.1)
      let detection = try XCTUnwrap(waits.parts.first { $0.cause.contains("health check") })
      XCTAssertGreaterThan(eviction.amount + detection.amount, waits.total / 10 * 9, report.screen)
      return Double(waits.total) / 1e9
    }
    XCTAssertEqual(totals[1] - totals[0], 40, accuracy: 1)
    // Karmada evicts three objects every two seconds, so the last of 60 waits for about 40 s.
    let many = try PrintedReport.of(text, ["federation.evictAfter=0s", "load.keys.count=60"])
    let waits = try XCTUnwrap(many.cause(of: "lagAmongOthers") ?? many.cause(of: "lagLongest"))
    let queue = try XCTUnwrap(waits.parts.first { $0.cause.contains("limit on evictions") })
    XCTAssertEqual(Double(queue.amount) / 1e9, 38, accuracy: 6)
  }

  func testAnObjectThatIsCreatedAgainInheritsNoEarlierChanges() throws {
    let report = try PrintedReport.of(
      """
      duration: 220s
      regions: [us-east-1, us-west-2, eu-west-1]
      groups: [{ name: local, perRegion: 3 }]
      federation: { hub: us-east-1, preset: karmada-pull, evictAfter: 10s,
        placement: { clusters: 1, prefer: [eu-west-1] } }
      load:
        - { from: us-east-1, operation: put, keys: { count: 10 }, arrivals: { poisson: 0.3/s } }
        - { from: us-east-1, operation: delete, keys: { count: 10 }, arrivals: { poisson: 0.3/s } }
      faults: [{ at: 30s, kind: partition, isolate: eu-west-1 }]
      """)
    // The health check takes up to 50 s, and the toleration and the eviction queue 10 s each.
    XCTAssertLessThan(try XCTUnwrap(report.cause(of: "lagAmongOthers")).total, 70_000_000_000)
    // The cut-off cluster gets no Work for the new objects, so nothing waits for one at the hub.
    XCTAssertFalse(report.answer.contains("round trips and commits"), report.answer)
  }

  func testAChangeForAnEvictedClusterWithoutAReplacementWaitsForItsReadmission() throws {
    let system = "preset: karmada-pull, evictAfter: 10s, placement: { only: [c] }"
    let text = federation(system, rate: "1/s", fault: "for: 150s, kind: partition, isolate: c")
    let report = try PrintedReport.of(text, ["duration=240s", "load.keys.count=10"])
    let parts = try XCTUnwrap(report.cause(of: "lagMedianInFault"), report.screen).parts
    XCTAssertTrue(parts.contains { $0.cause.contains("Ready again") }, report.answer)
    XCTAssertTrue(parts.allSatisfy { $0.setting != "rtt" || $0.amount < 1_000_000_000 })
  }

  func testALagThatHasEndedIsNotSaidToHaveNoRecovery() throws {
    let cuts = "for: 40s, kind: partition, isolate: c }, { at: 110s, kind: partition, isolate: c"
    let report = try PrintedReport.of(federation("strategy: hubPull", rate: "1/s", fault: cuts))
    let sentence = try XCTUnwrap(report.verdict.first { $0.contains("lag reaches") }, report.answer)
    XCTAssertTrue(sentence.contains("a later change has waited"), sentence)
    XCTAssertFalse(sentence.contains("no recovery"), sentence)
    XCTAssertTrue(report.answer.contains(/lag, longest .* at least/), report.answer)
    let waits = try XCTUnwrap(report.cause(of: "lagLongest"), report.screen)
    XCTAssertTrue(waits.sentence.hasPrefix("During the fault at 20 s"), waits.sentence)
  }

  func testAClusterThatIsReadmittedHasNoLagWhileItIsCutOff() throws {
    let cut = "for: 60s, kind: partition, isolate: c"
    let report = try PrintedReport.of(
      federation("preset: karmada-pull, evictAfter: 0s", rate: "1/s", fault: cut), ["duration=200s"]
    )
    XCTAssertTrue(report.screen.contains("evicts objects from the cluster c"), report.screen)
    XCTAssertFalse(report.answer.contains(/median replication lag from a to c/), report.answer)
  }

  func testAStalledConnectionIsNoOverload() throws {
    let loss = "for: 60s, kind: linkLoss, between: [a, c], loss: 20%"
    for seed in ["1", "2", "3"] {
      let text = federation("preset: clustermesh", rate: "5/s", fault: loss)
      let found = try printedVerdict(text, "run", "--seed", seed)
      XCTAssertTrue(found.contains("lost packets"), found)
      XCTAssertFalse(found.contains(" 0 are delivered"), found)
    }
  }

  func testWritersThatLoseTheHubAreNotBlamedOnTheirOwnQuorum() throws {
    let text = federation(
      "preset: karmada-push", rate: "1/s", fault: "for: 30s, kind: regionLoss, region: a")
    let found = try printedVerdict(text.replacing("from: a", with: "from: b"))
    XCTAssertTrue(found.contains("the outage of the hub"), found)
    XCTAssertFalse(found.contains("etcd's quorum"), found)
  }

  func testADefragmentationIsNotCalledAnFsync() throws {
    for operation in ["put", "linearizableGet", "serializableGet"] {
      let found = try printedVerdict(
        Self.twoSites + """
          load: { from: east, operation: \(operation), members: roundRobin,
            arrivals: { poisson: 20/s } }
          steps: [{ at: 15s, do: defragment, takes: 800ms }]
          """)
      XCTAssertTrue(found.contains("defragmentation"), found)
      XCTAssertFalse(found.contains(/fsync|CPU/), found)
    }
  }

  func testALagInADefragmentationIsNotBlamedOnATimeout() throws {
    // Under KubeFed, the hub's only worker waits for the blocked cluster, and so do the others.
    for (system, time) in [("strategy: hubPull", "8s"), ("preset: kubefed", "3s")] {
      let step = "steps: [{ at: 20s, do: defragment, group: b, takes: \(time) }]"
      let text = federation(system, rate: "5/s", fault: "").replacing(/faults: .*/, with: step)
      let found = try printedVerdict(text)
      XCTAssertTrue(found.contains(/lag reaches [^-]*defragmentation/), found)
      if time == "3s" { XCTAssertFalse(found.contains("requestTimeout"), found) }
    }
  }

  func testAReadThatWaitsForTheLeadersDiskIsNotBlamedOnAFarMember() throws {
    let found = try printedVerdict(
      """
      duration: 50s
      regions: [{ name: a, rtt: { b: 25ms, c: 180ms } }, { name: b, rtt: { c: 200ms } }, c]
      groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]
      load:
        - { from: b, operation: linearizableGet, arrivals: { poisson: 10/s } }
        - { from: everywhere, operation: put, arrivals: { poisson: 100/s } }
      faults: [{ at: 20s, for: 20s, kind: slowDisk, target: a, extra: 100ms }]
      """)
    // The nearer follower still confirms the reads, whose quorum thus takes one round trip to it.
    let quorum = try XCTUnwrap(
      found.firstMatch(of: /> ([\d.]+) ms the round trip for a quorum[^(]* member b-a \(/), found)
    XCTAssertEqual(try XCTUnwrap(Double(quorum.1)), 25, accuracy: 3)
  }

  func testAReadThatWaitsForAFollowersDiskIsExplained() throws {
    let found = try printedVerdict(
      """
      duration: 40s
      regions: [sa-east-1, ap-southeast-2]
      groups: [{ name: etcd, members: { sa-east-1: 2, ap-southeast-2: 1 }, leader: sa-east-1 }]
      load:
        - { from: everywhere, operation: linearizableGet, arrivals: { poisson: 50/s } }
        - { from: sa-east-1, operation: put, arrivals: { poisson: 30/s } }
      faults: [{ at: 15s, for: 15s, kind: slowDisk, target: ap-southeast-2, extra: 300ms }]
      """)
    XCTAssertTrue(found.contains("the slowed-down disk in ap-southeast-2"), found)
    // Neither is the round trip between two zones of sa-east-1, which takes almost 3 ms.
    XCTAssertFalse(found.contains("not explained"), found)
  }

  func testClientsWhoseRequestHasFailedDoNotWaitForTheCrashedMember() throws {
    // The crash resets the write that is in flight, and the next one is due 4 s later.
    let found = try printedVerdict(
      Self.twoSites + """
        load: { from: east, operation: put, arrivals: { fixed: 0.25/s } }
        faults: [{ at: 20001ms, for: 20s, kind: crash, target: leader }]
        """)
    XCTAssertTrue(found.contains("the pause until the clients' next request"), found)
    XCTAssertFalse(found.contains("unresponsive member"), found)
  }

  func testAWriteThatWasForwardedToAPausedLeaderWaitsForIt() throws {
    let report = try PrintedReport.of(
      Self.twoSites + """
        load: { from: west, operation: put, arrivals: { poisson: 50/s } }
        faults: [{ at: 20s, for: 5s, kind: pause, target: leader }]
        """)
    let waits = try XCTUnwrap(report.cause(of: "writeTailInFault"), report.screen)
    XCTAssertEqual(waits.kind, "formerLeader", report.screen)
  }

  func testTheWayOfAFullListIsNotCountedAsItsInterval() throws {
    let text = federation("strategy: snapshotDiff", rate: "3/s", fault: "")
      .replacing("fixed", with: "poisson").replacing("c: 60ms", with: "c: 300ms")
      .replacing("c: 70ms", with: "c: 300ms").replacing(/faults: .*/, with: "")
    let found = try printedVerdict(text)
    XCTAssertTrue(found.contains("round trips and commits on the way"), found)
    XCTAssertTrue(found.contains("the interval between full lists"), found)
  }

  func testAPausedMemberIsNeitherCutOffNorWaitingForAnElection() throws {
    let pause = "for: 5s, kind: pause, target: leader"
    let hub = federation("strategy: hubPush", rate: "5/s", fault: pause + ", group: a")
    let forwarded = try printedVerdict(hub.replacing("from: a", with: "from: b"))
    XCTAssertTrue(forwarded.contains("down or paused"), forwarded)
    let patient = try printedVerdict(
      Self.twoSites + "load: { from: east, arrivals: { poisson: 20/s } }\n"
        + "faults: [{ at: 20s, \(pause) }]", "run", "--set", "electionTimeout=10s")
    XCTAssertTrue(patient.contains("an unresponsive leader that no election has replaced"), patient)
  }

  func testKeepalivesAreNotBlamedOnTheTimeoutOfAnotherLoad() throws {
    let found = try printedVerdict(
      Self.twoSites + """
        load:
          - { from: west, operation: put, arrivals: { poisson: 20/s }, timeout: 2s }
          - { from: west, operation: lease, clients: 10, lease: { ttl: 15s } }
        faults: [{ at: 20s, for: 15s, kind: pause, target: leader }]
        """)
    XCTAssertTrue(found.contains("renewals that wait for an unresponsive leader"), found)
    XCTAssertFalse(found.contains("TCP window"), found)
  }

  private static let cutOffWest: String =
    twoSites + """
      load: { from: everywhere, operation: put, arrivals: { poisson: 15/s } }
      faults: [{ at: 15s, for: 20s, kind: partition, isolate: west }]
      """

  func testARegionThatIsCutOffWaitsForTheCutAndThenForTCP() throws {
    let report = try PrintedReport.of(Self.cutOffWest, ["leader=west"])
    let parts = try XCTUnwrap(report.cause(of: "apiDowntime")).parts
    let cut = try XCTUnwrap(parts.first { $0.cause.contains("cannot reach etcd's quorum") })
    XCTAssertEqual(Double(cut.amount), 20e9, accuracy: 0.5e9)
    XCTAssertFalse(parts.contains { $0.cause.contains("election") && $0.amount > 200_000_000 })
    XCTAssertTrue(parts.contains { $0.cause.contains("TCP") })
  }

  func testALeadThatComesFromBackoffIsCalledFragile() throws {
    let lead = "TCP's backoff after the cut"
    let byBackoff = try printedVerdict(Self.cutOffWest, "compare", "--vary", "leader=east,west")
    XCTAssertTrue(byBackoff.contains(lead), byBackoff)
    let members = #"groups.members={"east":3,"west":2},{"east":2,"west":3}"#
    let fromWest = Self.cutOffWest.replacing("everywhere", with: "west")
    let byQuorum = try printedVerdict(fromWest, "compare", "--vary", members)
    XCTAssertFalse(byQuorum.contains(lead), byQuorum)
    let cut = federation(
      "strategy: hubPull", rate: "3/s", fault: "for: 20s, kind: partition, isolate: c")
    let byDistance = try printedVerdict(cut, "compare", "--vary", "rtt=20ms,100ms")
    XCTAssertFalse(byDistance.contains("Before the fault") && byDistance.contains(lead), byDistance)
  }

  func testADeadHoldersLeaseBlocksForItsTTLOrLongerAfterAnElection() throws {
    let text =
      Self.twoSites
      + "load: { from: west, operation: lease, clients: 1, lease: { ttl: 15s, abandonAt: 20s } }\n"
    let calm = try XCTUnwrap(PrintedReport.of(text)["leaseBlocks"]?.value)
    // The leader looks for expired leases every 500 ms.
    XCTAssertEqual(Double(calm), 15.3e9, accuracy: 0.4e9)
    let crash = try PrintedReport.of(text + "faults: [{ at: 25s, kind: crash, target: leader }]")
    XCTAssertGreaterThan(try XCTUnwrap(crash["leaseBlocks"]?.value), 20_000_000_000)
    XCTAssertTrue(crash.screen.contains("starts the TTL again"), crash.screen)
    let outage = try PrintedReport.of(
      text + "faults: [{ at: 22s, for: 30s, kind: crash, target: east }]")
    let waits = try XCTUnwrap(outage.cause(of: "leaseBlocks"))
    XCTAssertEqual(waits.total, outage["leaseBlocks"]?.value)
    XCTAssertTrue(waits.parts[waits.main].cause.contains("without an etcd leader"), outage.screen)
    XCTAssertEqual(Double(waits.parts[waits.main].amount), 32e9, accuracy: 2e9)
  }

  func testTheShareOfCallsThatLeaveARegionIsThatOfTheRemoteEndpoints() throws {
    let text = """
      duration: 30s
      regions: [{ name: east, rtt: { west: 60ms } }, west]
      groups: [{ name: local, perRegion: 1 }]
      federation:
        preset: clustermesh
        services: [{ name: web, endpoints: { east: 3, west: 1 } }]
      load: { from: east, operation: call, arrivals: { poisson: 100/s } }
      """
    let found = try printedVerdict(text)
    let sentence = /(\d+)% of the calls to web from east go to west, because of load balancing/
    let share = try XCTUnwrap(found.firstMatch(of: sentence).flatMap { Double($0.1) }, found)
    XCTAssertEqual(share, 25, accuracy: 3)
    let local = try printedVerdict(text, "run", "--set", "endpointChoice=localFirst")
    XCTAssertFalse(local.contains("go to west"), local)
    let pinned = try printedVerdict(text, "run", "--set", "load.endpointCluster=west")
    XCTAssertTrue(pinned.contains("go to west, because their load asks"), pinned)
    let remote = try printedVerdict(text.replacing("east: 3, ", with: ""))
    XCTAssertTrue(remote.contains("because it has no endpoint in east"), remote)
  }

  func testLeaderChangesAreCountedFromTheSecondOne() throws {
    func text(repeating: String) -> String {
      Self.twoSites + """
        load: { from: east, operation: put, arrivals: { poisson: 10/s } }
        faults: [{ at: 10s, for: 5s, \(repeating)kind: crash, target: leader }]
        """
    }
    let repeated = try printedVerdict(text(repeating: "every: 20s, times: 3, "))
    XCTAssertTrue(repeated.contains("leader of etcd changes 3 times"))
    XCTAssertFalse(try printedVerdict(text(repeating: "")).contains("leader of etcd changes"))
  }
}
