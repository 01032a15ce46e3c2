import FedsimDocuments
import FedsimResults
import FedsimScorecards

/// The charts and tables that `--chart` selects, or else the leading chart of the first screen, in
/// any format. Where a format has no form of its own for one, it includes the terminal's as text.
struct ChosenCharts {
  let report: ScenarioReport
  let summary: ReportSummary
  let options: ReportOptions
  let frame: ReportFrame

  /// The chosen kinds; nil if the report chooses.
  var kinds: [ChartKind]? {
    // Asking for labels or metrics replaces the first screen with the table of all metrics.
    let isDetailed = options.by != nil || options.metrics != nil && report.isComparison
    let detailed: [ChartKind] = frame.format == .svg ? [.percentiles] : [.table, .percentiles]
    return options.charts ?? (isDetailed ? detailed : nil)
  }

  var blocks: [ReportBlock] {
    // A picture needs a chart, even if the terminal is to get none.
    guard let kinds, !kinds.isEmpty || frame.format != .svg else { return leading }
    return kinds.flatMap(blocks)
  }

  var metricCharts: MetricCharts {
    MetricCharts(
      outcomes: report.shown, judgements: report.judgements, options: options, frame: frame)
  }

  private var overview: LatencyOverview {
    LatencyOverview(summary: summary, metrics: options.metrics, isByRegion: options.by == .region)
  }

  /// These charts in the form in which another format includes them as text.
  private var embedded: ChosenCharts {
    var display = options.display
    if frame.format == .svg { display.accessible = false }
    return ChosenCharts(
      report: report, summary: summary, options: options, frame: ReportFrame(embedding: display))
  }

  private func blocks(of kind: ChartKind) -> [ReportBlock] {
    guard frame.format != .terminal else { return terminalBlocks(of: kind) }
    let own = frame.format == .markdown ? tables(of: kind) : graphics(of: kind)
    return own.isEmpty ? embedded.frame.preformatted(embedded.terminalBlocks(of: kind)) : own
  }

  /// The main picture of the first screen. A latency has its panels in the faults too.
  private var leading: [ReportBlock] {
    let textFrame = embedded.frame
    let screen = FirstScreen(report, summary, textFrame)
    let picture = ScreenLayout(screen, ending: []).leadingPicture
    guard frame.format == .svg else {
      let panels = screen.latency?.row.measured.map { overview.panels(of: $0.quantity) }
      guard textFrame.draws else {
        return tables(of: .objects) + ServiceChart(summary, frame).excerpt
      }
      let strips = LatencyStrips(groups: [panels ?? []]).lines(in: textFrame, isCompact: true)
      return textFrame.preformatted(
        picture?.part == .latency ? [.lines(strips)] : picture?.blocks ?? [])
    }
    switch picture?.part {
    case .object: return graphics(of: .objects)
    case .story: return screen.story?.pageCharts ?? []
    case .discovery: return ServiceChart(summary, frame).excerpt
    default:
      // A screen leaves out a chart in which the designs coincide, but a picture needs one.
      let latency = latencyGraphics(for: screen)
      return latency.isEmpty ? blocks(of: .leaders) : latency
    }
  }

  /// Returns the latency that `screen` leads with, or else the main one, before and in the faults.
  func latencyGraphics(for screen: FirstScreen) -> [ReportBlock] {
    let overview = LatencyOverview(summary: summary)
    let panels = screen.latency?.row.measured.map { overview.panels(of: $0.quantity) }
    let graphics = DistributionChart(.cumulative, panels ?? overview.mainPanels).graphics
    return graphics.isEmpty ? metricCharts.graphics(.cdf) : graphics
  }

  private func terminalBlocks(of kind: ChartKind) -> [ReportBlock] {
    let shown = report.shown
    func forEachScenario(_ lines: (Outcome) -> [Line]) -> [ReportBlock] {
      [.lines(joined(shown.indices.map { shown.scenarioHeading($0) + lines(shown[$0]) }))]
    }
    return switch kind {
    case .latency: [.lines(overview.lines(metricCharts))]
    case .answer:
      summary.layout.blocks(in: frame) + [
        .group(TableByRegion(summary, width: frame.width).blocks(in: frame, rowLimit: nil))
      ]
    case .table where report.isComparison:
      [.lines(ComparisonTable(shown, report.judgements, options, frame).lines())]
    case .table, .summary:
      forEachScenario { SummaryTable(outcome: $0, options: options, frame: frame).lines() }
    case .setup: forEachScenario { RunSetup(outcome: $0, frame: frame).lines() }
    case .objects where !summary.objects.isEmpty:
      ObjectChart(summary.objects, frame).blocks() + RequestTable(summary.objects).blocks()
    case .services where ServiceChart.hasData(summary): ServiceChart(summary, frame).blocks
    case .why: [.lines(TimeBreakdownChart(outcomes: shown, frame: frame).lines())]
    default: [.lines(metricCharts.lines(kind))]
    }
  }

  /// Returns `kind` as tables of Markdown or HTML; empty if it has no such form.
  func tables(of kind: ChartKind) -> [ReportBlock] {
    switch kind {
    case .answer: return summary.layout.blocks(in: frame)
    case .objects: return ObjectChart(summary.objects, frame).blocks()
    case .table where report.isComparison:
      let table = ComparisonTable(report.shown, report.judgements, options, frame)
      if table.comparison.rows.isEmpty { return [] }
      return [.table(table.table), .only(.html, [.list(table.legend)])]
    case .table, .summary:
      let table = SummaryTable(outcome: report.shown[0], options: options, frame: frame)
      return (frame.format == .markdown ? [table.mainMeasures] : table.tables).map { .table($0) }
    default: return []
    }
  }

  /// Returns `kind` as vector graphics; empty if it has no such form.
  private func graphics(of kind: ChartKind) -> [ReportBlock] {
    switch kind {
    case .latency: overview.graphics(metricCharts)
    case .objects: ObjectChart(summary.objects, frame).blocks()
    case .services: ServiceChart(summary, frame).allStrips
    default: metricCharts.graphics(kind)
    }
  }
}
