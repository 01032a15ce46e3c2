import Results
import Text

/// Latency over time on shared axes, above lanes for throughput, failures, faults and leaders.
struct TimelineChart {
  let metric: Metric
  let outcomes: [Outcome]
  /// The run that is shown for each outcome.
  let runs: [SeedResult]
  let frame: Frame

  private typealias Trace = (series: SeriesRecord, pen: Pen, label: String)
  /// The label on the left, the cells for a time axis, and the name on the right.
  private typealias Lane = (
    label: String, cells: (TimeAxis) -> [String], name: String, style: Style
  )

  /// Returns the whole chart. With `rows`, returns only one plot of that height, the failures and
  /// the faults.
  func lines(rows: Int? = nil) -> [Line] {
    var panels = ChartPanel.panels(of: outcomes, metric, by: frame.options.by)
    if !panels.flatMap(\.subjects).contains(where: { series(metric, .p50, of: $0) != nil }) {
      panels = [ChartPanel.pooled(outcomes, metric)]
    }
    let subjects =
      panels.count == 1 ? panels[0].subjects : ChartPanel.pooled(outcomes, metric).subjects
    let plots = panels.map(narrowed).flatMap {
      self.plots(of: $0, isBrief: rows != nil || panels.count > 1)
    }
    guard frame.draws else {
      return joined(plots.map { frame.title($0.title + seeds) + table($0.curves) })
    }
    let lanes = self.lanes(subjects, isBrief: rows != nil)
    let plot = Plot(
      frame, left: lanes.map(\.label),
      right: plots.flatMap(\.curves).map(\.label) + lanes.map(\.name))
    let time = TimeAxis(duration: outcomes.map(\.duration).max() ?? 0, columns: plot.columns)
    let values = plots.flatMap(\.curves).flatMap(\.series.values).compactMap(\.self)
    let axis = LogAxis(covering: values, isTight: true)
    let below =
      lanes.flatMap { lane in
        lane.cells(time).map { plot.lane(lane.label, $0, lane.name, style: lane.style) }
      } + plot.axis(time.marks) + (rows == nil ? legend(subjects) : [])
    let height = rows ?? frame.plotRows(panels: plots.count, beside: below.count + plots.count)
    let above = plots.flatMap { title, curves in
      let drawn = curves.map { series, pen, label in
        Plot.Curve(heights: heights(series, time, axis, plot.dotColumns), pen: pen, label: label)
      }
      return frame.title("\(title) (log scale\(seeds))")
        + plot.lines(drawn, ticks: axis.marks, rows: height)
    }
    return above.isEmpty ? [] : above + below
  }

  /// Restricts a panel of all clients to the slowest region, if regions differ. A median over all
  /// of them would jump between their latencies.
  private func narrowed(_ panel: ChartPanel) -> ChartPanel {
    let facts = outcomes.map { ServiceFacts(outcome: $0) }
    guard panel.subjects.allSatisfy({ $0.filter == .none }),
      let kind = ServiceKind.allCases.first(where: { $0.metric == metric }),
      facts.contains(where: { $0.range(of: kind).map(PlainNumber.differs) == true })
    else { return panel }
    let medians = facts.flatMap { facts in
      facts.users.compactMap { users in
        facts.usual(kind, of: users).map { (users.region, $0.median) }
      }
    }
    guard let region = medians.max(by: { $0.1 < $1.1 })?.0 else { return panel }
    var narrowed = ChartPanel(scope: " from \(facts[0].plain(region))", subjects: panel.subjects)
    for index in narrowed.subjects.indices {
      narrowed.subjects[index].filter = Labels([.init(.region, region)])
    }
    return narrowed.subjects.allSatisfy { series(metric, .p50, of: $0) != nil } ? narrowed : panel
  }

  /// Names the seeds if there are others that the chart does not show.
  private var seeds: String {
    let shown = Set(runs.map(\.seed)).sorted()
    return outcomes.contains { $0.runs.count > 1 } ? ", seed \(seedText(shown))" : ""
  }

  private func series(_ metric: Metric, _ statistic: Statistic, of subject: ChartPanel.Subject)
    -> SeriesRecord?
  {
    runs[subject.scenario].series.first {
      $0.metric == metric && $0.statistic == statistic && $0.labels == subject.filter
    }
  }

  /// Returns the median and the p99 in one plot if `panel` has one subject, and else a plot each.
  private func plots(of panel: ChartPanel, isBrief: Bool) -> [(title: String, curves: [Trace])] {
    func curve(_ statistic: Statistic, _ subject: ChartPanel.Subject, _ name: String, _ pen: Pen)
      -> Trace?
    {
      series(metric, statistic, of: subject).map {
        ($0, pen, frame.endLabel(name, pen: pen, of: 2))
      }
    }
    let title = "\(metric.entry.title)\(panel.scope) over time"
    var plots: [(title: String, curves: [Trace?])] = [
      ("median", Statistic.p50), ("tail (p99)", .p99),
    ]
    .prefix(isBrief ? 1 : 2).map { name, statistic in
      ("\(name) \(title)", panel.subjects.map { curve(statistic, $0, $0.name, $0.pen) })
    }
    if let only = panel.subjects.first, panel.subjects.count == 1 {
      plots = [(title, [curve(.p50, only, "median", only.pen), curve(.p99, only, "p99", .tail)])]
    }
    return plots.map { ($0, $1.compactMap(\.self)) }.filter { !$0.curves.isEmpty }
  }

  /// Returns the height at each dot column, with straight lines between the middles of the steps.
  private func heights(_ series: SeriesRecord, _ time: TimeAxis, _ axis: LogAxis, _ count: Int)
    -> [Double?]
  {
    var heights = [Double?](repeating: nil, count: count)
    var previous: (x: Int, y: Double)?
    for (index, value) in series.values.enumerated() {
      let x = time.place(
        Int64(clamping: Int128(series.step) * Int128(2 * index + 1) / 2), of: count)
      defer { previous = value.map { (x, axis.position($0)) } }
      guard let y = value.map(axis.position) else { continue }
      heights[x] = max(y, heights[x] ?? y)
      guard let previous, previous.x < x else { continue }
      for between in previous.x + 1..<x {
        heights[between] =
          previous.y + (y - previous.y) * Double(between - previous.x) / Double(x - previous.x)
      }
    }
    return heights
  }

  // MARK: Lanes

  private func lanes(_ subjects: [ChartPanel.Subject], isBrief: Bool) -> [Lane] {
    let scenarios = ChartPanel.pooled(outcomes, metric).subjects
    let failures = subjects.compactMap { subject -> Lane? in
      guard var series = series(.okRatio, .value, of: subject) else { return nil }
      series.values = series.values.map { $0.map { 1_000_000 - $0 } }
      guard series.values.contains(where: { $0 ?? 0 > 0 }) else { return nil }
      return ("% failed", { bars(series, full: 1_000_000, $0) }, subject.name, subject.pen.style)
    }
    let isShared = Set(outcomes.map { $0.faults + $0.steps }).count == 1
    let faults = scenarios.prefix(isShared ? 1 : 4).map { subject -> Lane in
      let events = runs[subject.scenario].timeline
      let most = !isBrief ? 4 : isShared ? 2 : 1
      return (
        "faults", { FaultLanes(axis: $0, events: events).lanes(atMost: most) },
        isShared ? "" : subject.name, .plain
      )
    }
    guard !isBrief else { return failures + faults }
    let rates = scenarios.compactMap { subject -> Lane? in
      series(.okRate, .value, of: subject).map { series in
        let style = outcomes.count > 1 ? subject.pen.style : .plain
        return ("ok/s", { bars(series, full: fullRate, $0) }, subject.name, style)
      }
    }
    return rates + failures + faults + scenarios.flatMap(leaderLanes)
  }

  /// The throughput that fills a lane, in thousandths per second.
  private var fullRate: Int64 {
    let rates = runs.flatMap(\.series).filter { $0.metric == .okRate }.flatMap(\.values)
    return LogAxis(covering: [1_000] + rates.compactMap(\.self), isTight: true).high
  }

  private func bars(_ series: SeriesRecord, full: Int64, _ axis: TimeAxis) -> [String] {
    let cells = axis.maxima(of: series).map { value in
      frame.glyphs.bar(Int(clamping: (Int128(value ?? 0) * 8 + Int128(full) - 1) / Int128(full)))
    }
    return [String(cells)]
  }

  /// Returns a lane for a single cluster, or for each of up to four whose leader changed.
  private func leaderLanes(of subject: ChartPanel.Subject) -> [Lane] {
    let (clusters, events) = (subject.outcome.clusters.map(\.name), runs[subject.scenario].timeline)
    let changed = clusters.filter {
      clusters.count == 1 || LeaderLane.reigns(events, cluster: $0).count > 2
    }
    return changed.prefix(4).map { cluster in
      (
        "leader", { [LeaderLane(axis: $0, events: events, cluster: cluster).line()] }, subject.name,
        .plain
      )
    }
  }

  private func legend(_ subjects: [ChartPanel.Subject]) -> [Line] {
    let rate = ExpectTable.shortest(Quantity(.rate).text(fullRate))
    let items = ["A full bar is \(rate) answered (ok/s) or 100% failed.", "? marks no leader."]
    return frame.legend(outcomes) + folded(items, to: frame.options.width, gap: 1)
  }

  /// Returns the highest value of each curve in each tenth of the run.
  private func table(_ curves: [Trace]) -> [Line] {
    let duration = outcomes.map(\.duration).max() ?? 0
    let maxima = curves.map { TimeAxis(duration: duration, columns: 10).maxima(of: $0.series) }
    let scale = Quantity.duration.scale(
      for: maxima.joined().compactMap(\.self), unit: frame.options.timeUnit)
    var table = ReportTable(columns: [.init(title: "maximum from", alignment: .left)], fills: false)
    table.columns += curves.map {
      .init(title: $0.label, preferred: 9, gap: 2, style: $0.pen.style)
    }
    table.rows = (0..<10).map { tenth in
      [.init(PlainNumber.duration(duration / 10 * Int64(tenth)))]
        + maxima.map { .init($0[tenth].map { scale.text($0) } ?? "-") }
    }
    return table.lines(in: frame.width)
  }
}
