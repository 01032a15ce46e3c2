import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// A verdict names what was measured in the period and the place of its harm, or else no cause.
final class OrdinaryCauseTests: XCTestCase {
  private static let cutMember: String = """
    duration: 50s
    regions: [dc]
    groups: [{ name: etcd, members: { dc: 3 }, leader: dc-b }]
    load: [{ from: dc, members: roundRobin, timeout: 2s, arrivals: { poisson: 20/s } }]
    faults: [{ at: 10s, for: 30s, kind: partition, from: dc-a, to: [dc-b, dc-c] }]
    """

  override func setUpWithError() throws { try LongRun.require() }

  /// Returns the first screen on one line.
  private func screen(_ yaml: String, _ overrides: String..., options: [String] = []) throws
    -> String
  {
    let arguments = ["run", "-", "--seeds", "1"] + overrides.flatMap { ["--set", $0] } + options
    let output = try Programs.fastest().output(of: arguments, input: yaml)
    return String(decoding: output, as: UTF8.self).replacing(/[\s\\]+/, with: " ")
  }

  private func check(_ screen: String, has right: String, not wrong: String, line: UInt = #line) {
    XCTAssertTrue(screen.contains(right), screen, line: line)
    XCTAssertFalse(screen.contains(wrong), screen, line: line)
  }

  func testAMemberThatIsCutOffExplainsPartialAndTotalFailures() throws {
    for policy in ["roundRobin", "nearestOnly"] {
      check(
        try screen(Self.cutMember, "load.members=\(policy)"), has: "dc-a, which is cut off",
        not: "election")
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
    let screen = try screen(text)
    let sentence = /median API write in us-east-2 [^.]* because of the round trip for a quorum/
    XCTAssertTrue(screen.contains(sentence), screen)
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
    let rows: [(loads: String, events: String, right: String, wrong: String)] = [
      (puts, crash, "gRPC's backoff", "streams"),
      (
        "\(puts), \(holders)", restart, "a stopping member that waits for its open streams",
        "election"
      ),
      (holders, pause, "renewals that wait for an unresponsive leader", "backoff"),
      (holders, pause, "No keepalive succeeds", "slow responses"),
      ("\(puts), \(watcher)", "", "watchers that read events too slowly", "relist"),
    ]
    for (loads, events, right, wrong) in rows {
      check(try screen("\(base)load: [\(loads)]\n\(events)"), has: right, not: wrong)
    }
    // After a defragmentation, the alarm returns only because the database fills again.
    for first in ["", "{ at: 30s, do: defragment }, "] {
      let text = try screen(
        "\(base)load: [\(puts)]\nsteps: [\(first){ at: 32s, do: disarmAlarm }]",
        "load.valueSize=50kB",
        "groups.quota=1MB", "groups.compactEvery=8s")
      XCTAssertEqual(text.contains("`defragment` every member"), first.isEmpty, text)
      XCTAssertFalse(text.contains("then run `disarmAlarm`"), text)
    }
    let forgotten = try screen(
      "\(base)load: [\(puts)]\nsteps: [{ at: 30s, do: defragment }]", "load.valueSize=50kB",
      "groups.quota=1MB", "groups.compactEvery=8s")
    check(forgotten, has: "then run `disarmAlarm`", not: "alarm returns")
  }

  func testAPIServersBackOffUnlessTheyHaveAnotherMember() throws {
    let yaml = """
      duration: 70s
      kubernetes: { controlPlane: us-east-1, nodes: 3, rollout: false }
      steps: [{ at: 10s, do: restart }]
      """
    check(try screen(yaml), has: "API servers reconnect up to", not: "quorum")
    check(try screen(yaml, "kubernetes.etcdServers=all"), has: "No request fails", not: "backoff")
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
    check(try screen(yaml, "network.loss=3%"), has: "packet loss", not: "CPU")
    let narrow = try screen(yaml, "network.loss=0.0001%", "network.window=16KiB")
    check(narrow, has: "TCP window", not: "packet loss")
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
    check(try screen(yaml), has: "round trip to the etcd leader", not: "delays on the way")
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
      check(try screen(yaml), has: "TCP", not: "election")
      check(
        try screen(yaml, "faults.0.for=11s"), has: "wait for TCP", not: "were lost")
      check(try screen(yaml, "faults.0.for=3s"), has: "wait for TCP", not: "time out")
      let loss = yaml.replacing(
        "partition, isolate: b", with: "linkLoss, between: [a, b], loss: 100%")
      check(try screen(loss, "faults.0.for=3s"), has: "packet loss", not: "time out")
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
    check(try screen(yaml), has: "slowed-down disk", not: "TCP holds")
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
    check(try screen(yaml), has: "and replaces green", not: "is answered")
    check(try screen(yaml, "faults.0.for=14s"), has: "gets no answer", not: "still commits")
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
    check(try screen(yaml), has: "old logs", not: "electionTimeout")
  }

  func testARangeIsBlamedForItsOwnTime() throws {
    for operation in ["linearizableRange", "serializableRange"] {
      let text = try screen(
        Self.cutMember, "faults=[]", "duration=8s", "load.operation=\(operation)",
        #"load.keys={"count":8000,"exist":true}"#)
      check(text, has: "that a range counts", not: "earlier writes")
    }
  }

  func testABusyProcessorIsNotBlamedOnCheapRequests() throws {
    let text = try screen(Self.cutMember, "faults=[]", "groups.processing.message=15ms")
    check(text, has: "CPU", not: "processing.request")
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
    let cause = try XCTUnwrap(PrintedReport.of(yaml).cause(of: "writeMedian"))
    check(cause.sentence, has: "fsync", not: "throughput")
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
    check(try PrintedReport.of(yaml).verdict[0], has: "busy CPU", not: "disk")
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
    check(try PrintedReport.of(yaml).verdict[0], has: "slowed-down disk", not: "link")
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
    check(try screen(yaml), has: "cart not being exported", not: "has not reached")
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
    let report = try PrintedReport.of(yaml)
    let cause = try XCTUnwrap(report.cause(of: "callDowntime"))
    XCTAssertEqual(cause.parts.map(\.amount), [report["callDowntime"]?.value])
    check(cause.sentence, has: "each of cache, files and sql", not: "`")
  }

  func testFailuresWithoutEvidenceGetATraceAndNoCause() throws {
    let text = try screen(Self.cutMember, "faults=[]", "load.timeout=5ms")
    check(text, has: "--follow write --from dc --at", not: "election")
  }

  func testAdviceScalesBothTimersAndMovesALeaderBeforeItsRemoval() throws {
    let yaml = """
      duration: 40s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a, heartbeat: 500ms,
        electionTimeout: 5s }]
      load: [{ from: dc, member: dc-b, arrivals: { poisson: 20/s } }]
      steps: [{ at: 20s, do: removeMember, target: leader }]
      """
    let text = try screen(yaml, options: ["--advise"])
    check(text, has: "move-leader", not: "Nothing clearly")
    XCTAssertTrue(text.contains("groups.heartbeat="), text)
  }
}
