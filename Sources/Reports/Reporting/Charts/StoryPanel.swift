import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// One measured thing of a story chart, with a curve for each design, region or cluster.
struct StoryPanel {
  /// What a panel can show.
  enum Topic: Equatable {
    case calls, requests, pods, members, deployments
    /// The longest delay of replicated changes or of watch events.
    case delay(Metric)
    case latency

    /// Returns the topic that shows the harm of `row`; nil if it has no series.
    init?(of row: ScoreRow) {
      switch row {
      case .callDowntime, .callsFailed: self = .calls
      case .apiDowntime, .requestsFailed: self = .requests
      case .podsMissingFor: self = .pods
      case .catchUp: self = .members
      case .deployBlocked: self = .deployments
      case _ where row.isLag: self = .delay(.syncLag)
      case _ where (row.baseline ?? row).measured?.quantity == .watch: self = .delay(.watchDelay)
      case _ where row.measured?.quantity.isRequest == true: self = .latency
      default: return nil
      }
    }

    /// Whether its values are shares of what works, and not durations.
    var isOutage: Bool { [.calls, .requests, .pods, .members, .deployments].contains(self) }
  }

  struct Curve {
    /// The name of the design or cluster, and that of the region; either can be empty.
    var owner: String
    var region: String
    /// The index of the design.
    var design: Int
    var series: SeriesRecord
  }

  let topic: Topic
  private(set) var title: String = ""
  private(set) var curves: [Curve] = []
  private let designs: [MeasuredCauses]
  private let runs: [SeedResult]
  private let row: ScoreRow

  /// Creates the panel for the harm of `row`, with up to `regionLimit` curves of each design. Fails
  /// if there is nothing to draw, or if the designs fare alike.
  init?(
    _ topic: Topic, row: ScoreRow, _ designs: [MeasuredCauses], _ runs: [SeedResult],
    regionLimit: Int
  ) {
    precondition(designs.count == runs.count, "each design needs a run")
    (self.topic, self.row, self.designs, self.runs) = (topic, row, designs, runs)
    if topic == .requests, let clusters = curvesOfClusters {
      (title, curves) = ("Time in which each cluster serves", clusters)
      return
    }
    let statistic = statistic
    let measured = designs.indices.filter { index in
      ScoreRow.allCases.contains { Topic(of: $0) == topic && designs[index].card[$0] != nil }
    }
    let all = measured.map { series(of: $0, statistic) }
    // Durations are compared in the region in which some design has the longest.
    let slowest =
      topic.isOutage ? nil : all.compactMap(\.first).max { $0.highest < $1.highest }?.labels
    for (design, series) in zip(measured, all) {
      let first = designs.count > 1 ? series.filter { $0.labels == slowest } : []
      curves += (first + series).prefix(regionLimit).map { curve($0, of: design) }
    }
    if measured.count > 1, !curves.isEmpty, !curvesDiffer {
      curves = curvesOfUnevenOutages(measured, all)
    }
    let regions = curves.map(\.region).filter { !$0.isEmpty }.distinct
    if regions.count == 1 { for index in curves.indices { curves[index].region = "" } }
    let place =
      regions.count == 1
      ? " \(topic == .latency || topic.isOutage ? "in" : "to") \(regions[0])" : ""
    title = subject(statistic) + place + (topic.isOutage ? "" : " (log scale)")
    guard !curves.isEmpty, measured.count == 1 || curvesDiffer else { return nil }
  }

  /// Creates the panel of a design in which no request fails, for the requests whose latency is in
  /// `row`. Fails if there is nothing to draw.
  init?(unharmed row: ScoreRow, _ design: MeasuredCauses, _ run: SeedResult) {
    (topic, self.row, designs, runs) = (.requests, row, [design], [run])
    guard let metric = design.card[row]?.metric, [.writeLatency, .readLatency].contains(metric)
    else { return nil }
    title = "Successful \(metric == .writeLatency ? "writes" : "reads")"
    let latencies = StoryChart.latencies(of: metric, .p50, in: run)
    let byRegion = design.outcome.regions.flatMap { region in
      latencies.filter { $0.labels[.region] == region }
    }
    let pooled = [run.chartedSeries(of: metric, .p50, .none)].compactMap(\.self)
    curves = ((2...3).contains(byRegion.count) ? byRegion : pooled).map { latency in
      var share = latency
      share.values = latency.values.map { $0.map { _ in 1_000_000 } }
      return curve(share, of: 0)
    }
    guard !curves.isEmpty else { return nil }
  }

  /// Returns the curves of the `measured` designs in up to two regions that are down in only some
  /// of them. Their worst regions can look alike although they are not the same. `all` has the
  /// series of each of those designs.
  private func curvesOfUnevenOutages(_ measured: [Int], _ all: [[SeriesRecord]]) -> [Curve] {
    guard topic == .calls || topic == .requests else { return [] }
    let downtime: ScoreRow = topic == .calls ? .callDowntime : .apiDowntime
    let down = measured.map { designs[$0].card.regions(withDowntime: downtime) }
    let uneven = down.compactMap { own in
      own.first { region in down.contains { !$0.contains(region) } }
    }
    let shown: [String] = Array(uneven.distinct.prefix(measured.count > 2 ? 1 : 2))
    return shown.flatMap { region in
      zip(measured, all).compactMap { design, series in
        let own = series.first { $0.labels[.region] == region }
        return (own ?? runs[design].fullShare(Labels(.region, region))).map {
          curve($0, of: design)
        }
      }
    }
  }

  /// The worst figure of the row in any design.
  private var figure: ScoreFigure? {
    designs.filter { $0.card.showsHarm(row) }.map { $0.card.stated(row) }.reduce(
      nil, ScoreFigure.worse)
  }

  /// The metric of a latency's series. That of kubectl has none, but its requests wait for etcd.
  private var latencyMetric: Metric {
    switch figure?.metric {
    case .apiRead: .readLatency
    case .apiWrite, nil: .writeLatency
    case let metric?: metric
    }
  }

  /// The percentile of a latency to draw: the median, unless only a few requests are slow.
  private var statistic: Statistic {
    guard topic == .latency else { return .p50 }
    let peaks = runs.flatMap {
      StoryChart.latencies(of: latencyMetric, .p50, in: $0).map(\.highest)
    }
    return peaks.max() ?? 0 >= (figure?.value ?? 0) / 3 ? .p50 : .p99
  }

  private func series(of design: Int, _ statistic: Statistic) -> [SeriesRecord] {
    let run = runs[design]
    switch topic {
    case .calls, .requests: return StoryChart.successes(in: run, ofCalls: topic == .calls)
    case .pods: return [StoryChart.pods(in: run)].compactMap(\.self)
    case .deployments: return [StoryChart.deployments(in: run)].compactMap(\.self)
    case .members:
      // A result does not say when a finished catch-up took place, so designs cannot be compared.
      guard designs.count == 1, var figure else { return [] }
      // The chart can show another seed than the figure's.
      figure.value = run.unfinished(.catchUp, figure.place).compactMap(\.samples?.max).max()
      return [StoryChart.timeUpToDate(before: figure, in: run)].compactMap(\.self)
    case .latency:
      let all = StoryChart.latencies(of: latencyMetric, statistic, in: run)
      let harmed = figure?.filter[.region]
      return all.filter { $0.labels[.region] == harmed }
        + all.filter { $0.labels[.region] != harmed }
    case .delay(let metric):
      let omitted = row == .lagLongest ? [] : designs[design].card.struckRegions
      let all = StoryChart.delays(of: metric, in: run)
      let others = all.filter { !omitted.contains($0.labels[.to] ?? "") }
      return others.isEmpty ? all : others
    }
  }

  private func curve(_ series: SeriesRecord, of design: Int) -> Curve {
    let region = series.labels[.region] ?? series.labels[.to] ?? ""
    return Curve(
      owner: designs.count > 1 ? designs.map(\.outcome).columnNames.names[design] : "",
      region: designs[design].outcome.withoutProvider(region), design: design,
      series: [.calls, .requests].contains(topic) ? fromFirstRequest(series, of: design) : series)
  }

  /// Returns a share of successes without the steps before its region's first measured request.
  private func fromFirstRequest(_ share: SeriesRecord, of design: Int) -> SeriesRecord {
    let run = runs[design]
    let warmUp = designs[design].outcome.measurementStart(of: run) / max(1, share.step)
    let metrics = Metric.writeLatencies + Metric.readLatencies
    let latencies = run.series.filter { metrics.contains($0.metric) && $0.step == share.step }
    let ofRegion = latencies.filter { $0.labels[.region] == share.labels[.region] }
    let own = ofRegion.isEmpty ? latencies : ofRegion
    let firstAnswer = own.compactMap { $0.values.firstIndex { $0 != nil } }.min() ?? 0
    let firstFailure = share.values.firstIndex { $0 ?? 1_000_000 < 1_000_000 } ?? .max
    let first = max(Int(clamping: warmUp), min(firstAnswer, firstFailure))
    var measured = share
    for index in share.values.indices.prefix(first) { measured.values[index] = nil }
    return measured
  }

  private func subject(_ statistic: Statistic) -> String {
    let outcome = designs[0].outcome
    switch topic {
    case .calls:
      let loads = outcome.labelValues(.load, of: .callsOffered)
      let isPooled = loads.contains { outcome.configuration.load($0).service != nil }
      return "Successful calls\(isPooled ? " of all services" : "")"
    case .requests:
      let down = designs.filter { $0.card.showsHarm(.apiDowntime) }
      let nouns = down.compactMap { $0.card[.apiDowntime]?.failingRequest(in: $0.outcome) }
      return
        "Successful \(nouns.first { !["request", "API write"].contains($0) } ?? "API request")s"
    case .pods:
      let hasServices = outcome.labelValues(.service, of: .readyCapacity).count > 1
      return "Running pods\(hasServices ? " of the worst service" : "")"
    case .deployments: return "Time in which a change can be deployed"
    case .members: return "Time in which etcd's members keep up"
    case .delay(let metric): return metric.entry.title.capitalizedFirst
    case .latency:
      let sender = figure?.metric == latencyMetric ? "" : " of the API servers at etcd"
      return "\(statistic == .p50 ? "Median" : "The p99") \(latencyMetric.entry.title)\(sender)"
    }
  }

  /// The uptime of the worst independent etcd clusters of a single scenario, in its worst region;
  /// nil if it has only one. It is also nil after an overload that leaves requests waiting, because
  /// a cluster then counts as up although it answers almost none in time.
  private var curvesOfClusters: [Curve]? {
    let (run, outcome) = (runs[0], designs[0].outcome)
    guard designs.count == 1, outcome.labelValues(.cluster, of: .unserved).count > 1,
      !outcome.hasFederation, !run.endsWithRequestBacklog,
      run.downtimes.contains(where: { $0.metric != .loadDowntime }),
      designs[0].card[.apiDowntime]?.metric == run.requestDowntime, let full = run.fullShare()
    else { return nil }
    let records = run.wholeRunRecords(run.requestDowntime)
    let worst = records.sorted { $0.scalar > $1.scalar }.map(\.labels)
    return worst.compactMap { $0[.cluster] }.distinct.prefix(5).map { name in
      let clients = worst.first { $0[.cluster] == name } ?? .none
      var share = full.withoutSuccess(during: run.downPeriods(of: run.requestDowntime, clients))
      share.labels = clients
      return Curve(owner: name, region: "", design: 0, series: fromFirstRequest(share, of: 0))
    }
  }

  /// Whether some curve departs from the first by more than an eighth of what the curves show.
  private var curvesDiffer: Bool {
    let healthy: Double = topic.isOutage ? 1 : 0
    let strips = curves.map { heights(of: $0.series, count: 60, on: axis).map { $0 ?? healthy } }
    let harms = strips.map { strip in strip.reduce(0) { $0 + abs($1 - healthy) } }
    let gaps = strips.map { strip in zip(strip, strips[0]).reduce(0) { $0 + abs($1.0 - $1.1) } }
    return gaps.max() ?? 0 > (harms.max() ?? 0) / 8
  }

  /// The axis of a panel of durations.
  var axis: LogAxis { LogAxis(covering: curves.flatMap(\.series.values).compactMap(\.self)) }

  /// The axis for a terminal's strips, which have few levels. For the latencies of one scenario it
  /// begins at those of the harmed region, so that faster regions do not flatten that strip.
  var stripAxis: LogAxis {
    guard topic == .latency, designs.count == 1 else { return axis }
    let peak = curves.map(\.series.highest).max()
    return LogAxis(covering: (curves[0].series.values + [peak]).compactMap(\.self))
  }

  /// Returns the height of `series`, from 0 to 1, at each of `count` points of the time axis. Each
  /// point has the worst value of its time: the longest duration, or the lowest share.
  func heights(of series: SeriesRecord, count: Int, on axis: LogAxis) -> [Double?] {
    let time = TimeAxis(duration: designs.map(\.outcome).longestDuration, columns: count)
    guard topic.isOutage else {
      return time.columnMaxima(of: series).map { $0.map(axis.position) }
    }
    var failures = series
    failures.values = series.values.map { $0.map { 1_000_000 - min(max($0, 0), 1_000_000) } }
    return time.columnMaxima(of: failures).map { $0.map { 1 - Double($0) / 1e6 } }
  }
}
