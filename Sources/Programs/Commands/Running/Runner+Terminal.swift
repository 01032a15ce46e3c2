import FedsimPlans
import FedsimResults
import FedsimRunner

// Connects the runner to the command line: progress on standard error, Ctrl-C and errors.
extension SimulationRuns {
  /// Simulates the runs until Ctrl-C, with a progress meter. `pendingLines` returns text to print
  /// between two updates of the meter.
  func simulate(
    label: String, noun: String, stage: ProgressMeter.Stage? = nil, threads: Int,
    in context: CommandContext,
    pendingLines: () -> String = { "" },
    isLast: @escaping @Sendable (Plan, SeedResult) -> Bool = { _, _ in false }
  ) throws(CommandFailure) -> (results: [[SeedResult]], isInterrupted: Bool) {
    var meter = ProgressMeter(label: label, noun: noun, in: context)
    meter.stage = stage
    var last = ProgressState(finished: 0, total: runs.count, share: 0, events: 0)
    context.interrupt.listen()
    // The meter is erased before an error is printed.
    defer { context.printProgress(meter.end(last)) }
    let batch: (results: [[SeedResult]], progress: ProgressState, isStopped: Bool)
    do throws(SimulatorBug) {
      batch = try simulate(
        with: context.simulator, cache: context.cache, threads: threads, isLast: isLast
      ) {
        last = $0
        context.printProgress(meter.interrupted(by: pendingLines()) + meter.update($0, elapsed: $1))
        return !context.interrupt.isRaised()
      }
    } catch {
      throw error.failure
    }
    last = batch.progress
    context.printProgress(meter.interrupted(by: pendingLines()))
    try context.stopIfRunsAreMissing()
    return (batch.results, batch.isStopped)
  }
}

extension SimulatorBug {
  /// The error with which a command ends, asking for a bug report.
  package var failure: CommandFailure {
    CommandFailure(
      .simulatorBug,
      "This is a bug in fedsim: \(reason). Please report it with the scenario '\(scenario)', "
        + "seed \(seed) and version \(Tool.version).")
  }
}
