import FedsimResults
import FedsimStatistics

// The rows of failed requests divide by all requests that were offered. Reports state the share of
// the worst kind among the requests that have ended, so that a total outage fails 100% of them.
extension FigureReader {
  /// Returns that share in the worst region, in one `phase` or in the whole run; nil if no request
  /// has failed, or if the failures are not recorded by their kind. It is also nil if an overload
  /// leaves a backlog, because the requests that have ended are then no fair sample.
  func failedShareOfWorstKind(in phase: RunPhase?) -> ScoreFigure? {
    guard outcome.hasData(.failedOfKind), !outcome.runs.contains(where: \.endsWithRequestBacklog)
    else { return nil }
    // The requests to independent clusters are not mixed.
    let clusters = outcome.hasIndependentClusters ? outcome.clusters.map(\.name) : []
    let groups = clusters.isEmpty ? [.none] : clusters.map { Labels.none.adding(.cluster, $0) }
    let byKind = ScoreQuantity.allCases.compactMap { quantity -> ScoreFigure? in
      guard quantity.isRequest, quantity != .call,
        let latency = quantity.source(isKubernetes: false)?.metric
      else { return nil }
      var figure = groups.map { group in
        worstRegion(of: .operationsOffered, group) { clients in
          computed(.operationsFailed, clients) { failedShare(of: latency, clients, phase, in: $0) }
        }
      }.reduce(nil, ScoreFigure.worse)
      figure?.phase = phase
      figure?.failingKind = quantity
      return figure
    }
    guard var worst = byKind.reduce(nil, ScoreFigure.worse), worst.value != 0 else { return nil }
    let isSameForAll = byKind.allSatisfy { $0.value ?? 0 >= (worst.value ?? 0) / 10 * 9 }
    if isSameForAll { worst.failingKind = nil }
    return worst
  }

  /// Returns the share of failures among the ended requests whose latency is `latency`.
  private func failedShare(
    of latency: Metric, _ clients: Labels, _ phase: RunPhase?, in run: SeedResult
  ) -> Int64? {
    let kind = clients.with(kind: latency.rawValue)
    let failures = run.records(.failedOfKind, filter: kind, window: nil, phase: phase)
    let failed = failures.reduce(0) { $0 &+ ($1.value.scalar ?? 0) }
    let answered = run.histogram(latency, filter: clients, phase: phase)?.count ?? 0
    return share(failed, of: Int128(failed) + Int128(answered))
  }
}

extension Outcome {
  /// Whether some region has clients of several etcd clusters that are not federated.
  var hasIndependentClusters: Bool {
    let clients = Set(runs.flatMap { $0.records(of: .outage) }.map(\.labels))
    let sharesRegion = Set(clients.map { $0[.region] }).count < clients.count
    return sharesRegion && !hasFederation && !hasData(.nodesTotal)
  }
}

extension ScoreFigure {
  /// Returns whether this share of failed requests is below 100% although nothing succeeds for the
  /// whole fault. The other requests then get their answer after it.
  package func leavesRestWaiting(in outcome: Outcome) -> Bool {
    guard metric == .operationsFailed, phase == .fault, let period, value ?? 0 < 995_000 else {
      return false
    }
    let run = outcome.limited(to: period).runs[worstRun]
    let operation = failingKind?.source(isKubernetes: false)?.metric.operation(in: .kindDowntime)
    let clients = operation.map { filter.adding(.operation, $0) } ?? filter
    let outages = run.downPeriods(of: .kindDowntime, clients)
    let time = outages.reduce(0) { $0 &+ run.disturbances.overlap(with: $1) }
    return time > run.disturbances.totalLength / 20 * 19
  }
}

extension ScoreRow {
  /// The shares of failed API requests in the whole run and in a fault.
  package static let sharesOfFailedRequests: [ScoreRow] = [.requestsFailed, .requestsFailedInFault]
}
