import FedsimResults
import FedsimText

/// Shows what each place holds of the named objects over time, with a strip for each place.
struct StripChart {
  /// The strips of one object in one scenario.
  private struct Panel {
    let title: String
    let source: ObjectRun
    let strips: [ObjectHistory.Strip]
  }

  /// The most strips of a panel in a chart that is not complete.
  private static let maxStrips: Int = 8

  private let runs: [ObjectRun]
  private let frame: ReportFrame
  /// The names of the objects, in the order of their first steps.
  let objects: [String]

  init(_ runs: [ObjectRun], _ frame: ReportFrame) {
    (self.runs, self.frame) = (runs, frame)
    objects = runs.flatMap { $0.run.objects.map(\.name) }.distinct
  }

  private var duration: Int64 { max(1, runs.map(\.outcome.duration).max() ?? 0) }

  /// Returns the chart of the first `count` objects, or the complete chart. It is a table in
  /// Markdown, and on a terminal that draws no charts.
  func blocks(ofFirst count: Int? = nil) -> [ReportBlock] {
    let shown = objects.prefix(count ?? .max)
    let panels: [Panel] = shown.flatMap { self.panels(of: $0, isComplete: count == nil) }
    guard !panels.isEmpty else { return [] }
    if frame.format == .html { return panels.map { .lanes(lanes(of: $0)) } }
    guard frame.format == .terminal, frame.draws else {
      return panels.map { .table(table(of: $0)) }
    }
    return [.lines(lines(of: panels))]
  }

  private func panels(of object: String, isComplete: Bool) -> [Panel] {
    runs.compactMap { source in
      guard let history = source.run.objects.first(where: { $0.name == object }) else { return nil }
      var strips = history.strips
      while !isComplete, strips.count > Self.maxStrips,
        let extra = strips.lastIndex(where: \.role.isEmpty)
      { strips.remove(at: extra) }
      var title = object + (source.name.isEmpty ? "" : " in \(source.name)")
      if strips.count < history.placeCount {
        title += ", \(strips.count) of \(history.placeCount.grouped) clusters"
      }
      if source.outcome.runs.count > 1 { title += ", seed \(source.run.seed)" }
      return Panel(title: title, source: source, strips: strips)
    }
  }

  // MARK: Terminal

  private func lines(of panels: [Panel]) -> [Line] {
    let names = panels.flatMap { panel in panel.strips.map { panel.source.shortName($0.place) } }
    let plot = TerminalPlot(frame, left: names, right: panels.flatMap(\.strips).map(\.role))
    let axis = TimeAxis(duration: duration, columns: plot.columns)
    var lines: [Line] = []
    for panel in panels {
      lines += frame.wrapped(panel.title, .title)
      for strip in panel.strips {
        let drawing = TerminalStrip(strip, until: panel.source.run.endTime, axis, frame.charset)
        lines.append(
          plot.labeledRow(panel.source.shortName(strip.place), drawing.spans, strip.role))
      }
    }
    let sharesFaults = runs.map(\.outcome).haveSameTimeline
    for source in sharesFaults ? runs.prefix(1) : runs[...] {
      let title = sharesFaults ? "faults" : source.name
      lines += FaultLanes(axis: axis, run: source.run).lanes().map { plot.labeledRow(title, $0) }
    }
    return lines + plot.xAxisLines(axis.ticks)
  }

  // MARK: Web page and table

  private func lanes(of panel: Panel) -> LaneChart {
    let (run, length) = (panel.source.run, Double(duration))
    let lanes = panel.strips.map { strip in
      let visible = strip.spans(until: run.endTime).filter {
        $0.period.value != nil || $0.period.condition != .current
      }
      let intervals = visible.map { period, end in
        let kind: ReplayView.Interval.Kind =
          switch period.condition {
          case .current: .value
          case .stale: .stale
          default: .unavailable
          }
        return ReplayView.Interval(
          from: Double(period.start) / length, to: Double(end) / length,
          label: Self.text(of: period), kind: kind)
      }
      return ReplayView.Lane(title: title(of: strip, in: panel), intervals: intervals)
    }
    return LaneChart(
      title: "What each place holds of \(panel.title)",
      lanes: lanes + ReplayView.Lane.packing(run.disruptionIntervals(of: length), title: "Faults"),
      ticks: TimeAxis(duration: duration, columns: 40).ticks)
  }

  private func table(of panel: Panel) -> ReportTable {
    var table = ReportTable(panel.title)
    table.columns += [.number("from", gap: 2), .text("holds", gap: 2)]
    for strip in panel.strips {
      for (index, period) in strip.periods.enumerated() {
        let name = index == 0 ? title(of: strip, in: panel) : ""
        table.addRow([name, period.start.instantText, Self.text(of: period)])
      }
    }
    return table
  }

  private func title(of strip: ObjectHistory.Strip, in panel: Panel) -> String {
    panel.source.shortName(strip.place) + (strip.role.isEmpty ? "" : " (\(strip.role))")
  }

  private static func text(of period: ObjectHistory.Period) -> String {
    let value = period.value ?? ObjectHistory.absent
    return switch period.condition {
    case .current: value
    case .notRecorded, .notShared, .notPlaced: period.condition.text
    default: "\(value), \(period.condition.text)"
    }
  }
}
