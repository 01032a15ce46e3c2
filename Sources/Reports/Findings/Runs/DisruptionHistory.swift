import FedsimResults
import FedsimSimKernel

/// Which of the faults and operator steps of a scenario have happened, and how the steps ended.
package struct DisruptionHistory {
  @Indirect package var outcome: Outcome

  package init(outcome: Outcome) { self.outcome = outcome }

  /// The first fault or step, if every run ended before it; otherwise nil.
  package var eventAfterEnd: Outcome.FaultSummary? {
    guard occurredEvents.isEmpty, unfinishedSteps.isEmpty,
      let first = (outcome.faults + outcome.steps).first,
      // The steps of a Deployment have no events in the timeline.
      outcome.runs.allSatisfy({ $0.endTime <= first.start ?? .max })
    else { return nil }
    return first
  }

  /// Each step that failed or was still in progress at the end.
  var unfinishedSteps: [Remark] {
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
    return failures.map(Remark.failedStep) + pending.map(Remark.unfinishedStep)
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
  package var occurredEvents: [Outcome.FaultSummary] {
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
