// `Metric.regionDowntime` is not recorded. It is derived from the downtimes that are, so that it
// also works for saved results and for any time window.
extension SeedResult {
  /// The metrics of which `Metric.regionDowntime` is the worst. With Kubernetes, the API servers'
  /// requests to etcd never count, and those of kubectl only if there are no end users.
  package var sourcesOfRegionDowntime: [Metric] {
    let hasCalls = !records(of: .callDowntime).isEmpty
    guard records(of: .nodesTotal).isEmpty else { return [hasCalls ? .callDowntime : .apiDowntime] }
    // `Metric.unserved` counts calls too, but by their ends, so their retries would prolong it.
    let requests: [Metric] = [.kindDowntime, .writeLatency, .readLatency]
    let hasOnlyCalls = hasCalls && requests.allSatisfy { records(of: $0).isEmpty }
    return hasOnlyCalls ? [.callDowntime] : [requestDowntime, .callDowntime]
  }

  /// Returns the downtime of each group of clients, or the part of it that lies in `window`.
  func regionDowntimes(in window: ExpectRule.Window?) -> [MetricRecord] {
    sourcesOfRegionDowntime.flatMap { records(of: $0) }.compactMap { total in
      guard total.window == nil else { return nil }
      var record = total
      (record.metric, record.window) = (.regionDowntime, window)
      guard let window, total.value.scalar != 0 else { return record }
      // Results before 0.7 do not say when an outage took place.
      guard
        let outages = downtimes.first(where: {
          $0.metric == total.metric && $0.labels == total.labels
        })
      else { return nil }
      let time = outages.periods.reduce(0) { $0 &+ $1.overlap(with: window) }
      record.value = .scalar(downtime(inPart: time, of: outages))
      return record
    }
  }

  /// Returns the downtime in `time` nanoseconds of `outages`. An outage of users spans the brief
  /// recoveries that their downtime leaves out, so a part is limited to the whole downtime.
  package func downtime(inPart time: Int64, of outages: Downtime) -> Int64 {
    guard outages.metric == .callDowntime else { return time }
    return min(time, number(outages.metric, outages.labels) ?? time)
  }

  /// Returns the marks of the outages that could still add to the downtime in `window`.
  func unendedRegionDowntimes(_ filter: Labels, window: ExpectRule.Window?) -> [MetricRecord] {
    guard window?.to ?? .max > endTime else { return [] }
    let sources = sourcesOfRegionDowntime.map(\.rawValue)
    return records(of: .unrecovered).filter {
      sources.contains($0.labels[.kind] ?? "") && $0.labels.matches(filter)
    }
  }
}

extension Metric {
  /// The short name of `regionDowntime`. In a scenario with a recovery step, it is that of
  /// `downtime`, as in the releases before 0.9.
  package static let downtimeName: String = "downtime"

  /// Returns the metric that `name`, which has been parsed as this one, means in a scenario.
  package func meant(by name: String, hasRecoveryStep: Bool) -> Metric {
    let isShortName = name.prefix { $0 != "." && $0 != " " } == Self.downtimeName
    return isShortName && !hasRecoveryStep ? .regionDowntime : self
  }
}

extension Outcome {
  /// Whether a step restores a snapshot or forces a new cluster.
  package var hasRecoveryStep: Bool { isExpected(.downtime) }

  /// Returns whether the scenario is meant to produce `metric`, whatever its runs have measured.
  /// For a result from before 0.9, it returns whether they have measured it.
  package func isExpected(_ metric: Metric) -> Bool {
    precondition(Self.metricsOfWorkload.contains(metric), "\(metric) is not listed in outcomes")
    return workload?.contains(metric.rawValue) ?? hasData(metric)
  }

  /// The metrics that `workload` can name.
  package static let metricsOfWorkload: [Metric] = [
    .callLatency, .writeLatency, .updateLatency, .readLatency, .staleReadLatency, .resolveLatency,
    .keepAliveLatency, .watchDelay, .syncLag, .apiWrite, .apiRead, .downtime,
  ]
}
