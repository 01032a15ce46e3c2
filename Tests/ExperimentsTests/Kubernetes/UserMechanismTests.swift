import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// Kept connections, entries, volumes, locks, autoscaled pods, and faults that aim at pods.
final class UserMechanismTests: XCTestCase {
  private func scenario(
    _ seconds: Int, cluster: String = "nodes: 6", service: String, load: String = "", _ rest: String
  ) -> String {
    """
    duration: \(seconds)s
    regions: [a]
    kubernetes: { controlPlane: { a: 1 }, podsPerNode: 0, nodeGrace: 20s, rollout: false,
      etcd: { heartbeat: 500ms, electionTimeout: 2500ms }, \(cluster) }
    services: [{ name: shop, \(service) }]
    load: [{ from: a, operation: call, timeout: 1s, arrivals: { poisson: 20/s }\(load) }]
    \(rest)
    """
  }

  private let lostNode: String = "faults: [{ at: 10s, kind: nodeLoss, service: shop }]"

  private func rootCauses(_ outcome: Outcome, _ blocker: Blocker) -> Int64 {
    outcome.sum(.callRootCauses, [.kind: blocker.rawValue])
  }

  func testAKeptConnectionEndsOnlyAsItsProtocolSays() throws {
    try LongRun.require()
    try forEverySeed(LongRun.choose(quick: 1, sample: 1, long: 5)) { seed in
      func run(_ kind: String) throws -> Outcome {
        let load = ", inCluster: true, connection: \(kind), connectionCount: 60"
        return try simulate(
          yaml: scenario(90, service: "replicas: 6", load: load, lostNode), seed: seed)
      }
      let (pool, http2, pings) = try (run("pool"), run("http2"), run("http2Pings"))
      XCTAssertTrue((1...30).contains(pool.sum(.callsFailed)))
      XCTAssertTrue(
        http2.hasData(.unrecovered, filter: Labels.none.with(kind: Metric.callDowntime.rawValue)))
      XCTAssertGreaterThan(rootCauses(http2, .keptConnection), http2.sum(.callsFailed) * 9 / 10)
      XCTAssertEqual(pings.seconds(.callDowntime, .value), 45, accuracy: 6)
    }
  }

  func testALoadBalancerSendsCallsToADeadNodeUnderEveryRouting() throws {
    try LongRun.require()
    for routing in ["any", "region", "zone"] {
      let yaml = scenario(60, service: "replicas: 6, routing: \(routing)", lostNode)
      XCTAssertGreaterThan(try simulate(yaml: yaml).sum(.callFailures, [.kind: "deadNode"]), 50)
      let inside = try simulate(yaml: yaml, ["load.inCluster=true"])
      XCTAssertEqual(inside.sum(.callFailures, [.kind: "deadNode"]), 0)
    }
  }

  func testAVolumeWaitsSixMinutesUnlessItsNodeIsOutOfServiceOrBack() throws {
    try LongRun.require()
    let yaml = scenario(
      480, cluster: "nodes: 6, deleteLostNodesAfter: 5s", service: "replicas: 1, volumes: true",
      lostNode)
    let waiting = try simulate(yaml: yaml, ["load.arrivals.poisson=2/s"])
    XCTAssertEqual(waiting.seconds(.podsStoppedFor), 20 + 55 + 360, accuracy: 25)
    XCTAssertGreaterThan(rootCauses(waiting, .volumeDetach), waiting.sum(.callsFailed) * 7 / 10)
    let tainted = try simulate(yaml: yaml, ["outOfServiceAfter=10s", "duration=110s"])
    XCTAssertLessThan(tainted.seconds(.podsStoppedFor), 20 + 55 + 15)
    XCTAssertEqual(tainted.runs[0].violations, [])
    let returned = try simulate(yaml: yaml, ["faults.0.for=120s", "duration=160s"])
    XCTAssertEqual(returned.seconds(.podsStoppedFor), 124, accuracy: 4)
  }

  func testAPrimaryWithALockNeedsTheAPIButNoGracePeriod() throws {
    try LongRun.require()
    try forEverySeed(LongRun.choose(quick: 1, sample: 1, long: 5)) { seed in
      let outage = "faults: [{ at: 10s, for: 50s, kind: crash, process: apiServer, target: a }]"
      func downtime(_ kind: String, _ faults: String) throws -> Double {
        let yaml = scenario(
          90, service: "replicas: 3, replication: \(kind)", load: ", inCluster: true", faults)
        return try simulate(yaml: yaml, ["nodeGrace=70s"], seed: seed).seconds(
          .callDowntime, .value)
      }
      XCTAssertEqual(try downtime("primary", outage), 0)
      XCTAssertEqual(try downtime("lock", outage), 39, accuracy: 8)
      XCTAssertEqual(try downtime("lock", lostNode), 27, accuracy: 6)
    }
  }

  func testAnAutoscalerAddsPodsAndNodesButNeedsTheAPI() throws {
    try LongRun.require()
    let yaml = scenario(
      200, cluster: "nodes: 3, maxPods: 2, autoscaler: { nodeStart: 20s, maxNodesPerZone: 4 }",
      service: "replicas: 3, podRate: 2/s, maxReplicas: 20, targetUtilization: 60%", "")
    let scaled = try simulate(yaml: yaml)
    XCTAssertTrue((11...17).contains(scaled.sum(.podsAutoscaled)), "\(scaled.sum(.podsAutoscaled))")
    XCTAssertGreaterThan(scaled.sum(.nodesAdded), 3)
    XCTAssertLessThan(scaled.seconds(.callDowntime, .value), 150)
    let frozen = try simulate(
      yaml: yaml,
      ["duration=60s", #"faults=[{"at":"1s","kind":"crash","process":"apiServer","target":"a"}]"#])
    XCTAssertEqual(frozen.sum(.podsAutoscaled), 0)
  }

  func testACrashedPodLeavesItsServiceAtOnceAndReturns() throws {
    try LongRun.require()
    let crash = "faults: [{ at: 5s, for: 20s, kind: podCrash, service: shop }]"
    XCTAssertLessThan(
      try simulate(yaml: scenario(40, service: "replicas: 2", crash)).sum(.callsFailed), 5)
    let alone = try simulate(yaml: scenario(40, service: "replicas: 1", crash))
    XCTAssertEqual(alone.seconds(.callDowntime, .value), 22, accuracy: 1)
    XCTAssertEqual(alone.sum(.podsMissing), 0)
  }

  func testACutOfTheKubeletsAloneEmptiesTheService() throws {
    try LongRun.require()
    let yaml = scenario(
      90, cluster: "nodes: 3", service: "replicas: 3",
      "faults: [{ at: 5s, for: 50s, kind: nodePartition, count: 3 }]")
    // A node that returns can still have the emptied slice for a moment.
    XCTAssertLessThan(try simulate(yaml: yaml).sum(.callsFailed), 20)
    let emptied = try simulate(yaml: yaml, ["faults.0.kubeletsOnly=true"])
    XCTAssertGreaterThan(rootCauses(emptied, .markedNodes), 400)
    XCTAssertFalse(emptied.hasData(.unrecovered))
  }

  func testOnlyAProbeThatSeesErrorsLeavesABadVersion() throws {
    try LongRun.require()
    let yaml = """
      duration: 60s
      regions: [{ name: a, rtt: { b: 20ms } }, b]
      kubernetes:
        - { name: one, controlPlane: { a: 1 }, nodes: 1, podsPerNode: 0 }
        - { name: two, controlPlane: { b: 1 }, nodes: 1, podsPerNode: 0 }
      services: [{ name: shop, replicas: 2, globalBalancer: { preset: anycast, seesErrors: true } }]
      load: [{ from: a, operation: call, arrivals: { poisson: 10/s } }]
      steps: [{ at: 5s, do: updateDeployment, group: one, defect: errors }]
      """
    XCTAssertEqual(try simulate(yaml: yaml).seconds(.callDowntime, .value), 8, accuracy: 4)
    let blind = try simulate(yaml: yaml, ["services.0.globalBalancer.seesErrors=false"])
    XCTAssertGreaterThan(blind.seconds(.callDowntime, .value), 45)
  }

  func testCombinationsThatCannotWorkAreRefused() {
    let cases: [(overrides: [String], message: String)] = [
      (["services.0.maxReplicas=9"], "needs \"podRate\""),
      (["services.0.maxReplicas=2", "services.0.podRate=5/s"], "is below the 4 replicas"),
      (["faults.0.count=5"], "has only 4 pods"), (["faults.0.zone=0"], "cannot be used with"),
    ]
    for (overrides, message) in cases {
      let json = overrides.map { $0.replacing(/(\w+):\s/) { "\"\($0.output.1)\": " } }
      let yaml = scenario(20, service: "replicas: 4", lostNode)
      let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "test.yaml", overrides: json)
      XCTAssertNil(read.plan, message)
      XCTAssertTrue(
        read.diagnostics.contains { $0.message.contains(message) }, "\(read.diagnostics)")
    }
  }

  func testTheRegionsOfOneClusterKeepTheirPodsThroughARolloutAndAScaling() throws {
    let yaml = """
      duration: 50s
      regions: [a, { name: b, rtt: { a: 10ms } }]
      kubernetes: { controlPlane: { a: 1 }, nodes: { a: 3, b: 3 }, podsPerNode: 0 }
      services: [{ name: shop, endpoints: { a: 6, b: 2 }, routing: region }]
      load: [{ from: a, operation: call, arrivals: { poisson: 5/s } }]
      steps: [{ at: 2s, do: updateDeployment }, { at: 25s, do: scaleDeployment, replicas: 12 }]
      faults: [{ at: 45s, kind: regionLoss, region: b }]
      """
    let outcome = try simulate(yaml: yaml)
    XCTAssertEqual(["a", "b"].map { outcome.sum(.podsTotal, [.region: $0]) }, [6, 2])
    XCTAssertEqual(outcome.sum(.podsStopped), 3)
  }

  func testAnAnycastProxyEndsKeptConnectionsAtItsEdge() throws {
    try LongRun.require()
    for (balancer, downtime) in [("anycast", 12.5), ("{ interval: 5s, ttl: 0s }", 35)] {
      let outcome = try SmallClusters.run(
        "", clusters: Array(SmallClusters.fleet.dropFirst()), for: 40,
        faults: "{ at: 5s, kind: regionLoss, region: b }",
        services: "{ name: shop, replicas: 4, globalBalancer: \(balancer) }",
        "load: [{ from: b, operation: call, connection: http2, arrivals: { fixed: 20/s } }]")
      XCTAssertEqual(outcome.seconds(.callDowntime, .value), downtime, accuracy: 3, balancer)
    }
  }
}
