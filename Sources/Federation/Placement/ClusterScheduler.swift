import SimKernel

/// A placement policy held against the clusters of a federation, for objects of one kind: filters
/// and scores once, and then places object after object.
public struct ClusterScheduler: Sendable {
  private struct Candidate: Sendable {
    var id: ClusterID
    var worth: Int64
    /// Its place in the order of names.
    var rank: Int
    var place: Symbol?
    /// The value that is mixed with an object's lot for the draw between candidates.
    var salt: UInt64
  }

  private let policy: PlacementPolicy
  /// By group of the policy, those that pass its filters.
  private let groups: [[Candidate]]
  private let removals: PlacementRemovals

  /// O(n log n + groups x n).
  public init(_ policy: PlacementPolicy, _ kind: ResourceKind, among profiles: [ClusterProfile]) {
    self.policy = policy
    let byName = profiles.sorted { a, b in a.name != b.name ? a.name < b.name : a.id < b.id }
    var last = PlacementRemovals()
    groups = (policy.groups.isEmpty ? [PlacementPolicy.Affinity()] : policy.groups).map { group in
      last = PlacementRemovals()
      return byName.enumerated().compactMap { rank, profile in
        guard policy.passes(profile, kind, group, &last) else { return nil }
        return Candidate(
          id: profile.id, worth: policy.worth(of: profile), rank: rank,
          place: policy.spread.map { profile.place($0.domain) },
          salt: mixed(UInt64(profile.id.index) &+ 1))
      }
    }
    removals = last
  }

  /// Chooses for an object that now stands in `current`, without the clusters of `avoided`.
  ///
  /// Ties go to the first name; with a `lot`, which is the object's own, they are drawn, so that
  /// many objects spread evenly and few move when a cluster comes or goes (Thaler, Ravishankar
  /// 1998, highest random weight). `orFewer`: all that there are, if the policy wants more.
  /// O(n x clusters chosen), with a spread O(n log n).
  public func place(
    current: ClusterSet = ClusterSet(), avoiding avoided: ClusterSet = ClusterSet(),
    lot: UInt64? = nil, orFewer: Bool = false
  ) -> PlacementOutcome {
    var passing = 0
    for group in groups {
      let ranked = best(of: group, current, avoided, lot)
      if let chosen = chosen(from: ranked, orFewer: orFewer) { return .placed(chosen) }
      passing = group.count
    }
    var removals = removals
    removals.spread = passing
    return .nothingFits(removals)
  }

  /// The candidates in order of merit, as many as can matter.
  private func best(
    of group: [Candidate], _ current: ClusterSet, _ avoided: ClusterSet, _ lot: UInt64?
  ) -> [Candidate] {
    typealias Entry = (candidate: Candidate, worth: Int64, draw: UInt64)
    func precedes(_ a: Entry, _ b: Entry) -> Bool {
      if a.worth != b.worth { return a.worth > b.worth }
      return a.draw != b.draw ? a.draw > b.draw : a.candidate.rank < b.candidate.rank
    }
    let most = policy.spread == nil ? min(policy.clusters.upperBound, group.count) : group.count
    var best: [Entry] = []
    best.reserveCapacity(most + 1)
    // What the last of a full list has: all but a few of a thousand candidates stop at it.
    var bar = (worth: Int64.min, draw: UInt64.min)
    for candidate in group {
      let isHere = policy.score.steadiness != 0 && current.contains(candidate.id)
      let draw = lot.map { mixed($0 ^ candidate.salt) } ?? 0
      let worth = candidate.worth + (isHere ? policy.score.steadiness : 0)
      if (worth, draw) < bar || avoided.contains(candidate.id) { continue }
      let entry = (candidate, worth, draw)
      if best.count == most {
        guard let last = best.last, precedes(entry, last) else { continue }
        best.removeLast()
      }
      // From the back: most draws fall behind the best few.
      var place = best.count
      if most > 16 {
        place = best.partition(by: entry, precedes)
      } else {
        while place > 0, precedes(entry, best[place - 1]) { place -= 1 }
      }
      best.insert(entry, at: place)
      if best.count == most, let last = best.last { bar = (last.worth, last.draw) }
    }
    return best.map(\.candidate)
  }

  /// The best within the bounds, or nil when they cannot be kept: the places of the best clusters
  /// first, one cluster in each, then the best that are left in those places.
  private func chosen(from ranked: [Candidate], orFewer: Bool) -> [ClusterID]? {
    var (chosen, rest): ([Int], [Int]) = ([], [])
    if let spread = policy.spread {
      var places: [Symbol?] = []
      for (i, candidate) in ranked.enumerated() {
        if places.contains(candidate.place) {
          rest.append(i)
        } else if places.count < min(spread.places.upperBound, policy.clusters.upperBound) {
          places.append(candidate.place)
          chosen.append(i)
        }
      }
      guard places.count >= spread.places.lowerBound else { return nil }
    } else {
      rest = Array(ranked.indices)
    }
    let most = min(policy.clusters.upperBound, ranked.count)
    chosen = (chosen + rest.prefix(max(0, most - chosen.count))).sorted()
    guard chosen.count >= (orFewer ? 1 : max(1, policy.clusters.lowerBound)) else { return nil }
    return chosen.map { ranked[$0].id }
  }
}

extension Array {
  /// Returns the place of `element` in an array in the order of `precedes`. O(log n).
  fileprivate func partition(
    by element: Element, _ precedes: (Element, Element) -> Bool
  ) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if precedes(element, self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
