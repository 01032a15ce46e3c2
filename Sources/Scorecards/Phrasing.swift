import FedsimResults

/// The words for the periods of a run, which depend on whether a fault or a step disturbs it.
package struct PeriodWords: Sendable {
  package let before: String
  package let during: String
  package let after: String

  package init(_ outcome: Outcome) {
    (before, during, after) =
      outcome.faults.isEmpty
      ? ("before the operator's step", "once the step has begun", "once the step is over")
      : ("before the fault", "during the fault", "after the fault")
  }
}

/// The parts from which a row builds its clause about one figure.
package struct Phrasing: Sendable {
  let figure: ScoreFigure
  /// The figure with its unit.
  let value: String
  let periods: PeriodWords
  let isFederation: Bool
  /// The figure's region as in " in us-east-1", " in the worst region, us-east-1" and " sent from
  /// us-east-1". All are empty for a figure without regions.
  private(set) var place: String = ""
  private(set) var worstPlace: String = ""
  private(set) var origin: String = ""

  /// `region` is the name under which to mention the figure's region.
  package init(_ figure: ScoreFigure, value: String, region: String?, in outcome: Outcome) {
    (self.figure, self.value) = (figure, value)
    (periods, isFederation) = (PeriodWords(outcome), outcome.hasFederation)
    if figure.isEverywhere {
      (place, worstPlace, origin) = (" in every region", " in every region", " from each region")
    } else if let region {
      (place, worstPlace, origin) = (
        " in \(region)", " in the worst region, \(region)", " sent from \(region)"
      )
    }
  }

  /// The noun for the writes that the figure measures.
  var write: String { figure.metric == .apiWrite ? "API write" : "write" }

  /// Returns the figure followed by the singular or the plural.
  func counted(_ singular: String, _ plural: String) -> String {
    "\(value) \(figure.value == 1 ? singular : plural)"
  }
}
