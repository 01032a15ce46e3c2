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
