import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Measures once a second which clusters and regions a new change could reach, and which clusters
/// run a bad version.
struct DeliveryMeter: Sendable {
  private struct BlockedTime: Sendable {
    /// The total, and the length of the period in progress, in nanoseconds.
    private(set) var total: Int64 = 0
    private(set) var current: Int64 = 0
    /// The cluster and the blocker of the latest second; nil if nothing was blocked in it.
    private(set) var cause: Labels?

    mutating func record(_ cause: Labels?) {
      self.cause = cause
      current = cause == nil ? 0 : current + 1_000_000_000
      if cause != nil { total += 1_000_000_000 }
    }
  }

  /// The clusters that can run pods, each with its index among the Kubernetes clusters and its
  /// share of the application at the start.
  private var targets: [(cluster: ClusterID, index: Int?, weight: Int)] = []
  /// Whether changes go through a hub.
  private let hasHub: Bool
  /// The time in which no cluster, and in which not every cluster and region, could be reached.
  private var whole: BlockedTime = BlockedTime()
  private var partly: BlockedTime = BlockedTime()
  /// The periods in which no cluster could be reached.
  private var outages: [ExpectRule.Window] = []
  /// The clusters that were lost as a whole, and have not been able to deploy since.
  private var lost: [ClusterID] = []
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
    var partlyCutOff: ClusterID?
    for (cluster, index, weight) in targets {
      var blocker = hasHub ? context.federation?.deliveryBlocker(of: cluster, context.engine) : nil
      var isDefective = context.federation?.pods.members.contains { $0[cluster].defect != nil }
      if let index {
        blocker =
          clusters[index].blocker(context.engine) ?? blocker
          ?? gitOps?.deliveryBlocker(of: index, clusters, context.engine)
        if blocker != nil, lost.contains(cluster) || clusters[index].isWhollyDown(context.engine) {
          blocker = .clusterLost
        }
        if blocker == nil, context.engine.disruptions.activeCount > 0,
          case (let running, let cutOff) = clusters[index].regionCounts(context.engine), cutOff > 0
        {
          if cutOff == running { blocker = .regionCutOff } else { partlyCutOff = cluster }
        }
        isDefective = clusters[index].model.hasDefectiveDeployment
      }
      if let blocker {
        closed.insert(cluster)
        found.append((cluster, blocker))
      }
      if isDefective == true { defective += weight }
    }
    lost = found.filter { $0.blocker == .clusterLost }.map(\.cluster)
    for cluster in laterWaves(behind: closed, gitOps, context) { closed.insert(cluster) }
    let blocked = targets.filter { closed.contains($0.cluster) }
    mostBlocked = max(mostBlocked, blocked.reduce(0) { $0 + $1.weight })
    mostDefective = max(mostDefective, defective)
    // A cluster that remains says more than one that is lost.
    var main = found.first { $0.blocker != .clusterLost } ?? found.first
    if main?.blocker == .clusterLost, blocked.count > found.count { main?.blocker = .earlierWave }
    let cause = main.map {
      context.engine.plan.labels(cluster: $0.cluster, kind: $0.blocker.rawValue)
    }
    var partialCause = cause
    if let partlyCutOff, main?.blocker ?? .clusterLost == .clusterLost {
      partialCause = context.engine.plan.labels(
        cluster: partlyCutOff, kind: Blocker.regionCutOff.rawValue)
    }
    partly.record(partialCause)
    whole.record(blocked.count == targets.count ? cause : nil)
    if let partialCause {
      context.engine.emit(.count(.deployPartlyBlockedBy, partialCause, 1_000_000_000))
    }
    guard let first = main, let labels = cause else { return [] }
    if whole.current > 0 {
      context.engine.emit(.count(.deployBlockedBy, labels, 1_000_000_000))
      recordOutage(at: context.now)
    }
    return blocked.map { target in
      (target.index, (found.first { $0.cluster == target.cluster } ?? first).blocker)
    }
  }

  /// Begins a period of `outages`, or extends the last one, with the second from `now`.
  private mutating func recordOutage(at now: SimTime) {
    precondition(whole.current > 0, "deployments are not blocked")
    let end = (now + .seconds(1)).nanoseconds
    if whole.current > 1_000_000_000 { outages.removeLast() }
    outages.append(ExpectRule.Window(from: end - whole.current, to: end))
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
    let times: [(Metric, parts: Metric, BlockedTime)] = [
      (.deployBlocked, .deployBlockedBy, whole),
      (.deployPartlyBlocked, .deployPartlyBlockedBy, partly),
    ]
    for (metric, parts, time) in times {
      engine.emit(.count(metric, .none, time.total))
      guard let cause = time.cause else { continue }
      engine.emit(.count(.stillBlockedBy, cause.with(outage: parts), 1))
      engine.emit(.count(.unrecovered, Labels.none.with(kind: metric.rawValue), time.current))
    }
    engine.emit(.custom(Downtime(metric: .deployBlocked, labels: .none, periods: outages)))
    for (kind, weight) in [("controlPlane", mostBlocked), ("rollout", mostDefective)] {
      engine.emit(
        .count(.blastRadius, engine.plan.labels(kind: kind), Int64(weight * 1_000_000 / total)))
    }
  }
}
