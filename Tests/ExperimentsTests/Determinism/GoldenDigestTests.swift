import Dispatch
import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

/// Runs give the digests that are pinned in the repository, on any machine. A change that is meant
/// to alter runs needs an unreleased `Release.traceFormat`; `.ci/update` then rewrites the digests.
final class GoldenDigestTests: XCTestCase {
  func testRunsGiveTheirPinnedDigests() throws {
    let runs = Family.allCases.flatMap { family in
      (1...4).map { (name: "\(family.rawValue) \($0)", plan: family.plan, seed: UInt64($0)) }
    }
    let digests = self.digests(of: runs)
    XCTAssertEqual(Set(digests.values).count, runs.count, "runs failed or are alike")
    try PinnedDigests(path: "Tests/ExperimentsTests/testdata/golden-digests.txt")
      .check(digests, traceFormat: Experiment.traceFormat)
  }

  /// `GalleryTests` pins the digests of all shipped scenarios with the release build. This
  /// test runs some of them, unaltered, with the debug build.
  func testTheDebugBuildAgreesWithTheReleaseBuildForEveryStrategy() throws {
    let outages = [
      "broker", "federated", "gossip", "hub-pull", "hub-push", "naive-mirror", "snapshot-diff",
    ]
    let names = ["election-storm", "watch-across-regions"] + outages.map { "region-outage-\($0)" }
    let runs = try names.map { name in
      let bytes = Array(try Repository.text(of: "scenarios/\(name).json").utf8)
      let plan = try XCTUnwrap(ScenarioReader.read(bytes: bytes, name: name).plan, name)
      return (name: "\(name) \(plan.scenarioDigest)", plan: plan, seed: plan.seed)
    }
    XCTAssertEqual(
      Set(runs.compactMap(\.plan.federation?.strategy)), Set(FederationStrategy.allCases))
    let sample = runs.filter { [nil, .peerWatch].contains($0.plan.federation?.strategy) }
    let chosen = LongRun.choose(quick: [runs[0]], sample: sample, long: runs)
    let (pinned, digests) = (try PinnedDigests.scenarios().digests, digests(of: chosen))
    for run in chosen { XCTAssertEqual(digests[run.name] ?? "failed", pinned[run.name], run.name) }
  }

  /// Simulates the runs concurrently. Dispatch's threads have only 512 KiB of stack on macOS, so
  /// each run gets a thread with the stack of the program's workers.
  private func digests(of runs: [(name: String, plan: Plan, seed: UInt64)]) -> [String: String] {
    let digests = Mutex<[String: String]>([:])
    let running = DispatchGroup()
    for run in runs {
      running.enter()
      let thread = Thread {
        let digest = try? Experiment(plan: run.plan).run(seed: run.seed).digest
        digests.withLock { $0[run.name] = digest }
        running.leave()
      }
      thread.stackSize = 16 << 20
      thread.start()
    }
    running.wait()
    return digests.withLock { $0 }
  }
}
