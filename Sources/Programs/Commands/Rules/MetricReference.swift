import FedsimResults

/// A metric and the number taken from it, as people type them: "client.write.latency p99",
/// "write.p99", "outage".
struct MetricReference: Sendable, Equatable {
  let metric: Metric
  let statistic: Statistic

  /// Reads one; a scalar needs no statistic.
  static func read(_ text: String) throws(BadValue) -> MetricReference {
    let words = text.split(separator: " ").map(String.init)
    switch words.count {
    case 1: return try readJoined(words[0])
    case 2:
      let metric = try readMetric(words[0])
      return try check(metric, try readWord(words[1]))
    default:
      throw BadValue(
        "'\(text)' is not a metric followed by a statistic, such as 'client.write.latency p99'.")
    }
  }

  /// Reads the name of a metric, in full or by an alias.
  private static func readMetric(_ name: String) throws(BadValue) -> Metric {
    if let metric = Metric.named(name) { return metric }
    if let dot = name.lastIndex(of: "."), Metric.named(String(name[..<dot])) != nil {
      throw BadValue("Give the metric without a statistic: '\(name[..<dot])'.")
    }
    let hint = nearestName(to: name, among: Metric.allNames).map { "Did you mean '\($0)'?" }
    throw BadValue("There is no metric named '\(name)'. \(hint ?? "See 'fedsim list metrics'.")")
  }

  /// Reads a single word: the name of a scalar, or a name with a statistic such as "write.p99.9".
  private static func readJoined(_ name: String) throws(BadValue) -> MetricReference {
    if let (metric, statistic) = Metric.parse(name) {
      guard statistic != nil || metric.entry.kind == .scalar else {
        throw BadValue("'\(name)' needs a statistic, such as '\(name) p99'.")
      }
      return try check(metric, statistic ?? .value)
    }
    let prefix = name.lastIndex(of: ".").map { String(name[..<$0]) }
    // If no part of the name is a metric, `readMetric` throws the error for an unknown one.
    let found = Metric.named(String(name.prefix { $0 != "." })) ?? prefix.flatMap(Metric.named)
    let known = if let found { found } else { try readMetric(name) }
    throw BadValue(
      "'\(name)' does not end in a statistic of \(known.rawValue). "
        + "Valid statistics: \(known.statisticNames.joined(separator: ", ")).")
  }

  private static func check(
    _ metric: Metric, _ statistic: Statistic
  ) throws(BadValue) -> MetricReference {
    guard statistic.applies(to: metric.entry.kind) else {
      throw BadValue(
        "\(metric.rawValue) has no statistic '\(statistic.rawValue)'. "
          + "Valid statistics: \(metric.statisticNames.joined(separator: ", ")).")
    }
    return MetricReference(metric: metric, statistic: statistic)
  }
}
