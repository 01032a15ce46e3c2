import Experiments
import Plans
import Results
import ScenarioFormat

/// The functions that turn plans into results; tests put quick ones in their place.
package struct Simulator: Sendable {
  /// One run; it throws only what is a bug of ours.
  package var run: @Sendable (Plan, _ seed: UInt64, RunControl) throws(SimulatorBug) -> SeedResult
  /// All runs of one scenario, in ascending order of seed.
  package var outcome: @Sendable (Plan, [SeedResult]) -> Outcome
}

/// A checked plan that could not be run.
package struct SimulatorBug: Error {
  package let scenario: String
  package let seed: UInt64
  package let reason: String

  package init(scenario: String, seed: UInt64, reason: String) {
    (self.scenario, self.seed, self.reason) = (scenario, seed, reason)
  }

  package var failure: CommandFailure {
    CommandFailure(
      .simulatorBug,
      "This is a bug in fedsim: \(reason). Please report it with the scenario '\(scenario)', "
        + "seed \(seed) and version \(Tool.version).")
  }
}

extension Simulator {
  /// The simulator proper.
  package static let experiments = Simulator(
    run: { plan, seed, control throws(SimulatorBug) in
      do throws(ExperimentError) {
        return try Experiment(plan: plan).run(seed: seed, control: control)
      } catch {
        throw SimulatorBug(scenario: plan.name, seed: seed, reason: "\(error)")
      }
    },
    outcome: { plan, runs in Experiment(plan: plan).outcome(of: runs) })
}
