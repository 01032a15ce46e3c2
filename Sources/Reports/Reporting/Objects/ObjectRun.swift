import FedsimResults
import FedsimText

/// The run of one scenario whose named objects or services a report shows.
struct ObjectRun {
  let outcome: Outcome
  let run: SeedResult
  /// The name of the scenario in a comparison; otherwise empty.
  let name: String
  /// The expectations of the scenario's steps.
  let expectations: [Judgement.Item]

  /// Returns a run for each of `outcomes` whose steps make requests: one with an unexpected answer
  /// if there is one, and otherwise the one that is `shown`.
  static func all(_ outcomes: [Outcome], _ judgements: [Judgement], shown: [Int], names: [String])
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
  var requests: [(object: String, request: ObjectHistory.Request)] {
    let all = run.historiesOfSteps.flatMap { history in history.requests.map { (history.name, $0) }
    }
    return all.sorted { ($0.1.sent ?? .max, $0.1.step) < ($1.1.sent ?? .max, $1.1.step) }
  }

  func shortName(_ place: String) -> String { outcome.withoutProvider(place) }
}

extension ExpectRule {
  /// The answer that a step's read is expected to return; nil for other rules.
  var answer: Answer? { if case .answer(let expected) = subject { expected } else { nil } }
}
