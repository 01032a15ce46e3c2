import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// Builds the plans of one design of a sweep, by reading its scenario with different overrides.
struct SweepPlanBuilder {
  /// The plan for one point of the sweep, with its value in each dimension.
  struct Variant: Sendable {
    let design: Int
    var values: [String]
    @Indirect var plan: Plan
    /// The `--find` expectation, resolved against this plan; nil without `--find`.
    var rule: ExpectRule?
  }

  /// The index of the design.
  let design: Int
  let source: ScenarioSource
  let bytes: [UInt8]
  let overrides: [String]
  let variations: [SweepDimension]
  /// The expectation of `--find`; nil without one, or if the design lacks its metric.
  var rule: String?
  /// The metrics that `--metric` names.
  let metrics: [Metric]
  let context: CommandContext
  /// The name among several designs; nil for the only one.
  var name: String?
  /// The varied settings that the design does not have, and that are not applied to it.
  var lackedPaths: [String] = []

  /// Whether the sweep looks at the load that kubelets cause, which no run may then skip.
  private var examinesKubelets: Bool {
    variations.contains { $0.path.split(separator: ".").contains("nodes") }
      || metrics.contains(where: Plan.metricsOfKubeletCalls.contains)
  }

  /// Returns the scenario without any varied setting, or prints why it is not valid and throws.
  func unvariedPlan() throws(CommandFailure) -> Plan {
    let loader = ScenarioLoader(context: context, overrides: overrides)
    let result = loader.read(source, bytes, varying: [])
    guard let plan = result.plan ?? loader.show(result, of: source) else {
      throw CommandFailure(.badInput)
    }
    return plan
  }

  /// Returns whether the design, whose `unvariedPlan` is given, lacks the optional section with
  /// which the path of `variation` begins.
  func lacksSection(of variation: SweepDimension, in plan: Plan) -> Bool {
    let section = String(variation.path.prefix { $0 != "." })
    return ["federation", "kubernetes", "gitops", "services"].contains(section)
      && (try? JSONParser.parseStrictly(Array(plan.document.utf8)))?[section] == nil
  }

  /// Returns whether the setting of `variation` applies to the design. It does if the design
  /// accepts one of the values, or objects to a value and not to the key.
  func hasSetting(of variation: SweepDimension) -> Bool {
    let errorsOfValues: [DiagnosticCode] = [
      .missingUnit, .badQuantity, .outOfRange, .unknownChoice, .warmupTooLong, .impossibleTiming,
    ]
    return variation.points.contains { value in
      let result = source.read(bytes, overrides: overrides + [variation.overrideText(for: value)])
      return result.plan != nil || result.diagnostics.contains { errorsOfValues.contains($0.code) }
    }
  }

  /// Returns whether the design, whose `unvariedPlan` is given, measures what `rule` limits.
  func measuresRule(in plan: Plan) -> Bool {
    let problems = rule.map { ExpectationText.read($0, for: plan).diagnostics } ?? []
    return !problems.contains { $0.code == .metricNotProduced }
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
      let applied = zip(variations, values).filter { !lackedPaths.contains($0.0.path) }
      let settings = applied.map { $0.overrideText(for: $1) }
      var result = loader.read(source, bytes, varying: settings)
      let isValid = result.plan != nil
      // Print each kind of warning only once.
      if isValid { result.diagnostics.removeAll { !warns || !seen.insert($0.code).inserted } }
      guard var plan = loader.show(result, of: source) else {
        let scenario = name.map { "The scenario \($0)" } ?? "The scenario"
        throw CommandFailure(
          .badInput, "\(scenario) cannot be simulated with \(settings.joined(separator: ", "))."
        )
      }
      var variant = Variant(design: design, values: values, plan: plan)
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
      plan.name = ([name ?? plan.name] + settings).joined(separator: " ")
      variant.plan = plan
      found.append(variant)
    }
    return found
  }
}

extension [SweepPlanBuilder.Variant] {
  /// The first variant of each plan. The points of a design that lacks a setting share theirs.
  var withDistinctPlans: [SweepPlanBuilder.Variant] {
    var names: Set<String> = []
    return filter { names.insert($0.plan.name).inserted }
  }
}
