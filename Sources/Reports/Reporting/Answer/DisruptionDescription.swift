import FedsimDocuments
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Describes the faults and operator steps of a scenario as parts of a sentence.
struct DisruptionDescription {
  @Indirect var outcome: Outcome

  /// What happened, such as "eu-central-1 is lost for 120 s"; nil if nothing did.
  var clause: String? {
    let events = occurredEvents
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
    guard occurredEvents.isEmpty, unfinishedSteps.isEmpty,
      let first = (outcome.faults + outcome.steps).first,
      // The steps of a Deployment have no events in the timeline.
      outcome.runs.allSatisfy({ $0.endTime <= first.start ?? .max })
    else { return nil }
    return "the run ends before \(eventClause(first))"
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

  /// A sentence for each step that failed or was still in progress at the end.
  var unfinishedSteps: [String] {
    var failures: [(text: String, reason: String)] = []
    var pending: [String] = []
    for step in outcome.steps
    where !pending.contains(step.text) && !failures.contains(where: { $0.text == step.text }) {
      if let reason = outcome.runs.lazy.compactMap({ failureReason(of: step, in: $0) }).first {
        failures.append((step.text, reason))
      } else if outcome.runs.contains(where: { run in
        eventCount(.stepStarted, of: step, in: run) > eventCount(.stepEnded, of: step, in: run)
      }) {
        pending.append(step.text)
      }
    }
    return failures.map { "The step \"\($0.text)\" fails (\($0.reason))." }
      + pending.map { "The step \"\($0)\" does not finish." }
  }

  private func eventCount(
    _ kind: TimelineEvent.Kind, of step: Outcome.FaultSummary, in run: SeedResult
  ) -> Int {
    run.timeline.count { $0.kind == kind && $0.text == step.text }
  }

  /// Returns why `step` failed in `run`; nil if it did not.
  private func failureReason(of step: Outcome.FaultSummary, in run: SeedResult) -> String? {
    let head = step.text + ": "
    let end = run.timeline.first { $0.kind == .stepEnded && $0.text.hasPrefix(head) }
    return end.map { String($0.text.dropFirst(head.count)) }
  }

  /// The faults and steps that started in any run, in order of time.
  private var occurredEvents: [Outcome.FaultSummary] {
    let starts = outcome.runs.flatMap(\.timeline).filter { $0.kind == .faultStarted }
    let started = Set(starts.map(\.fault))
    let faults = outcome.faults.enumerated().filter { started.contains($0.offset) }
    // A timeline identifies steps by their text, which several steps can share.
    let steps = outcome.steps.enumerated().filter { number, step in
      let before = outcome.steps.prefix(number).count { $0.text == step.text }
      return outcome.runs.contains { run in
        eventCount(.stepStarted, of: step, in: run) > before
          && (failureReason(of: step, in: run) == nil
            || eventCount(.stepEnded, of: step, in: run) > 0)
      }
    }
    return (faults + steps).map(\.element).sorted { ($0.start ?? .max) < ($1.start ?? .max) }
  }
}
