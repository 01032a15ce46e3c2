import Pages
import Results
import Text

/// One run as a replay, from what its result holds: events, series, and the traffic of the whole.
struct RunReplay {
  private let name: Name
  private let outcome: Outcome
  private let run: SeedResult
  private let frame: Frame
  private let stage: RunStage
  /// The length of the time axis in nanoseconds, which compared runs share.
  private let duration: Int64

  init(_ name: Name, _ outcome: Outcome, _ run: SeedResult, _ frame: Frame, duration: Int64) {
    (self.name, self.outcome, self.run, self.frame) = (name, outcome, run, frame)
    (stage, self.duration) = (RunStage(outcome, run, frame), max(1, duration))
  }

  /// Whether there are members to draw, and one of them was ever elected.
  var hasLeaders: Bool {
    !stage.sites.isEmpty && run.timeline.contains { $0.kind == .leaderElected }
  }

  /// Returns the replay with the start time and the y axes that all `runs` share.
  func replay(among runs: [RunReplay]) -> Replay {
    let axis = TimeAxis(duration: duration, columns: 40)
    let unit = axis.scale.unit
    return Replay(
      name: name, sites: stage.sites.map { .init($0.name, members: $0.members.map(\.name)) },
      links: stage.links, moments: moments,
      start: runs.lazy.compactMap(\.firstFault).first ?? runs[0].busy, lanes: lanes,
      charts: charts(among: runs),
      axis: axis.ticks.map { Tick(share($0), "\($0 / unit.size) \(unit.name)") },
      readings: readings, step: share(curves.first?.step ?? rates?.step ?? duration),
      length: Double(duration) / Double(unit.size), unit: unit.name)
  }

  /// A time early in the first fault that lasts.
  private var firstFault: Double? {
    stage.troubles.first { $0.isFault && $0.to > $0.from }.map {
      0.8 * share($0.from) + 0.2 * share($0.to)
    }
  }

  /// The middle of the run if any request succeeds there, else the time when most do.
  private var busy: Double {
    guard let rates, rates.value(at: duration / 2) ?? 0 == 0,
      let most = rates.values.enumerated().max(by: { $0.element ?? 0 < $1.element ?? 0 })?.offset
    else { return 0.5 }
    return min((Double(most) + 0.5) * share(rates.step), 1)
  }

  private func share(_ time: Int64) -> Double { Double(time) / Double(duration) }

  // MARK: - Moments

  /// What is the same for the eye is one moment, and more of them than anybody would step through
  /// are drawn together.
  private var moments: [Replay.Moment] {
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
    let words = ReplayWords(outcome: outcome, stage: stage)
    return groups.map { events in
      let (first, last) = (events.first?.time ?? 0, events.last?.time ?? 0)
      // The beginning of a run is where its first leaders are.
      let place = first <= duration / 1_000 ? 0 : share(first)
      return Replay.Moment(
        place: place, news: words.news(events),
        words: words.state(at: last, stage.activeFaults(at: last)),
        state: .init(
          sites: stage.sites.map { words.word($0, at: last) },
          members: stage.sites.map { site in site.members.map { stage.state($0, at: last) } },
          links: stage.links.map { stage.state($0, at: last) }))
    }
  }

  // MARK: - Lanes

  private var lanes: [Replay.Lane] {
    let title = stage.troubles.map { $0.isFault ? "faults" : "operator steps" }.distinct
      .joined(separator: " and ").capitalizedFirst
    let faults = faultLanes.enumerated().map { Replay.Lane($0 == 0 ? title : "", spans: $1) }
    let all = outcome.clusters.map { cluster in
      (cluster.name, LeaderLane.reigns(run.timeline, cluster: cluster.name))
    }
    if all.count == 1 { return faults + [Replay.Lane("Leader", spans: spans(all[0].1))] }
    // Nobody leads, and then somebody: where no more happens there is nothing to see.
    let least = max(3, all.map(\.1.count).sorted(by: >).dropFirst(5).first ?? 0)
    let shown = all.filter { $0.1.count >= least }.prefix(6)
    return faults
      + shown.map { Replay.Lane("Leader of \(stage.plain($0))", spans: spans($1)) }
  }

  private func spans(_ reigns: [LeaderLane.Reign]) -> [Replay.Span] {
    reigns.enumerated().compactMap { place, reign in
      let end = place + 1 < reigns.count ? reigns[place + 1].start : outcome.duration
      // Nobody leads yet.
      if place == 0, end < duration / 100 { return nil }
      return Replay.Span(
        from: share(reign.start), to: share(end), reign.leader ?? "no leader",
        reign.leader == nil ? .gap : .reign)
    }
  }

  /// At most four lanes, in each of which names have room; what finds none is in the list alone.
  private var faultLanes: [[Replay.Span]] {
    var lanes: [[Replay.Span]] = []
    for (from, to, name, isFault) in stage.troubles {
      let span = Replay.Span(from: share(from), to: share(to), name, isFault ? .fault : .step)
      let room = 0.02 * Double(name.count) + 0.03
      let place =
        lanes.firstIndex { lane in lane.last.map { $0.to + room <= span.from } ?? true }
        ?? (lanes.count < 4
          ? nil : lanes.firstIndex { lane in lane.last.map { $0.to <= span.from } ?? true })
      if let place {
        lanes[place].append(span)
      } else if lanes.count < 4 {
        lanes.append([span])
      }
    }
    return lanes
  }

  // MARK: - Curves

  private var curves: [SeriesRecord] {
    ServiceKind.allCases.map { kind in
      run.series.filter { $0.metric == kind.metric && $0.labels == .none }
    }.first { !$0.isEmpty } ?? []
  }

  private var measuredFrom: Int64 { run.measuredFrom ?? outcome.warmup }

  /// The successful requests per second. Steps outside the measured time have no value.
  private var rates: SeriesRecord? {
    guard var rates = run.series.first(where: { $0.metric == .okRate && $0.labels == .none })
    else { return nil }
    rates.values = rates.values.enumerated().map { index, value in
      let start = Int128(index) * Int128(rates.step)
      return start < measuredFrom || start >= run.endTime ? nil : value
    }
    return rates
  }

  /// The highest staleness of each step, over all pairs of regions.
  private var staleness: SeriesRecord? {
    let pairs = run.series.filter { $0.metric == .staleness }
    guard var highest = pairs.first, outcome.measuresStaleness else { return nil }
    let rows = pairs.map(\.values)
    highest.values = highest.values.indices.map { index in
      rows.compactMap { $0.dropFirst(index).first ?? nil }.max()
    }
    return highest
  }

  private func charts(among runs: [RunReplay]) -> [LineChart] {
    /// Returns nil if no run has a value above 0.
    func chart(
      _ title: String, _ quantity: Quantity, isLogarithmic: Bool = false, height: Int = 90,
      series: (RunReplay) -> [SeriesRecord]
    ) -> LineChart? {
      let values = runs.flatMap(series).flatMap(\.values).compactMap(\.self)
      guard values.contains(where: { $0 > 0 }) else { return nil }
      let axis = PageAxis(covering: values, quantity, isLogarithmic: isLogarithmic)
      let curves = series(self).map { series in
        LineChart.Curve(
          Name(Self.name(series), tone: name.tone),
          points: series.values.enumerated().map { index, value in
            value.map { .init((Double(index) + 0.5) * share(series.step), axis.place($0)) }
          }, isDashed: series.statistic == .p99)
      }
      var chart = LineChart(
        title + axis.suffix, x: [], y: axis.ticks(height: height), curves: curves,
        height: height)
      chart.bands = stage.troubles.filter(\.isFault).prefix(20).map {
        .init(from: share($0.from), to: share($0.to), "", .fault)
      }
      return chart
    }
    let latency = curves.first?.metric.entry.title.capitalizedFirst ?? "Latency"
    var charts = [
      chart(latency, .duration, isLogarithmic: true, height: 160, series: \.curves),
      chart("Successful requests per second", .rate, series: { [$0.rates].compactMap(\.self) }),
      chart(
        "Staleness of the most outdated read", .duration,
        series: { [$0.staleness].compactMap(\.self) }),
    ].compactMap(\.self)
    for index in charts.indices where measuredFrom > 0 {
      charts[index].bands.append(
        .init(from: 0, to: share(measuredFrom), index == 0 ? "warm-up" : "", .warmup))
    }
    return charts
  }

  private static func name(_ series: SeriesRecord) -> String {
    series.statistic == .p50 && series.labels == .none ? "median" : series.statistic.rawValue
  }

  private var readings: [Replay.Reading] {
    let latencies = curves.map { curve in
      Replay.Reading(
        "\(Self.name(curve).replacing("median", with: "Median")) latency",
        values: curve.values.map { $0.map(PlainNumber.duration) ?? "no data" })
    }
    let successes = rates.map { rates in
      Replay.Reading(
        "Throughput",
        values: rates.values.map {
          $0.map { "\(PlainNumber.number($0, per: 1_000))/s" } ?? "no data"
        })
    }
    return latencies + [successes].compactMap(\.self)
  }
}

extension SeriesRecord {
  /// Returns the value of the step that contains `time`.
  fileprivate func value(at time: Int64) -> Int64? {
    values.isEmpty ? nil : values[min(Int(clamping: time / max(1, step)), values.count - 1)]
  }
}
