import FedsimDocuments
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// One screen, as a pure function of the script, the scenes of its runs and the controls.
struct PlayFrame {
  /// The smallest terminal in which the designs are drawn, and the usual height.
  private static let smallest: (columns: Int, rows: Int) = (40, 12)
  private static let usualRows: Int = 24
  private static let fewestEventRows: Int = 3

  private(set) var lines: [Line] = []
  /// The view's scroll position, held within what the page has.
  private(set) var scroll: Int = 0

  private let script: PlayScript
  private let scenes: [Scene]
  private let now: SimTime
  private let view: PlayView
  private let glyphs: Glyphs
  /// The last column stays empty, because writing to it makes some terminals wrap.
  private let width: Int

  /// Draws a frame. Without `rows`, it has the usual height, or more if the designs need that.
  init(
    script: PlayScript, scenes: [Scene], now: SimTime, view: PlayView, glyphs: Glyphs,
    columns: Int, rows: Int?
  ) {
    (self.script, self.scenes, self.now, self.view) = (script, scenes, now, view)
    (self.glyphs, width) = (glyphs, max(0, columns - 1))
    let height = max(0, rows ?? Self.usualRows)
    if columns < Self.smallest.columns || height < Self.smallest.rows {
      let text = "fedsim play needs \(Self.smallest.columns) by \(Self.smallest.rows). q quits."
      lines = text.wrapped(to: width).prefix(height).map { Line($0) }
    } else {
      lines = screen(height: height, mayGrow: rows == nil)
    }
    lines = lines.map { Line($0.spans.limited(to: width)) }
  }

  private mutating func screen(height: Int, mayGrow: Bool) -> [Line] {
    let guide = KeyGuide(glyphs: glyphs, width: width)
    let top = [header] + noticeLines
    let bottom = [timeLine] + guide.footer(regionCount: script.regions.count, isBrief: height < 20)
    let room = height - top.count - bottom.count
    let body: [Line]
    switch view.page {
    case .help: body = scrolled(guide.helpPage(for: scenes), to: room)
    case .allEvents: body = allEvents(in: room)
    case .designs: body = designs(in: room, mayGrow: mayGrow)
    }
    return top + body + Array(repeating: .blank, count: max(0, room - body.count)) + bottom
  }

  // MARK: The top

  private var header: Line {
    let clock = now.secondsText(decimals: view.isSlow ? 3 : 1) + " s"
    var state =
      view.isLagging ? "playing slower than \(view.speedText)" : "playing at \(view.speedText)"
    if view.isPaused || view.page != .designs { state = "paused at \(view.speedText)" }
    if now == script.end { state = "ended" }
    let left = Line([Span(clock.paddedLeft(to: 7), .title), Span("  " + state)])
    let room = width - left.columns - 2
    guard let right = situations.first(where: { terminalSafe($0.text).columns <= room }) else {
      return left
    }
    let gap = String(repeating: " ", count: width - left.columns - terminalSafe(right.text).columns)
    return Line(left.spans + [Span(gap), right])
  }

  /// Descriptions of the network, from the longest to the shortest.
  private var situations: [Span] {
    let all = scenes.flatMap(\.disconnections)
    let columns = all.map(\.column).distinct
    if columns.count > 1 {
      let state = all.contains(where: \.isLost) ? "lost or cut off" : "cut off"
      return [Span("\(columns.count) regions are \(state)", .harm)]
    }
    if let first = all.first {
      let (name, state) = (script.regionLabels[first.column], first.isLost ? "lost" : "cut off")
      let age = (scenes[0].time - first.since).secondsOnly
      return ["\(name) has been \(state) for \(age)", "\(name) is \(state)"].map { Span($0, .harm) }
    }
    let trips = scenes.compactMap(\.roundTrips)
    guard let shortest = trips.map(\.lowerBound).min(), let longest = trips.map(\.upperBound).max()
    else { return [] }
    return [
      Span("round trips take " + PlainNumber.range(shortest.nanoseconds, longest.nanoseconds))
    ]
  }

  private var noticeLines: [Line] {
    var notice = view.notice
    if notice == nil, view.page != .designs {
      notice = PlayView.Notice(text: "Press Esc to return.")
    } else if notice == nil, now == script.end, script.duration < PlayScript.longestExtended {
      notice = PlayView.Notice(text: "The run has ended. Press e to extend it.")
    }
    guard let notice else { return [.blank] }
    let texts = terminalSafe(notice.text).wrapped(to: width).prefix(3)
    return texts.map { Line($0, notice.isRefusal ? .bad : .title) }
  }

  // MARK: The pages

  private mutating func designs(in room: Int, mayGrow: Bool) -> [Line] {
    let layout = RegionColumns(count: script.regions.count, selected: view.column, width: width)
    // The names of the regions and the blank line before the events take a row each.
    let shared = room - 2
    // The designs get more detail as long as that leaves a third of the rows to the events.
    let detail = DesignPanel.Detail.allCases.last { detail in
      let height = panels(layout, detail).reduce(-1) { $0 + $1.height + 1 }
      return height * 3 <= shared * 2
    }
    let all = Array(panels(layout, detail ?? .compact).map(\.lines).joined(separator: [.blank]))
    let fewestEventRows = min(Self.fewestEventRows, shared / 3)
    let shown = mayGrow ? all : scrolled(all, to: shared - fewestEventRows)
    let eventRows = max(fewestEventRows, shared - shown.count)
    let events = EventList(script, scenes).lines(width: width, rows: eventRows)
    return [regionNames(layout)] + shown + [.blank] + events
  }

  private func panels(_ layout: RegionColumns, _ detail: DesignPanel.Detail) -> [DesignPanel] {
    scenes.enumerated().map { design, scene in
      DesignPanel(
        scene: scene, label: script.labels[design], color: .series(design), layout: layout,
        glyphs: glyphs, labelsMessages: view.isSlow, detail: detail)
    }
  }

  private func regionNames(_ layout: RegionColumns) -> Line {
    let (before, after) = (
      layout.visible.lowerBound, script.regions.count - layout.visible.upperBound
    )
    let more = before > 0 && after > 0 ? "" : " more"
    let label = [
      before > 0 ? "\(glyphs.leftwards) \(before)\(more)" : nil,
      after > 0 ? "\(after)\(more) \(glyphs.rightwards)" : nil,
    ].compactMap(\.self).joined(separator: " ")
    return layout.row(
      Span(label, .faint), wall: { $0 == view.column ? Span(" [", .title) : nil },
      cell: { column in
        let name = "\(column + 1) \(terminalSafe(script.regionLabels[column]))"
        guard column == view.column else { return [Span(name)] }
        return [Span(name.cut(to: layout.textWidth - 1) + "]", .title)]
      })
  }

  /// Returns the end of the list of events. Scrolling up gives this page a negative position.
  private mutating func allEvents(in room: Int) -> [Line] {
    let all = EventList(script, scenes).lines(width: width, rows: .max)
    guard all.count > room else { return all }
    let hidden = all.count - (room - 1)
    scroll = min(max(view.scroll, -hidden), 0)
    return window(of: all, from: hidden + scroll, rows: room)
  }

  private mutating func scrolled(_ all: [Line], to room: Int) -> [Line] {
    guard all.count > room else { return all }
    scroll = min(max(view.scroll, 0), all.count - (room - 1))
    return window(of: all, from: scroll, rows: room)
  }

  /// Returns some of `all`, and a last line that says how to see the others.
  private func window(of all: [Line], from first: Int, rows: Int) -> [Line] {
    let shown = all[first..<first + rows - 1]
    let position = "rows \(first + 1) to \(shown.endIndex) of \(all.count)"
    return shown + [Line("\(glyphs.verticalKeys) scroll: \(position)", .faint)]
  }

  // MARK: The bottom

  /// The whole run, with its faults so far, the present, and the changes that lie ahead.
  private var timeLine: Line {
    let end = " " + script.duration.secondsOnly
    let count = width - end.count
    func cell(at time: SimTime) -> Int {
      Int(Int128(time.nanoseconds) * Int128(count - 1) / Int128(script.duration.nanoseconds))
    }
    let present = cell(at: now)
    var cells = (0..<count).map { Span($0 < present ? glyphs.line : glyphs.absent, .faint) }
    for fault in scenes.flatMap(\.faults) where fault.start <= now {
      for index in cell(at: fault.start)...cell(at: min(fault.end ?? now, now)) {
        cells[index] = Span(glyphs.fault, .harm)
      }
    }
    for change in script.changes where change.time > now {
      cells[cell(at: change.time)] = Span(glyphs.laterChange)
    }
    cells[present] = Span(glyphs.present, .title)
    return Line(cells.merged + [Span(end, .faint)])
  }
}
