import JSON
import Results

/// What happened in runs in Chrome's trace event format, which Perfetto opens: each run is a
/// process, with a track for the leaders of each cluster, for faults and for operators, and curves.
enum TraceEvents {
  private typealias Members = [(key: String, value: JSONNode)]
  private typealias Interval = (name: String, start: Int64, end: Int64)

  static func text(_ outcomes: [Outcome], interruption: String? = nil) -> String {
    var (events, number) = ([JSONNode](), 0)
    for outcome in outcomes {
      for run in outcome.runs {
        number += 1
        let name = "\(outcome.name), seed \(run.seed)" + (interruption.map { " (\($0))" } ?? "")
        events.append(naming("process_name", name, number, 0))
        events += self.events(of: run, outcome, process: number)
      }
    }
    let lines = events.map { $0.text(.compact) }.joined(separator: ",\n")
    return "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n\(lines)\n]}\n"
  }

  private static func events(
    of run: SeedResult, _ outcome: Outcome, process: Int
  ) -> [JSONNode] {
    var events: [JSONNode] = []
    for (track, cluster) in outcome.clusters.enumerated() {
      events.append(naming("thread_name", "leader of \(cluster.name)", process, track + 1))
      let reigns = LeaderLane.reigns(run.timeline, cluster: cluster.name)
      for (index, reign) in reigns.enumerated() {
        guard let leader = reign.leader else { continue }
        let end = index + 1 < reigns.count ? reigns[index + 1].start : run.endTime
        events.append(
          span("\(leader), term \(reign.term)", reign.start, end, process, track + 1))
      }
      for event in run.timeline where event.cluster == cluster.name {
        guard let word = word(for: event.kind) else { continue }
        events.append(instant("\(event.subject) \(word)", event.time, process, track + 1))
      }
    }
    let tracks: [(String, TimelineEvent.Kind, TimelineEvent.Kind)] = [
      ("faults", .faultStarted, .faultEnded), ("operators", .stepStarted, .stepEnded),
    ]
    for (index, (name, start, end)) in tracks.enumerated() {
      for (number, lane) in lanes(of: spans(from: start, to: end, in: run)).enumerated() {
        let track = outcome.clusters.count + 1 + index + number * tracks.count
        let title = number == 0 ? name : "\(name) \(number + 1)"
        events.append(naming("thread_name", title, process, track))
        events += lane.map { span($0.name, $0.start, $0.end, process, track) }
      }
    }
    return events + run.series.flatMap { curve($0, process) }
  }

  /// Pairs each start with its end. What has not ended lasts until the end of the run.
  private static func spans(
    from start: TimelineEvent.Kind, to end: TimelineEvent.Kind, in run: SeedResult
  ) -> [Interval] {
    var ends = run.timeline.filter { $0.kind == end }
    return run.timeline.filter { $0.kind == start }.map { event in
      let index = ends.firstIndex {
        $0.fault == event.fault && $0.text == event.text && $0.time >= event.time
      }
      return (event.text, event.time, index.map { ends.remove(at: $0).time } ?? run.endTime)
    }
  }

  /// Distributes `intervals`, which are in order of their start, so that none in a lane overlap.
  /// Viewers drop an event that overlaps another on its track without lying inside it.
  private static func lanes(of intervals: [Interval]) -> [[Interval]] {
    var lanes: [[Interval]] = []
    for interval in intervals {
      if let free = lanes.firstIndex(where: { $0[$0.count - 1].end <= interval.start }) {
        lanes[free].append(interval)
      } else {
        lanes.append([interval])
      }
    }
    return lanes
  }

  private static func word(for kind: TimelineEvent.Kind) -> String? {
    switch kind {
    case .preVote: "starts a pre-vote"
    case .crash: "crashes"
    case .restart: "restarts"
    default: nil
    }
  }

  /// A counter: one value a step.
  private static func curve(_ series: SeriesRecord, _ process: Int) -> [JSONNode] {
    let labels = series.labels.pairs.map { " \($0.name.rawValue)=\($0.value)" }.joined()
    let name = "\(series.metric.rawValue) \(series.statistic.rawValue)\(labels)"
    let unit = series.statistic == .count ? Metric.Unit.count : series.metric.entry.unit
    return series.values.enumerated().compactMap { step, value in
      guard let value else { return nil }
      let number = JSONNode.object([(unit.display.name, .verbatim(unit.displayed(value)))])
      return event("C", name, Int64(step) * series.step, process, 0, [("args", number)])
    }
  }

  private static func span(
    _ name: String, _ start: Int64, _ end: Int64, _ process: Int, _ track: Int
  ) -> JSONNode {
    event("X", name, start, process, track, [("dur", microseconds(end - start))])
  }

  private static func instant(
    _ name: String, _ time: Int64, _ process: Int, _ track: Int
  ) -> JSONNode { event("i", name, time, process, track, [("s", "t")]) }

  private static func naming(
    _ what: String, _ name: String, _ process: Int, _ track: Int
  ) -> JSONNode {
    event("M", what, 0, process, track, [("args", ["name": .string(name)])])
  }

  private static func event(
    _ phase: String, _ name: String, _ time: Int64, _ process: Int, _ track: Int, _ more: Members
  ) -> JSONNode {
    .object(
      [
        ("ph", .string(phase)), ("name", .string(name)), ("ts", microseconds(time)),
        ("pid", .number(process)), ("tid", .number(track)),
      ] + more)
  }

  private static func microseconds(_ time: Int64) -> JSONNode {
    .verbatim(decimal(time, per: 1_000))
  }
}
