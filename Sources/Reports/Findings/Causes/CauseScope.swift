import FedsimResults
import FedsimSimKernel

/// The period and the place of a harm. Only what was measured there can be its cause.
package struct CauseScope {
  /// The phases of the run; nil for all of it.
  var phases: [RunPhase]?
  /// The etcd cluster that the clients use; nil for any.
  package var cluster: String?
  /// The regions through which their requests pass; nil for all.
  package var regions: [String]?
  /// A filter for each cluster that serves their requests, or one that matches all clusters.
  var servingClusters: [Labels] = [.none]

  package static let wholeRun: CauseScope = CauseScope()

  var clusterFilter: Labels { cluster.map { Labels(.cluster, $0) } ?? .none }

  /// Returns the records of `metric` in the period, without those of links that lie elsewhere.
  package func records(of metric: Metric, in run: SeedResult) -> [MetricRecord] {
    let all = phases.map { run.records(of: metric, in: $0) } ?? run.wholeRunRecords(metric)
    return all.filter { record in
      let ends = [record.labels[.from], record.labels[.to]].compactMap(\.self)
      return regions.map { ends.allSatisfy($0.contains) } ?? true
    }
  }

  /// Returns whether `time` lies in the period.
  package func contains(_ time: Int64, of run: SeedResult) -> Bool {
    phases?.contains(run.phase(at: time)) ?? true
  }

  /// Returns the length of the period in the first run of `outcome`, in nanoseconds.
  package func length(in outcome: Outcome) -> Int64 {
    if let period = outcome.focus, phases == [.after] {
      return (outcome.runs[0].reach(of: period).totalLength) &- period.length
    }
    guard let phases, let faults = outcome.runs.first?.disturbances, !faults.isEmpty else {
      return outcome.duration
    }
    let disturbed = faults.reduce(0) { $0 &+ $1.to &- $1.from }
    let lengths: [RunPhase: Int64] = [
      .normal: faults[0].from, .fault: disturbed,
      .after: outcome.duration &- faults[0].from &- disturbed,
    ]
    return phases.reduce(0) { $0 &+ (lengths[$1] ?? 0) }
  }
}

extension CauseScope {
  /// Creates the scope of the clients in `region` that use `cluster`.
  init(_ phase: RunPhase?, cluster: String?, region: String?, in outcome: Outcome) {
    self.init(phases: phase.map { [$0] }, cluster: cluster)
    guard let cluster, let region else { return }
    // A federation with a hub forwards writes to it, but kubectl names the cluster that it uses.
    let hub = outcome.hasData(.nodesTotal) ? nil : outcome.configuration.hub
    let used = outcome.clusters.filter { [cluster, hub].contains($0.name) }
    let homes = used.flatMap(\.members).compactMap(outcome.regionIndex(ofMember:))
    servingClusters = used.map { Labels(.cluster, $0.name) }
    regions = [region] + homes.map { outcome.regions[$0] }
  }
}

extension SeedResult {
  /// Returns the phase of the run at `time`.
  package func phase(at time: Int64) -> RunPhase {
    let begun = disturbances.partitionIndex { time < $0.from }
    guard begun > 0 else { return .normal }
    return time <= disturbances[begun - 1].to ? .fault : .after
  }
}
