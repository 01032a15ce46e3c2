/// A parsed header cell of a latency matrix, such as `rtt_seconds` or "One-way delay (us)".
struct ColumnHeading {
  private let text: String
  /// The words of the heading in lower case, with "round trip" as "rtt" and "one way" as "owd".
  private let words: [String]

  private static let quantities: Set<String> = [
    "rtt", "rtts", "owd", "latency", "latencies", "delay", "delays", "ping", "time", "duration",
  ]
  private static let medians: Set<String> = ["median", "med", "p50", "50th", "50", "q50"]
  private static let means: Set<String> = ["mean", "avg", "average"]
  private static let extremes: Set<String> = [
    "min", "minimum", "max", "maximum", "best", "worst", "p10", "p25", "p75", "p90", "p95", "p98",
    "p99", "p999", "90", "95", "99", "90th", "95th", "99th",
  ]
  /// Words for a column that describes the measurement but does not hold delays.
  private static let nonDelayWords: Set<String> = [
    "std", "stdev", "stddev", "sd", "dev", "mdev", "deviation", "var", "variance", "jitter", "loss",
    "count", "sum", "bucket", "samples", "unit", "units",
  ]
  private static let fillers: Set<String> = [
    "in", "value", "percentile", "network", "tcp", "icmp", "half",
  ]
  /// The accepted spellings of each time unit, such as "msec" and "milliseconds" for "ms".
  private static let units: [(unit: String, spellings: Set<String>)] = [
    ("ns", spellings(of: ["n"], ["nano"])),
    ("us", spellings(of: ["u", "µ", "μ", "mu"], ["micro"])),
    ("ms", spellings(of: ["m"], ["milli"])),
    ("s", ["s", "sec", "secs", "second", "seconds"]),
  ]
  static let sources: Set<String> = ["from", "source", "src", "origin", "sending", "sender"]
  static let targets: Set<String> = [
    "to", "target", "destination", "dst", "dest", "receiving", "receiver",
  ]
  /// The nouns that may accompany "source" or "target" in a heading, the best match first.
  private static let locationNouns: [String] = [
    "", "region", "site", "dc", "datacenter", "location", "city", "name", "zone", "host", "node",
  ]

  private static func spellings(of symbols: [String], _ prefixes: [String]) -> Set<String> {
    let endings = ["s", "sec", "secs", "second", "seconds"]
    return Set((symbols + prefixes).flatMap { start in endings.map { start + $0 } } + prefixes)
  }

  init(_ text: String) {
    self.text = text
    var spaced = " "
    for character in text.prefix(200) {
      let isLetter = character.isLetter || character.isNumber || character == "'"
      let previous = spaced.last ?? " "
      if !isLetter || character.isUppercase && previous.isLowercase, previous != " " {
        spaced += " "
      }
      if isLetter { spaced.append(character) }
    }
    spaced = spaced.lowercased()
    for (phrase, word) in [("round trip", "rtt"), ("one way", "owd")] where spaced.contains(" ") {
      spaced = spaced.replacing(phrase, with: word)
      spaced = spaced.replacing(phrase.filter { $0 != " " }, with: word)
    }
    words = spaced.split(separator: " ").flatMap { word in
      let rest = String(word.dropFirst(3))
      let hasUnit = word.hasPrefix("rtt") && rest != "s" && Self.unit(named: rest) != nil
      return hasUnit ? ["rtt", rest] : [String(word)]
    }
  }

  /// Returns the unit that `word` spells, as `RoundTripCell` writes it.
  static func unit(named word: String) -> String? {
    units.first { $0.spellings.contains(word) }?.unit
  }

  private func containsAny(_ wanted: Set<String>) -> Bool { words.contains(where: wanted.contains) }

  private var namesDelay: Bool {
    containsAny(Self.quantities) || containsAny(Self.medians) || containsAny(Self.means)
  }
  var namesRoundTrip: Bool { words.contains { $0.hasPrefix("rtt") } }
  private var isHalf: Bool { namesRoundTrip && (containsAny(["half"]) || text.contains("/2")) }

  /// The unit of the column's numbers, if the heading names one.
  var unit: String? {
    // "US", "aws-us" and "Region(s)" name no unit unless the heading also names a delay.
    let isProse = text.contains("US") || text.contains("-us") || text.hasSuffix("n(s)")
    for (index, word) in words.enumerated().reversed() {
      guard let unit = Self.unit(named: word) else { continue }
      let rest = words[(index + 1)...]
      if word == "s" || word == "us" {
        let endsName = rest.allSatisfy { Self.medians.contains($0) || Self.means.contains($0) }
        if endsName, namesDelay || !isProse && !text.hasSuffix("e(s)") { return unit }
      } else if index == 0 || Int(words[index - 1]) == nil || words[index - 1] == "50" {
        return unit
      }
    }
    return nil
  }

  /// The unit that a title above the header states, as in "Latency in seconds" or "RTT (us)".
  var unitOfTitle: String? {
    guard namesDelay else { return nil }
    return words.indices.dropFirst().lazy.compactMap { index in
      let word = words[index]
      let isStated =
        text.contains("(\(word))") || text.contains("[\(word)]")
        || words[index - 1] == "in" && (word != "us" || text.hasSuffix("in us"))
      return isStated ? Self.unit(named: word) : nil
    }.first
  }

  /// Whether the values are delays in one direction.
  var isOneWay: Bool { containsAny(["owd"]) && !namesRoundTrip || isHalf }
  /// Whether the heading calls the values both one-way delays and round trips.
  var isContradictory: Bool { containsAny(["owd"]) && namesRoundTrip && !isHalf }
  var isUnitColumn: Bool { words == ["unit"] || words == ["units"] }

  /// Returns how well the heading names one end of a link, given the `synonyms` for that end.
  /// 0 is the best match, and nil is no match.
  func rank(asEndpoint synonyms: Set<String>) -> Int? {
    let rest = words.filter { !synonyms.contains($0) }
    return rest.count == words.count - 1 ? Self.locationNouns.firstIndex(of: rest.joined()) : nil
  }

  /// How well the heading names a typical round trip; 0 is best, and nil is another quantity.
  var rankAsDelay: Int? {
    guard !words.isEmpty, !containsAny(Self.nonDelayWords) else { return nil }
    let isKnown = words.allSatisfy { word in
      Self.unit(named: word) != nil
        || [Self.quantities, Self.medians, Self.means, Self.extremes, Self.fillers].contains {
          $0.contains(word)
        }
    }
    let beginsWithRoundTrip = words[0].hasPrefix("rtt")
    guard isKnown || beginsWithRoundTrip else { return nil }
    if containsAny(Self.extremes) { return namesDelay || beginsWithRoundTrip ? 20 : nil }
    if beginsWithRoundTrip, !isOneWay { return 0 }
    // A column that is called only "time" or "value" may as well hold something else.
    let isVague = words == ["time"] || words == ["value"] || words == ["duration"]
    guard isVague || namesDelay || unit != nil else { return nil }
    let statistic = containsAny(Self.medians) ? 1 : containsAny(Self.means) ? 2 : isVague ? 4 : 3
    return statistic + (isOneWay ? 10 : namesRoundTrip ? 0 : 5)
  }
}
