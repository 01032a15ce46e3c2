import FedsimResults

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

  /// Returns the metric that the rule means when it compares `outcomes`.
  func metric(in outcomes: [Outcome]) -> Metric {
    reference.metric.meant(by: text, hasRecoveryStep: outcomes.contains(where: \.hasRecoveryStep))
  }

  /// "2.5" per cent, to four decimals.
  private static func partsPerMillion(_ percent: Substring) -> Int64? {
    guard let match = percent.wholeMatch(of: /(\d{1,6})(?:\.(\d{1,4}))?/) else { return nil }
    let decimals = match.2 ?? ""
    return Int64(match.1 + decimals + String(repeating: "0", count: 4 - decimals.count))
  }
}
