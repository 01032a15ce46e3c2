// A run has no record of a counter that never counted, such as the errors of a healthy cluster.
extension SeedResult {
  /// Returns a scalar as `scalar(_:filter:window:)` does, or zero for a counter that never counted.
  func scalarOrZero(_ metric: Metric, filter: Labels, window: ExpectRule.Window?)
    -> WeightedScalar?
  {
    if let recorded = scalar(metric, filter: filter, window: window) { return recorded }
    guard metric.isCounter, window == nil || metric.entry.hasWindows else { return nil }
    // The reader of a scenario cannot check the values of these labels. If other values have been
    // counted, this one may be misspelled.
    let place = Labels(filter.pairs.filter { $0.name != .kind && $0.name != .operation })
    let total = place == filter ? nil : scalar(metric, filter: place, window: window)
    guard total?.value ?? 0 == 0, total != nil || couldCount(metric, at: place, window: window)
    else { return nil }
    return WeightedScalar(value: 0, samples: 1)
  }

  /// Returns whether the run simulates what `metric` counts, with somebody at `place`. It does if
  /// it has another metric of the same family there, such as "client" or "kubernetes".
  private func couldCount(_ metric: Metric, at place: Labels, window: ExpectRule.Window?) -> Bool {
    // No update is overwritten in a single cluster, or if every object has one writer.
    if Metric.ofConcurrentUpdates.contains(metric) {
      return !records(.operationsOffered, filter: place, window: nil).isEmpty
    }
    // Release 0.2 recorded only the rates of an overload.
    if metric == .overloadDuration {
      return upgrade.detectsOverload
        && records(.overloadOffered, filter: place, window: nil).isEmpty
    }
    let family = metric.rawValue.prefix { $0 != "." } + "."
    return records.contains {
      $0.window == window && $0.metric.rawValue.hasPrefix(family) && $0.labels.matches(place)
    }
  }
}

extension Metric {
  fileprivate static let ofConcurrentUpdates: [Metric] = [
    .lostUpdates, .lostUpdateRatio, .updateConflicts,
  ]

  /// Whether the metric adds up events, bytes or the time of an overload. A loss of data is not
  /// zero but unknown if a run has no value for it.
  fileprivate var isCounter: Bool {
    if Self.ofConcurrentUpdates.contains(self) || self == .overloadDuration { return true }
    guard entry.kind == .scalar, case .sum = entry.aggregation, !isLossOfData else { return false }
    return entry.unit == .count || entry.unit == .bytes
  }
}
