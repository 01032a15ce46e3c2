import Results
import Text

/// The part of a report that a terminal of 80 x 24 shows at once: the answer, a table that goes
/// with it, and the results of expectations.
struct FirstScreen {
  /// One line is left for the prompt.
  static let rows = 23

  let sentences: [String]
  let frame: Frame

  /// The answer as one paragraph.
  var answer: [Line] {
    sentences.joined(separator: " ").wrapped(to: frame.width).map { Line($0) }
  }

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
    let runs = outcomes.flatMap(\.runs)
    let complete = runs.filter(\.isComplete)
    let each = outcomes.first?.complete.runs.count ?? 0
    let durations = Set(outcomes.map(\.duration))
    var text = each == 1 ? "One run" : "\(each) runs"
    if let duration = durations.first, durations.count == 1 {
      text += " of \(PlainNumber.duration(duration))" + (each == 1 ? "" : " each")
    }
    let clients = Set(outcomes.map(\.clients))
    if let habit = clients.first, clients.count == 1, !habit.isEmpty { text += "; \(habit)" }
    if complete.isEmpty { text = "No run came to its end: this covers only what was simulated" }
    if complete.count < runs.count, !complete.isEmpty {
      text += "; \(runs.count - complete.count) more did not come to their end and are left out"
    }
    return "\(text). Where the time goes: --chart why. Everything: --chart all."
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
