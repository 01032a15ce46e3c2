import FedsimResults
import FedsimText

/// Draws panels of strips on one time axis.
struct StripChart {
  enum Subject { case objects, services }

  /// The strips of one object or service in one scenario.
  struct Panel {
    /// The heading; empty if the strips continue the previous panel.
    var title: String
    let source: ObjectRun
    var strips: [ObjectHistory.Strip]

    init(_ strips: [ObjectHistory.Strip], of history: ObjectHistory, in source: ObjectRun) {
      (self.strips, self.source) = (strips, source)
      title = history.name + (source.name.isEmpty ? "" : " in \(source.name)")
      if strips.count < history.placeCount {
        title += ", \(strips.count) of \(history.placeCount.grouped) clusters"
      }
      if source.outcome.runs.count > 1 { title += ", seed \(source.run.seed)" }
    }
  }

  let subject: Subject
  let runs: [ObjectRun]
  let frame: ReportFrame

  private var duration: Int64 { max(1, runs.map(\.outcome.duration).max() ?? 0) }

  /// Returns the chart. It is a table in Markdown, and on a terminal that draws no charts.
  func blocks(of panels: [Panel]) -> [ReportBlock] {
    guard !panels.isEmpty else { return [] }
    if frame.format == .html { return panels.map { .lanes(lanes(of: $0)) } }
    guard frame.format == .terminal, frame.draws else {
      return panels.map { .table(table(of: $0)) }
    }
    return [.lines(lines(of: panels))]
  }

  // MARK: Terminal

  private func lines(of panels: [Panel]) -> [Line] {
    let names = panels.flatMap { panel in panel.strips.map { panel.source.shortName($0.place) } }
    let plot = TerminalPlot(frame, left: names, right: panels.flatMap(\.strips).map(\.role))
    let axis = TimeAxis(duration: duration, columns: plot.columns)
    var lines: [Line] = []
    for panel in panels {
      if !panel.title.isEmpty { lines += frame.wrapped(panel.title, .title) }
      for strip in panel.strips {
        let drawing = TerminalStrip(
          strip, of: subject, until: panel.source.run.endTime, axis, frame.charset)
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
          case .stale, .gone, .podsGone: .stale
          default: .unavailable
          }
        return ReplayView.Interval(
          from: Double(period.start) / length, to: Double(end) / length,
          label: text(of: period), kind: kind)
      }
      return ReplayView.Lane(title: title(of: strip, in: panel), intervals: intervals)
    }
    let question = subject == .objects ? "each place holds" : "each cluster has discovered"
    return LaneChart(
      title: "What \(question) of \(panel.title)",
      lanes: lanes + ReplayView.Lane.packing(run.disruptionIntervals(of: length), title: "Faults"),
      ticks: TimeAxis(duration: duration, columns: 40).ticks)
  }

  private func table(of panel: Panel) -> ReportTable {
    var table = ReportTable(panel.title)
    table.columns += [
      .number("from", gap: 2), .text(subject == .objects ? "holds" : "lists", gap: 2),
    ]
    for strip in panel.strips {
      for (index, period) in strip.periods.enumerated() {
        let name = index == 0 ? title(of: strip, in: panel) : ""
        table.addRow([name, period.start.instantText, text(of: period)])
      }
    }
    return table
  }

  private func title(of strip: ObjectHistory.Strip, in panel: Panel) -> String {
    panel.source.shortName(strip.place) + (strip.role.isEmpty ? "" : " (\(strip.role))")
  }

  private func text(of period: ObjectHistory.Period) -> String {
    let value = period.value ?? (subject == .objects ? ObjectHistory.absent : "no endpoints")
    return switch period.condition {
    case .current: value
    case .notRecorded, .notShared, .notPlaced: period.condition.text
    case .down where subject == .services: period.condition.text
    case _ where period.affected == value: period.conditionText
    default: "\(value), \(period.conditionText)"
    }
  }
}
