import FedsimResults
import FedsimScorecards
import FedsimText

/// The chart of what a headline is about: what works during an outage, or the replication lag.
struct StoryChart {
  private struct Curve {
    /// The letter of the scenario, or the name of the region.
    var owner: String
    /// What is measured: "calls", "requests" or "pods"; empty for the lag.
    var noun: String
    var style: Int
    var series: SeriesRecord

    var name: String { [owner, noun].filter { !$0.isEmpty }.joined(separator: " ") }
  }

  private let outcomes: [Outcome]
  private let runs: [SeedResult]
  private let isLag: Bool
  private var curves: [Curve] = []
  /// The stages of the recovery of a single scenario; nil if they were not measured.
  private let recovery: Breakdown?

  /// Fails if nothing failed and replication does not lag.
  init?(_ outcomes: [Outcome], _ causes: [MeasuredCauses]) {
    let harms = causes.flatMap(\.card.harms)
    let outages: [ScoreRow] = [
      .callDowntime, .callsFailed, .apiDowntime, .requestsFailed, .podsMissingFor,
    ]
    isLag = !harms.contains(where: outages.contains)
    guard !isLag || harms.contains(.lagMedian) || harms.contains(.lagLongest),
      !outcomes.contains(where: \.runs.isEmpty)
    else { return nil }
    self.outcomes = outcomes
    let recovery =
      causes.count > 1
      ? nil : causes[0].allBreakdowns.first { $0.recoveryRun != nil && $0.parts.count > 1 }
    self.recovery = recovery
    runs = causes.map { causes in
      causes.outcome.runs[
        recovery?.recoveryRun ?? causes.card.harms.first.flatMap { causes.card[$0]?.worstRun } ?? 0]
    }
    let showsRequests = harms.contains(.apiDowntime) || !harms.contains(.podsMissingFor)
    for (index, (outcome, run)) in zip(outcomes, runs).enumerated() {
      let showsCalls = harms.contains(.callsFailed) && causes[index].card[.callsFailed] != nil
      let all = isLag ? Self.lags(in: run) : Self.successes(in: run, ofCalls: showsCalls)
      let shown = all.prefix(
        !isLag && !showsCalls && !showsRequests ? 0 : outcomes.count > 1 ? 1 : 3)
      curves += shown.enumerated().map { number, series in
        let region = outcome.withoutProvider(series.labels[.region] ?? series.labels[.to] ?? "")
        let noun = isLag ? "" : showsCalls ? "calls" : "requests"
        return outcomes.count > 1
          ? Curve(owner: letter(index), noun: noun, style: index, series: series)
          : Curve(owner: region, noun: noun, style: number, series: series)
      }
      if !isLag, harms.contains(.podsMissingFor), let pods = Self.pods(in: run) {
        curves.append(
          Curve(
            owner: outcomes.count > 1 ? letter(index) : "", noun: "pods",
            style: outcomes.count > 1 ? index : shown.count, series: pods))
      }
    }
    if curves.isEmpty { return nil }
  }

  /// Returns the longest lag of each receiving region, the worst first.
  private static func lags(in run: SeedResult) -> [SeriesRecord] {
    run.series.filter { $0.metric == .syncLag }.map(\.asAgeOfBacklog).sorted {
      $0.highest > $1.highest
    }
  }

  /// Returns the share of successes of each region that has failures, the worst first.
  static func successes(in run: SeedResult, ofCalls: Bool) -> [SeriesRecord] {
    var all = run.series.filter { $0.metric == .callOKRatio }
    let commands = run.series.filter { $0.metric == .apiCommands }
    if !ofCalls, !commands.isEmpty {
      all = commands.map { series in
        var share = series
        let failed =
          run.summedSeries(of: .apiFailed, series.labels)?.values ?? series.values.map { _ in 0 }
        share.values = zip(series.values, failed).map {
          $0 ?? 0 > 0 ? 1_000_000 - partsPerMillion($1 ?? 0, of: $0 ?? 0) : nil
        }
        return share.withoutSuccess(during: run.downPeriods(of: .apiDowntime, series.labels))
      }
    } else if !ofCalls || all.isEmpty && commands.isEmpty {
      let regions = run.records(of: .unserved).compactMap { $0.labels[.region] }.distinct
      let places = [Labels.none] + (regions.count > 1 ? regions.map { Labels(.region, $0) } : [])
      all = places.compactMap { run.chartedSeries(of: .okRatio, .value, $0) }
    }
    // A lone region needs no name.
    if all.count == 1 { all[0].labels = .none }
    if all.contains(where: { $0.labels[.region] != nil }) {
      all.removeAll { $0.labels[.region] == nil }
    }
    func failures(_ series: SeriesRecord) -> Double {
      series.values.reduce(0) { $0 + 1e6 - Double($1 ?? 1_000_000) }
    }
    let failing = all.filter { failures($0) > 0 }.sorted { failures($0) > failures($1) }
    // A run without failures records no share.
    return failing.isEmpty ? [run.fullShare()].compactMap(\.self) : failing
  }

  /// Returns the share of the pods that run; nil if the run has no pods.
  private static func pods(in run: SeedResult) -> SeriesRecord? {
    if let capacity = run.lowestCapacity { return capacity }
    guard let total = run.number(.podsTotal), total > 0 else { return nil }
    guard var stopped = run.stoppedPods else {
      return run.number(.podsStopped) == 0 ? run.fullShare() : nil
    }
    stopped.values = stopped.values.map { max(0, 1_000_000 - partsPerMillion($0 ?? 0, of: total)) }
    return stopped
  }

  private var title: String {
    let nouns = curves.map(\.noun).distinct.map {
      $0 == "pods" ? "running pods" : "successful \($0)"
    }
    let notes =
      (isLag ? ["log scale"] : []) + (outcomes.count > 1 ? ["worst region"] : [])
      + (outcomes.count == 1 && outcomes[0].runs.count > 1 ? ["seed \(runs[0].seed)"] : [])
    return (isLag ? "longest replication lag" : nouns.listed).capitalizedFirst + " over time"
      + (notes.isEmpty ? "" : " (\(notes.joined(separator: ", ")))")
  }

  private var lagAxis: LogAxis {
    LogAxis(covering: curves.flatMap(\.series.values).compactMap(\.self))
  }

  /// The stages of the recovery that take at least a fiftieth of it, on the time axis of the run.
  private var stages: [(title: String, start: Int64, end: Int64)] {
    let starts = runs[0].timeline.filter(\.startsDisruption).map(\.time).distinct
    guard let recovery, var time = recovery.recoveryStart ?? (starts.count == 1 ? starts[0] : nil)
    else { return [] }
    return recovery.parts.map { part in
      defer { time &+= part.amount }
      return (title: part.title, start: time, end: time &+ part.amount)
    }.filter { $0.end &- $0.start >= recovery.total / 50 }.prefix(9).map(\.self)
  }

  /// The number, the name and the length of each stage.
  private var stageLegend: [String] {
    let scale = PlainNumber.commonScale(for: stages.map { $0.end &- $0.start })
    return stages.enumerated().map {
      "\($0 + 1) \($1.title) \(PlainNumber.duration($1.end &- $1.start, in: scale))"
    }
  }

  /// One run for each different set of faults, with the title of its lanes.
  private var faultRuns: [(title: String, run: SeedResult)] {
    if outcomes.haveSameTimeline { return [("faults", runs[0])] }
    return runs.enumerated().map { ("\(letter($0)) faults", $1) }
  }

  /// Returns the chart for a terminal, with a plot of `rows` rows. More than four curves would hide
  /// each other, so each of them then gets a strip.
  func lines(rows: Int, in frame: ReportFrame) -> [Line] {
    let usesStrips = curves.count > 4
    let labels = curves.indices.map {
      usesStrips
        ? curves[$0].name
        : frame.curveEndLabel(curves[$0].name, pen: CurvePen($0), curveCount: curves.count)
    }
    let plot = TerminalPlot(frame, left: ["recovery"], right: labels)
    let (time, axis, stages) = (
      TimeAxis(duration: outcomes.longestDuration, columns: plot.columns), lagAxis, stages
    )
    var lines = frame.titleLines(title)
    if usesStrips {
      lines += curves.map { curve in
        let cells = heights(of: curve.series, count: plot.columns, axis).map {
          frame.charset.verticalBar(eighths: Int(($0 ?? 0) * 8))
        }
        return plot.labeledRow("0-100%", String(cells), curve.name, style: .series(curve.style))
      }
    } else {
      let drawn = curves.indices.map {
        TerminalPlot.Curve(
          heights: heights(of: curves[$0].series, count: plot.dotColumns, axis),
          pen: CurvePen($0, style: .series(curves[$0].style)), label: labels[$0])
      }
      lines += plot.lines(
        drawn, ticks: isLag ? axis.ticks : [AxisTick(1, "100%"), AxisTick(0, "0%")],
        rows: max(rows, curves.count))
    }
    for (title, run) in faultRuns {
      lines += FaultLanes(axis: time, run: run).lanes().map { plot.labeledRow(title, $0) }
    }
    guard !stages.isEmpty else { return lines + plot.xAxisLines(time.ticks) }
    var bar = [Character](repeating: " ", count: plot.columns)
    for (index, stage) in stages.enumerated() {
      for column in time.column(stage.start)...max(time.column(stage.start), time.column(stage.end))
      { bar[column] = Character("\(index + 1)") }
    }
    return lines + [plot.labeledRow("recovery", String(bar))] + plot.xAxisLines(time.ticks)
      + folded(stageLegend, to: frame.options.width)
  }

  /// Returns the height of `series`, from 0 to 1, at each of `count` points of the time axis.
  private func heights(of series: SeriesRecord, count: Int, _ axis: LogAxis) -> [Double?] {
    var flipped = series
    // The worst value of a column is the highest lag, but the lowest share.
    if !isLag {
      flipped.values = series.values.map { $0.map { 1_000_000 - min(max($0, 0), 1_000_000) } }
    }
    return TimeAxis(duration: outcomes.longestDuration, columns: count).columnMaxima(of: flipped)
      .map { value in
        value.map { isLag ? axis.position($0) : 1 - Double($0) / 1e6 }
      }
  }

  /// The chart for a web page.
  var pageChart: LineChart {
    let (duration, axis) = (Double(max(1, outcomes.longestDuration)), lagAxis)
    let lines = curves.map { curve in
      let points = heights(of: curve.series, count: 240, axis).enumerated().map { index, height in
        height.map { LineChart.Point(x: Double(index) / 239, y: $0) }
      }
      return LineChart.Curve(
        name: BadgedName(curve.name, style: .series(curve.style)), points: points,
        isDashed: curve.noun == "pods")
    }
    let faults = runs[0].timeline.filter(\.startsDisruption).prefix(8).map { start in
      ReplayView.Interval(
        from: Double(start.time) / duration,
        to: runs[0].endTime(of: start).map { Double($0) / duration } ?? 1,
        label: "", kind: .fault)
    }
    let ticks =
      isLag
      ? axis.powersOfTen.map { AxisTick(axis.position($0), Quantity.duration.shortText($0)) }
      : [0, 50, 100].map { AxisTick(Double($0) / 100, "\($0)%") }
    return LineChart(
      title: title, xTicks: TimeAxis(duration: outcomes.longestDuration, columns: 40).ticks,
      yTicks: ticks,
      curves: lines, height: 170, bands: faults, lanes: pageLanes(duration: duration),
      note: stageLegend.isEmpty ? "" : "Recovery: \(stageLegend.joined(separator: ", ")).")
  }

  /// Returns the labeled bars of the faults and of the stages of the recovery.
  private func pageLanes(duration: Double) -> [ReplayView.Lane] {
    let faults = faultRuns.flatMap { title, run in
      let intervals = run.timeline.filter(\.startsDisruption).map { start in
        ReplayView.Interval(
          from: Double(start.time) / duration,
          to: run.endTime(of: start).map { Double($0) / duration } ?? 1, label: start.text,
          kind: start.kind == .faultStarted ? .fault : .step)
      }
      return ReplayView.Lane.packing(intervals, title: faultRuns.count > 1 ? title : "")
    }
    let recovery = stages.enumerated().map { index, stage in
      let (from, to) = (Double(stage.start) / duration, Double(stage.end) / duration)
      let label = "\(index + 1) \(stage.title)"
      let fits = to - from >= SVGLayout.textWidth(label) / SVGLayout.phoneWidth
      return ReplayView.Interval(
        from: from, to: to, label: fits ? label : "\(index + 1)", kind: .stage)
    }
    return faults + (recovery.isEmpty ? [] : [ReplayView.Lane(title: "", intervals: recovery)])
  }
}
