import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Measures once a second which clusters a new change could reach, and which run a bad version.
struct DeliveryMeter: Sendable {
  /// The clusters that can run pods, each with its index among the Kubernetes clusters and its
  /// share of the application at the start.
  private var targets: [(cluster: ClusterID, index: Int?, weight: Int)] = []
  /// Whether changes go through a hub.
  private let hasHub: Bool
  private var blockedSeconds: Int64 = 0
  private var partlyBlockedSeconds: Int64 = 0
  /// The highest weights of the clusters that no change could reach, and that had a bad version.
  private var mostBlocked: Int = 0
  private var mostDefective: Int = 0

  init(_ context: ClientContext) {
    let plan = context.engine.plan
    let wanted = context.federation?.pods.wanted
    hasHub = context.federation?.pods.services.isEmpty == false
    for cluster in context.engine.groups.indices {
      let index = plan.kubernetes.firstIndex { $0.group == cluster.number }
      let own = index.map { plan.kubernetes[$0] }
      let nodes = own?.podNodeCount(of: plan.groups[cluster]) ?? 0
      guard hasHub ? cluster != plan.federation?.authority : nodes > 0 else { continue }
      let weight =
        hasHub
        ? wanted?.reduce(0) { $0 + $1[cluster] }
        : own.map { $0.services.isEmpty ? nodes : $0.services.reduce(0) { $0 + $1.replicas } }
      targets.append((cluster, index, weight ?? 0))
    }
    guard targets.allSatisfy({ $0.weight == 0 }) else { return }
    for position in targets.indices { targets[position].weight = 1 }
  }

  mutating func sample(
    _ clusters: [HostedCluster], _ gitOps: GitOpsHost?, _ context: ClientContext
  ) {
    guard context.engine.isMeasuring else { return }
    var closed = ClusterSet()
    var defective = 0
    for (cluster, index, weight) in targets {
      var isOpen = !hasHub || context.federation?.canDeliver(to: cluster, context.engine) == true
      var isDefective = context.federation?.pods.members.contains { $0[cluster].defect != nil }
      if let index {
        isOpen =
          isOpen && context.engine.groups[cluster].reachableLeader != nil
          && clusters[index].model.canRollOut(at: context.now)
          && gitOps?.canDeliver(to: index, clusters, context.engine) != false
        isDefective = clusters[index].model.hasDefectiveDeployment
      }
      if !isOpen { closed.insert(cluster) }
      if isDefective == true { defective += weight }
    }
    for cluster in laterWaves(behind: closed, context) { closed.insert(cluster) }
    let weights = targets.filter { closed.contains($0.cluster) }.map(\.weight)
    let blocked = weights.reduce(0, +)
    if !weights.isEmpty { partlyBlockedSeconds += 1 }
    if !weights.isEmpty, weights.count == targets.count { blockedSeconds += 1 }
    (mostBlocked, mostDefective) = (max(mostBlocked, blocked), max(mostDefective, defective))
  }

  /// Returns the clusters whose waves of a rollout would wait for one of the `closed` clusters.
  private func laterWaves(behind closed: ClusterSet, _ context: ClientContext)
    -> ArraySlice<ClusterID>
  {
    let plan = context.engine.plan
    guard let wave = plan.gitOps?.settings.wave ?? plan.federation?.placement.wave else {
      return []
    }
    let order = (hasHub ? context.federation?.rolloutOrder : nil) ?? targets.map(\.cluster)
    return order.firstIndex(where: closed.contains).map { order.dropFirst(($0 / wave + 1) * wave) }
      ?? []
  }

  func finish(_ engine: Engine) {
    guard !targets.isEmpty else { return }
    let total = targets.reduce(0) { $0 + $1.weight }
    engine.emit(.count(.deployBlocked, .none, blockedSeconds * 1_000_000_000))
    engine.emit(.count(.deployPartlyBlocked, .none, partlyBlockedSeconds * 1_000_000_000))
    for (kind, weight) in [("controlPlane", mostBlocked), ("rollout", mostDefective)] {
      engine.emit(
        .count(.blastRadius, engine.plan.labels(kind: kind), Int64(weight * 1_000_000 / total)))
    }
  }
}
