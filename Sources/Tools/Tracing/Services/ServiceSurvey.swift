import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Chooses the change of endpoints to trace: the first one that matches the query. To the other
/// clusters, the loss or the isolation of a cluster is such a change too.
final class ServiceSurvey {
  struct Change {
    let service: Int
    let cluster: ClusterID
    let slice: KeyID
    let time: SimTime
    /// The numbers of endpoints that the other clusters could call.
    let before: Int
    var after: Int
    /// Whether the cluster has become unreachable or reachable, which it does not publish.
    var isOfWholeCluster: Bool
    /// The time of the next change in the other direction; nil if there is none.
    var undoneAt: SimTime?

    var isLoss: Bool { after < before }

    /// Returns whether `new` differs from `old` in the direction of this change.
    func isReflected(in new: Int, after old: Int) -> Bool { isLoss ? new < old : new > old }
  }

  private struct Export {
    let service: Int
    let cluster: ClusterID
    let slice: KeyID
    var count: Int = 0
    var isReachable: Bool = true
  }

  private let run: TracedRun
  private let query: TraceQuery
  private var exports: [Export] = []
  private(set) var choice: Change?
  /// The time of the first change after the chosen one.
  private(set) var next: SimTime?

  init(_ run: TracedRun, _ query: TraceQuery) throws(TraceError) {
    (self.run, self.query) = (run, query)
    let services = run.engine.plan.federation?.services ?? []
    let all = services.indices.flatMap { service in
      run.engine.groups.indices.compactMap { cluster in
        run.slice(of: service, in: cluster).map {
          Export(service: service, cluster: cluster, slice: $0)
        }
      }
    }
    let names = services.indices.filter { index in all.contains { $0.service == index } }.map {
      services[$0].name
    }
    guard !all.isEmpty else {
      let put = run.engine.plan.steps.compactMap(\.request).first { $0.object.kind == .service }
      let advice = put.map {
        "A put makes only an object. To export a service, write the step "
          + "{ at: 10s, do: export, service: \($0.object.name), from: \($0.origin) }."
      }
      throw .lacks(
        "service that a federation exports. "
          + (advice ?? "'builtin:service-failover' is an example."))
    }
    if let name = query.object, !names.contains(name) {
      throw .lacks(
        "exported service named '\(name)'. It exports: \(names.joined(separator: ", ")).")
    }
    exports = all.filter { export in
      query.object.map { $0 == services[export.service].name } ?? true
        && query.region.map { $0 == run.engine.region(of: export.cluster) } ?? true
        && query.group != export.cluster.number
    }
    exports.indices.forEach(update)
  }

  func consume(_ event: RunEvent) {
    switch event {
    case .timeline(let event) where event.fault >= 0: exports.indices.forEach(update)
    case .system(.endpointsChanged(let service, let cluster)):
      if let index = exports.firstIndex(where: { $0.service == service && $0.cluster == cluster }) {
        update(index)
      }
    default: break
    }
  }

  private func update(_ index: Int) {
    let (old, now) = (exports[index], run.engine.now)
    let region = run.engine.region(of: old.cluster)
    let service = run.engine.plan.federation?.services[old.service]
    let exportedAt = service?.exportedAt[old.cluster.number]
    // The steps of an isolated cluster are changes of their own, which the partition holds up.
    let hasSteps = service?.backend(in: old.cluster.number)?.mostByStep != nil
    let isReachable =
      !run.engine.lostRegions[region] && (hasSteps || !run.engine.isIsolated(region))
    let count =
      isReachable && now >= .zero + (exportedAt ?? .zero)
      ? run.readyEndpoints(of: old.service, in: old.cluster) : 0
    (exports[index].count, exports[index].isReachable) = (count, isReachable)
    guard count != old.count, now > .zero, now >= query.time ?? .zero else { return }
    guard let chosen = choice else {
      choice = Change(
        service: old.service, cluster: old.cluster, slice: old.slice, time: now, before: old.count,
        after: count,
        isOfWholeCluster: isReachable != old.isReachable)
      return
    }
    if now - chosen.time >= .milliseconds(1) { next = next ?? now }
    guard chosen.slice == old.slice else { return }
    if !chosen.isReflected(in: count, after: old.count) {
      choice?.undoneAt = chosen.undoneAt ?? now
    } else if now == chosen.time {
      choice?.after = count
    }
  }
}
