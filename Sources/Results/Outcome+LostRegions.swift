// The clients of a lost region live on and try members elsewhere. A real operator has lost them
// together with the region, so a comparison ranks designs by the remaining clients.
extension Outcome {
  /// Returns the regions that are lost as a whole in `period`, or else at any time.
  package func lostRegions(in period: FaultPeriod? = nil) -> [String] {
    let candidates = period.map(faults(in:)) ?? faults
    return regions.filter { region in
      candidates.contains { $0.lostRegion == region || workload == nil && $0.isOldLoss(of: region) }
    }
  }

  /// The regions whose clients send requests to etcd, or with Kubernetes use kubectl.
  package var regionsWithClients: [String] {
    let senders = labelValues(.region, of: hasData(.nodesTotal) ? .apiDowntime : .operationsOffered)
    return regions.filter(senders.contains)
  }

  /// Returns this outcome without what the clients of a lost region have measured in and after its
  /// loss, wherever another region has clients. Returns nil if that leaves out nothing. The calls
  /// of end users always stay.
  package func withoutClientsOfLostRegions() -> Outcome? {
    guard !lostRegions().isEmpty else { return nil }
    let senders = regionsWithClients
    var (remaining, isChanged) = (self, false)
    for (index, run) in runs.enumerated() {
      for (number, result) in run.periods.enumerated() {
        let lost = lostRegions(in: result.period).filter(senders.contains)
        guard !lost.isEmpty, lost.count < senders.count else { continue }
        remaining.runs[index].removeClients(in: lost, fromPeriod: number)
        isChanged = true
      }
    }
    return isChanged ? remaining : nil
  }
}

extension Outcome.FaultSummary {
  /// Returns whether a release before 0.9 has described the loss of `region` by this text.
  fileprivate func isOldLoss(of region: String) -> Bool {
    text == "lose \(region.split(separator: ":").last ?? "")"
  }
}

extension SeedResult {
  /// The metrics that the scorecard reads of the clients of etcd and of kubectl.
  private static let metricsOfClients: Set<Metric> = [
    .writeLatency, .updateLatency, .readLatency, .staleReadLatency, .resolveLatency,
    .keepAliveLatency, .operationsOffered, .operationsSucceeded, .operationsFailed,
    .operationsPending, .okRatio, .failedOfKind, .failedBy, .errors, .unserved, .kindDowntime,
    .kindDowntimeStage, .slowRequestWait, .apiWrite, .apiRead, .apiCommands, .apiFailed,
    .apiDowntime,
  ]

  /// Removes the measurements of the clients in `regions` from one period, and from the totals.
  fileprivate mutating func removeClients(in regions: [String], fromPeriod index: Int) {
    func isRemoved(_ metric: Metric?, _ labels: Labels) -> Bool {
      // End users are never lost with a region.
      guard let metric, let region = labels[.region], labels[.kind] != Metric.callLatency.rawValue
      else { return false }
      return regions.contains(region) && Self.metricsOfClients.contains(metric)
    }
    for record in periods[index].records where isRemoved(record.metric, record.labels) {
      subtract(record.value.scalar ?? 0, from: record.metric, record.labels)
    }
    for outages in periods[index].downtimes where isRemoved(outages.metric, outages.labels) {
      subtract(outages.periods.totalLength, from: outages.metric, outages.labels)
      for own in downtimes.indices
      where downtimes[own].metric == outages.metric && downtimes[own].labels == outages.labels {
        downtimes[own].periods = outages.periods.reduce(downtimes[own].periods) { $0.removing($1) }
      }
    }
    periods[index].records.removeAll { isRemoved($0.metric, $0.labels) }
    periods[index].downtimes.removeAll { isRemoved($0.metric, $0.labels) }
    if index == periods.count - 1 {
      records.removeAll {
        $0.metric == .unrecovered && isRemoved($0.labels[.kind].flatMap(Metric.init), $0.labels)
      }
    }
    // A series cannot be divided among periods. It stays if it may show a harm of another one.
    let isDownOtherwise = downtimes.contains {
      isRemoved($0.metric, $0.labels) && !$0.periods.isEmpty
    }
    guard periods.count == 1 || !isDownOtherwise else { return }
    let shares: [Metric] = [.okRatio, .apiCommands, .apiFailed]
    series.removeAll {
      isRemoved($0.metric, $0.labels) && (periods.count == 1 || shares.contains($0.metric))
    }
    // The share of all regions together includes the lost ones.
    series.removeAll { $0.metric == .okRatio && $0.labels[.region] == nil }
  }

  /// Subtracts `amount` from the totals that have `labels`, which a further label can divide.
  private mutating func subtract(_ amount: Int64, from metric: Metric, _ labels: Labels) {
    var rest = amount
    for index in records.indices where rest > 0 && records[index].metric == metric {
      let record = records[index]
      guard record.window == nil, record.labels.matches(labels), let total = record.value.scalar
      else { continue }
      records[index].value = .scalar(max(0, total &- rest))
      rest &-= total
    }
  }
}

extension [ExpectRule.Window] {
  /// Returns the parts of these windows that lie outside `other`.
  fileprivate func removing(_ other: ExpectRule.Window) -> [ExpectRule.Window] {
    flatMap { window -> [ExpectRule.Window] in
      let before = ExpectRule.Window(from: window.from, to: Swift.min(window.to, other.from))
      let after = ExpectRule.Window(from: Swift.max(window.from, other.to), to: window.to)
      return [before, after].filter { $0.length > 0 }
    }
  }
}
