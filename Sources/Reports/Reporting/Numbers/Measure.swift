import Results
import Statistics

/// A row of a report: one number taken from each outcome, and what it is called.
struct Measure {
  var title: String
  var metric: Metric
  var statistic: Statistic
  var filter = Labels.none
  /// nil for the whole run.
  var phase: RunPhase?
  /// Divided by the measured time: bytes become bytes a second.
  var isPerSecond = false

  var better: Metric.Better { metric.entry.better }

  var quantity: Quantity {
    if isPerSecond { return .byteRate }
    return statistic == .count ? .count : Quantity(metric.entry.unit)
  }

  func values(of outcome: Outcome) -> MetricValues {
    Self.values(of: outcome, [self])[0]
  }

  /// The values of `measures`, in order; those of one metric and filter that follow each other are
  /// merged only once.
  static func values(of outcome: Outcome, _ measures: [Measure]) -> [MetricValues] {
    var result: [MetricValues] = []
    while result.count < measures.count {
      let first = measures[result.count]
      let group = measures[result.count...].prefix {
        $0.metric == first.metric && $0.filter == first.filter && $0.phase == first.phase
      }
      var values = outcome.values(
        first.metric, group.map(\.statistic), filter: first.filter, phase: first.phase)
      if first.isUnmeasured(in: outcome) {
        values = values.map { found in
          let none = found.perSeed.map {
            MetricValues.SeedValue(seed: $0.seed, value: nil, samples: 0)
          }
          return MetricValues(perSeed: none, merged: nil, samples: 0)
        }
      }
      result += zip(group, values).map { $0.inUnit($1, of: outcome) }
    }
    return result
  }

  /// Whether `outcome` could not know it: nobody read what other clusters write.
  func isUnmeasured(in outcome: Outcome) -> Bool {
    [.staleness, .staleReadRatio].contains(metric) && outcome.hasFederation
      && !outcome.measuresStaleness
  }

  private func inUnit(_ found: MetricValues, of outcome: Outcome) -> MetricValues {
    var values = found
    if metric == .failover, statistic == .p50, !poolsStages {
      values.merged = values.interval?.median
    }
    guard isPerSecond else { return values }
    for (i, run) in outcome.runs.enumerated() where i < values.perSeed.count {
      let measured = Int128(max(1, run.endTime - (run.measuredFrom ?? outcome.warmup)))
      values.perSeed[i].value = values.perSeed[i].value.map {
        Int64(clamping: Int128($0) * 1_000_000_000 / measured)
      }
    }
    values.merged = values.interval?.median
    return values
  }

  private init(_ title: String, _ metric: Metric, _ statistic: Statistic = .value) {
    self.title = title
    self.metric = metric
    self.statistic = statistic
    isPerSecond = metric == .wanBytes
  }

  /// Bytes between regions, a second.
  static let traffic = Measure("cross-region traffic", .wanBytes)

  /// The rows of a comparison, in order; those without data are left out later.
  static let standard: [Measure] =
    percentiles("write", .writeLatency, [.p50, .p90, .p99, .p999])
    + percentiles("read", .readLatency, [.p50, .p99])
    + percentiles("serializable read", .staleReadLatency, [.p50, .p99])
    + percentiles("lookup", .resolveLatency, [.p50, .p99])
    + percentiles("call", .callLatency, [.p50, .p99])
    + percentiles("update", .updateLatency, [.p50, .p99])
    + percentiles("keepalive", .keepAliveLatency, [.p50, .p99])
    + percentiles("watch delay", .watchDelay, [.p50, .p99])
    + [
      Measure("watch relists", .watchRelists), Measure("leases lost", .leasesLost),
      Measure("throughput", .okRate), Measure("success ratio", .okRatio),
      Measure("failed requests", .operationsFailed),
      Measure("longest gap", .outage), Measure("degraded seconds", .unavailable),
      traffic,
      Measure("leader elections", .elections),
      Measure("time without a leader", .leaderless),
    ]
    + percentiles("read staleness", .staleness, [.p50, .p99])
    + [
      Measure("stale reads, of all reads", .staleReadRatio),
      Measure("non-monotonic reads", .behindSession),
    ]
    + percentiles("replication lag", .syncLag, [.p99])
    + percentiles("failover", .failover, [.p50, .p99])
    + [
      Measure("lost updates", .lostUpdates), Measure("conflicts reported", .updateConflicts),
      Measure("time to converge", .convergence),
      Measure("copies missing at the end", .federationUnseen),
      Measure("full relists", .federationResyncs),
      Measure("stale lookups", .resolveWrong), Measure("stale lookups last for", .resolveWrongFor),
      Measure("local lookup results", .resolveLocalRatio),
      Measure("export conflicts", .exportConflicts),
      Measure("calls to dead endpoints", .callsToDead),
      Measure("dead endpoints called for", .callsToDeadFor),
    ]

  private static func percentiles(
    _ title: String, _ metric: Metric, _ statistics: [Statistic]
  ) -> [Measure] {
    statistics.map { Measure("\(title) \($0.rawValue)", metric, $0) }
  }

  /// The rows for `metrics` when they were named.
  private static func named(_ metrics: [Metric]) -> [Measure] {
    metrics.flatMap { metric -> [Measure] in
      let usual = standard.filter { $0.metric == metric }
      if !usual.isEmpty { return usual }
      return metric.entry.kind == .scalar
        ? [Measure(metric.entry.title, metric)]
        : percentiles(metric.entry.title, metric, [.p50, .p99])
    }
  }

  /// One number of a metric, called after it.
  static func number(_ metric: Metric, _ statistic: Statistic, _ filter: Labels) -> Measure {
    let usual = standard.first { $0.metric == metric && $0.statistic == statistic }
    var measure = usual ?? Measure(metric.entry.title, metric, statistic)
    if usual == nil, statistic != .value { measure.title += " \(statistic.rawValue)" }
    measure.filter = filter
    if !filter.pairs.isEmpty {
      measure.title += " of " + filter.pairs.map(\.value).joined(separator: ", ")
    }
    return measure
  }

  /// The columns of a table with a line for each outcome.
  static func columns(_ metrics: [Metric]?, _ outcomes: [Outcome]) -> [Measure] {
    let short: [Metric] = [.writeLatency, .readLatency, .okRatio, .outage]
    let candidates =
      metrics.map(named)
      ?? short.flatMap { metric in
        standard.filter { $0.metric == metric && [.p50, .p99, .value].contains($0.statistic) }
      }
    return candidates.filter { measure in outcomes.contains { $0.hasData(measure.metric) } }
  }

  /// The rows that say something about `outcomes`, split by a label when asked.
  static func rows(for outcomes: [Outcome], _ options: ReportOptions) -> [Measure] {
    let candidates = options.metrics.map(named) ?? standard
    let present = candidates.filter { measure in
      outcomes.contains { $0.hasData(measure.metric) }
    }.flatMap { [$0] + $0.splitByStage(outcomes) }
    guard let label = options.by else {
      // Who is not served matters more than how many are, and an outage is no normal day.
      return present.flatMap { measure in
        let isFelt =
          measure.metric == .unavailable
          && outcomes.contains { measure.values(of: $0).merged ?? 0 > 0 }
        return [measure] + (isFelt ? measure.split(by: .region, outcomes) : [])
          + measure.splitByPhase(outcomes)
      }
    }
    return present.flatMap { measure in [measure] + measure.split(by: label, outcomes) }
  }

  /// The median and p99 of latencies in normal time and from a fault on, where there are both.
  private func splitByPhase(_ outcomes: [Outcome]) -> [Measure] {
    guard [.p50, .p99].contains(statistic), metric.rawValue.hasPrefix("client."),
      outcomes.contains(where: { outcome in outcome.runs.contains { !$0.disturbances.isEmpty } })
    else { return [] }
    return RunPhase.allCases.compactMap { phase in
      var part = self
      part.title = "  \(phase.title)"
      part.phase = phase
      let hasData = outcomes.contains { !part.values(of: $0).present.isEmpty }
      return hasData ? part : nil
    }
  }

  /// Whether it takes the stages of failovers for one thing: files have it, and tables do not.
  var poolsStages: Bool { metric == .failover && filter.pairs.isEmpty }

  private func splitByStage(_ outcomes: [Outcome]) -> [Measure] {
    guard poolsStages, statistic == .p50 else { return [] }
    return FailoverStage.allCases.compactMap { stage in
      var part = self
      part.title = stage.title
      part.filter = stage.filter
      let isReached = outcomes.contains { !part.values(of: $0).present.isEmpty }
      return isReached ? part : nil
    }
  }

  private func split(by label: LabelName, _ outcomes: [Outcome]) -> [Measure] {
    guard metric.entry.labels.contains(label), metric != .failover else { return [] }
    let values = Set(outcomes.flatMap { $0.labelValues(label, of: metric) }).sorted()
    guard values.count > 1 else { return [] }
    return values.map { value in
      var part = self
      part.title = "  \(value)"
      part.filter = Labels([.init(label, value)])
      return part
    }
  }
}

extension RunPhase {
  /// As tables call it.
  var title: String {
    switch self {
    case .normal: "before the fault"
    case .fault: "during the fault"
    case .after: "after the fault"
    }
  }
}
