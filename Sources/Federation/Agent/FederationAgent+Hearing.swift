import SimKernel

extension FederationAgent {
  /// The time from which it has every change of `origin` whose copies it fetches itself; nil if it
  /// does not know. What a product could show as staleness: now - this.
  public func reflects(_ origin: ClusterID) -> SimTime? {
    mirror(of: origin).flatMap { mirrors[$0].reflectsAsOf }
  }

  /// Clusters that it takes for gone at `now`: by its `PeerHealth`, or else those whose objects it
  /// mirrors itself and does not hear of.
  public func unheardSources(at now: SimTime) -> ClusterSet {
    if let peers { return peers.gone }
    return ClusterSet(mirrors.filter { !$0.hears(at: now) }.map(\.origin))
  }
}
