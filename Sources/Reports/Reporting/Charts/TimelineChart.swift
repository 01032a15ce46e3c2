import FedsimDocuments
import FedsimFindings
import FedsimResults

/// Latency over time on shared axes, above one-line strips for throughput, failures, faults and
/// leaders.
struct TimelineChart {
  typealias CurveSource = ChartPanel.CurveSource
  typealias Curve = (series: SeriesRecord, pen: CurvePen, name: String)
  typealias Plot = (title: String, curves: [Curve])
  /// A row below a plot: its left label, its lines for a given time axis, and its right label.
  private typealias RowBelowPlot = (
    left: String, cells: (TimeAxis) -> [String], right: String, style: Style
  )

  private let metric: Metric
  let outcomes: [Outcome]
  /// The run that is shown for each outcome.
  let runs: [SeedResult]
  private let frame: ReportFrame
  /// The clients of each panel, with the plots of their latency.
  private(set) var panels: [(clients: ChartPanel, plots: [Plot])] = []
  /// The axis of latencies, which several charts can share.
  var axis: LogAxis = LogAxis(covering: [])
  /// Whether the strips include the throughput, or the capacity of a Kubernetes service.
  var showsRates: Bool = true

  private static let failureTitle: String = "% failed"
  private static let leaderTitle: String = "leader"

  /// Creates the chart with curves that are split by `label`. Fails if `metric` has no series.
  init?(
    of metric: Metric, _ outcomes: [Outcome], _ runs: [SeedResult], by label: LabelName?,
    in frame: ReportFrame
  ) {
    (self.metric, self.outcomes, self.runs, self.frame) = (metric, outcomes, runs, frame)
    var all = ChartPanel.panels(of: outcomes, metric, by: label)
    if !all.flatMap(\.sources).contains(where: { series(metric, .p50, of: $0) != nil }) {
      all = [ChartPanel.curvePerScenario(outcomes, metric)]
    }
    panels = all.map(restrictedToWorstRegion).map { ($0, plots(of: $0, isBrief: all.count > 1)) }
    panels.removeAll(where: \.plots.isEmpty)
    guard !panels.isEmpty else { return nil }
    axis = LogAxis(covering: latencies)
  }

  /// The values of all curves.
  var latencies: [Int64] {
    panels.flatMap(\.plots).flatMap(\.curves).flatMap(\.series.values).compactMap(\.self)
  }

  func lines() -> [Line] {
    let plots = panels.flatMap(\.plots)
    guard frame.draws else {
      return joined(plots.map { frame.titleLines($0.title + seedSuffix) + maximaTable($0.curves) })
    }
    let strips = panels.map { stripsOfClients($0.clients.sources) }
    let events = stripsOfEvents
    let lanes = strips.flatMap(\.self) + events
    let plot = TerminalPlot(
      frame, left: lanes.map(\.left),
      right: plots.flatMap(\.curves).map(endLabel) + lanes.map(\.right))
    let time = TimeAxis(duration: outcomes.longestDuration, columns: plot.columns)
    func lines(of lanes: [RowBelowPlot]) -> [Line] {
      lanes.flatMap { lane in
        lane.cells(time).map { plot.labeledRow(lane.left, $0, lane.right, style: lane.style) }
      }
    }
    let ending = plot.xAxisLines(time.ticks) + legend(of: lanes, on: time)
    let otherLines = lines(of: lanes).count + ending.count + plots.count
    let height = frame.rowsPerPlot(plotCount: plots.count, otherLines: otherLines)
    func lines(of shown: Plot) -> [Line] {
      let drawn = shown.curves.map { curve in
        TerminalPlot.Curve(
          heights: curveHeights(curve.series, time, axis, dotColumns: plot.dotColumns),
          pen: curve.pen, label: endLabel(of: curve))
      }
      return frame.titleLines("\(shown.title) (log scale\(seedSuffix))")
        + plot.lines(drawn, ticks: axis.ticks, rows: height)
    }
    let above = zip(panels, strips).flatMap { $0.plots.flatMap(lines) + lines(of: $1) }
    return above + lines(of: events) + ending
  }

  private func endLabel(of curve: Curve) -> String {
    frame.curveEndLabel(curve.name, pen: curve.pen, curveCount: 2)
  }

  /// Restricts a panel of all clients to the region with the most failures, or else to the slowest
  /// if regions differ. A median over all of them would jump between their latencies.
  private func restrictedToWorstRegion(_ panel: ChartPanel) -> ChartPanel {
    guard panel.sources.allSatisfy({ $0.filter == .none }),
      let region = regionWithMostFailures ?? slowestRegion
    else { return panel }
    let narrowed = panel.restricted(
      to: Labels(.region, region), titleSuffix: " from \(outcomes[0].withoutProvider(region))")
    return narrowed.sources.allSatisfy { series(metric, .p50, of: $0) != nil } ? narrowed : panel
  }

  /// The region in which the largest share of a scenario's requests gets no answer; nil if all are
  /// answered, or if there is only one.
  private var regionWithMostFailures: String? {
    let shares = outcomes.flatMap { outcome -> [(region: String, share: Double)] in
      let regions = outcome.labelValues(.region, ofRequests: metric)
      return (regions.count > 1 ? regions : []).map { region in
        (region, outcome.distribution(of: metric, filter: Labels(.region, region)).answeredShare)
      }
    }
    return shares.filter { $0.share < 1 }.min { $0.share < $1.share }?.region
  }

  /// The region with the highest median before the faults; nil if the regions are alike.
  private var slowestRegion: String? {
    let facts = outcomes.map { ClientExperience(outcome: $0) }
    guard let kind = RequestKind.allCases.first(where: { $0.metric == metric }),
      facts.contains(where: { $0.baselineLatencyRange(of: kind).map(PlainNumber.differs) == true })
    else { return nil }
    let latencies = facts.flatMap { $0.baselineLatencies(kind) }
    return latencies.max { $0.latency.median < $1.latency.median }?.users.region
  }

  /// The charted seeds for the title, such as ", seed 3"; empty if there are no other runs.
  var seedSuffix: String {
    let shown = Set(runs.map(\.seed)).sorted()
    return outcomes.contains { $0.runs.count > 1 } ? ", seed \(seedText(shown))" : ""
  }

  private func series(_ metric: Metric, _ statistic: Statistic, of source: CurveSource)
    -> SeriesRecord?
  {
    runs[source.scenario].chartedSeries(of: metric, statistic, source.filter)
  }

  /// Returns one plot with both median and p99 if the panel has a single curve source. Otherwise
  /// returns a plot of the medians and, unless `isBrief`, one of the p99s.
  private func plots(of panel: ChartPanel, isBrief: Bool) -> [Plot] {
    func curve(_ statistic: Statistic, _ source: CurveSource, _ name: String, _ pen: CurvePen)
      -> Curve?
    {
      series(metric, statistic, of: source).map { ($0, pen, name) }
    }
    let title = "\(metric.entry.title)\(panel.titleSuffix) over time"
    let statistics: [(String, Statistic)] = [("median", .p50), ("tail (p99)", .p99)]
    var plots = statistics.prefix(isBrief ? 1 : 2).map { name, statistic in
      ("\(name) \(title)", panel.sources.map { curve(statistic, $0, $0.name, $0.pen) })
    }
    if let only = panel.sources.first, panel.sources.count == 1 {
      plots = [(title, [curve(.p50, only, "median", only.pen), curve(.p99, only, "p99", .tail)])]
    }
    return plots.map { ($0, $1.compactMap(\.self)) }.filter { !$0.curves.isEmpty }
  }

  /// Returns the height at each dot column, interpolating linearly between the samples of `series`.
  private func curveHeights(
    _ series: SeriesRecord, _ time: TimeAxis, _ axis: LogAxis, dotColumns count: Int
  )
    -> [Double?]
  {
    var heights = [Double?](repeating: nil, count: count)
    var previous: (x: Int, y: Double)?
    for (index, value) in series.values.enumerated() {
      let x = time.position(
        of: Int64(clamping: Int128(series.step) * Int128(2 * index + 1) / 2), dotCount: count)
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

  /// Returns the share of the requests of `source` that fail or are down; nil if it is always zero.
  func failures(of source: CurveSource) -> SeriesRecord? {
    guard var series = series(showsEndUsers(source) ? .callOKRatio : .okRatio, .value, of: source)
    else { return nil }
    series.values = series.values.map { $0.map { 1_000_000 - $0 } }
    return series.highest > 0 ? series : nil
  }

  /// Returns the rows for the throughput and the failures of the clients of `sources`.
  private func stripsOfClients(_ sources: [CurveSource]) -> [RowBelowPlot] {
    let failures = sources.compactMap { source -> RowBelowPlot? in
      self.failures(of: source).map { series in
        let cells = { sparkline(series, fullScale: 1_000_000, $0) }
        return (Self.failureTitle, cells, source.name, source.pen.style)
      }
    }
    let rates = sources.compactMap { source -> RowBelowPlot? in
      throughput(of: source).map { series in
        let style = sources.count > 1 ? source.pen.style : .plain
        return ("ok/s", { sparkline(series, fullScale: fullScaleRate, $0) }, source.name, style)
      }
    }
    return (showsRates ? rates : []) + failures
  }

  private func throughput(of source: CurveSource) -> SeriesRecord? {
    showsEndUsers(source) ? nil : series(.okRate, .value, of: source)
  }

  /// The rows for a service's capacity, the faults and the leaders, which concern all clients.
  private var stripsOfEvents: [RowBelowPlot] {
    let scenarios = ChartPanel.curvePerScenario(outcomes, metric).sources
    let capacities = scenarios.filter(showsEndUsers).compactMap { source -> RowBelowPlot? in
      runs[source.scenario].lowestCapacity.map { series in
        ("capacity", { sparkline(series, fullScale: 1_000_000, $0) }, source.name, .plain)
      }
    }
    let isShared = outcomes.haveSameTimeline
    let faults = scenarios.prefix(isShared ? 1 : 4).map { source -> RowBelowPlot in
      let run = runs[source.scenario]
      let name = isShared ? "" : source.name
      return ("faults", { FaultLanes(axis: $0, run: run).lanes() }, name, .plain)
    }
    return (showsRates ? capacities : []) + faults + scenarios.flatMap(leaderLanes)
  }

  /// Returns whether the curve of `source` is that of calls to services in Kubernetes clusters.
  private func showsEndUsers(_ source: CurveSource) -> Bool {
    metric == .callLatency && source.outcome.hasData(.readyCapacity)
  }

  /// The throughput at which a sparkline bar has full height, in thousandths per second.
  private var fullScaleRate: Int64 {
    let rates = panels.flatMap(\.clients.sources).compactMap(throughput)
    return LogAxis(covering: [1_000] + rates.map(\.highest)).high
  }

  /// Returns a line with a bar for each column of `axis`. The value `fullScale` fills a cell.
  private func sparkline(_ series: SeriesRecord, fullScale: Int64, _ axis: TimeAxis) -> [String] {
    let cells = axis.columnMaxima(of: series).map { value in
      frame.charset.verticalBar(
        eighths: Int(clamping: (Int128(value ?? 0) * 8 + Int128(fullScale) - 1) / Int128(fullScale))
      )
    }
    return [String(cells)]
  }

  /// Returns rows that show the leader over time: for the only cluster, or for up to four clusters
  /// whose leader changed.
  private func leaderLanes(of source: CurveSource) -> [RowBelowPlot] {
    let all = source.outcome.clusters.map {
      runs[source.scenario].leaders(of: $0.name, until: .max).map { interval in
        var shown = interval
        shown.leader = interval.leader.map(outcomes[source.scenario].configuration.label(ofMember:))
        return shown
      }
    }
    return all.filter { all.count == 1 || $0.count > 2 }.prefix(4).map { leaders in
      (Self.leaderTitle, { [leaderLine(leaders, $0)] }, source.name, .plain)
    }
  }

  /// Returns the leaders of a cluster on one line: "├ us-east-1a ────???├ eu-west-1a ────".
  private func leaderLine(_ leaders: [LeaderInterval], _ axis: TimeAxis) -> String {
    let ends = leaders.dropFirst().map { axis.column($0.start) } + [axis.columns]
    return zip(leaders, ends).map { interval, end in
      let count = max(0, end - axis.column(interval.start))
      guard let leader = interval.leader else { return String(repeating: "?", count: count) }
      let named = "├ \(leader.singleWidth) "
      let text = (named.count <= count ? named : "├") + String(repeating: "─", count: count)
      return String(text.prefix(count))
    }.joined()
  }

  private func legend(of lanes: [RowBelowPlot], on time: TimeAxis) -> [Line] {
    let rate = Quantity.rate.shortText(fullScaleRate)
    let isForUsers = metric == .callLatency && outcomes.allSatisfy { $0.hasData(.readyCapacity) }
    let full = isForUsers ? "all replicas running (capacity)" : "\(rate) answered (ok/s)"
    let titles = lanes.map(\.left)
    var items: [String] = []
    if titles.contains("ok/s") || titles.contains("capacity") {
      items.append("A full bar is \(full) or 100% failed or down.")
    } else if titles.contains(Self.failureTitle) {
      items.append("A full bar is 100% failed or down.")
    }
    let leaders = lanes.filter { $0.left == Self.leaderTitle }.flatMap { $0.cells(time) }
    if leaders.contains(where: { $0.contains("?") }) { items.append("? marks no leader.") }
    return folded(items, to: frame.options.width, gap: 1)
  }

  /// Returns the highest value of each curve in each tenth of the run.
  private func maximaTable(_ curves: [Curve]) -> [Line] {
    let duration = outcomes.longestDuration
    let maxima = curves.map {
      TimeAxis(duration: duration, columns: 10).columnMaxima(of: $0.series)
    }
    let scale = frame.displayUnit(.duration, for: maxima.joined().compactMap(\.self))
    var table = ReportTable(
      "maximum from", labels: (0..<10).map { PlainNumber.duration(duration / 10 * $0) })
    for (curve, values) in zip(curves, maxima) {
      let texts = values.map { $0.map(scale.text) ?? "-" }
      table.add(.init(title: curve.name, preferred: 9, gap: 2, style: curve.pen.style), texts)
    }
    return table.lines(in: frame.width)
  }
}
