import FedsimResults
import FedsimScorecards
import FedsimText

/// The chart of what a headline is about: what works during an outage, or the replication lag.
package struct StoryChart {
  private struct Curve {
    /// The name of the design or cluster, and that of the region; either can be empty.
    var owner: String
    var region: String
    var style: Int
    var series: SeriesRecord
  }

  private let outcomes: [Outcome]
  private let runs: [SeedResult]
  let isLag: Bool
  /// The curves of each thing that is measured, with its title.
  private var groups: [(title: String, curves: [Curve])] = []

  /// Fails if nothing failed and replication does not lag, or if all designs fare alike.
  package init?(_ outcomes: [Outcome], _ causes: [MeasuredCauses]) {
    guard !outcomes.contains(where: \.runs.isEmpty) else { return nil }
    let harms = causes.flatMap(\.card.harms)
    let loads = outcomes[0].labelValues(.load, of: .callsOffered)
    // The scorecard leaves out the API of a lost cluster, which would dwarf a few failed requests.
    let hasLostCluster = causes.contains { !$0.card.lostClusters.isEmpty }
    let isOfWrites = causes.contains {
      $0.card.showsHarm(.apiDowntime) && $0.card[.apiDowntime]?.filter[.operation] == "write"
        && $0.card[.apiDowntime]?.affectsAllRequests == false
    }
    let hasServices = outcomes[0].labelValues(.service, of: .readyCapacity).count > 1
    let isPooled = loads.contains { outcomes[0].settings[.calledService, of: $0] != nil }
    let kinds: [(title: String, rows: [ScoreRow], series: (SeedResult) -> [SeriesRecord])] = [
      (
        "Successful calls\(isPooled ? " of all services" : "")", [.callDowntime, .callsFailed],
        { Self.successes(in: $0, ofCalls: true) }
      ),
      (
        "Successful \(isOfWrites ? "writes" : "API requests")",
        [.apiDowntime] + (hasLostCluster ? [] : [.requestsFailed]),
        { Self.successes(in: $0, ofCalls: false) }
      ),
      (
        "Running pods\(hasServices ? " of the worst service" : "")", [.podsMissingFor],
        { [Self.pods(in: $0)].compactMap(\.self) }
      ),
      ("Replication lag (log scale)", [.lagMedian, .lagLongest], Self.lags),
    ]
    let outages = kinds.dropLast().filter { $0.rows.contains(where: harms.contains) }
    (self.outcomes, isLag) = (outcomes, outages.isEmpty)
    runs = causes.map { $0.outcome.runs[$0.card.shownRun] }
    func rank(_ rows: [ScoreRow]) -> Double {
      causes.flatMap { rows.map($0.card.severity) }.max() ?? 0
    }
    for kind in isLag ? kinds.suffix(1) : outages.sorted(by: { rank($0.rows) > rank($1.rows) })
    where groups.count < 2 && kind.rows.contains(where: harms.contains) {
      let measured = causes.indices.filter { index in
        kind.rows.contains { causes[index].card[$0] != nil }
      }
      var curves = measured.flatMap { index in
        kind.series(runs[index]).prefix(outcomes.count > 1 || !groups.isEmpty ? 1 : 3).map {
          Curve(
            owner: outcomes.count > 1 ? outcomes.shortNames[index] : "",
            region: outcomes[index].withoutProvider($0.labels[.region] ?? $0.labels[.to] ?? ""),
            style: index, series: $0)
        }
      }
      if kind.rows[0] == .apiDowntime, let clusters = curvesOfClusters(causes[0].card) {
        groups.append(("Time in which each cluster serves", clusters))
        continue
      }
      let regions = curves.map(\.region).filter { !$0.isEmpty }.distinct
      if regions.count == 1 { for index in curves.indices { curves[index].region = "" } }
      groups.append((kind.title + (regions.count == 1 ? " in \(regions[0])" : ""), curves))
      let strips = curves.map { heights(of: $0.series, count: 60) }
      let losses = strips.map { $0.reduce(0) { $0 + 1 - ($1 ?? 1) } }
      let gaps = strips.map { zip($0, strips[0]).reduce(0) { $0 + abs(($1.0 ?? 1) - ($1.1 ?? 1)) } }
      let differs = gaps.max() ?? 0 > (losses.max() ?? 0) / 8
      if curves.isEmpty || measured.count > 1 && !differs { groups.removeLast() }
    }
    if groups.isEmpty { return nil }
  }

  /// Returns the uptime of the worst independent etcd clusters of a single scenario, in its worst
  /// region; nil if it has only one.
  private func curvesOfClusters(_ card: Scorecard) -> [Curve]? {
    let (run, names) = (runs[0], outcomes[0].labelValues(.cluster, of: .unserved))
    guard outcomes.count == 1, names.count > 1, !outcomes[0].hasFederation, !run.downtimes.isEmpty,
      card[.apiDowntime]?.metric == .unserved, let full = run.fullShare()
    else { return nil }
    let worst = run.wholeRunRecords(.unserved).sorted { $0.scalar > $1.scalar }.map(\.labels)
    return worst.compactMap { $0[.cluster] }.distinct.prefix(5).map { name in
      let periods = run.downPeriods(of: .unserved, worst.first { $0[.cluster] == name } ?? .none)
      return Curve(owner: name, region: "", style: 0, series: full.withoutSuccess(during: periods))
    }
  }

  /// Returns the longest lag of each receiving region, the worst first.
  private static func lags(in run: SeedResult) -> [SeriesRecord] {
    run.series.filter { $0.metric == .syncLag }.map(\.asAgeOfBacklog).sorted {
      $0.highest > $1.highest
    }
  }

  /// Returns the share of successes of each region that has failures, the worst first.
  package static func successes(in run: SeedResult, ofCalls: Bool) -> [SeriesRecord] {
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
    if var capacity = run.lowestCapacity {
      capacity.labels = .none
      return capacity
    }
    guard let total = run.number(.podsTotal), total > 0 else { return nil }
    guard var stopped = run.stoppedPods else {
      return run.number(.podsStopped) == 0 ? run.fullShare() : nil
    }
    stopped.values = stopped.values.map { max(0, 1_000_000 - partsPerMillion($0 ?? 0, of: total)) }
    return stopped
  }

  private var lagAxis: LogAxis {
    LogAxis(covering: groups.flatMap(\.curves).flatMap(\.series.values).compactMap(\.self))
  }

  /// One run for each different set of faults, with the title of its lanes.
  private var faultRuns: [(title: String, run: SeedResult)] {
    if outcomes.haveSameTimeline { return [("faults", runs[0])] }
    return runs.enumerated().map { (outcomes.shortNames[$0], $1) }
  }

  /// Returns the chart for a terminal, with a strip for each curve. The lowest bar means zero,
  /// and the highest leaves a gap to the next strip.
  func lines(ofFirst count: Int, in frame: ReportFrame) -> [Line] {
    let groups = groups.prefix(count)
    guard frame.draws, count > 0 else { return [] }
    func labels(_ curve: Curve) -> (left: String, right: String) {
      let peak = isLag ? "up to \(Quantity.duration.plainText(curve.series.highest))" : nil
      return curve.owner.isEmpty ? (curve.region, peak ?? "") : (curve.owner, peak ?? curve.region)
    }
    let all = groups.flatMap(\.curves).map(labels)
    let plot = TerminalPlot(frame, left: all.map(\.left), right: all.map(\.right))
    let time = TimeAxis(duration: outcomes.longestDuration, columns: plot.columns)
    let strips = groups.flatMap { title, curves in
      frame.titleLines(title)
        + curves.map { curve in
          let cells = heights(of: curve.series, count: plot.columns).map {
            frame.charset.verticalBar(eighths: $0.map { 1 + Int($0 * 6) } ?? 0)
          }
          let (left, right) = labels(curve)
          return plot.labeledRow(left, String(cells), right, style: .series(curve.style))
        }
    }
    let faults = faultRuns.flatMap { title, run in
      FaultLanes(axis: time, run: run).lanes().map { plot.labeledRow(title, $0) }
    }
    return strips + faults + plot.xAxisLines(time.ticks)
  }

  /// Returns the height of `series`, from 0 to 1, at each of `count` points of the time axis.
  private func heights(of series: SeriesRecord, count: Int) -> [Double?] {
    let axis = lagAxis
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

  /// The charts for a web page: one of the first thing that is measured for each design, or of
  /// each such thing for a single scenario.
  package var pageCharts: [ReportBlock] {
    let (duration, axis) = (Double(max(1, outcomes.longestDuration)), lagAxis)
    let ticks =
      isLag
      ? axis.powersOfTen.map { AxisTick(axis.position($0), Quantity.duration.shortText($0)) }
      : [0, 100].map { AxisTick(Double($0) / 100, "\($0)%") }
    let panels =
      outcomes.count == 1
      ? groups
      : groups[0].curves.map {
        ("\(groups[0].title)\($0.region.isEmpty ? "" : " in \($0.region)"): \($0.owner)", [$0])
      }
    return panels.map { title, curves in
      let faults = runs[curves[0].style].disruptionIntervals(of: duration)
      let lines = curves.enumerated().map { number, curve in
        let points = heights(of: curve.series, count: 240).enumerated().map { index, height in
          height.map { LineChart.Point(x: Double(index) / 239, y: $0) }
        }
        let name = curve.owner.isEmpty ? curve.region : curve.owner
        return LineChart.Curve(
          name: BadgedName(name, style: .series(curve.style + number)), points: points)
      }
      return .lineChart(
        LineChart(
          title: title, xTicks: TimeAxis(duration: outcomes.longestDuration, columns: 40).ticks,
          yTicks: ticks, curves: lines, height: 100,
          lanes: ReplayView.Lane.packing(faults, title: "")))
    }
  }
}
