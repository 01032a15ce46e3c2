/// The figures of two designs in the same seeds, and what they show beyond luck.
///
/// A seed gives both designs the same random conditions as far as they have the same parts. The
/// differences within pairs are therefore evidence, whereas the range between seeds is not noise:
/// a leader that is lost in one seed may survive in the next.
package struct PairedSeeds {
  /// The figures of one seed, of which the larger is the worse.
  package struct Pair {
    let reference: Int64
    let value: Int64
    /// Whether the reference cannot owe its figure to a leader that was elected in a better place.
    let startsAlike: Bool

    package init(reference: Int64, value: Int64, startsAlike: Bool) {
      (self.reference, self.value, self.startsAlike) = (reference, value, startsAlike)
    }

    fileprivate var excess: Int128 { Int128(value) - Int128(reference) }
  }

  /// The factor by which a seed is far worse, and the number of such seeds that luck in the
  /// elections cannot explain.
  private static let farFactor: Int128 = 3
  private static let farSeedsBeyondLuck: Int = 5

  private let pairs: [Pair]
  /// Returns the difference from a figure that counts as a tie.
  private let margin: (Int64) -> Int64

  package init(_ pairs: [Pair], margin: @escaping (Int64) -> Int64) {
    (self.pairs, self.margin) = (pairs, margin)
  }

  package var count: Int { pairs.count }
  /// The numbers of seeds in which the design is worse than the reference, and better.
  package var worseCount: Int { pairs.count { exceeds($0.value, $0.reference) } }
  package var betterCount: Int { pairs.count { exceeds($0.reference, $0.value) } }

  private func exceeds(_ high: Int64, _ low: Int64) -> Bool {
    Int128(high) - Int128(low) > margin(low)
  }

  /// The probability that an equivalent design would be worse in at least as many of the seeds that
  /// do not tie. This is the one-sided sign test.
  package var chanceOfLuck: Double {
    let (worse, decided) = (worseCount, worseCount + betterCount)
    // The binomial weights are relative to the middle one, so that none overflows.
    var weights = [Double](repeating: 1, count: decided + 1)
    for wins in stride(from: decided / 2 + 1, through: decided, by: 1) {
      weights[wins] = weights[wins - 1] * Double(decided - wins + 1) / Double(wins)
      weights[decided - wins] = weights[wins]
    }
    return weights[worse...].reduce(0, +) / weights.reduce(0, +)
  }

  /// Returns whether the design is worse in every seed, and on average by more than `allowance`.
  package func isAlwaysWorse(byMoreThan allowance: Int64) -> Bool {
    let total = pairs.reduce(Int128(0)) { $0 + $1.excess }
    return pairs.allSatisfy { $0.excess > 0 } && total > Int128(allowance) * Int128(count)
  }

  /// Returns whether the design is far worse in some seeds, and worse there than the reference is
  /// in any. One such seed is enough if the design is better in none that started alike. Figures
  /// below `least` count as `least`.
  package func isFarWorseInSome(least: Int64) -> Bool {
    let worstReference = pairs.map(\.reference).max() ?? 0
    let far = pairs.filter { pair in
      Int128(pair.value) >= Int128(max(pair.reference, least)) * Self.farFactor
        && exceeds(pair.value, worstReference)
    }
    let isEverBetter = pairs.contains {
      $0.startsAlike && exceeds($0.reference, max($0.value, least))
    }
    return far.count >= Self.farSeedsBeyondLuck
      || far.contains(where: \.startsAlike) && !isEverBetter
  }
}

/// The leaders with which each run of a design meets its first fault.
package struct StartingLeaders: Sendable {
  /// The names of the leaders in each run.
  private let names: [[String]]
  /// Whether an election chooses the region of a leader.
  private let isRandom: Bool

  package init(_ outcome: Outcome) {
    names = outcome.runs.map { run in
      let firstFault = run.disturbances.first?.from ?? .max
      var leaders: [String: String] = [:]
      for event in run.timeline where event.kind == .leaderElected && event.time < firstFault {
        leaders[event.cluster] = event.subject
      }
      return leaders.values.sorted()
    }
    isRandom = outcome.configuration.has(.hasRandomLeader)
  }

  /// Returns whether the run at `index` of this design cannot owe an advantage over the run at
  /// `otherIndex` of `other` to the place of its leader.
  package func startsLike(_ other: StartingLeaders, run index: Int, otherRun otherIndex: Int)
    -> Bool
  {
    guard isRandom else { return true }
    return names.indices ~= index && other.names.indices ~= otherIndex
      && names[index] == other.names[otherIndex]
  }
}
