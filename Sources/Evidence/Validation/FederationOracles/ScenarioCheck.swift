import FedsimExperiments
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// A measurement of a scenario, and the range that the real system's rule predicts for it.
struct ScenarioCheck {
  let name: String
  let range: ClosedRange<Double>
  let mean: Double
  let unit: String
  let rule: String
  let source: String
  let scenario: PresetScenario
  let measure: (Outcome) -> Double

  init(
    _ name: String, _ range: ClosedRange<Double>, mean: Double? = nil, _ unit: String, rule: String,
    source: String, _ scenario: PresetScenario, measure: @escaping (Outcome) -> Double
  ) {
    (self.name, self.range, self.unit, self.rule) = (name, range, unit, rule)
    (self.source, self.scenario, self.measure) = (source, scenario, measure)
    self.mean = mean ?? (range.lowerBound + range.upperBound) / 2
  }

  /// Simulates the scenario `runs` times. A run that fails or has a violation counts as infinite.
  func runAndCompare(seed: UInt64, runs: Int) -> OracleRow {
    let experiment = scenario.experiment
    let values = (0..<runs).map { n -> Double in
      var draws = FederationOracle.draws(seed, 700, n)
      guard let run = try? experiment.run(seed: draws.next()), run.violations.isEmpty else {
        return .infinity
      }
      return measure(experiment.plan.outcome(of: [run]))
    }
    // About 3.5 standard errors of a uniform distribution over the range.
    let tolerance = (range.upperBound - range.lowerBound) / Double(min(runs, 16)).squareRoot()
    return OracleRow(
      name: name, rule: rule, unit: unit,
      expected: .init(range: range, mean: mean, tolerance: tolerance, isAbsolute: true),
      simulated: .init(values), source: source)
  }
}
