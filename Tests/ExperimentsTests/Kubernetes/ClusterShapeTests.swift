import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Distributions, machines with all roles, uneven zones, and two sites with their recovery.
final class ClusterShapeTests: XCTestCase {
  /// Short timers and a slow etcd heartbeat keep the runs short.
  private static let quick: String =
    "nodeGrace: 15s, toleration: 5s, taintEvery: 1s, serviceAccounts: false, rollout: false, "
    + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms }"

  private func scenario(_ seconds: Int, _ keys: String, _ rest: String) -> String {
    """
    duration: \(seconds)s
    regions: [{ name: a, rtt: { b: 4ms, c: 4ms } }, { name: b, rtt: { c: 4ms } }, c]
    kubernetes: { name: k, users: [b], \(Self.quick), \(keys) }
    \(rest)
    """
  }

  func testMachinesWithAllRolesRunAndReplacePods() throws {
    try LongRun.require()
    let outcome = try simulate(
      yaml: scenario(
        60, "distribution: rke2, controlPlane: a, nodes: 0, podsPerNode: 4",
        "faults: [{ at: 5s, kind: crash, process: machine, target: a-c }]"))
    XCTAssertEqual(
      [Metric.podsTotal, .podsStopped, .podsReplaced].map { outcome.sum($0) }, [12, 4, 4])
  }

  func testAKubeletThatIsTiedToItsAPIServerFailsWithIt() throws {
    try LongRun.require()
    let yaml = scenario(
      35, "controlPlane: a, nodes: 0, podsOnControlPlane: true, podsPerNode: 1",
      "faults: [{ at: 5s, kind: crash, process: apiServer, target: a-c }]")
    for (isLocal, count) in [(true, 1), (false, 0)] {
      let outcome = try simulate(yaml: yaml, ["localAPIServer=\(isLocal)"])
      XCTAssertEqual(outcome.sum(.nodesHealthyNotReady), Int64(count))
    }
  }

  func testAZoneLossTakesTheWorkersOfThatZone() throws {
    let yaml = scenario(
      3, "controlPlane: b, nodes: { a: [10, 0, 2] }, podsPerNode: 1",
      "faults: [{ at: 1s, kind: zoneLoss, region: a, zone: 0 }]")
    for (zone, count) in [10, 0, 2].enumerated() {
      XCTAssertEqual(
        try simulate(yaml: yaml, ["faults.0.zone=\(zone)"]).sum(.podsStopped), Int64(count))
    }
  }

  func testAnEtcdMemberInAThirdSiteKeepsTheQuorum() throws {
    try LongRun.require()
    let outcome = try simulate(
      yaml: scenario(
        70,
        "controlPlane: { a: 1, b: 1 }, etcdOnly: { c: 1 }, nodes: { a: 1, b: 1 }, podsPerNode: 2",
        "faults: [{ at: 5s, kind: regionLoss, region: a }]"))
    XCTAssertEqual(outcome.sum(.nodesTotal), 4)
    XCTAssertLessThan(outcome.seconds(.apiDowntime, .value), 15)
    XCTAssertEqual(outcome.sum(.podsReplaced), 2)
  }

  func testForcingANewClusterBringsTheAPIAndThePodsBack() throws {
    try LongRun.require()
    // In the second layout, the surviving member has no API server beside it.
    let layouts = [("{ a: 2, b: 1 }", "b-a"), ("{ a: 3, b: 1 }, etcdOnly: { c: 1 }", "c-a")]
    for (machines, survivor) in layouts {
      let outcome = try simulate(
        yaml: scenario(
          100, "controlPlane: \(machines), nodes: { a: 1, b: 1 }, podsPerNode: 2",
          """
          faults: [{ at: 5s, kind: regionLoss, region: a }]
          steps: [{ at: 25s, do: forceNewCluster, target: \(survivor), takes: 5s }]
          """))
      XCTAssertEqual(outcome.seconds(.apiRecoveredAfter), 30, accuracy: 5, machines)
      XCTAssertEqual([outcome.sum(.podsReplaced), outcome.sum(.podsMissing)], [2, 0], machines)
      XCTAssertEqual(outcome.runs[0].violations, [])
    }
  }

  func testARestoreLosesWhatCameAfterTheBackup() throws {
    try LongRun.require()
    let outcome = try simulate(
      yaml: scenario(
        70, "controlPlane: { a: 1 }, nodes: { b: 2 }, podsPerNode: 2",
        """
        steps:
          - { at: 2s, do: createDeployment, name: kept, replicas: 1 }
          - { at: 21s, do: createDeployment, name: lost, replicas: 3 }
          - { at: 30s, do: destroy, target: a-a }
          - { at: 32s, do: restoreSnapshot, members: { c: 1 }, savedEvery: 20s, takes: 2s }
        """))
    XCTAssertEqual(["Deployment", "Pod"].map { outcome.sum(.objectsLost, [.kind: $0]) }, [1, 3])
    XCTAssertEqual(outcome.seconds(.lostSpan, .value), 10, accuracy: 2)
    XCTAssertLessThan(outcome.seconds(.apiRecoveredAfter), 12)
    XCTAssertEqual(outcome.sum(.podsMissing), 0)
  }

  func testARestoreElsewhereBringsItsOwnControlPlane() throws {
    let outcome = try simulate(
      yaml: scenario(
        70, "controlPlane: { a: 1 }, nodes: { b: 1 }, podsPerNode: 2",
        """
        faults: [{ at: 12s, kind: regionLoss, region: a }]
        steps: [{ at: 15s, do: restoreSnapshot, members: { b: 1 }, savedEvery: 10s, takes: 5s }]
        """))
    XCTAssertEqual(outcome.seconds(.apiRecoveredAfter), 15, accuracy: 7)
    XCTAssertEqual(outcome.sum(.managerTakeovers, [.region: "b"]), 2)
  }

  func testARecoveryThatCannotSucceedGetsAWarning() {
    let rows: KeyValuePairs<String, String> = [
      "restoreSnapshot, members: { b: 1 }": "the restore fails",
      "forceNewCluster, target: a-a": "the new cluster has no quorum",
      "restoreSnapshot, savedEvery: 5s": "the new cluster has no quorum",
    ]
    for (step, warning) in rows {
      let yaml = scenario(
        99, "controlPlane: { a: 2, b: 1 }, nodes: 2",
        "faults: [{ at: 9s, kind: regionLoss, region: a }]\nsteps: [{ at: 20s, do: \(step) }]")
      let found = ScenarioReader.read(bytes: Array(yaml.utf8), name: "test.yaml").diagnostics
      XCTAssertEqual(found.count { $0.message.hasPrefix(warning) }, 1, step)
    }
  }

  func testPodsConvergeAfterARecoveryAtAnyMomentOfARollout() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 2, long: 6)) { draws in
      let recovery = draws.pick([
        "forceNewCluster, target: b-a", "restoreSnapshot, savedEvery: \(draws.int(in: 2...7))s",
      ])
      let yaml = scenario(
        200, "controlPlane: { a: 1, b: 1, c: 1 }, nodes: 3, podsPerNode: 3",
        """
        faults: [{ at: \(draws.int(in: 1...9))s, for: 20s, kind: partition, isolate: b }]
        steps:
          - { at: \(draws.int(in: 1...9))s, do: updateDeployment }
          - { at: \(draws.int(in: 7_000...30_000))ms, do: \(recovery), takes: 1s }
        """)
      let outcome = try simulate(yaml: yaml, seed: draws.next())
      XCTAssertEqual(outcome.runs[0].violations, [], yaml)
      XCTAssertEqual(outcome.sum(.podsMissing), 0, yaml)
      XCTAssertTrue(outcome.hasData(.apiRecoveredAfter), yaml)
    }
  }

  func testPodsOfARestartedNodeWaitForAnAPIServer() throws {
    try LongRun.require()
    let yaml = scenario(
      60, "controlPlane: { b: 1 }, nodes: { a: 1 }, podsPerNode: 2",
      """
      faults:
        - { at: 2s, for: 38s, kind: partition, isolate: a }
        - { at: 5s, for: 5s, kind: nodeLoss, region: a }
      """)
    let outcome = try simulate(yaml: yaml, ["toleration=5m", "duration=120s"])
    XCTAssertGreaterThan(outcome.seconds(.podsStoppedFor, .min), 35)
    XCTAssertEqual(outcome.sum(.podsMissing), 0)
  }

  func testAnEvictedPodRunsUntilItsKubeletIsBack() throws {
    try LongRun.require()
    let yaml = scenario(
      100, "controlPlane: { b: 1 }, nodes: { a: 1, b: 1 }, podsPerNode: 2",
      "faults: [{ at: 2s, for: 50s, kind: nodePartition, region: a }]")
    let healed = try simulate(yaml: yaml)
    XCTAssertLessThan(healed.seconds(.podsReplacedAfter), 40)
    XCTAssertGreaterThan(healed.seconds(.podsTerminatedAfter, .min), 49.9)
    XCTAssertEqual(healed.sum(.podsStillRunning), 0)
    XCTAssertEqual(try simulate(yaml: yaml, ["duration=45s"]).sum(.podsStillRunning), 2)
  }

  func testAPatchIsOneEtcdWriteHoweverSlowTheControlPlaneIs() throws {
    let outcome = try simulate(
      yaml: scenario(
        30, "controlPlane: { a: 1 }, nodes: 0",
        "faults: [{ at: 1s, kind: slowDisk, target: a, extra: 1500ms }]"))
    let writes = outcome.histogram(
      .apiEtcdRequests, filter: Labels([.init(.operation, "patch"), .init(.kind, "write")]))
    XCTAssertGreaterThan(writes.count, 10)
    XCTAssertEqual(writes.max, 1)
  }
}
