import FedsimResults
import FedsimTestSupport
import XCTest

/// GitOps controllers as pods, pipelines that promote a version, and Flux's health checks.
final class GitOpsPodTests: XCTestCase {
  private typealias Small = SmallClusters
  private let update: String = "{ at: 3s, do: updateDeployment }"
  private let ownControllers: [String] = ["flux", "argocd, perCluster: true"]

  private func loseZone(under tool: String, _ keys: String = "", seed: UInt64) throws -> Outcome {
    try simulate(
      yaml: """
        duration: 9m
        kubernetes: { controlPlane: "aws:us-east-1", nodes: 6, podsPerNode: 0, events: false,
          etcd: { heartbeat: 500ms, electionTimeout: 2500ms }\(keys) }
        gitops: { tool: \(tool), webhook: true }
        services: [{ name: shop, replicas: 6 }]
        faults: [{ at: 20s, for: 8m, kind: zoneLoss, region: "aws:us-east-1", zone: 0 }]
        """, seed: seed)
  }

  func testAControllerIsReplacedAsItsKindOfWorkloadIs() throws {
    try LongRun.require()
    try forEverySeed(LongRun.isSample ? 1 : 3) { seed in
      let argo = try loseZone(under: "argocd", seed: seed)
      XCTAssertEqual(argo.seconds(.deployBlocked, .value), 490, accuracy: 15)
      // The pod is not one of the application's, which are replaced after their toleration.
      XCTAssertLessThan(argo.seconds(.podsStoppedFor), 420)
      let flux = try loseZone(under: "flux", seed: seed)
      XCTAssertEqual(flux.seconds(.deployBlocked, .value), 420, accuracy: 30)
      let deleted = try loseZone(under: "argocd", ", deleteLostNodesAfter: 30s", seed: seed)
      XCTAssertLessThan(deleted.seconds(.deployBlocked, .value), 200)
    }
  }

  func testArgoCDHasNoStandbyInAHubWithoutWorkers() throws {
    try LongRun.require()
    for (keys, blocked) in LongRun.cases([("", 82.0), (", outOfServiceAfter: 5s", 35)]) {
      let hub = Small.cluster("hub", in: "all", nodes: 0, ", managers: a, nodeGrace: 20s\(keys)")
      let outcome = try Small.run(
        "gitops: { tool: argocd, cluster: hub }", clusters: [Small.cluster("one", in: "b"), hub],
        for: 100, faults: "{ at: 5s, for: 80s, kind: regionLoss, region: a }")
      XCTAssertEqual(
        outcome.seconds(.deployBlocked, .value), blocked, accuracy: keys.isEmpty ? 4 : 25)
    }
  }

  func testEveryCommitThatWaitsForASkippedClusterCountsAsBlocked() throws {
    let outcome = try Small.run(
      "gitops: { tool: flux, webhook: true, wave: 1, skipAfter: 8s }", for: 45,
      steps: "\(update), { at: 25s, do: updateDeployment }",
      faults: "{ at: 2s, kind: regionLoss, region: b }")
    XCTAssertEqual(outcome.seconds(.deployBlocked, .value), 16, accuracy: 1)
  }

  func testAPipelineNeverPromotesAVersionThatIsNotHealthy() throws {
    try LongRun.require()
    try forEverySeed(LongRun.choose(quick: 1, sample: 1, long: 8)) { seed in
      for tool in ownControllers {
        let outcome = try Small.run(
          "gitops: { tool: \(tool), webhook: true, wave: 1, skipAfter: 1s }", for: 40,
          steps:
            "{ at: 3s, do: updateDeployment, defect: unready }, { at: 15s, do: updateDeployment }",
          seed: seed)
        XCTAssertEqual(outcome.sum(.blastRadius, [.kind: "rollout"]), 500_000, tool)
        XCTAssertGreaterThan(
          outcome.seconds(until: "applied", in: "two"),
          outcome.seconds(until: "complete", in: "one"))
      }
    }
  }

  func testALostClusterBlocksThePromotionUnlessItIsSkipped() throws {
    try LongRun.require()
    for tool in ownControllers {
      func run(_ keys: String) throws -> Outcome {
        try Small.run(
          "gitops: { tool: \(tool), webhook: true, wave: 1\(keys) }", for: 25, steps: update,
          faults: "{ at: 2s, kind: regionLoss, region: b }")
      }
      let (blocked, skipped) = try (run(""), run(", skipAfter: 10s"))
      XCTAssertEqual(blocked.sum(.rolloutsUnfinished, [.cluster: "two", .kind: "notApplied"]), 1)
      XCTAssertEqual(blocked.seconds(.deployBlocked, .value), 23, accuracy: 1)
      XCTAssertEqual(skipped.seconds(until: "applied", in: "two"), 11.5, accuracy: 1.5)
      XCTAssertEqual(skipped.seconds(.deployBlocked, .value), 10, accuracy: 1)
      XCTAssertEqual(try run(", skipAfter: 1h").sum(.deployBlocked), blocked.sum(.deployBlocked))
    }
  }

  func testFluxWaitsForHealthChecksOnlyIfItIsToldTo() throws {
    try LongRun.require()
    let services = ["good", "bad1", "bad2"].map { "{ name: \($0), replicas: 2 }" }
    let steps = """
      { at: 2s, do: updateDeployment, name: bad1, defect: unready },
      { at: 2s, do: updateDeployment, name: bad2, defect: unready },
      { id: good, at: 10s, do: updateDeployment, name: good }
      """
    for (keys, delay) in [("", 0.0), (", wait: 30s", 0), (", wait: 30s, workers: 2", 22)] {
      let outcome = try Small.run(
        "gitops: { tool: flux, webhook: true\(keys) }", clusters: [Small.cluster("one", in: "b")],
        for: 40, steps: steps, services: services.joined(separator: ", "))
      XCTAssertEqual(outcome.seconds(until: "applied", in: "one"), delay, accuracy: 1, keys)
    }
  }
}
