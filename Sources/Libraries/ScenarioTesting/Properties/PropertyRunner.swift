/// Evaluates the cases of a property, and shrinks one that fails.
struct PropertyRunner {
  /// A case that threw an error.
  struct Failure {
    let error: any Error
    let draws: PropertyDraws
    /// The scenarios that it ran.
    let runs: [Replay]

    /// What a smaller case must share with this one. Otherwise shrinking could turn a failed
    /// expectation into an invalid scenario.
    var signature: String {
      guard let error = error as? ScenarioError else { return "\(type(of: error))" }
      return "\(error.kind) \(error.signature)"
    }
  }

  /// The number of cases that shrinking may try.
  static let shrinkLimit: Int = 200

  private let property: (PropertyDraws) throws -> Void
  /// The number of cases that shrinking has tried.
  private(set) var attempts: Int = 0
  private var printedWarnings: Set<String> = []

  init(_ property: @escaping (PropertyDraws) throws -> Void) { self.property = property }

  /// Evaluates the case of `seed`, or the one with these `choices`. Returns nil if it passes.
  mutating func evaluate(seed: UInt64, choices: [UInt64]? = nil) -> Failure? {
    let draws = PropertyDraws(seed: seed, prescribed: choices)
    let record = PropertyCase()
    var thrown: (any Error)?
    do {
      try PropertyCase.$current.withValue(record) { try property(draws) }
    } catch {
      thrown = error
    }
    for warning in record.warnings where choices == nil {
      if printedWarnings.insert(warning.kind).inserted { Outside.announce(warning.line) }
    }
    if let problem = draws.problem { thrown = ScenarioError(.invalidInput, problem) }
    return thrown.map { Failure(error: $0, draws: draws, runs: record.runs) }
  }

  /// Lowers each choice in turn, until none can be lowered or the limit is reached.
  mutating func shrink(_ failure: Failure) -> Failure {
    var best = failure
    var before: [UInt64]?
    // A passing case is not evaluated again in the next round.
    var passing: Set<[UInt64]> = []
    while best.draws.choices != before {
      before = best.draws.choices
      var position = 0
      while position < best.draws.choices.count {
        lower(choiceAt: position, of: &best, passing: &passing)
        position += 1
      }
    }
    return best
  }

  /// Tries the first value of one choice, and then bisects the values below its present one.
  private mutating func lower(
    choiceAt position: Int, of best: inout Failure, passing: inout Set<[UInt64]>
  ) {
    var lowest: UInt64 = 0
    while attempts < Self.shrinkLimit, position < best.draws.choices.count,
      lowest < best.draws.choices[position]
    {
      var choices = best.draws.choices
      choices[position] = lowest == 0 ? 0 : lowest + (choices[position] - lowest) / 2
      if !passing.contains(choices), let smaller = attempt(choices, instead: best) {
        best = smaller
      } else {
        passing.insert(choices)
        lowest = choices[position] + 1
      }
    }
  }

  /// Returns the failure of the case with these `choices`; nil unless it fails as `failure` does.
  private mutating func attempt(_ choices: [UInt64], instead failure: Failure) -> Failure? {
    attempts += 1
    if attempts.isMultiple(of: 25) {
      Outside.announce("still shrinking after \(attempts) cases")
    }
    let other = evaluate(seed: failure.draws.seed, choices: choices)
    return other?.signature == failure.signature ? other : nil
  }
}
