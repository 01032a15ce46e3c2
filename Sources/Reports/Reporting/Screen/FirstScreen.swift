import FedsimResults
import FedsimScorecards

/// What `run` and `compare` show first: the question, pictures, tables and a short verdict. On a
/// terminal the verdict comes last, so that it is visible when the command ends.
package struct FirstScreen {
  /// A part that is shown if there is room for it.
  private enum Extra {
    case object, request, story, write, latency, stages, row, expectation, note, finding
  }

  package static let maxLines: Int = 40
  /// The height beyond which a screen gets no lesser rows and notes.
  private static let usualLines: Int = 35
  /// The number of steps' requests that a screen has even if it is too long.
  private static let leastRequests: Int = 3

  let verdict: Conclusion
  private let report: ScenarioReport
  private let summary: ReportSummary
  private let frame: ReportFrame
  private let table: ScreenTable
  private let checks: ExpectationTable
  let story: StoryChart?
  private let objects: ObjectChart
  private let services: ServiceChart
  private let requests: RequestTable

  init(_ report: ScenarioReport, _ summary: ReportSummary, _ frame: ReportFrame) {
    (self.report, self.summary, self.frame) = (report, summary, frame)
    verdict = summary.verdict(isBrief: true)
    table = ScreenTable(summary, findings: verdict.findings)
    checks = ExpectationTable(outcomes: report.shown, judgements: report.judgements, frame: frame)
    (objects, requests) = (ObjectChart(summary.objects, frame), RequestTable(summary.objects))
    services = ServiceChart(summary, frame)
    // The strips of named objects already show how long replication takes.
    let chart = StoryChart(report.shown, summary.causes)
    story = chart?.topic == .delay(.syncLag) && !summary.objects.isEmpty ? nil : chart
  }

  /// Whether the worst harm is that requests or watches become slow. Pictures of healthy requests
  /// would mislead.
  private var isAboutSlowdown: Bool {
    // The story leaves out an outage that all designs share.
    [.latency, .delay(.watchDelay)].contains(story?.topic)
      && !ScoreRow.downtimes.contains { $0 == summary.table.harms.first }
  }

  private var expectations: [ExpectationTable.Row] {
    checks.rows(namedAsIn: summary.table.cards[0])
  }

  /// The strips and requests of named objects, and stale discovery, for a web page or Markdown.
  var objectFigures: [ReportBlock] { objects.blocks() + requests.blocks() + services.excerpt }

  /// The diagram and the tables for a web page or Markdown.
  var figures: [ReportBlock] {
    ReportBlock.paragraphs([stages, call]) + write
      + table.blocks(count: max(8, table.essentialCount), without: nil, expectations: expectations)
  }

  /// The screen with as many extras as fit, in the order of their importance.
  var blocks: [ReportBlock] {
    let (expectations, write, latency) = (expectations, write, latency)
    let strips = latency?.lines(in: frame) ?? []
    let (discovery, stalePanels) = (services.excerpt, services.excerptPanels)
    let charts = (0...2).map { story?.lines(ofFirst: $0, above: stalePanels, in: frame) ?? [] }
    let (warnings, essential) = (summary.warnings, summary.samplingWarnings.count)
    let notes = warnings + summary.assumptions
    let faults = summary.headline.faults.map { $0.capitalizedFirst + "." }
    let ending = [.lines(lastLines)] + report.ending(summary, frame)
    let question = report.shown.common(\.question) ?? ""
    func blocks(_ extras: [Extra]) -> [ReportBlock] {
      func count(_ extra: Extra) -> Int { extras.count { $0 == extra } }
      let (chart, hasStrips) = (charts[count(.story)], count(.latency) * strips.count > 0)
      // The strips of a single scenario give its medians, but a harm always keeps its row.
      let isRepeated =
        hasStrips && !report.isComparison
        && latency.map { $0.row.isNormal && !summary.table.cards[0].showsHarm($0.row) } == true
      let tables = table.blocks(
        count: table.essentialCount + count(.row), without: isRepeated ? latency?.row : nil,
        expectations: Array(expectations.prefix(count(.expectation))))
      // The lane of a slow fault is often too short to say how slow it is.
      let drawsFaults =
        !chart.isEmpty && story?.topic.isOutage == true || !summary.objects.isEmpty && frame.draws
        || !discovery.isEmpty
      let events = (!drawsFaults ? faults : []) + (count(.stages) > 0 ? [stages] : [])
      let remarks = ReportBlock.paragraphs(Array(notes.prefix(essential + count(.note))))
      var all: [ReportBlock] = [
        .paragraph(question), .group(objects.blocks(ofFirst: 1 + count(.object))),
        .group(requests.blocks(limit: Self.leastRequests + count(.request))),
      ]
      let usual: [ReportBlock] = [
        .group([.lines(hasStrips ? strips : []), .paragraph(call)]),
        .group(count(.write) > 0 ? write : []),
      ]
      let harm: [ReportBlock] = [
        .group([.lines(chart)] + ReportBlock.paragraphs(events)),
        .group(chart.isEmpty ? discovery : []),
      ]
      all += story?.topic.isOutage == false ? harm + usual : usual + harm
      all += tables.dropLast() + [.group(tables.suffix(1) + remarks + [.lines(failureLines)])]
      var verdict = verdict
      verdict.findings = Array(verdict.findings.prefix(1 + count(.finding)))
      return all + [.group(verdict.blocks + ending)]
    }
    var first: [Extra] = verdict.findings.dropFirst().map { _ in .finding }
    first += objectExtras
    first += expectations.prefix(Self.maxLines).map { _ in .expectation }
    first += [.story, .write] + (warnings.count > essential ? [.note] : [])
    let rows = [Extra](repeating: .row, count: min(3, table.notableCount))
    // The headings of a comparison's further rows must not cost it the picture of its latencies.
    let further: [Extra] =
      report.isComparison
      ? rows.prefix(1) + [.story, .latency] + rows.dropFirst() : rows + [.story, .stages, .latency]
    let main: [Extra] = first + further
    let lesser: [Extra] = [.row, .row, .row, .note, .row, .row, .note, .note]
    return blocks(
      (main + lesser).enumerated().reduce(into: []) { chosen, next in
        // A narrow terminal needs more lines for the same text.
        let limit =
          (next.offset < main.count ? Self.maxLines : Self.usualLines) * 80 / min(80, frame.width)
        if frame.height(of: blocks(chosen + [next.element])) <= limit {
          chosen.append(next.element)
        }
      })
  }

  /// The further objects and requests, in turns.
  private var objectExtras: [Extra] {
    (1..<Self.maxLines).flatMap { turn -> [Extra] in
      (turn < objects.objects.count ? [.object] : [])
        + (Self.leastRequests + turn <= requests.count ? [.request] : [])
    }
  }

  /// The first latency in which designs differ, or one that a fault raises and no story shows.
  private var latency: LatencyStrips? {
    guard report.isComparison || !isAboutSlowdown else { return nil }
    let all = summary.table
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
    return row.map(table.latencyStrips)
  }

  /// The diagram of the slowest write that distance explains.
  private var write: [ReportBlock] {
    guard !isAboutSlowdown else { return [] }
    let columns = table.columns.first?.label == .cluster ? table.columns : table.designs
    let slowest = columns.sorted {
      $0.card[.writeMedian]?.value ?? 0 > $1.card[.writeMedian]?.value ?? 0
    }
    for column in slowest {
      guard let path = AverageWrite(column.outcome, column.card) else { continue }
      let period =
        column.outcome.isDisturbed ? " \(PeriodWords(column.outcome).label(of: .normal))" : ""
      let isSlow = column.card[.writeMedian]?.value ?? 0 > MeasuredCauses.slowLatency
      let subject = column.name.isEmpty ? "writes are" : "\(column.name) is"
      let owner = column.name.isEmpty ? "" : " in \(column.name)"
      let topic = isSlow ? "Why \(subject) slow" : "Where the time goes\(owner)"
      return path.blocks(title: "\(topic): \(path.subject)\(period)", in: frame)
    }
    return []
  }

  /// The stages of a single scenario's recovery, or of an outage without a dominant cause.
  private var stages: String {
    let all = report.isComparison ? [] : summary.causes[0].allBreakdowns.filter(\.hasSeveralParts)
    return all.first {
      $0.isRecovery
        || $0.row == .callDowntime && $0.unit == .nanoseconds && $0.gain < $0.total / 2
    }?.summary ?? ""
  }

  /// The parts of a single scenario's slow call; empty if the verdict gives its only part.
  private var call: String {
    guard !report.isComparison, !isAboutSlowdown,
      let found = summary.causes[0].allBreakdowns.first(where: { $0.row == .callMedian }),
      found.hasSeveralParts || !summary.table.harms.isEmpty
    else { return "" }
    return found.summary
  }

  /// The first few violations and unmet expectations.
  private var failureLines: [Line] {
    // A comparison has no rows for its expectations.
    let lenient = report.isComparison ? checks.lenientLines : []
    let all = report.judgements.flatMap { $0.violationLines(frame) } + checks.failureLines + lenient
    return all.count <= 8 ? all : all.prefix(7) + [Line("For the rest, add --chart answer.")]
  }

  /// What was simulated, and how to see more.
  private var lastLines: [Line] {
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
    return frame.wrapped(
      "\(counted(count, "seed")).\(expectations) More: --chart latency,answer,why\(advice).", .faint
    )
  }
}

extension ReportFrame {
  /// Returns the number of lines that `blocks` take on a terminal.
  package func height(of blocks: [ReportBlock]) -> Int {
    let report = Report(
      cover: { PageCover(title: "", summary: []) }, sections: [ReportSection("", blocks)])
    return TerminalRenderer(report, in: self).text.utf8.count { $0 == UInt8(ascii: "\n") }
  }
}
