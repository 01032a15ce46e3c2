import FedsimResults
import FedsimTestSupport
import XCTest

/// Argo CD and Flux on simulated clusters. `GitOpsControllerTests` covers their long timers.
final class GitOpsRunTests: XCTestCase {
  private typealias Small = SmallClusters
  private let update: String = "{ at: 3s, do: updateDeployment }"

  func testBothToolsWorkWithNoFurtherKeyOnAStretchedCluster() throws {
    try LongRun.require()
    for (tool, longest) in [("argocd", 181.0), ("flux", 64)] {
      let cluster = Small.cluster("all", in: "all", nodes: 3).replacing("Node: 0", with: "Node: 1")
      let outcome = try simulate(
        yaml: "\(Small.regions)\nkubernetes: \(cluster)\ngitops: { tool: \(tool) }")
      XCTAssertLessThan(outcome.seconds(until: "fetched", in: "all"), longest, tool)
      XCTAssertEqual(outcome.sum(.rolloutsUnfinished), 0, tool)
      XCTAssertEqual(outcome.value(.podStartup, .count).merged, 3, tool)
    }
  }

  func testArgoCDMakesThreeRoundTripsToAClusterAndFluxNone() throws {
    try LongRun.require()
    for (tool, roundTrip) in [("argocd", 0.08), ("flux", 0)] {
      let outcome = try Small.run(
        "gitops: { tool: \(tool), webhook: true }", for: 12, steps: update)
      let (fetched, applied) = ("fetched", "applied")
      let time =
        outcome.seconds(until: applied, in: "two") - outcome.seconds(until: fetched, in: "two")
      // The patch is stored half a round trip before its response arrives.
      XCTAssertEqual(time, 2.5 * roundTrip + 0.015, accuracy: 0.02, tool)
      XCTAssertLessThan(outcome.seconds(until: fetched, in: "two"), 0.7, tool)
    }
  }

  func testALostManagementClusterStopsArgoCDButNotFlux() throws {
    try LongRun.require()
    let (loss, commit) = (
      "{ at: 2s, kind: regionLoss, region: a }", "{ at: 5s, do: updateDeployment }"
    )
    let argo = try Small.run(
      "gitops: { tool: argocd, interval: 5s }", for: 25, steps: commit, faults: loss)
    XCTAssertEqual(argo.sum(.rolloutsUnfinished, [.kind: "notApplied"]), 2)
    XCTAssertEqual(argo.seconds(.deployBlocked, .value), 23, accuracy: 1)
    let flux = try Small.run(
      "gitops: { tool: flux, interval: 5s }", for: 25, steps: commit, faults: loss)
    XCTAssertEqual([flux.sum(.rolloutsUnfinished), flux.sum(.deployPartlyBlocked)], [0, 0])
    let lostGit = try Small.run(
      "gitops: { tool: flux, interval: 5s, repository: a }", for: 25, steps: commit, faults: loss)
    XCTAssertEqual(lostGit.sum(.rolloutsUnfinished, [.kind: "notApplied"]), 2)
  }

  func testAnUnreachableClusterHoldsAWorkerAndKeepsItsReplicas() throws {
    try LongRun.require()
    func run(workers: Int) throws -> Outcome {
      try Small.run(
        "gitops: { tool: argocd, webhook: true, workers: \(workers) }", for: 60, steps: update,
        faults: "{ at: 2s, kind: regionLoss, region: b }")
    }
    XCTAssertLessThan(try run(workers: 2).seconds(until: "applied", in: "two"), 1)
    let held = try run(workers: 1)
    XCTAssertEqual(held.seconds(until: "applied", in: "two"), 42, accuracy: 3)
    XCTAssertEqual(held.value(.podStartup, .count).merged, 4)
    XCTAssertEqual(held.sum(.blastRadius, [.kind: "controlPlane"]), 500_000)
  }

  func testAProgressiveSyncStopsOnlyAtAClusterThatHasNoticedTheCommit() throws {
    try LongRun.require()
    for seed in UInt64(1)...LongRun.choose(quick: 1, sample: 2, long: 8) {
      let outcome = try Small.run(
        "gitops: { tool: argocd, interval: 1s, wave: 1 }", for: 70,
        steps: "{ at: 3s, do: updateDeployment, defect: unready }", seed: seed)
      let lead =
        outcome.seconds(until: "fetched", in: "one") - outcome.seconds(until: "fetched", in: "two")
      // The second step overtakes the first if it notices the commit clearly earlier.
      XCTAssertEqual(
        outcome.sum(.blastRadius, [.kind: "rollout"]), lead > 0.35 ? 1_000_000 : 500_000)
    }
  }

  func testALostClusterBlocksTheWavesAfterItButNotThoseBeforeIt() throws {
    let designs = [
      "gitops: { tool: argocd, wave: 1 }",
      "federation: { preset: karmada-pull, placement: { wave: 1 } }",
    ]
    for design in designs {
      let shares = try ["b", "c"].map { region in
        let outcome = try Small.run(
          design, for: 8, faults: "{ at: 2s, kind: regionLoss, region: \(region) }")
        XCTAssertEqual(outcome.sum(.nodesShort), 0)
        return outcome.sum(.blastRadius, [.kind: "controlPlane"])
      }
      XCTAssertEqual(shares, [1_000_000, 500_000], design)
    }
  }

  func testAManualEditLastsUntilTheToolAppliesAgain() throws {
    try LongRun.require()
    let edit = "{ at: 3s, do: scaleDeployment, replicas: 1, group: one }"
    func drift(_ keys: String) throws -> Double {
      try Small.run("gitops: { tool: \(keys) }", for: 20, steps: edit).seconds(.drift)
    }
    XCTAssertEqual(try drift("argocd"), 17, accuracy: 0.2)
    XCTAssertLessThan(try drift("argocd, selfHeal: true"), 0.3)
    XCTAssertEqual(try drift("argocd, selfHeal: true, wave: 1"), 17, accuracy: 0.2)
    XCTAssertLessThan(try drift("flux, applyInterval: 10s"), 10.6)
  }
}
