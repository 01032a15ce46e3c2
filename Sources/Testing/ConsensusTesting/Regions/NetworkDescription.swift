/// The lines of a failure report that describe a trial's regions and round trips.
struct NetworkDescription {
  private let trial: Trial
  private let names: [String]
  /// The regions that have a node or a client.
  private let used: [Int]

  init(_ trial: Trial) {
    self.trial = trial
    let regions = trial.network.oneWay.indices
    names = trial.network.regionNames ?? regions.map { "region-\($0 + 1)" }
    let ofNodes = (0..<trial.nodes).map { trial.network.region(of: NodeID($0)) }
    used = regions.filter { region in
      ofNodes.contains(region) || trial.clients.contains { $0.region == region }
    }
  }

  /// The line that says where the nodes and clients are.
  var placement: String {
    let regions = used.map { region in
      let nodes = (0..<trial.nodes).map { NodeID($0) }.filter {
        trial.network.region(of: $0) == region
      }
      let clients = trial.clients.filter { $0.region == region }
      let inhabitants = nodes.map { "\($0)" } + clients.map { "c\($0.id)" }
      return inhabitants.joined(separator: ", ") + " in \(names[region])"
    }
    return "regions   " + regions.joined(separator: "; ")
  }

  /// One line for the round trip of each pair of regions, or for that within the only region.
  var roundTrips: [String] {
    let pairs = used.flatMap { a in used.filter { $0 > a }.map { (a, $0) } }
    let links = pairs.isEmpty ? used.map { ($0, $0) } : pairs
    return links.enumerated().map { number, link in
      (number == 0 ? "distance  " : "          ") + describe(link.0, link.1)
    }
  }

  /// The average time of a sync.
  var sync: SimDuration { trial.disk.syncMinimum + trial.disk.syncMean }

  var longestRoundTrip: SimDuration {
    used.flatMap { a in used.map { roundTrip(a, $0) } }.max() ?? .zero
  }

  /// The line with the other delays that add to a request's latency.
  var delays: String {
    "delays    on average, a sync takes \(sync.roundedText) and jitter adds "
      + "\(trial.network.jitter.roundedText) to a message"
  }

  /// Names the shortest round trip in which any member hears from a majority of the initial
  /// members; nil if one member is a majority.
  var fastestQuorum: String? {
    guard trial.members > 1 else { return nil }
    let regions = (0..<trial.members).map { trial.network.region(of: NodeID($0)) }
    let links = regions.indices.map { member in
      let own = regions[member]
      var others = regions
      others.remove(at: member)
      others.sort { roundTrip(own, $0) < roundTrip(own, $1) }
      return (own, others[trial.members / 2 - 1])
    }
    let fastest = links.min { roundTrip($0.0, $0.1) < roundTrip($1.0, $1.1) }
    return fastest.map { describe($0.0, $0.1) }
  }

  private func roundTrip(_ a: Int, _ b: Int) -> SimDuration {
    trial.network.oneWay[a][b] + trial.network.oneWay[b][a]
  }

  private func describe(_ a: Int, _ b: Int) -> String {
    let place = a == b ? "within \(names[a])" : "between \(names[a]) and \(names[b])"
    return "a round trip of \(roundTrip(a, b).roundedText) \(place)"
  }
}

extension SimDuration {
  /// The duration with at most three significant digits.
  var roundedText: String {
    var unit: Int64 = 1
    while nanoseconds / unit >= 1_000 { unit *= 10 }
    return SimDuration(nanoseconds: (nanoseconds + unit / 2) / unit * unit).text
  }
}
