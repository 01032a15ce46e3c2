import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimResults

/// Exports timelines in Chrome's trace event format, which Perfetto opens. Each run is a process
/// with tracks for each cluster's leaders, for faults and for operator steps, and a counter for
/// each series.
enum TraceEvents {
  private typealias Interval = (name: String, start: Int64, end: Int64)

  /// One row of the viewer: a thread of a process. Thread 0 stands for the process itself.
  private struct Track {
    let process: Int
    var thread: Int = 0

    /// Returns a trace event whose "ph" field is `phase`, with `extra` as an additional JSON field.
    func event(_ phase: String, _ name: String, at time: Int64, _ extra: (String, JSONNode))
      -> JSONNode
    {
      .object([
        ("ph", .string(phase)), ("name", .string(name)), ("ts", microseconds(time)),
        ("pid", .number(process)), ("tid", .number(thread)), extra,
      ])
    }

    /// Returns the event that names this track, followed by one for each of `intervals`.
    func events(named name: String, _ intervals: [Interval] = []) -> [JSONNode] {
      let key = thread == 0 ? "process_name" : "thread_name"
      return [event("M", key, at: 0, ("args", ["name": .string(name)]))]
        + intervals.map { event("X", $0, at: $1, ("dur", microseconds($2 - $1))) }
    }

    private func microseconds(_ time: Int64) -> JSONNode { .verbatim(decimal(time, per: 1_000)) }
  }

  static func text(_ outcomes: [Outcome], interruption: String?) -> String {
    let runs = outcomes.flatMap { outcome in outcome.runs.map { (outcome: outcome, run: $0) } }
    let events = zip(1..., runs).flatMap { process, pair in
      let name =
        "\(pair.outcome.name), seed \(pair.run.seed)" + (interruption.map { " (\($0))" } ?? "")
      return Track(process: process).events(named: name)
        + Self.events(of: pair.run, pair.outcome, process: process)
    }
    let lines = events.map { $0.text(.compact) }.joined(separator: ",\n")
    return "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n\(lines)\n]}\n"
  }

  private static func events(of run: SeedResult, _ outcome: Outcome, process: Int) -> [JSONNode] {
    let verbs: [TimelineEvent.Kind: String] = [
      .preVote: "starts a pre-vote", .crash: "crashes", .restart: "restarts",
    ]
    var events: [JSONNode] = []
    for (index, cluster) in outcome.clusters.map(\.name).enumerated() {
      let track = Track(process: process, thread: index + 1)
      let terms: [Interval] = run.leaders(of: cluster, until: run.endTime).compactMap { interval in
        interval.leader.map { ("\($0), term \(interval.term)", interval.start, interval.end) }
      }
      events += track.events(named: "leader of \(cluster)", terms)
      events += run.timeline.filter { $0.cluster == cluster }.compactMap { event in
        verbs[event.kind].map {
          track.event("i", "\(event.subject) \($0)", at: event.time, ("s", "t"))
        }
      }
    }
    let kinds: [(String, TimelineEvent.Kind, TimelineEvent.Kind)] = [
      ("faults", .faultStarted, .faultEnded), ("operators", .stepStarted, .stepEnded),
    ]
    for (index, (name, start, end)) in kinds.enumerated() {
      for (number, lane) in nonOverlappingLanes(of: intervals(from: start, to: end, in: run))
        .enumerated()
      {
        let thread = outcome.clusters.count + 1 + index + number * kinds.count
        let title = number == 0 ? name : "\(name) \(number + 1)"
        events += Track(process: process, thread: thread).events(named: title, lane)
      }
    }
    return events + run.series.flatMap { counterEvents($0, on: Track(process: process)) }
  }

  /// Returns the interval from each `start` event to its `end` event, or to the end of the run.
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
  private static func nonOverlappingLanes(of intervals: [Interval]) -> [[Interval]] {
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

  /// Returns a counter event for each step of `series` that has a value.
  private static func counterEvents(_ series: SeriesRecord, on track: Track) -> [JSONNode] {
    let labels = series.labels.assignments.map { " " + $0 }.joined()
    let name = "\(series.metric.rawValue) \(series.statistic.rawValue)\(labels)"
    let unit = series.statistic == .count ? Metric.Unit.count : series.metric.entry.unit
    return series.values.enumerated().compactMap { step, value in
      guard let value else { return nil }
      let number = JSONNode.object([(unit.display.name, .verbatim(unit.textInDisplayUnit(value)))])
      return track.event("C", name, at: Int64(step) * series.step, ("args", number))
    }
  }
}
