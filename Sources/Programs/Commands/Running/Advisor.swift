import FedsimAdvice
import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel

/// Reruns a scenario with each change that could improve it, for `run --advise`.
struct Advisor {
  let source: ScenarioSource
  let bytes: [UInt8]
  /// The overrides with which the scenario was run.
  let overrides: [String]
  let jobs: Int

  /// Returns the advice for `plan`, whose runs are in `outcome`; nil if it was interrupted.
  func advise(on plan: Plan, _ outcome: Outcome, in context: CommandContext) throws(CommandFailure)
    -> Advice?
  {
    // The worst seed shows the problem, which the first one may not.
    let card = Scorecard(outcome)
    var baseline = outcome
    baseline.runs = [outcome.runs[card.harms.first.flatMap { card[$0]?.worstRun } ?? 0]]
    let seed = baseline.runs[0].seed
    var variants: [(remedy: Remedy, plan: Plan)] = []
    let known = source.read(bytes, overrides: overrides).diagnostics
    let catalog = RemedyCatalog(plan, baseline) { variant(of: plan, with: $0, known) != nil }
    for var remedy in catalog.candidates(for: outcome.recordedWaits)
    where variants.count < Advice.maxChanges {
      guard let variant = variant(of: plan, with: remedy.overrides, known) else { continue }
      remedy.overrides = variant.changes
      variants.append((remedy, variant.plan))
    }
    guard let reruns = try simulate(variants.map(\.plan), seeds: [seed], in: context) else {
      return nil
    }
    var advice = Advice(baseline, reruns: Array(zip(variants.map(\.remedy), reruns)))
    guard !advice.finalists.isEmpty else { return advice }
    // Seeds have 53 bits.
    let others = (1...UInt64(Advice.confirmationSeedCount)).map { (seed + $0) % (1 << 53) }.sorted()
    let plans = [plan] + advice.finalists.map { variants[$0].plan }
    guard let checks = try simulate(plans, seeds: others, in: context) else { return nil }
    advice.confirm(against: checks[0], reruns: Array(checks.dropFirst()))
    return advice
  }

  /// Returns the outcome of each of `plans`; nil if the runs were interrupted.
  private func simulate(_ plans: [Plan], seeds: [UInt64], in context: CommandContext)
    throws(CommandFailure) -> [Outcome]?
  {
    let runs = SimulationRuns(plans, seeds: seeds)
    let (results, _) = try runs.simulate(label: "advise", noun: "runs", threads: jobs, in: context)
    guard runs.unfinishedCount(results) == 0 else {
      context.note("interrupted before all changes were tried, so there is no advice")
      return nil
    }
    return zip(plans, results).map(context.simulator.outcome)
  }

  /// Returns the scenario with `wanted`; nil if that is invalid, unwise, or changes nothing.
  private func variant(of plan: Plan, with wanted: [String], _ known: [Diagnostic]) -> (
    changes: [String], plan: Plan
  )? {
    var changes = wanted
    var result = source.read(bytes, overrides: overrides + changes)
    // The length of a Kubernetes run can follow from its timers and faults.
    if let changed = result.plan, changed.duration != plan.duration {
      changes.append("duration=\(durationText(plan.duration.nanoseconds))")
      result = source.read(bytes, overrides: overrides + changes)
    }
    // A change must not draw a warning of a kind that the scenario does not have already. It may
    // make a key of the file redundant, but must have an effect itself.
    let isRefused = result.diagnostics.contains { found in
      found.code == .withoutEffect
        ? found.place.file == "--set" && !known.contains { $0.message == found.message }
        : !known.contains { $0.code == found.code }
    }
    guard let changed = result.plan, !isRefused,
      changed.digestText != plan.digestText
    else { return nil }
    return (changes, changed)
  }
}
