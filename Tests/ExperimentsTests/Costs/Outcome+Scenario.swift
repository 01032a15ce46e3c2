import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimStatistics
import XCTest

extension Outcome {
  /// Runs the scenario with the top-level `keys` once, and checks that it violates no invariant.
  static func ofScenario(_ keys: String) throws -> Outcome {
    let read = ScenarioReader.read(bytes: Array("{ \(keys) }".utf8), name: "test.json")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(keys)")
    let outcome = try plan.simulated()
    XCTAssertEqual(outcome.runs[0].violations, [], keys)
    return outcome
  }

  /// Returns a statistic of a duration in milliseconds; NaN if there is no sample.
  func milliseconds(_ metric: Metric, _ stat: Statistic, filter: Labels = .none) -> Double {
    value(metric, stat, filter: filter).merged.map { Double($0) / 1e6 } ?? .nan
  }
}
