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
  static func all(_ outcomes: [Outcome], _ judgements: [Judgement], shown: [Int]) -> [ObjectRun] {
    outcomes.enumerated().compactMap { index, outcome in
      let items = judgements.dropFirst(index).first?.items.filter { $0.rule.answer != nil } ?? []
      let unexpected = items.lazy.compactMap(\.worstSeed).first
      let usual = outcome.runs.dropFirst(shown[index]).first
      guard let run = outcome.runs.first(where: { $0.seed == unexpected }) ?? usual,
        !run.historiesOfSteps.isEmpty
      else { return nil }
      let name = outcomes.count > 1 ? outcomes.shortNames[index] : ""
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

extension ObjectHistory.Condition {
  /// The words for the condition in a strip or a table.
  package var text: String {
    switch self {
    case .current, .stale, .behind, .down, .unreachable, .gone, .missing: rawValue
    case .podsGone: "pods gone"
    case .podsUnknown: "behind"
    case .notShared: "not shared"
    case .notPlaced: "not placed"
    case .noLeader: "no leader"
    case .noQuorum: "no quorum"
    case .notRecorded: "not recorded"
    }
  }

  /// Whether the place is not meant to have the object.
  var isExcluded: Bool { self == .notShared || self == .notPlaced }
}

extension ObjectHistory.Period {
  /// The words for the condition, with the clusters that it concerns.
  package var conditionText: String {
    guard let affected else { return condition.text }
    return switch condition {
    case .podsGone: "pods in \(affected) gone"
    case .podsUnknown: "new pods in \(affected) unknown"
    default: "\(affected) \(condition.text)"
    }
  }
}

extension Int64 {
  /// This time of a run in seconds, to the millisecond: "25 s" or "25.004 s".
  var instantText: String {
    NumberText.trimmed(NumberText.fixed(self, per: 1_000_000_000, decimals: 3)) + " s"
  }
}
