import FedsimResults

/// The run of one scenario whose named objects or services a report shows.
package struct ObjectRun {
  package let outcome: Outcome
  package let run: SeedResult
  /// The name of the scenario in a comparison; otherwise empty.
  package let name: String
  /// The expectations of the scenario's steps.
  package let expectations: [Judgement.Item]

  package init(outcome: Outcome, run: SeedResult, name: String, expectations: [Judgement.Item]) {
    self.outcome = outcome
    self.run = run
    self.name = name
    self.expectations = expectations
  }

  /// Returns a run for each of `outcomes` whose steps make requests: one with an unexpected answer
  /// if there is one, and otherwise the one that is `shown`.
  package static func all(
    _ outcomes: [Outcome], _ judgements: [Judgement], shown: [Int], names: [String]
  )
    -> [ObjectRun]
  {
    outcomes.enumerated().compactMap { index, outcome in
      let items = judgements.dropFirst(index).first?.items.filter { $0.rule.answer != nil } ?? []
      let unexpected = items.lazy.compactMap(\.worstSeed).first
      let usual = outcome.runs.dropFirst(shown[index]).first
      guard let run = outcome.runs.first(where: { $0.seed == unexpected }) ?? usual,
        !run.historiesOfSteps.isEmpty
      else { return nil }
      let name = outcomes.count > 1 ? names[index] : ""
      return ObjectRun(outcome: outcome, run: run, name: name, expectations: items)
    }
  }

  /// The requests with the names of their objects, in the order in which they were sent.
  package var requests: [(object: String, request: ObjectHistory.Request)] {
    let all = run.historiesOfSteps.flatMap { history in history.requests.map { (history.name, $0) }
    }
    return all.sorted { ($0.1.sent ?? .max, $0.1.step) < ($1.1.sent ?? .max, $1.1.step) }
  }

  package func shortName(_ place: String) -> String { outcome.withoutProvider(place) }
}

extension ExpectRule {
  /// The answer that a step's read is expected to return; nil for other rules.
  package var answer: Answer? { if case .answer(let expected) = subject { expected } else { nil } }
}
