import Foundation
import Plans
import Results
import Runner

// Connects the runner to the command line: progress on standard error, Ctrl-C, files and errors.
extension SimulationRuns {
  /// Simulates the runs until Ctrl-C, with a progress meter. `pendingLines` returns text to print
  /// between two updates of the meter.
  func simulate(
    label: String, noun: String, threads: Int, in context: CommandContext,
    pendingLines: () -> String = { "" },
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
        context.printProgress(meter.interrupted(by: pendingLines()) + meter.update($0, elapsed: $1))
        return !context.interrupt.isRaised()
      }
      last = batch.progress
      context.printProgress(meter.interrupted(by: pendingLines()))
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
