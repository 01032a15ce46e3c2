import FedsimResults
import FedsimSimKernel
import FedsimStatistics

/// The groups of a scenario's clients, with their latencies and errors.
package struct ClientExperience {
  package struct LatencyQuantiles {
    package var median: Int64
    package var p99: Int64
    /// The number of samples.
    package var count: Int64
  }

  /// The clients in one region, or only those of one cluster if the region's clients use several.
  package struct ClientGroup: Equatable {
    package var region: String
    package var cluster: String?

    package var labels: Labels {
      Labels([.init(.region, region)] + (cluster.map { [.init(.cluster, $0)] } ?? []))
    }
  }

  @Indirect package var outcome: Outcome
  let kinds: [RequestKind]
  /// The groups of clients, in the order of the scenario's regions.
  package let users: [ClientGroup]
  /// Whether any request was answered before the first fault.
  let hasNormalDay: Bool

  package init(outcome: Outcome) {
    self.outcome = outcome
    kinds = RequestKind.allCases.filter { outcome.hasData($0.metric) }
    users = Self.clientGroups(of: outcome)
    hasNormalDay = kinds.contains { outcome.histogram($0.metric, phase: .normal).count > 0 }
  }

  private static func clientGroups(of outcome: Outcome) -> [ClientGroup] {
    let present = Set(outcome.labelValues(.region, of: .operationsOffered))
    // One pass, as there may be a thousand clusters.
    var served: [String?: Set<String>] = [:]
    for record in outcome.wholeRunRecords(.unserved) {
      if let cluster = record.labels[.cluster] {
        served[record.labels[.region], default: []].insert(cluster)
      }
    }
    return outcome.regions.filter(present.contains).flatMap { region -> [ClientGroup] in
      let clusters = outcome.clusters.map(\.name).filter { served[region]?.contains($0) ?? false }
      guard clusters.count > 1 else { return [ClientGroup(region: region)] }
      return clusters.map { ClientGroup(region: region, cluster: $0) }
    }
  }

  /// Whether a fault or an operator step disturbed any run.
  var hasFaults: Bool { outcome.isDisturbed }

  /// Whether baseline latencies are those before the first fault.
  package var isBeforeFaults: Bool { hasFaults && hasNormalDay }

  /// Returns the lowest and the highest baseline latency of any region; nil without data.
  package func baselineLatencyRange(
    of kind: RequestKind, _ value: (LatencyQuantiles) -> Int64 = \.median
  )
    -> ClosedRange<Int64>?
  {
    baselineLatencies(kind).map { value($0.latency) }.range
      ?? baselineLatency(kind).map { value($0)...value($0) }
  }

  /// Returns the baseline latency of each client region that has one.
  package func baselineLatencies(_ kind: RequestKind) -> [(
    users: ClientGroup, latency: LatencyQuantiles
  )] {
    users.compactMap { users in baselineLatency(kind, of: users).map { (users, $0) } }
  }

  private var usualPhase: RunPhase { hasNormalDay ? .normal : .after }

  /// Returns the latency before the faults, falling back to that after them or of the whole run.
  func baselineLatency(_ kind: RequestKind, of users: ClientGroup? = nil) -> LatencyQuantiles? {
    latency(kind, usualPhase, of: users) ?? latency(kind, nil, of: users)
  }

  /// Whether, in any run, a cluster had no leader for the whole measured time.
  var hasClusterWithoutLeader: Bool {
    outcome.runs.contains { run in
      let time = run.endTime - outcome.measurementStart(of: run)
      return time > 0 && run.wholeRunRecords(.leaderless).contains { $0.scalar >= time }
    }
  }

  /// The etcd error message of more than half of the failed requests; nil if there is none.
  var mainError: String? {
    var counts: [String: Int64] = [:]
    for record in outcome.wholeRunRecords(.errors) {
      if let error = record.labels[.kind] { counts[error, default: 0] += record.scalar }
    }
    let all = counts.values.reduce(0, +)
    // Only one can be more than half.
    return counts.sorted { $0.key < $1.key }.first { 2 * $0.value > all }?.key
  }

  package func latency(_ kind: RequestKind, _ phase: RunPhase?, of users: ClientGroup? = nil)
    -> LatencyQuantiles?
  {
    let histogram = outcome.histogram(kind.metric, filter: users?.labels ?? .none, phase: phase)
    guard histogram.count > 0 else { return nil }
    let found = histogram.quantiles(partsPerMillion: [500_000, 990_000])
    return LatencyQuantiles(
      median: found[0], p99: found[1], count: histogram.count)
  }

  /// Returns the sum of `metric` over all runs, for `users` or for all clients.
  package func count(_ metric: Metric, of users: ClientGroup? = nil) -> Int64 {
    outcome.total(metric, filter: users?.labels ?? .none)
  }
}
