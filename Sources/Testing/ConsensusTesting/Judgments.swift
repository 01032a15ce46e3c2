/// Counts how often each check had something to judge, over all runs of a test.
struct Judgments: Hashable, Sendable {
  /// The number of judgments of each time limit that the test has declared. Never iterated.
  private var limits: [TimeLimit: Int] = [:]
  /// The situations that the subject's own observers look for, in the order of their first report.
  private var situations: [Witness] = []

  mutating func add(_ run: CheckedRun, _ configuration: SimulationConfiguration) {
    var declared = configuration.steadyStateLimits?(run.trial).declared ?? []
    if configuration.electionDeadline != nil { declared.append(.electionDeadline) }
    for limit in declared {
      let count = run.result.witnesses.first { $0.what == limit.rawValue }?.count ?? 0
      limits[limit, default: 0] += configuration.enforces(limit) ? count : 0
    }
    for witness in run.result.witnesses where TimeLimit(rawValue: witness.what) == nil {
      if let index = situations.firstIndex(where: { $0.what == witness.what }) {
        situations[index].count += witness.count
      } else {
        situations.append(witness)
      }
    }
  }

  /// Returns the number of judgments of `limit`, which is 0 if the test has not declared it.
  func count(of limit: TimeLimit) -> Int { limits[limit] ?? 0 }

  /// The declared limits that judged nothing.
  var unjudged: [TimeLimit] { TimeLimit.allCases.filter { limits[$0] == 0 } }

  /// Whether the test has declared `SteadyStateLimits`, and each of them judged something.
  var hasJudgedSteadyState: Bool {
    let counts = TimeLimit.allCases.filter { $0 != .electionDeadline }.compactMap { limits[$0] }
    return !counts.isEmpty && !counts.contains(0)
  }

  /// The situations that no run reached.
  var unseen: [String] { situations.filter { $0.count == 0 }.map(\.what) }

  /// Lists the numbers of judgments; nil if there were none.
  var description: String? {
    let parts = TimeLimit.allCases.filter { count(of: $0) > 0 }.map { limit in
      let count = count(of: limit)
      return "\(count) \(limit.unit)\(count == 1 ? "" : "s") by \(limit.rawValue)"
    }
    return parts.isEmpty ? nil : "judged: " + parts.joined(separator: ", ")
  }
}

extension SimulationConfiguration {
  /// Returns whether exceeding `limit` fails a trial.
  fileprivate func enforces(_ limit: TimeLimit) -> Bool {
    guard !disabledInvariants.contains(limit.code) else { return false }
    if limit == .electionDeadline { return checks.contains(.recovers) }
    return checks.contains(.timeLimits) && budget != .beyond
  }
}
