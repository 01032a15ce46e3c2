import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The parts of a scenario report that only its HTML page shows.
struct ScenarioPage {
  private let charts: ChosenCharts

  init(_ charts: ChosenCharts) { self.charts = charts }

  private var report: ScenarioReport { charts.report }
  private var summary: ReportSummary { charts.summary }
  private var options: ReportOptions { charts.options }
  private var frame: ReportFrame { charts.frame }
  private var outcomes: [Outcome] { report.shown }
  private var judgements: [Judgement] { report.judgements }

  // MARK: Cover

  /// The title and the alerts, which are all that a picture has of a cover.
  var heading: PageCover {
    let names = outcomes.shortNames.joined(separator: " vs. ")
    return PageCover(
      title: report.isComparison ? names : outcomes[0].pageTitle,
      subtitle: outcomes.common(\.question) ?? "", alerts: summary.verdict(isBrief: true).alerts,
      summary: [])
  }

  /// The verdict, the named objects, the latency chart and the tables.
  var cover: PageCover {
    let screen = FirstScreen(report, summary, frame)
    var text = screen.verdict
    text.alerts.removeAll { $0 == summary.interruption }
    let objects = screen.objects.blocks() + screen.requests.blocks() + screen.services.excerpt
    let notes = (summary.warnings + summary.assumptions).map(ReportBlock.smallPrint)
    var cover = PageCover(
      title: outcomes[0].pageTitle, subtitle: outcomes[0].question,
      alerts: [summary.interruption].compactMap(\.self),
      summary: [text.lead], isLeadEmphasized: true,
      pictures: text.details + objects + charts.latencyGraphics(for: screen) + screen.tables
        + notes,
      footer: outcomes.pageFooter)
    if judgements.violationCount > 0 {
      let count = counted(judgements.violationCount, "invariant violation")
      cover.alerts.append("The simulation found \(count), listed below.")
    }
    if judgements.judgedCount > 0 {
      let text = "\(judgements.metCount) of \(counted(judgements.judgedCount, "expectation")) met"
      cover.verdict = (text, !judgements.haveError)
    }
    guard report.isComparison else { return cover }
    (cover.title, cover.subtitle) = (comparisonTitle, outcomes.common(\.question) ?? "")
    cover.legend = zip(outcomes.shortNames, outcomes).map { name, outcome in
      BadgedName(name, detail: outcome.pageTitle == name ? outcome.summary : outcome.pageTitle)
    }
    return cover
  }

  /// The title of a comparison: "Stretched cluster vs. federation" or "Comparison of 4 scenarios".
  private var comparisonTitle: String {
    outcomes.haveDistinctKinds
      ? outcomes.map(\.deploymentKind).joined(separator: " vs. ").capitalizedFirst
      : "Comparison of \(counted(outcomes.count, outcomes.common(\.deploymentKind) ?? "scenario"))"
  }

  // MARK: Sections

  /// The sections that follow the cover.
  var openSections: [ReportSection] {
    [ReportSection("", violations), ReportSection("Replay", replays)]
  }

  /// The sections that a reader opens. The checks are open if one of them has failed.
  var foldedSections: [ReportSection] {
    let checks = ExpectationTable(outcomes: outcomes, judgements: judgements, frame: frame)
    let files = report.isComparison ? "files" : "file"
    let sections: [(String, [ReportBlock])] = [
      ("Causes", causes), ("Where the time goes", PageCharts(outcomes: outcomes).breakdowns),
      ("Scorecard", charts.tables(of: .answer)),
      ("Latency by percentile", charts.metricCharts.graphics(.percentiles)),
      ("Service discovery", ServiceChart(summary, frame).pageBlocks),
      ("Failover stages", FailoverTable(outcomes: outcomes, frame: frame).table.blocks),
      ("The published result", report.isComparison ? [] : publishedClaim),
      ("All metrics", charts.tables(of: .table)),
      ("Round trips between regions", roundTripTables()),
      ("Traffic between regions", trafficBlocks()), ("Setup and sources", setupBlocks()),
      ("Scenario \(files)", scenarioSourceBlocks()),
    ]
    let title = "Checks in the scenario \(files)"
    return [ReportSection(title, isCollapsed: !judgements.haveError, checks.blocks)]
      + sections.map { title, blocks in ReportSection(title, isCollapsed: true, blocks) }
  }

  /// The worst harm over time, the parts of each poor figure, and the command that traces it.
  private var causes: [ReportBlock] {
    let screen = FirstScreen(report, summary, frame)
    let parts = screen.waits(hasTitle: true) + ReportBlock.paragraphs([screen.stages, screen.call])
    return (screen.story?.pageCharts ?? []) + parts + screen.write
      + PageCharts(outcomes: outcomes).waterfalls(of: summary.causes)
      + (TraceHint(summary, options)?.blocks ?? [])
  }

  /// The short form of a single scenario's report, without charts, for a page of several.
  var condensed: [ReportBlock] {
    let opening =
      ReportBlock.paragraphs([outcomes[0].question]) + summary.verdict().blocks
      + ReportBlock.paragraphs(summary.assumptions)
    let expectations = ExpectationTable(outcomes: outcomes, judgements: judgements, frame: frame)
    return opening + summary.layout.blocks(in: frame) + ReportBlock.paragraphs(summary.warnings)
      + violations + publishedClaim + expectations.blocks
  }

  /// A table of the invariant violations; empty if there are none.
  private var violations: [ReportBlock] {
    var table = ReportTable("Invariant")
    table.caption = "Invariant violations (at most 10 per scenario)"
    for title in ["Run", "Time", "Details"] { table.add(.text(title)) }
    for (outcome, judgement) in zip(outcomes, judgements) {
      for found in judgement.violations.prefix(10) {
        let run = (report.isComparison ? "\(outcome.name), " : "") + "seed \(found.seed)"
        let time = Quantity.duration.text(found.violation.time)
        table.addRow([found.violation.invariant, run, time, found.violation.text])
      }
    }
    return table.rows.isEmpty ? [] : [.table(table)]
  }

  /// A replay of one run of each scenario, on shared axes.
  private var replays: [ReportBlock] {
    let runs = outcomes.enumerated().compactMap { index, outcome -> ReplayViewBuilder? in
      guard let run = outcome.chartedRun(judgements.dropFirst(index).first) else { return nil }
      var name = outcomes.pageNames[index]
      name.detail =
        "seed \(run.seed)" + (outcome.runs.count > 1 ? ", one of \(outcome.runs.count) runs" : "")
      let history = MemberHistory(outcome, run)
      return ReplayViewBuilder(
        name: name, history: history, duration: max(1, outcomes.longestDuration))
    }.filter(\.hasLeaders)
    guard !runs.isEmpty else { return [] }
    let hint =
      "Drag the slider or a chart to see the state at any time."
      + (runs.count > 1 ? " The timelines move together and share their axes." : "")
    return [.smallPrint(hint), .replays(runs.map { $0.replay(sharingAxesWith: runs) })]
  }

  /// The published result that the first scenario reproduces; empty if it has none.
  private var publishedClaim: [ReportBlock] {
    guard let claim = outcomes[0].published else { return [] }
    return [.list([claim.text, "Source: \(claim.source)", claim.note].filter { !$0.isEmpty })]
  }

  /// Returns a shaded table for each distinct matrix of round trips.
  private func roundTripTables() -> [ReportBlock] {
    outcomes.filter { 2...24 ~= $0.regions.count }.withDistinctRoundTrips.map { outcome in
      let names = outcome.regions.map(outcome.withoutProvider)
      var table = ReportTable("From")
      table.caption = "Stronger shading means a longer round trip."
      for name in names { table.add(.number("To \(name)")) }
      table.rows = zip(names, outcome.roundTrips).map { name, times in
        [Span(name)]
          + times.prefix(names.count).map {
            Span(PlainNumber.duration($0), .shade(HeatmapChart.shadeLevel(of: $0)))
          }
      }
      return .table(table)
    }
  }

  private func trafficBlocks() -> [ReportBlock] {
    var table = TrafficTable(outcomes: outcomes, price: options.pricePerGigabyte, frame: frame)
      .table
    table?.caption = "Traffic by purpose, extrapolated to one day"
    return table.blocks
  }

  /// Returns the clusters, runs, faults and sources of each scenario.
  private func setupBlocks() -> [ReportBlock] {
    zip(outcomes, outcomes.pageNames).flatMap { outcome, name -> [ReportBlock] in
      (report.isComparison ? [.legend([name])] : []) + [
        .list(RunSetup(outcome: outcome, frame: frame).listItems)
      ]
    }
  }

  /// Returns the scenario files as they were given.
  private func scenarioSourceBlocks() -> [ReportBlock] {
    outcomes.map(\.document).filter { !$0.isEmpty }.map { .code($0) }
  }
}

extension ReportTable? {
  /// The table as the only block of a section; no blocks if there is no table.
  fileprivate var blocks: [ReportBlock] { map { [.table($0)] } ?? [] }
}

extension [Outcome] {
  /// The small print of an HTML page about these outcomes: terms, version and seeds.
  package var pageFooter: [String] {
    let seeds = common(\.seedsText) ?? "\(reduce(0) { $0 + $1.runs.count }) runs"
    return [
      "The median (p50) is the typical value, and p99 is the value that 99% of requests stay "
        + "below.",
      "Simulated with fedsim \(ResultFile.toolVersion) (trace format \(Release.traceFormat)), "
        + "\(seeds). A seed determines the random events of a run, so the same input always gives "
        + "the same page.",
    ]
  }
}
