/// A paired permutation test of whether an approximation changes the mean of any figure by more
/// than a tolerance.
///
/// Under the null hypothesis, a seed's difference is symmetric around a shift within the tolerance.
/// That covers rare outcomes, such as a split vote, if they are equally likely on both sides.
public enum PairedBiasTest {
  /// One seed's figures with the approximation and without it, in the same order.
  public typealias Pair = (approximate: [Double], exact: [Double])

  /// The bound on the probability that `biasedFigures` reports any figure although none is biased.
  public static let falseAlarmRate: Double = 0.001

  /// Returns the indexes of the figures that are biased by more than the share `tolerance`.
  ///
  /// Twelve seeds select the suspects, so that most calls need no more. The verdict uses 36 other
  /// seeds, so the selection cannot raise the rate of false alarms, which the suspects share.
  public static func biasedFigures(
    tolerance: Double, measure: (_ seed: UInt64) throws -> Pair
  ) rethrows -> [Int] {
    let first = try (1...12).map(measure)
    let suspects = first[0].exact.indices.compactMap { figure -> Hypothesis? in
      let margin = tolerance * abs(first.reduce(0) { $0 + $1.exact[figure] }) / Double(first.count)
      return [1, -1].map { Hypothesis(figure: figure, sign: $0, margin: margin) }
        .first { $0.isSupported(by: first, level: 0.1) }
    }
    guard !suspects.isEmpty else { return [] }
    let second = try (13...48).map(measure)
    let level = falseAlarmRate / Double(suspects.count)
    return suspects.filter { $0.isSupported(by: second, level: level) }.map(\.figure)
  }

  /// The claim that the approximation moves `figure` by more than `margin` towards `sign`.
  private struct Hypothesis {
    let figure: Int
    let sign: Double
    let margin: Double

    /// Returns whether the p-value is at most `level`, with random flips of the differences' signs.
    func isSupported(by pairs: [Pair], level: Double) -> Bool {
      precondition(pairs.count <= 64, "One random number has the signs of all pairs.")
      let excesses = pairs.map { sign * ($0.approximate[figure] - $0.exact[figure]) - margin }
      var random = SplitMix(state: 1)
      // The observed signs count as one of the permutations, which makes the level exact.
      var asExtreme = 1
      let limit = 20
      for _ in 1..<Int((Double(limit) / level).rounded(.up)) {
        // A permutation's sum reaches the observed one unless its flipped part is positive.
        var (flips, flipped) = (random.next() >> UInt64(64 - pairs.count), 0.0)
        while flips != 0 {
          flipped += excesses[flips.trailingZeroBitCount]
          flips &= flips - 1
        }
        if flipped <= 0 { asExtreme += 1 }
        if asExtreme > limit { return false }
      }
      return true
    }
  }
}
