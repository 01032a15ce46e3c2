import Foundation
import Plans
import Reporting
import Results
import Runner

// Connects the runner to the command line: progress on standard error, Ctrl-C, files and errors.
extension WorkerPool {
  /// Runs the tasks with a progress meter. Reports an interruption, or throws it if no task has
  /// finished.
  ///
  /// - Parameter runs: the total to show, if a task consists of several runs.
  package func run(
    label: String, runs: Int? = nil, threads: Int, in context: CommandContext
  ) throws(CommandFailure) -> (values: [Value?], isInterrupted: Bool) {
    var meter = ProgressMeter(label: label, noun: "runs", in: context)
    context.interrupt.listen()
    func scaled(_ state: ProgressState) -> ProgressState {
      var state = state
      if let runs { (state.finished, state.total) = (Int(state.share * Double(runs)), runs) }
      return state
    }
    let values = try run(threads: threads, in: context) { state, elapsed in
      meter.update(scaled(state), elapsed: elapsed)
    }.values
    let state = scaled(progress)
    context.printProgress(meter.end(state))
    let isInterrupted = values.contains { $0 == nil }
    if isInterrupted {
      context.note("interrupted: \(state.finished) of \(state.total) runs are complete")
      if values.allSatisfy({ $0 == nil }) { throw CommandFailure(.interrupted) }
    }
    return (values, isInterrupted)
  }

  /// Runs the tasks until Ctrl-C, and prints the progress text that `show` returns.
  package func run(
    threads: Int, in context: CommandContext, show: (ProgressState, Double) -> String
  ) throws(CommandFailure) -> (values: [Value?], isStopped: Bool) {
    do throws(SimulatorBug) {
      return try run(threads: threads) { state, elapsed in
        context.printProgress(show(state, elapsed))
        return !context.interrupt.isRaised()
      }
    } catch {
      throw error.failure
    }
  }
}

extension SimulationRuns {
  /// Simulates the runs until Ctrl-C, with a progress meter.
  ///
  /// - Parameter news: returns lines to print between two updates of the meter.
  func simulate(
    label: String, noun: String, threads: Int, in context: CommandContext,
    news: () -> String = { "" },
    isLast: @escaping @Sendable (Plan, SeedResult) -> Bool = { _, _ in false }
  ) throws(CommandFailure) -> (results: [[SeedResult]], isInterrupted: Bool) {
    var meter = ProgressMeter(label: label, noun: noun, in: context)
    var last = ProgressState(finished: 0, total: runs.count, share: 0, events: 0)
    context.interrupt.listen()
    // The meter is erased before an error is printed.
    defer { context.printProgress(meter.end(last)) }
    do throws(SimulatorBug) {
      let batch = try simulate(with: context.simulator, threads: threads, isLast: isLast) {
        last = $0
        context.printProgress(meter.interrupted(by: news()) + meter.update($0, elapsed: $1))
        return !context.interrupt.isRaised()
      }
      last = batch.progress
      context.printProgress(meter.interrupted(by: news()))
      return (batch.results, batch.isStopped)
    } catch {
      throw error.failure
    }
  }
}

extension RunCache {
  /// Creates a cache of files in `folder`, and fails if none can be written there. `warn` is called
  /// once if a write fails later.
  convenience init(folder: String, warn: @escaping @Sendable (String) -> Void)
    throws(CommandFailure)
  {
    try OutputFolder(folder).prepare()
    try OutputFolder(folder).checkWritable()
    self.init(
      load: { try? InputFile.bytes(of: "\(folder)/\($0)").get() },
      save: { name, bytes in
        try OutputFile("\(folder)/\(name)").write(String(decoding: bytes, as: UTF8.self))
      },
      onFirstError: { error in
        let reason = (error as? CommandFailure)?.message ?? "\(error)"
        warn("--keep cannot save runs, so this sweep cannot be resumed. \(reason)")
      })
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
