import Results

/// The events that befall the clusters of an outcome, as the beginning of a sentence.
struct EventWords {
  let outcome: Outcome

  /// "When eu-central-1 is lost for 2 min"; nil where nothing happens.
  var condition: String? {
    let events = happened
    guard let first = events.first else { return nil }
    let clauses = events.map(clause)
    var distinct: [String] = []
    for clause in clauses where !distinct.contains(clause) { distinct.append(clause) }
    if events.count == 1 { return "When \(distinct[0])\(lasting(first))\(took(first))" }
    switch distinct.count {
    case 1: return "When \(distinct[0]) (\(events.count) times)"
    case 2: return "When \(distinct[0]) and \(distinct[1])"
    case 3: return "When \(distinct[0]), \(distinct[1]) and \(distinct[2])"
    default: return "Over \(events.count) faults and steps, starting when \(distinct[0])"
    }
  }

  /// The sentence for a run that ended too early, before anything that was to happen did.
  var missed: String? {
    guard happened.isEmpty, unfinished.isEmpty,
      let first = (outcome.faults + outcome.steps).first
    else { return nil }
    return "The run ends before \(clause(first))."
  }

  private func clause(_ event: Outcome.FaultSummary) -> String {
    event.clause.isEmpty
      ? "\"\(event.text)\" happens" : ServiceFacts(outcome: outcome).plain(event.clause)
  }

  private func lasting(_ event: Outcome.FaultSummary) -> String {
    guard let start = event.start, let end = event.end, end > start else { return "" }
    return end >= outcome.duration
      ? " for the rest of the run" : " for \(PlainNumber.duration(end - start))"
  }

  /// " (which takes 96 s)" for a step that took a while.
  private func took(_ event: Outcome.FaultSummary) -> String {
    guard outcome.steps.contains(event), let run = outcome.runs.first,
      let start = run.timeline.first(where: { $0.kind == .stepStarted && $0.text == event.text }),
      let end = run.timeline.first(where: { $0.kind == .stepEnded && $0.text == event.text }),
      end.time - start.time >= 1_000_000_000
    else { return "" }
    return " (which takes \(PlainNumber.duration(end.time - start.time)))"
  }

  /// "; these steps failed: promote b (etcdserver: unhealthy cluster)" for steps that came to
  /// nothing, and "; these steps did not finish: add b" for those in progress at the end; most
  /// often empty.
  var unfinished: String {
    var given: [(text: String, reason: String)] = []
    var open: [String] = []
    for step in outcome.steps
    where !open.contains(step.text) && !given.contains(where: { $0.text == step.text }) {
      if let reason = outcome.runs.lazy.compactMap({ failure(of: step, in: $0) }).first {
        given.append((step.text, reason))
      } else if outcome.runs.contains(where: { run in
        count(.stepStarted, of: step, in: run) > count(.stepEnded, of: step, in: run)
      }) {
        open.append(step.text)
      }
    }
    let failed = given.map { "\($0.text) (\($0.reason))" }.joined(separator: ", ")
    return (failed.isEmpty ? "" : "; these steps failed: " + failed)
      + (open.isEmpty ? "" : "; these steps did not finish: " + open.joined(separator: ", "))
  }

  private func count(
    _ kind: TimelineEvent.Kind, of step: Outcome.FaultSummary, in run: SeedResult
  ) -> Int {
    run.timeline.count { $0.kind == kind && $0.text == step.text }
  }

  /// The reason why `step` was given up in `run`; nil if it was not.
  private func failure(of step: Outcome.FaultSummary, in run: SeedResult) -> String? {
    let head = step.text + ": "
    let end = run.timeline.first { $0.kind == .stepEnded && $0.text.hasPrefix(head) }
    return end.map { String($0.text.dropFirst(head.count)) }
  }

  /// In the order of their instants.
  private var happened: [Outcome.FaultSummary] {
    let faults = outcome.faults.enumerated().filter { number, _ in
      outcome.runs.contains { run in
        run.timeline.contains { $0.kind == .faultStarted && $0.fault == number }
      }
    }
    // Steps are known by their names in a timeline, which several can share.
    let steps = outcome.steps.enumerated().filter { number, step in
      let before = outcome.steps.prefix(number).count { $0.text == step.text }
      return outcome.runs.contains { run in
        count(.stepStarted, of: step, in: run) > before
          && (failure(of: step, in: run) == nil || count(.stepEnded, of: step, in: run) > 0)
      }
    }
    return (faults + steps).map(\.element).sorted { ($0.start ?? .max) < ($1.start ?? .max) }
  }
}
