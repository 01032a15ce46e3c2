import FedsimDocuments
import FedsimFindings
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

    /// The labels on the left of the strips.
    var names: [String] { strips.map { source.shortName($0.place) } }

    /// Returns the heading and the strips for a terminal.
    func rows(of subject: Subject, on plot: TerminalPlot, _ axis: TimeAxis) -> [Line] {
      let rows = zip(names, strips).map { name, strip in
        let drawing = TerminalStrip(
          strip, of: subject, until: source.run.endTime, axis, plot.frame.charset)
        return plot.labeledRow(name, drawing.spans, strip.role)
      }
      return (title.isEmpty ? [] : plot.frame.wrapped(title, .title)) + rows
    }
  }

  let subject: Subject
  let runs: [ObjectRun]
  let frame: ReportFrame

  private var duration: Int64 { max(1, runs.map(\.outcome.duration).max() ?? 0) }

  /// Returns the chart. Markdown, and a terminal that draws no charts, get tables or sentences.
  func blocks(of panels: [Panel]) -> [ReportBlock] {
    guard !panels.isEmpty else { return [] }
    if frame.isGraphical { return panels.map { .lanes(lanes(of: $0)) } }
    if frame.format == .terminal, !frame.draws, subject == .services {
      return panels.flatMap(sentences)
    }
    guard frame.format == .terminal, frame.draws else {
      return panels.map { .table(table(of: $0)) }
    }
    return [.lines(lines(of: panels))]
  }

  // MARK: Terminal

  private func lines(of panels: [Panel]) -> [Line] {
    let names = panels.flatMap(\.names)
    let plot = TerminalPlot(frame, left: names, right: panels.flatMap(\.strips).map(\.role))
    let axis = TimeAxis(duration: duration, columns: plot.columns)
    var lines = panels.flatMap { $0.rows(of: subject, on: plot, axis) }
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
          case .stale, .gone, .podsGone, .missing: .stale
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

  /// Returns a sentence for each strip, because lists of clusters are too wide for a table.
  private func sentences(of panel: Panel) -> [ReportBlock] {
    let sentences = panel.strips.map { strip in
      let periods = strip.periods.map { "from \($0.start.instantText), \(text(of: $0))" }
      return "- \(title(of: strip, in: panel)): \(periods.joined(separator: "; "))."
    }
    return ReportBlock.paragraphs([panel.title] + sentences)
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
