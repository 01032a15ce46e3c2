import FedsimResults
import FedsimScorecards

/// The default terminal report: a chart, the scorecard and the verdict, in at most 40 lines. The
/// verdict comes last, so that it is visible when the command ends.
struct FirstScreen {
  /// One way to shorten the report.
  private struct Layout {
    var detail: ScorecardTable.Detail
    var headlineRows: Int
    var causes: Int
    var notes: Int
    var hasChart: Bool = true
  }

  static let maxLines: Int = 40

  /// The layouts from the longest to the shortest.
  private static let layouts: [Layout] = [
    Layout(detail: .all, headlineRows: 5, causes: 4, notes: 9),
    Layout(detail: .major, headlineRows: 5, causes: 3, notes: 3),
    Layout(detail: .major, headlineRows: 4, causes: 2, notes: 1),
    Layout(detail: .brief, headlineRows: 4, causes: 2, notes: 1),
    Layout(detail: .brief, headlineRows: 3, causes: 2, notes: 0),
    Layout(detail: .harms, headlineRows: 3, causes: 1, notes: 0),
    Layout(detail: .harms, headlineRows: 3, causes: 0, notes: 0),
    Layout(detail: .major, headlineRows: 4, causes: 2, notes: 1, hasChart: false),
    Layout(detail: .brief, headlineRows: 3, causes: 1, notes: 0, hasChart: false),
    Layout(detail: .harms, headlineRows: 2, causes: 0, notes: 0, hasChart: false),
  ]

  let report: ScenarioReport
  let summary: ReportSummary
  let frame: ReportFrame

  /// The longest form of the report that fits.
  var blocks: [ReportBlock] {
    let story = frame.draws ? StoryChart(report.shown, summary.causes) : nil
    let charts = TerminalCharts(outcomes: report.shown, judgements: report.judgements, frame: frame)
    func chart(rows: Int) -> [Line] {
      story?.lines(rows: rows, in: frame) ?? charts.latencyChart(rows: rows)
    }
    let (smallest, notes, failures) = (
      chart(rows: 4), summary.warnings + summary.assumptions, failureLines
    )
    let legend = ReportBlock.lines(frame.scenarioLegend(report.shown))
    // A narrow terminal needs more lines for the same text.
    let limit = max(Self.maxLines * 80 / min(80, frame.width), frame.height - 2)
    let essentialCount = summary.samplingWarnings.count
    var blocks: [ReportBlock] = []
    for layout in Self.layouts {
      let shown = notes.prefix(max(layout.notes, essentialCount))
      let remarks = ReportBlock.paragraphs(Array(shown)) + [.lines(failures)]
      let text = summary.verdict(rows: layout.headlineRows, causes: layout.causes)
      var table = summary.table
      table.featured = text.findings.compactMap(\.row)
      blocks = [
        .group([legend] + table.blocks(layout.detail, in: frame) + remarks),
        .group(
          text.blocks + [.lines(lastLines(isShortened: layout.detail > .all))]),
      ]
      let spare = limit - frame.height(of: blocks) - (layout.hasChart ? smallest.count + 1 : 0)
      guard spare >= 0 else { continue }
      guard layout.hasChart else { return blocks }
      return [.lines(spare == 0 ? smallest : chart(rows: 4 + min(spare, frame.height / 4)))]
        + blocks
    }
    return blocks
  }

  /// The first few violations and unmet expectations.
  private var failureLines: [Line] {
    let unmet = report.judgements.metCount < report.judgements.judgedCount
    let expectations = ExpectationTable(
      outcomes: report.shown, judgements: report.judgements, frame: frame)
    let all =
      report.judgements.flatMap { $0.violationLines(frame) }
      + (unmet ? expectations.lines(isBrief: true) : [])
    return all.count <= 10 ? all : all.prefix(9) + [Line("For the rest, add --chart answer.")]
  }

  /// Returns what was simulated, how to see more, and the exit code.
  private func lastLines(isShortened: Bool) -> [Line] {
    let (count, judged) = (report.shown[0].runs.count, report.judgements.judgedCount)
    let expectations =
      judged == 0 ? "" : " Expectations: \(report.judgements.metCount) of \(judged) met."
    let more = isShortened ? "--chart answer,why" : "--chart why"
    let advice =
      !report.isComparison && !summary.table.cards[0].harms.isEmpty && report.advice == nil
      ? ", --advise" : ""
    return frame.wrapped("\(counted(count, "seed")).\(expectations) More: \(more)\(advice).")
      + report.effectiveExitCode.lines
  }
}

extension ReportFrame {
  /// Returns the number of lines that `blocks` take on a terminal.
  func height(of blocks: [ReportBlock]) -> Int {
    let report = Report(
      cover: { PageCover(title: "", summary: []) }, sections: [ReportSection("", blocks)])
    return TerminalRenderer(report, in: self).text.utf8.count { $0 == UInt8(ascii: "\n") }
  }
}
