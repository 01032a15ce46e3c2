import FedsimResults

/// The words for the times before, in and after a fault or a step. One of several periods is named.
package struct PeriodWords: Sendable {
  package private(set) var before: String = "before the fault"
  package private(set) var during: String = "during the fault"
  package private(set) var after: String = "after the fault"
  /// The words that say what happens in the period, such as "while lis is cut off".
  package private(set) var event: String = "from the fault on"
  /// The same by its time alone, such as "during the fault at 20 s".
  package private(set) var occasion: String = ""
  /// Whether the run has other periods, from which these words tell the period apart.
  package private(set) var isOneOfSeveral: Bool = false
  private var labels: [String] = ["before the fault", "in the fault", "after the fault"]

  /// Creates the words for `period`, or else for the one to which `outcome` is limited.
  package init(_ outcome: Outcome, _ period: FaultPeriod? = nil) {
    let all = outcome.periods
    if outcome.faults.isEmpty {
      (before, during, after) = (
        "before the operator's step", "once the step has begun", "once the step is over"
      )
      (event, labels) = (during, ["before the step", "in the step", "after the step"])
    } else if all.isEmpty, outcome.faults.contains(where: { $0.start != nil && $0.end == nil }) {
      // In results before 0.8, service can become steady again although a fault stays in force.
      (after, labels[2]) = ("later in the run", "later in the run")
    }
    guard let wanted = period ?? outcome.focus, let own = all.first(where: wanted.corresponds)
    else { return }
    let (events, noun) = (outcome.events(of: own), own.faults.isEmpty ? "step" : "fault")
    let (clauses, texts) = (Set(events.map(\.clause)), Set(events.map(\.text)))
    let time = Self.seconds(own.start)
    let unnamed = events.count > 1 ? "the \(noun)s from \(time) s on" : "the \(noun) at \(time) s"
    (isOneOfSeveral, occasion) = (all.count > 1, "during \(unnamed)")
    let others = all.filter { $0 != own }.flatMap(outcome.events).map(\.clause)
    if clauses.count == 1, clauses.isDisjoint(with: others + [""]) {
      // Other clauses can describe a moment, as in "the leader crashes".
      let conjunction = events[0].kind == .other ? "when" : "while"
      event = "\(conjunction) \(outcome.withoutProvider(events[0].clause))"
    } else {
      event = isOneOfSeveral ? occasion : "during the \(noun)s"
    }
    guard isOneOfSeveral else { return }
    // A long description would crowd other findings out of a verdict.
    during = event.split(separator: " ").count <= 7 ? event : occasion
    after = "after \(unnamed)"
    let name =
      texts.count == 1 ? outcome.withoutProvider(events[0].text) : "\(events.count) \(noun)s"
    labels = ["before", name, "after \(name)"]
  }

  /// The words for `phase` in a sentence.
  package subscript(phase: RunPhase) -> String { [before, during, after][phase.index] }

  /// Returns the shorter words for `phase` above a column, such as "in the fault".
  package func columnTitle(of phase: RunPhase) -> String { labels[phase.index] }

  /// Returns the words for `phase` at the end of a label or a title.
  package func label(of phase: RunPhase) -> String {
    isOneOfSeveral ? self[phase] : columnTitle(of: phase)
  }

  private static func seconds(_ time: Int64) -> String {
    let (whole, tenths) = (time / 100_000_000).quotientAndRemainder(dividingBy: 10)
    return tenths == 0 ? "\(whole)" : "\(whole).\(tenths)"
  }
}

extension Outcome {
  fileprivate func events(of period: FaultPeriod) -> [FaultSummary] {
    faults(in: period) + period.steps.filter(steps.indices.contains).map { steps[$0] }
  }
}
