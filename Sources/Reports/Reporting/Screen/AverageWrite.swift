import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The way of the average write from a design's slowest region, taken from its latency components.
struct AverageWrite {
  private(set) var diagram: Diagram = Diagram(lanes: [], steps: [], origin: 0)
  /// The purpose of each round trip between regions for which the write waits.
  let goals: [String]
  /// Whether any of them is between etcd's members.
  let isStretched: Bool
  /// The write as a noun phrase, with its region.
  let subject: String

  /// Fails unless at least half of the write's time is spent between regions.
  init?(_ outcome: Outcome, _ card: Scorecard) {
    guard let figure = card[.writeMedian], let median = figure.value else { return nil }
    var latency = LatencyCauses(outcome: outcome, row: .writeMedian, figure: figure)
    func requests(in runs: [SeedResult]) -> (split: WhySplit, trip: Int64)? {
      latency.outcome.runs = runs
      return latency.split(.write, .normal).map { ($0, 0) } ?? latency.nearestAPIServer(.write)
    }
    func leaderRegion(in runs: [SeedResult]) -> Int? {
      requests(in: runs).flatMap { outcome.regionIndex(ofMember: $0.split.floor.leader) }
    }
    // Seeds with another leader take another way, so they cannot share an average.
    guard let leader = leaderRegion(in: outcome.runs),
      let (split, apiTrip) = requests(in: outcome.runs.filter { leaderRegion(in: [$0]) == leader }),
      let sender = outcome.regions.firstIndex(of: split.region)
    else { return nil }
    let client = figure.filter[.region].flatMap(outcome.regions.firstIndex) ?? sender
    let homes = outcome.clusters.filter { $0.name == split.cluster }.flatMap(\.members)
    func mismatch(_ home: Int) -> UInt64 {
      (latency.trip(sender, home) &- split.floor.clientRoundTrip).magnitude / 2
        + (latency.trip(home, leader) &- split.floor.leaderRoundTrip).magnitude / 2
    }
    // A client of a hub is served outside of its own cluster.
    let member =
      ([leader] + homes.compactMap(outcome.regionIndex)).min { mismatch($0) < mismatch($1) }
      ?? leader
    let voter = outcome.regionIndex(ofMember: split.deciders.first?.member ?? "") ?? leader
    let stops = [client, sender, member, leader, voter]
    let isInOwnCluster =
      outcome.clusters.count == 1 || homes.map(outcome.regionIndex).contains(member)
    let toMember = isInOwnCluster ? "to an etcd member" : "to another cluster"
    let purposes = ["to an API server", toMember, "to the etcd leader", "for a Raft quorum"]
    let crossed = purposes.indices.filter { stops[$0] != stops[$0 + 1] }
    let distance = crossed.reduce(0) { $0 &+ latency.trip(stops[$1], stops[$1 + 1]) }
    let mean = split.meanTotal &+ apiTrip
    guard distance > max(median, mean) / 2, distance / 3 < mean / 2 else { return nil }
    goals = crossed.map { purposes[$0] }
    isStretched = member != leader || leader != voter
    let names = outcome.regions.map(outcome.withoutProvider)
    let layer = latency.layer(hasTripToAPIServer: client != sender)
    subject =
      "the average \(layer.prefix)write from \(names[client])\(layer.omission)"
      + (latency.outcome.runs.count < outcome.runs.count ? " with this leader" : "")
    diagram.lanes = stops.distinct.map {
      .init(id: $0, name: names[$0], role: $0 == leader ? "etcd leader" : "", rank: 0)
    }
    addSteps(along: stops + stops.dropLast().reversed(), split.mean, apiTrip: apiTrip)
  }

  /// Those round trips as a noun phrase.
  var trips: String { "the round trip\(goals.count > 1 ? "s" : "") \(goals.listed)" }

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
