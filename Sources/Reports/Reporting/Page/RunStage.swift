import Pages
import Results
import Text

/// Where the members of a run stand, what passes between them, and how each fares at any time.
struct RunStage {
  struct Member: Hashable {
    var cluster: String
    var name: String
  }

  struct Site {
    /// Without the provider that all have in common.
    var name: String
    var members: [Member]
  }

  /// Of more only those with members are shown, and no lines between them.
  private static let mostSites = 12

  let outcome: Outcome
  let run: SeedResult
  let sites: [Site]
  private(set) var links: [MemberMap.Link] = []
  /// By cluster.
  private let reigns: [String: [LeaderLane.Reign]]
  /// The times when each goes down or comes back, in order.
  private let falls: [Member: [(time: Int64, isDown: Bool)]]
  private let cuts: [String: [(Int64, Int64)]]

  init(_ outcome: Outcome, _ run: SeedResult, _ frame: Frame) {
    (self.outcome, self.run) = (outcome, run)
    let members = outcome.clusters.flatMap { cluster in
      cluster.members.map { Member(cluster: cluster.name, name: $0) }
    }
    let homes = members.map { Self.home(of: $0.name, among: outcome.regions) }
    let facts = ServiceFacts(outcome: outcome)
    let all = outcome.regions.enumerated().map { place, region in
      Site(
        name: facts.plain(region), members: zip(members, homes).filter { $1 == place }.map(\.0))
    }
    let isCrowded = all.count > Self.mostSites
    sites = isCrowded ? all.filter { !$0.members.isEmpty } : all
    reigns = Dictionary(
      outcome.clusters.map { ($0.name, LeaderLane.reigns(run.timeline, cluster: $0.name)) },
      uniquingKeysWith: { first, _ in first })
    var falls: [Member: [(time: Int64, isDown: Bool)]] = [:]
    for event in run.timeline where event.kind == .crash || event.kind == .restart {
      falls[Member(cluster: event.cluster, name: event.subject), default: []]
        .append((event.time, event.kind == .crash))
    }
    self.falls = falls
    let chart = MemberRoles(outcome: outcome, run: run)
    cuts = Dictionary(
      members.map { ($0.name, chart.cuts(of: $0.name)) }, uniquingKeysWith: { first, _ in first })
    links = Self.links(outcome, run)
  }

  /// The region that a member is named after; of several the longest name.
  static func home(of member: String, among regions: [String]) -> Int? {
    let names = regions.map { $0.split(separator: ":").last.map(String.init) ?? $0 }
    return regions.indices.filter { !names[$0].isEmpty && member.hasPrefix(names[$0]) }
      .max { names[$0].count < names[$1].count }
  }

  /// Pairs of regions between which bytes pass, with the traffic of the whole run.
  private static func links(_ outcome: Outcome, _ run: SeedResult) -> [MemberMap.Link] {
    guard outcome.regions.count <= mostSites else { return [] }
    var bytes: [[Int]: Int128] = [:]
    for record in run.records where record.metric == .wanBytes && record.window == nil {
      guard let from = record.labels[.from], let to = record.labels[.to],
        let one = outcome.regions.firstIndex(of: from),
        let other = outcome.regions.firstIndex(of: to), one != other,
        case .scalar(let count) = record.value, count > 0
      else { continue }
      bytes[[min(one, other), max(one, other)], default: 0] += Int128(count)
    }
    let most = Double(bytes.values.max() ?? 1)
    return bytes.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { ends, count in
      let trips = outcome.roundTrips
      let trip = trips.indices.contains(ends[0]) ? trips[ends[0]][ends[1]] : nil
      return MemberMap.Link(
        ends[0], ends[1], weight: Double(count) / most,
        label: trip.map(PlainNumber.duration) ?? "")
    }
  }

  func plain(_ text: String) -> String { ServiceFacts(outcome: outcome).plain(text) }

  // MARK: - At a time

  func leader(of cluster: String, at time: Int64) -> LeaderLane.Reign? {
    reigns[cluster]?.last { $0.start <= time }.flatMap { $0.leader == nil ? nil : $0 }
  }

  func state(_ member: Member, at time: Int64) -> MemberMap.MemberState {
    if falls[member]?.last(where: { $0.time <= time })?.isDown == true { return .down }
    if cuts[member.name]?.contains(where: { $0.0 <= time && time < $0.1 }) == true { return .cut }
    return leader(of: member.cluster, at: time)?.leader == member.name ? .leads : .follows
  }

  /// A leader sends to those that follow it, clusters to each other, clients to members.
  func state(_ link: MemberMap.Link, at time: Int64) -> MemberMap.LinkState {
    let ends = [sites[link.ends.0], sites[link.ends.1]]
    let states = ends.map { site in site.members.map { state($0, at: time) } }
    if states.contains(where: { !$0.isEmpty && $0.allSatisfy { $0 == .down || $0 == .cut } }) {
      return .cut
    }
    if outcome.clusters.count > 1 || states.contains(where: \.isEmpty) { return .busy }
    return states.joined().contains(.leads) ? .busy : .idle
  }

  // MARK: - What befalls it

  /// Faults and steps of operators with their ends and names, in order of time.
  var troubles: [(from: Int64, to: Int64, name: String, isFault: Bool)] {
    let events = run.timeline
    return events.enumerated().compactMap { place, start in
      let rest = events[(place + 1)...]
      switch start.kind {
      case .faultStarted:
        let end = rest.first { $0.kind == .faultEnded && $0.fault == start.fault }
        return (start.time, end?.time ?? outcome.duration, start.text, true)
      case .stepStarted:
        let end = rest.first { $0.kind == .stepEnded && $0.text.hasPrefix(start.text) }
        return (start.time, end?.time ?? outcome.duration, start.text, false)
      default: return nil
      }
    }
  }

  /// Numbers of the faults that last at that time.
  func activeFaults(at time: Int64) -> [Int] {
    var active: [Int] = []
    for event in run.timeline where event.time <= time && event.fault >= 0 {
      active.removeAll { $0 == event.fault }
      if event.kind == .faultStarted { active.append(event.fault) }
    }
    return active
  }
}
