import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// Builds the plans of a sweep by reading its scenario with different overrides.
struct SweepPlanBuilder {
  /// The plan for one point of the sweep, with its value in each dimension.
  struct Variant: Sendable {
    var values: [String]
    @Indirect var plan: Plan
    /// The `--find` expectation, resolved against this plan; nil without `--find`.
    var rule: ExpectRule?
  }

  let source: ScenarioSource
  let bytes: [UInt8]
  let overrides: [String]
  let variations: [SweepDimension]
  let rule: String?
  /// The metrics that `--metric` names.
  let metrics: [Metric]
  let context: CommandContext

  /// Whether the sweep looks at the load that kubelets cause, which no run may then skip.
  private var examinesKubelets: Bool {
    variations.contains { $0.path.split(separator: ".").contains("nodes") }
      || metrics.contains(where: Plan.metricsOfKubeletCalls.contains)
  }

  /// Returns a variant for each of `values`. Prints the diagnostics of the first invalid one and
  /// throws.
  func variants(
    at values: [[String]], warns: Bool = true
  ) throws(CommandFailure) -> [Variant] {
    let loader = ScenarioLoader(context: context, overrides: overrides)
    var seen: Set<DiagnosticCode> = []
    var found: [Variant] = []
    for values in values {
      let settings = zip(variations, values).map { $0.overrideText(for: $1) }
      var result = loader.read(source, bytes, varying: settings)
      let isValid = result.plan != nil
      // Print each kind of warning only once.
      if isValid { result.diagnostics.removeAll { !warns || !seen.insert($0.code).inserted } }
      guard var plan = loader.show(result, of: source) else {
        throw CommandFailure(
          .badInput, "The scenario cannot be simulated with \(settings.joined(separator: ", ")).")
      }
      var variant = Variant(values: values, plan: plan)
      if let rule {
        let read = ExpectationText.read(rule, for: plan)
        guard let rule = read.rule else {
          context.printError(Diagnostic.render(read.diagnostics, of: plan.name))
          throw CommandFailure(.badInput)
        }
        variant.rule = rule
      }
      plan.rules = variant.rule.map { [$0] } ?? []
      for group in plan.kubernetes.map(\.group) where examinesKubelets {
        plan.groups[group].skipsIdleHeartbeats = plan.groups[group].skipsIdleHeartbeats ?? false
      }
      plan.name += " " + settings.joined(separator: " ")
      variant.plan = plan
      found.append(variant)
    }
    return found
  }
}
