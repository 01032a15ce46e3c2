import FedsimResults

/// The words for the periods of a run, which depend on whether a fault or a step disturbs it.
package struct PeriodWords: Sendable {
  package let before: String
  package let during: String
  package let after: String
  private let event: String
  private let isLasting: Bool

  package init(_ outcome: Outcome) {
    // Service can become steady again although a fault stays in force.
    isLasting = outcome.faults.contains { $0.start != nil && $0.end == nil }
    event = outcome.faults.isEmpty ? "the step" : "the fault"
    (before, during, after) =
      outcome.faults.isEmpty
      ? ("before the operator's step", "once the step has begun", "once the step is over")
      : ("before the fault", "during the fault", isLasting ? "later in the run" : "after the fault")
  }

  /// The words for `period` in a sentence.
  package subscript(period: RunPhase) -> String { [before, during, after][period.index] }

  /// Returns the shorter words for `period` in a table or a title, such as "in the fault".
  package func label(of period: RunPhase) -> String {
    period == .after && isLasting ? after : "\(["before", "in", "after"][period.index]) \(event)"
  }
}

/// The parts from which a row builds its clause about one figure.
package struct Phrasing: Sendable {
  /// Whom a figure concerns, as far as it does not say so itself.
  package struct Scope: Sendable {
    /// The share of the calls or pods that are affected; nil if it is not known.
    package var share: String?
    /// Whether that is more than half of them.
    package var isMajority: Bool = false
    /// The words that replace those for the figure's region, with a leading space.
    package var place: String?
    /// The service, or a noun phrase for the cluster; nil if there is only one.
    package var owner: String?
    /// The words that set another figure beside this one, such as " instead of 17 ms".
    package var contrast: String?
    /// Whether the clause ends with its period, as it does after the name of a design.
    package var endsWithPeriod: Bool = false
    /// Whether that service has one replica.
    package var isOnlyPod: Bool = false

    package init() {}
  }

  package var scope: Scope = Scope()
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
    if let source = figure.filter[.from], let target = region, !figure.isEverywhere {
      let prefix = figure.region.map { $0.dropLast(target.count) } ?? ""
      place = " from \(source.trimmingPrefix(prefix)) to \(target)"
    }
    guard let cluster = figure.filter[.cluster], !outcome.hasData(.nodesTotal) else { return }
    (place, worstPlace) = (
      "\(place) in the cluster \(cluster)", "\(worstPlace) in the cluster \(cluster)"
    )
  }

  /// The noun for the writes that the figure measures.
  var write: String { figure.metric == .apiWrite ? "API write" : "write" }

  var pods: String { scope.owner.map { "the pods of \($0)" } ?? "the pods" }

  /// Returns the figure followed by the singular or the plural.
  func counted(_ singular: String, _ plural: String) -> String {
    "\(value) \(figure.value == 1 ? singular : plural)"
  }
}
