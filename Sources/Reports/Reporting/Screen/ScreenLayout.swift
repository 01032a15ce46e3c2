import FedsimResults
import FedsimScorecards

/// Chooses the parts of a `FirstScreen` that fit, and puts them in order. The verdict comes last,
/// so that it is visible when the command ends.
struct ScreenLayout {
  /// Something that a screen can have. A part without an index can occur several times, and then
  /// stands for the first ones of its kind.
  private enum Part: Equatable {
    case question, object, request, latency, call, write, story, discovery, faults, stages
    case expectation, note
    case row(Int)
    case finding(Int)
  }

  /// The height beyond which a screen gets no lesser rows and notes.
  private static let usualLines: Int = 35
  /// The number of steps' requests that a pipe gets even if the screen is too long.
  private static let leastRequests: Int = 3

  private let screen: FirstScreen
  // The content is computed once, because the layout is tried with many sets of parts.
  private let latency: LatencyStrips?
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
  private let ending: [ReportBlock]

  private var frame: ReportFrame { screen.frame }
  private var summary: ReportSummary { screen.summary }
  private var findings: [VerdictLine] { screen.verdict.findings }
  private var isComparison: Bool { screen.report.isComparison }

  init(_ screen: FirstScreen) {
    let (summary, frame) = (screen.summary, screen.frame)
    self.screen = screen
    latency = screen.latency
    strips = latency?.lines(in: frame, isCompact: screen.report.isComparison) ?? []
    let stalePanels = screen.services.excerptPanels
    charts = (0...2).map { screen.story?.lines(ofFirst: $0, above: stalePanels, in: frame) ?? [] }
    (write, discovery) = (screen.write, screen.services.excerpt)
    (call, stages, expectations) = (screen.call, screen.stages, screen.expectations)
    waits = screen.waits(hasTitle: !screen.leadsWithWaits)
    warnings = summary.warnings
    notes = warnings + summary.assumptions
    (failures, ending) = (screen.failureLines, screen.report.ending(summary, frame))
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
    let table = screen.table
    var parts: [Part] = [.question, .object, .call, .discovery, .faults, .finding(0)]
    parts += Array(repeating: .request, count: Self.leastRequests)
    parts += summary.samplingWarnings.map { _ in .note }
    parts += (0..<table.essentialCount).map(Part.row)

    let furtherRows = table.rows.indices.dropFirst(table.essentialCount)
    var main: [Part] = findings.indices.dropFirst().map(Part.finding) + furtherObjectsAndRequests
    main += furtherRows.filter(isUsedByVerdict).map(Part.row)
    main += expectations.prefix(FirstScreen.maxLines).map { _ in .expectation }
    main += [.story, .write] + (warnings.count > summary.samplingWarnings.count ? [.note] : [])
    let notable = furtherRows.prefix(min(3, table.notableCount)).map(Part.row)
    let others = furtherRows.dropFirst(notable.count).prefix(5).map(Part.row)
    var lesser: [Part] = others.prefix(3) + [.note] + others.dropFirst(3) + [.note, .note]
    if isComparison {
      // A comparison has a strip for each design, so it is long without further rows and panels.
      main.append(.latency)
      lesser = notable.prefix(1) + [.story] + notable.dropFirst() + lesser
    } else {
      main += notable + [.story, .stages, .latency]
    }
    // A narrow terminal needs more lines for the same text.
    let width = min(80, frame.width)
    parts = adding(main, to: parts, within: FirstScreen.maxLines * 80 / width)
    return adding(lesser, to: parts, within: Self.usualLines * 80 / width)
  }

  /// Returns `parts` with each of the `candidates` that keeps the screen within `limit` lines.
  private func adding(
    _ candidates: [Part], to parts: [Part], within limit: Int, isShortened: Bool = false
  ) -> [Part] {
    candidates.reduce(parts) { parts, candidate in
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

  /// Returns those of `all` that fit into `limit` lines. The main picture, the required sentences
  /// of the verdict and the notes on what it assumes are kept even if they do not fit.
  private func shortening(_ all: [Part], to limit: Int) -> [Part] {
    var parts: [Part] = findings.indices.filter { $0 == 0 || findings[$0].isRequired }
      .map(Part.finding)
    parts += all.filter { $0 == .note } + [mainPicture(among: all)].compactMap(\.self)
    var rest = all
    for part in parts { if let index = rest.firstIndex(of: part) { rest.remove(at: index) } }
    rest.sort { urgency(of: $0) > urgency(of: $1) }
    return adding(rest, to: parts, within: limit, isShortened: true)
  }

  /// Returns the picture of what the scenario's steps or the verdict are about, if there is one.
  private func mainPicture(among parts: [Part]) -> Part? {
    let comparesLatency = isComparison && findings.contains { $0.row == latency?.row }
    let pictures: [(part: Part, isSuitable: Bool)] = [
      (.object, !summary.objects.isEmpty), (.latency, comparesLatency && !strips.isEmpty),
      (.story, !charts[1].isEmpty), (.discovery, !discovery.isEmpty), (.latency, !strips.isEmpty),
      (.write, !write.isEmpty),
    ]
    return pictures.first { $0.isSuitable && parts.contains($0.part) }?.part
  }

  /// Returns the rank of `part` in a low terminal, where the highest gets its lines first.
  private func urgency(of part: Part) -> Int {
    switch part {
    case .finding: 6
    case .row(let index) where isUsedByVerdict(index): 5
    // The answers to the steps mean little without the question.
    case .question where screen.requests.count > 0: 6
    case .request: 5
    case .question, .faults: 4
    case .expectation, .story, .discovery, .object: 3
    case .write, .latency: 2
    default: 1
    }
  }

  private func isUsedByVerdict(_ index: Int) -> Bool {
    guard let source = screen.table.rows[index].source else { return false }
    // The sentence on the usual lag also gives the longest.
    return findings.contains { $0.row == source || $0.row == .lagMedian && source == .lagLongest }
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
    let sentences = verdict.briefBlocks(in: frame, waits: screen.leadsWithWaits ? waits : [])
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
    let events =
      faults.map { $0.capitalizedFirst + "." } + (parts.contains(.stages) ? [stages] : [])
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
    return screen.story?.topic.isOutage == false ? harm + usual : usual + harm
  }

  private func tables(of parts: [Part]) -> [ReportBlock] {
    let all = screen.table.rows
    var rows = all.indices.filter { parts.contains(.row($0)) }.map { all[$0] }
    // The strips of a single scenario give its medians, but a harm always keeps its row.
    if parts.contains(.latency), !strips.isEmpty, !isComparison, let drawn = latency?.row,
      drawn.isNormal, !summary.table.cards[0].showsHarm(drawn)
    {
      rows.removeAll { $0.source == drawn }
    }
    let checked = expectations.prefix(parts.count { $0 == .expectation })
    return screen.table.blocks(of: rows, expectations: Array(checked))
  }
}
