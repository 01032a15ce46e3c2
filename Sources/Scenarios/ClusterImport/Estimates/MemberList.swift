/// The etcd members that all inputs together describe, with the scrapes of each.
struct MemberList {
  /// In the order of their names, or else of their hosts. Members with neither are in the order of
  /// their scrapes.
  private(set) var members: [EtcdMember]
  private(set) var origin: Origin
  /// The scrapes of each member, oldest first.
  private(set) var scrapes: [[MetricsScrape]] = []
  private(set) var leader: Int?
  /// The scrapes that name neither their member nor its peers.
  private(set) var anonymousScrapes: [MetricsScrape] = []

  init(_ inventory: ClusterInventory) throws(ImportError) {
    try Self.checkSingleCluster(inventory)
    var known = inventory.membership
    let source = known.hasStatus ? "endpoint status" : "scrapes"
    let isCut = !known.hasStatus && !known.members.isEmpty
    origin =
      known.isComplete
      ? .read("member list") : isCut ? .estimated("a member list that is cut off") : .read(source)
    if !known.isComplete {
      let ids = inventory.scrapes.compactMap(\.id) + inventory.scrapes.flatMap(\.peers).map(\.id)
      for id in ids + [known.leader].compactMap(\.self) { _ = known.index(of: id) }
    }
    members = known.members.enumerated().sorted {
      ($0.element.sortKey, $0.offset) < ($1.element.sortKey, $1.offset)
    }.map(\.element)
    if members.isEmpty { guessMembers(inventory) }
    if !known.isComplete, !known.members.isEmpty { addUnnamedMembers(inventory) }
    scrapes = members.map { _ in [] }
    for scrape in inventory.scrapes {
      if let index = owner(of: scrape, mayAdd: !known.isComplete) {
        scrapes[index].append(scrape)
        if scrape.total("etcd_server_is_learner") == 1 { members[index].isLearner = true }
      } else {
        anonymousScrapes.append(scrape)
      }
    }
    scrapes = scrapes.map { $0.sorted { $0.progress < $1.progress } }
    leader =
      members.firstIndex { $0.id != nil && $0.id == known.leader }
      ?? scrapes.firstIndex { $0.last?.total("etcd_server_is_leader") == 1 }
    if let leader { members[leader].isLearner = false }
    if members.allSatisfy(\.isLearner) { members[0].isLearner = false }
  }

  /// The latest scrape of each member, and all anonymous ones.
  var latestScrapes: [MetricsScrape] { scrapes.compactMap(\.last) + anonymousScrapes }

  /// Fails for a scrape that shares no member with the other inputs.
  private static func checkSingleCluster(_ inventory: ClusterInventory) throws(ImportError) {
    var ids = inventory.membership.members.compactMap(\.id)
    for scrape in inventory.scrapes {
      let own = scrape.peers.map(\.id) + [scrape.id].compactMap(\.self)
      let isWholeCluster = own.count > 1 || inventory.membership.isComplete && !own.isEmpty
      if isWholeCluster, !ids.isEmpty, !own.contains(where: ids.contains) {
        throw ImportError(
          message:
            "The scrape in '\(scrape.file)' is from another etcd cluster than the other files. "
            + "Import one cluster at a time."
        )
      }
      if isWholeCluster { ids += own.filter { !ids.contains($0) } }
    }
  }

  /// Adds the members that a status or a truncated list lacks, as far as the nodes show them.
  private mutating func addUnnamedMembers(_ inventory: ClusterInventory) {
    let machines = inventory.etcdNodes
    let idle = machines.filter { node in !members.contains(where: node.runs) }
    let named = members.count { !$0.hosts.isEmpty || $0.name != nil }
    if machines.count > members.count, named > 0, machines.count - idle.count == named {
      // Members that are known only by their ids are on some of these nodes.
      let unnamed = members.count - named
      members += idle.dropFirst(unnamed).map { EtcdMember(name: $0.name, hosts: $0.hosts) }
      origin = .estimated("one on each control-plane node, although etcd's output names fewer")
    } else if members.count == 2, inventory.scrapes.allSatisfy(\.peers.isEmpty) {
      members.append(EtcdMember())
      origin = .assumed("the usual three, of which etcd's output names two")
    }
  }

  /// Takes the members from the roles of nodes or from etcd's flags, when etcd has not named them.
  private mutating func guessMembers(_ inventory: ClusterInventory) {
    members = inventory.etcdNodes.map { EtcdMember(name: $0.name, hosts: $0.hosts) }
    origin = .estimated("one on each node with the role etcd, or else control-plane")
    if members.isEmpty {
      for entry in inventory.flags["initial-cluster"]?.split(separator: ",") ?? [] {
        let parts = entry.split(separator: "=", maxSplits: 1).map(String.init)
        guard parts.count == 2, !members.contains(where: { $0.name == parts[0] }) else { continue }
        members.append(EtcdMember(name: parts[0]))
        members[members.count - 1].addHost(of: parts[1])
      }
      origin = .estimated("--initial-cluster, which lacks members that joined later")
    }
    if members.isEmpty {
      (members, origin) = ([EtcdMember(), EtcdMember(), EtcdMember()], .assumed("the usual three"))
    }
    members.sort { $0.sortKey < $1.sortKey }
  }

  /// Returns the member that `scrape` comes from. Without an id, that is the one that is not a
  /// peer.
  private mutating func owner(of scrape: MetricsScrape, mayAdd: Bool) -> Int? {
    if let id = scrape.id { return members.firstIndex { $0.id == id } }
    let peers = scrape.peers.map(\.id)
    guard !peers.isEmpty else { return nil }
    let others = members.indices.filter { index in !peers.contains { $0 == members[index].id } }
    guard others.isEmpty, mayAdd else { return others.count == 1 ? others[0] : nil }
    members.insert(EtcdMember(), at: 0)
    scrapes.insert([], at: 0)
    return 0
  }

  /// Returns the round trip between two members, if one of them has measured it.
  func roundTrip(_ a: Int, _ b: Int) -> RoundTripEstimate? {
    guard a != b else { return nil }
    let histograms = [(a, b), (b, a)].compactMap { from, to in
      scrapes[from].last?.peers.first { $0.id == members[to].id }?.roundTrips
    }
    return histograms.max { $0.count < $1.count }.flatMap(RoundTripEstimate.init)
  }
}

extension EtcdMember {
  fileprivate var sortKey: String { name ?? hosts.first ?? "" }
}

/// A round-trip time in seconds, and the range in which it must lie.
struct RoundTripEstimate {
  var value: Double
  var range: ClosedRange<Double>
}

extension RoundTripEstimate {
  /// Estimates the round trip from etcd's histogram; nil if the member has run for under a minute.
  ///
  /// Two probers write into it, and one pays for a new connection each time, so only the lower half
  /// of the samples is the round trip. Each reports a moving average that starts at zero, so its
  /// first two samples are too low (rafthttp/probing_status.go).
  init?(_ histogram: BucketHistogram) {
    guard histogram.count >= 6 else { return nil }
    func quantile(_ fraction: Double) -> (value: Double, range: ClosedRange<Double>) {
      histogram.quantile((4 + fraction * (histogram.count - 4)) / histogram.count)
    }
    let (middle, upper) = (quantile(0.25), quantile(0.4))
    self.init(value: middle.value, range: middle.range.lowerBound...upper.range.upperBound)
  }
}
