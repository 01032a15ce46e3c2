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
}

// All other code asks a strategy for these properties, and does not compare it with a name.
extension FederationStrategy {
  /// Which clusters exchange objects.
  package enum Topology: Sendable {
    /// Each cluster owns its objects, and exchanges them with every other one.
    case peers
    /// Each cluster owns its objects, and one cluster relays them.
    case broker
    /// One cluster owns all objects, and assigns them to the others.
    case hub
  }

  /// How a change travels to another cluster.
  package enum Carrier: Sendable {
    /// The importer watches the source, or fetches complete lists from it.
    case watch, list
    /// The source writes into the importer, or tells random peers.
    case push, gossip
  }

  /// How clusters without a hub find that others are gone, beyond the silence of a watch.
  package enum Detector: Sendable {
    case none
    /// They probe each other as Submariner does, or as the preset says, if it does.
    case submarinerProbes, presetProbes
    case swim
  }

  /// The settings that only some strategies have.
  package struct Features: OptionSet, Sendable {
    package let rawValue: UInt8
    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// One cluster can be named as the primary, which is then the only writer.
    package static var primary: Self { Self(rawValue: 1) }
    /// Each node can open watches of its own.
    package static var watchers: Self { Self(rawValue: 2) }
    /// A mirror can periodically compare its copies with their source.
    package static var comparisons: Self { Self(rawValue: 4) }
    /// The mirror is etcdctl make-mirror, which runs as a process beside etcd and has its flaws.
    package static var makeMirror: Self { Self(rawValue: 8) }
  }

  private struct Declaration {
    let topology: Topology
    let carrier: Carrier
    var detector: Detector = .none
    var features: Features = []
  }

  @inline(__always) private var declaration: Declaration {
    switch self {
    case .peerWatch:
      Declaration(
        topology: .peers, carrier: .watch, detector: .presetProbes,
        features: Features.watchers.union(.comparisons))
    case .broker:
      Declaration(
        topology: .broker, carrier: .watch, detector: .submarinerProbes, features: .comparisons)
    case .snapshotDiff:
      Declaration(topology: .peers, carrier: .list, detector: .swim, features: .primary)
    case .gossip: Declaration(topology: .peers, carrier: .gossip, detector: .swim)
    case .naiveMirror: Declaration(topology: .peers, carrier: .watch, features: .makeMirror)
    case .hubPull: Declaration(topology: .hub, carrier: .watch)
    case .hubPush: Declaration(topology: .hub, carrier: .push)
    }
  }

  package var topology: Topology { declaration.topology }
  package var carrier: Carrier { declaration.carrier }
  package var detector: Detector { declaration.detector }
  package func has(_ feature: Features) -> Bool { declaration.features.contains(feature) }

  /// Whether one cluster has a special role, as a hub or a broker.
  public var hasCenter: Bool { topology != .peers }
  /// Whether one cluster owns all objects and assigns them to the others.
  public var hasHub: Bool { topology == .hub }
  /// Whether each cluster mirrors every other one.
  public var mirrorsPeers: Bool { topology == .peers && carrier != .gossip }
  /// Whether an agent in each member cluster fetches what a hub has assigned to it.
  package var hasPullAgents: Bool { hasHub && carrier == .watch }
  /// Whether the agent of each cluster watches the own objects of every other one.
  package var watchesPeers: Bool { topology == .peers && carrier == .watch && !has(.makeMirror) }
}
