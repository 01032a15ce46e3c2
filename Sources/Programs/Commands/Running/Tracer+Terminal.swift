import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimTracing
import Foundation

extension Tracer {
  /// Runs `work` until Ctrl-C, with a progress meter on standard error. `absence` words the error
  /// for a run that has only the given subjects of Raft.
  static func run<Trace>(
    _ plan: Plan, from source: ScenarioSource, seed: UInt64, _ context: CommandContext,
    absence: ([TraceSubject]) -> String = { _ in "" }, work: (Tracer) throws(TraceError) -> Trace
  ) throws(CommandFailure) -> Trace {
    var meter = ProgressMeter(label: "trace \(plan.name)", noun: "runs", in: context)
    var state = ProgressState(finished: 0, total: 2, share: 0, events: 0)
    let start = ContinuousClock.now
    context.explain("simulating \(plan.name), seed \(seed)")
    context.interrupt.listen()
    defer { context.printProgress(meter.end(state)) }
    let tracer = Tracer(plan: plan, seed: seed) { share in
      (state.finished, state.share) = (Int(share * 2), share)
      context.printProgress(meter.update(state, elapsed: (.now - start) / .seconds(1)))
      return !context.interrupt.isRaised()
    }
    do throws(TraceError) {
      let trace = try work(tracer)
      (state.finished, state.share) = (2, 1)
      return trace
    } catch {
      switch error {
      case .interrupted: throw CommandFailure(.interrupted)
      case .failed(let error):
        throw SimulatorBug(scenario: plan.name, seed: seed, reason: "\(error)").failure
      case .notFound(let subjects): throw CommandFailure(.badInput, absence(subjects))
      case .lacks(let words):
        throw CommandFailure(.badInput, "'\(source.argument)' has no \(words)")
      }
    }
  }
}
