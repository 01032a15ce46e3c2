import FedsimPlans
import FedsimResults
import FedsimScenarioFormat

extension KeptRun<SeedResult> {
  /// Describes the run of `plan` with `seed`, which is kept as a result file.
  init(_ plan: Plan, seed: UInt64, simulator: Simulator) {
    self.init(
      title: "\(plan.name), seed \(seed)", inputs: Self.inputs(of: plan), seed: seed,
      fileExtension: "result.json",
      encode: { $0.isComplete ? ResultFile.encode(simulator.outcome(plan, [$0])) : nil },
      decode: { bytes in
        guard var run = (try? ResultFile.decode(bytes))?.runs.first else { return nil }
        // A file lists metrics in the order of their declaration. A simulation lists them by name,
        // and exports show that order.
        let byName = Dictionary(grouping: run.records, by: \.metric.rawValue)
        run.records = byName.keys.sorted().flatMap { byName[$0] ?? [] }
        return run
      })
  }

  /// Returns the resolved scenario and the time windows in which its metrics are recorded.
  package static func inputs(of plan: Plan) -> String {
    var inputs = plan
    // Reports take these from the scenario and not from the run.
    (inputs.name, inputs.title, inputs.question, inputs.seed) = ("", "", "", 0)
    (inputs.published, inputs.rules, inputs.hasStrictLimits) = (nil, [], false)
    let windows = [nil, Metric.syncLag].map { metric in
      plan.recordedWindows(of: metric).map { "\($0.from)-\($0.to)" }.joined(separator: " ")
    }
    let labels =
      (plan.needsMetricsByLoad ? ["by load"] : []) + (plan.needsOutageMetrics ? ["by outage"] : [])
      + (plan.kubernetes.contains(where: plan.maySkipRenewals) ? ["skips renewals"] : [])
    return (windows + labels + [ResolvedPlan(plan: inputs).text, plan.digestText]).joined(
      separator: "\n")
  }
}
