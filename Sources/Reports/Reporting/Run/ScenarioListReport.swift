import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimText

/// The report of several scenarios that were run independently: the report of each, and a table
/// with one row for each.
package struct ScenarioListReport: Exportable {
  private let outcomes: [Outcome]
  private let judgements: [Judgement]
  private let exitCode: ExitCode

  package init(_ outcomes: [Outcome], _ judgements: [Judgement], exitCode: ExitCode = .done) {
    (self.outcomes, self.judgements, self.exitCode) = (outcomes, judgements, exitCode)
  }

  /// Returns the result files of the scenarios as one JSON array.
  package func json(_ options: ReportOptions) -> String {
    "[\(outcomes.map { ScenarioReport.resultFile($0) }.joined(separator: ","))]\n"
  }

  package func csv(_ options: ReportOptions) -> String { MetricCSV.csv(outcomes) }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    let ending = ReportSection(in: [.terminal], [.lines(exitCode.lines)])
    if frame.format == .terminal, options.charts == nil, exitCode != .interrupted,
      outcomes.allSatisfy({ $0.published != nil })
    {
      let claims = PublishedClaimTable(outcomes: outcomes, judgements: judgements, frame: frame)
      return Report(
        cover: { cover }, sections: [ReportSection("", [.lines(claims.lines())]), ending])
    }
    let reports = zip(outcomes, judgements).map { ScenarioReport([$0], [$1], exitCode: .done) }
    func charts(of report: ScenarioReport) -> ChosenCharts {
      let summary = ReportSummary(report.outcomes, report.judgements)
      return ChosenCharts(report: report, summary: summary, options: options, frame: frame)
    }
    let pictures = ReportSection(
      in: [.svg], reports.flatMap { [.emphasized($0.outcomes[0].name)] + charts(of: $0).blocks })
    // The reports scroll past together, so none is shortened to fit the terminal.
    var unlimited = options
    if options.charts == nil { unlimited.display.height = nil }
    let whole = reports.map { report in
      let name = frame.format == .terminal ? terminalSafe(report.outcomes[0].name) + "\n" : ""
      return ReportSection(
        in: [.terminal, .markdown],
        [.rendered(name + report.rendered(as: frame.format, unlimited))])
    }
    let brief = reports.map { report in
      let outcome = report.outcomes[0]
      return ReportSection(
        outcome.title.isEmpty ? outcome.name : "\(outcome.title) (\(outcome.name))", in: [.html],
        isCollapsed: true,
        ScenarioPage(charts(of: report)).condensed)
    }
    let overview = ReportSection(
      in: [.terminal, .html], [.table(table), .only(.terminal, [.paragraph(verdict)])])
    return Report(cover: { cover }, sections: whole + [overview] + brief + [pictures, ending])
  }

  private var cover: PageCover {
    let runs = outcomes.map(\.complete.runs.count).reduce(0, +)
    let tiles = [
      KeyFigureTile(
        "Scenarios", "\(outcomes.count)", note: "\(counted(runs, "finished run")) in total"),
      KeyFigureTile(
        "Expectations met", "\(judgements.metCount) of \(judgements.judgedCount)",
        note: "The scenario files' own checks, which may expect downtime"),
      KeyFigureTile(
        "Invariant violations", "\(judgements.violationCount)",
        note: "Cases in which a safety guarantee did not hold"),
    ]
    return PageCover(
      title: "Results of \(outcomes.count) scenarios", summary: [verdict], tiles: tiles,
      footer: outcomes.pageFooter)
  }

  private var table: ReportTable {
    var table = ReportTable("scenario", preferred: 28)
    table.add(.text("expectations", gap: 2))
    for (index, title) in ["median write", "median read", "downtime"].enumerated() {
      table.add(.number(title, gap: 2, priority: index + 1))
    }
    table.rows = zip(outcomes, judgements).map(row)
    return table
  }

  private func row(_ outcome: Outcome, _ judgement: Judgement) -> [Span] {
    if outcome.complete.runs.isEmpty {
      return [outcome.name, "interrupted", "-", "-", "-"].map { Span($0) }
    }
    let count = "\(judgement.metCount) of \(judgement.judgedCount) met"
    return [
      Span(outcome.name), judgement.exitCode == .done ? Span(count) : Span("FAIL " + count, .bad),
    ] + figures(of: outcome.complete).map { Span($0) }
  }

  /// Returns the median write, the median read, and the downtime of users or else of the API.
  private func figures(of outcome: Outcome) -> [String] {
    let card = Scorecard(outcome)
    let columns: [[ScoreRow]] = [
      [.writeMedian], [.readMedian, .serializableReadMedian], [.callDowntime, .apiDowntime],
    ]
    return columns.map { rows in
      rows.compactMap { row in card[row].map { row.text(of: $0.value) } }.first ?? "-"
    }
  }

  /// The sentence that says which scenarios do not meet their expectations.
  private var verdict: String {
    let finished = zip(outcomes, judgements).filter { !$0.0.complete.runs.isEmpty }
    let failed = finished.filter { $1.exitCode != .done }.map(\.0.name)
    let names = failed.joined(separator: ", ")
    if let notice = ReportCaveats.interruptionNotice(of: outcomes) {
      return notice + (failed.isEmpty ? "" : " Expectations failed in: \(names).")
    }
    guard failed.isEmpty else {
      return
        "\(failed.count) of \(finished.count) scenarios do not meet their expectations: \(names)."
    }
    let warned = finished.filter { outcome, judgement in
      judgement.metCount < judgement.judgedCount || !judgement.lenientPasses(of: outcome).isEmpty
    }.map(\.0.name)
    return "All \(finished.count) scenarios meet their expectations."
      + (warned.isEmpty ? "" : " These have warnings: \(warned.joined(separator: ", ")).")
  }
}
