import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import Synchronization

/// Collects the runs of a sweep as they finish, and makes a progress line for each combination of
/// values once all its seeds have run.
final class SweepProgressLog: Sendable {
  private struct State {
    var results: [String: [SeedResult]] = [:]
    var lines = ""
  }

  private let variants: [(variant: SweepPlanBuilder.Variant, seeds: [UInt64])]
  private let sweep: Sweep
  private let state = Mutex(State())

  init(variants: [(variant: SweepPlanBuilder.Variant, seeds: [UInt64])], sweep: Sweep) {
    (self.variants, self.sweep) = (variants, sweep)
  }

  /// Records a finished run. If it was the last one of its point, adds the point's progress line.
  func record(_ result: SeedResult, of plan: Plan) {
    guard let (variant, seeds) = variants.first(where: { $0.variant.plan.name == plan.name })
    else { return }
    let all = state.withLock { state in
      state.results[plan.name, default: []].append(result)
      return state.results[plan.name] ?? []
    }
    guard all.count == seeds.count else { return }
    let outcome = sweep.context.simulator.outcome(plan, all.sorted { $0.seed < $1.seed })
    var report = sweep.emptyReport(rule: variant.rule)
    report.points = [SweepPoint(design: variant.design, values: variant.values, outcome: outcome)]
    var options = ReportOptions.plain
    sweep.metrics?.apply(to: &options, for: [outcome])
    let line = report.progressLine(options)
    if !line.isEmpty { state.withLock { $0.lines += line + "\n" } }
  }

  /// Returns the lines that were added since the last call.
  func takeLines() -> String {
    state.withLock { state in
      defer { state.lines = "" }
      return state.lines
    }
  }
}
