import FedsimReporting
import FedsimResults

/// Simulation outcomes and the results of their expectations, for output in the formats that other
/// tools read.
package struct EvaluatedOutcomes: Sendable {
  /// The outcome of each scenario; never empty.
  package let outcomes: [Outcome]
  package let judgements: [Judgement]
  private let baselineChecks: [BaselineCheck]

  package init(
    _ outcomes: [Outcome], _ judgements: [Judgement], baselineChecks: [BaselineCheck] = []
  ) {
    (self.outcomes, self.judgements) = (outcomes, judgements)
    self.baselineChecks = baselineChecks
  }

  package func text(_ format: ToolFormat) -> String {
    format.text(outcomes, judgements, baselineChecks: baselineChecks)
  }
}

extension CommandContext {
  /// Warns of each load of `outcomes` that has sent nothing, and of each limit that is met only
  /// without `strictLimits`.
  func warnOfResults(_ outcomes: [Outcome], _ judgements: [Judgement]) {
    for (outcome, judgement) in zip(outcomes, judgements) {
      for warning in outcome.runWarnings { warn(warning, about: outcome.name) }
      for (line, warning) in judgement.lenientPasses(of: outcome) {
        warn(warning, about: outcome.name + (line > 0 ? ", line \(line)" : ""))
      }
    }
  }

  func warn(_ warning: ScenarioWarning, about subject: String? = nil) {
    warn("\(subject.map { $0 + ": " } ?? "")\(warning.text) [\(warning.code)]")
  }
}
