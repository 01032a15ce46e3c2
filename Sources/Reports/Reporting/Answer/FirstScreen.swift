import Results
import Text

/// The sentences that open every report: a summary, its causes, and what to know about its numbers.
struct FirstScreen {
  private let interruption: String?
  private(set) var summary: [String]
  private(set) var causes: [String]
  /// What became of all requests and changes; empty in a comparison.
  let accounts: [String]
  /// Whether `accounts` says more than the summary does, because much work was left or lost.
  let hasUnfinishedWork: Bool
  /// The range of the headline numbers over the seeds; nil for one seed.
  let spread: String?
  let warnings: [String]

  /// With `isBrief`, it leaves out the details that a table or `--chart why` also shows.
  init(_ outcome: Outcome, _ judgement: Judgement, isBrief: Bool = false) {
    let answer = RunAnswer(outcome.completeOrAll, judgement)
    let (facts, caveats) = (answer.facts, Caveats([answer.facts.outcome]))
    interruption = Caveats.interruption(of: [outcome])
    (summary, causes) = (answer.sentences(), Diagnosis(facts: facts, isBrief: isBrief).sentences)
    (accounts, spread, warnings) = (facts.accounts, caveats.spread, caveats.warnings)
    hasUnfinishedWork =
      facts.count(.operationsPending) > facts.count(.operationsOffered) / 20
      || facts.count(.changesPending) > facts.count(.changesMade) / 20
      || [.changesLost, .leasesPending].contains { facts.count($0) > 0 }
  }

  init(comparing outcomes: [Outcome], isBrief: Bool = false) {
    let shown = outcomes.map(\.completeOrAll)
    let (answer, caveats) = (CompareAnswer(shown, isBrief: isBrief), Caveats(shown))
    interruption = Caveats.interruption(of: outcomes)
    (summary, causes) = (answer.sentences(), answer.causes)
    (accounts, hasUnfinishedWork) = ([], false)
    (spread, warnings) = (caveats.spread, caveats.warnings)
  }

  /// Keeps `count` sentences of the summary and one cause fewer.
  mutating func shorten(to count: Int) {
    (summary, causes) = (Array(summary.prefix(count)), Array(causes.prefix(count - 1)))
  }

  /// The summary, led by a notice if the command was interrupted, and then the causes.
  var paragraphs: [String] {
    [interruption ?? "", summary.joined(separator: " "), causes.joined(separator: " ")]
      .filter { !$0.isEmpty }
  }

  var notes: [String] { accounts + [spread].compactMap(\.self) + warnings }

  var markdown: String {
    (paragraphs + notes).map { markdownEscaped($0, keepsCode: true) + "\n\n" }.joined()
  }

  /// Returns the federation preset of each outcome that has one, with the settings that it changes.
  static func presets(_ outcomes: [Outcome]) -> [String] {
    outcomes.enumerated().compactMap { index, outcome in
      guard let text = outcome.system?.preset, !text.isEmpty else { return nil }
      return outcomes.count > 1 ? "\(letter(index)): \(text)" : text
    }
  }
}
