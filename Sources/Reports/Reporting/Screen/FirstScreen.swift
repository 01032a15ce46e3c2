import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

/// What `run` and `compare` can show first: the question, pictures, tables and a short verdict.
/// `ScreenLayout` chooses among them for a terminal.
package struct FirstScreen {
  /// The height beyond which a screen gets only its essential parts.
  package static let maxLines: Int = 40
  /// The most lines that it gets beyond those, one for each row of its table after the sixth.
  static let maxLinesForRows: Int = 8

  let verdict: Conclusion
  let report: ScenarioReport
  let summary: ReportSummary
  let frame: ReportFrame
  let table: TableByRegion
  let list: FigureList
  private let designs: [ScreenColumn]
  private let parts: [ScreenColumn]
  private let checks: ExpectationTable
  let story: StoryChart?
  let objects: ObjectChart
  let services: ServiceChart
  let requests: RequestTable

  init(_ report: ScenarioReport, _ summary: ReportSummary, _ frame: ReportFrame) {
    (self.report, self.summary, self.frame) = (report, summary, frame)
    verdict = summary.verdict(isBrief: true)
    table = TableByRegion(summary, width: frame.format == .terminal ? frame.width : .max)
    list = FigureList(summary, beside: table)
    (designs, parts) = (
      ScreenColumn.designs(summary.headline.causes), ScreenColumn.parts(of: summary)
    )
    checks = ExpectationTable(outcomes: report.shown, judgements: report.judgements, frame: frame)
    (objects, requests) = (ObjectChart(summary.objects, frame), RequestTable(summary.objects))
    services = ServiceChart(summary, frame)
    // The strips of named objects already show how long replication takes.
    let chart = StoryChart(summary)
    story = chart?.topic == .delay(.syncLag) && !summary.objects.isEmpty ? nil : chart
  }

  /// Whether the worst harm is that requests or watches become slow. Pictures of healthy requests
  /// would mislead.
  private var isAboutSlowdown: Bool {
    // The story leaves out an outage that all designs share.
    [.latency, .delay(.watchDelay)].contains(story?.topic)
      && !ScoreRow.downtimes.contains { $0 == summary.headline.table.harms.first }
  }

  var expectations: [ExpectationTable.Row] {
    checks.rows(namedAsIn: summary.table.cards[0])
  }

  /// The table by region, the list of other harms and the expectations, for a web page or Markdown.
  var tables: [ReportBlock] {
    table.blocks(in: frame) + list.blocks(of: Array(list.items.indices), in: frame)
      + ExpectationTable.blocks(of: expectations)
  }

  /// The first latency in which designs differ, or one that a fault raises and no story shows.
  var latency: (row: ScoreRow, panel: DistributionPanel)? {
    guard report.isComparison || !isAboutSlowdown else { return nil }
    let all = summary.headline.table
    let slowed = all.harms.filter {
      story == nil && $0.isOfDisturbedPeriod && $0.unit == .nanoseconds
        && (summary.objects.isEmpty || !$0.isLag)
    }
    let row = (slowed + all.latencies).first { row in
      let bounds = all.cards.compactMap { $0[row] }.map(\.bound)
      guard bounds.contains(where: { $0 != 0 }) else { return false }
      return !report.isComparison
        || bounds.contains { low in bounds.contains { row.isClearlyWorse($0, than: low) } }
    }
    guard let row else { return nil }
    let columns = ScreenColumn.columns(for: row, designs: designs, parts: parts)
    return DistributionPanel(of: row, in: columns).map { (row, $0) }
  }

  /// The diagram of the slowest write that distance explains.
  var write: [ReportBlock] {
    guard !isAboutSlowdown else { return [] }
    let columns = parts.first?.label == .cluster ? parts : designs
    let slowest = columns.sorted {
      $0.card[.writeMedian]?.value ?? 0 > $1.card[.writeMedian]?.value ?? 0
    }
    for column in slowest {
      guard let route = WriteRoute(column.outcome, column.card) else { continue }
      let path = AverageWrite(route, in: column.outcome)
      let period =
        column.outcome.isDisturbed ? " \(PeriodWords(column.outcome).label(of: .normal))" : ""
      let isAsSlowAsOthers = report.isComparison && summary.table.lowest(in: .writeMedian).isEmpty
      let median = column.card[.writeMedian]?.value ?? 0
      let isSlow = median > MeasuredCauses.slowLatency && !isAsSlowAsOthers
      let subject = column.name.isEmpty ? "writes are" : "\(column.name) is"
      let owner = column.name.isEmpty ? "" : " in \(column.name)"
      let topic = isSlow ? "Why \(subject) slow" : "Where the time goes\(owner)"
      return path.blocks(title: "\(topic): \(path.subject)\(period)", in: frame)
    }
    return []
  }

  /// The stages of the recovery of pods, or of an outage of users that has no dominant cause.
  var stages: String {
    let all = report.isComparison ? [] : summary.causes[0].allBreakdowns.filter(\.hasSeveralParts)
    return all.first {
      $0.isRecovery && !$0.hasOwnWaits
        || $0.row == .callDowntime && $0.unit == .nanoseconds && $0.gain < $0.total / 2
    }?.summary(in: summary.outcomes[0]) ?? ""
  }

  /// Whether the verdict begins with a figure that no single wait explains.
  var leadsWithWaits: Bool {
    !report.isComparison && verdict.alerts.isEmpty && verdict.findings[0].reason?.waits != nil
  }

  /// Returns the waits of the first such figure in a single scenario's verdict; empty if none is.
  func waits(hasTitle: Bool) -> [ReportBlock] {
    guard !report.isComparison, let found = verdict.findings.compactMap(\.reason?.waits).first
    else { return [] }
    return WaitList(found, in: summary.outcomes[0]).blocks(in: frame, hasTitle: hasTitle)
  }

  /// The parts of a single scenario's slow call; empty if the verdict gives its only part.
  var call: String {
    guard !report.isComparison, !isAboutSlowdown,
      let found = summary.causes[0].allBreakdowns.first(where: { $0.row == .callMedian }),
      found.hasSeveralParts || !summary.table.harms.isEmpty
    else { return "" }
    return found.summary(in: summary.outcomes[0])
  }

  /// The first few violations and unmet expectations.
  var failureLines: [Line] {
    // A comparison has no rows for its expectations.
    let lenient = report.isComparison ? checks.lenientLines : []
    let all = report.judgements.flatMap { $0.violationLines(frame) } + checks.failureLines + lenient
    return all.count <= 8 ? all : all.prefix(7) + [Line("For the rest, add --chart answer.")]
  }

  /// Returns what was simulated, and how to see more. `isShortened` says that a low terminal hides
  /// some parts.
  func lastLines(isShortened: Bool) -> [Line] {
    let (count, judged) = (report.shown[0].runs.count, report.judgements.judgedCount)
    let open = report.judgements.flatMap(\.items).count { $0.verdict == .undecided }
    let lenient = report.judgements.flatMap(\.items).count(where: \.isLenientPass)
    let met = report.judgements.metCount
    let strict = lenient > 0 ? " (\(met - lenient) with `strictLimits: true`)" : ""
    let tally = "\(met) of \(judged) met\(strict)" + (open > 0 ? ", \(open) open" : "")
    let expectations = judged == 0 ? "" : " Expectations: \(tally)."
    let advice =
      !report.isComparison && !summary.table.cards[0].harms.isEmpty && report.advice == nil
      ? ", --advise" : ""
    let more = isShortened ? "taller window, --chart answer" : "--chart latency,answer,why"
    // The scenario's warnings are printed before the run, so they have scrolled away.
    let codes = Set(report.shown.flatMap(\.warnings).map(\.code)).subtracting([""]).sorted()
    let warnings = isShortened && !codes.isEmpty ? " Scenario warnings: \(codes.listed)." : ""
    return frame.wrapped(
      "\(counted(count, "seed")).\(expectations)\(warnings) More: \(more)\(advice).", .faint)
  }
}
