import FedsimPlans
import FedsimReporting
import FedsimRunner
import FedsimTracing
import Foundation

extension Tracer {
  /// Traces `query` until Ctrl-C, with a progress meter on standard error.
  static func trace(
    _ query: TraceQuery, in plan: Plan, seed: UInt64, _ context: CommandContext
  ) throws(TraceError) -> TraceReport {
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
    let report = try tracer.trace(query)
    (state.finished, state.share) = (2, 1)
    return report
  }
}
