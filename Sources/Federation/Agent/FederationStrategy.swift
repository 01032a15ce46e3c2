/// The way in which clusters get copies of each other's objects.
public enum FederationStrategy: String, CaseIterable, Hashable, Sendable {
  /// Each cluster mirrors every other one's own objects over a watch.
  case peerWatch
  /// Everybody's objects go to a broker, which passes them on.
  case broker
  /// As peerWatch, but each cluster asks for a whole list whenever something changed.
  case snapshotDiff
  /// Each cluster tells some others what is new, who tell others; now and then two compare all
  /// they have.
  case gossip
  /// As peerWatch, by a mirror that forgets deletes, its place and its errors: etcdctl
  /// make-mirror. No recommendation.
  case naiveMirror
  /// A hub owns all objects; agents in its members fetch what is placed there.
  case hubPull
  /// A hub owns all objects, and writes them into its members.
  case hubPush

  /// Whether one cluster has a part of its own.
  public var hasCenter: Bool { self == .broker || hasHub }
  /// Whether that cluster owns all objects and places them.
  public var hasHub: Bool { self == .hubPull || self == .hubPush }
  /// Whether each cluster mirrors every other one.
  public var mirrorsPeers: Bool {
    switch self {
    case .peerWatch, .snapshotDiff, .naiveMirror: true
    case .broker, .gossip, .hubPull, .hubPush: false
    }
  }
}
