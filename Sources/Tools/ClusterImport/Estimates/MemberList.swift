/// The etcd members that all inputs together describe, with the scrapes of each.
struct MemberList {
  /// In the order of their names, or else of their hosts. Members with neither are in the order of
  /// their scrapes.
  private(set) var members: [ListedMember]
  private(set) var origin: Origin
  /// The scrapes of each member, oldest first.
  private(set) var scrapes: [[MetricsScrape]] = []
  private(set) var leader: Int?
  /// The scrapes that name neither their member nor its peers.
  private(set) var anonymousScrapes: [MetricsScrape] = []
  private(set) var warnings: [String] = []

  init(_ inventory: ClusterInventory) throws(ImportError) {
    try Self.checkSingleCluster(inventory)
    var known = inventory.membership
    let source = known.hasStatus ? "endpoint status" : "scrapes"
    let isCut = !known.hasStatus && !known.members.isEmpty
    origin =
      known.isComplete
      ? .read("member list") : isCut ? .estimated("a member list that is cut off") : .read(source)
    let scraped = inventory.scrapes.compactMap(\.id) + inventory.scrapes.flatMap(\.peers).map(\.id)
    for id in scraped + [known.leader].compactMap(\.self) where !known.isComplete {
      _ = try known.index(of: id)
    }
    members = known.members.enumerated().sorted {
      ($0.element.sortKey, $0.offset) < ($1.element.sortKey, $1.offset)
    }.map(\.element)
    if !known.isComplete { addEndpoints(known.endpoints) }
    if members.isEmpty {
      try guessMembers(inventory)
    } else if !known.isComplete {
      addUnnamedMembers(inventory)
    }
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
    try ImportLimit.members.check(members.count)
    warnings = doubts(inventory)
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
      try ImportLimit.members.check(ids.count)
    }
  }

  /// Adds the members that only a health check or an error names. Healthy endpoints without a host
  /// of their own, such as loopback addresses, count only if nothing else is known.
  private mutating func addEndpoints(_ endpoints: [ListedMember]) {
    let named = endpoints.filter { !$0.hosts.isEmpty }.sorted { $0.sortKey < $1.sortKey }
    if members.isEmpty, !endpoints.isEmpty {
      (members, origin) = (named.isEmpty ? endpoints : named, .read("endpoint health"))
      return
    }
    let hosts = members.flatMap(\.hosts)
    if members.allSatisfy({ !$0.hosts.isEmpty }), hosts.distinct.count == hosts.count {
      members += named.filter { !$0.hosts.contains(where: hosts.contains) }
    } else {
      // Only ports tell these members apart, and an endpoint without a status is none of them.
      members += endpoints.filter(\.lacksStatus)
    }
  }

  /// Returns the signs that the members are not those of the scenario.
  private func doubts(_ inventory: ClusterInventory) -> [String] {
    let (known, voters) = (inventory.membership, members.count { !$0.isLearner })
    let answered = members.count { $0.version != nil }
    let initial = Self.initialMembers(inventory).count
    let isDown = (known.members + known.endpoints).filter { !$0.isHealthy }
    let strangers = inventory.scrapes.flatMap(\.peers).contains { peer in
      !members.contains { $0.id == peer.id }
    }
    let doubts: [(Bool, String)] = [
      (
        answered > 0 && answered < members.count,
        "the status has only \(answered) of \(members.count) members; the others are down or were "
          + "not asked, and are simulated as healthy"
      ),
      (
        known.hasStatus && known.leader == nil,
        "no member in the status leads, so the leader's entry is missing or there is no leader"
      ),
      (
        !isDown.isEmpty,
        "a member is unhealthy or has not started, but is simulated as healthy"
      ),
      (
        voters.isMultiple(of: 2),
        "etcd has \(voters) voting members, and an even number is unusual, so one may be missing"
      ),
      (
        members.count == 1 && !known.isEmpty && inventory.nodes.isEmpty,
        "etcdctl names only one member, so others may be missing"
          + (known.isComplete ? "" : "; run it with --cluster")
      ),
      (
        origin.isAssumed && (!known.isEmpty || inventory.scrapes.contains { $0.id != nil }),
        "the input names two members, so a third one is assumed"
      ),
      (
        !inventory.externalEtcd.isEmpty && known.isEmpty,
        "etcd runs outside of the nodes, but is simulated on the control-plane machines; add its "
          + "member list, and name its regions with --regions"
      ),
      (
        initial == 1 && members.count == 1 && known.isEmpty && inventory.etcdNodes.isEmpty,
        "--initial-cluster names one member, as it does on kubeadm's first machine in a cluster of "
          + "any size; add 'etcdctl member list'"
      ),
      (
        origin.isAssumed && known.isEmpty && inventory.nodes.isEmpty
          && !inventory.scrapes.contains { $0.id != nil },
        "nothing shows the number of etcd members, so three are assumed"
      ),
      (
        initial > members.count,
        "--initial-cluster names \(initial) members, but the other input has \(members.count)"
      ),
      (
        known.listed.map { $0 < known.members.count || strangers } ?? false,
        "the member list lacks a member that the other input names, so it is incomplete or older"
      ),
    ]
    let gaps = gapsInNumbers(of: known.members.compactMap(\.name), noun: "members")
    return (doubts + doubtsAboutScrapes).filter(\.0).map(\.1) + gaps
  }

  /// The warnings about incomplete scrapes, each with whether it applies.
  private var doubtsAboutScrapes: [(Bool, String)] {
    let scraped = scrapes.count { !$0.isEmpty }
    let lacksPeers = scrapes.compactMap(\.last).contains {
      !$0.peers.isEmpty && $0.peers.count < members.count - 1
    }
    return [
      (
        scraped > 0 && scraped < members.count,
        "the scrapes cover only \(scraped) of \(members.count) members, so the disks, load and "
          + "round trips of the others are assumed"
      ),
      (lacksPeers, "a scrape lacks the round trips to some of the other members"),
      (
        !anonymousScrapes.isEmpty,
        "\(counted(anonymousScrapes.count, "scrape")) cannot be matched with a member, and "
          + "count\(anonymousScrapes.count == 1 ? "s" : "") for the cluster as a whole"
      ),
    ]
  }

  /// Adds the members that a status or a truncated list lacks, as far as the nodes show them.
  private mutating func addUnnamedMembers(_ inventory: ClusterInventory) {
    let machines = inventory.etcdNodes
    let idle = machines.filter { node in !members.contains(where: node.runs) }
    let named = members.count { !$0.hosts.isEmpty || $0.name != nil }
    if machines.count > members.count, named > 0, machines.count - idle.count == named {
      // Members that are known only by their ids are on some of these nodes.
      let unnamed = members.count - named
      members += idle.dropFirst(unnamed).map { ListedMember(name: $0.name, hosts: $0.hosts) }
      origin = .estimated("one on each control-plane node, although etcd's output names fewer")
    } else if members.count == 2, inventory.scrapes.allSatisfy(\.peers.isEmpty) {
      members.append(ListedMember())
      origin = .assumed("the usual three, of which etcd's output names two")
    }
  }

  /// Takes the members from the roles of nodes or from etcd's flags, when etcd has not named them.
  private mutating func guessMembers(_ inventory: ClusterInventory) throws(ImportError) {
    let servers = inventory.configuration[.apiServer, "etcd-servers"]?.split(separator: ",") ?? []
    let external = inventory.externalEtcd
    let sources: [([ListedMember], Origin)] = [
      // A single endpoint is usually a load balancer.
      (
        external.count < 2 ? [] : external,
        .estimated("the external etcd servers of kube-apiserver")
      ),
      (
        inventory.etcdNodes.map { ListedMember(name: $0.name, hosts: $0.hosts) },
        .estimated("one on each node with the role etcd, or else control-plane")
      ),
      (
        Self.initialMembers(inventory),
        .estimated("--initial-cluster, which lacks members that joined later")
      ),
      (
        servers.count < 2
          ? [] : servers.map { ListedMember(endpoint: String($0), isHealthy: true) },
        .estimated("the etcd servers of kube-apiserver")
      ),
    ]
    (members, origin) =
      sources.first { !$0.0.isEmpty }
      ?? ([ListedMember(), ListedMember(), ListedMember()], .assumed("the usual three"))
    try ImportLimit.members.check(members.count)
    members.sort { $0.sortKey < $1.sortKey }
  }

  private static func initialMembers(_ inventory: ClusterInventory) -> [ListedMember] {
    var names: Set<Substring> = []
    let entries = inventory.configuration[.etcd, "initial-cluster"]?.split(separator: ",") ?? []
    return entries.compactMap { entry in
      let parts = entry.split(separator: "=", maxSplits: 1)
      guard parts.count == 2, names.insert(parts[0]).inserted else { return nil }
      var member = ListedMember(name: String(parts[0]))
      member.addHost(of: String(parts[1]))
      return member
    }
  }

  /// Returns the member that `scrape` comes from. Without an id, that is the one that is not a
  /// peer.
  private mutating func owner(of scrape: MetricsScrape, mayAdd: Bool) -> Int? {
    if let id = scrape.id { return members.firstIndex { $0.id == id } }
    let peers = scrape.peers.map(\.id)
    guard !peers.isEmpty else { return nil }
    let others = members.indices.filter { index in !peers.contains { $0 == members[index].id } }
    guard others.isEmpty, mayAdd else { return others.count == 1 ? others[0] : nil }
    members.insert(ListedMember(), at: 0)
    scrapes.insert([], at: 0)
    return 0
  }

  /// Returns the round trip between two members, if one of them has measured it. Of two directions
  /// with equally many samples it takes the longer, because a prober's first samples are too low.
  func roundTrip(_ a: Int, _ b: Int) -> RoundTripEstimate? {
    guard a != b else { return nil }
    let estimates = [(a, b), (b, a)].compactMap { from, to -> (Double, RoundTripEstimate)? in
      guard
        let trips = scrapes[from].last?.peers.first(where: { $0.id == members[to].id })?.roundTrips
      else { return nil }
      return RoundTripEstimate(trips).map { (trips.count - trips.zeros, $0) }
    }
    return estimates.max { ($0.0, $0.1.value) < ($1.0, $1.1.value) }?.1
  }
}

extension ListedMember {
  fileprivate var sortKey: String { name ?? hosts.first ?? "" }
}

/// A round-trip time in seconds, and the range in which it must lie.
struct RoundTripEstimate {
  var value: Double
  var range: ClosedRange<Double>
  /// Whether stalls have lengthened the samples, so that they give only an upper bound.
  var isInflated: Bool = false
}

extension RoundTripEstimate {
  /// Estimates the round trip from etcd's histogram; nil if the member has run for under a minute.
  ///
  /// Two probers write into it, and one pays for a new connection each time, so only the lower half
  /// of the samples is the round trip. Each reports a moving average that starts at zero, so its
  /// first two samples are too low (rafthttp/probing_status.go).
  init?(_ histogram: BucketHistogram) {
    guard histogram.count - histogram.zeros >= 6 else { return nil }
    let skipped = histogram.zeros + 4
    func quantile(_ fraction: Double) -> (value: Double, range: ClosedRange<Double>) {
      histogram.quantile((skipped + fraction * (histogram.count - skipped)) / histogram.count)
    }
    let (middle, upper) = (quantile(0.25), quantile(0.4))
    self.init(value: middle.value, range: middle.range.lowerBound...upper.range.upperBound)
    // The average is never below an eighth of the round trip, which is the weight of one probe.
    // Each prober has such a first sample, so a single low one proves nothing.
    let lowest = histogram.buckets.first { $0.cumulative >= histogram.zeros + 2 }
    if let bound = lowest.map({ $0.range.upperBound * 8 }), bound < range.lowerBound,
      lowest?.range.lowerBound != 0
    {
      (value, range, isInflated) = (bound, 0...bound, true)
    }
  }
}
