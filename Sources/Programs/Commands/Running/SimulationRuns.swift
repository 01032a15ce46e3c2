import Experiments
import Plans
import Results
import SimKernel

/// The runs of some scenarios under some seeds.
struct SimulationRuns: Sendable {
  struct Run: Sendable {
    /// Index into the scenarios.
    let scenario: Int
    let seed: UInt64
  }

  let plans: [Plan]
  /// In the order in which they begin.
  let runs: [Run]

  /// All scenarios under the same seeds, seed by seed, so that whoever stops early has pairs.
  init(_ plans: [Plan], seeds: [UInt64]) {
    self.plans = plans
    runs = seeds.flatMap { seed in plans.indices.map { Run(scenario: $0, seed: seed) } }
  }

  /// Scenario by scenario, each under seeds of its own.
  init(_ plans: [Plan], seedsOf seeds: (Plan) -> [UInt64]) {
    self.plans = plans
    runs = plans.enumerated().flatMap { index, plan in
      seeds(plan).map { Run(scenario: index, seed: $0) }
    }
  }

  /// Returns the number of runs that `results` lack or hold only in part.
  func unfinishedCount(_ results: [[SeedResult]]) -> Int {
    runs.count - results.joined().count(where: \.isComplete)
  }

  /// Simulates them, and returns the results of each scenario in ascending order of seed. Ctrl-C
  /// stops runs between two events; what they came to counts.
  ///
  /// - Parameter news: lines to write between two updates of the progress.
  /// - Parameter isLast: runs after the first result for which it holds are left out.
  func simulate(
    label: String, noun: String, threads: Int, in context: CommandContext,
    news: () -> String = { "" },
    isLast: @escaping @Sendable (Plan, SeedResult) -> Bool = { _, _ in false }
  ) throws(CommandFailure) -> (results: [[SeedResult]], isInterrupted: Bool) {
    let (plans, runs, simulator) = (plans, runs, context.simulator)
    let controls = runs.map { _ in RunControl() }
    let pool = WorkerPool(
      count: runs.count,
      work: { number throws(SimulatorBug) -> SeedResult in
        let run = runs[number]
        return try simulator.run(plans[run.scenario], run.seed, controls[number])
      },
      isLast: { number, result in isLast(plans[runs[number].scenario], result) },
      cancel: { number in controls[number].stop() })
    let asked = runs.reduce(0.0) { $0 + Double(plans[$1.scenario].duration.nanoseconds) }
    func simulated(_ state: ProgressState) -> ProgressState {
      let reached = controls.reduce(0.0) { $0 + Double($1.simulatedNanoseconds) }
      return ProgressState(
        finished: state.finished, total: state.total,
        share: asked > 0 ? min(reached / asked, 1) : 0,
        events: controls.reduce(0) { $0 &+ $1.events })
    }
    var meter = ProgressMeter(label: label, noun: noun, in: context)
    context.interrupt.listen()
    // What was drawn is erased before an error is told.
    defer { context.printProgress(meter.end(simulated(pool.progress))) }
    let (values, isStopped) = try pool.run(threads: threads, in: context) { state, elapsed in
      meter.interrupted(by: news()) + meter.update(simulated(state), elapsed: elapsed)
    }
    context.printProgress(meter.interrupted(by: news()))
    var found: [[SeedResult]] = plans.map { _ in [] }
    for case (let run, let result?) in zip(runs, values)
    where result.isComplete || result.events > 0 {
      found[run.scenario].append(result)
    }
    return (found, isStopped)
  }
}
