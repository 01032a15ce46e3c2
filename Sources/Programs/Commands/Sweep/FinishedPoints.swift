import Plans
import Reporting
import Results
import Runner
import Synchronization

/// The points of a sweep whose runs have all ended, to be told while others go on.
final class FinishedPoints: Sendable {
  private struct State {
    var results: [String: [SeedResult]] = [:]
    var lines = ""
  }

  private let variants: [(variant: SweepReader.Variant, seeds: [UInt64])]
  private let sweep: Sweep
  private let state = Mutex(State())

  init(variants: [(variant: SweepReader.Variant, seeds: [UInt64])], sweep: Sweep) {
    (self.variants, self.sweep) = (variants, sweep)
  }

  func note(_ result: SeedResult, of plan: Plan) {
    guard let (variant, seeds) = variants.first(where: { $0.variant.plan.name == plan.name })
    else { return }
    let all = state.withLock { state in
      state.results[plan.name, default: []].append(result)
      return state.results[plan.name] ?? []
    }
    guard all.count == seeds.count else { return }
    let outcome = sweep.context.simulator.outcome(plan, all.sorted { $0.seed < $1.seed })
    let report = SweepReport(
      paths: sweep.variations.map(\.path),
      points: [SweepPoint(values: variant.values, outcome: outcome)], rule: variant.rule)
    var options = ReportOptions()
    options.metrics = sweep.metrics
    let line = report.progressLine(options)
    if !line.isEmpty { state.withLock { $0.lines += line + "\n" } }
  }

  /// What ended since it was asked last, a line each.
  func news() -> String {
    state.withLock { state in
      defer { state.lines = "" }
      return state.lines
    }
  }
}
