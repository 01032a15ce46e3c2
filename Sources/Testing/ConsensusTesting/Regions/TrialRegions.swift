import FedsimSwarm

/// The regions of a test's trials, and the round trips between them.
///
///     $0.regions = .roundTrips([("paris", "oslo", .milliseconds(30))])
///     $0.regions = .roundTrips(in: .milliseconds(20) ... .milliseconds(200))
///
/// The library `ClusterTesting` adds cloud regions with their measured round trips.
public struct TrialRegions: Sendable {
  private enum Choice: Sendable {
    /// All regions of a table, in their order.
    case all(RegionTable)
    /// A random selection of so many regions of a table.
    case some(Int, of: RegionTable)
    /// So many regions, with a random round trip for each pair.
    case ranged(Int, roundTrips: ClosedRange<SimDuration>)
    case invalid(problem: String)
  }

  private let choice: Choice

  private init(_ choice: Choice) { self.choice = choice }

  /// Creates a setting with all regions of `table`.
  package init(_ table: RegionTable) { choice = .all(table) }

  /// Creates a setting with `count` random regions of `table` in each trial.
  package init(_ count: Int, of table: RegionTable) { choice = .some(count, of: table) }

  /// Creates a setting that makes the test fail with `problem`.
  package init(problem: String) { choice = .invalid(problem: problem) }

  /// Returns the regions that `links` name, in the order of their first mention. Each pair of
  /// regions needs one link. The round trip within a region is at most 1 ms.
  public static func roundTrips(_ links: [(String, String, SimDuration)]) -> Self {
    var names: [String] = []
    for name in links.flatMap({ [$0.0, $0.1] }) where !names.contains(name) { names.append(name) }
    if let link = links.first(where: { $0.0 == $0.1 }) {
      return Self(problem: "regions links \(link.0) to itself; list only pairs of regions")
    }
    var problem: String?
    let table = RegionTable(names: names) { a, b in
      let matches = links.filter { Set([$0.0, $0.1]) == [names[a], names[b]] }
      if matches.count != 1, problem == nil {
        problem =
          "regions has \(matches.count) round trips between \(names[a]) and \(names[b]), "
          + "must have one for each pair"
      }
      return matches.first?.2 ?? .zero
    }
    return problem.map { Self(problem: $0) } ?? Self(table)
  }

  /// Returns regions named "region-1" and so on. Each trial draws the round trip of each pair from
  /// `range`. The round trip within a region is at most 1 ms.
  public static func roundTrips(in range: ClosedRange<SimDuration>, regions: Int = 3) -> Self {
    Self(.ranged(regions, roundTrips: range))
  }

  /// The number of regions in each trial.
  package var count: Int {
    switch choice {
    case .all(let table): table.names.count
    case .some(let count, _), .ranged(let count, _): count
    case .invalid: 0
    }
  }

  /// The range of the round trips that a trial can have.
  package var roundTrips: ClosedRange<SimDuration> {
    switch choice {
    case .all(let table), .some(_, let table): table.range
    case .ranged(_, let range): range
    case .invalid: .zero ... .zero
    }
  }

  /// The reason why no trial can have these regions; nil if they are valid.
  var problem: String? {
    if case .invalid(let problem) = choice { return problem }
    let most = if case .some(_, let table) = choice { table.names.count } else { NodeID.limit }
    guard 1...most ~= count else { return "regions has \(count) regions, must have 1 to \(most)" }
    let wrong = [roundTrips.lowerBound, roundTrips.upperBound].first {
      !(.zero ... .seconds(10) ~= $0)
    }
    return wrong.map { "regions has a round trip of \($0.text), must have 0 to 10 s" }
  }

  /// Returns the regions of the trial with this seed. There must be no `problem`.
  func table(seed: UInt64) -> RegionTable {
    var draws = Draws(seed: seed, .swarm, 24)
    switch choice {
    case .all(let table): return table
    case .some(let count, let table):
      var left = Array(table.names.indices)
      return table.selecting((0..<count).map { _ in left.remove(at: draws.index(in: left)) })
    case .ranged(let count, let range):
      let width = UInt64((range.upperBound - range.lowerBound).nanoseconds)
      return RegionTable(names: (1...count).map { "region-\($0)" }) { _, _ in
        range.lowerBound + SimDuration(nanoseconds: Int64(draws.below(width + 1)))
      }
    case .invalid(let problem): preconditionFailure(problem)
    }
  }

  /// Returns whether a trial with this setting could have the named regions of `network`.
  func allows(_ network: NetworkPlan) -> Bool {
    guard let names = network.regionNames else { return true }
    guard names.count == count, network.oneWay.allSatisfy({ $0.count == count }) else {
      return false
    }
    switch choice {
    case .all(let table), .some(_, let table):
      let indexes = names.compactMap(table.names.firstIndex)
      return table.selecting(indexes).oneWay == network.oneWay
    case .ranged(_, let range):
      let oneWay = range.lowerBound / 2...range.upperBound / 2
      return network.oneWay.enumerated().allSatisfy { a, row in
        row[..<a].allSatisfy(oneWay.contains)
      }
    case .invalid: return false
    }
  }
}

extension Draws {
  fileprivate mutating func index(in choices: [Int]) -> Int { Int(below(UInt64(choices.count))) }
}
