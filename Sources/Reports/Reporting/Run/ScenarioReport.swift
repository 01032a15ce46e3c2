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
    let page = ScenarioPage(self, summary, options, frame)
    let checks = ExpectationTable(outcomes: shown, judgements: judgements, frame: frame)
    let notes = ReportBlock.paragraphs(
      frame.format == .terminal ? [] : summary.warnings + summary.assumptions)
    let advice = ReportSection("What would help", advice?.blocks(frame) ?? [])
    var sections = [
      ReportSection(in: [.terminal], terminalBlocks(summary, options, frame)),
      ReportSection(
        in: [.markdown], markdownOpening(FirstScreen(self, summary, frame))),
      ReportSection(in: [.html], page.violations),
      ReportSection("Scorecard", in: [.markdown, .html], summary.layout.blocks(in: frame) + notes),
    ]
    let discovery = ReportSection(
      "Service discovery", in: [.html], ServiceChart(summary, frame).pageBlocks)
    sections += page.story + [advice, discovery] + page.chartSections
    sections += [
      ReportSection(in: [.markdown], markdownSetup + metricTables(options, frame)),
      ReportSection(
        "Checks in the scenario \(isComparison ? "files" : "file")", in: [.markdown, .html],
        isCollapsed: !judgements.haveError, checks.blocks),
      ReportSection("All metrics", in: [.html], isCollapsed: true, metricTables(options, frame)),
    ]
    return Report(
      cover: { page.cover },
      sections: sections + page.appendix + (TraceHint(summary, options)?.sections ?? []))
  }

  /// Returns the first screen, or the charts that the options select followed by the verdict.
  private func terminalBlocks(
    _ summary: ReportSummary, _ options: ReportOptions, _ frame: ReportFrame
  ) -> [ReportBlock] {
    // Asking for labels or metrics replaces the first screen with the table of all metrics.
    let isDetailed = options.by != nil || options.metrics != nil && isComparison
    guard let kinds = options.charts ?? (isDetailed ? [.table, .percentiles] : nil) else {
      return ScreenLayout(
        FirstScreen(self, summary, frame), ending: ending(summary, options, frame)
      ).blocks
    }
    let checks = ExpectationTable(outcomes: shown, judgements: judgements, frame: frame)
    var text = summary.verdict()
    if kinds.contains(.why) { text.causes = [] }
    return kinds.flatMap { blocks(for: $0, summary, options, frame) } + [
      .group(ReportBlock.paragraphs(summary.warnings + summary.assumptions)),
      .lines(judgements.flatMap { $0.violationLines(frame) }), .group(checks.blocks),
      .group(text.blocks + ending(summary, options, frame)),
    ]
  }

  /// Returns the last lines on a terminal: the command that traces an outage, and the exit code.
  private func ending(_ summary: ReportSummary, _ options: ReportOptions, _ frame: ReportFrame)
    -> [ReportBlock]
  {
    [TraceHint(summary, options)?.block(in: frame), .lines(effectiveExitCode.lines)]
      .compactMap(\.self)
  }

  /// Returns the tables or the chart that `--chart` selects with `kind`.
  private func blocks(
    for kind: ChartKind, _ summary: ReportSummary, _ options: ReportOptions, _ frame: ReportFrame
  )
    -> [ReportBlock]
  {
    func forEachScenario(_ lines: (Outcome) -> [Line]) -> [ReportBlock] {
      [.lines(joined(shown.indices.map { shown.scenarioHeading($0) + lines(shown[$0]) }))]
    }
    let charts = TerminalCharts(
      outcomes: shown, judgements: judgements, options: options, frame: frame)
    return switch kind {
    case .latency: [.lines(LatencyOverview(summary: summary, charts: charts).lines())]
    case .answer:
      summary.layout.blocks(in: frame) + [
        .group(TableByRegion(summary, width: frame.width).blocks(in: frame, rowLimit: nil))
      ]
    case .table where isComparison:
      [.lines(ComparisonTable(shown, judgements, options, frame).lines())]
    case .table, .summary:
      forEachScenario { SummaryTable(outcome: $0, options: options, frame: frame).lines() }
    case .setup: forEachScenario { RunSetup(outcome: $0, frame: frame).lines() }
    case .objects where !summary.objects.isEmpty:
      ObjectChart(summary.objects, frame).blocks() + RequestTable(summary.objects).blocks()
    case .services where ServiceChart.hasData(summary): ServiceChart(summary, frame).blocks
    case .why: [.lines(TimeBreakdownChart(outcomes: shown, frame: frame).lines())]
    default: [.lines(charts.lines(kind))]
    }
  }

  /// Returns the tables of all metrics for Markdown or HTML.
  private func metricTables(_ options: ReportOptions, _ frame: ReportFrame) -> [ReportBlock] {
    guard isComparison else {
      let table = SummaryTable(outcome: shown[0], options: options, frame: frame)
      return (frame.format == .markdown ? [table.mainMeasures] : table.tables).map { .table($0) }
    }
    let table = ComparisonTable(shown, judgements, options, frame)
    if frame.format == .html, table.comparison.rows.isEmpty { return [] }
    return [.table(table.table), .only(.html, [.list(table.legend)])]
  }

  private func markdownOpening(_ screen: FirstScreen) -> [ReportBlock] {
    let title = isComparison ? shown.shortNames.joined(separator: " vs. ") : shown[0].titleOrName
    return [.rendered("## \(markdownEscaped(title))\n")]
      + ReportBlock.paragraphs([shown.common(\.question) ?? ""], isLiteral: true)
      + screen.objectFigures + screen.figures + screen.verdict.blocks + [.rendered("### Details\n")]
  }

  /// What was simulated.
  private var markdownSetup: [ReportBlock] {
    guard isComparison else {
      let (outcome, summary) = (shown[0], markdownEscaped(shown[0].summary))
      return [.rendered("\(summary); \(outcome.seedsText), digest `\(outcome.digestText)`\n")]
    }
    return [.list(shown.descriptions), .paragraph("seeds \(seedText(shown.pairedSeeds)) paired")]

  }
}

extension ExitCode {
  /// The last line of a terminal report, which gives the exit code; none if the code is 0.
  var lines: [Line] { self == .done ? [] : [Line("Exit code \(rawValue).", .bad)] }
}
