import FedsimStatistics

// A run can end in the middle of an outage, a catch-up or a rollout. The time so far is then only a
// lower bound, and must not satisfy an upper limit.
extension SeedResult {
  /// The shortest gap between successes that counts as downtime, in nanoseconds.
  package static let shortestOutage: Int64 = 1_000_000_000
  /// The age in nanoseconds up to which continuous work is never stalled.
  package static let leastStall: Int64 = shortestOutage

  /// Returns the records of what had not ended with the run, without the work that is ordinarily
  /// in flight. A record matches `filter` unless one of its labels has another value.
  package func unfinished(
    _ metric: Metric, _ filter: Labels = .none, window: ExpectRule.Window? = nil
  ) -> [MetricRecord] {
    let open = cutShort.filter { record in
      record.metric == metric && record.window == window
        && filter.pairs.allSatisfy { record.labels[$0.name] ?? $0.value == $0.value }
    }
    switch metric {
    case .regionDowntime: return unendedRegionDowntimes(filter, window: window)
    case .unserved:
      // The downtime of all requests does not grow while only the reads or the writes fail.
      return open.filter { $0.labels[.operation] == filter[.operation] }
    case .convergence: return unfinished(.syncLag).isEmpty ? [] : open
    case _ where !open.isEmpty && metric.isContinuousWork:
      let ordinary = ordinaryAge(of: metric, filter)
      // The work of a window waits behind all older work with the same labels.
      return open.filter { record in
        let oldest = window == nil ? record : wholeRunRecord(containing: record)
        return isStalled(oldest, ordinaryAge: ordinary)
      }
    default: return open
    }
  }

  /// Returns whether the run has left copies or watch events stalled. Returns nil for any other
  /// `metric`, and if nothing is recorded as cut short, as in a result from before 0.7.
  package func hasStalledChanges(_ metric: Metric, _ filter: Labels) -> Bool? {
    guard [.syncLag, .watchDelay].contains(metric), !cutShort.isEmpty else { return nil }
    return !unfinished(metric, filter).isEmpty
  }

  /// Returns the value that a statistic would have if the unfinished work never ended, which is
  /// `Int64.max` if it has no bound. Returns nil if unfinished work cannot change it.
  package func worstCase(
    of metric: Metric, _ statistic: Statistic, filter: Labels, window: ExpectRule.Window?
  ) -> Int64? {
    // The next read of a stalled copy is staler than all before it.
    if metric == .staleness, statistic == .max, !unfinished(.syncLag, filter).isEmpty {
      return .max
    }
    let open = unfinished(metric, filter, window: window)
    guard !open.isEmpty else { return nil }
    guard metric.entry.kind == .distribution else { return .max }
    guard let all = histogram(metric, filter: filter, window: window) else { return nil }
    guard statistic != .count else { return nil }
    guard statistic != .max, statistic != .mean else { return .max }
    let finished = all.removing(open)
    return finished.value(of: statistic, withUnbounded: all.count - finished.count)
  }

  /// Returns whether the `value` of a percentile in normal operation would be higher if the backlog
  /// of an overload had arrived.
  package func isUnderstatedByBacklog(
    _ value: Int64, of metric: Metric, _ statistic: Statistic, filter: Labels
  ) -> Bool {
    guard replicationOverload != nil else { return false }
    guard let firstFault = disturbances.first?.from else {
      return worstCase(of: metric, statistic, filter: filter, window: nil) == .max
    }
    // A change that was made before the fault, and is still missing, has at least this age.
    let leastAge = endTime &- firstFault
    let oldest = unfinished(metric, filter).compactMap(\.value.histogram?.max).max() ?? 0
    return oldest >= leastAge && value >= leastAge
  }

  /// Whether the requests that are pending at the end are the backlog of an overloaded cluster, and
  /// not ordinarily in flight. Early releases did not record their ages.
  package var endsWithRequestBacklog: Bool {
    records(of: .overloadOffered).contains(where: \.isRequestOverload)
      && histogram(.inFlight)?.max ?? .max > Self.leastStall
  }

  /// Returns the unfinished work of the whole run that has the metric and labels of `record`.
  private func wholeRunRecord(containing record: MetricRecord) -> MetricRecord {
    let whole = cutShort.first {
      $0.window == nil && $0.metric == record.metric && $0.labels == record.labels
    }
    return whole ?? record
  }

  /// The time in which the backlog of replication grew; nil without an overload.
  private var replicationOverload: ExpectRule.Window? {
    records(of: .overloadStart).first { !$0.isAtRequestQueue }.map { overload(at: $0.labels) }
  }

  /// Whether replication is overloaded when the first fault begins.
  private var isOverloadedBeforeFault: Bool {
    guard let overload = replicationOverload, let fault = disturbances.first else { return false }
    return overload.from < fault.from &- Self.leastStall
      && overload.to >= fault.from &- Self.leastStall
  }

  /// Returns whether work of this `age` is part of the backlog of an overload: it was made before
  /// the worst overload ended, or the end of the run has cut an overload short.
  private func isInBacklog(age: Int64) -> Bool {
    guard let overload = replicationOverload else { return false }
    return overload.to >= endTime &- age
      || unfinished(.overloadDuration).contains { !$0.isAtRequestQueue }
  }

  /// Returns whether the pending work of `record` is stalled or falling behind, and not in flight.
  private func isStalled(_ record: MetricRecord, ordinaryAge: Int64) -> Bool {
    guard let age = record.value.histogram?.max, age > Self.leastStall else { return false }
    guard !isInBacklog(age: age) else { return true }
    return switch DelayTrend(before: record, age: age, in: self) {
    case .steady: false
    case .growing: true
    case .unknown: age > ordinaryAge
    }
  }

  /// Returns the age that work reaches without being stalled: its usual p99, and as for downtime
  /// at least three times its usual median. The lag of an overload is not usual.
  private func ordinaryAge(of metric: Metric, _ filter: Labels) -> Int64 {
    if metric == .syncLag, isOverloadedBeforeFault { return Self.leastStall }
    let beforeFault = disturbances.isEmpty ? nil : histogram(metric, filter: filter, phase: .normal)
    let open = cutShort.filter {
      $0.metric == metric && $0.window == nil && $0.labels.matches(filter)
    }
    let usual = beforeFault ?? histogram(metric, filter: filter)?.removing(open)
    let (median, tail) = (usual?.value(of: .p50) ?? 0, usual?.value(of: .p99) ?? 0)
    return max(min(median, .max / 3) * 3, tail)
  }
}

extension Metric {
  private static let continuousWork: [Metric] = [
    .syncLag, .discoveryLag, .statusLag, .deletion, .drift, .watchDelay, .watchCommitDelay,
    .leaseExpiry, .leaseOverdue,
  ]

  /// Whether the metric measures work of which some is in flight at any time.
  var isContinuousWork: Bool { Self.continuousWork.contains(self) }
}

extension Histogram {
  /// Returns these samples without those of `records`.
  func removing(_ records: [MetricRecord]) -> Histogram {
    // The counts by the upper bound of their bucket. Never iterated.
    var removed: [Int64: Int64] = [:]
    for (value, count) in records.flatMap({ $0.value.histogram?.nonZero ?? [] }) {
      removed[value, default: 0] += count
    }
    var rest = Histogram()
    for (value, count) in nonZero where count > removed[value] ?? 0 {
      rest.record(Swift.min(value, max), times: count - (removed[value] ?? 0))
    }
    return rest
  }
}
