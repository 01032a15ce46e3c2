import Controllers
import KeyValue
import SimKernel

/// The connections between the clusters of a federation: who watches whom, and who is the hub.
public struct FederationSetup: Hashable, Sendable {
  public let strategy: FederationStrategy
  /// The hub or the broker, where there is one.
  public let center: ClusterID
  public var clusterCount: Int
  public var watches: PeerWatchSettings
  public var agents: ControllerSettings
  public var gossip = GossipRule.wan
  /// The time by which each cluster's clock is ahead of true time; those not named are right.
  public var clockOffsets: [ClusterID: SimDuration] = [:]
  /// The method by which clusters notice who is gone; nil where their watches tell.
  public var peerHealth: PeerHealth?
  /// For the strategies with a hub.
  public var placement: HubSettings?
  /// Whether the members of a hub show each other, and it, the services they have.
  public var sharesServices = false
  /// Whether they show them to the hub alone, which passes them on.
  public var relaysServices = false

  public init(
    _ strategy: FederationStrategy, center: ClusterID = ClusterID(0), clusterCount: Int,
    watches: PeerWatchSettings = PeerWatchSettings(),
    agents: ControllerSettings = ControllerSettings(), placement: HubSettings? = nil
  ) {
    self.strategy = strategy
    self.center = center
    self.clusterCount = clusterCount
    self.watches = watches
    if strategy == .naiveMirror { self.watches.habits = .makeMirror }
    self.agents = agents
    self.placement = placement
  }

  /// The cluster whose clients write everything, where there is one.
  public var authority: ClusterID? { strategy.hasHub ? center : nil }

  /// Whether copies never go back to an older version, nor come back once deleted: not where
  /// mirrors have bad habits or give changes up.
  public var keepsOrder: Bool {
    watches.habits.isDisjoint(with: .careless) && watches.copyRetry?.giveUpAfter == nil
  }

  /// Whose stores `cluster` watches, and for what; ascending.
  func sources(of cluster: ClusterID) -> [(cluster: ClusterID, scope: WatchScope)] {
    switch strategy {
    case .gossip: return []
    case .hubPush, .hubPull:
      if cluster == center { return members(beside: cluster) }
      let orders = orderScope.map { [(cluster: center, scope: $0)] } ?? []
      return relaysServices ? orders : orders + members(beside: cluster)
    case .broker: return cluster == center ? others(than: cluster) : [(center, .relayed)]
    case .peerWatch, .snapshotDiff, .naiveMirror: return others(than: cluster)
    }
  }

  /// Returns the clusters that watch the store of `cluster`, with the scope of each watch;
  /// ascending.
  func importers(of cluster: ClusterID) -> [(cluster: ClusterID, scope: WatchScope)] {
    switch strategy {
    case .gossip: return []
    case .hubPush, .hubPull:
      if cluster == center { return orderScope.map { others(than: cluster, $0) } ?? [] }
      guard sharesServices else { return [] }
      return relaysServices ? [(center, .own)] : others(than: cluster)
    case .broker: return cluster == center ? others(than: cluster, .relayed) : [(center, .own)]
    case .peerWatch, .snapshotDiff, .naiveMirror: return others(than: cluster)
    }
  }

  /// What members watch in the store of their hub.
  private var orderScope: WatchScope? {
    let relays = sharesServices && relaysServices
    if strategy == .hubPull { return relays ? .worksAndServices : .works }
    return relays ? .services : nil
  }

  private func others(
    than cluster: ClusterID, _ scope: WatchScope = .own
  ) -> [(cluster: ClusterID, scope: WatchScope)] {
    (0..<clusterCount).map { (ClusterID($0), scope) }.filter { $0.0 != cluster }
  }

  /// Whose services `cluster` watches where there is a hub, which has none.
  private func members(beside cluster: ClusterID) -> [(cluster: ClusterID, scope: WatchScope)] {
    sharesServices ? others(than: cluster).filter { $0.cluster != center } : []
  }

  /// Whom `cluster` exchanges messages with; ascending.
  public func peers(of cluster: ClusterID) -> [ClusterID] {
    let knowsCenterOnly = !sharesServices || relaysServices
    if strategy.hasCenter, cluster != center, knowsCenterOnly, peerHealth == nil {
      return [center]
    }
    return (0..<clusterCount).map { ClusterID($0) }.filter { $0 != cluster }
  }

  /// The clusters whose objects `cluster` holds copies of; ascending.
  public func origins(ofCopiesAt cluster: ClusterID) -> [ClusterID] {
    if let authority { return cluster == authority ? [] : [authority] }
    return (0..<clusterCount).map { ClusterID($0) }.filter { $0 != cluster }
  }

  /// Whether others than its owner can have copies of `object`: a broker must be allowed to see
  /// what it passes on.
  public func reachesOthers(_ object: KeyID, _ catalogue: ObjectCatalogue) -> Bool {
    strategy != .broker || catalogue.isShared(object, with: center)
  }

  /// By whose watch the copies in `cluster` come that `owner` owns; nil where none does.
  public func source(ofCopiesFrom owner: ClusterID, at cluster: ClusterID) -> ClusterID? {
    guard owner != cluster else { return nil }
    switch strategy {
    case .gossip: return nil
    case .hubPush where owner == center: return nil
    case .hubPush, .hubPull: return relaysServices && cluster != center ? center : owner
    case .broker: return cluster == center ? owner : center
    case .peerWatch, .snapshotDiff, .naiveMirror: return owner
    }
  }
}
