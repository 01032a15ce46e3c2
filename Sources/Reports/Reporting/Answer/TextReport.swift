import Results
import Text

/// The terminal report of one scenario, or of several side by side.
struct TextReport {
  /// The steps by which the first screen is shortened until its chart fits. Each includes the
  /// earlier ones. `--chart answer` shows everything.
  private enum Cut: CaseIterable, Comparable {
    case nothing, metExpectations, routineNotes, wording, tableRows, notes, sentences, everything
  }

  /// The number of lines that the first screen fits into, unless the terminal has more.
  static let rows: Int = 40

  private let outcomes: [Outcome]
  private let shown: [Outcome]
  private let judgements: [Judgement]
  private let exitCode: ExitCode?
  private let frame: Frame

  init(
    _ outcomes: [Outcome], _ judgements: [Judgement], _ options: ReportOptions,
    _ exitCode: ExitCode?
  ) {
    (self.outcomes, self.judgements, self.exitCode) = (outcomes, judgements, exitCode)
    (shown, frame) = (outcomes.map(\.completeOrAll), Frame(options))
  }

  var text: String {
    let options = frame.options
    // Asking for labels or metrics replaces the first screen with the table of all metrics.
    let detailed: [ChartKind]? =
      options.by == nil && (options.metrics == nil || outcomes.count == 1)
      ? nil : [.table, .percentiles]
    guard let kinds = options.charts ?? detailed else {
      return Renderer(options: options).text(firstScreen())
    }
    let screen = screen(isBrief: false)
    let blocks =
      screen.paragraphs.map(wrapped) + kinds.map(part)
      + [(screen.notes + FirstScreen.presets(outcomes)).flatMap(wrapped), violations]
    return Renderer(options: options).text(joined(blocks + [expectations(isBrief: false) + ending]))
  }

  private func part(_ kind: ChartKind) -> [Line] {
    switch kind {
    case .answer: table(isBrief: false, room: .max)
    case .table where shown.count > 1:
      ComparisonTable(
        comparison: Comparison(shown, frame.options), judgements: judgements, frame: frame
      )
      .linesWithHead()
    case .table, .summary: each { SummaryTable(outcome: $0, frame: frame).lines() }
    case .setup: each { RunReport.setup($0, frame) }
    case .why:
      shown.count > 1 ? WhyBlock(frame: frame).lines(shown) : WhyBlock(frame: frame).lines(shown[0])
    default: charts.lines(kind)
    }
  }

  /// Returns the lines of each outcome, under its letter if there are several.
  private func each(_ lines: (Outcome) -> [Line]) -> [Line] {
    joined(
      shown.enumerated().map { index, outcome in
        (shown.count > 1 ? [Line("\(letter(index)) \(outcome.name)", .series(index))] : [])
          + lines(outcome)
      })
  }

  // MARK: The first screen

  /// Returns the longest form that leaves room for the chart, which then takes the rest.
  private func firstScreen() -> [Line] {
    let (full, brief) = (screen(isBrief: false), screen(isBrief: true))
    let tables = [table(isBrief: false, room: 12), table(isBrief: true, room: 7)]
    let chart = charts.standard(rows: 5)
    var (above, below, spare) = ([Line](), [Line](), 0)
    for cut in Cut.allCases {
      var screen = cut >= .wording ? brief : full
      if cut >= .sentences { screen.shorten(to: cut == .sentences ? 3 : 2) }
      let text = screen.paragraphs.map(wrapped)
      above = joined(
        (cut >= .tableRows ? [text.flatMap(\.self)] : text) + [tables[cut >= .tableRows ? 1 : 0]])
      let notes = notes(of: screen, cut).flatMap(wrapped)
      let end = expectations(isBrief: cut > .nothing) + wrapped(footer(cut)) + ending
      below = joined(cut >= .routineNotes ? [notes + violations + end] : [notes, violations, end])
      spare = max(Self.rows, frame.height - 2) - joined([above, chart, below]).count
      // Only a drawing on a screen of normal width is worth the loss of text.
      if spare >= (cut < .routineNotes ? 4 : 0) { break }
      if cut > .nothing, !frame.draws || frame.width < 80 { break }
    }
    return joined([above, charts.standard(rows: 5 + min(max(0, spare), frame.height / 3)), below])
  }

  private func notes(of screen: FirstScreen, _ cut: Cut) -> [String] {
    guard cut < .notes else { return Array(screen.warnings.prefix(cut < .everything ? 3 : 1)) }
    let isRoutine = cut >= .routineNotes && !screen.hasUnfinishedWork
    return (isRoutine ? [] : screen.accounts) + [screen.spread].compactMap(\.self) + screen.warnings
      + FirstScreen.presets(outcomes)
  }

  /// Returns what was simulated, and how to see more.
  private func footer(_ cut: Cut) -> String {
    let count = shown[0].runs.count
    var text = count == 1 ? "One seed" : "\(count) seeds"
    if Set(outcomes.map(\.duration)).count == 1 {
      text += " of \(PlainNumber.duration(outcomes[0].duration))"
    }
    guard cut < .wording else {
      return "\(text). This summary is shortened; see --chart answer,why or all."
    }
    if Set(outcomes.map(\.clients)).count == 1, !outcomes[0].clients.isEmpty {
      text += "; \(outcomes[0].clients)"
    }
    return "\(text). For more, add \(count == 1 ? "--seeds 1..4, " : "")--chart why or --chart all."
  }

  // MARK: Parts

  private var charts: Charts { Charts(outcomes: shown, judgements: judgements, frame: frame) }

  private func screen(isBrief: Bool) -> FirstScreen {
    outcomes.count == 1
      ? FirstScreen(outcomes[0], judgements[0], isBrief: isBrief)
      : FirstScreen(comparing: outcomes, isBrief: isBrief)
  }

  private func table(isBrief: Bool, room: Int) -> [Line] {
    shown.count == 1
      ? RunTable(facts: ServiceFacts(outcome: shown[0]), frame: frame, room: room).lines()
      : CompareTable(shown, frame, isBrief: isBrief).lines()
  }

  /// Returns all expectations, or only those that were not met and a count of the others.
  private func expectations(isBrief: Bool) -> [Line] {
    let tables = zip(outcomes, judgements).enumerated().map { index, pair in
      ExpectTable(
        outcome: pair.0, judgement: pair.1, frame: frame,
        name: outcomes.count > 1 ? letter(index) : nil)
    }
    guard isBrief else { return tables.flatMap { $0.lines() } }
    let (met, judged) = (
      judgements.reduce(0) { $0 + $1.metCount }, judgements.reduce(0) { $0 + $1.judgedCount }
    )
    guard met == judged else { return tables.flatMap { $0.briefLines() } }
    return judged == 0 ? [] : [Line(ExpectTable.title(met: met, of: judged))]
  }

  private var violations: [Line] {
    judgements.flatMap { ViolationLines(judgement: $0, frame: frame).lines() }
  }

  private var ending: [Line] { RunReport.ending(outcomes, judgements, exitCode) }

  private func wrapped(_ text: String) -> [Line] { text.wrapped(to: frame.width).map { Line($0) } }
}
