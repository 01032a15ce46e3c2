import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// Chooses the parts of a `FirstScreen` that fit, and puts them in order. The verdict comes last,
/// so that it is visible when the command ends.
struct ScreenLayout {
  /// Something that a screen can have. A part without an index can occur several times, and then
  /// stands for the first ones of its kind.
  enum Part: Equatable {
    case question, object, request, latency, call, write, story, discovery, faults, stages
    case expectation, note, waits, traceHint
    /// The rows of the table by region beyond each design's best and worst, and a later block.
    case allRows
    case block(Int)
    case item(Int)
    case finding(Int)

    var isIndexed: Bool {
      switch self {
      case .block, .item, .finding: true
      default: false
      }
    }
  }

  /// The number of a screen's last lines that go to no lesser figures and notes.
  private static let reservedLines: Int = 5
  /// The number of steps' requests that a pipe gets even if the screen is too long.
  private static let leastRequests: Int = 3

  private let screen: FirstScreen
  // The content is computed once, because the layout is tried with many sets of parts.
  private let latency: (row: ScoreRow, panel: DistributionPanel)?
  private let strips: [Line]
  /// The chart of the story with none, one and both of its panels.
  private let charts: [[Line]]
  private let write: [ReportBlock]
  private let discovery: [ReportBlock]
  private let call: String
  private let stages: String
  /// The waits of the verdict's first figure, or else those of a later one.
  private let waits: [ReportBlock]
  private let expectations: [ExpectationTable.Row]
  private let warnings: [String]
  private let notes: [String]
  private let failures: [Line]
  /// The command that traces an outage, if there is one, and then the exit code.
  private let ending: [ReportBlock]

  private var frame: ReportFrame { screen.frame }
  private var summary: ReportSummary { screen.summary }
  private var findings: [VerdictLine] { screen.verdict.findings }
  private var isComparison: Bool { screen.report.isComparison }

  init(_ screen: FirstScreen, ending: [ReportBlock]) {
    let (summary, frame) = (screen.summary, screen.frame)
    self.screen = screen
    latency = screen.latency
    let panels = latency.map { [[$0.panel]] } ?? []
    strips = LatencyStrips(groups: panels).lines(in: frame, isCompact: screen.report.isComparison)
    let stalePanels = screen.services.excerptPanels
    charts = (0...2).map { screen.story?.lines(ofFirst: $0, above: stalePanels, in: frame) ?? [] }
    (write, discovery) = (screen.write, screen.services.excerpt)
    (call, stages, expectations) = (screen.call, screen.stages, screen.expectations)
    waits = screen.waits(hasTitle: !screen.leadsWithWaits)
    warnings = summary.warnings
    notes = warnings + summary.assumptions
    (failures, self.ending) = (screen.failureLines, ending)
  }

  /// The screen that a pipe gets, or as much of it as a low terminal shows without scrolling.
  var blocks: [ReportBlock] {
    let parts = partsForPipe
    let whole = blocks(of: parts, isShortened: false)
    // Advice follows the screen, and scrolls it away in any case.
    guard let limit = frame.visibleLines, screen.report.advice == nil,
      frame.height(of: whole) > limit
    else { return whole }
    return blocks(of: shortening(parts, to: limit), isShortened: true)
  }

  /// The essential parts, and as many others as fit, in the order of their importance.
  private var partsForPipe: [Part] {
    var parts: [Part] = [.question, .object, .call, .discovery, .faults, .allRows, .waits]
    parts += [.traceHint] + findings.indices.map(Part.finding) + items(.essential)
    parts += Array(repeating: .request, count: Self.leastRequests)
    parts += summary.samplingWarnings.map { _ in .note }

    // The latency chart is the picture of a comparison that turns on a latency.
    var main: [Part] = (comparesLatency ? [.latency] : []) + furtherObjectsAndRequests
    main += expectations.prefix(FirstScreen.maxLines).map { _ in .expectation }
    let figures = blocks(in: .fault) + items(.major) + blocks(in: .after) + items(.minor)
    main += [.story] + figures.filter(isUsedByVerdict) + blocks(in: .fault)
    main += comparesLatency ? [.write] + items(.major) : items(.major) + [.write]
    main += warnings.count > summary.samplingWarnings.count ? [.note] : []
    var lesser: [Part] = [.note] + items(.minor) + [.note, .note]
    if isComparison {
      // A comparison has a strip for each design, so it is long without further panels.
      main += comparesLatency ? [] : [.latency]
      lesser.insert(.story, at: 0)
    } else {
      main += [.story, .stages, .latency]
    }
    main += blocks(in: .after)
    // A narrow terminal needs more lines for the same text.
    let width = min(80, frame.width)
    let rowCount = screen.table.blocks.flatMap(\.rows).count
    let limit = FirstScreen.maxLines + min(max(0, rowCount - 6), FirstScreen.maxLinesForRows)
    parts = adding(main, to: parts, within: limit * 80 / width)
    return adding(lesser, to: parts, within: (limit - Self.reservedLines) * 80 / width)
  }

  private func items(_ weight: FigureList.Item.Weight) -> [Part] {
    screen.list.items.indices.filter { screen.list.items[$0].weight == weight }.map(Part.item)
  }

  private func blocks(in phase: RunPhase) -> [Part] {
    screen.table.blocks.indices.filter { screen.table.blocks[$0].phase == phase }.map(Part.block)
  }

  private var comparesLatency: Bool {
    isComparison && !strips.isEmpty && findings.contains { $0.row == latency?.row }
  }

  /// Returns `parts` with each of the `candidates` that keeps the screen within `limit` lines.
  private func adding(
    _ candidates: [Part], to parts: [Part], within limit: Int, isShortened: Bool = false
  ) -> [Part] {
    candidates.reduce(parts) { parts, candidate in
      if candidate.isIndexed, parts.contains(candidate) { return parts }
      let longer = parts + [candidate]
      let height = frame.height(of: blocks(of: longer, isShortened: isShortened))
      return height <= limit ? longer : parts
    }
  }

  /// The further objects and requests, in turns.
  private var furtherObjectsAndRequests: [Part] {
    (1..<FirstScreen.maxLines).flatMap { turn -> [Part] in
      (turn < screen.objects.objects.count ? [.object] : [])
        + (Self.leastRequests + turn <= screen.requests.count ? [.request] : [])
    }
  }

  /// Returns those of `all` that fit into `limit` lines. The main picture, the shortest table, the
  /// required sentences of the verdict and the notes on what it assumes are always kept.
  private func shortening(_ all: [Part], to limit: Int) -> [Part] {
    var parts: [Part] = findings.indices.filter { $0 == 0 || findings[$0].isRequired }
      .map(Part.finding)
    parts += all.filter { $0 == .note } + [mainPicture(among: all)].compactMap(\.self)
    var rest = all
    for part in parts { if let index = rest.firstIndex(of: part) { rest.remove(at: index) } }
    rest.sort { urgency(of: $0) > urgency(of: $1) }
    return adding(rest, to: parts, within: limit, isShortened: true)
  }

  /// The main picture, and its form on a terminal; nil if the screen has none.
  var leadingPicture: (part: Part, blocks: [ReportBlock])? {
    guard let part = mainPicture(among: [.object, .latency, .story, .discovery, .write]) else {
      return nil
    }
    return (part, part == .object ? screen.objects.blocks() : pictures(of: [part]))
  }

  /// Returns the picture of what the scenario's steps or the verdict are about, if there is one.
  private func mainPicture(among parts: [Part]) -> Part? {
    let pictures: [(part: Part, isSuitable: Bool)] = [
      (.object, !summary.objects.isEmpty), (.latency, comparesLatency),
      (.story, !charts[1].isEmpty), (.discovery, !discovery.isEmpty), (.latency, !strips.isEmpty),
      (.write, !write.isEmpty),
    ]
    return pictures.first { $0.isSuitable && parts.contains($0.part) }?.part
  }

  /// Returns the rank of `part` in a low terminal, where the highest gets its lines first.
  private func urgency(of part: Part) -> Int {
    switch part {
    case .finding, .traceHint: 6
    case .allRows: 7
    case .item(let index) where screen.list.items[index].weight == .essential: 5
    case .item where isUsedByVerdict(part), .block where isUsedByVerdict(part): 5
    // The answers to the steps mean little without the question.
    case .question where screen.requests.count > 0: 6
    case .request: 5
    case .question, .faults, .waits: 4
    case .expectation, .story, .discovery, .object: 3
    case .write, .latency: 2
    default: 1
    }
  }

  private func isUsedByVerdict(_ part: Part) -> Bool {
    findings.contains { finding in
      switch part {
      case .item(let index): finding.row != nil && finding.row == screen.list.items[index].row
      case .block(let index):
        screen.table.blocks[index].rows.flatMap(\.figures).compactMap(\.self).contains {
          $0.phase == finding.row?.measured?.period ?? .fault && $0.belongs(to: finding.period)
        }
      default: false
      }
    }
  }

  private func blocks(of parts: [Part], isShortened: Bool) -> [ReportBlock] {
    func count(_ part: Part) -> Int { parts.count { $0 == part } }
    let question = count(.question) > 0 ? screen.report.shown.common(\.question) : nil
    let steps: [ReportBlock] = [
      .group(screen.objects.blocks(ofFirst: count(.object))),
      .group(screen.requests.blocks(limit: count(.request))),
    ]
    let tables = tables(of: parts)
    let remarks = ReportBlock.paragraphs(Array(notes.prefix(count(.note))))
    var verdict = screen.verdict
    verdict.findings = findings.indices.filter { parts.contains(.finding($0)) }.map { findings[$0] }
    let lastLines = ReportBlock.lines(screen.lastLines(isShortened: isShortened))
    var all: [ReportBlock] = [.paragraph(question ?? "")] + steps + pictures(of: parts)
    all += tables.dropLast() + [.group(tables.suffix(1) + remarks + [.lines(failures)])]
    let listsWaits = screen.leadsWithWaits && parts.contains(.waits)
    let sentences = verdict.briefBlocks(in: frame, waits: listsWaits ? waits : [])
    let ending = parts.contains(.traceHint) ? ending : ending.suffix(1)
    return all + [.group(sentences + [lastLines] + ending)]
  }

  /// Returns the pictures of normal operation and of the worst harm, with their sentences.
  private func pictures(of parts: [Part]) -> [ReportBlock] {
    let chart = charts[parts.count { $0 == .story }]
    let discovery = parts.contains(.discovery) ? discovery : []
    // The lane of a slow fault is often too short to say how slow it is.
    let drawsFaults =
      !chart.isEmpty && screen.story?.topic.isOutage == true
      || !summary.objects.isEmpty && frame.draws || !discovery.isEmpty
    let faults = parts.contains(.faults) && !drawsFaults ? summary.headline.faults : []
    let sentences = faults.map { $0.capitalizedFirst + "." }.filter { $0 != findings[0].text }
    let events = sentences + (parts.contains(.stages) ? [stages] : [])
    let laterWaits = parts.contains(.stages) && !screen.leadsWithWaits ? waits : []
    let usual: [ReportBlock] = [
      .group([
        .lines(parts.contains(.latency) ? strips : []),
        .paragraph(parts.contains(.call) ? call : ""),
      ]),
      .group(parts.contains(.write) ? write : []),
    ]
    let harm: [ReportBlock] = [
      .group([.lines(chart)] + ReportBlock.paragraphs(events) + laterWaits),
      .group(chart.isEmpty ? discovery : []),
    ]
    let leadsWithStory = screen.story?.topic.isOutage == false || summary.headline.survivesPartition
    return leadsWithStory ? harm + usual : usual + harm
  }

  /// Returns the table by region with its list, and the table of expectations.
  private func tables(of parts: [Part]) -> [ReportBlock] {
    let blocks = screen.table.blocks
    let later = blocks.indices.filter { index in
      // The time after a fault would mislead without the fault's own block.
      let follows = blocks[index].phase == .after && blocks[index - 1].phase == .fault
      let needsPrevious = follows && blocks[index - 1].period == blocks[index].period
      return parts.contains(.block(index)) && (!needsPrevious || parts.contains(.block(index - 1)))
    }
    let listed = screen.list.items.indices.filter { parts.contains(.item($0)) }
    let limit = parts.contains(.allRows) ? TableByRegion.usualRows : TableByRegion.fewestRows
    let byRegion = screen.table.blocks(in: frame, rowLimit: limit, later: later)
    let checked = expectations.prefix(parts.count { $0 == .expectation })
    return [.group(byRegion + screen.list.blocks(of: listed, in: frame))]
      + ExpectationTable.blocks(of: Array(checked))
  }
}
