import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimStatistics

/// Everything that a comparison says in numbers; the first outcome is the baseline.
struct Comparison {
  struct Row {
    let measure: Measure
    /// The unit of the whole row.
    let scale: Quantity.Scale
    /// One an outcome.
    let values: [MetricValues]
    /// One for each outcome after the baseline.
    let changes: [Change]

    /// Outcomes that could not know it.
    let unmeasured: [Bool]

    /// "156 ms", or "-" without data.
    func median(_ outcome: Int) -> String {
      values[outcome].interval.map { scale.text($0.median) }
        ?? (unmeasured[outcome] ? "not measured" : "-")
    }
  }

  let outcomes: [Outcome]
  let rows: [Row]

  init(_ outcomes: [Outcome], _ options: ReportOptions) {
    self.outcomes = outcomes
    let measures = Measure.rows(for: outcomes, options)
    let columns = outcomes.map { Measure.values(of: $0, measures) }
    rows = measures.enumerated().map { index, measure in
      let values = columns.map { $0[index] }
      let unmeasured = outcomes.map(measure.isUnmeasured)
      let medians = values.compactMap { $0.interval?.median }
      return Row(
        measure: measure,
        scale: measure.quantity.scale(for: medians, unit: options.display.timeUnit), values: values,
        changes: values.dropFirst().map {
          Change(
            measure, from: values[0], to: $0, noisePercent: options.noisePercent,
            isUnmeasured: unmeasured.contains(true), isMeasuredAlike: outcomes.areMeasuredAlike)
        }, unmeasured: unmeasured)
    }
  }
}
