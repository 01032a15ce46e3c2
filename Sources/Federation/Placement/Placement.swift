import SimKernel

/// The result of a placement.
public enum PlacementOutcome: Hashable, Sendable {
  /// In order of merit.
  case placed([ClusterID])
  /// Nothing fits (condition Scheduled=False); try again in 1 to 10 s.
  case nothingFits(PlacementRemovals)
}

/// Clusters each filter removed, in the last group tried.
public struct PlacementRemovals: Hashable, Sendable {
  public var affinity = 0
  public var excluded = 0
  public var taint = 0
  public var kind = 0
  /// Passed all filters, but too few of them, or in too few places.
  public var spread = 0
  public init() {}
}

extension PlacementPolicy {
  /// Chooses among `profiles` for an object of `kind` that now stands in `current`. Deterministic;
  /// ties go to the first name. O(n log n) a group.
  public func place(
    _ kind: ResourceKind, among profiles: [ClusterProfile], current: ClusterSet = ClusterSet()
  ) -> PlacementOutcome {
    ClusterScheduler(self, kind, among: profiles).place(current: current)
  }

  /// Whether `profile` passes every filter of `group` (the test of invariant F11).
  public func passes(
    _ profile: ClusterProfile, _ kind: ResourceKind, _ group: Affinity,
    _ removals: inout PlacementRemovals
  ) -> Bool {
    let hasName = group.clusters?.contains(profile.id) ?? true
    guard hasName, group.labels.allSatisfy({ profile.labels[$0.path] == $0.value }) else {
      removals.affinity += 1
      return false
    }
    guard !excluded.contains(profile.id) else {
      removals.excluded += 1
      return false
    }
    guard profile.taints.allSatisfy({ tolerations.contains($0) }) else {
      removals.taint += 1
      return false
    }
    guard profile.kinds.contains(kind) else {
      removals.kind += 1
      return false
    }
    return true
  }

  /// The worth of a cluster, wherever the object stands now.
  func worth(of profile: ClusterProfile) -> Int64 {
    let index = Int(profile.id.index)
    var worth = index < score.staticWeights.count ? score.staticWeights[index] : 0
    worth += score.perFreeReplica * Int64(profile.freeReplicas)
    return worth - score.perMillisecondOfRoundTrip * (profile.roundTrip.nanoseconds / 1_000_000)
  }
}

extension ClusterProfile {
  func place(_ domain: PlacementPolicy.Spread.Domain) -> Symbol {
    switch domain {
    case .zone: zone
    case .region: region
    case .provider: provider
    }
  }
}
