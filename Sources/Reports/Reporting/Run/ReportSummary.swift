import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimText

/// What a report says in words about one scenario or several: the headline, the causes and notes.
struct ReportSummary {
  let table: ScorecardTable
  let causes: [MeasuredCauses]
  /// The notice that the command was interrupted; nil if it was not.
  let interruption: String?
  private let outcomes: [Outcome]
  /// The sentence about violated invariants, which comes first; empty if there are none.
  private let violations: [String]
  /// The sentences on each scenario's causes.
  private let causeSentences: [[String]]

  /// `price` is that of a gigabyte between regions, in millionths of a dollar.
  init(_ all: [Outcome], _ judgements: [Judgement] = [], price: Int64? = nil) {
    outcomes = all.map(\.completeOrAll)
    table = ScorecardTable(outcomes, price: price)
    causes = zip(outcomes, table.cards).map(MeasuredCauses.init)
    causeSentences = causes.map(\.sentences)
    interruption = ReportCaveats.interruptionNotice(of: all)
    violations = judgements.flatMap(\.violations).prefix(1).map {
      "The invariant \($0.violation.invariant) was violated with seed \($0.seed)."
    }
  }

  /// Returns the sentences about at most `limit` rows of the scorecard.
  func headline(limit: Int = 5) -> [String] {
    [interruption].compactMap(\.self) + violations
      + Headline(table: table, causes: causes).sentences(limit: limit)
  }

  /// Returns at most `limit` sentences on causes. A comparison has one for each design.
  func explanations(limit: Int = .max) -> [String] {
    guard outcomes.count > 1 else { return Array(causeSentences[0].prefix(limit)) }
    return causeSentences.map(\.first).groupedByText.prefix(limit).map {
      "In \($1.listed), \($0.uncapitalizedFirst)"
    }
  }

  /// Returns the headline and the causes as a paragraph each.
  func paragraphs(rows: Int = 5, causes: Int = .max) -> [String] {
    [headline(limit: rows), explanations(limit: causes)].map { $0.joined(separator: " ") }.filter {
      !$0.isEmpty
    }
  }

  /// Returns the first sentence with emphasis, followed by the rest of `paragraphs(rows:causes:)`.
  func blocks(rows: Int = 5, causes: Int = .max) -> [ReportBlock] {
    let headline = headline(limit: rows)
    return [.emphasized(headline[0])]
      + ReportBlock.paragraphs(
        [Array(headline.dropFirst()), explanations(limit: causes)].map { $0.joined(separator: " ") }
      )
  }

  /// The keys of a single scenario's result file that say what went wrong, and why.
  var encoded: JSONNode {
    [
      "harms": .strings(table.cards[0].harms.map(\.rawValue)), "verdict": .strings(headline()),
      "causes": .array(causes[0].allBreakdowns.map { $0.encoded(in: outcomes[0]) }),
    ]
  }

  /// The first of `warnings`, which say that the users' downtime cannot be trusted.
  var samplingWarnings: [String] { CallSampling(outcomes: outcomes).warnings }

  /// The warnings about the measurement, and the totals if much was unfinished at the end.
  var warnings: [String] {
    let facts = outcomes.filter { !$0.hasData(.nodesTotal) }.map { ClientExperience(outcome: $0) }
    guard facts.count == outcomes.count else { return samplingWarnings }
    let first = facts[0]
    let hasBacklog =
      facts.count == 1
      && (first.count(.operationsPending) > first.count(.operationsOffered) / 20
        || first.count(.changesPending) > first.count(.changesMade) / 20
        || [.changesLost, .leasesPending].contains { first.count($0) > 0 })
    let older =
      facts.count > 1 && !facts.allSatisfy(\.isOlder) ? facts.scenarioLetters(where: \.isOlder) : []
    let notice = older.map {
      "\($0) was saved by an older fedsim, whose latencies include the faults. Simulate it again."
    }
    return samplingWarnings + notice + (hasBacklog ? first.totalsByResult : [])
      + ReportCaveats(facts: facts).warnings
  }

  /// The federation presets, and what the scenarios leave to the defaults of GitOps.
  var assumptions: [String] {
    let hosted = outcomes.compactMap { outcome in
      outcome.settings["gitops.hostedNear"].map(outcome.withoutProvider)
    }
    return outcomes.federationPresets
      + hosted.prefix(1).map {
        "Git is assumed to be near \($0) and to survive its loss (`gitops.repository`)."
      }
  }
}
