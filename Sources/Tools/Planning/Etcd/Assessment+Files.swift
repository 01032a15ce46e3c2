import FedsimJSON
import FedsimResults

// The scenario files that `fedsim plan` saves. A file fails exactly if its layout has failed.
extension Assessment {
  /// The text of the scenario that loses each failure domain in turn.
  public var requirementsDocument: String {
    savedText(of: inTurn.scenario.root, simulatedAs: inTurn.outcome)
  }

  /// The text of the scenario with only the worst outage; nil if that is the outage that all
  /// layouts share.
  public var worstOutageDocument: String? {
    let worst = worstImpact
    guard worst.outage != impacts[0].outage else { return nil }
    return savedText(of: worst.scenario.root, simulatedAs: worst.outcome)
  }

  /// Returns `root` with a seed that the plan has simulated, preferably one that fails. The failed
  /// requirements that a run with this seed would not show become expectations that cannot be
  /// met.
  private func savedText(of root: JSONNode, simulatedAs outcome: Outcome) -> String {
    let failingSeed = Judgement(outcome).items.lazy.compactMap(\.worstSeed).first
    let unchecked = failures.map(\.requirement).filter { failingSeed == nil || !$0.isCheckedByRuns }
    let seed = failingSeed ?? outcome.runs.first?.seed
    let members = (root.members ?? []).flatMap { member -> [(key: String, value: JSONNode)] in
      switch member.key {
      case "warmup": [(member.key, member.value), ("seed", .number(seed ?? 1))]
      case "expect":
        [(member.key, .array((member.value.elements ?? []) + unchecked.map(\.failingExpectation)))]
      default: [(member.key, member.value)]
      }
    }
    return JSONNode.object(members).text(.document) + "\n"
  }
}

extension Assessment.Requirement {
  /// Whether the expectations of a scenario can express the requirement.
  fileprivate var isCheckedByRuns: Bool {
    switch self {
    case .survive, .rto, .rpo, .maxWriteP99: true
    case .reads, .budget, .capacity: false
    }
  }

  /// An expectation that no run meets. Reports print its label, which gives the reason.
  fileprivate var failingExpectation: JSONNode {
    [
      "x-note": "This records a verdict of the plan and always fails. Delete it to accept that.",
      "metric": .string(Metric.errors.rawValue), "stat": "count",
      "where": ["kind": .string("this layout failed \(optionText) in the plan")],
      "below": .number(0),
    ]
  }

  /// The option of `fedsim plan` that sets the requirement.
  private var optionText: String {
    switch self {
    case .survive, .rto, .rpo, .budget: "--\(rawValue)"
    case .reads: "--reads linearizable"
    case .maxWriteP99: "--max-write-p99"
    case .capacity: "--rate"
    }
  }
}
