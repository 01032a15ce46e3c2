import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimObservers

/// What users see of failures in one Kubernetes cluster with three zones.
final class EndUserTests: XCTestCase {
  private let zoneLoss: String = "{ at: 10s, kind: zoneLoss, region: site, zone: 0 }"

  /// Returns a scenario whose short timers and rare heartbeats make it cheap to run.
  private func scenario(
    for seconds: Int, _ services: String, cluster: String = "nodes: 6", load: String = "",
    rate: Int = 20, faults: String, _ rest: String = ""
  ) -> String {
    """
    duration: \(seconds)s
    regions: [{ name: site, zones: 3, rtt: { core: 2ms } }, core]
    kubernetes: { controlPlane: { core: 1 }, etcd: { heartbeat: 1s, electionTimeout: 5s },
      users: [core], probes: false, events: false, podsPerNode: 0, nodeGrace: 20s, toleration: 5s,
      taintEvery: 1s, \(cluster) }
    services: [\(services)]
    load: [{ from: core, operation: call, timeout: 1s, arrivals: { poisson: \(rate)/s }\(load) }]
    faults: [\(faults)]
    \(rest)
    """.replacing("nodes: 6", with: "nodes: { site: 6 }")
  }

  private func downtime(_ outcome: Outcome) -> Double { outcome.seconds(.callDowntime, .value) }

  func testTheShareOfFailedCallsIsThatOfTheDeadPodsThatAreListed() throws {
    try LongRun.require()
    let expect = "expect: [{ metric: client.call.okRatio, during: [11s, 20s], above: 0% }]"
    let yaml = scenario(for: 45, "{ name: a, replicas: 12 }", rate: 200, faults: zoneLoss, expect)
    for (retries, share) in [(0, 1.0 / 3), (2, 1.0 / 27)] {
      let outcome = try simulate(
        yaml: yaml, ["load.0.retries=\(retries)", "load.0.inCluster=true", "load.0.from=site"])
      let ratio = outcome.value(.callOKRatio, .value, window: outcome.rules[0].window).merged ?? 0
      // Three standard deviations of 1,800 calls.
      let error = 3 * (share * (1 - share) / 1_800).squareRoot()
      XCTAssertEqual(1 - Double(ratio) / 1e6, share, accuracy: error)
      XCTAssertEqual(outcome.sum(.callFailures, [.kind: "deadPod"]), outcome.sum(.callsFailed))
      guard retries == 0 else { continue }
      XCTAssertEqual(downtime(outcome), outcome.seconds(.podsOutOfServiceAfter), accuracy: 1)
      XCTAssertEqual(outcome.sum(.readyCapacity), 666_666)
      XCTAssertEqual(outcome.sum(.headroom), 500_000)
    }
  }

  func testNeitherARolloutNorALossOfTheQuorumFailsACall() throws {
    try LongRun.require()
    for routing in ["any", "zone", "local"] {
      let outcome = try simulate(
        yaml: scenario(
          for: 70, "{ name: a, replicas: 4, routing: \(routing) }",
          faults: "{ at: 25s, kind: crash, process: machine, target: core }",
          "steps: [{ at: 8s, do: updateDeployment }]"))
      XCTAssertGreaterThan(outcome.sum(.callsSucceeded), 1_000)
      XCTAssertEqual(outcome.sum(.callsFailed), 0, routing)
      XCTAssertGreaterThan(outcome.seconds(.apiDowntime, .value), 40)
    }
  }

  func testLocalRoutingFailsOnlyUntilTheLoadBalancerHasNoticed() throws {
    try LongRun.require()
    for routing in ["zone", "local"] {
      let check = "nodeCheck: { interval: 2s, timeout: 1s, threshold: 3 }"
      let outcome = try simulate(
        yaml: scenario(
          for: 25, "{ name: a, replicas: 12, routing: \(routing), \(check) }", rate: 100,
          faults: zoneLoss))
      XCTAssertEqual(downtime(outcome), 6, accuracy: 1.2, routing)
      XCTAssertEqual(outcome.sum(.callFailures, [.kind: "deadNode"]), outcome.sum(.callsFailed))
    }
  }

  func testDemandAboveTheRateOfThePodsFails() throws {
    try LongRun.require()
    for (podRate, share) in [(10, 0.0), (4, 0.52)] {
      let outcome = try simulate(
        yaml: scenario(
          for: 40, "{ name: a, replicas: 12, podRate: \(podRate)/s }", rate: 100, faults: ""))
      XCTAssertEqual(1 - Double(outcome.sum(.callOKRatio)) / 1e6, share, accuracy: 0.05)
      XCTAssertEqual(outcome.sum(.peakPodRate), 8_333)
    }
  }

  func testTheAdviceIgnoresARecoveryAndFollowsAScaling() throws {
    try LongRun.require()
    let service = "{ name: a, replicas: 12, podRate: 10/s }"
    let loss = "{ at: 8s, for: 10s, kind: regionLoss, region: site }"
    let returned = try simulate(yaml: scenario(for: 40, service, faults: loss))
    XCTAssertEqual([returned.sum(.headroom), returned.sum(.neededReplicas)], [0, 3])
    XCTAssertGreaterThan(returned.sum(.callFailures, [.kind: "noSite"]), 150)
    let step = "steps: [{ at: 8s, do: scaleDeployment, replicas: 1 }]"
    XCTAssertEqual(
      try simulate(yaml: scenario(for: 20, service, faults: "", step)).sum(.neededReplicas), 3)
  }

  func testWhatKeepsLostPodsFromBeingReplaced() throws {
    try LongRun.require()
    let deleting = "nodes: 6, deleteLostNodesAfter: 0s"
    let cases: [(service: String, cluster: String, seconds: Int, missing: Int64)] = [
      ("", "nodes: 6", 50, 0), (", spread: hard", "nodes: 6", 50, 2),
      (", spread: hard", deleting, 115, 0), ("", "nodes: 6, maxPods: 1", 50, 2),
      (", volumes: true", "nodes: 6", 50, 2), (", volumes: true", deleting, 115, 2),
    ]
    for (service, cluster, seconds, missing) in cases {
      let outcome = try simulate(
        yaml: scenario(
          for: seconds, "{ name: a, replicas: 6\(service) }", cluster: cluster, rate: 1,
          faults: zoneLoss))
      XCTAssertEqual(outcome.sum(.podsMissing), missing, service + cluster)
      XCTAssertEqual(outcome.sum(.nodesShort), cluster.contains("maxPods") ? 2 : 0)
      XCTAssertEqual(outcome.runs[0].violations, [])
    }
  }

  func testAStatefulPodMovesWithinItsZoneOnceItsNodeIsDeleted() throws {
    try LongRun.require()
    let yaml = scenario(
      for: 115, "{ name: a, replicas: 6, volumes: true }", rate: 1,
      faults: "{ at: 10s, kind: nodeLoss, count: 1 }")
    XCTAssertEqual(try simulate(yaml: yaml).sum(.podsMissing), 1)
    XCTAssertEqual(
      try simulate(yaml: yaml, ["deleteLostNodesAfter=5s", "outOfServiceAfter=20s"]).sum(
        .podsMissing), 0)
  }

  func testTheAutoscalerWaitsForALostZoneUnlessThatCountsAsUnhealthy() throws {
    try LongRun.require()
    for (nodes, missing) in [(6, 1), (12, 0)] {
      let autoscaler = "autoscaler: { scanEvery: 2s, nodeStart: 3s }"
      let outcome = try simulate(
        yaml: scenario(
          for: 65, "{ name: a, replicas: \(nodes) }",
          cluster: "nodes: { site: \(nodes) }, maxPods: 1, \(autoscaler)", rate: 1, faults: zoneLoss
        ))
      XCTAssertEqual(outcome.sum(.podsMissing), Int64(missing))
      XCTAssertEqual(outcome.sum(.nodesAdded), Int64(nodes / 3 - missing))
    }
  }

  func testTheAutoscalerStopsWhileNearlyHalfOfTheNodesAreNotReady() throws {
    let outcome = try simulate(
      yaml: scenario(
        for: 70, "{ name: a, replicas: 6 }",
        cluster: "nodes: 6, maxPods: 1, autoscaler: { scanEvery: 2s, nodeStart: 3s }", rate: 1,
        faults: zoneLoss + ", { at: 10s, kind: zoneLoss, region: site, zone: 1 }"))
    XCTAssertGreaterThan(outcome.sum(.podsEvicted), 0)
    XCTAssertEqual(outcome.sum(.nodesAdded), 0)
    XCTAssertGreaterThan(outcome.seconds(.autoscalerStopped, .value), 30)
  }

  func testAServiceIsDownWhileItsDatabaseHasNoLeader() throws {
    try LongRun.require()
    func run(_ database: String, _ faults: String, _ rest: String = "") throws -> Outcome {
      let check = "routing: zone, nodeCheck: { interval: 1s, timeout: 100ms, threshold: 1 }"
      let services = "{ name: a, replicas: 6, dependsOn: db, \(check) }, { name: db, \(database) }"
      return try simulate(yaml: scenario(for: 60, services, faults: faults, rest))
    }
    let (quorum, primary) = (
      "replicas: 3, replication: quorum, failoverTime: 8s",
      "replicas: 2, replication: primary, failoverTime: 8s"
    )
    XCTAssertEqual(downtime(try run(quorum, zoneLoss)), 8, accuracy: 0.5)
    let promoted = try run(primary, zoneLoss)
    XCTAssertEqual(downtime(promoted), promoted.seconds(.nodesNotReadyAfter, .min) + 8, accuracy: 6)
    XCTAssertGreaterThan(promoted.sum(.callFailures, [.kind: "noLeader", .service: "db"]), 300)
    let second = ", { at: 10s, kind: zoneLoss, region: site, zone: 1 }"
    XCTAssertGreaterThan(downtime(try run(quorum, zoneLoss + second)), 48)
    XCTAssertGreaterThan(downtime(try run("replicas: 1, volumes: true", zoneLoss)), 48)
    let updated = try run(quorum, "", "steps: [{ at: 8s, do: updateDeployment, name: db }]")
    XCTAssertEqual(updated.sum(.callsFailed), 0)
    XCTAssertEqual(updated.seconds(.rolloutTime), 6, accuracy: 1.5)
  }

  func testEveryCallEndsAndOnlyRunningPodsAnswerUnderRandomFaults() throws {
    try LongRun.require()
    for seed in UInt64(1)...LongRun.choose(quick: 2, sample: 2, long: 8) {
      var draws = Draws(seed: seed, .plan, 0)
      var losses: [(zone: Int, from: Int64, to: Int64)] = []
      let faults = (0..<4).map { _ -> String in
        let (at, length, zone) = (6 + draws.below(40), 1 + draws.below(30), draws.below(3))
        let kind = Int(draws.below(5))
        if kind < 2 { losses.append((Int(zone), Int64(at), Int64(at + length))) }
        let kinds = [
          "zoneLoss, region: site, zone: \(zone)", "nodeLoss, region: site, zone: \(zone)",
          "nodePartition, count: 2", "partition, isolate: site", "crash, target: core",
        ]
        return "{ at: \(at)s, for: \(length)s, kind: \(kinds[kind]) }"
      }
      let routing = ["any", "zone", "region", "local"][Int(seed) % 4]
      let yaml = scenario(
        for: 80,
        "{ name: a, replicas: 6, routing: \(routing), dependsOn: db }, "
          + "{ name: db, replicas: 3, volumes: true }",
        cluster: "nodes: 6, maxPods: 2, deleteLostNodesAfter: 0s, autoscaler: { nodeStart: 3s }",
        load: ", retries: \(seed % 2)", faults: faults.joined(separator: ", "),
        "steps: [{ at: 7s, do: updateDeployment }]\nwarmup: 0s"
      ).replacing("poisson", with: "fixed")
      let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "test.yaml")
      let plan = try XCTUnwrap(read.plan, "\(read.diagnostics.map(\.message))")
      var simulation = try Simulation(plan: plan, seed: seed)
      simulation.observers.probe = Probe(loadCount: 0)
      simulation.start()
      simulation.run()
      let outcome = plan.outcome(of: [simulation.result(isComplete: true)])
      let ended = [Metric.callsSucceeded, .callsFailed, .callsPending].map { outcome.sum($0) }
      XCTAssertEqual(ended.reduce(0, +), 80 * 20, yaml)
      XCTAssertEqual(outcome.sum(.callFailures), ended[1])
      XCTAssertEqual(outcome.runs[0].violations, [], yaml)
      let table = simulation.system.context.endpoints
      for call in simulation.observers.probe?.calls ?? [] {
        guard case .answered(let pod?) = call.outcome else { continue }
        let zone = table.places[table.place(ofPod: pod)].zone
        let wasLost = losses.contains {
          $0.zone == zone && call.began >= .zero + .seconds($0.from)
            && call.ended <= .zero + .seconds($0.to)
        }
        XCTAssertFalse(wasLost, yaml)
      }
    }
  }
}
