import Experiments
import Plans
import Reporting
import Results
import SimKernel
import Synchronization

/// A folder with one file for each finished run, so that a sweep can resume after an interruption.
final class RunCache: Sendable {
  private let folder: String
  private let warn: @Sendable (String) -> Void
  private let hasWarned = Atomic<Bool>(false)

  /// Creates the folder if necessary, and fails if no file can be written there. `warn` is called
  /// once if a write fails later.
  init(folder: String, warn: @escaping @Sendable (String) -> Void) throws(CommandFailure) {
    try OutputFolder(folder).prepare()
    try OutputFolder(folder).checkWritable()
    (self.folder, self.warn) = (folder, warn)
  }

  /// Returns a digest of every input of a run's result except the seed: the simulator's version,
  /// the resolved scenario, and the windows for which expectations make the run record metrics.
  static func key(of plan: Plan) -> String {
    var inputs = plan
    // Reports take these from the scenario and not from the run.
    (inputs.name, inputs.title, inputs.question, inputs.seed) = ("", "", "", 0)
    (inputs.published, inputs.rules) = (nil, [])
    let windows = plan.recordedWindows(of: nil) + plan.recordedWindows(of: .syncLag)
    var digest = RunDigest()
    digest.combine(bytes: "\(Tool.version) \(Experiment.traceFormat)".utf8)
    digest.combine(bytes: windows.map { "\($0.from)-\($0.to)" }.joined(separator: " ").utf8)
    digest.combine(bytes: ResolvedPlan(plan: inputs).text.utf8)
    digest.combine(bytes: plan.digestText.utf8)
    return digest.description
  }

  /// Returns a simulator that reads runs from the cache, and adds those that it has to simulate.
  func around(_ simulator: Simulator) -> Simulator {
    Simulator(
      run: { [self] plan, seed, control throws(SimulatorBug) in
        let path = "\(folder)/\(Self.key(of: plan))-\(seed).result.json"
        if let run = Self.run(in: path, of: plan, seed: seed) { return run }
        let run = try simulator.run(plan, seed, control)
        if run.isComplete { store(simulator.outcome(plan, [run]), at: path) }
        return run
      }, outcome: simulator.outcome)
  }

  private func store(_ outcome: Outcome, at path: String) {
    do throws(CommandFailure) {
      try OutputFile(path).write(RunReport.json(outcome))
    } catch {
      guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
      warn("--keep cannot save runs, so this sweep cannot be resumed. \(error.message)")
    }
  }

  /// Returns the run in the file at `path` if this version made it from `plan` and `seed`.
  private static func run(in path: String, of plan: Plan, seed: UInt64) -> SeedResult? {
    guard case .success(let bytes) = InputFile.bytes(of: path),
      let outcome = try? ResultFile.decode(bytes),
      outcome.savedByVersion == Tool.version, outcome.scenarioDigest == plan.scenarioDigest
    else { return nil }
    return outcome.runs.first { $0.isComplete && $0.seed == seed }
  }
}
