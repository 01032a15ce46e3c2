import Results
import Text

/// The summary of one scenario: its usual latency, the effect of its faults, and what its
/// expectations ask about. Problems such as overload or high replication lag are always included.
struct RunAnswer {
  let facts: ServiceFacts
  let judgement: Judgement

  init(_ outcome: Outcome, _ judgement: Judgement) {
    facts = ServiceFacts(outcome: outcome)
    self.judgement = judgement
  }

  func sentences() -> [String] {
    let outcome = facts.outcome
    let asked = AskedFacts(outcome: outcome)
    let overload = Overload(ofRequestsIn: outcome)
    // The few requests that an overloaded cluster answers say nothing about its usual latency.
    let isLatencyUsual = overload == nil || facts.hasFaults
    var found = [
      violation, overload?.sentence, Overload(ofChangesIn: outcome)?.sentence,
      isLatencyUsual ? usualLatency : nil, consequence,
    ].compactMap(\.self)
    for sentence in asked.sentences() where found.count < 3 || asked.events.contains(sentence) {
      found.append(sentence)
    }
    return found.isEmpty ? [withoutAnswers] : found
  }

  private var withoutAnswers: String {
    let offered = facts.count(.operationsOffered)
    return offered == 0
      ? "No request started in the measured time."
      : "None of the \(counted(offered, "request")) in the measured time was answered before the "
        + "run ended."
  }

  private var violation: String? {
    guard let first = judgement.violations.first else { return nil }
    let more = judgement.violations.count - 1
    return "The invariant \(first.violation.invariant) was violated with seed \(first.seed)"
      + (more > 0
        ? ", and there \(more == 1 ? "was" : "were") \(counted(more, "more violation"))." : ".")
  }

  /// "One cluster over three regions answers a write in 74 to 231 ms, depending on the client's
  /// region."
  private var usualLatency: String? {
    let ranges = facts.kinds.prefix(2).compactMap { kind in facts.range(of: kind).map { (kind, $0) }
    }
    guard !ranges.isEmpty else { return nil }
    let outcome = facts.outcome
    let subject = outcome.topology.isEmpty ? outcome.name : facts.plain(outcome.topology)
    let times = ranges.map { "a \($0.noun) in \(PlainNumber.span($1))" }.joined(separator: " and ")
    let depends =
      ranges.contains { PlainNumber.differs($0.1) } ? ", depending on the client's region" : ""
    return "\(facts.isBeforeFaults ? "Before the fault, " : "")\(subject) "
      .capitalizedFirst + "\(subject.isPlural ? "answer" : "answers") \(times)\(depends)."
  }

  /// A condition that keeps a cluster from serving whatever else happens; usually empty.
  private var standingReason: String {
    let isOne = facts.outcome.clusters.count == 1
    if facts.mainError?.contains("database space exceeded") == true {
      return "\(isOne ? "The" : "A") database has reached its quota and rejects writes. "
    }
    return facts.hasClusterWithoutLeader
      ? "\(isOne ? "The cluster" : "One cluster") never has a leader that a majority can reach. "
      : ""
  }

  /// The effect of the faults, or the clusters' own trouble where there are no faults.
  private var consequence: String? {
    if facts.users.isEmpty { return nil }
    let (words, events) = (ServiceWords(facts: facts), EventWords(outcome: facts.outcome))
    if let missed = events.missed { return missed }
    guard let condition = events.condition else {
      guard facts.hasTrouble || !events.unfinished.isEmpty else { return nil }
      return standingReason + words.trouble.capitalizedFirst + "\(events.unfinished)."
    }
    if facts.failsOnlyAfterwards {
      return "\(condition), no request fails; after the fault has ended, \(words.trouble)."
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
