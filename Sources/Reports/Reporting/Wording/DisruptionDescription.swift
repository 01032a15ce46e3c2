import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Describes the faults and operator steps of a scenario as parts of a sentence.
struct DisruptionDescription {
  @Indirect var outcome: Outcome

  private var history: DisruptionHistory { DisruptionHistory(outcome: outcome) }

  /// What happened, such as "eu-central-1 is lost for 120 s"; nil if nothing did.
  var clause: String? {
    let events = history.occurredEvents
    guard let first = events.first else { return nil }
    let distinct = events.map(eventClause).distinct
    if events.count == 1 { return distinct[0] + durationClause(first) }
    switch distinct.count {
    case 1: return "\(distinct[0]) (\(events.count) times)"
    case 2...4: return distinct.listed
    default:
      return
        "\(events.count) \(outcome.steps.isEmpty ? "faults" : "faults and steps") happen, "
        + "and in the first of them \(distinct[0])"
    }
  }

  /// The clause for a run that ended before its first fault or step; nil for any other run.
  var endedEarlyClause: String? {
    history.eventAfterEnd.map { "the run ends before \(eventClause($0))" }
  }

  /// Returns `event` as a clause, such as "eu-central-1 is lost".
  private func eventClause(_ event: Outcome.FaultSummary) -> String {
    event.clause.isEmpty ? "\"\(event.text)\" happens" : outcome.withoutProvider(event.clause)
  }

  /// Returns " for 120 s" or " for the rest of the run"; empty for an event without a duration.
  private func durationClause(_ event: Outcome.FaultSummary) -> String {
    guard let start = event.start, let end = event.end, end > start else { return "" }
    return end >= outcome.duration
      ? " for the rest of the run" : " for \(Quantity.duration.plainText(end - start))"
  }
}
