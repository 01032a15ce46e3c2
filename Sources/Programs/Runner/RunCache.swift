import Experiments
import Plans
import Results
import ScenarioFormat
import SimKernel
import Synchronization

/// A cache with one file per finished run, so that work can resume after an interruption.
package final class RunCache: Sendable {
  private let load: @Sendable (String) -> [UInt8]?
  private let save: @Sendable (String, [UInt8]) throws -> Void
  private let onFirstError: @Sendable (any Error) -> Void
  private let hasFailed = Atomic<Bool>(false)

  /// Creates a cache on top of a store of named files. A failure of `save` does not stop the work.
  package init(
    load: @escaping @Sendable (_ name: String) -> [UInt8]?,
    save: @escaping @Sendable (_ name: String, [UInt8]) throws -> Void,
    onFirstError: @escaping @Sendable (any Error) -> Void
  ) {
    (self.load, self.save, self.onFirstError) = (load, save, onFirstError)
  }

  /// Returns a digest of every input of a run's result except the seed: the simulator's version,
  /// the resolved scenario, and the time windows in which metrics are recorded.
  package static func key(of plan: Plan) -> String {
    var inputs = plan
    // Reports take these from the scenario and not from the run.
    (inputs.name, inputs.title, inputs.question, inputs.seed) = ("", "", "", 0)
    (inputs.published, inputs.rules) = (nil, [])
    let windows = plan.recordedWindows(of: nil) + plan.recordedWindows(of: .syncLag)
    var digest = RunDigest()
    digest.combine(bytes: "\(Release.version) \(Experiment.traceFormat)".utf8)
    digest.combine(bytes: windows.map { "\($0.from)-\($0.to)" }.joined(separator: " ").utf8)
    digest.combine(plan.needsMetricsByLoad ? 1 : 0 as Int64)
    digest.combine(bytes: ResolvedPlan(plan: inputs).text.utf8)
    digest.combine(bytes: plan.digestText.utf8)
    return digest.description
  }

  /// Returns a simulator that reads runs from the cache, and adds those that it has to simulate.
  package func wrapping(_ simulator: Simulator) -> Simulator {
    Simulator(
      run: { [self] plan, seed, control throws(SimulatorBug) in
        let name = "\(Self.key(of: plan))-\(seed).result.json"
        if let run = cachedRun(name, of: plan, seed: seed) { return run }
        let run = try simulator.run(plan, seed, control)
        if run.isComplete { store(simulator.outcome(plan, [run]), as: name) }
        return run
      }, outcome: simulator.outcome)
  }

  private func store(_ outcome: Outcome, as name: String) {
    do {
      try save(name, ResultFile.encode(outcome, exitCode: nil))
    } catch {
      if !hasFailed.exchange(true, ordering: .relaxed) { onFirstError(error) }
    }
  }

  /// Returns the run that is stored as `name` if this version made it from `plan` and `seed`.
  private func cachedRun(_ name: String, of plan: Plan, seed: UInt64) -> SeedResult? {
    guard let bytes = load(name), let outcome = try? ResultFile.decode(bytes),
      outcome.savedBy.version == Release.version, outcome.scenarioDigest == plan.scenarioDigest
    else { return nil }
    return outcome.runs.first { $0.isComplete && $0.seed == seed }
  }
}
