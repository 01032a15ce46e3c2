import FedsimKeyValue

/// The pods that a hub has its members run, divided among the clusters chosen.
public struct Workload: Equatable, Sendable {
  /// The number of pods over all clusters, unless the template says otherwise.
  public var replicas: Int
  /// Whether they keep data on volumes. These stay where they are, and so do the pods (a
  /// StatefulSet); others go elsewhere with the cluster they were in (a Deployment).
  public var hasVolumes: Bool

  /// The part of the pods that each of the clusters chosen runs.
  public enum Division: String, CaseIterable, Sendable {
    /// A part, by weight: what runs stays, and the rest is divided.
    case divided
    /// As many as it has room for, on as few clusters as will do; what runs stays there.
    case aggregated
    /// All of them.
    case duplicated
  }
  public var division = Division.divided
  /// By cluster; past the end 1.
  public var weights: [Int] = []
  /// Pods that a cluster has room for, by cluster; past the end all.
  public var rooms: [Int] = []
  /// Whether a cluster keeps the share that `weights` gives it, even if others are not chosen.
  public var hasFixedShares: Bool = false

  public init(replicas: Int, hasVolumes: Bool = false) {
    precondition((0..<0xFFFF).contains(replicas), "\(replicas) replicas")
    self.replicas = replicas
    self.hasVolumes = hasVolumes
  }

  /// Pods for each of `targets`, of which `current` run. Ties go to the first, or the last if it
  /// `prefersLast`.
  func shares(of targets: [ClusterID], current: [Int], prefersLast: Bool = false) -> [Int] {
    let rooms = targets.map { room(in: $0) }
    switch division {
    case .duplicated: return rooms.map { min(replicas, $0) }
    case .aggregated:
      return ReplicaDivision.aggregated(
        replicas, rooms: rooms, current: current, prefersLast: prefersLast
      ).counts
    case .divided where hasFixedShares:
      let all = weights.indices.map {
        ReplicaDivision.Candidate(
          ClusterID($0), weight: Int64(weights[$0]), bounds: 0...room(in: ClusterID($0)))
      }
      let counts = ReplicaDivision.weighted(replicas, over: all).counts
      return targets.map { counts[Int($0.index)] }
    case .divided:
      let candidates = zip(targets, rooms).map { target, room in
        ReplicaDivision.Candidate(target, weight: Int64(weight(of: target)), bounds: 0...room)
      }
      return ReplicaDivision.rebalanced(
        current, to: replicas, over: candidates, prefersLast: prefersLast
      ).counts
    }
  }

  private func weight(of cluster: ClusterID) -> Int {
    Int(cluster.index) < weights.count ? weights[Int(cluster.index)] : 1
  }

  private func room(in cluster: ClusterID) -> Int {
    Int(cluster.index) < rooms.count ? rooms[Int(cluster.index)] : replicas
  }
}

// The identity of a workload is an `ObjectVersion`. The lower 16 bits of its counter number the
// template, and the next 16 can hold the total of its replicas. A copy's own replicas are in the
// lowest and the highest byte.
extension Value {
  /// Creates the template `number` of a workload that has `replicas` pods in all.
  public init(workloadOf hub: ClusterID, number: Int, replicas: Int, sizeInBytes: UInt32) {
    precondition(
      (1..<1 << 16).contains(number) && (0..<0xFFFF).contains(replicas),
      "template \(number) with \(replicas) replicas")
    let counter = UInt64(replicas + 1) << 16 | UInt64(number)
    self.init(ObjectVersion(origin: hub, counter: counter), sizeInBytes: sizeInBytes)
  }

  public var templateNumber: Int { Int(identity >> 24 & 0xFFFF) }

  /// The replicas of a workload over all clusters; nil if its `Workload` determines them.
  public var totalReplicas: Int? {
    let stored = Int(identity >> 40 & 0xFFFF)
    return stored == 0 ? nil : stored - 1
  }

  /// The number of pods that this copy of a workload asks its cluster to run.
  public var replicas: Int { Int((identity >> 56) << 8 | identity & 0xFF) }

  /// The template of which this is a copy.
  public var template: Value { running(0) }

  /// Returns the copy of this template that has `replicas` pods.
  public func running(_ replicas: Int) -> Value {
    let count = UInt64(UInt16(clamping: replicas))
    return Value(
      identity: (count >> 8) << 56 | identity & 0x00FF_FFFF_FFFF_FF00 | count & 0xFF,
      sizeInBytes: sizeInBytes)
  }
}
