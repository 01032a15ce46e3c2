import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Builds the `ReplayView` of one run from its timeline and its time series.
struct ReplayViewBuilder {
  let name: BadgedName
  let history: MemberHistory
  /// The length of the time axis in nanoseconds, which compared runs share.
  let duration: Int64

  private var outcome: Outcome { history.outcome }
  private var run: SeedResult { history.run }

  /// Whether there are members to draw, and one of them was ever elected.
  var hasLeaders: Bool {
    !history.sites.isEmpty && run.timeline.contains { $0.kind == .leaderElected }
  }

  /// Returns the replay with the start time and the y axes that all `runs` share.
  func replay(sharingAxesWith runs: [ReplayViewBuilder]) -> ReplayView {
    let axis = TimeAxis(duration: duration, columns: 40)
    return ReplayView(
      name: name,
      sites: history.sites.map {
        .init(
          name: $0.name, members: $0.members.map(\.name).map(outcome.configuration.label(ofMember:))
        )
      },
      links: history.links, snapshots: snapshots,
      start: runs.lazy.compactMap(\.timeInFirstFault).first ?? runs[0].timeUnderLoad, lanes: lanes,
      charts: charts(sharingAxesWith: runs), timeTicks: axis.ticks, readouts: readouts,
      step: axisFraction(latencies.first?.step ?? throughput?.step ?? duration),
      length: Double(duration) / Double(axis.unit.size), unit: axis.unit.name)
  }

  /// A position early in the first fault that has a duration; nil if there is none.
  private var timeInFirstFault: Double? {
    history.disruptions.first { $0.isFault && $0.to > $0.from }.map {
      0.8 * axisFraction($0.from) + 0.2 * axisFraction($0.to)
    }
  }

  /// A moment with successful requests, as a fraction of the time axis: the middle if possible, and
  /// else the peak of the throughput.
  private var timeUnderLoad: Double {
    guard let rates = throughput,
      rates.values.prefix(Int(clamping: duration / 2 / max(1, rates.step)) + 1).last?.flatMap(
        \.self) ?? 0 == 0,
      let peak = rates.values.enumerated().max(by: { $0.element ?? 0 < $1.element ?? 0 })?.offset
    else { return 0.5 }
    return min((Double(peak) + 0.5) * axisFraction(rates.step), 1)
  }

  /// Returns a time in nanoseconds as a fraction of the time axis.
  private func axisFraction(_ time: Int64) -> Double { Double(time) / Double(duration) }

  /// The cluster state after each group of events that are close in time. The grouping window
  /// doubles until there are at most 240 snapshots.
  private var snapshots: [ReplayView.Snapshot] {
    let events = run.timeline.filter { $0.kind != .preVote && $0.time <= duration }
    var (groups, window) = ([[TimelineEvent]](), duration / 1_000)
    repeat {
      groups = [[]]
      for event in events {
        if event.time - (groups.last?.first?.time ?? 0) > window { groups.append([]) }
        groups[groups.count - 1].append(event)
      }
      window = window * 2 + 1
    } while groups.count > 240
    let captions = ReplayCaptions(history: history)
    return groups.map { events in
      let (first, last) = (events.first?.time ?? 0, events.last?.time ?? 0)
      let state = MemberMap.State(
        sites: history.sites.map { captions.caption(of: $0, at: last) },
        members: history.sites.map { site in site.members.map { history.state(of: $0, at: last) } },
        links: history.links.map { history.state(of: $0, at: last) })
      // The first events move to time 0, so that the replay starts with a state.
      return ReplayView.Snapshot(
        time: first <= duration / 1_000 ? 0 : axisFraction(first),
        events: captions.describe(events),
        status: captions.statusText(at: last), state: state)
    }
  }

  // MARK: Lanes

  /// The timeline rows: first faults and operator steps, then the leaders of up to six clusters.
  private var lanes: [ReplayView.Lane] {
    let title = history.disruptions.map { $0.isFault ? "faults" : "operator steps" }.distinct.listed
      .capitalizedFirst
    let intervals = history.disruptions.map { from, to, name, isFault in
      ReplayView.Interval(
        from: axisFraction(from), to: axisFraction(to), label: name, kind: isFault ? .fault : .step)
    }
    let faults = ReplayView.Lane.packing(intervals, title: title)
    let all = outcome.clusters.map { ($0.name, run.leaders(of: $0.name, until: outcome.duration)) }
    if all.count == 1 { return faults + [leaderLane("Leader", all[0].1)] }
    // A cluster that keeps its first leader has two intervals, and gets no lane.
    let least = max(3, all.map(\.1.count).sorted(by: >).dropFirst(5).first ?? 0)
    let shown = all.filter { $0.1.count >= least }.prefix(6)
    return faults + shown.map { leaderLane("Leader of \(outcome.withoutProvider($0))", $1) }
  }

  private func leaderLane(_ title: String, _ leaders: [LeaderInterval]) -> ReplayView.Lane {
    // A short wait for the first election is left out.
    let intervals = leaders.dropFirst(leaders[0].end < duration / 100 ? 1 : 0).map {
      ReplayView.Interval(
        from: axisFraction($0.start), to: axisFraction($0.end), label: $0.leader ?? "no leader",
        kind: $0.leader == nil ? .noLeader : .leader)
    }
    return ReplayView.Lane(title: title, intervals: intervals)
  }

  // MARK: Charts

  /// Whether the charts show the calls of users, and not the API servers' requests to etcd.
  private var showsEndUsers: Bool { outcome.hasData(.readyCapacity) }

  /// The share of the users' calls, or else of all requests, that failed; nil if none did.
  private var failures: SeriesRecord? {
    let metric: Metric = showsEndUsers ? .callOKRatio : .okRatio
    var ratio = run.series.first { $0.metric == metric && $0.labels == .none }
    let values = ratio?.values ?? []
    ratio?.values = values.map { $0.map { 1_000_000 - $0 } }
    return ratio
  }

  /// These `failures`, or zeros beside a run that has some.
  private var failuresOrZeros: [SeriesRecord] {
    var zeros = run.fullShare()
    zeros?.values = run.fullShare()?.values.map { _ in 0 } ?? []
    return [failures ?? zeros].compactMap(\.self)
  }

  /// The latency series, over all clients, of the first kind of request that has any.
  private var latencies: [SeriesRecord] {
    (showsEndUsers ? [.call] : RequestKind.allCases).filter { !outcome.isAlwaysZero($0.metric) }.map
    { kind in
      [Statistic.p50, .p99].compactMap { run.chartedSeries(of: kind.metric, $0, .none) }
    }.first { !$0.isEmpty } ?? []
  }

  /// The successful requests per second. Sampling intervals outside the measured time have no
  /// value.
  private var throughput: SeriesRecord? {
    guard !showsEndUsers,
      var rates = run.series.first(where: { $0.metric == .okRate && $0.labels == .none })
    else { return nil }
    rates.values = rates.values.enumerated().map { index, value in
      let start = Int128(index) * Int128(rates.step)
      return start < outcome.measurementStart(of: run) || start >= run.endTime ? nil : value
    }
    return rates
  }

  /// The highest read staleness in each sampling interval, over all pairs of regions.
  private var staleness: SeriesRecord? {
    let pairs = run.series.filter { $0.metric == .staleness }
    guard var highest = pairs.first, outcome.measuresStaleness else { return nil }
    let rows = pairs.map(\.values)
    highest.values = highest.values.indices.map { index in
      rows.compactMap { $0.dropFirst(index).first ?? nil }.max()
    }
    return highest
  }

  /// Returns the charts of latency, throughput and staleness, with y axes that cover all `runs`.
  private func charts(sharingAxesWith runs: [ReplayViewBuilder]) -> [LineChart] {
    let faults = history.disruptions.filter(\.isFault).prefix(20).map {
      ReplayView.Interval(
        from: axisFraction($0.from), to: axisFraction($0.to), label: "", kind: .fault)
    }
    var charts: [LineChart] = []
    /// Appends a chart unless no run has a value above 0.
    func appendChart(
      _ title: String, _ quantity: Quantity, isLogarithmic: Bool = false, height: Int = 90,
      series: (ReplayViewBuilder) -> [SeriesRecord]
    ) {
      let values = runs.flatMap(series).flatMap(\.values).compactMap(\.self)
      guard values.contains(where: { $0 > 0 }) else { return }
      let axis = ValueAxis(covering: values, quantity, isLogarithmic: isLogarithmic)
      let curves = series(self).map { series in
        let points = series.values.enumerated().map { index, value in
          value.map {
            LineChart.Point(
              x: (Double(index) + 0.5) * axisFraction(series.step), y: axis.position($0))
          }
        }
        let label = BadgedName(Self.statisticName(series), style: name.style)
        return LineChart.Curve(name: label, points: points, isDashed: series.statistic == .p99)
      }
      let end = axisFraction(outcome.measurementStart(of: run))
      let warmUp = ReplayView.Interval(
        from: 0, to: end, label: charts.isEmpty ? "warm-up" : "", kind: .warmup)
      charts.append(
        LineChart(
          title: title + axis.titleSuffix, yTicks: axis.ticks(height: height), curves: curves,
          height: height, bands: faults + (end > 0 ? [warmUp] : [])))
    }
    let latency = latencies.first?.metric.entry.title.capitalizedFirst ?? "Latency"
    let noun = showsEndUsers ? "calls" : "requests"
    let hasFailures = runs.contains { $0.failures != nil }
    appendChart(
      latency + (hasFailures ? " of answered \(noun)" : ""), .duration, isLogarithmic: true,
      height: 160, series: \.latencies)
    appendChart("Failed \(noun)", Quantity(.ratio), series: \.failuresOrZeros)
    appendChart("Successful requests per second", .rate) { [$0.throughput].compactMap(\.self) }
    appendChart("Lowest ready capacity", Quantity(.ratio)) {
      [$0.run.lowestCapacity].compactMap(\.self)
    }
    appendChart("Staleness of the most outdated read", .duration) {
      [$0.staleness].compactMap(\.self)
    }
    return charts
  }

  private static func statisticName(_ series: SeriesRecord) -> String {
    series.statistic == .p50 && series.labels == .none ? "median" : series.statistic.rawValue
  }

  /// The latencies and the throughput in each sampling interval, as text.
  private var readouts: [(name: String, values: [String])] {
    var readouts = latencies.map { series in
      let name = Self.statisticName(series).replacing("median", with: "Median")
      return ("\(name) latency", series.values.map { $0.map(PlainNumber.duration) ?? "no data" })
    }
    if let shares = failures?.values {
      readouts.append(("Failed", shares.map { $0.map(PlainNumber.share) ?? "no data" }))
    }
    if let rates = throughput?.values {
      readouts.append(
        (
          "Throughput",
          rates.map { $0.map { "\(PlainNumber.number($0, per: 1_000))/s" } ?? "no data" }
        ))
    }
    return readouts
  }
}
