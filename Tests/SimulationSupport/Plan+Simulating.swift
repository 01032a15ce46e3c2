import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import Foundation
import XCTest

extension Plan {
  /// Simulates the plan once. If `FEDSIM_PROGRAMS` names a release build, that program does the
  /// work, which is much faster. The plan must be as `ScenarioReader` returned it.
  ///
  /// Only the low 53 bits of `seed` are used, because the command line accepts no more.
  public func simulated(seed: UInt64 = 1) throws -> Outcome {
    let seed = seed & (1 << 53 - 1)
    guard Programs.hasRelease else {
      return outcome(of: [try Experiment(plan: self).run(seed: seed)])
    }
    // Unlike a report in JSON, a kept run needs no scorecard, causes or verdict.
    let folder = FileManager.default.temporaryDirectory.appending(path: "fedsim-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let arguments = ["run", "-", "--seeds", "\(seed)..\(seed)", "--keep", folder.path, "-q"]
    _ = try Programs.release().output(of: arguments, input: document)
    let files = try FileManager.default.contentsOfDirectory(atPath: folder.path)
    let kept = try XCTUnwrap(files.first { $0.hasSuffix(".result.json") })
    let saved = try ResultFile.decode(Array(Data(contentsOf: folder.appending(path: kept))))
    XCTAssertEqual(saved.scenarioDigest, scenarioDigest, "The release build ran another scenario.")
    return outcome(of: saved.runs)
  }
}

/// Reads the scenario `yaml`, which may also be JSON, with `overrides`, simulates it once, and
/// checks that no invariant is violated. Unlike `ScenarioTesting`, it uses the release build if
/// there is one, and returns the internal result.
public func simulate(yaml: String, _ overrides: [String] = [], seed: UInt64 = 1) throws -> Outcome {
  let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "test.yaml", overrides: overrides)
  let plan = try XCTUnwrap(read.plan, "\(read.diagnostics.map(\.message))\n\(yaml)")
  let outcome = try plan.simulated(seed: seed)
  XCTAssertEqual(outcome.runs[0].violations, [], yaml)
  return outcome
}
