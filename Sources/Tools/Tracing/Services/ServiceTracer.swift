import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Follows one change of a service's endpoints until the lookups in the other clusters return it.
final class ServiceTracer {
  /// What one cluster and its callers know of the changed endpoints.
  struct Importer {
    /// The number of those endpoints that a lookup returned before the change.
    var listed: Int = 0
    var wasWithdrawn: Bool = false
    /// The time at which it withdrew the exporter as unreachable, or stopped doing so.
    var judgedAt: SimTime?
    /// The time from which its lookups reflect the change.
    var discoveredAt: SimTime?
    /// The number that each load's callers got last before the change. Never iterated.
    var earlierAnswers: [Int?: Int] = [:]
    var firstNewAnswer: SimTime?
    var lastOldAnswer: (time: SimTime, ignoresTTL: Bool)?
    var failures: (count: Int, last: SimTime, cause: String)?
  }

  let change: ServiceSurvey.Change
  let copies: CopyTracer
  private(set) var importers: [Importer]
  /// The time at which the exporter marked a node NotReady, if it published the change only then.
  private(set) var markedAt: SimTime?
  /// Whether the exporter's etcd had no leader while the change was not published.
  private(set) var wasLeaderless: Bool = false
  private let run: TracedRun

  init(_ run: TracedRun, _ change: ServiceSurvey.Change) {
    (self.run, self.change) = (run, change)
    copies = CopyTracer(run, change.slice, from: change.cluster, dueAt: nil)
    importers = run.engine.plan.groups.map { _ in Importer() }
  }

  /// Records what each cluster knows. The run must have stopped just before the change.
  func begin() {
    for cluster in run.engine.groups.indices {
      importers[cluster.number].listed = listedEndpoints(in: cluster)
      importers[cluster.number].wasWithdrawn = run.hasWithdrawn(change.cluster, in: cluster)
    }
  }

  private func listedEndpoints(in cluster: ClusterID) -> Int {
    run.listedEndpoints(of: change.service, from: change.cluster, in: cluster)
  }

  func consume(_ runEvent: RunEvent) {
    guard case .system(let event) = runEvent else { return }
    defer { copies.consume(runEvent) }
    let (now, period) = (run.engine.now, change.time..<(change.undoneAt ?? .distantFuture))
    switch event {
    case .lookedUp(change.service, let endpoints, let cluster, let load, let ignoresTTL):
      let count = endpoints.first { $0.site == change.cluster.number }?.count ?? 0
      if now < change.time { importers[cluster.number].earlierAnswers[load] = count }
      guard period.contains(now) else { return }
      update(cluster)
      let old = importers[cluster.number].earlierAnswers[load] ?? importers[cluster.number].listed
      if change.isReflected(in: count, after: old) {
        importers[cluster.number].firstNewAnswer = importers[cluster.number].firstNewAnswer ?? now
      } else if count > 0
        || !change.isLoss && load.map({ run.engine.plan.loads[$0].endpointsIn == nil }) ?? true
      {
        importers[cluster.number].lastOldAnswer = (now, ignoresTTL)
      }
    case .callFailed(let load, let began, let cause, change.service) where period.contains(began):
      let index = run.cluster(ofLoad: load).number
      let known = importers[index].failures ?? (0, began, cause)
      importers[index].failures = (
        known.count + 1, max(known.last, began), began < known.last ? known.cause : cause
      )
    case _ where now < change.time: break
    case .object(.copied, let cluster)
    where copies.routes[cluster.number].copy == nil && copies.dueAt != nil:
      update(cluster)
    case _ where !period.contains(now): break
    case .object(.written(let write), _) where copies.dueAt == nil && !change.isOfWholeCluster:
      if change.isReflected(in: write.endpoints ?? 0, after: change.before) { copies.dueAt = now }
    case .measured(.nodesNotReadyAfter, let labels, _)
    where copies.dueAt == nil && !change.isOfWholeCluster:
      if labels[.cluster] == run.engine.name(of: change.cluster) { markedAt = now }
    case .watch(_, _, let cluster), .judged(_, _, let cluster), .object(.copied, let cluster):
      update(cluster)
    case .sampled:
      if copies.dueAt == nil, run.engine.groups[change.cluster].reachableLeader == nil {
        wasLeaderless = true
      }
      run.engine.groups.indices.forEach(update)
    default: break
    }
  }

  private func update(_ cluster: ClusterID) {
    let known = importers[cluster.number]
    guard known.discoveredAt == nil, cluster != change.cluster else { return }
    if known.judgedAt == nil, known.wasWithdrawn != change.isLoss,
      run.hasWithdrawn(change.cluster, in: cluster) == change.isLoss
    {
      importers[cluster.number].judgedAt = run.engine.now
    }
    if change.isReflected(in: listedEndpoints(in: cluster), after: known.listed) {
      importers[cluster.number].discoveredAt = run.engine.now
    }
  }
}
