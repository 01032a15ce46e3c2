import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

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
    let rows: [(system: String, rate: String, fault: String, right: CauseKind, wrong: LagCause)] = [
      ("strategy: snapshotDiff", "5/s", "for: 15s, \(cut)", .blocker(.partition), .listInterval),
      ("preset: karmada-pull", "3/s", "for: 40s, \(cut)", .lag(.agentRestart), .hubWriteLimit),
      ("preset: karmada-pull", "0.5/s", disk, .blocker(.slowDisk), .transit),
      ("preset: karmada-push", "0.5/s", disk, .blocker(.slowDisk), .hubWriteLimit),
      ("preset: ocm", "2/s", loss, .lag(.retransmission), .transit),
      (
        "strategy: hubPush", "10/s", "for: 8s, kind: crash, group: c, target: leader",
        .lag(.lostCommit), .lostCall
      ),
      (
        "strategy: hubPush", "1/s", "for: 30s, kind: pause, group: c, target: leader",
        .lag(.silentMember), .lostCall
      ),
    ]
    for row in rows {
      let found = try Analysis(federation(row.system, rate: row.rate, fault: row.fault))
      found.expect(row.right)
      XCTAssertNotEqual(try found.finding().cause?.kind, .lag(row.wrong), "\(row)")
    }
  }

  func testACopyWhoseCommitIsLostWaitsForEtcdsTimeoutAndOneBackoff() throws {
    // The backoff of Argo CD begins at 10 s, and the others' adds at most a second.
    for (preset, backoff) in [("argocd", 10e9), ("karmada-push", 0), ("karmada-pull", 0.5e9)] {
      for length in ["3s", "20s"] {
        let pause = "for: \(length), kind: pause, group: c, target: leader"
        let found = try Analysis(
          federation("preset: \(preset)", rate: "1/s", fault: pause))
        let waits = try found.breakdown(.lagLongest)
        XCTAssertLessThan(Double(waits.total), 8e9 + backoff, found.summary)
        // A member that resumes soon can still commit the copy.
        if length == "20s" { XCTAssertGreaterThan(Double(waits.total), 6e9 + backoff) }
        XCTAssertLessThan(waits.amount(withKey: .rtt), 1_000_000_000, found.summary)
        XCTAssertFalse(found.keys.contains(Setting.retryBackoff.rawValue), found.summary)
      }
    }
  }

  func testAHubThatWaitsForAMemberIsNotBlamedOnItsOwnSettings() throws {
    // KubeFed probes every 10 s, and no backoff of at most 1 s lasts that long.
    let system = "preset: kubefed, controllers: { retry: { min: 100ms, max: 1s } }"
    let crash = "for: 30s, kind: crash, group: c, target: c"
    let found = try Analysis(federation(system, rate: "1/s", fault: crash))
    let parts = try found.breakdown(.lagLongest).parts
    XCTAssertTrue(parts.contains { $0.cause.kind == .lag(.notReady) }, found.summary)
    let backoffs: [CauseKind] = [.lag(.retryBackoff), .lag(.reconnectBackoff), .lag(.copyRetry)]
    XCTAssertFalse(parts.contains { backoffs.contains($0.cause.kind) && $0.amount > 1_200_000_000 })

    let disk = "for: 30s, kind: slowDisk, group: c, target: c, extra: 3s"
    let slow = try Analysis(federation("preset: argocd", rate: "2/s", fault: disk))
    XCTAssertTrue(slow.names(detail: .clusterDisk(.member("c"))), slow.summary)
    XCTAssertNotEqual(try slow.finding().cause?.kind, .lag(.workers))
  }

  func testTheLagSaysThatItLeavesOutAnEvictedCluster() throws {
    let crash = "for: 60s, kind: crash, group: c, target: c"
    for (preset, evicts) in [("ocm", true), ("karmada-pull", false)] {
      let found = try Analysis(federation("preset: \(preset)", rate: "3/s", fault: crash))
      XCTAssertEqual(found.outcome.evictedClusters, evicts ? ["c"] : [])
    }
    // KubeFed's only worker waits for the lost cluster, so the eviction removes nothing in time.
    let loss = "for: 95s, kind: regionLoss, region: c"
    let found = try Analysis(
      federation("preset: kubefed", rate: "1/s", fault: loss), ["duration=300s"])
    found.expect(.lag(.outage))
    XCTAssertEqual(found.outcome.evictedClusters, [])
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
      let found = try Analysis(text, ["federation.evictAfter=\(wait)s"])
      let waits = try found.breakdown(.lagAmongOthers, .lagLongest)
      let eviction = try XCTUnwrap(waits.parts.first { $0.cause.setting == .evictAfter })
      XCTAssertEqual(Double(eviction.amount) / 1e9, Double(wait), accuracy: 0.1)
      let detection = try XCTUnwrap(waits.parts.first { $0.cause.kind == .lag(.healthCheck) })
      XCTAssertGreaterThan(eviction.amount + detection.amount, waits.total / 10 * 9, found.summary)
      return Double(waits.total) / 1e9
    }
    XCTAssertEqual(totals[1] - totals[0], 40, accuracy: 1)
    // Karmada evicts three objects every two seconds, so the last of 60 waits for about 40 s.
    let many = try Analysis(text, ["federation.evictAfter=0s", "load.keys.count=60"])
    let waits = try many.breakdown(.lagAmongOthers, .lagLongest)
    let queue = try XCTUnwrap(waits.parts.first { $0.cause.kind == .lag(.evictionQueue) })
    XCTAssertEqual(Double(queue.amount) / 1e9, 38, accuracy: 6)
  }

  func testAnObjectThatIsCreatedAgainInheritsNoEarlierChanges() throws {
    let found = try Analysis(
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
    XCTAssertLessThan(try found.breakdown(.lagAmongOthers).total, 70_000_000_000)
    // The cut-off cluster gets no Work for the new objects, so nothing waits for one at the hub.
    XCTAssertFalse(found.blamed.contains { $0.kind == .lag(.transit) }, found.summary)
  }

  func testAChangeForAnEvictedClusterWithoutAReplacementWaitsForItsReadmission() throws {
    let system = "preset: karmada-pull, evictAfter: 10s, placement: { only: [c] }"
    let text = federation(system, rate: "1/s", fault: "for: 150s, kind: partition, isolate: c")
    let found = try Analysis(text, ["duration=240s", "load.keys.count=10"])
    let parts = try found.breakdown(.of(.lag, .fault)).parts
    XCTAssertTrue(parts.contains { $0.cause.kind == .lag(.notReady) }, found.summary)
    XCTAssertTrue(parts.allSatisfy { $0.cause.setting != .rtt || $0.amount < 1_000_000_000 })
  }

  func testAClusterThatIsReadmittedHasNoLagWhileItIsCutOff() throws {
    let cut = "for: 60s, kind: partition, isolate: c"
    let found = try Analysis(
      federation("preset: karmada-pull, evictAfter: 0s", rate: "1/s", fault: cut), ["duration=200s"]
    )
    XCTAssertEqual(found.outcome.evictedClusters, ["c"])
    let medians = found.findings.filter { $0.row.measured?.quantity == .lag }
    XCTAssertFalse(medians.contains { $0.figure.filter[.to] == "c" }, found.summary)
  }

  func testAStalledConnectionIsNoOverload() throws {
    let loss = "for: 60s, kind: linkLoss, between: [a, c], loss: 20%"
    for seed in UInt64(1)...3 {
      let text = federation("preset: clustermesh", rate: "5/s", fault: loss)
      let found = try Analysis(text, seed: seed)
      found.expect(.lag(.retransmission))
      XCTAssertFalse(found.causes.overloads.contains { $0.achieved == 0 })
    }
  }

  func testWritersThatLoseTheHubAreNotBlamedOnTheirOwnQuorum() throws {
    let text = federation(
      "preset: karmada-push", rate: "1/s", fault: "for: 30s, kind: regionLoss, region: a")
    let found = try Analysis(text.replacing("from: a", with: "from: b"))
    found.expect(.blocker(.hub), not: [.blocker(.noQuorum), .stage(.unreachable)])
  }

  func testADefragmentationIsNotCalledAnFsync() throws {
    for operation in ["put", "linearizableGet", "serializableGet"] {
      let found = try Analysis(
        Self.twoSites + """
          load: { from: east, operation: \(operation), members: roundRobin,
            arrivals: { poisson: 20/s } }
          steps: [{ at: 15s, do: defragment, takes: 800ms }]
          """)
      found.expect(.stage(.backendBlocked), not: [.slowFsync, .queue(.processor)])
      XCTAssertEqual(try found.finding().cause?.detail, .blockedBackend, found.summary)
    }
  }

  func testALagInADefragmentationIsNotBlamedOnATimeout() throws {
    // Under KubeFed, the hub's only worker waits for the blocked cluster, and so do the others.
    for (system, time) in [("strategy: hubPull", "8s"), ("preset: kubefed", "3s")] {
      let step = "steps: [{ at: 20s, do: defragment, group: b, takes: \(time) }]"
      let text = federation(system, rate: "5/s", fault: "").replacing(/faults: .*/, with: step)
      let found = try Analysis(text)
      XCTAssertEqual(try found.finding(.lagLongest).cause?.detail, .blockedBackend, found.summary)
      if time == "3s" { XCTAssertFalse(found.keys.contains("groups.requestTimeout")) }
    }
  }

  func testAReadThatWaitsForTheLeadersDiskIsNotBlamedOnAFarMember() throws {
    let found = try Analysis(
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
    let parts = try XCTUnwrap(found.findings.compactMap(\.diagnosis?.waits).first).parts
    let quorum = try XCTUnwrap(parts.first { $0.cause.kind == .latency(.replication) })
    XCTAssertEqual(quorum.cause.identity.names, ["b-a"])
    XCTAssertEqual(Double(quorum.amount), 25e6, accuracy: 3e6)
  }

  func testAReadThatWaitsForAFollowersDiskIsExplained() throws {
    let found = try Analysis(
      """
      duration: 40s
      regions: [sa-east-1, ap-southeast-2]
      groups: [{ name: etcd, members: { sa-east-1: 2, ap-southeast-2: 1 }, leader: sa-east-1 }]
      load:
        - { from: everywhere, operation: linearizableGet, arrivals: { poisson: 50/s } }
        - { from: sa-east-1, operation: put, arrivals: { poisson: 30/s } }
      faults: [{ at: 15s, for: 15s, kind: slowDisk, target: ap-southeast-2, extra: 300ms }]
      """)
    let disk = try XCTUnwrap(found.named.first { $0.kind == .queue(.slowDisk) }, found.summary)
    XCTAssertEqual(disk.identity.names, ["ap-southeast-2"])
    // Neither is the round trip between two zones of sa-east-1, which takes almost 3 ms.
    XCTAssertFalse(found.names(.unexplainedTime), found.summary)
  }

  func testClientsWhoseRequestHasFailedDoNotWaitForTheCrashedMember() throws {
    // The crash resets the write that is in flight, and the next one is due 4 s later.
    let found = try Analysis(
      Self.twoSites + """
        load: { from: east, operation: put, arrivals: { fixed: 0.25/s } }
        faults: [{ at: 20001ms, for: 20s, kind: crash, target: leader }]
        """)
    found.expect(.stage(.clientPause), not: [.stage(.clientTimeout)])
  }

  func testAWriteThatWasForwardedToAPausedLeaderWaitsForIt() throws {
    let found = try Analysis(
      Self.twoSites + """
        load: { from: west, operation: put, arrivals: { poisson: 50/s } }
        faults: [{ at: 20s, for: 5s, kind: pause, target: leader }]
        """)
    let waits = try found.breakdown(.of(.write, .fault, isTail: true))
    XCTAssertEqual(waits.cause.kind, .formerLeader, found.summary)
  }

  func testTheWayOfAFullListIsNotCountedAsItsInterval() throws {
    let text = federation("strategy: snapshotDiff", rate: "3/s", fault: "")
      .replacing("fixed", with: "poisson").replacing("c: 60ms", with: "c: 300ms")
      .replacing("c: 70ms", with: "c: 300ms").replacing(/faults: .*/, with: "")
    let found = try Analysis(text)
    found.expect(.lag(.transit))
    found.expect(.lag(.listInterval))
  }

  func testAPausedMemberIsNeitherCutOffNorWaitingForAnElection() throws {
    let pause = "for: 5s, kind: pause, target: leader"
    let hub = federation("strategy: hubPush", rate: "5/s", fault: pause + ", group: a")
    let forwarded = try Analysis(hub.replacing("from: a", with: "from: b"))
    forwarded.expect(.stage(.memberDown), not: [.stage(.memberCutOff)])
    let patient = try Analysis(
      Self.twoSites + "load: { from: east, arrivals: { poisson: 20/s } }\n"
        + "faults: [{ at: 20s, \(pause) }]", ["electionTimeout=10s"])
    XCTAssertTrue(patient.names(detail: .unreplacedLeader), patient.summary)
  }

  func testKeepalivesAreNotBlamedOnTheTimeoutOfAnotherLoad() throws {
    let found = try Analysis(
      Self.twoSites + """
        load:
          - { from: west, operation: put, arrivals: { poisson: 20/s }, timeout: 2s }
          - { from: west, operation: lease, clients: 10, lease: { ttl: 15s } }
        faults: [{ at: 20s, for: 15s, kind: pause, target: leader }]
        """)
    found.expect(.renewal(.silentLeader), not: [.queue(.window)])
  }

  private static let cutOffWest: String =
    twoSites + """
      load: { from: everywhere, operation: put, arrivals: { poisson: 15/s } }
      faults: [{ at: 15s, for: 20s, kind: partition, isolate: west }]
      """

  func testARegionThatIsCutOffWaitsForTheCutAndThenForTCP() throws {
    let found = try Analysis(Self.cutOffWest, ["leader=west"])
    let parts = try found.breakdown(.apiDowntime).parts
    let cut = try XCTUnwrap(parts.first { $0.cause == .unreachableQuorum })
    XCTAssertEqual(Double(cut.amount), 20e9, accuracy: 0.5e9)
    let elections = parts.filter { CauseKind.elections.contains($0.cause.kind) }
    XCTAssertFalse(elections.contains { $0.amount > 200_000_000 })
    XCTAssertTrue(parts.contains { $0.cause.kind == .blocker(.reconnecting) })
  }

  func testALeadThatComesFromBackoffIsCalledFragile() throws {
    let byBackoff = try ComparisonFindings(
      Self.cutOffWest, varying: ["leader=east", "leader=west"], seeds: 1...5)
    XCTAssertTrue(byBackoff.isLeadDueToBackoff)
    let members = [#"{"east":3,"west":2}"#, #"{"east":2,"west":3}"#].map { "groups.members=\($0)" }
    let fromWest = Self.cutOffWest.replacing("everywhere", with: "west")
    let byQuorum = try ComparisonFindings(fromWest, varying: members, seeds: 1...5)
    XCTAssertFalse(byQuorum.isLeadDueToBackoff)
    let cut = federation(
      "strategy: hubPull", rate: "3/s", fault: "for: 20s, kind: partition, isolate: c")
    let byDistance = try ComparisonFindings(cut, varying: ["rtt=20ms", "rtt=100ms"], seeds: 1...5)
    let isLeadUsual = byDistance.ranking.leads.first?.row.isNormal == true
    XCTAssertFalse(isLeadUsual && byDistance.isLeadDueToBackoff)
  }

  func testADeadHoldersLeaseBlocksForItsTTLOrLongerAfterAnElection() throws {
    let text =
      Self.twoSites
      + "load: { from: west, operation: lease, clients: 1, lease: { ttl: 15s, abandonAt: 20s } }\n"
    let calm = try XCTUnwrap(Analysis(text).card[.leaseBlocks]?.value)
    // The leader looks for expired leases every 500 ms.
    XCTAssertEqual(Double(calm), 15.3e9, accuracy: 0.4e9)
    let crash = try Analysis(text + "faults: [{ at: 25s, kind: crash, target: leader }]")
    XCTAssertGreaterThan(try XCTUnwrap(crash.card[.leaseBlocks]?.value), 20_000_000_000)
    crash.expect(.lease(.restart))
    let outage = try Analysis(
      text + "faults: [{ at: 22s, for: 30s, kind: crash, target: east }]")
    let waits = try outage.breakdown(.leaseBlocks)
    XCTAssertEqual(waits.total, outage.card[.leaseBlocks]?.value)
    XCTAssertEqual(waits.cause.kind, .lease(.noLeader), outage.summary)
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
    let flow = try XCTUnwrap(simulate(yaml: text).mostRemoteCalls)
    XCTAssertEqual([flow.service, flow.region] + flow.remoteRegions, ["web", "east", "west"])
    XCTAssertEqual(flow.balancing?.setting, .endpointChoice)
    XCTAssertEqual(flow.remoteShare, 250_000, accuracy: 30_000)
    XCTAssertNil(try simulate(yaml: text, ["endpointChoice=localFirst"]).mostRemoteCalls)
    let pinned = try simulate(yaml: text, ["load.endpointCluster=west"])
    XCTAssertEqual(pinned.mostRemoteCalls?.reason, .pinned)
    let remote = try simulate(yaml: text.replacing("east: 3, ", with: ""))
    XCTAssertEqual(remote.mostRemoteCalls?.reason, .noEndpoint)
  }

  func testLeaderChangesAreCountedFromTheSecondOne() throws {
    func text(repeating: String) -> String {
      Self.twoSites + """
        load: { from: east, operation: put, arrivals: { poisson: 10/s } }
        faults: [{ at: 10s, for: 5s, \(repeating)kind: crash, target: leader }]
        """
    }
    let repeated = try simulate(yaml: text(repeating: "every: 20s, times: 3, "))
    XCTAssertEqual(repeated.mostLeaderChanges?.count, 3)
    XCTAssertNil(try simulate(yaml: text(repeating: "")).mostLeaderChanges)
  }
}
