/// Chooses the services that a scenario keeps if the input has more than it can hold.
struct ServiceSelection {
  /// The classes of services, the most important first.
  private enum Rank: Comparable {
    /// A database that calls reach, or a service on the way to one.
    case leadsToDatabase
    case reached
    /// A store in the namespace of a reached service, which that service may be guessed to call.
    case nearbyStore
    case nearby
    case other
  }

  private let services: [ImportedService]
  /// The number of calls between the users and each service; nil if no call reaches it.
  private var depths: [Int?]
  /// The service through which calls first reach each service; nil for an entry.
  private var callers: [Int?]
  private var namesDatabase: [Bool]

  /// `indexes` has the service of each workload of each cluster.
  init(_ services: [ImportedService], _ clusters: [ClusterWorkloads], indexes: [[Int]]) {
    self.services = services
    depths = services.map { _ in nil }
    callers = depths
    namesDatabase = services.map(\.main.configuration.hidesDatabaseAddress)
    let routed = Set(
      zip(clusters, indexes).flatMap { own, indexes in
        own.routes.flatMap(\.backends).map { indexes[$0] }
      })
    let callable = services.indices.filter {
      [.application, .background, .proxy].contains(services[$0].role)
    }
    let exposed = callable.filter { services[$0].isExposed || routed.contains($0) }
    let proxies = callable.filter { services[$0].role == .proxy }
    let hasEntry = exposed.contains { services[$0].role != .proxy }
    let fronts = hasEntry ? exposed : callable.filter { services[$0].looksLikeFront }
    follow(from: (fronts + proxies).distinct, clusters, indexes)
  }

  /// Returns the indexes of the `count` most important services, in ascending order.
  func kept(_ count: Int) -> [Int] {
    let reached = services.indices.filter { depths[$0] != nil }
    let namespaces = Set(reached.map { services[$0].main.namespace })
    var ranks = services.indices.map { index -> Rank in
      if depths[index] != nil { return .reached }
      guard namespaces.isEmpty || namespaces.contains(services[index].main.namespace) else {
        return .other
      }
      return services[index].holdsData ? .nearbyStore : .nearby
    }
    for index in reached where services[index].isStateful || namesDatabase[index] {
      for step in sequence(first: index, next: { callers[$0] }) {
        guard ranks[step] != .leadsToDatabase else { break }
        ranks[step] = .leadsToDatabase
      }
    }
    // A caller comes before the services that only it reaches.
    let keys = services.indices.map {
      (ranks[$0], depths[$0] ?? 0, -services[$0].replicas.reduce(0, +), $0)
    }
    return services.indices.sorted { keys[$0] < keys[$1] }.prefix(count).sorted()
  }

  /// Returns whether the addresses in the input lead from the users to `service`.
  func isReached(_ service: Int) -> Bool { depths[service] != nil }

  /// Searches breadth first. Each ConfigMap is followed once, so the time is linear.
  private mutating func follow(
    from entries: [Int], _ clusters: [ClusterWorkloads], _ indexes: [[Int]]
  ) {
    var followed = clusters.map { $0.references.sources.map { _ in false } }
    var queue = entries[...]
    for entry in entries { depths[entry] = 0 }
    while let caller = queue.popFirst() {
      guard services[caller].makesCalls || services[caller].role == .proxy else { continue }
      for cluster in services[caller].homes {
        let (members, references) = (
          services[caller].groups[cluster]?.indexes ?? [], clusters[cluster].references
        )
        for number in members + members.flatMap({ references.maps[$0] })
        where !followed[cluster][number] {
          followed[cluster][number] = true
          let source = references.sources[number]
          if !source.outsideDatabases.isEmpty { namesDatabase[caller] = true }
          for target in source.targets.joined().map({ indexes[cluster][$0] })
          where depths[target] == nil && ![.tool, .loadGenerator].contains(services[target].role) {
            (depths[target], callers[target]) = (depths[caller].map { $0 + 1 }, caller)
            queue.append(target)
          }
        }
      }
    }
  }
}
