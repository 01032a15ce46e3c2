import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The connections between the clusters of a federation: who watches whom, and who is the hub.
public struct FederationSetup: Equatable, Sendable {
  public let strategy: FederationStrategy
  /// The hub or the broker, where there is one.
  public let center: ClusterID
  public var clusterCount: Int
  public var watches: PeerWatchSettings
  public var agents: ControllerSettings
  public var gossip = GossipRule.wan
  /// The time by which each cluster's clock is ahead of true time; zero for clusters not listed.
  public var clockOffsets: [ClusterID: SimDuration] = [:]
  /// The detector with which clusters find unreachable peers; nil to rely on watch timeouts.
  public var peerHealth: PeerHealth?
  /// The settings of the hub's controllers; nil for strategies without a hub.
  @Indirect public var placement: HubSettings?
  /// Whether member clusters export their services to each other and to the hub.
  public var sharesServices = false
  /// Whether member clusters export services only to the hub, which relays them to the others.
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
    if strategy.has(.makeMirror) { self.watches.habits = .makeMirror }
    self.agents = agents
    self.placement = placement
  }

  /// The hub, which owns all objects; nil if the strategy has no hub.
  public var authority: ClusterID? { strategy.hasHub ? center : nil }

  /// Returns whether copies of the objects of `owner` stay after those have been deleted. A hub's
  /// deletion policy does not apply to the exports of its member clusters.
  package func keepsOrphans(of owner: ClusterID?) -> Bool {
    placement?.deletion == .orphan && owner == center
  }

  /// Whether a copy never reverts to an older version or reappears after its deletion. False if
  /// mirrors are configured with flaws, or drop a change after too many retries.
  public var keepsOrder: Bool {
    watches.habits.isDisjoint(with: .careless) && watches.copyRetry?.giveUpAfter == nil
  }

  /// Returns the backoff of a mirror with `scope` whose writes are refused: that of an agent's work
  /// queue, or of a failed poll. Returns nil for other mirrors.
  func refusalBackoff(of scope: WatchScope) -> RetryPolicy? {
    if scope.hasWorks, strategy.hasPullAgents { return agents.retry }
    guard strategy.carrier == .list else { return nil }
    return RetryPolicy(base: watches.backoff.lowerBound, longest: watches.backoff.upperBound)
  }

  /// Returns the clusters that `cluster` watches, with the scope of each watch; ascending.
  func watchedClusters(of cluster: ClusterID) -> [(cluster: ClusterID, scope: WatchScope)] {
    switch strategy.topology {
    case .hub:
      if cluster == center { return serviceSources(for: cluster) }
      let orders = orderScope.map { [(cluster: center, scope: $0)] } ?? []
      return relaysServices ? orders : orders + serviceSources(for: cluster)
    case .broker: return cluster == center ? allClusters(except: cluster) : [(center, .relayed)]
    case .peers: return strategy.mirrorsPeers ? allClusters(except: cluster) : []
    }
  }

  /// Returns the clusters that watch the store of `cluster`, with the scope of each watch;
  /// ascending.
  func importers(of cluster: ClusterID) -> [(cluster: ClusterID, scope: WatchScope)] {
    switch strategy.topology {
    case .hub:
      if cluster == center { return orderScope.map { allClusters(except: cluster, $0) } ?? [] }
      guard sharesServices else { return [] }
      return relaysServices ? [(center, .own)] : allClusters(except: cluster)
    case .broker:
      return cluster == center ? allClusters(except: cluster, .relayed) : [(center, .own)]
    case .peers: return strategy.mirrorsPeers ? allClusters(except: cluster) : []
    }
  }

  /// The keys that member clusters watch in the hub's store; nil if they do not watch it.
  private var orderScope: WatchScope? {
    let relays = sharesServices && relaysServices
    if strategy.hasPullAgents { return relays ? .worksAndServices : .works }
    return relays ? .services : nil
  }

  private func allClusters(
    except cluster: ClusterID, _ scope: WatchScope = .own
  ) -> [(cluster: ClusterID, scope: WatchScope)] {
    (0..<clusterCount).map { (ClusterID($0), scope) }.filter { $0.0 != cluster }
  }

  /// Returns the other member clusters whose services `cluster` watches. The hub exports none.
  private func serviceSources(for cluster: ClusterID) -> [(cluster: ClusterID, scope: WatchScope)] {
    sharesServices ? allClusters(except: cluster).filter { $0.cluster != center } : []
  }

  /// Returns the clusters with which `cluster` exchanges messages, in ascending order.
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

  /// The cluster through which the others get each other's objects: the broker, or a hub that
  /// relays exports. It is nil if they get them directly.
  package var relay: ClusterID? {
    strategy.topology == .broker || strategy.hasHub && relaysServices ? center : nil
  }

  /// Returns whether `object` can be replicated beyond its owner. With a relay, that requires the
  /// object to be shared with the relay.
  public func reachesOthers(_ object: KeyID, _ catalogue: ObjectCatalogue) -> Bool {
    relay.map { catalogue.isShared(object, with: $0) } ?? true
  }

  /// Returns the cluster that `cluster` watches to get copies of the objects of `owner`; nil if
  /// they do not arrive through a watch.
  public func source(ofCopiesFrom owner: ClusterID, at cluster: ClusterID) -> ClusterID? {
    guard owner != cluster else { return nil }
    switch strategy.topology {
    case .hub where strategy.carrier == .push && owner == center: return nil
    case .hub: return relaysServices && cluster != center ? center : owner
    case .broker: return cluster == center ? owner : center
    case .peers: return strategy.mirrorsPeers ? owner : nil
    }
  }
}

extension FederationSetup {
  /// Returns the time since `member` last renewed its lease when a settled run begins, or nil if
  /// the hub does not judge a lease by the time of its renewal. The hub and the member must use the
  /// same age, or the first two renewals could be up to two periods apart.
  func initialLeaseAge(of member: ClusterID, seed: UInt64) -> SimDuration? {
    guard let rule = placement?.health, let renewals = rule.renewals,
      rule.trustsTimestamps
    else { return nil }
    let phases = Draws(seed: seed, .federation, 0, 6)
    return phases.phase(ofTimer: UInt64(member.index), below: renewals.period)
  }

}
