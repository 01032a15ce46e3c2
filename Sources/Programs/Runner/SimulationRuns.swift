import Experiments
import Plans
import Results
import SimKernel

/// A batch of runs, each of one scenario with one seed.
package struct SimulationRuns: Sendable {
  package struct Run: Sendable {
    /// The index into `plans`.
    let scenario: Int
    let seed: UInt64
  }

  package let plans: [Plan]
  /// The runs in the order in which they start.
  package let runs: [Run]

  /// Orders the runs by seed, so that an interrupted batch still has comparable results.
  package init(_ plans: [Plan], seeds: [UInt64]) {
    self.plans = plans
    runs = seeds.flatMap { seed in plans.indices.map { Run(scenario: $0, seed: seed) } }
  }

  /// Orders the runs by scenario, each with its own seeds.
  package init(_ plans: [Plan], seedsOf seeds: (Plan) -> [UInt64]) {
    self.plans = plans
    runs = plans.enumerated().flatMap { index, plan in
      seeds(plan).map { Run(scenario: index, seed: $0) }
    }
  }

  /// Returns the number of runs that are missing from `results` or incomplete.
  package func unfinishedCount(_ results: [[SeedResult]]) -> Int {
    runs.count - results.joined().count(where: \.isComplete)
  }

  /// Simulates the runs, and returns the results of each scenario in the order of its seeds. If
  /// `observe` stops the work, runs in progress end at their next event and return partial results.
  ///
  /// - Parameter isLast: whether a result makes all later runs unnecessary.
  package func simulate(
    with simulator: Simulator, threads: Int,
    isLast: @escaping @Sendable (Plan, SeedResult) -> Bool, observe: ProgressObserver
  ) throws(SimulatorBug) -> (results: [[SeedResult]], progress: ProgressState, isStopped: Bool) {
    let (plans, runs) = (plans, runs)
    let controls = runs.map { _ in RunControl() }
    let pool = WorkerPool(
      count: runs.count,
      work: { number throws(SimulatorBug) -> SeedResult in
        let run = runs[number]
        return try simulator.run(plans[run.scenario], run.seed, controls[number])
      },
      isLast: { number, result in isLast(plans[runs[number].scenario], result) },
      cancel: { number in controls[number].stop() })
    let totalNanoseconds = runs.reduce(0.0) { $0 + Double(plans[$1.scenario].duration.nanoseconds) }
    func withSimulatedTimeProgress(_ state: ProgressState) -> ProgressState {
      let reached = controls.reduce(0.0) { $0 + Double($1.simulatedNanoseconds) }
      return ProgressState(
        finished: state.finished, total: state.total,
        share: totalNanoseconds > 0 ? min(reached / totalNanoseconds, 1) : 0,
        events: controls.reduce(0) { $0 &+ $1.events })
    }
    let (values, isStopped) = try pool.run(threads: threads) {
      observe(withSimulatedTimeProgress($0), $1)
    }
    var found: [[SeedResult]] = plans.map { _ in [] }
    for case (let run, let result?) in zip(runs, values)
    where result.isComplete || result.events > 0 {
      found[run.scenario].append(result)
    }
    return (found, withSimulatedTimeProgress(pool.progress), isStopped)
  }
}
