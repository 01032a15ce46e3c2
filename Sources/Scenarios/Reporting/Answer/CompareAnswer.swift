import Results
import Statistics
import Text

/// The differences between outcomes in three sentences at most: a normal day, an outage, the price.
struct CompareAnswer {
  let facts: [ServiceFacts]

  init(_ outcomes: [Outcome]) { facts = outcomes.map { ServiceFacts(outcome: $0) } }

  func sentences() -> [String] {
    let losses = Decision(facts.map(\.outcome))?.sentences ?? []
    let rest = losses.isEmpty ? [normalDay, outage, price] : [normalDay]
    let found = losses + rest.compactMap(\.self)
    return found.isEmpty ? ["No difference is shown."] : found
  }

  /// "a cluster in each of three regions (B)" where that tells them apart, else "B federated".
  private func subject(_ index: Int) -> String {
    let texts = facts.map(\.outcome.topology)
    guard !texts.contains(""), Set(texts).count == texts.count, texts.count == 2 else {
      return name(index)
    }
    return "\(facts[index].plain(texts[index])) (\(letter(index)))"
  }

  private func name(_ index: Int) -> String {
    "\(letter(index)) \(facts[index].outcome.name.cut(to: 24))"
  }

  // MARK: A normal day

  private var normalDay: String? {
    if let older = facts.firstIndex(where: \.isOlder), !facts.allSatisfy(\.isOlder) {
      return "\(name(older)) was saved by an older fedsim, which did not tell outages from normal "
        + "days: simulate it again to compare latencies."
    }
    let day = facts.contains { $0.hasFaults && $0.hasNormalDay } ? "on a normal day " : ""
    let kinds = ServiceKind.allCases.filter { kind in facts.allSatisfy { $0.usual(kind) != nil } }
    guard let first = kinds.first else { return nil }
    var text = day + sentence(of: first)
    if let other = kinds.dropFirst().first { text += remark(on: other, beside: first) }
    return "\(text).".capitalizedFirst
  }

  private func medians(_ kind: ServiceKind) -> [Int64] { facts.map { $0.usual(kind)?.median ?? 0 } }

  private func sentence(of kind: ServiceKind) -> String {
    let medians = medians(kind)
    guard facts.count == 2 else {
      let parts = facts.indices.map { "\(PlainNumber.duration(medians[$0])) in \(name($0))" }
      return "a \(kind.noun) takes \(Self.list(parts))"
    }
    let (fast, slow) = medians[0] <= medians[1] ? (0, 1) : (1, 0)
    guard let times = PlainNumber.times(medians[slow], medians[fast]) else {
      let (low, high) = (PlainNumber.duration(medians[fast]), PlainNumber.duration(medians[slow]))
      let time = low == high ? low : PlainNumber.range(medians[fast], medians[slow])
      return "a \(kind.noun) takes \(time) in both"
    }
    let (quick, long) = (subject(fast), subject(slow))
    return "\(quick) answer\(quick.isPlural ? "" : "s") a \(kind.noun) in "
      + "\(PlainNumber.duration(medians[fast])); \(long) need\(long.isPlural ? "" : "s") "
      + "\(PlainNumber.duration(medians[slow])), \(times) as long"
  }

  /// Returns what is different for the second kind: nothing, where it follows the first.
  private func remark(on other: ServiceKind, beside first: ServiceKind) -> String {
    guard facts.count == 2 else { return "" }
    let (a, b) = (medians(first), medians(other))
    let isSame = PlainNumber.times(max(b[0], b[1]), min(b[0], b[1])) == nil
    let wasSame = PlainNumber.times(max(a[0], a[1]), min(a[0], a[1])) == nil
    if isSame || (!wasSame && (a[0] < a[1]) == (b[0] < b[1])) { return "" }
    let parts = [0, 1].map { "\(PlainNumber.duration(b[$0])) in \(letter($0))" }
    return "; a \(other.noun) takes \(Self.list(parts))"
  }

  // MARK: An outage

  private var outage: String? {
    guard facts.contains(where: { $0.hasTrouble || $0.hasFaults }) else { return nil }
    let conditions = facts.map { EventWords(outcome: $0.outcome).condition }
    let isShared = Set(conditions).count == 1
    if facts.count > 2 { return longestGaps(isShared ? conditions[0] : nil) }
    let texts = facts.map { facts in
      let words = ServiceWords(facts: facts)
      return words.briefTrouble + words.slower
    }
    if let shared = conditions.first, isShared {
      let joined = Self.joined(texts)
      return (shared.map { "\($0), \(joined)" } ?? joined.capitalizedFirst) + "."
    }
    let each = zip(conditions, texts).map { condition, text in
      condition.map { "\(text) \($0.uncapitalizedFirst)" } ?? text
    }
    return "\(Self.joined(each)).".capitalizedFirst
  }

  /// Of several outcomes the longest time alone; the table has the places.
  private func longestGaps(_ condition: String?) -> String {
    let texts = facts.map { facts in
      facts.gaps.map(\.longest).max().map(PlainNumber.duration) ?? "none"
    }
    let text = "the longest time without service is \(Self.each(texts))."
    return condition.map { "\($0), \(text)" } ?? text.capitalizedFirst
  }

  /// "3 s in A and B and 5 s in C".
  static func each(_ texts: [String?]) -> String {
    var distinct: [String] = []
    for case let text? in texts where !distinct.contains(text) { distinct.append(text) }
    return list(
      distinct.map { text in
        "\(text) in \(list(texts.indices.filter { texts[$0] == text }.map(letter)))"
      })
  }

  /// "in A and B this; in C that".
  private static func joined(_ texts: [String?]) -> String {
    var distinct: [String] = []
    for text in texts.compactMap(\.self) where !distinct.contains(text) { distinct.append(text) }
    return distinct.map { text in
      let letters = texts.indices.filter { texts[$0] == text }.map(letter)
      let all = texts.count == 2 ? "both" : "all of them"
      return "in \(letters.count < texts.count ? list(letters) : all) \(text)"
    }.joined(separator: "; ")
  }

  // MARK: The price

  private var price: String? {
    if facts.count > 2 { return staleReads ?? detection }
    let texts = facts.map { facts -> String? in
      guard facts.outcome.hasFederation else { return nil }
      if let staleness = Staleness(facts.outcome) { return staleness.text.uncapitalizedFirst }
      let lag = facts.outcome.histogram(.syncLag)
      guard lag.count > 0 else { return nil }
      return "other clusters show a change after "
        + PlainNumber.duration(lag.quantile(partsPerMillion: 500_000))
    }
    return texts.contains { $0 != nil } ? "The price: \(Self.joined(texts))." : traffic
  }

  /// "A hub notices a lost cluster after 42 s in A and 79 s in B; in C there is none that looks."
  private var detection: String? {
    let times = facts.map { FailoverStage.detected.time(in: $0.outcome) }
    let found = times.indices.compactMap { index in
      times[index].map { "\(PlainNumber.duration($0)) in \(letter(index))" }
    }
    let others = times.indices.filter { times[$0] == nil }.map(letter)
    guard !found.isEmpty else { return nil }
    return "A hub notices a lost cluster after \(Self.list(found))"
      + (others.isEmpty ? "." : "; in \(Self.list(others)) none does.")
  }

  private var staleReads: String? {
    let parts = facts.enumerated().compactMap { index, facts in
      Staleness(facts.outcome).flatMap { found in
        found.share > 0 ? "\(letter(index)) (\(PlainNumber.share(found.share)))" : nil
      }
    }
    return parts.isEmpty ? nil : "Reads miss updates in \(Self.list(parts))."
  }

  /// The sentence that names the outcome with much more traffic between regions, if there is one.
  private var traffic: String? {
    let bytes = facts.map { facts in
      Measure.traffic.values(of: facts.outcome).interval?.median ?? 0
    }
    guard facts.count == 2, let most = bytes.max(), let least = bytes.min(), least > 0,
      most * 2 >= least * 3, let times = PlainNumber.times(most, least)
    else { return nil }
    let index = bytes[0] == most ? 0 : 1
    return "\(letter(index)) sends \(times) as much between regions."
  }

  static func list(_ parts: [String]) -> String {
    guard let last = parts.last, parts.count > 1 else { return parts.joined() }
    return parts.dropLast().joined(separator: ", ") + " and " + last
  }
}

extension String {
  var uncapitalizedFirst: String { prefix(1).lowercased() + dropFirst() }
}
