import FedsimSimKernel

/// A layout: where the members of one cluster, or of several, run.
public struct Topology: Equatable, Sendable {
  public enum Shape: Hashable, Sendable {
    /// One cluster in the zones of one region.
    case zones
    /// One cluster with a voter at each site.
    case stretched
    /// A cluster at each site. The clusters watch each other, and clients stay with their own.
    case federated
    /// A cluster at each site, where every cluster may write every object and clients fail over.
    case failover
    /// The user's own scenario.
    case current
  }

  public var shape: Shape
  /// The sites with voters, the leader's first.
  public var sites: [Site]
  /// The sites with a learner, which serves serializable reads locally.
  public var learners: [Site]

  public init(_ shape: Shape, sites: [Site], learners: [Site] = []) {
    (self.shape, self.sites, self.learners) = (shape, sites, learners)
  }

  /// Whether an existing product provides it, which none does for federated etcd clusters.
  public var isProduct: Bool { shape != .federated && shape != .failover }

  /// The name of its scenario file without the extension: "stretched-3", "federated-failover".
  public var name: String {
    switch shape {
    case .zones: "three-zones"
    case .stretched: "stretched-\(sites.count)" + (learners.isEmpty ? "" : "-learner")
    case .federated: "federated-peers"
    case .failover: "federated-failover"
    case .current: "current"
    }
  }

  /// Returns a description that can stand in a sentence.
  public func title(for request: PlanningRequest) -> String {
    func siteListText(_ sites: [Site]) -> String {
      let names = sites.map(request.shortName)
      return names.dropLast().joined(separator: ", ") + (names.count > 1 ? " and " : "")
        + (names.last ?? "")
    }
    switch shape {
    case .zones: return "one cluster in three zones of \(siteListText(sites))"
    case .stretched:
      let more =
        learners.isEmpty
        ? ""
        : ", with \(learners.count == 1 ? "a learner" : "learners") in \(siteListText(learners))"
      return "one cluster stretched over \(siteListText(sites))\(more)"
    case .federated: return "federated clusters in \(siteListText(sites)), without client failover"
    case .failover: return "federated clusters in \(siteListText(sites)), with client failover"
    case .current: return "today's layout in \(siteListText(sites))"
    }
  }

  /// Returns the heartbeat interval that etcd's tuning guide gives for the longest round trip
  /// between voters, rounded up to 10 ms and never below the default. Ten heartbeats are the
  /// election timeout.
  package static func heartbeat(forRoundTrip nanoseconds: Int64) -> SimDuration {
    .milliseconds(max(100, (nanoseconds + 9_999_999) / 10_000_000 * 10))
  }
}
