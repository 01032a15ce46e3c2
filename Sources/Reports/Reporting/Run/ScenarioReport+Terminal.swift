import Results

extension ScenarioReport {
  /// The steps by which the first screen is shortened until its chart fits. Each includes the
  /// earlier ones. `--chart answer` shows everything.
  enum Cut: CaseIterable, Comparable {
    case nothing, metExpectations, routineNotes, wording, tableRows, notes, sentences, everything
  }

  /// The number of lines that the first screen fits into, unless the terminal has more.
  private static let firstScreenLines: Int = 40

  /// Returns the default terminal report: the longest form of the text that leaves room for a
  /// chart, which then takes the remaining lines.
  func firstScreen(_ frame: Frame) -> Report {
    let (full, brief) = (summary(), summary(isBrief: true))
    let tables = [overview(frame, maxLines: 12), overview(frame, isBrief: true, maxLines: 7)]
    func screen(_ cut: Cut, _ chart: [Line]) -> Report {
      var summary = cut >= .wording ? brief : full
      if cut >= .sentences { summary.shorten(to: cut == .sentences ? 3 : 2) }
      let body = tables[cut >= .tableRows ? 1 : 0] + [.lines(chart)]
      return report(summary, body, cut: cut, footer: footer(cut), in: frame)
    }
    let charts = TerminalCharts(outcomes: shown, judgements: judgements, frame: frame)
    let smallestChart = charts.defaultChart(rows: 5)
    var (chosen, spare) = (Cut.nothing, 0)
    for cut in Cut.allCases {
      let text = TerminalRenderer(screen(cut, smallestChart), in: frame).text
      let height = text.utf8.count { $0 == UInt8(ascii: "\n") }
      (chosen, spare) = (cut, max(Self.firstScreenLines, frame.height - 2) - height)
      if spare >= (cut < .routineNotes ? 4 : 0) { break }
      // Only a drawing on a screen of normal width is worth the loss of text.
      if cut > .nothing, !frame.draws || frame.width < 80 { break }
    }
    return screen(chosen, charts.defaultChart(rows: 5 + min(max(0, spare), frame.height / 3)))
  }

  /// Returns the sentence that says what was simulated and how to see more.
  private func footer(_ cut: Cut) -> String {
    let count = shown[0].runs.count
    var text = count == 1 ? "One seed" : "\(count) seeds"
    if let duration = shown.common(\.duration) { text += " of \(PlainNumber.duration(duration))" }
    guard cut < .wording else {
      return "\(text). This summary is shortened; see --chart answer,why or all."
    }
    if let clients = shown.common(\.clients), !clients.isEmpty { text += "; \(clients)" }
    return "\(text). For more, add \(count == 1 ? "--seeds 1..4, " : "")--chart why or --chart all."
  }

  /// Returns the table or chart that `--chart` selects with `kind`.
  func block(for kind: ChartKind, _ frame: Frame) -> ReportBlock {
    func perScenario(_ lines: (Outcome) -> [Line]) -> ReportBlock {
      .lines(joined(shown.indices.map { shown.scenarioHeading($0) + lines(shown[$0]) }))
    }
    return switch kind {
    case .answer: .group(overview(frame, maxLines: .max))
    case .table where isComparison: .lines(ComparisonTable(shown, judgements, frame).lines())
    case .table, .summary: perScenario { SummaryTable(outcome: $0, frame: frame).lines() }
    case .setup: perScenario { RunSetup(outcome: $0, frame: frame).lines() }
    case .why: .lines(TimeBreakdownChart(outcomes: shown, frame: frame).lines())
    default:
      .lines(TerminalCharts(outcomes: shown, judgements: judgements, frame: frame).lines(kind))
    }
  }
}
