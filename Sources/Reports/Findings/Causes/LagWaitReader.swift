import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

/// Reads the waits of the changes that one figure of replication lag covers.
struct LagWaitReader {
  @Indirect var outcome: Outcome
  /// The labels of the figure, of which only the two ends count.
  let filter: Labels
  /// The regions whose changes and copies do not count.
  let leftOut: [String]

  /// Returns the waits of the change in `run` whose lag is closest to `lag` nanoseconds.
  func ofChange(withLag lag: Int64, in run: SeedResult) -> [Breakdown.Part] {
    let sources = [run.wholeRunRecords(.longestLagWait)] + run.periods.map(\.records)
    let changes = sources.flatMap(slowestChanges)
    return parts(changes.min { ($0.sum &- lag).magnitude < ($1.sum &- lag).magnitude } ?? [])
  }

  /// Returns the waits of the slowest change in `phase` that found both of its clusters up.
  func ofSlowestChange(in phase: RunPhase) -> [Breakdown.Part] {
    func isOfPhase(_ record: MetricRecord) -> Bool {
      record.phase == phase && record.labels[.operation] == nil
    }
    let sources = outcome.runs.flatMap { run -> [[MetricRecord]] in
      guard phase != .normal else { return [run.normalRecords(of: .longestLagWait)] }
      let own = run.periods.filter { outcome.focus?.corresponds(to: $0.period) ?? true }
      return own.map { period in period.records.filter(isOfPhase) }
    }
    let changes: [[MetricRecord]] = sources.flatMap(slowestChanges)
    return parts(changes.max { $0.sum < $1.sum } ?? [])
  }

  func ofAverageChange(in phase: RunPhase) -> [Breakdown.Part] {
    func records(of metric: Metric) -> [MetricRecord] {
      let all = outcome.runs.flatMap { run in
        phase == .normal
          ? run.normalRecords(of: metric)
          : run.records(of: metric, byPhase: true).filter { $0.phase == phase }
      }
      return all.filter(isCovered)
    }
    let count = records(of: .syncLag).reduce(0) { $0 &+ ($1.value.histogram?.count ?? 0) }
    return parts(records(of: .lagWait), dividedBy: max(1, count))
  }

  private func isCovered(_ record: MetricRecord) -> Bool {
    let ends = Labels(filter.pairs.filter { [.from, .to].contains($0.name) })
    return record.window == nil && record.labels.matches(ends)
      && !record.labels.joins(anyOf: leftOut)
  }

  /// Returns the records of each slowest change among `records`, which must be of one run.
  private func slowestChanges(among records: [MetricRecord]) -> [[MetricRecord]] {
    let own = records.filter { $0.metric == .longestLagWait && isCovered($0) }
    let changes = Dictionary(grouping: own) { record in
      [LabelName.from, .to, .operation].map { record.labels[$0] ?? "" } + [
        "\(record.phase?.index ?? -1)"
      ]
    }
    return changes.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
  }

  /// Returns a part for each wait, in the order in which a change meets them after an outage.
  private func parts(_ records: [MetricRecord], dividedBy count: Int64 = 1) -> [Breakdown.Part] {
    let waits = records.map { record in
      (kind: WaitKind(record.labels[.kind], among: WaitKind.ofChanges), record: record)
    }
    return waits.sorted { $0.kind.order < $1.kind.order }.map { kind, record in
      let time = record.scalar / count
      let cause = cause(of: kind, record.labels).lasting(time, in: outcome)
      return Breakdown.Part(cause, time)
    }
  }

  private func cause(of kind: WaitKind, _ labels: Labels) -> RootCause {
    guard let name = labels[.cluster] else {
      // The regions of a change that passes a third cluster are not those of one link.
      let ends = [filter[.from], filter[.to]].compactMap(\.self)
      let center = outcome.system?.center ?? ""
      let isDirect = ends.count == 2 && (center.isEmpty || ends.contains(center))
      return kind.cause(between: isDirect ? ends.map(outcome.withoutProvider) : [], in: outcome)
    }
    let role = outcome.role(ofCluster: name)
    // The loss of a quorum and that of the controllers share a `CauseKind`, but are two causes.
    func own(_ general: CauseKind, _ detail: CauseDetail) -> RootCause {
      RootCause(general, detail, naming: [name, kind.name])
    }
    return switch kind {
    case .stage(.noQuorum): own(.lag(.outage), .clusterDown(role))
    case .stage(.election): own(.stage(.election), .clusterElection(role))
    case .queue(.slowDisk): RootCause(.blocker(.slowDisk), .clusterDisk(role), key: .faultDiskDelay)
    default: own(.lag(.outage), .controllersDown(role))
    }
  }
}

extension [MetricRecord] {
  fileprivate var sum: Int64 { reduce(0) { $0 &+ $1.scalar } }
}
