import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The report of one scenario, or of two to four side by side with the first as the baseline.
package struct ScenarioReport: Exportable {
  /// The results of `--advise`, ready to be included in a report and in a result file.
  package struct AdviceSection {
    let json: JSONNode
    let blocks: (ReportFrame) -> [ReportBlock]

    package init(json: JSONNode, blocks: @escaping (ReportFrame) -> [ReportBlock]) {
      self.json = json
      self.blocks = blocks
    }
  }

  let outcomes: [Outcome]
  /// The outcomes without their interrupted runs, unless an outcome has no others.
  let shown: [Outcome]
  let judgements: [Judgement]
  private let exitCode: ExitCode?
  /// The results of `--advise` for a single scenario; nil without that option.
  package var advice: AdviceSection?

  /// Creates a report. `exitCode` defaults to that of `judgements`, or to `interrupted` if any run
  /// is unfinished.
  package init(_ outcomes: [Outcome], _ judgements: [Judgement], exitCode: ExitCode? = nil) {
    (self.outcomes, self.judgements, self.exitCode) = (outcomes, judgements, exitCode)
    shown = outcomes.map(\.completeOrAll)
  }

  var isComparison: Bool { outcomes.count > 1 }

  var effectiveExitCode: ExitCode {
    let isInterrupted = ReportCaveats.interruptionNotice(of: outcomes) != nil
    return exitCode ?? (isInterrupted ? .interrupted : .combined(judgements.map(\.exitCode)))
  }

  /// Returns the result file of `outcome`, with its scorecard, its verdict and any `advice`.
  package static func resultFile(
    _ outcome: Outcome, exitCode: ExitCode? = nil, advice: AdviceSection? = nil
  ) -> String {
    let summary = ReportSummary([outcome])
    let extra: JSONNode =
      ["scorecard": Scorecard.codec.encode(summary.table.cards[0])] + summary.encoded
      + (advice.map { ["advice": $0.json] } ?? [:])
    let saved = outcome.withWarnings(of: Judgement(outcome))
    return String(
      decoding: ResultFile.encode(saved, exitCode: exitCode, adding: extra), as: UTF8.self)
  }

  /// Returns the result file of a single scenario, or the document of a comparison.
  package func json(_ options: ReportOptions) -> String {
    guard isComparison else {
      return Self.resultFile(outcomes[0], exitCode: exitCode, advice: advice)
    }
    return Comparison(shown, options).json(
      judgements, exitCode: effectiveExitCode, options)
  }

  package func csv(_ options: ReportOptions) -> String { MetricCSV.csv(outcomes) }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    let summary = ReportSummary(
      outcomes, judgements, price: options.pricePerGigabyte, prices: options.prices)
    let charts = ChosenCharts(report: self, summary: summary, options: options, frame: frame)
    let page = ScenarioPage(charts)
    let advice = ReportSection("What would help", advice?.blocks(frame) ?? [])
    let sections =
      switch frame.format {
      case .terminal: [ReportSection("", terminalBlocks(charts)), advice]
      case .markdown:
        [ReportSection("", markdownBlocks(charts)), advice]
          + [ReportSection("", TraceHint(summary, options)?.blocks ?? [])]
      case .html: page.openSections + [advice] + page.foldedSections
      case .svg: [ReportSection(in: [.svg], charts.blocks)]
      }
    return Report(cover: { frame.format == .svg ? page.heading : page.cover }, sections: sections)
  }

  /// Returns the first screen, or the chosen charts followed by what a reader must not miss.
  private func terminalBlocks(_ charts: ChosenCharts) -> [ReportBlock] {
    let (summary, options, frame) = (charts.summary, charts.options, charts.frame)
    guard let kinds = charts.kinds else {
      let screen = FirstScreen(self, summary, frame)
      return ScreenLayout(screen, ending: ending(summary, options, frame)).blocks
    }
    let checks = ExpectationTable(outcomes: shown, judgements: judgements, frame: frame)
    let violations = ReportBlock.lines(judgements.flatMap { $0.violationLines(frame) })
    guard kinds.isEmpty || kinds.contains(.answer) else {
      let warnings = ReportBlock.group(ReportBlock.paragraphs(summary.warnings))
      let verdict = summary.verdict(isBrief: true).opening + [.lines(effectiveExitCode.lines)]
      return charts.blocks + [warnings, violations, .lines(checks.failureLines), .group(verdict)]
    }
    var verdict = summary.verdict()
    if kinds.contains(.why) { verdict.causes = [] }
    return charts.blocks + [
      .group(ReportBlock.paragraphs(summary.warnings + summary.assumptions)), violations,
      .group(checks.blocks), .group(verdict.blocks + ending(summary, options, frame)),
    ]
  }

  /// Returns the question, the charts, the tables and the verdict, as a pull request has room for.
  private func markdownBlocks(_ charts: ChosenCharts) -> [ReportBlock] {
    let (summary, frame) = (charts.summary, charts.frame)
    let screen = FirstScreen(self, summary, frame)
    let title = isComparison ? shown.shortNames.joined(separator: " vs. ") : shown[0].titleOrName
    let question = ReportBlock.paragraphs([shown.common(\.question) ?? ""], isLiteral: true)
    // The tables of a screen have no rows for the expectations of a comparison.
    let checks = ExpectationTable(outcomes: shown, judgements: judgements, frame: frame)
    let stages = ReportBlock.paragraphs([screen.stages])
    let tables =
      stages + screen.requests.blocks() + screen.tables + (isComparison ? checks.blocks : [])
    return [.rendered("## \(markdownEscaped(title))\n")] + question + charts.blocks + tables
      + ReportBlock.paragraphs(summary.warnings + summary.assumptions) + screen.verdict.blocks
  }

  /// Returns the last lines on a terminal: the command that traces an outage, and the exit code.
  private func ending(_ summary: ReportSummary, _ options: ReportOptions, _ frame: ReportFrame)
    -> [ReportBlock]
  {
    [TraceHint(summary, options)?.block(in: frame), .lines(effectiveExitCode.lines)]
      .compactMap(\.self)
  }
}

extension ExitCode {
  /// The last line of a terminal report, which gives the exit code; none if the code is 0.
  var lines: [Line] { self == .done ? [] : [Line("Exit code \(rawValue).", .bad)] }
}
