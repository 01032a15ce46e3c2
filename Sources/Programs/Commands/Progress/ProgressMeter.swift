import FedsimJSON
import FedsimRunner
import FedsimText

/// Says when progress is to be shown, and how: a function of the state and the wall clock, which
/// touches no stream itself.
package struct ProgressMeter: Sendable {
  /// Nothing is drawn for work that ends sooner.
  package static let delay = 0.5
  /// At most ten times a second.
  package static let interval = 0.1

  /// One of an unknown number of batches, with the number of things that were done before it.
  package typealias Stage = (name: String, earlier: Int)

  package var label: String
  /// With a stage, the meter shows neither a share nor the time that is left.
  package var stage: Stage?
  /// The things that are counted: "seeds", "runs" or "evaluations".
  package let noun: String
  package let style: ProgressStyle
  /// Columns of the terminal.
  package let width: Int
  private var lastShown: Double?
  private var lastQuarter = -1

  package init(label: String, noun: String, style: ProgressStyle, width: Int) {
    (self.label, self.noun, self.style, self.width) = (label, noun, style, width)
  }

  /// As the user wants progress shown.
  package init(label: String, noun: String, in context: CommandContext) {
    let surroundings = context.terminal.surroundings
    self.init(
      label: label, noun: noun,
      style: ProgressStyle.decide(
        context.options.progress, isAccessible: context.options.isAccessible,
        isQuiet: context.options.isQuiet, in: surroundings),
      width: TerminalWidth.decide(nil, for: surroundings.error, in: surroundings))
  }

  private func count(_ state: ProgressState) -> String {
    if let stage {
      let done = stage.earlier + state.finished
      return
        "\(terminalSafe(label)): \(stage.name), \(done) \(noun.dropLast(done == 1 ? 1 : 0)) done"
    }
    return "\(terminalSafe(label))  \(state.finished)/\(state.total) \(noun)"
  }

  /// Returns the text to write to standard error now; `elapsed` is in seconds since the start.
  package mutating func update(_ state: ProgressState, elapsed: Double) -> String {
    switch style {
    case .none: return ""
    case .plain: return plainLines(state)
    case .redraw:
      guard isDue(elapsed) else { return "" }
      return "\r" + line(state, elapsed: elapsed) + "\u{1B}[K"
    case .json:
      guard isDue(elapsed) else { return "" }
      return json(state)
    }
  }

  /// Returns the text for the end of the work: the drawn line is erased, lines are completed.
  package mutating func end(_ state: ProgressState) -> String {
    switch style {
    case .none: return ""
    case .plain: return plainLines(state)
    case .redraw: return lastShown == nil ? "" : "\r\u{1B}[K"
    case .json: return lastShown == nil ? "" : json(state)
    }
  }

  /// Returns whole lines of `text` to write between two updates; nothing where no person reads
  /// them.
  package func interrupted(by text: String) -> String {
    switch style {
    case .none, .json: ""
    case .plain: text
    case .redraw: text.isEmpty || lastShown == nil ? text : "\r\u{1B}[K" + text
    }
  }

  private mutating func isDue(_ elapsed: Double) -> Bool {
    guard elapsed >= Self.delay, elapsed - (lastShown ?? 0) >= Self.interval else { return false }
    lastShown = elapsed
    return true
  }

  private mutating func plainLines(_ state: ProgressState) -> String {
    let quarter = stage == nil ? Int(state.share * 4) : state.finished * 4 / max(1, state.total)
    guard quarter > lastQuarter else { return "" }
    lastQuarter = quarter
    if stage != nil { return quarter > 0 ? count(state) + "\n" : "" }
    return "\(count(state))  \(quarter * 25)%\n"
  }

  /// One line of one column less than the terminal has, so that it never wraps. Where it is narrow,
  /// the time that is left stays longest.
  package func line(_ state: ProgressState, elapsed: Double) -> String {
    if stage != nil { return String(count(state).prefix(max(width - 1, 1))) }
    let filled = Int(state.share * 12)
    let bar = String(repeating: "#", count: filled) + String(repeating: ".", count: 12 - filled)
    var rest = "  \(Int(state.share * 100))%"
    if state.share > 0.01 {
      rest += "  ETA \(Int(elapsed * (1 - state.share) / state.share) + 1) s"
    }
    var speed = ""
    if state.events > 0, elapsed > 0 {
      speed = "  \(Self.millions(Double(state.events) / elapsed)) M events/s"
    }
    let room = max(width - 1, 1)
    for middle in ["  [\(bar)]" + speed, "  [\(bar)]", ""] {
      let line = count(state) + middle + rest
      if line.count <= room { return line }
    }
    return String((count(state).prefix(max(0, room - rest.count)) + rest).prefix(room))
  }

  private static func millions(_ rate: Double) -> String {
    let tenths = Int(rate / 100_000)
    return "\(tenths / 10).\(tenths % 10)"
  }

  private func json(_ state: ProgressState) -> String {
    let line: JSONNode = [
      "finished": .number(state.finished), "label": .string(label),
      "percent": .number(Int(state.share * 100)), "total": .number(state.total),
    ]
    let extra: JSONNode =
      stage.map { ["stage": .string($0.name), "done": .number($0.earlier + state.finished)] } ?? [:]
    return (line + extra).text(.compact) + "\n"
  }
}
