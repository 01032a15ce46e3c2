import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Measures once a second which clusters a new change could reach, and which run a bad version.
struct DeliveryMeter: Sendable {
  private struct BlockedTime: Sendable {
    /// The total, and the length of the period in progress, in nanoseconds.
    private(set) var total: Int64 = 0
    private(set) var current: Int64 = 0

    mutating func record(isBlocked: Bool) {
      current = isBlocked ? current + 1_000_000_000 : 0
      if isBlocked { total += 1_000_000_000 }
    }
  }

  /// The clusters that can run pods, each with its index among the Kubernetes clusters and its
  /// share of the application at the start.
  private var targets: [(cluster: ClusterID, index: Int?, weight: Int)] = []
  /// Whether changes go through a hub.
  private let hasHub: Bool
  /// The time in which no cluster, and in which not every cluster, could be reached.
  private var whole: BlockedTime = BlockedTime()
  private var partly: BlockedTime = BlockedTime()
  /// The highest weights of the clusters that no change could reach, and that had a bad version.
  private var mostBlocked: Int = 0
  private var mostDefective: Int = 0
  /// Since a wave began to hold up later ones: the time that has counted as blocked for each wave,
  /// and the time for which commits have really waited.
  private var heldFor: [SimDuration] = []
  private var commitsWaited: SimDuration = .zero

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

  /// Takes one sample, and returns the clusters that a change could not reach.
  mutating func sample(
    _ clusters: [HostedCluster], _ gitOps: GitOpsHost?, _ context: ClientContext
  ) -> [(cluster: Int?, blocker: Blocker)] {
    guard context.engine.isMeasuring else { return [] }
    var closed = ClusterSet()
    var found: [(cluster: ClusterID, blocker: Blocker)] = []
    var defective = 0
    for (cluster, index, weight) in targets {
      var blocker = hasHub ? context.federation?.deliveryBlocker(of: cluster, context.engine) : nil
      var isDefective = context.federation?.pods.members.contains { $0[cluster].defect != nil }
      if let index {
        blocker =
          clusters[index].blocker(context.engine) ?? blocker
          ?? gitOps?.deliveryBlocker(of: index, clusters, context.engine)
        isDefective = clusters[index].model.hasDefectiveDeployment
      }
      if let blocker {
        closed.insert(cluster)
        found.append((cluster, blocker))
      }
      if isDefective == true { defective += weight }
    }
    for cluster in laterWaves(behind: closed, gitOps, context) { closed.insert(cluster) }
    let blocked = targets.filter { closed.contains($0.cluster) }
    mostBlocked = max(mostBlocked, blocked.reduce(0) { $0 + $1.weight })
    mostDefective = max(mostDefective, defective)
    partly.record(isBlocked: !blocked.isEmpty)
    whole.record(isBlocked: !blocked.isEmpty && blocked.count == targets.count)
    guard let first = found.first else { return [] }
    let labels = context.engine.plan.labels(cluster: first.cluster, kind: first.blocker.rawValue)
    context.engine.emit(.count(.deployPartlyBlockedBy, labels, 1_000_000_000))
    if whole.current > 0 { context.engine.emit(.count(.deployBlockedBy, labels, 1_000_000_000)) }
    return blocked.map { target in
      (target.index, (found.first { $0.cluster == target.cluster } ?? first).blocker)
    }
  }

  /// Returns the clusters whose waves of a rollout would wait for one of the `closed` clusters.
  ///
  /// A pipeline with `skipAfter` holds a commit for that long at each earlier wave with a closed
  /// cluster. A wave counts as blocked for that time, or for longer if the run's commits wait so.
  private mutating func laterWaves(
    behind closed: ClusterSet, _ gitOps: GitOpsHost?, _ context: ClientContext
  ) -> [ClusterID] {
    let plan = context.engine.plan
    guard let size = plan.gitOps?.settings.wave ?? plan.federation?.placement.wave else {
      return []
    }
    let order = (hasHub ? context.federation?.rolloutOrder : nil) ?? targets.map(\.cluster)
    let waves = stride(from: 0, to: order.count, by: size).map { order.dropFirst($0).prefix(size) }
    guard waves.dropLast().joined().contains(where: closed.contains) else {
      heldFor = []
      commitsWaited = .zero
      return []
    }
    if heldFor.count != waves.count { heldFor = waves.map { _ in .zero } }
    if gitOps?.isCommitWaiting == true { commitsWaited += .seconds(1) }
    var held: [ClusterID] = []
    var closedWaves: Int64 = 0
    for (index, wave) in waves.enumerated() {
      let limit = plan.gitOps?.settings.skipAfter.map { max($0 * closedWaves, commitsWaited) }
      if closedWaves > 0, limit.map({ heldFor[index] < $0 }) ?? true {
        heldFor[index] += .seconds(1)
        held += wave
      }
      if wave.contains(where: closed.contains) { closedWaves += 1 }
    }
    return held
  }

  func finish(_ engine: Engine) {
    guard !targets.isEmpty else { return }
    let total = targets.reduce(0) { $0 + $1.weight }
    for (metric, time) in [(Metric.deployBlocked, whole), (.deployPartlyBlocked, partly)] {
      engine.emit(.count(metric, .none, time.total))
      guard time.current > 0 else { continue }
      engine.emit(.count(.unrecovered, Labels.none.with(kind: metric.rawValue), time.current))
    }
    for (kind, weight) in [("controlPlane", mostBlocked), ("rollout", mostDefective)] {
      engine.emit(
        .count(.blastRadius, engine.plan.labels(kind: kind), Int64(weight * 1_000_000 / total)))
    }
  }
}
