import Results
import Text

/// The default report: a summary, its causes, a table, and the results of expectations.
struct FirstScreen {
  /// The number of lines that it aims to fit into.
  static let rows = 40

  /// The summary, led by a notice if the command was interrupted, and then the causes.
  let paragraphs: [String]
  /// The accounting of requests and changes, the spread over seeds, and warnings.
  let notes: [String]

  init(_ outcome: Outcome, _ judgement: Judgement) {
    let answer = RunAnswer(outcome.completeOrAll, judgement)
    paragraphs = Self.paragraphs([outcome], answer.sentences(), answer.causes)
    notes = answer.facts.accounts + Caveats([answer.facts.outcome]).sentences
  }

  init(comparing outcomes: [Outcome]) {
    let shown = outcomes.map(\.completeOrAll)
    let answer = CompareAnswer(shown)
    paragraphs = Self.paragraphs(outcomes, answer.sentences(), answer.causes)
    notes = Caveats(shown).sentences
  }

  private static func paragraphs(_ outcomes: [Outcome], _ summary: [String], _ causes: [String])
    -> [String]
  {
    [
      Caveats.interruption(of: outcomes) ?? "", summary.joined(separator: " "),
      causes.joined(separator: " "),
    ]
    .filter { !$0.isEmpty }
  }

  func answerLines(_ frame: Frame) -> [Line] {
    joined(paragraphs.map { $0.wrapped(to: frame.width).map { Line($0) } })
  }

  func noteLines(_ frame: Frame) -> [Line] {
    notes.flatMap { $0.wrapped(to: frame.width) }.map { Line($0) }
  }

  var markdown: String { (paragraphs + notes).map { Markdown.prose($0) + "\n\n" }.joined() }

  /// What the outcomes with a preset rest on.
  static func presets(_ outcomes: [Outcome]) -> [String] {
    outcomes.enumerated().compactMap { index, outcome in
      guard let text = outcome.system?.preset, !text.isEmpty else { return nil }
      return outcomes.count > 1 ? "\(letter(index)): \(text)" : text
    }
  }

  static func presets(_ outcomes: [Outcome], _ frame: Frame) -> [Line] {
    presets(outcomes).flatMap { $0.wrapped(to: frame.width) }.map { Line($0) }
  }

  /// Returns lines that say what was simulated, and how to see more.
  static func footer(_ outcomes: [Outcome], _ frame: Frame) -> [Line] {
    let each = outcomes.first?.completeOrAll.runs.count ?? 0
    let durations = Set(outcomes.map(\.duration))
    var text = each == 1 ? "One run" : "\(each) runs"
    if let duration = durations.first, durations.count == 1 {
      text += " of \(PlainNumber.duration(duration))" + (each == 1 ? "" : " each")
    }
    let clients = Set(outcomes.map(\.clients))
    if let habit = clients.first, clients.count == 1, !habit.isEmpty { text += "; \(habit)" }
    if each == 1 { text += ". Spread over seeds: --seeds 1..4" }
    return "\(text). Breakdown: --chart why. All charts: --chart all."
      .wrapped(to: frame.width).map { Line($0) }
  }

  /// All expectations where there is room, else those that were not met and a count of the others.
  static func expectations(
    _ outcomes: [Outcome], _ judgements: [Judgement], _ frame: Frame, room: Int
  ) -> [Line] {
    let tables = zip(outcomes, judgements).map { outcome, judgement in
      ExpectTable(
        outcome: outcome, judgement: judgement, frame: frame,
        name: outcomes.count > 1 ? outcome.name : nil)
    }
    let whole = tables.flatMap { $0.lines() }
    return whole.count <= room ? whole : tables.flatMap { $0.briefLines() }
  }
}
