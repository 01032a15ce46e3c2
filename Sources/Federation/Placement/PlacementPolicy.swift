/// The properties of a member cluster that the scheduler uses.
public struct ClusterProfile: Equatable, Sendable {
  public var id: ClusterID
  public var name: String
  /// The index of the cluster's region.
  public var region: Int

  public init(id: ClusterID, name: String, region: Int) {
    (self.id, self.name, self.region) = (id, name, region)
  }
}

/// The rules by which a hub chooses the member clusters for an object.
public struct PlacementPolicy: Equatable, Sendable {
  /// The clusters that may be chosen; nil for all.
  public var allowed: ClusterSet?
  /// The number of clusters to choose. A placed object does not move if that would leave it with
  /// fewer than the lower bound.
  public var clusters: ClosedRange<Int> = 1...Int.max
  /// The number of regions to spread the clusters over, as far as possible; nil to ignore regions.
  public var regionCount: Int?
  /// The score of each cluster, by index. Clusters beyond the end score 0.
  public var weights: [Int64] = []
  /// The additional score of a cluster that already has the object.
  public var stickiness: Int64 = 0

  public init() {}

  /// Returns the score of `cluster` for an object that it does not have.
  func weight(of cluster: ClusterID) -> Int64 {
    Int(cluster.index) < weights.count ? weights[Int(cluster.index)] : 0
  }
}
