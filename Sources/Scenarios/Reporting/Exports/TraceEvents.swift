import JSON
import Results

/// What happened in runs in Chrome's trace event format, which Perfetto opens: each run is a
/// process, with a track for the leaders of each cluster, for faults and for operators, and curves.
enum TraceEvents {
  private typealias Members = [(key: String, value: JSONNode)]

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
    of run: RunResult, _ outcome: Outcome, process: Int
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
      let track = outcome.clusters.count + 1 + index
      let begun = run.timeline.filter { $0.kind == start }
      if !begun.isEmpty { events.append(naming("thread_name", name, process, track)) }
      for event in begun {
        let last = run.timeline.first {
          $0.kind == end && $0.fault == event.fault && $0.text == event.text
            && $0.time >= event.time
        }
        events.append(
          span(event.text, event.time, last?.time ?? run.endTime, process, track))
      }
    }
    return events + run.series.flatMap { curve($0, process) }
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
    let isTime = series.metric.entry.unit == .duration && series.statistic != .count
    return series.values.enumerated().compactMap { step, value in
      guard let value else { return nil }
      let number = isTime ? decimal(value, per: 1_000_000) : "\(value)"
      return event(
        "C", name, Int64(step) * series.step, process, 0,
        [
          (
            "args",
            .object([(isTime ? "ms" : series.metric.entry.unit.rawValue, .verbatim(number))])
          )
        ])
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
