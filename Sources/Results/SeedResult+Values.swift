import FedsimStatistics

/// A number and how many samples it stands for.
struct WeightedScalar {
  var value: Int64
  var samples: Int64

  /// The mean weighted by samples, rounded to nearest; unweighted where nothing was sampled.
  static func pooled(_ parts: [WeightedScalar]) -> WeightedScalar? {
    guard !parts.isEmpty else { return nil }
    let samples = parts.reduce(Int128(0)) { $0 + Int128($1.samples) }
    let sum = parts.reduce(Int128(0)) {
      $0 + Int128($1.value) * Int128(samples == 0 ? 1 : $1.samples)
    }
    let weight = samples == 0 ? Int128(parts.count) : samples
    return WeightedScalar(
      value: Int64(clamping: (sum + weight / 2) / weight), samples: Int64(clamping: samples))
  }
}

extension SeedResult {
  /// The records of `metric` in `window` that together make up `filter`.
  ///
  /// A run may hold the same samples at several finenesses (everything, by region, by region and
  /// load); each is complete, so only the coarsest that can answer is used and nothing counts
  /// twice.
  package func records(
    _ metric: Metric, filter: Labels, window: ExpectRule.Window?, phase: RunPhase? = nil
  ) -> [MetricRecord] {
    // A run without faults is normal throughout.
    let wanted = phase == .normal && disturbances.isEmpty ? nil : phase
    if metric == .regionDowntime, wanted == nil {
      return regionDowntimes(in: window).filter { $0.labels.matches(filter) }
    }
    let matching = records(of: metric, byPhase: wanted != nil).filter {
      $0.window == window && $0.phase == wanted && $0.labels.matches(filter)
    }
    guard matching.count > 1 else { return matching }
    let names: [[LabelName]] = matching.map { $0.labels.pairs.map(\.name) }
    let coarsest = names.min {
      $0.count != $1.count ? $0.count < $1.count : $0.lexicographicallyPrecedes($1)
    }
    return zip(matching, names).filter { $1 == coarsest }.map(\.0)
  }

  /// The merged samples that match; nil when the run has no such record.
  public func histogram(
    _ metric: Metric, filter: Labels = .none, window: ExpectRule.Window? = nil,
    phase: RunPhase? = nil
  ) -> Histogram? {
    var merged: Histogram?
    for record in records(metric, filter: filter, window: window, phase: phase) {
      guard case .distribution(let samples) = record.value else { continue }
      merged = merged ?? Histogram()
      merged?.merge(samples)
    }
    return merged
  }

  /// Returns a scalar of the whole run; nil without data.
  package func number(_ metric: Metric, _ filter: Labels = .none) -> Int64? {
    scalar(metric, filter: filter, window: nil)?.value
  }

  /// Returns the aggregate of the matching records; nil when the run has no such record.
  func scalar(
    _ metric: Metric, filter: Labels, window: ExpectRule.Window?, phase: RunPhase? = nil
  ) -> WeightedScalar? {
    if metric.isLossOfData,
      number(.lossUnknown, Labels(filter.pairs.filter { $0.name != .kind })) ?? 0 > 0
    {
      return nil
    }
    let aggregation = metric.entry.aggregation
    if case .successRate = aggregation, let share = okShare(filter: filter, window, phase) {
      return share
    }
    let parts = records(metric, filter: filter, window: window, phase: phase).compactMap { record in
      record.value.scalar.map { (value: $0, labels: record.labels) }
    }
    guard let maximum = parts.map(\.value).max() else { return nil }
    func mean(weightedBy metric: Metric?) -> WeightedScalar? {
      WeightedScalar.pooled(
        parts.map { WeightedScalar(value: $0.value, samples: weight(metric, $0.labels, window)) })
    }
    switch aggregation {
    case .sum:
      let sum = parts.reduce(Int128(0)) { $0 + Int128($1.value) }
      return WeightedScalar(value: Int64(clamping: sum), samples: Int64(parts.count))
    case .maximum: return WeightedScalar(value: maximum, samples: Int64(parts.count))
    case .minimum:
      return WeightedScalar(value: parts.map(\.value).min() ?? 0, samples: Int64(parts.count))
    case .mean(let weight): return mean(weightedBy: weight)
    case .atHighest(let other):
      let ranked = parts.map { (rank: weight(other, $0.labels, window), value: $0.value) }
      return ranked.max(by: <).map { WeightedScalar(value: $0.value, samples: Int64(parts.count)) }
    case .successRate: return mean(weightedBy: .operationsOffered)
    }
  }

  /// Returns the acknowledged share of the offered operations. Operations that are pending at the
  /// end are left out, unless they are the backlog of an overloaded cluster.
  private func okShare(
    filter: Labels, _ window: ExpectRule.Window?, _ phase: RunPhase?
  ) -> WeightedScalar? {
    func count(_ metric: Metric) -> Int64? {
      scalar(metric, filter: filter, window: window, phase: phase)?.value
    }
    guard var offered = count(.operationsOffered), let succeeded = count(.operationsSucceeded)
    else { return nil }
    if !endsWithRequestBacklog { offered -= count(.operationsPending) ?? 0 }
    guard offered > 0 else { return nil }
    let share = (Int128(succeeded) * 1_000_000 + Int128(offered) / 2) / Int128(offered)
    return WeightedScalar(value: Int64(clamping: share), samples: offered)
  }

  /// Returns the value of a scalar or the sample count of a distribution; 1 if `metric` is nil.
  private func weight(_ metric: Metric?, _ labels: Labels, _ window: ExpectRule.Window?) -> Int64 {
    guard let metric else { return 1 }
    return metric.entry.kind == .scalar
      ? scalar(metric, filter: labels, window: window)?.value ?? 0
      : histogram(metric, filter: labels, window: window)?.count ?? 0
  }
}
