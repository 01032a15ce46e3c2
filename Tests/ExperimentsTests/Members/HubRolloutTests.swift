import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// Deployments that are applied at a hub, and run in Kubernetes clusters.
final class HubRolloutTests: XCTestCase {
  private typealias Small = SmallClusters
  private let update: String = "{ at: 3s, do: updateDeployment }"
  private let users: String = "load: [{ from: [a], operation: call, arrivals: { fixed: 5/s } }]"

  private func karmada(_ keys: String = "", mode: String = "pull") -> String {
    "federation: { preset: karmada-\(mode), hub: hub\(keys) }"
  }

  func testARolloutTakesALocalOnePlusTheWayThereAndBack() throws {
    try LongRun.require()
    let member = Small.cluster("one", in: "b")
    let local = try Small.run("", clusters: [member], for: 15, steps: update)
    for mode in ["pull", "push"] {
      let hub = try Small.run(
        karmada(mode: mode), clusters: [Small.fleet[0], member], for: 15, steps: update)
      let stages = [("placed", "hub"), ("applied", "one"), ("ready", "one"), ("complete", "one")]
      let times = (stages + [("complete", "hub")]).map { hub.seconds(until: $0, in: $1) }
      XCTAssertEqual(times, times.sorted(), mode)
      XCTAssertEqual(times[1] - times[0], 0.04, accuracy: 0.02, mode)
      XCTAssertEqual(times[3] - times[1], local.seconds(.rolloutTime), accuracy: 0.15, mode)
      // The status returns, and the hub makes three to ten calls of 7 ms to aggregate it.
      XCTAssertEqual(times[4] - times[3], 0.085, accuracy: 0.04, mode)
    }
  }

  func testEveryPresetRunsAServiceWithoutRelisting() throws {
    try LongRun.require()
    let hubs = [
      "karmada-push", "karmada-pull", "karmada-1.11", "ocm", "clusternet", "kubefed",
      "federation-v1", "fedsim", "argocd", "fleet",
    ]
    let peers = ["lighthouse", "clustermesh", "linkerd", "istio", "consul-peering"]
    for preset in LongRun.sample(LongRun.cases(hubs) + LongRun.cases(peers), every: 3) {
      // Open Cluster Management polls the status every minute or two in clusters this small.
      let keys = preset == "ocm" ? ", controllers: { reportEvery: 1s }" : ""
      let outcome = try Small.run(
        "federation: { preset: \(preset)\(keys) }", for: 16, steps: update, users)
      XCTAssertEqual(outcome.sum(.rolloutsUnfinished), 0, preset)
      XCTAssertEqual(outcome.value(.podStartup, .count).merged, 8, preset)
      XCTAssertEqual(outcome.sum(.federationResyncs), 0, preset)
      XCTAssertEqual(outcome.sum(.callsFailed), 0, preset)
    }
  }

  func testReplicationTakesLongerThanInLightClustersOnlyByTheLocalAPI() throws {
    try LongRun.require()
    let rest = "load: [{ from: a, operation: put, arrivals: { poisson: 2/s } }]"
    let full = try Small.run(karmada(), for: 15, rest)
    let light = try simulate(
      yaml: """
        duration: 15s
        \(Small.regions)
        groups: [{ name: hub, members: { a: 1 } }, { name: one, members: { b: 1 } },
          { name: two, members: { c: 1 } }]
        \(karmada())
        \(rest)
        """)
    let extra = full.seconds(.syncLag, .mean) - light.seconds(.syncLag, .mean)
    XCTAssertEqual(extra, 0.012, accuracy: 0.015)
  }

  func testAStuckWaveStopsTheLaterOnesUntilAGoodVersionFollows() throws {
    try LongRun.require()
    let bad = "{ at: 3s, do: updateDeployment, defect: unready }"
    let waves = karmada(", placement: { wave: 1 }")
    let stuck = try Small.run(waves, for: 25, steps: bad, users)
    XCTAssertEqual(stuck.sum(.rolloutsUnfinished, [.cluster: "one", .kind: "badVersion"]), 1)
    XCTAssertEqual(stuck.sum(.rolloutsUnfinished, [.cluster: "two", .kind: "notApplied"]), 1)
    XCTAssertEqual(stuck.sum(.blastRadius, [.kind: "rollout"]), 500_000)
    XCTAssertEqual(stuck.sum(.readyCapacity), 875_000)
    let atOnce = try Small.run(karmada(), for: 10, steps: bad, users)
    XCTAssertEqual(atOnce.sum(.blastRadius, [.kind: "rollout"]), 1_000_000)
    let repaired = try Small.run(
      waves, for: 30, steps: bad + ", { at: 12s, do: updateDeployment, id: fix }")
    XCTAssertEqual(repaired.sum(.rolloutsUnfinished, [.load: "fix"]), 0)
    XCTAssertEqual(repaired.sum(.podsMissing), 0)
  }

  func testAVersionThatPassesItsProbePassesEveryWave() throws {
    try LongRun.require()
    let outcome = try Small.run(
      karmada(", placement: { wave: 1 }"), for: 25,
      steps: "{ at: 3s, do: updateDeployment, defect: errors }", users)
    XCTAssertEqual(outcome.sum(.blastRadius, [.kind: "rollout"]), 1_000_000)
    XCTAssertGreaterThan(outcome.sum(.callsFailed), 50)
    XCTAssertEqual(outcome.sum(.callFailures, [.kind: "badVersion"]), outcome.sum(.callsFailed))
  }

  func testTheHubCreatesScalesAndDeletesDeploymentsOfAnySize() throws {
    try LongRun.require()
    let members = ["one": "b", "two": "c"].sorted(by: <).map {
      Small.cluster($0, in: $1, nodes: 3, ", podStart: 0s, calls: 1000/s")
    }
    let outcome = try Small.run(
      karmada(), clusters: [Small.fleet[0]] + members, for: 22,
      steps: """
        { at: 2s, do: createDeployment, name: job, replicas: 4 },
        { at: 4s, do: deleteDeployment, name: job }, { at: 6s, do: scaleDeployment, replicas: 520 }
        """)
    XCTAssertEqual(outcome.sum(.stepsFailed), 0)
    XCTAssertEqual(outcome.value(.podStartup, .count).merged, 4 + 512)
  }

  func testFailoverStartsRealPodsAndTheBalancerFindsThem() throws {
    try LongRun.require()
    let outcome = try Small.run(
      karmada(", evictAfter: 5s, placement: { clusters: 1, prefer: [one] }"), for: 75,
      faults: "{ at: 5s, kind: regionLoss, region: b }",
      services: "{ name: shop, replicas: 8, globalBalancer: anycast }",
      "load: [{ from: a, operation: call, timeout: 1s, arrivals: { fixed: 5/s } }]")
    let started =
      outcome.value(.failover, .min, filter: Labels([.init(.kind, "started")])).merged ?? 0
    XCTAssertEqual(Double(started) / 1e9, 45, accuracy: 11)
    XCTAssertEqual(
      outcome.value(.podStartup, .count, filter: Labels([.init(.cluster, "two")])).merged, 8)
    XCTAssertEqual(outcome.seconds(.callDowntime, .value), Double(started) / 1e9 + 3, accuracy: 4)
  }

  func testFencingStopsThePodsOnlyWhileTheMembersAPIWorks() throws {
    try LongRun.require()
    let design =
      "federation: { preset: fedsim, hub: hub, evictAfter: 5s, fenceAfter: 20s,"
      + " placement: { clusters: 1, prefer: [one] } }"
    let cut = "{ at: 5s, kind: partition, isolate: b }"
    let fenced = try Small.run(design, for: 75, faults: cut)
    XCTAssertEqual(fenced.seconds(.doubleRun), 0)
    let stuck = try Small.run(
      design, for: 75, faults: cut + ", { at: 5s, kind: crash, target: b }")
    XCTAssertGreaterThan(stuck.seconds(.doubleRun), 10)
  }

  func testNoPodIsMissingWhenAnEvictedClusterReturnsAndStopsItsDuplicates() throws {
    let divisions = [
      "divided", "duplicated, clusters: 1, prefer: [b]", "duplicated, regions: 1, prefer: [b]",
    ]
    for division in divisions {
      let outcome = try simulate(
        yaml: """
          duration: 150s
          \(Small.regions)
          groups: [{ name: l, perRegion: 1, heartbeat: 1s, electionTimeout: 5s }]
          federation: { preset: karmada-pull, hub: a, evictAfter: 0s,
            placement: { division: \(division) }, services: [{ name: shop, replicas: 6 }] }
          load: [{ from: c, operation: resolve, arrivals: { every: 5s } }]
          faults: [{ at: 5s, for: 70s, kind: partition, isolate: b }]
          """, seed: 1)
      XCTAssertGreaterThan(outcome.seconds(.doubleRun), 10, division)
      let losses = outcome.histogram(.aftermath, filter: Labels([.init(.kind, "lostRun")]))
      XCTAssertEqual(losses.count, 0, division)
    }
  }

  func testADeletionAfterALongPauseIsACauseOfTheHubsWrites() throws {
    let outcome = try simulate(
      yaml: """
        duration: 200s
        \(Small.regions)
        groups: [{ name: l, perRegion: 1, heartbeat: 1s, electionTimeout: 5s }]
        federation: { preset: karmada-pull, hub: a, placement: { deletion: foreground },
          services: [{ name: shop, replicas: 2 }] }
        load: [{ from: c, operation: resolve, arrivals: { every: 5s } }]
        steps: [{ at: 180s, do: deleteDeployment, name: shop }]
        """, seed: 1)
    XCTAssertEqual(outcome.runs[0].violations.map(\.text), [])
    XCTAssertEqual(outcome.sum(.rolloutsUnfinished), 0)
  }

  func testPodsThatFencingStopsAreMissing() throws {
    try LongRun.require()
    let outcome = try Small.run(
      karmada(", evictAfter: 60s, fenceAfter: 15s"), for: 40,
      faults: "{ at: 2s, kind: regionLoss, region: a }", users)
    let fenced = outcome.value(.aftermath, .min, filter: Labels([.init(.kind, "fenced")])).merged
    XCTAssertEqual(
      outcome.seconds(.capacityShortFor, .value), 38 - Double(try XCTUnwrap(fenced)) / 1e9,
      accuracy: 2)
  }

  func testThePresetDecidesWhenAManualEditIsReverted() throws {
    try LongRun.require()
    let edit = "{ at: 3s, do: scaleDeployment, replicas: 1, group: one }"
    for (preset, seconds) in [("karmada-pull", 0.0), ("karmada-push", 0), ("kubefed", 10)] {
      let outcome = try Small.run("federation: { preset: \(preset) }", for: 20, steps: edit, users)
      XCTAssertEqual(outcome.seconds(.drift), seconds, accuracy: 0.3, preset)
      XCTAssertEqual(outcome.sum(.podsMissing), 0, preset)
      if seconds > 0 { XCTAssertEqual(outcome.value(.podStartup, .count).merged, 3) }
    }
  }

  func testPodsCallTheEndpointsThatAnotherClusterExports() throws {
    try LongRun.require()
    let services =
      "{ name: shop, endpoints: { one: 2 }, dependsOn: db }, "
      + "{ name: db, endpoints: { two: 2 } }"
    let drain = "{ at: 8s, do: scaleDeployment, name: db, replicas: 0, group: two }"
    for design in ["federation: { preset: clustermesh }", karmada()] {
      let outcome = try Small.run(design, for: 16, steps: drain, services: services, users)
      XCTAssertEqual(outcome.seconds(.callLatency, .p50), 0.04 + 0.06, accuracy: 0.01, design)
      XCTAssertEqual(Double(outcome.sum(.callsSucceeded)), 40, accuracy: 3, design)
      XCTAssertEqual(outcome.sum(.callFailures, [.kind: "noEndpoint"]), outcome.sum(.callsFailed))
    }
  }

  func testLightMembersRunAndReportPodsBesideFullOnes() throws {
    try LongRun.require()
    let outcome = try Small.run(
      karmada(", placement: { wave: 1 }"), clusters: [Small.fleet[0], Small.fleet[2]], for: 25,
      steps: "{ at: 3s, do: updateDeployment, defect: errors }",
      "groups: [{ name: light, members: { b: 1 } }]\n" + users)
    XCTAssertEqual(outcome.sum(.rolloutsUnfinished), 0)
    // The light member has the first wave, and is the nearest to the users.
    XCTAssertGreaterThan(outcome.seconds(until: "applied", in: "two"), 2)
    XCTAssertEqual(outcome.seconds(.callLatency, .p50), 0.04, accuracy: 0.01)
    XCTAssertGreaterThan(outcome.sum(.callFailures, [.kind: "badVersion"]), 50)
  }

  func testReadyPodsConvergeToTheTotalUnderRandomFaults() throws {
    try LongRun.require()
    let designs = [
      "strategy: hubPull, health: karmadaPull, evictAfter: 1s",
      "strategy: hubPush, health: karmadaPush, evictAfter: 1s, placement: { wave: 1 }",
      "strategy: peerWatch", "strategy: broker", "strategy: snapshotDiff", "strategy: gossip",
      "strategy: naiveMirror",
    ]
    for (index, design) in LongRun.sample(designs.enumerated(), every: 3) {
      var draws = Draws(seed: UInt64(index), .operations, 0)
      let faults = (0..<3).map { _ in
        let region = ["a", "b", "c"][Int(draws.below(3))]
        let kinds = [
          "regionLoss, region: \(region)", "partition, isolate: \(region)",
          "crash, target: \(region)", "crash, process: apiServer, target: \(region)",
          "crash, process: agent, target: a",
        ]
        let (start, length) = (3 + draws.below(20), 1 + draws.below(55))
        return "{ at: \(start)s, for: \(length)s, kind: \(kinds[Int(draws.below(5))]) }"
      }
      let outcome = try Small.run(
        "federation: { \(design) }", for: 190,
        steps: "{ at: 20s, do: updateDeployment }, { at: 90s, do: scaleDeployment, replicas: 11 }",
        faults: faults.joined(separator: ", "),
        """
        load: [{ from: [a], operation: call, arrivals: { fixed: 1/s } },
          { from: [a, b], operation: put, arrivals: { poisson: 1/s } }]
        expect: [{ metric: client.capacity, during: [185s, 190s], above: 0% }]
        """)
      let capacity = outcome.value(.readyCapacity, .value, window: outcome.rules[0].window).merged
      XCTAssertEqual(capacity, 11 * 1_000_000 / 8, "\(design) \(faults)")
    }
  }

  func testAServiceNeedNotHaveTheNameOfADNSLabel() throws {
    for preset in LongRun.cases(["karmada-pull", "lighthouse"]) {
      let outcome = try Small.run(
        "federation: { preset: \(preset) }", for: 5,
        services: "{ name: Web_Shop.v2, replicas: 2 }, { name: api, replicas: 2 }", users)
      XCTAssertGreaterThan(outcome.sum(.callsSucceeded), 0, preset)
      XCTAssertEqual(outcome.sum(.callsFailed), 0, preset)
    }
  }
}
