import JSON
import Results

/// Exports timelines in Chrome's trace event format, which Perfetto opens. Each run is a process
/// with tracks for each cluster's leaders, for faults and for operator steps, and a counter for
/// each series.
enum TraceEvents {
  private typealias Members = [(key: String, value: JSONNode)]
  private typealias Interval = (name: String, start: Int64, end: Int64)

  static func text(_ outcomes: [Outcome], interruption: String? = nil) -> String {
    var (events, number) = ([JSONNode](), 0)
    for outcome in outcomes {
      for run in outcome.runs {
        number += 1
        let name = "\(outcome.name), seed \(run.seed)" + (interruption.map { " (\($0))" } ?? "")
        events.append(metadataEvent("process_name", name, number, 0))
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
      events.append(metadataEvent("thread_name", "leader of \(cluster.name)", process, track + 1))
      for interval in run.leaders(of: cluster.name, until: run.endTime) {
        guard let name = interval.leader.map({ "\($0), term \(interval.term)" }) else { continue }
        events.append(durationEvent(name, interval.start, interval.end, process, track + 1))
      }
      for event in run.timeline where event.cluster == cluster.name {
        guard let verb = verb(for: event.kind) else { continue }
        events.append(
          Self.event("i", "\(event.subject) \(verb)", event.time, process, track + 1, [("s", "t")]))
      }
    }
    let tracks: [(String, TimelineEvent.Kind, TimelineEvent.Kind)] = [
      ("faults", .faultStarted, .faultEnded), ("operators", .stepStarted, .stepEnded),
    ]
    for (index, (name, start, end)) in tracks.enumerated() {
      for (number, lane) in lanes(of: intervals(from: start, to: end, in: run)).enumerated() {
        let track = outcome.clusters.count + 1 + index + number * tracks.count
        let title = number == 0 ? name : "\(name) \(number + 1)"
        events.append(metadataEvent("thread_name", title, process, track))
        events += lane.map { durationEvent($0.name, $0.start, $0.end, process, track) }
      }
    }
    return events + run.series.flatMap { counterEvents($0, process) }
  }

  /// Pairs each start with its end. What has not ended lasts until the end of the run.
  private static func intervals(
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

  /// Returns what a member does in an event that is shown as an instant; nil for other events.
  private static func verb(for kind: TimelineEvent.Kind) -> String? {
    switch kind {
    case .preVote: "starts a pre-vote"
    case .crash: "crashes"
    case .restart: "restarts"
    default: nil
    }
  }

  /// Returns a counter event for each step of `series` that has a value.
  private static func counterEvents(_ series: SeriesRecord, _ process: Int) -> [JSONNode] {
    let labels = series.labels.pairs.map { " \($0.name.rawValue)=\($0.value)" }.joined()
    let name = "\(series.metric.rawValue) \(series.statistic.rawValue)\(labels)"
    let unit = series.statistic == .count ? Metric.Unit.count : series.metric.entry.unit
    return series.values.enumerated().compactMap { step, value in
      guard let value else { return nil }
      let number = JSONNode.object([(unit.display.name, .verbatim(unit.displayed(value)))])
      return event("C", name, Int64(step) * series.step, process, 0, [("args", number)])
    }
  }

  private static func durationEvent(
    _ name: String, _ start: Int64, _ end: Int64, _ process: Int, _ track: Int
  ) -> JSONNode {
    event("X", name, start, process, track, [("dur", microseconds(end - start))])
  }

  /// Returns the event that names a process or a track, as `key` says.
  private static func metadataEvent(
    _ key: String, _ name: String, _ process: Int, _ track: Int
  ) -> JSONNode {
    event("M", key, 0, process, track, [("args", ["name": .string(name)])])
  }

  /// Returns a trace event of the type `phase`, with the `extra` members of that type.
  private static func event(
    _ phase: String, _ name: String, _ time: Int64, _ process: Int, _ track: Int, _ extra: Members
  ) -> JSONNode {
    .object(
      [
        ("ph", .string(phase)), ("name", .string(name)), ("ts", microseconds(time)),
        ("pid", .number(process)), ("tid", .number(track)),
      ] + extra)
  }

  private static func microseconds(_ time: Int64) -> JSONNode {
    .verbatim(decimal(time, per: 1_000))
  }
}
