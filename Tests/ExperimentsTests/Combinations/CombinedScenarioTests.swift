import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimScenarioFormat

/// Any valid combination of features runs to its report, and violates no invariant.
final class CombinedScenarioTests: XCTestCase {
  /// The number of scenarios that CI runs. They must contain every kind of event and operation.
  private static let sampleCount: UInt64 = 120

  /// The kinds that the reader accepts only with a Kubernetes cluster.
  private static let needingKubernetes: Set<String> = [
    "kind: nodeLoss", "kind: nodePartition", "kind: podCrash",
  ]

  /// The settings under which convergence is not checked: the design does not promise it, or a lost
  /// member or an alarm can outlast the run.
  private static let excusingDivergence: [String] = [
    "strategy: none", "naiveMirror", "make-mirror", "linkerd", "argocd", "wave:", "do: destroy",
    "quota:",
  ]

  private func hasQuietEnding(seed: UInt64) -> Bool { seed.isMultiple(of: 5) }

  /// Returns the first scenario for `seed` that the reader accepts. One with a quiet ending must
  /// also be expected to converge.
  private func validScenario(seed: UInt64) throws -> String {
    let attempts: Range<UInt64> = 0..<40
    let isQuiet = hasQuietEnding(seed: seed)
    let candidates = attempts.lazy.map {
      CombinedScenario(seed: seed &+ $0 << 32, hasQuietEnding: isQuiet).yaml
    }.filter { !isQuiet || !Self.excusingDivergence.contains(where: $0.contains) }
    return try XCTUnwrap(
      candidates.first { ScenarioReader.read(bytes: Array($0.utf8), name: "a.yaml").plan != nil })
  }

  func testTheSampleHasEveryKindOfStepFaultOperationAndStrategy() throws {
    try LongRun.require()
    let faults = try XCTUnwrap(ScenarioSchema.faultKeys.object.variants).cases
    let steps = try XCTUnwrap(ScenarioSchema.stepKeys.object.variants).cases
    var kinds: [String] = faults.map { "kind: \($0.value)" }
    kinds += steps.map { "do: \($0.value)" }
    kinds += LoadPlan.Operation.allCases.map { "operation: \($0.rawValue)" }
    kinds += FederationStrategy.allCases.map { "strategy: \($0.rawValue)" }
    let text = try (1...Self.sampleCount).map(validScenario).joined()
    let drawn = text.matches(of: /(?:kind|do|operation|strategy): \w+/).map { String($0.output) }
    XCTAssertEqual(Set(kinds).subtracting(drawn), Self.needingKubernetes)
  }

  func testNothingTrapsNoInvariantIsViolatedAndNoShareExceedsTheWhole() throws {
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: Self.sampleCount, long: 500)) {
      let yaml = try validScenario(seed: seed)
      let found = try problems(of: yaml, seed: seed)
      XCTAssertEqual(found, [], "FEDSIM_SEED=\(seed) repeats this scenario:\n\(yaml)")
    }
  }

  /// Runs the scenario in another process, so that a trap fails only this seed.
  private func problems(of yaml: String, seed: UInt64) throws -> [String] {
    var problems: [String] = []
    try withFolder { folder in
      try write(yaml, to: "\(folder)/a.yaml")
      let run = try Programs.fastest().run(
        "fedsim run a.yaml --seeds \(seed)..\(seed) --export json=result.json", in: folder)
      guard let text = try? read("\(folder)/result.json") else {
        return problems.append("exit code \(run.status): \(run.output.suffix(600))")
      }
      if run.status != 0 { problems.append("exit code \(run.status)") }
      let result = try JSONParser.parseStrictly(Array(text.utf8))
      problems += try XCTUnwrap(result["violations"]?.elements).map { $0.text(.line) }
      for list in [result["scorecard"], result["metrics"], result["phases"]?["metrics"]] {
        problems += try XCTUnwrap(list?.elements).filter(isImpossibleShare).map { $0.text(.line) }
      }
      guard hasQuietEnding(seed: seed) else { return }
      let untested = try XCTUnwrap(result["runs"]?.elements?.first?["untested"]?.elements)
      if untested.contains(where: { $0.string == "federation.converged" }) {
        problems.append("the ending is too short or not quiet, so convergence was not checked")
      }
    }
    return problems
  }

  /// Returns whether `figure`, a metric or a row of the scorecard, is a share outside 0 to 100%.
  private func isImpossibleShare(_ figure: JSONNode) -> Bool {
    // The headroom is an increase of the demand, and not a part of a whole.
    let metric = figure["metric"] ?? figure["id"]
    guard figure["unit"]?.string == "ppm", metric?.string != "client.headroom",
      let partsPerMillion = figure["value"]?.number?.integer
    else { return false }
    return !(0...1_000_000).contains(partsPerMillion)
  }
}
