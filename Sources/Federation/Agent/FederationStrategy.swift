/// The method by which objects are replicated between clusters.
public enum FederationStrategy: String, CaseIterable, Hashable, Sendable {
  /// Each cluster watches every other one and mirrors that cluster's own objects.
  case peerWatch
  /// A broker mirrors the objects of all clusters, and the others watch the broker.
  case broker
  /// Like `peerWatch`, but each cluster fetches a complete list whenever something has changed.
  case snapshotDiff
  /// Clusters forward changes to random peers, and periodically compare their full state in pairs.
  case gossip
  /// Like `peerWatch`, with the flaws of etcdctl make-mirror: it misses deletions, cannot resume,
  /// and stops silently. It is not recommended.
  case naiveMirror
  /// A hub owns all objects, and an agent in each member cluster fetches those assigned to it.
  case hubPull
  /// A hub owns all objects and writes them into its member clusters.
  case hubPush

  /// Whether one cluster has a special role, as a hub or a broker.
  public var hasCenter: Bool { self == .broker || hasHub }
  /// Whether one cluster owns all objects and assigns them to the others.
  public var hasHub: Bool { self == .hubPull || self == .hubPush }
  /// Whether each cluster mirrors every other one.
  public var mirrorsPeers: Bool {
    switch self {
    case .peerWatch, .snapshotDiff, .naiveMirror: true
    case .broker, .gossip, .hubPull, .hubPush: false
    }
  }
}
