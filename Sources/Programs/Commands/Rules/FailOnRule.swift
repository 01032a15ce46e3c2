import FedsimResults
import FedsimStatistics

/// A rule of `--fail-on`: "write.p99 worse 5%".
struct FailOnRule: Sendable, Equatable {
  let reference: MetricReference
  /// The worsening that is still tolerated, in parts per million.
  let tolerance: Int64
  /// As the user gave it.
  let text: String

  static func read(_ text: String) throws(BadValue) -> FailOnRule {
    let words = text.split(separator: " ").map(String.init)
    guard let place = words.firstIndex(of: "worse"), place > 0, place == words.count - 2,
      words[place + 1].hasSuffix("%"),
      let tolerance = partsPerMillion(words[place + 1].dropLast())
    else {
      throw BadValue(
        "It must have the form '<metric> worse <percent>%', such as 'write.p99 worse 5%'.")
    }
    let reference = try MetricReference.read(words[..<place].joined(separator: " "))
    guard reference.metric.entry.better != .neither else {
      throw BadValue(
        "\(reference.metric.rawValue) cannot get worse, because neither higher nor lower values "
          + "are better."
      )
    }
    return FailOnRule(
      reference: reference, tolerance: tolerance, text: words.joined(separator: " "))
  }

  /// "2.5" per cent, to four decimals.
  private static func partsPerMillion(_ percent: Substring) -> Int64? {
    guard let match = percent.wholeMatch(of: /(\d{1,6})(?:\.(\d{1,4}))?/) else { return nil }
    let decimals = match.2 ?? ""
    return Int64(match.1 + decimals + String(repeating: "0", count: 4 - decimals.count))
  }

  /// The result of the rule for one scenario against the baseline.
  enum Finding: Sendable, Hashable {
    /// The ratio is the scenario's value divided by the baseline's.
    case holds(ratio: Double)
    case doesNotHold(ratio: Double)
    case noData
    /// The limit is met so far, but something that the end of the run cut short could exceed it.
    case cutShort
  }

  /// Judges `other` by the median of the ratios on seeds that both have, as the comparison table
  /// does. With six seeds or more the 95% interval must exclude 1 too.
  func judge(_ other: Outcome, against baseline: Outcome) -> Finding {
    let measured = pairs(other, baseline)
    guard let ratio = PairedRatio(of: measured.map { ($0.base, $0.value) }) else { return .noData }
    if exceedsLimit(ratio) { return .holds(ratio: ratio.median) }
    if let worst = PairedRatio(of: measured.map { ($0.base, $0.worstCase) }), exceedsLimit(worst) {
      return .cutShort
    }
    return .doesNotHold(ratio: ratio.median)
  }

  private func exceedsLimit(_ ratio: PairedRatio) -> Bool {
    let change = reference.metric.entry.better == .lower ? ratio.median - 1 : 1 - ratio.median
    let isSure = !ratio.isConfidence || !ratio.includesOne
    let isWorse = (change * 1_000_000).rounded() > Double(tolerance)
    return isWorse && isSure
  }

  /// Returns both values of each common seed, and the value that `other` would have if its
  /// unfinished work never ended. If the baseline never finishes either, that work is ignored.
  private func pairs(_ other: Outcome, _ baseline: Outcome) -> [(
    base: Int64, value: Int64, worstCase: Int64
  )] {
    let mine = other.value(reference.metric, reference.statistic).perSeed
    let theirs = baseline.value(reference.metric, reference.statistic).perSeed
    let baselineFinishes = theirs.contains { worstCase(in: baseline, seed: $0.seed) == nil }
    return mine.compactMap { seed in
      guard let value = seed.value,
        let base = theirs.first(where: { $0.seed == seed.seed })?.value
      else { return nil }
      guard baselineFinishes else { return (base, value, value) }
      return (base, value, worstCase(in: other, seed: seed.seed) ?? value)
    }
  }

  private func worstCase(in outcome: Outcome, seed: UInt64) -> Int64? {
    let run = outcome.runs.first { $0.seed == seed }
    return run?.worstCase(of: reference.metric, reference.statistic, filter: .none, window: nil)
  }
}
