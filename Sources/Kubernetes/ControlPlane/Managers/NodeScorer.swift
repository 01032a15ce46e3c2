import FedsimSimKernel

/// The scheduler's default scores: the spread of a ReplicaSet over hosts and zones with a weight of
/// 2, and free resources with a weight of 1 (pkg/scheduler/apis/config/v1/default_plugins.go).
///
/// Pods have no resources here, so each takes an equal share of a node's room for pods.
struct NodeScorer: Sendable {
  /// The zone of each node, numbered from 0.
  private let zones: [Int]
  /// The score of a node's free room, by its number of pods.
  private let roomScores: [Int]
  private var draws: Draws
  /// The pods of the ReplicaSet on each node and in each zone. All are zero between two calls.
  private var onNode: [Int]
  private var inZone: [Int]

  init(_ layout: KubernetesLayout, _ settings: KubernetesSettings, draws: Draws) {
    zones = layout.zoneOfEachNode(hasLabels: settings.hasZoneLabels)
    let room = settings.maxPods
    (roomScores, self.draws) = ((0..<room).map { 100 * (room - $0 - 1) / room }, draws)
    onNode = zones.map { _ in 0 }
    inZone = Array(repeating: 0, count: (zones.max() ?? 0) + 1)
  }

  /// Returns a random one of the nodes in `feasible` with the highest score; nil if there is none.
  ///
  /// - Parameters:
  ///   - podCounts: The number of pods on each node of the cluster.
  ///   - siblings: The node of each pod that the ReplicaSet already has.
  mutating func best(among feasible: [Int], podCounts: [Int], siblings: [Int]) -> Int? {
    let penalties = spreadPenalties(of: feasible, siblings: siblings)
    guard let least = penalties.min(), let most = penalties.max() else { return nil }
    var (best, highest, ties): (Int?, Int, UInt64) = (nil, -1, 0)
    let spreadScores = (least...most).map { 100 * (most + least - $0) / most }
    for (node, penalty) in zip(feasible, penalties) {
      let score = 2 * spreadScores[penalty - least] + roomScores[podCounts[node]]
      guard score >= highest else { continue }
      (ties, highest) = (score > highest ? 1 : ties + 1, score)
      if draws.below(ties) == 0 { best = node }
    }
    return best
  }

  /// Returns the raw scores of PodTopologySpread, which are positive and lower for better nodes.
  /// Its default constraints have a maxSkew of 3 for hosts and of 5 for zones (scoring.go).
  private mutating func spreadPenalties(of feasible: [Int], siblings: [Int]) -> [Int] {
    var isZoneFeasible = inZone.map { _ in false }
    for node in feasible { isZoneFeasible[zones[node]] = true }
    let hostWeight = exactLog(Double(feasible.count + 2))
    let zoneWeight = exactLog(Double(isZoneFeasible.count { $0 } + 2))
    for node in siblings {
      onNode[node] += 1
      inZone[zones[node]] += 1
    }
    defer { for node in siblings { (onNode[node], inZone[zones[node]]) = (0, 0) } }
    func penalty(onNode: Int, inZone: Int) -> Int {
      Int((Double(onNode) * hostWeight + 2 + Double(inZone) * zoneWeight + 4).rounded())
    }
    // Most nodes of a large cluster have no pod of the ReplicaSet.
    let usual = inZone.map { penalty(onNode: 0, inZone: $0) }
    return feasible.map {
      onNode[$0] == 0 ? usual[zones[$0]] : penalty(onNode: onNode[$0], inZone: inZone[zones[$0]])
    }
  }
}
