import Results
import Text

/// The answer of one scenario, in at most three sentences: a normal day, what befalls it, and what
/// its author asked for beyond that. Failovers and drift are told on top of these.
struct RunAnswer {
  let facts: ServiceFacts
  let judgement: Judgement

  init(_ outcome: Outcome, _ judgement: Judgement) {
    facts = ServiceFacts(outcome: outcome)
    self.judgement = judgement
  }

  func sentences() -> [String] {
    let asked = AskedFacts(outcome: facts.outcome)
    var found = [broken, normalDay].compactMap(\.self)
    found += [consequence].compactMap(\.self) + asked.sentences()
    if found.isEmpty { found.append("Nobody asked these clusters for anything.") }
    return found.prefix(3) + found.dropFirst(3).filter(asked.events.contains)
  }

  private var broken: String? {
    guard let first = judgement.violations.first else { return nil }
    let count = judgement.violations.count
    return "A promise was broken: \(first.violation.invariant) in the run of seed \(first.seed)"
      + (count > 1 ? ", and \(count - 1) more." : ".")
  }

  /// "One cluster over three regions answers a write in 74 to 231 ms, by where its users are."
  private var normalDay: String? {
    let places = facts.users.count
    var ranges: [String] = []
    var depends = false
    for kind in facts.kinds.prefix(2) {
      guard let whole = facts.usual(kind) else { continue }
      let medians = facts.users.compactMap { facts.usual(kind, of: $0)?.median }
      let (low, high) = (medians.min() ?? whole.median, medians.max() ?? whole.median)
      if places > 1, high > 2 * low, high - low > 1_000_000 {
        depends = true
        ranges.append("a \(kind.noun) in \(PlainNumber.range(low, high))")
      } else {
        ranges.append("a \(kind.noun) in \(PlainNumber.duration(whole.median))")
      }
    }
    guard !ranges.isEmpty else { return nil }
    let outcome = facts.outcome
    let subject = outcome.topology.isEmpty ? outcome.name : facts.plain(outcome.topology)
    let verb = subject.isPlural ? "answer" : "answers"
    let day =
      (facts.hasFaults && facts.hasNormalDay ? "On a normal day " : "")
      + "\(subject) \(verb) "
    return (day + ranges.joined(separator: " and ") + (depends ? ", by where its users are." : "."))
      .capitalizedFirst
  }

  private var isOne: Bool { facts.outcome.topology.lowercased().hasPrefix("one cluster ") }

  /// What keeps clusters from serving whatever befalls them; most often empty.
  private var standingReason: String {
    if facts.mainError?.contains("database space exceeded") == true {
      return "\(isOne ? "Its" : "A") database is full, and takes no writes until there is room. "
    }
    return facts.hasClusterWithoutLeader
      ? "\(isOne ? "It" : "One of the clusters") never has a leader that a majority reaches. " : ""
  }

  /// The reason why clusters that nothing befalls do not serve, where one explains most of it.
  private var reason: String {
    switch facts.mainError {
    case _ where !standingReason.isEmpty: return standingReason
    case let error?:
      let isLate = ["timed out", "too many requests", "deadline exceeded"].contains {
        error.contains($0)
      }
      guard isLate, let rates = facts.overload, rates.answered > 0 else {
        return "Most that fail are told \"\(error)\". "
      }
      return (isOne ? "It is" : "They are")
        + " overloaded: \(rates.asked.grouped) requests a second are asked for, and "
        + "\(rates.answered.grouped) answered. "
    case nil: return ""
    }
  }

  /// The consequence of the faults, or the trouble of the clusters themselves where there are none.
  private var consequence: String? {
    if facts.users.isEmpty { return nil }
    let (words, events) = (ServiceWords(facts: facts), EventWords(outcome: facts.outcome))
    if let missed = events.missed { return missed }
    guard let condition = events.condition else {
      guard facts.hasTrouble || !events.unfinished.isEmpty else { return nil }
      return reason + words.trouble.capitalizedFirst + "\(events.unfinished)."
    }
    if facts.failsOnlyAfterwards {
      return "\(condition), nobody notices; when that is over, \(words.trouble)."
    }
    return standingReason
      + "\(condition), \(words.trouble)\(words.slower)\(words.absent)\(events.unfinished)."
  }
}

extension String {
  /// With a capital letter at its beginning.
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }

  /// Whether it begins as "two clusters" or "11 clusters" do.
  var isPlural: Bool {
    !["a ", "one "].contains(where: lowercased().hasPrefix) && contains("clusters ")
  }
}
