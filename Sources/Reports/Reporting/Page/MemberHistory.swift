import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel

/// The regions and members of one run, and the state of each member and link over time.
struct MemberHistory {
  struct Member: Hashable {
    var cluster: String
    var name: String
  }

  /// A region, named without the provider that all regions have in common, and its members.
  typealias Site = (name: String, members: [Member])

  /// The number of regions above which a map shows only those with members, and no links.
  private static let maxSites: Int = 12

  @Indirect var outcome: Outcome
  let run: SeedResult
  let sites: [Site]
  let links: [MemberMap.Link]
  private let recorded: [Disruption]
  /// The leaders of each cluster, by its name.
  private var leaders: [String: [LeaderInterval]] = [:]
  /// The crashes and restarts of each member, in order of time.
  private var lifecycle: [Member: [TimelineEvent]] = [:]
  /// The periods during which each member is cut off from its cluster, by its name.
  private var partitions: [String: [(start: Int64, end: Int64)]] = [:]

  init(_ outcome: Outcome, _ run: SeedResult) {
    (self.outcome, self.run, links) = (outcome, run, Self.links(outcome, run))
    recorded = run.disruptions
    let members = outcome.clusters.flatMap { cluster in
      cluster.members.map { Member(cluster: cluster.name, name: $0) }
    }
    let byRegion = Dictionary(grouping: members) { outcome.regionIndex(ofMember: $0.name) }
    let all: [Site] = outcome.regions.enumerated().map {
      (outcome.withoutProvider($1), byRegion[$0] ?? [])
    }
    sites = all.filter { all.count <= Self.maxSites || !$0.members.isEmpty }
    for cluster in outcome.clusters {
      leaders[cluster.name] = run.leaders(of: cluster.name, until: outcome.duration)
    }
    for member in members {
      partitions[member.name] = run.partitions(of: member.name, in: outcome)
    }
    for event in run.timeline where event.kind == .crash || event.kind == .restart {
      lifecycle[Member(cluster: event.cluster, name: event.subject), default: []].append(event)
    }
  }

  /// Returns a link for each pair of regions that exchange traffic, weighted by its volume.
  private static func links(_ outcome: Outcome, _ run: SeedResult) -> [MemberMap.Link] {
    guard outcome.regions.count <= maxSites else { return [] }
    var bytes: [[Int]: Int128] = [:]
    for record in run.wholeRunRecords(.wanBytes) where record.scalar > 0 {
      let ends = [LabelName.from, .to].compactMap {
        record.labels[$0].flatMap(outcome.regions.firstIndex)
      }
      if ends.count == 2, ends[0] != ends[1] {
        bytes[ends.sorted(), default: 0] += Int128(record.scalar)
      }
    }
    let most = Double(bytes.values.max() ?? 1)
    return bytes.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { ends, count in
      let trip = outcome.roundTrips.dropFirst(ends[0]).first?[ends[1]]
      return MemberMap.Link(
        ends: (ends[0], ends[1]), weight: Double(count) / most,
        label: trip.map(PlainNumber.duration) ?? "")
    }
  }

  /// Returns the name of the leader of `cluster` at `time`; nil if it has none.
  func leader(of cluster: String, at time: Int64) -> String? {
    leaders[cluster]?.last { $0.start <= time }?.leader
  }

  func state(of member: Member, at time: Int64) -> MemberMap.MemberState {
    if lifecycle[member]?.last(where: { $0.time <= time })?.kind == .crash { return .down }
    if partitions[member.name]?.contains(where: { $0.start <= time && time < $0.end }) == true {
      return .cutOff
    }
    return leader(of: member.cluster, at: time) == member.name ? .leader : .follower
  }

  /// Returns the state of `link` at `time`. It is busy if it carries traffic from a leader, between
  /// clusters, or from clients.
  func state(of link: MemberMap.Link, at time: Int64) -> MemberMap.LinkState {
    let states = [link.ends.0, link.ends.1].map {
      sites[$0].members.map { state(of: $0, at: time) }
    }
    let isDown = states.contains { !$0.isEmpty && $0.allSatisfy { $0 == .down } }
    let sides = [link.ends.0, link.ends.1].map { isolatingFaults(of: sites[$0], at: time) }
    if isDown || sides[0] != sides[1] { return .cut }
    if outcome.clusters.count > 1 || states.contains(where: \.isEmpty) { return .busy }
    return states.joined().contains(.leader) ? .busy : .idle
  }

  /// Returns the indexes of the partitions at `time` that have all running members of `site` on
  /// their smaller side.
  func isolatingFaults(of site: Site, at time: Int64) -> [Int] {
    let running = site.members.filter { state(of: $0, at: time) != .down }.map(\.name)
    return activeFaults(at: time).filter(outcome.faults.indices.contains).filter { fault in
      !running.isEmpty && running.allSatisfy(outcome.faults[fault].isolatedMembers.contains)
    }
  }

  /// The faults and operator steps with their start and end in nanoseconds, in order of time.
  var disruptions: [(from: Int64, to: Int64, name: String, isFault: Bool)] {
    recorded.map { ($0.start.time, $0.end ?? outcome.duration, $0.start.text, $0.isFault) }
  }

  /// Returns the indexes of the faults that are in effect at `time`.
  func activeFaults(at time: Int64) -> [Int] {
    recorded.filter { $0.isFault && $0.start.time <= time && time < $0.end ?? .max }
      .map(\.start.fault)
  }
}
