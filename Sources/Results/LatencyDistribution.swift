import FedsimStatistics

/// The latencies of some requests, together with the requests that got no answer. Those count as
/// slower than any other, so failing early never improves a share or a percentile.
package struct LatencyDistribution: Sendable {
  package let answered: Histogram
  package let unanswered: Int64

  package init(answered: Histogram, unanswered: Int64) {
    precondition(unanswered >= 0, "\(unanswered) requests got no answer")
    (self.answered, self.unanswered) = (answered, unanswered)
  }

  /// The number of all requests.
  package var count: Int64 { Int64(clamping: Int128(answered.count) + Int128(unanswered)) }

  /// The share of the requests that were answered, from 0 to 1.
  package var answeredShare: Double { Double(answered.count) / Double(max(count, 1)) }

  /// Returns the latency at each of the ascending `ranks`, which are in parts per million of all
  /// requests; nil where the request at that rank got no answer.
  package func quantiles(partsPerMillion ranks: [Int64]) -> [Int64?] {
    guard answered.count > 0 else { return ranks.map { _ in nil } }
    let amongAnswered = ranks.map { Int128($0) * Int128(count) / Int128(answered.count) }
    let bounded = amongAnswered.filter { $0 <= 1_000_000 }.map { Int64($0) }
    let values: [Int64?] = answered.quantiles(partsPerMillion: bounded)
    return values + repeatElement(nil, count: ranks.count - bounded.count)
  }
}

extension Outcome {
  /// Returns the requests of all seeds whose latency is `metric`, in `phase` or in the whole run.
  package func distribution(of metric: Metric, filter: Labels = .none, phase: RunPhase? = nil)
    -> LatencyDistribution
  {
    // A change that never arrives is among the samples, with its age at the end of the run.
    let counts = metric.isContinuousWork ? [] : runs.map { $0.failures(of: metric, filter, phase) }
    return LatencyDistribution(
      answered: histogram(metric, filter: filter, phase: phase),
      unanswered: Int64(clamping: counts.reduce(Int128(0)) { $0 + Int128(max($1, 0)) }))
  }

  /// Returns every value of the label `name` among the requests whose latency is `metric`, even if
  /// none of them was answered, in ascending order.
  package func labelValues(_ name: LabelName, ofRequests metric: Metric) -> [String] {
    let failed = [Metric.failedOfKind, .unanswered].flatMap(wholeRunRecords).map(\.labels)
    let own = failed.filter { $0[.kind] == metric.rawValue && metric.entry.labels.contains(name) }
    return Set(labelValues(name, of: metric) + own.compactMap { $0[name] }).sorted()
  }
}

extension SeedResult {
  /// Returns how many of the requests of `clients` lack a `latency` and count against the success
  /// rate.
  fileprivate func failures(of latency: Metric, _ clients: Labels, _ phase: RunPhase?) -> Int64 {
    let labels = clients.with(kind: latency.rawValue)
    let isWholeRun = phase == nil || phase == .normal && disturbances.isEmpty
    // The backlog of an overloaded cluster counts as failed, as it does in `Metric.okRatio`.
    if isWholeRun, endsWithRequestBacklog,
      let backlog = histogram(.inFlight, filter: labels),
      ![.apiWrite, .apiRead, .kubectlApply, .callLatency].contains(latency)
    {
      return (number(.unanswered, labels) ?? 0) &+ backlog.count
    }
    guard upgrade.lacksFailuresByKind else {
      return scalar(.failedOfKind, filter: labels, window: nil, phase: phase)?.value ?? 0
    }
    // Earlier releases tell the kinds of request apart only for the whole run.
    let subject = ExpectRule.Operand(latency, .p50, filter: clients)
    let all = StrictReader(run: self, subject: subject).unansweredCount
    guard let phase, !isWholeRun else { return all }
    let region = Labels(clients.pairs.filter { $0.name == .region })
    guard let total = number(.operationsFailed, region), total > 0,
      let part = scalar(.operationsFailed, filter: region, window: nil, phase: phase)
    else { return phase == .fault ? all : 0 }
    return Int64(clamping: Int128(all) * Int128(part.value) / Int128(total))
  }
}
