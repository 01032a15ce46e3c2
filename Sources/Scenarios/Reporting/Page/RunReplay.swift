import Pages
import Results
import Text

/// One run as a replay, from what its result holds: events, series, and the traffic of the whole.
struct RunReplay {
  let outcome: Outcome
  let run: RunResult
  let frame: Frame
  let stage: RunStage

  init(_ outcome: Outcome, _ run: RunResult, _ frame: Frame) {
    (self.outcome, self.run, self.frame) = (outcome, run, frame)
    stage = RunStage(outcome, run, frame)
  }

  /// nil where nobody ever led.
  func replay(_ title: String) -> Replay? {
    guard !stage.sites.isEmpty, run.timeline.contains(where: { $0.kind == .leaderElected }) else {
      return nil
    }
    let moments = self.moments
    // How it looks while something is wrong.
    let trouble = moments.first { !$0.active.isEmpty }?.shown.place
    let unit = TimeAxis(duration: outcome.duration, columns: 40).scale.unit
    return Replay(
      title: title, sites: stage.sites.map { .init($0.name, members: $0.members.map(\.name)) },
      links: stage.links, moments: moments.map(\.shown),
      start: trouble ?? busy, lanes: lanes, charts: charts,
      axis: PageCharts.axis(outcome), readings: readings,
      step: Double(curves.first?.step ?? outcome.duration) / Double(duration),
      length: Double(duration) / Double(unit.size), unit: unit.name)
  }

  /// The middle of the run if anybody is served there, else when most are.
  private var busy: Double {
    guard let rates, rates.value(at: duration / 2) ?? 0 == 0,
      let most = rates.values.indices.max(by: { rates.values[$0] ?? 0 < rates.values[$1] ?? 0 })
    else { return 0.5 }
    return min((Double(most) + 0.5) * share(rates.step), 1)
  }

  private var duration: Int64 { max(1, outcome.duration) }

  private func share(_ time: Int64) -> Double { Double(time) / Double(duration) }

  // MARK: - Moments

  /// What is the same for the eye is one moment, and more of them than anybody would step through
  /// are drawn together.
  private var moments: [(shown: Replay.Moment, active: [Int])] {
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
      let active = stage.activeFaults(at: last)
      return (
        Replay.Moment(
          place: place, news: words.news(events), words: words.state(at: last, active),
          sites: stage.sites.map { words.word($0, at: last) },
          members: stage.sites.map { site in site.members.map { stage.state($0, at: last) } },
          links: stage.links.map { stage.state($0, at: last) }), active
      )
    }
  }

  // MARK: - Lanes

  private var lanes: [Replay.Lane] {
    let faults = faultLanes.enumerated().map { place, spans in
      Replay.Lane(place == 0 ? "what happens" : "", spans: spans)
    }
    let all = outcome.clusters.map { cluster in
      (cluster.name, LeaderLane.reigns(run.timeline, cluster: cluster.name))
    }
    if all.count == 1 { return faults + [Replay.Lane("who leads", spans: spans(all[0].1))] }
    // Nobody leads, and then somebody: where no more happens there is nothing to see.
    let least = max(3, all.map(\.1.count).sorted(by: >).dropFirst(5).first ?? 0)
    let shown = all.filter { $0.1.count >= least }.prefix(6)
    return faults
      + shown.enumerated().map { place, cluster in
        let isLast = place == shown.count - 1 && shown.count < all.count && least == 3
        return Replay.Lane(
          "who leads \(stage.plain(cluster.0))" + (isLast ? "; the others keep their leaders" : ""),
          spans: spans(cluster.1))
      }
  }

  private func spans(_ reigns: [LeaderLane.Reign]) -> [Replay.Span] {
    reigns.enumerated().compactMap { place, reign in
      let end = place + 1 < reigns.count ? reigns[place + 1].start : duration
      // Nobody leads yet.
      if place == 0, end < duration / 100 { return nil }
      return Replay.Span(
        from: share(reign.start), to: share(end), reign.leader ?? "nobody",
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
    PageSeries(outcome: outcome, run: run).latency
  }

  private var rates: SeriesRecord? {
    run.series.first { $0.metric == .okRate && $0.labels == .none }
  }

  private var charts: [LineChart] {
    let curves = self.curves
    var charts: [LineChart] = []
    if let metric = curves.first?.metric {
      charts.append(
        PageCharts(frame: frame).durations(
          metric.entry.title, curves, names: curves.map(Self.name), outcome))
    }
    if let rates, let most = rates.values.compactMap(\.self).max(), most > 0 {
      let top = LogAxis(covering: [1, most], isTight: true).high
      charts.append(
        LineChart(
          "answered requests a second", x: [],
          y: [Tick(0, "0"), Tick(1, Quantity.count.text(top / 1_000))],
          curves: [
            .init(
              "answered",
              points: PageCharts.points(rates, outcome.duration) { Double($0) / Double(top) })
          ], height: 80))
    }
    return charts
  }

  private static func name(_ series: SeriesRecord) -> String {
    switch series.statistic {
    case .p50 where series.labels == .none: "median"
    case .p99 where series.labels == .none: "p99: 1 in 100 takes longer"
    default: series.name
    }
  }

  private var readings: [Replay.Reading] {
    let latencies = curves.map { curve in
      Replay.Reading(
        "\(curve.metric.entry.title), \(curve.name)",
        values: curve.values.map { $0.map(PlainNumber.duration) ?? "none" })
    }
    return latencies
      + (rates.map { rates in
        [
          Replay.Reading(
            "answered", values: rates.values.map { "\((($0 ?? 0) / 1_000).grouped) a second" })
        ]
      } ?? [])
  }
}
