import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The diagram of a `WriteRoute`.
struct AverageWrite {
  private(set) var diagram: Diagram = Diagram(lanes: [], steps: [], origin: 0)
  /// The write as a noun phrase, with its region.
  let subject: String

  init(_ route: WriteRoute, in outcome: Outcome) {
    let (names, stops) = (outcome.regions.map(outcome.withoutProvider), route.stops)
    subject =
      "the average \(route.layer.prefix)write from \(names[stops[0]])\(route.layer.omission)"
      + (route.omitsSeeds ? " with this leader" : "")
    diagram.lanes = stops.distinct.map {
      .init(id: $0, name: names[$0], role: $0 == route.leader ? "etcd leader" : "", rank: 0)
    }
    addSteps(along: stops + stops.dropLast().reversed(), route.parts, apiTrip: route.apiTrip)
  }

  /// Adds a message for each part of `path` that leaves its region.
  private mutating func addSteps(along path: [Int], _ parts: [Int64], apiTrip: Int64) {
    func end(of part: LatencyPart) -> Int64 { parts[...part.rawValue].reduce(apiTrip / 2, &+) }
    let appended = end(of: .replication) &- parts[LatencyPart.replication.rawValue] / 2
    let arrivals: [(kind: StepKind, label: String, time: Int64)] = [
      (.request, "request", apiTrip / 2), (.request, "put", end(of: .clientLink)),
      (.forward, "forward", end(of: .forwarding)), (.append, "Raft append", appended),
      (.ack, "ack: quorum", end(of: .followerDisk)),
      (.commitNotice, "committed", end(of: .commitNotice)),
      (.response, "response", end(of: .reply)),
      (.response, "response", end(of: .reply) &+ apiTrip / 2),
    ]
    for ((kind, label, time), (from, to)) in zip(arrivals, zip(path, path.dropFirst()))
    where from != to || kind == .ack {
      diagram.steps.append(
        .init(
          kind, from == to ? "local Raft quorum" : label,
          from == to ? .event(to) : .message(from: from, to: to),
          start: diagram.steps.last?.end ?? 0, end: time))
    }
  }

  func blocks(title: String, in frame: ReportFrame) -> [ReportBlock] {
    let unit = frame.options.timeUnit
    var diagram = diagram
    for index in diagram.steps.indices { diagram.steps[index].isAwaited = frame.format == .html }
    // A role beside its name saves a line.
    for (index, lane) in diagram.lanes.enumerated()
    where !lane.role.isEmpty && frame.format != .html {
      diagram.lanes[index].name += " (\(lane.role))"
      diagram.lanes[index].role = ""
    }
    let picture: ReportBlock =
      frame.format == .html
      ? .diagram(PageDiagram(diagram, unit: unit))
      : frame.draws
        ? .lines(TerminalDiagram(diagram, limit: 8, in: frame).lines)
        : .list(diagram.list(unit: unit))
    return [.emphasized(title), picture]
  }
}
