import FedsimFederation

/// A correct federation that trials test: a replication strategy, and the options used with it.
public enum FederationDesign: String, CaseIterable, Sendable {
  case peerWatch, broker, hubPull, hubPush, snapshotDiff, gossip
  /// A pulling or pushing hub with foreground deletion, or with orphan deletion.
  case finalizers, pushedFinalizers, orphans, pushedOrphans
  /// Mirrors that list again after a timeout or a restart, as client-go's informers do.
  case informers
  /// A pulling or pushing hub like Karmada's. It limits its write rate, completes a removal before
  /// it creates the Work again, evicts unreachable clusters, and relays services.
  case karmada, pushedKarmada
  /// `hubPull`, `hubPush`, `karmada` and `pushedKarmada` with a hub that waits for ready pods, and
  /// with controllers that stop and start while their cluster's store keeps running.
  case pods, pushedPods, karmadaPods, pushedKarmadaPods

  var strategy: FederationStrategy {
    switch self {
    case .peerWatch, .informers: .peerWatch
    case .broker: .broker
    case .snapshotDiff: .snapshotDiff
    case .gossip: .gossip
    case .hubPull, .finalizers, .orphans, .karmada, .pods, .karmadaPods: .hubPull
    case .hubPush, .pushedFinalizers, .pushedOrphans, .pushedKarmada, .pushedPods,
      .pushedKarmadaPods:
      .hubPush
    }
  }

  var deletion: DeletionPolicy {
    switch self {
    case .finalizers, .pushedFinalizers: .foreground
    case .orphans, .pushedOrphans: .orphan
    default: .background
    }
  }

  var isKarmada: Bool {
    self == .karmada || self == .pushedKarmada || self == .karmadaPods || self == .pushedKarmadaPods
  }

  /// Whether clusters know each other's services directly, so that they know which cluster is
  /// unresponsive, or through a hub that has no service itself.
  var checksDiscovery: Bool { isKarmada || strategy.watchesPeers }

  /// Whether member clusters run pods and report their readiness.
  var tracksReadiness: Bool {
    self == .pods || self == .pushedPods || self == .karmadaPods || self == .pushedKarmadaPods
  }

  /// Whether member clusters revert manual edits to their copies.
  var correctsDrift: Bool { strategy.hasHub && deletion != .orphan }
}
