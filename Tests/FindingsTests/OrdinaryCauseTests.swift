import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// A finding names what was measured in the period and the place of its harm, or else no cause.
final class OrdinaryCauseTests: XCTestCase {
  private static let cutMember: String = """
    duration: 50s
    regions: [dc]
    groups: [{ name: etcd, members: { dc: 3 }, leader: dc-b }]
    load: [{ from: dc, members: roundRobin, timeout: 2s, arrivals: { poisson: 20/s } }]
    faults: [{ at: 10s, for: 30s, kind: partition, from: dc-a, to: [dc-b, dc-c] }]
    """

  override func setUpWithError() throws { try LongRun.require() }

  func testAMemberThatIsCutOffExplainsPartialAndTotalFailures() throws {
    for policy in ["roundRobin", "nearestOnly"] {
      let found = try Analysis(Self.cutMember, ["load.members=\(policy)"])
      found.expect(.stage(.memberCutOff), not: CauseKind.elections)
      XCTAssertTrue(found.names(detail: .member(.memberCutOff, "dc-a")), policy)
    }
  }

  func testNeitherAFewStuckRequestsNorAnotherClustersDiskExplainTheMedianOfKubectl() throws {
    let text = """
      duration: 80s
      kubernetes:
        - { name: wide, controlPlane: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, nodes: 3,
            podsPerNode: 2 }
        - { name: near, controlPlane: us-east-1, nodes: 3, podsPerNode: 2 }
      faults:
        - { at: 20s, for: 40s, kind: slowDisk, group: near, target: us-east-1, extra: 20ms }
        - { at: 20s, for: 40s, kind: crash, group: wide, target: us-east-2 }
      """
    // The member in Oregon now completes every quorum, which slows down all regions alike.
    let slow = try Analysis(text).finding(.of(.write, .fault))
    XCTAssertEqual(slow.figure.region, "aws:us-east-2")
    XCTAssertEqual(slow.cause?.kind, .latency(.replication))
  }

  func testClientsLeasesAndProceduresHaveTheirCauses() throws {
    let puts =
      "{ name: puts, from: dc, member: dc-b, arrivals: { fixed: 10/s }, keys: { count: 2 } }"
    let holders = "{ from: dc, member: dc-b, operation: lease, clients: 12 }"
    let watcher =
      "{ from: dc, operation: watch, clients: 1, objects: any, watch: { processing: 1s } }"
    let crash = "faults: [{ at: 5s, for: 20s, kind: crash, target: dc-b }]"
    let restart = "steps: [{ at: 15s, do: restart, target: dc-b }]"
    let pause = "faults: [{ at: 15s, kind: pause, target: dc-a }]"
    let base = """
      duration: 50s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a }]

      """
    let rows: [(loads: String, events: String, right: CauseKind, wrong: [CauseKind])] = [
      (puts, crash, .stage(.clientBackoff), [.stage(.gracefulStop)]),
      ("\(puts), \(holders)", restart, .stage(.gracefulStop), CauseKind.elections),
      (
        holders, pause, .renewal(.silentLeader),
        [.stage(.clientBackoff), .renewal(.clientBackoff), .slowResponses]
      ),
      ("\(puts), \(watcher)", "", .latency(.fanOut), [.lag(.relist)]),
    ]
    for (loads, events, right, wrong) in rows {
      let found = try Analysis("\(base)load: [\(loads)]\n\(events)")
      found.expect(right, not: wrong)
      XCTAssertEqual(
        found.causes.isOutageOfKeepalives && found.card.showsHarm(.apiDowntime), events == pause)
      XCTAssertEqual(found.names(detail: .slowWatchers), events.isEmpty)
    }
    // After a defragmentation, the alarm returns only because the database fills again.
    let (defragment, disarm) = ("{ at: 30s, do: defragment }", "{ at: 32s, do: disarmAlarm }")
    for steps in [[disarm], [defragment, disarm], [defragment]] {
      let found = try Analysis(
        "\(base)load: [\(puts)]\nsteps: [\(steps.joined(separator: ", "))]",
        ["load.valueSize=50kB", "groups.quota=1MB", "groups.compactEvery=8s"])
      let returns = found.remarks.contains { if case .returningAlarm = $0 { true } else { false } }
      let remains = found.remarks.contains { if case .remainingAlarm = $0 { true } else { false } }
      XCTAssertEqual(returns, steps == [disarm], "\(steps)")
      XCTAssertEqual(remains, steps == [defragment], "\(steps)")
    }
  }

  func testAPIServersBackOffUnlessTheyHaveAnotherMember() throws {
    let yaml = """
      duration: 70s
      kubernetes: { controlPlane: us-east-1, nodes: 3, rollout: false }
      steps: [{ at: 10s, do: restart }]
      """
    let pinned = try Analysis(yaml)
    guard case .lateConnections(let late) = pinned.outcome.lateConnections.first else {
      return XCTFail(pinned.summary)
    }
    XCTAssertTrue(late.areOfAPIServers && late.backoff != nil)
    XCTAssertFalse(pinned.card.harms.isEmpty || pinned.names(.blocker(.noQuorum)), pinned.summary)
    let free = try Analysis(yaml, ["kubernetes.etcdServers=all"])
    XCTAssertEqual(free.card.harms, [])
    XCTAssertTrue(free.remarks.isEmpty, free.summary)
  }

  func testAWatchThatItsLinkCannotCarryBlamesThatLink() throws {
    let yaml = """
      duration: 20s
      regions: [a, { name: b, rtt: { a: 80ms } }]
      groups: [{ name: etcd, members: { a: 1 } }]
      load:
        - { name: writes, from: a, valueSize: 40kB, arrivals: { fixed: 20/s } }
        - { name: watch, from: b, operation: watch, objects: any, clients: 1 }
      """
    try Analysis(yaml, ["network.loss=3%"])
      .expect(.queue(.packetLoss), not: [.queue(.processor), .queue(.largeValues)])
    try Analysis(yaml, ["network.loss=0.0001%", "network.window=16KiB"])
      .expect(.queue(.window), not: [.queue(.packetLoss)])
  }

  func testAWatcherAtAnotherMemberDoesNotHideTheTripToTheLeader() throws {
    let yaml = """
      duration: 8s
      regions: [a, { name: b, rtt: { a: 80ms } }]
      groups: [{ name: etcd, members: { a: 2, b: 1 }, leader: a }]
      load:
        - { name: watch, from: b, operation: watch, objects: any, clients: 1, member: a-a }
        - { name: writes, from: b, arrivals: { fixed: 30/s } }
      """
    try Analysis(yaml).expect(.latency(.leaderTrip), not: [.unexplainedTime])
  }

  func testRetransmissionExplainsShortCutsAndTheWaitAfterLongOnes() throws {
    for members in ["a: 2, b: 1", "a: 3"] {
      let yaml = """
        duration: 40s
        regions: [a, { name: b, rtt: { a: 80ms } }]
        groups: [{ name: etcd, members: { \(members) }, leader: a }]
        load: [{ from: b, members: nearestOnly, arrivals: { poisson: 30/s } }]
        faults: [{ at: 10s, for: 250ms, kind: partition, isolate: b }]
        """
      let timeouts: [CauseKind] = [
        .stage(.clientTimeout), .stage(.lostUntilClientTimeout), .stage(.lostUntilServerTimeout),
      ]
      let wrong = [
        "250ms": CauseKind.elections, "11s": [.stage(.lostRequest)], "3s": timeouts,
      ]
      for length in ["250ms", "11s", "3s"] {
        let found = try Analysis(yaml, ["faults.0.for=\(length)"])
        // A cut between two members stalls their connection, and any other that of the clients.
        let isOfClients = members == "a: 3" && length != "250ms"
        found.expect(
          isOfClients ? .stage(.clientRetransmission) : .blocker(.reconnecting),
          not: wrong[length] ?? [])
      }
      let loss = yaml.replacing(
        "partition, isolate: b", with: "linkLoss, between: [a, b], loss: 100%")
      try Analysis(loss, ["faults.0.for=3s"]).expect(.queue(.packetLoss), not: timeouts)
    }
  }

  func testRetransmissionToAFollowerOutsideTheQuorumIsNotBlamed() throws {
    let yaml = """
      duration: 40s
      regions: [a, { name: b, rtt: { a: 100ms } }]
      groups: [{ name: etcd, members: { a: 2, b: 1 }, leader: a-a, electionTimeout: 5s }]
      load: [{ from: a, arrivals: { poisson: 30/s } }]
      faults:
        - { at: 10s, for: 6s, kind: partition, isolate: b }
        - { at: 16s, for: 8s, kind: slowDisk, target: a, extra: 700ms }
      """
    try Analysis(yaml).expect(.queue(.slowDisk), not: [.blocker(.reconnecting)])
  }

  func testAPutThatCommitsWithoutAnAnswerIsReported() throws {
    let yaml = """
      duration: 20s
      regions: [a, { name: b, rtt: { a: 80ms } }]
      groups: [{ name: etcd, members: { a: 3 } }]
      faults: [{ at: 5s, for: 3s, kind: partition, isolate: b }]
      steps:
        - { at: 6s, do: put, object: x, value: blue, from: b, timeout: 1s }
        - { at: 7s, do: put, object: x, value: green, from: a }
      """
    for (length, replaced) in [("3s", ["green"]), ("14s", [])] {
      let outcome = try simulate(yaml: yaml, ["faults.0.for=\(length)"])
      let run = try XCTUnwrap(ObjectRun.all([outcome], [], shown: [0], names: []).first)
      let (object, put) = try XCTUnwrap(run.notableRequests.first)
      XCTAssertFalse(put.isAnswered || run.isUnharmed)
      XCTAssertEqual(
        [run.unansweredCommit(of: put, on: object)].compactMap(\.self).map(\.oldValue), replaced)
    }
  }

  func testNoTimerIsBlamedForCandidatesWithOldLogs() throws {
    let yaml = """
      duration: 40s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 5 }, leader: dc-c }]
      load: [{ from: dc, members: leader, timeout: 1s, arrivals: { poisson: 20/s } }]
      faults:
        - { at: 9s, kind: partition, from: dc-c, to: dc-a }
        - { at: 10s, kind: partition, from: dc-c, to: [dc-b, dc-d, dc-e] }
        - { at: 10s, kind: partition, from: dc-b, to: [dc-d, dc-e] }
        - { at: 10s, kind: partition, from: dc-d, to: dc-e }
      """
    let found = try Analysis(yaml)
    found.expect(.blocker(.oldLog))
    XCTAssertFalse(found.keys.contains("groups.electionTimeout"), found.summary)
  }

  func testARangeIsBlamedForItsOwnTime() throws {
    for operation in ["linearizableRange", "serializableRange"] {
      let overrides = [
        "faults=[]", "duration=8s", "load.operation=\(operation)",
        #"load.keys={"count":8000,"exist":true}"#,
      ]
      try Analysis(Self.cutMember, overrides).expect(.rangeTime, not: [.latency(.apply)])
    }
  }

  func testABusyProcessorIsNotBlamedOnCheapRequests() throws {
    let found = try Analysis(Self.cutMember, ["faults=[]", "groups.processing.message=15ms"])
    found.expect(.queue(.processor))
    XCTAssertFalse(found.keys.contains("groups.processing.request"), found.summary)
  }

  func testAQueueOfALaterPeriodIsNotBlamed() throws {
    let yaml = """
      duration: 60s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a, disk: 40ms, diskThroughput: 2MB/s }]
      load:
        - { name: small, from: dc, arrivals: { poisson: 20/s } }
        - { name: large, from: dc, valueSize: 500kB, during: [30s, 50s], arrivals: { fixed: 3/s } }
      faults: [{ at: 20s, kind: crash, target: dc-c }]
      """
    let fsyncs: [CauseKind] = [.latency(.leaderDisk), .latency(.followerDisk)]
    let kind = try Analysis(yaml).breakdown(.writeMedian).cause.kind
    XCTAssertTrue(fsyncs.contains(kind), kind.name)
  }

  func testAFaultIsNotBlamedForAnOverloadAtTheSameTime() throws {
    let yaml = """
      duration: 30s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a, processing: { request: 10ms } }]
      load:
        - { from: dc, member: dc-a, operation: serializableGet, arrivals: { poisson: 30/s } }
        - { from: dc, member: dc-a, operation: serializableGet, arrivals: { poisson: 120/s },
            during: [10s, 20s] }
      faults: [{ at: 10s, for: 10s, kind: slowDisk, target: dc-c, extra: 100ms }]
      """
    XCTAssertEqual(try Analysis(yaml).finding().cause?.kind, .queue(.processor))
  }

  func testALagIsNotBlamedOnALinkThatItsChangesDoNotCross() throws {
    let yaml = """
      duration: 40s
      regions: [us-east-1, us-east-2, us-west-2]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: peerWatch }
      load: [{ from: us-east-1, arrivals: { poisson: 50/s } }]
      faults:
        - { at: 10s, for: 20s, kind: slowDisk, target: us-west-2, extra: 2s }
        - { at: 10s, for: 20s, kind: linkDelay, between: [us-east-2, us-west-2], rtt: 5s }
      """
    XCTAssertEqual(try Analysis(yaml).finding().cause?.kind, .blocker(.slowDisk))
  }

  func testAServiceWithoutAnExportIsNotBlamedOnSynchronization() throws {
    let yaml = """
      duration: 30s
      regions: [us-east-1, us-west-2]
      groups: [{ name: local, perRegion: 1 }]
      federation:
        strategy: peerWatch
        services: [{ name: cart, endpoints: { us-east-1: 2 }, exportedAt: { us-east-1: 20s } }]
      load: [{ from: us-west-2, operation: call, arrivals: { poisson: 10/s } }]
      """
    try Analysis(yaml).expect(.blocker(.notExported), not: [.blocker(.endpointSync)])
  }

  func testServicesThatLoseTheirOnlyReplicasAreOneWait() throws {
    let yaml = """
      duration: 300s
      kubernetes: { controlPlane: "aws:us-east-1", nodes: 3, podsPerNode: 0 }
      services:
        - { name: web, replicas: 3, dependsOn: [sql, cache, files] }
        - { name: sql, replicas: 1, volumes: true }
        - { name: cache, replicas: 1, volumes: true }
        - { name: files, replicas: 1, volumes: true }
      load: [{ from: "aws:us-east-1", operation: call, service: web, arrivals: { poisson: 5/s } }]
      faults: [{ at: 5s, for: 240s, kind: zoneLoss, region: "aws:us-east-1", zone: 0 }]
      """
    let found = try Analysis(yaml)
    let waits = try found.breakdown(.callDowntime)
    XCTAssertEqual(waits.parts.map(\.amount), [found.card[.callDowntime]?.value])
    XCTAssertEqual(waits.cause.affected, ["cache", "files", "sql"])
    XCTAssertNil(waits.cause.control(in: found.outcome))
  }
}
